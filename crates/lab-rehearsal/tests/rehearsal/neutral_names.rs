//! A shared copy of an imported cluster hides the real names, and behaves like the original.

use lab_rehearsal::plan::Plan;
use lab_session::link::{self, Ending, Sharing};
use lab_session::{Session, Start};
use lab_shell::{Shell, scenario};
use lab_world::preset::Preset;

use crate::round_trip::collected;
use crate::support::report_with_source;

const ON_SAN: &str = "Use-LabPreset two-node-csv -Era 2022
    (Get-ClusterNetwork Public).Name = 'Acme offices'
    (Get-Cluster).Name = 'ACME-CL'
    Rename-VM WEB1 'Acme shop' -ComputerName HV1
    (Get-ClusterGroup SQL1).AntiAffinityClassNames = 'AcmeSql'";
const CONVERGED: &str = "Use-LabPreset s2d
    New-Volume -FriendlyName AcmeData -StoragePoolFriendlyName S2D* -Size 100GB
    New-ClusterFaultDomain -Name 'Acme cellar' -Type Site
    Set-ClusterFaultDomain -Name N1 -Parent 'Acme cellar'
    Invoke-LabFault DriveLost -Target WP0002; Wait-Lab 5m";
const REAL: [&str; 9] = ["acme", "hv1", "sql1", "web1", " n1", "fs1", "10.0.1.", "xeon", "wp0002"];

fn real_names_in(text: &str) -> Vec<&'static str> {
    REAL.into_iter().filter(|name| text.to_lowercase().contains(name)).collect()
}

#[test]
fn the_link_and_the_neutral_report_hold_no_real_name() {
    for script in [ON_SAN, CONVERGED] {
        let mut real = Session::new(Start { preset: Preset::Empty, seed: 1 });
        Shell::new().run(script, &mut real);
        let findings = collected(&mut real);
        let plan = Plan::of(&findings);
        let mut lab = plan.begin().finish().expect("it is built");
        let (report, source) = report_with_source(&lab, &findings, &plan).expect("it has nodes");
        assert_ne!(real_names_in(&report.html((2027, 1, 9))), [""; 0]);
        let neutral = report.with_neutral_names(&source).html((2027, 1, 9));
        assert_eq!(real_names_in(&neutral), [""; 0], "{neutral}");

        let night = "Get-ClusterNode | Select-Object -First 1 | ForEach-Object { Stop-LabHost $_.Name -TurnOff }; Wait-Lab 10m";
        Shell::new().run(night, &mut lab);
        assert!(real_names_in(&scenario::write_checked(&lab)).contains(&"acme"));
        let opened =
            link::open(&link::share(&lab, Sharing::default()).expect("it is short")).expect("it is whole");
        let shared = scenario::write_checked(&opened.session);
        assert_eq!(real_names_in(&shared), [""; 0], "{shared}");
        assert_eq!((opened.faithful, opened.ending), (true, Ending::Same));
        let times = |lab: &Session| lab.log().iter().map(|record| record.time).collect::<Vec<_>>();
        assert_eq!(times(&opened.session), times(&lab));
    }
}

#[test]
fn a_lab_built_from_an_import_script_is_still_marked_as_imported() {
    let mut lab = Session::new(Start { preset: Preset::Imported, seed: 1 });
    Shell::new().run("New-LabHost ACME1", &mut lab);
    let mut replayed = Session::new(Start { preset: Preset::Empty, seed: 1 });
    Shell::new().run(&scenario::write_checked(&lab), &mut replayed);
    assert!(replayed.is_imported());
}
