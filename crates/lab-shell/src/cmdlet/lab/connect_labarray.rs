//! `Connect-LabArray`: logs in to the console of target software.

use lab_world::command::Licence;
use lab_world::target_software::CONSOLE_PORT;

use crate::bind::signature::{Kind, Param};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{ErrorRecord, error_of};
use crate::find;
use crate::lab::Names;
use crate::value::Object;

const HERE: &str = "127.0.0.1";

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Connect-LabArray",
    aliases: &[],
    synopsis: "Logs in to the console of target software, on the storage server or from elsewhere, and shows how it is set up. Set-LabArray changes it.",
    signature: &[
        Param::new("Array", Names::Array.kind(), "Which array.").at(0).required(),
        Param::new(
            "Address",
            Kind::Text,
            "Where the console connects; 127.0.0.1, the storage server itself, by default.",
        ),
        Param::new("User", Kind::Text, "The user name.").required(),
        Param::new("Password", Kind::Text, "Its password.").required(),
    ],
    input: Input::None,
    changes: false,
    examples: &[Example {
        script: "New-LabNetwork LAN -Subnet 10.0.2.0/24 | Out-Null\nNew-LabArray STORE1 -Kind iSCSI -Pool 500GB -Network LAN | Out-Null\nSet-LabArray STORE1 -HomeMade\nConnect-LabArray STORE1 -User root -Password starwind",
        output: "Console   : 127.0.0.1:3261\nLicence   : None\nOpenPorts : {}\nCache     : False\nTargets   : {}",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
    let object = Object::new("LabArrayConsole")
        .with("Console", format!("{address}:{CONSOLE_PORT}"))
        .with("Licence", licence)
        .with("OpenPorts", ports)
        .with("Cache", software.cache)
        .with("Targets", targets);
    run.emit(object);
    Ok(())
}
