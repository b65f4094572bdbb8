//! A second site in the tree, the details and the wizards.

use lab_kernel::SimDuration;
use lab_units::map::Set;
use lab_units::{HostId, LunId, VmId};
use lab_world::sites::{Mode, SiteId};

use super::building::{play, run};
use crate::features::details::sites::replication_properties;
use crate::state::actions::group::Group;
use crate::state::actions::{ActionState, gestures, states};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::route::Route;

const PRIMARY: ObjectRef = ObjectRef::Vm(VmId(0));
const REPLICA: ObjectRef = ObjectRef::Vm(VmId(1));
const VOLUME: ObjectRef = ObjectRef::Lun(LunId(0));

fn lab_with(replication: &str) -> Lab {
    let mut lab = Lab::open(&Route::Build).expect("a lab opens");
    run(&mut lab.session, &format!("Use-LabPreset two-sites -Replication {replication}"));
    lab
}

fn button(lab: &Lab, object: ObjectRef, label: &str) -> ActionState {
    let found = states(lab, object).into_iter().find(|it| it.action.label == label);
    found.unwrap_or_else(|| panic!("{object:?} has no button “{label}”"))
}

fn press(lab: &mut Lab, object: ObjectRef, label: &str, seconds: u64) {
    let ActionState { action, refused, .. } = button(lab, object, label);
    assert_eq!(refused, None, "{label}");
    match action.gesture {
        Some(gesture) => drop(gestures::carry_out(lab, &gesture.rehearse(&lab.session).expect(label))),
        None => lab.submit(action.command).expect(label),
    }
    lab.session.advance_by(SimDuration::from_secs(seconds));
}

fn property(lab: &Lab, object: ObjectRef, name: &str) -> String {
    replication_properties(lab, &object)
        .into_iter()
        .find(|it| it.0 == name)
        .map(|it| it.1)
        .unwrap_or_default()
}

#[test]
fn the_tree_lists_the_sites_and_names_a_replica_apart_from_its_primary() {
    let rows = super::rows(&Lab::open(&Route::TwoSites).expect("it is a lab").session, &Set::new());
    let labels = Vec::from_iter(rows.iter().map(|row| row.label.as_str()));
    assert_eq!(labels[..4], ["Sites", "Main", "Second", "Site link"]);
    assert_eq!(
        Vec::from_iter(labels.into_iter().filter(|it| it.starts_with("SQL1"))),
        ["SQL1", "SQL1 (replica)"]
    );
}

#[test]
fn whatever_stands_in_a_lost_site_offers_to_restore_it() {
    let mut lab = lab_with("HyperV");
    press(&mut lab, ObjectRef::Site(SiteId(0)), "Lose the site", 60);
    for object in [ObjectRef::Host(HostId(0)), PRIMARY, VOLUME, ObjectRef::FIRST_CLUSTER] {
        assert_eq!(states(&lab, object)[0].action.label, "Restore the site Main", "{object:?}");
    }
    assert!(states(&lab, REPLICA).iter().all(|it| it.action.group != Group::Repair));
    press(&mut lab, PRIMARY, "Restore the site Main", 0);
    press(&mut lab, ObjectRef::SiteLink, "Cut the link between the sites", 0);
    press(&mut lab, ObjectRef::SiteLink, "Restore the link between the sites", 0);
    assert!(lab.session.world().faults.is_empty());
}

#[test]
fn a_failover_loses_the_data_that_the_details_showed_at_risk() {
    let mut lab = lab_with("HyperV");
    assert_eq!(button(&lab, REPLICA, "Failover").refused.map(|it| it.code()), Some("PrimaryNotOff"));
    let at_risk = property(&lab, PRIMARY, "Data at risk");
    let (size, span) = at_risk.split_once(" in ").expect("SQL1 has been writing");
    press(&mut lab, ObjectRef::Site(SiteId(0)), "Lose the site", 60);
    press(&mut lab, PRIMARY, "Failover", 60);
    assert_eq!(property(&lab, REPLICA, "Replication"), "Replica, failed over");
    assert_eq!(property(&lab, REPLICA, "Lost data"), format!("{span} of writes ({size})"));
    press(&mut lab, REPLICA, "Cancel failover", 60);
    assert_eq!(lab.session.world().vm_instance(VmId(1)), None);
}

#[test]
fn each_replication_button_leads_to_the_state_that_it_names() {
    let mut lab = lab_with("HyperV");
    for (label, name, value) in [
        ("Replicate every 30 seconds", "Frequency", "every 30 seconds"),
        ("Turn off compression", "Compression", "off"),
        ("Turn on compression", "Compression", "on"),
        ("Pause replication", "Replication", "Primary, paused"),
        ("Resume replication", "Replication", "Primary, replicating"),
        ("Pause replication", "Replication", "Primary, paused"),
        ("Resynchronize", "Replication", "Primary, resynchronizing"),
        ("Remove replication", "Replication", ""),
    ] {
        press(&mut lab, REPLICA, label, 1);
        assert_eq!(property(&lab, PRIMARY, name), value, "{label}");
    }
}

#[test]
fn the_wizards_enable_replication_and_change_the_link() {
    let mut lab = lab_with("None");
    play(&mut lab.session, "site-link", None, &[("bandwidth", "10Gbps"), ("round-trip", "2ms")]);
    play(&mut lab.session, "replication", Some(PRIMARY), &[("frequency", "30"), ("points", "2")]);
    lab.session.advance_by(SimDuration::from_secs(300));
    assert_eq!(property(&lab, REPLICA, "Replication"), "Replica, replicating");
    let model = lab.session.world().replication().expect("the lab has sites");
    let settings = model.sending(VmId(0)).map(|it| (it.settings.interval.as_millis(), it.settings.history));
    assert_eq!((settings, model.link.round_trip.as_millis()), (Some((30_000, 2)), 2));
}

#[test]
fn the_volume_wizard_proposes_the_disks_of_a_stretch_cluster() {
    let mut lab = lab_with("Synchronous");
    press(&mut lab, VOLUME, "Remove replication", 60);
    play(&mut lab.session, "volume-replication", Some(VOLUME), &[("mode", "1")]);
    let it = &lab.session.world().replication().expect("the lab has sites").partnerships[0];
    assert_eq!([it.volume, it.copy, it.source.log, it.destination.log], [0, 1, 2, 3].map(LunId));
    assert_eq!(it.settings.mode, Mode::Asynchronous);
}

#[test]
fn moving_a_replicated_volume_to_the_other_site_reverses_it() {
    let mut lab = lab_with("Synchronous");
    press(&mut lab, VOLUME, "Move its ownership to DR2", 30);
    assert_eq!(VOLUME.site(lab.session.world()), Some(SiteId(1)));
    press(&mut lab, VOLUME, "Reverse replication", 30);
    assert_eq!(VOLUME.site(lab.session.world()), Some(SiteId(0)));
    press(&mut lab, ObjectRef::SiteLink, "Cut the link between the sites", 1);
    assert_eq!(
        button(&lab, VOLUME, "Move its ownership to DR1").refused.map(|it| it.code()),
        Some("AsynchronousMove")
    );
}

#[test]
fn the_volume_wizard_replicates_between_two_standalone_servers() {
    let mut lab = Lab::open(&Route::Build).expect("a lab opens");
    let script = "New-LabNetwork Public -Subnet 10.0.1.0/24
        1, 2 | % {
            New-LabHost HV$_ -Era 2022 -Edition Datacenter; Add-LabNic HV$_ -Network Public
            New-LabArray ARRAY$_ -Kind FibreChannel -Pool 1TB
            New-LabLun ARRAY$_ Data$_ 20GB; New-LabLun ARRAY$_ Log$_ 16GB; Grant-LabLun Data$_, Log$_ -To HV$_
            Install-WindowsFeature Storage-Replica -ComputerName HV$_ -Restart; Wait-Lab 5m
            Invoke-Command HV$_ {
                1, 2 | % { Set-Disk $_ -IsOffline $false; Initialize-Disk $_; New-Partition $_ -UseMaximumSize -AssignDriveLetter | Format-Volume }
            }
        }";
    run(&mut lab.session, script);
    play(&mut lab.session, "volume-replication", None, &[]);
    lab.session.advance_by(SimDuration::from_secs(3_600));
    assert_eq!(property(&lab, VOLUME, "Replication"), "Synchronous, in sync");
}
