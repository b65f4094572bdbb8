//! Storage arrays, and the share for a witness.

use lab_world::command::{ArrayChange, ArrayKind, ArraySpec, Licence};
use lab_world::hardware::HardwareEdit;
use lab_world::target_software::CONSOLE_PORT;

use super::common::{NEW_NAME, edit_part, submit_for_each};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::CLUSTER;

pub(super) const NEW_ARRAY: Cmdlet = Cmdlet {
    name: "New-LabArray",
    synopsis: "Adds a storage array with a pool from which to create LUNs.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new(
            "Kind",
            Kind::Choice(&["iSCSI", "FibreChannel", "Smb"]),
            "How hosts connect to the array.",
        )
        .required(),
        Param::new("Pool", Kind::Size, "The capacity of its pool.").required(),
        Param::new(
            "Network",
            Names::Network.kind(),
            "The network of the array's portal. Required for iSCSI and SMB.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Storage -Subnet 10.0.2.0/24 | Out-Null\nNew-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network Storage",
        output: "Name   Kind  Pool Network\n----   ----  ---- -------\nARRAY1 iSCSI 4 TB Storage",
    }],
    run: Run::Now(new_array),
    ..LAB_CMDLET
};

pub(crate) fn kind_word(kind: ArrayKind) -> &'static str {
    match kind {
        ArrayKind::Iscsi => "iSCSI",
        ArrayKind::FibreChannel => "FibreChannel",
        ArrayKind::Smb => "Smb",
    }
}

const ARRAY_VIEW: View =
    table("LabArray", "an array", &[same("Name"), same("Kind"), size("Pool", "Pool"), same("Network")]);

fn new_array(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let network = run.text("Network").map(|name| find::network(run.world(), name)).transpose()?;
    let kind = match run.text("Kind") {
        Some("FibreChannel") => ArrayKind::FibreChannel,
        Some("Smb") => ArrayKind::Smb,
        Some(_) | None => ArrayKind::Iscsi,
    };
    let pool = run.bytes("Pool").unwrap_or_default();
    let name = run.word("Name");
    let object = Object::of(&ARRAY_VIEW)
        .with("Name", name.as_str())
        .with("Kind", kind_word(kind))
        .with("Pool", pool.0)
        .with("Network", run.text("Network").map(str::to_string));
    if run
        .carry_out(&name, Command::AddArray(ArraySpec { name: name.as_str().into(), kind, pool, network }))?
    {
        run.emit(object);
    }
    Ok(())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabArray",
    synopsis: "Lists the arrays and how full their pools are.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Array.kind()),
        "Only these names. Wildcards are allowed.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabArray | Format-Table Name, Pool, Allocated",
        output: "Name            Pool    Allocated\n----            ----    ---------\nARRAY1 4398046511104 537944653824",
    }],
    run: Run::Now(get_arrays),
    ..LAB_CMDLET
};

const ARRAY_STATE_VIEW: View = plain("LabArrayState", "the state of an array");

fn get_arrays(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<_> =
        lab_view::storage::arrays(run.world()).into_iter().map(|array| (array.name.clone(), array)).collect();
    for array in select_by_name(run, "Name", "array", &all)? {
        let world = run.world();
        let portal =
            |network| lab_view::storage::portal_address(world, array.id, network).map(|at| at.to_string());
        let portals: Vec<String> = world.arrays[array.id].portals().filter_map(portal).collect();
        let object = Object::of(&ARRAY_STATE_VIEW)
            .with("Name", array.name.as_str())
            .with("Kind", kind_word(array.kind))
            .with("Pool", array.pool.0)
            .with("Allocated", array.allocated.0)
            .with("Portals", portals)
            .with("Up", array.up);
        run.emit(object);
    }
    Ok(())
}

const PORT: Kind = Kind::List(&Kind::IntIn(1, 65_535));

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabArray",
    synopsis: "Changes the name or pool of an array, or adds a portal to an iSCSI array. It can also turn an iSCSI array into an ordinary computer that runs target software, with a firewall, a licence and a cache.",
    signature: &[
        // Released scripts may abbreviate it to -N.
        Param::new("Name", Names::Array.kind(), "The array.")
            .at(0)
            .required()
            .alias(&["N"])
            .from_pipe(Pipe::Either),
        Param::new(
            "HomeMade",
            Kind::Switch,
            "Installs the target software, initially without a licence, open ports or a cache.",
        ),
        Param::new(
            "OpenPort",
            PORT,
            "Opens firewall ports: 3260 for initiators, 3261 for the management console.",
        ),
        Param::new("ClosePort", PORT, "Closes ports."),
        Param::new(
            "Licence",
            Kind::Choice(&["None", "Valid", "Expired"]),
            "Installs a licence, or lets the licence expire.",
        ),
        Param::new("Cache", Kind::Bool, "Uses a cache for the array's slow disks."),
        Param::new(
            "AddPortal",
            Names::Network.kind(),
            "Adds a portal on this network. Works for any iSCSI array.",
        ),
        Param::new("Pool", Kind::Size, "The capacity of the pool. It cannot be less than the space in use."),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabArray ARRAY1 -HomeMade -OpenPort 3260, 3261 -Licence Valid",
        output: "",
    }],
    run: Run::Now(set_array),
    ..LAB_CMDLET
};

fn set_array(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let array = find::array(run.world(), &run.word("Name"))?;
    let portal = run.text("AddPortal").map(|name| find::network(run.world(), name)).transpose()?;
    let changes = requested_changes(run).into_iter().chain(portal.map(ArrayChange::Portal));
    let edits = [
        run.bytes("Pool").map(|size| HardwareEdit::Capacity(array, size)),
        run.text("NewName").map(|name| HardwareEdit::RenameArray(array, name.into())),
    ];
    let commands = changes.map(|change| Command::SetArray { array, change });
    edit_part(run, commands.chain(edits.into_iter().flatten().map(Command::from)).collect())
}

fn requested_changes(run: &Invocation<'_>) -> Vec<ArrayChange> {
    let ports = |param, open| {
        let numbers: Vec<i64> = run.items(param).iter().filter_map(crate::value::number::to_int).collect();
        numbers
            .into_iter()
            .filter_map(move |port| Some(ArrayChange::Port { port: port.try_into().ok()?, open }))
    };
    let licence = run.text("Licence").map(|word| {
        ArrayChange::Licence(match word {
            "Valid" => Licence::Valid,
            "Expired" => Licence::Expired,
            _ => Licence::None,
        })
    });
    let cache = run.value("Cache").map(|_| ArrayChange::Cache(run.flag("Cache")));
    let home_made = run.flag("HomeMade").then_some(ArrayChange::HomeMade);
    home_made
        .into_iter()
        .chain(ports("OpenPort", true))
        .chain(ports("ClosePort", false))
        .chain(licence)
        .chain(cache)
        .collect()
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabArray",
    synopsis: "Removes an array that has no LUNs and no targets.",
    signature: &[Param::new("Name", Kind::List(&Names::Array.kind()), "The arrays.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB | Out-Null\nRemove-LabArray ARRAY1",
        output: "",
    }],
    run: Run::Now(|run| submit_for_each(run, "Name", find::array, |it| HardwareEdit::RemoveArray(it).into())),
    ..LAB_CMDLET
};

const HERE: &str = "127.0.0.1";

pub(super) const CONNECT: Cmdlet = Cmdlet {
    name: "Connect-LabArray",
    synopsis: "Logs in to the management console of the target software, locally or remotely, and shows its configuration. Use Set-LabArray to change the configuration.",
    signature: &[
        Param::new("Array", Names::Array.kind(), "The array.").at(0).required(),
        Param::new(
            "Address",
            Kind::Text,
            "The address to connect to. The default is 127.0.0.1, the storage server itself.",
        ),
        Param::new("User", Kind::Text, "The user name.").required(),
        Param::new("Password", Kind::Text, "The password.").required(),
    ],
    examples: &[Example {
        script: "New-LabNetwork LAN -Subnet 10.0.2.0/24 | Out-Null\nNew-LabArray STORE1 -Kind iSCSI -Pool 500GB -Network LAN | Out-Null\nSet-LabArray STORE1 -HomeMade\nConnect-LabArray STORE1 -User root -Password starwind",
        output: "Console   : 127.0.0.1:3261\nLicence   : None\nOpenPorts : {}\nCache     : False\nTargets   : {}",
    }],
    run: Run::Now(connect_array),
    ..LAB_CMDLET
};

const ARRAY_CONSOLE_VIEW: View = plain("LabArrayConsole", "the console of an array");

fn connect_array(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let array = find::array(world, &run.word("Array"))?;
    let address = run.text("Address").unwrap_or(HERE).to_string();
    let login = (run.word("User"), run.word("Password"));
    let is_remote = address != HERE && !address.eq_ignore_ascii_case("localhost");
    world
        .admit_console(array, is_remote, (login.0.as_str(), login.1.as_str()))
        .map_err(|refusal| error_of(&refusal))?;
    let software = world.arrays[array].software.clone().unwrap_or_default();
    let licence = match software.licence {
        Licence::None => "None",
        Licence::Valid => "Valid",
        Licence::Expired => "Expired",
    };
    let ports: Vec<i64> = software.open.iter().map(|port| i64::from(*port)).collect();
    let own = world.targets.values().filter(|target| target.array == array);
    let targets: Vec<String> = own.map(|target| target.iqn.to_string()).collect();
    let object = Object::of(&ARRAY_CONSOLE_VIEW)
        .with("Console", format!("{address}:{CONSOLE_PORT}"))
        .with("Licence", licence)
        .with("OpenPorts", ports)
        .with("Cache", software.cache)
        .with("Targets", targets);
    run.emit(object);
    Ok(())
}

pub(super) const NEW_WITNESS_SHARE: Cmdlet = Cmdlet {
    name: "New-LabWitnessShare",
    synopsis: "Sets up a file share, or a storage account in the cloud, that can be a cluster's witness.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Cloud", Kind::Switch, "A storage account in the cloud instead of a file share."),
        CLUSTER,
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabWitnessShare Witness",
        output: "Name    Kind\n----    ----\nWitness FileShare",
    }],
    run: Run::Now(new_witness_share),
    ..LAB_CMDLET
};

const WITNESS_SHARE_VIEW: View = plain("LabWitnessShare", "the share of a witness");

fn new_witness_share(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, cloud) = (run.word("Name"), run.flag("Cloud"));
    if run.carry_out(&name, Command::AddWitnessShare { name: name.as_str().into(), cloud })? {
        let kind = if cloud { "Cloud" } else { "FileShare" };
        run.emit(Object::of(&WITNESS_SHARE_VIEW).with("Name", name).with("Kind", kind));
    }
    Ok(())
}
