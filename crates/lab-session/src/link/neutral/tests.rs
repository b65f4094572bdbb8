use lab_units::HostId;
use lab_world::command::{HostSpec, NetworkSpec};

use super::*;
use crate::link::{self, Sharing, samples};

fn imported_lab() -> Session {
    let mut session = Session::new(Start { preset: Preset::Imported, seed: 1 });
    let network = |name: &str, subnet: &str| {
        Command::AddNetwork(NetworkSpec {
            name: name.into(),
            subnet: subnet.into(),
            ..samples::network_spec()
        })
    };
    let host = |name: &str| Command::AddHost(HostSpec { name: name.into(), ..samples::host_spec() });
    for command in [
        network("Payroll net", "192.0.2.64/26"),
        network("Storage", "10.201.0.0/22"),
        host("BANK-HV"),
        host("BANK-HV-2"),
        host("host1"),
    ] {
        session.submit(command).expect("it can be added");
    }
    session
}

#[test]
fn anonymizing_replaces_whole_names_regardless_of_case() {
    let mut names = NeutralNames::of(&imported_lab(), &["FILES"]);
    assert_eq!(
        names.in_sentence(
            "bank-hv-2 and BANK-HV lost Payroll net and the files of FILES, but not Storage or HOST1."
        ),
        "HOST3 and HOST2 lost Network1 and the files of Name1, but not Storage or HOST4."
    );
    assert_eq!(
        names.in_name(r"C:\ClusterStorage\Volume2\Müller\BANK-HV.vhdx"),
        r"C:\ClusterStorage\Volume2\Name2\HOST2.vhdx"
    );
}

#[test]
fn anonymized_addresses_keep_their_subnet_structure() {
    let mut names = NeutralNames::of(&imported_lab(), &["FILES"]);
    assert_eq!(
        names.in_sentence("192.0.2.64/26 has 192.0.2.70. 10.201.3.9 is in 10.201.0.0, mask 255.255.252.0."),
        "10.201.4.64/26 has 10.201.4.70. 10.201.11.9 is in 10.201.8.0, mask 255.255.252.0."
    );
}

#[test]
fn a_shared_link_has_no_real_name_in_any_branch_or_undone_command() {
    let mut session = imported_lab();
    session.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
    let secret = HostSpec { name: "BANK-SPARE".into(), ..samples::host_spec() };
    session.submit(Command::AddHost(secret)).expect("it can be added");
    session.undo();
    session.timeline.aside.name = "BANK-HV lost".into();
    let shared = |has_real_names| {
        link::share(&session, Sharing { has_all_branches: true, has_real_names }).expect("it is short")
    };
    let [neutral, real] = [false, true].map(|it| format!("{:?}", link::decode(&shared(it))).to_lowercase());
    for word in ["bank", "payroll", "192.0.2", "xeon"] {
        assert!(real.contains(word) && !neutral.contains(word), "{word} in {neutral}");
    }
    let opened = link::open(&shared(false)).expect("it is whole");
    assert_eq!((opened.faithful, opened.ending), (true, link::Ending::Same));
    assert!(link::open(&shared(true)).expect("it is whole").session.is_imported());
}
