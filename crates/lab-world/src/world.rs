//! The World as a model of the engine, and the dispatch of due entries. Commands dispatch themselves; see `command`.

use lab_cluster::{DiskCommand, Timer};
use lab_kernel::{Digest, Model, SimDuration, SimTime};
use lab_units::{ArrayId, HostId, LunId, Name, NetworkId, NicId};

use crate::command::Command;
use crate::due::Due;
use crate::event::Event;
use crate::refusal::Refusal;
use crate::state::Nic;

pub use crate::parts::{Defect, State, World};

/// A handler's access to the engine.
pub type Cx<'a> = lab_kernel::Cx<'a, World>;

impl World {
    /// The host's name, even after it was removed.
    pub fn host_name(&self, host: HostId) -> Name {
        or_former(self.hosts.get(host).map(|it| &it.name), &self.former_hosts, host)
    }

    /// The same for a network.
    pub fn network_name(&self, network: NetworkId) -> Name {
        or_former(self.networks.get(network).map(|it| &it.name), &self.former_networks, network)
    }

    /// The same for an array.
    pub fn array_name(&self, array: ArrayId) -> Name {
        or_former(self.arrays.get(array).map(|it| &it.name), &self.former_arrays, array)
    }

    /// The same for a LUN.
    pub fn lun_name(&self, lun: LunId) -> Name {
        or_former(self.luns.get(lun).map(|it| &it.name), &self.former_luns, lun)
    }

    /// An adapter, or its last state if it was taken out of its host.
    pub fn nic_on_record(&self, nic: NicId) -> Option<&Nic> {
        self.nics.get(nic).or_else(|| Some(&self.former_nics.iter().find(|it| it.0 == nic)?.1))
    }
}

fn or_former<Id: Copy + PartialEq>(name: Option<&Name>, former: &[(Id, Name)], id: Id) -> Name {
    name.or_else(|| Some(&former.iter().find(|it| it.0 == id)?.1)).map_or_else(|| "?".into(), Name::clone)
}

impl Model for World {
    type Command = Command;
    type Due = Due;
    type Event = Event;
    type Refusal = Refusal;

    /// Three resyncs and ten defences of the disks.
    const ROUND: Option<SimDuration> = Some(SimDuration::from_secs(30));

    fn repeats(due: &Due) -> bool {
        matches!(due, Due::ServiceTimer { timer: Timer::Defend(_) | Timer::Resync(_), .. })
    }

    fn admit(&self, now: SimTime, command: &Command) -> Result<(), Refusal> {
        let world = self.about(self.cluster_named_by(command));
        let is_for_cluster = command.inner().is_for_cluster() || matches!(command, Command::ClusterAt { .. });
        let checked = command
            .admit(&world, now)
            .map_err(|refusal| world.in_terms_of_spaces(command.inner(), refusal))
            .and_then(|()| world.admit_beside_spaces(command.inner()))
            .and_then(|()| world.admit_beside_sites(now, command.inner()));
        checked.map_err(|refusal| if is_for_cluster { world.attribute_to_level(refusal) } else { refusal })
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_>) {
        self.execute(self.as_in_console(command), cx);
        self.watch_spaces(cx);
        self.watch_sites(cx);
        self.watch_services(cx);
        self.watch_cloud(cx);
    }

    fn on_refused(&mut self, command: &Command) {
        self.with_focus(self.cluster_named_by(command), |world| command.inner().skip_ids(world));
    }

    fn on_due(&mut self, due: Due, cx: &mut Cx<'_>) {
        if self.is_routine_resync(&due) {
            cx.mark_routine();
        }
        self.handle_due(due, cx);
    }

    fn digest(&self, digest: &mut Digest) {
        self.write_digest(digest);
    }
}

impl World {
    /// Executes an admitted command.
    pub(crate) fn execute(&mut self, command: Command, cx: &mut Cx<'_>) {
        self.with_focus(self.cluster_named_by(&command), |world| world.dispatch(command, cx));
    }

    pub(crate) fn dispatch(&mut self, command: Command, cx: &mut Cx<'_>) {
        self.forget_removed_settings(&command);
        command.run(self, cx);
    }

    fn handle_due(&mut self, due: Due, cx: &mut Cx<'_>) {
        if matches!(due, Due::Deliver { .. } | Due::Broadcast { .. }) {
            // Each copy of a message is held, focused and watched when it is delivered.
            return self.dispatch_due(due, cx);
        }
        let Some(due) = self.hold_while_paused(due) else { return };
        let (cluster, events) = (due.machine().and_then(|host| self.cluster_of(host)), cx.events());
        self.with_focus(cluster, |world| world.dispatch_due(due, cx));
        if cx.events() > events {
            self.watch_spaces(cx);
            self.watch_sites(cx);
        }
        self.watch_services(cx);
        if cx.events() > events {
            self.watch_cloud(cx);
        }
    }

    fn dispatch_due(&mut self, due: Due, cx: &mut Cx<'_>) {
        match due {
            Due::HostStarted { host, boot } => self.on_host_started(host, boot, cx),
            Due::HostOff { host, boot } => self.on_host_off(host, boot, cx),
            Due::StartService { host, boot, mode } => self.on_service_start_due(host, boot, mode, cx),
            Due::ServiceTimer { host, run, timer } => self.on_service_timer(host, run, timer, cx),
            Due::Deliver { to, from, message, sender } => self.deliver(&[to], from, &message, sender, cx),
            Due::Broadcast { to, from, message, sender } => self.deliver(&to, from, &message, sender, cx),
            Due::DiskReply { host, run, lun, command, reply } => {
                self.on_disk_reply((host, run), lun, *command, *reply, cx)
            }
            Due::HeldRead { host, run, lun, since } => {
                self.send_to_disk((host, run), lun, DiskCommand::ReadReservation, since, cx)
            }
            Due::Answer { host, run, input } => self.feed_run(host, run, *input, cx),
            Due::Route { host, peer, network, generation } => {
                self.on_route_due((host, peer, network), generation, cx)
            }
            Due::Policy { host, since } => self.on_policy(host, since, cx),
            Due::Flap { network, since } => self.on_flap(network, since, cx),
            Due::React { host, run } => self.process_queued_input(host, run, cx),
            Due::HangLimit { host, since } => self.on_hang_timeout(host, since, cx),
            Due::IsolationOver { host, since } => self.on_isolation_over(host, since, cx),
            Due::VmStep { vm, host, boot, run, report } => self.on_vm_step(vm, host, boot, run, report, cx),
            Due::VmStop { vm, host, boot, run, why } => self.on_vm_stop(vm, host, boot, run, why, cx),
            Due::CsvModes => self.report_access(cx),
            Due::GuestInstalled { vm, run, full } => self.on_guest_installed(vm, run, full, cx),
            Due::Stall { vm, host, since } => self.begin_stall(vm, host, since, cx),
            Due::DiskLimit { vm, host, since } => self.on_disk_timeout(vm, host, since, cx),
            Due::Migration { migration, generation } => self.on_migration_due(migration, generation, cx),
            Due::FullSpeed { migration, limit } => self.on_full_speed(migration, limit, cx),
            Due::MigrationTimeout { migration, generation } => {
                self.on_migration_timeout(migration, generation, cx)
            }
            Due::Strike(faults) => self.inject_armed(faults, cx),
            Due::Mirrored { vm } => self.on_mirrored(vm, cx),
            Due::Service { service, host, step } => self.on_service_step(service, host, step, cx),
            // Services are watched after every entry.
            Due::Converge => (),
            Due::Cloud(timer) => (crate::cloud::hooks().wake)(self, timer, cx),
            Due::Upkeep(due) => self.on_upkeep_due(due, cx),
            Due::Spaces => self.watch_spaces(cx),
            Due::Sites => (crate::sites::hooks().wake)(self, cx),
            Due::Shares => self.update_rates(cx),
            Due::Transfer { vm } => self.on_transfer_due(vm, cx),
        }
    }
}

#[cfg(test)]
mod tests {
    use lab_cluster::rules::timing::{DEFEND, RESYNC};

    use super::*;

    #[test]
    fn round_length_is_a_multiple_of_every_repeating_timer() {
        let round = World::ROUND.expect("the World skips quiet rounds").as_nanos();
        assert_eq!([DEFEND, RESYNC].map(|period| round % period.as_nanos()), [0, 0]);
    }
}
