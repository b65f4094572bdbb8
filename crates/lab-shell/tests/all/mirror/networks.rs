//! Every command about teams, VLANs and limits round-trips.

use super::round_trip::RoundTrip;
use crate::support::Console;

#[test]
fn network_commands_round_trip_through_script() {
    let Console { mut shell, mut session } =
        Console::after("Use-LabPreset s2d -Nodes 2 -Era 2022; Enter-PSSession N1");
    let mut trip = RoundTrip::of(session.clone());
    for line in include_str!("networks.ps1").lines().skip(1) {
        let before = session.journal().len();
        let said = shell.run(line, &mut session).lines().join("\n");
        assert!(session.journal().len() > before && !said.contains("ERROR"), "{line}\n{said}");
        session.journal()[before..].iter().for_each(|entry| trip.submit((*entry.command).clone()));
    }
    trip.finish();
}
