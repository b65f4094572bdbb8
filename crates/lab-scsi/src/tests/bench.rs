//! One logical unit with the ports A, B and C. It takes commands as lines of text.

use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};

use crate::{Abilities, Command, Data, LogicalUnit, Nexus, PrOut, Reply, ScopeAndType, Shown};

pub(super) const PORTS: [&str; 3] = ["A", "B", "C"];

pub(super) struct Bench {
    pub(super) unit: LogicalUnit,
}

impl Default for Bench {
    fn default() -> Self {
        Self::new(Abilities::FULL)
    }
}

impl Bench {
    pub(super) fn new(abilities: Abilities) -> Self {
        let mut unit = LogicalUnit::new(abilities);
        PORTS.into_iter().for_each(|port| unit.login(nexus(port)));
        Self { unit }
    }

    pub(super) fn send(&mut self, port: &str, command: Command) -> Reply {
        self.unit.execute(nexus(port), command)
    }

    /// Sends a line such as `B Preempt key=0xb1 service_key=0xa1 type=ExclusiveAccess`, and returns the status.
    pub(super) fn send_line(&mut self, line: &str) -> String {
        let words: Vec<&str> = line.split(' ').collect();
        match self.send(words[0], parse_command(words[1], &words[2..])).status {
            status @ ScsiStatus::CheckCondition(sense) => format!("{status} {sense}"),
            status => status.to_string(),
        }
    }

    /// Fetches the unit attentions that wait for a port, as ASC/ASCQ.
    pub(super) fn drain(&mut self, port: &str) -> Vec<String> {
        let waiting = self.unit.attentions(nexus(port)).to_vec();
        for sense in &waiting {
            assert_eq!(self.send(port, Command::TestUnitReady).status, ScsiStatus::CheckCondition(*sense));
        }
        assert_eq!(self.send(port, Command::TestUnitReady).status, ScsiStatus::Good);
        waiting.iter().map(|sense| format!("{:02X}/{:02X}", sense.asc, sense.ascq)).collect()
    }

    /// The result of READ KEYS.
    pub(super) fn keys(&mut self) -> String {
        let Data::Keys { keys, .. } = self.send("A", Command::ReadKeys).data else { panic!("no keys") };
        keys.iter().map(|key| format!("{:#x}", key.0)).collect::<Vec<_>>().join(" ")
    }

    /// The result of READ RESERVATION.
    pub(super) fn reservation(&mut self) -> Option<Shown> {
        let data = self.send("A", Command::ReadReservation).data;
        let Data::Reservation { reservation, .. } = data else { panic!("{data:?}") };
        reservation
    }

    /// The ports that READ FULL STATUS shows as holders.
    pub(super) fn holders(&mut self) -> String {
        let data = self.send("A", Command::ReadFullStatus).data;
        let Data::FullStatus { registrations, .. } = data else { panic!("{data:?}") };
        let holders: Vec<Nexus> =
            registrations.iter().filter(|entry| entry.holds.is_some()).map(|entry| entry.nexus).collect();
        assert_eq!(self.unit.holders(), holders);
        holders.iter().map(|holder| PORTS[holder.initiator as usize]).collect()
    }
}

pub(super) fn nexus(port: &str) -> Nexus {
    let initiator = PORTS.iter().position(|name| *name == port).expect("the port is A, B or C");
    Nexus { initiator: initiator as u32, target_port: 0 }
}

/// A field that is left out is 0. A type is given by its name or its code.
fn parse_command(verb: &str, fields: &[&str]) -> Command {
    let text = |name| fields.iter().find_map(|field| field.strip_prefix(name)).unwrap_or("0");
    let number = |name| u64::from_str_radix(text(name).trim_start_matches("0x"), 16).expect("a number");
    let kind =
        ReservationType::from_name(text("type=")).map_or_else(|| number("type=") as u8, |kind| kind.code());
    let wanted = ScopeAndType { scope: number("scope=") as u8, kind };
    let (service_key, persist) = (PrKey(number("service_key=")), number("aptpl=") == 1);
    let out = |action| Command::Out { key: PrKey(number("key=")), action };
    match verb {
        "Register" => out(PrOut::Register { service_key, persist }),
        "RegisterAndIgnore" => out(PrOut::RegisterAndIgnore { service_key, persist }),
        "Reserve" => out(PrOut::Reserve(wanted)),
        "Release" => out(PrOut::Release(wanted)),
        "Clear" => out(PrOut::Clear),
        "Preempt" => out(PrOut::Preempt { service_key, wanted }),
        "PreemptAndAbort" => out(PrOut::PreemptAndAbort { service_key, wanted }),
        "ReadKeys" => Command::ReadKeys,
        "ReadReservation" => Command::ReadReservation,
        "ReadFullStatus" => Command::ReadFullStatus,
        "Read" => Command::Read,
        "Write" => Command::Write,
        "TestUnitReady" => Command::TestUnitReady,
        "Inquiry" => Command::Inquiry,
        "Reset" => Command::Reset,
        _ => panic!("{verb} is not a command"),
    }
}
