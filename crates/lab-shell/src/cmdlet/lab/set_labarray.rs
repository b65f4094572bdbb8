//! `Set-LabArray`: an array's name, pool, target software and portals.

use lab_world::Command;
use lab_world::command::{ArrayChange, Licence};
use lab_world::hardware::HardwareEdit;

use super::common::{NEW_NAME, edit_part};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::find;
use crate::lab::Names;

const PORT: Kind = Kind::List(&Kind::IntIn(1, 65_535));

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Set-LabArray",
    aliases: &[],
    synopsis: "Makes an iSCSI array an ordinary computer with target software: its firewall, its licence, its cache. Gives any iSCSI array a further portal, and any array another pool or name.",
    signature: &[
        // Released scripts may abbreviate it to -N.
        Param::new("Name", Names::Array.kind(), "Which array.")
            .at(0)
            .required()
            .alias(&["N"])
            .from_pipe(Pipe::Either),
        Param::new(
            "HomeMade",
            Kind::Switch,
            "Installs the target software: no licence, no open port, no cache.",
        ),
        Param::new(
            "OpenPort",
            PORT,
            "Opens ports in its firewall: 3260 for initiators, 3261 for its console.",
        ),
        Param::new("ClosePort", PORT, "Closes ports."),
        Param::new(
            "Licence",
            Kind::Choice(&["None", "Valid", "Expired"]),
            "Loads a licence, or lets it run out.",
        ),
        Param::new("Cache", Kind::Bool, "Caches its slow disks."),
        Param::new("AddPortal", Names::Network.kind(), "Any iSCSI array: one more portal, on this network."),
        Param::new("Pool", Kind::Size, "The capacity of its pool; at least what is taken."),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabArray ARRAY1 -HomeMade -OpenPort 3260, 3261 -Licence Valid",
        output: "",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let array = find::array(run.world(), &run.word("Name"))?;
    let portal = run.text("AddPortal").map(|name| find::network(run.world(), name)).transpose()?;
    let changes = changes(run).into_iter().chain(portal.map(ArrayChange::Portal));
    let edits = [
        run.bytes("Pool").map(|size| HardwareEdit::Capacity(array, size)),
        run.text("NewName").map(|name| HardwareEdit::RenameArray(array, name.into())),
    ];
    let commands = changes.map(|change| Command::SetArray { array, change });
    edit_part(run, commands.chain(edits.into_iter().flatten().map(Command::from)).collect())
}

fn changes(run: &Invocation<'_>) -> Vec<ArrayChange> {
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
