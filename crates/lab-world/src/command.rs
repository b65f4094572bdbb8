//! Commands are the only way to change the World. A preset is a list of commands, and each command maps to a
//! console line and back. Each command is one row of the table below; `command/table.rs` explains the columns.

mod specs;
mod storage;
mod table;

pub use specs::{
    Edition, Feature, HostAccess, HostSpec, NetworkSpec, NicSpec, PolicyChange, ScsiAction, ScsiSpec,
    StopRuleName, SwitchKind, SwitchSpec, VmAction, VmSpec, WorkloadSpec,
};
pub use storage::{
    ArrayChange, ArrayKind, ArraySpec, GuestSan, HbaSpec, Licence, LunSpec, PathPolicy, TargetSpec,
    ZoneMembers,
};
pub(crate) use table::commands;

use lab_cloud::Call;
use lab_cluster::{Order, StartMode};
use lab_units::{
    ArrayId, BitsPerSec, ClusterId, CsvId, HostId, LunId, MigrationId, Name, NetworkId, NicId, TargetId, VmId,
};

use crate::admin::Admin;
use crate::cloud::CloudCommand;
use crate::fault::{Fault, Moment};
use crate::guest::Profile;
use crate::guest_os::GuestCommand;
use crate::service::ServiceSpec;
use crate::state::NetworkRole;
use crate::transport::Transport;
use crate::upkeep::Upkeep;
use crate::{Event, Refusal};

commands! { |world, now, cx|
    /// Everything that can be done to the lab from outside.
    pub enum Command {
        /// Puts a host into the rack, powered on and installed.
        AddHost(spec: HostSpec) =>
            admit world.admit_host(spec),
            run world.add_host(spec, cx),
            skip world.skip_host_id();
        /// Takes a host that is off out of the rack.
        RemoveHost(host: HostId) =>
            admit world.admit_remove_host(*host),
            run world.remove_host(host, cx);
        /// Creates a switch with one subnet.
        AddNetwork(spec: NetworkSpec) =>
            admit world.admit_network(spec),
            run world.add_network(spec, cx),
            skip world.skip_network_id();
        /// Plugs a NIC into a host and a network.
        AddNic(spec: NicSpec) =>
            admit world.admit_nic(spec),
            run world.add_nic(spec, cx),
            skip world.skip_nic_id();
        /// Adds a storage array.
        AddArray(spec: ArraySpec) =>
            admit world.admit_array(spec),
            run world.add_array(spec, cx),
            skip world.skip_array_id();
        /// Carves a LUN out of an array's pool.
        AddLun(spec: LunSpec) =>
            admit world.admit_lun(spec),
            run world.add_lun(spec, cx),
            skip world.skip_lun_id();
        /// Unmasks a LUN for hosts.
        GrantLun { lun: LunId, hosts: Vec<HostId> } =>
            admit world.admit_grant(*lun, hosts),
            run world.grant_lun(lun, &hosts, cx);
        /// Offers LUNs of an array under one iSCSI target.
        AddTarget(spec: TargetSpec) =>
            admit world.admit_target(spec),
            run world.add_target(spec, cx),
            skip world.skip_target_id();
        /// Cuts the power of hosts, all at one instant.
        CutPower(hosts: Vec<HostId>) =>
            admit world.admit_cut_power(hosts),
            run world.cut_power(&hosts, cx);
        /// Shuts hosts down gracefully.
        ShutDown(hosts: Vec<HostId>) =>
            admit world.admit_shut_down(hosts),
            run hosts.into_iter().for_each(|host| world.shut_down(host, false, cx));
        /// Switches hosts on.
        PowerOn(hosts: Vec<HostId>) =>
            admit world.admit_power_on(hosts),
            run hosts.into_iter().for_each(|host| world.switch_on(host, cx));
        /// Restarts a host gracefully.
        Restart(host: HostId) =>
            admit world.admit_running(*host).map(drop),
            run world.shut_down(host, true, cx);
        /// Cuts a network between two groups of hosts or, with `None`, entirely.
        CutNetwork { network: NetworkId, between: Option<(Vec<HostId>, Vec<HostId>)> } =>
            admit world.admit_cut_network(*network, between.as_ref()),
            run world.cut_network(network, between, cx);
        /// Repairs all cuts in a network.
        MendNetwork(network: NetworkId) =>
            admit world.admit_mend_network(*network),
            run world.repair_network(network, cx);
        /// Unplugs a NIC, or disables one that has no cable. The reverse both plugs it in and enables it.
        SetNicEnabled { nic: NicId, enabled: bool } =>
            admit world.admit_nic_enabled(*nic, *enabled),
            run world.set_nic_enabled(nic, enabled, cx);
        /// Sets the bindings "Client for Microsoft Networks" and "File and Printer Sharing" of a NIC.
        SetNicBindings { nic: NicId, client: bool, sharing: bool } =>
            admit world.nics.get(*nic).map(drop).ok_or(Refusal::Gone),
            run world.set_nic_bindings(nic, client, sharing, cx);
        /// Injects a fault.
        Inject(fault: Fault) =>
            admit world.admit_fault(*fault),
            run world.inject(fault, cx);
        /// Arms faults, which strike together when the next migration reaches the given moment.
        InjectAt { at: Moment, faults: Vec<Fault> } =>
            admit world.admit_arm(*at, faults),
            run world.arm(at, faults, cx);
        /// Clears a fault.
        Clear(fault: Fault) =>
            admit world.admit_clear(*fault),
            run world.clear(fault, cx);
        /// Sends one SCSI command from one host to one LUN.
        Scsi(spec: ScsiSpec) =>
            admit world.admit_scsi(spec),
            run world.scsi_from_console(&spec, cx);
        /// Installs a role or feature on a host.
        InstallFeature { host: HostId, feature: Feature } =>
            admit world.admit_feature(*host, *feature),
            run world.install_feature(host, feature, cx);
        /// Creates a virtual switch on a host.
        AddSwitch(spec: SwitchSpec) =>
            admit world.admit_switch(spec),
            run world.add_switch(spec, cx);
        /// Adds an array's portal to a host's initiator.
        AddPortal { host: HostId, array: ArrayId } =>
            admit world.admit_portal(*host, *array),
            run world.add_portal(host, array, cx);
        /// Logs a host's initiator in to a target. A persistent session comes back after a restart.
        ConnectTarget { host: HostId, target: TargetId, persistent: bool } =>
            admit world.admit_connect(*host, *target, None),
            run world.connect(host, target, persistent, cx);
        /// Looks for new disks.
        Rescan(host: HostId) =>
            admit world.admit_running(*host).map(drop),
            run world.rescan(host, cx);
        /// Brings a disk online or takes it offline. Here and below, `disk` is its number on that host.
        SetDiskOnline { host: HostId, disk: u32, online: bool } =>
            admit world.admit_disk_online(*host, *disk, *online),
            run world.set_disk_online(host, disk, online, cx);
        /// Writes an empty partition table: GPT, or else MBR.
        InitializeDisk { host: HostId, disk: u32, gpt: bool } =>
            admit world.admit_initialize(*host, *disk, *gpt),
            run world.initialize_disk(host, disk, gpt, cx),
            cluster world.cluster_of(*host);
        /// Creates one partition over the whole disk.
        CreatePartition { host: HostId, disk: u32, letter: Option<char> } =>
            admit world.admit_partition(*host, *disk, *letter),
            run world.create_partition(host, disk, letter, cx),
            cluster world.cluster_of(*host);
        /// Formats a partition with NTFS. A full format writes every block, which defeats thin provisioning.
        FormatVolume { host: HostId, disk: u32, label: Name, full: bool } =>
            admit world.admit_format(*host, *disk),
            run world.format_volume(host, disk, label, full, cx),
            cluster world.cluster_of(*host);
        /// Sets a host's default folders for the configurations and the virtual disks of new VMs.
        SetVmDefaults { host: HostId, vm_path: Option<Name>, vhd_path: Option<Name> } =>
            admit world.admit_vm_defaults(*host, vm_path.as_ref(), vhd_path.as_ref()),
            run world.set_vm_defaults(host, vm_path, vhd_path, cx);
        /// Creates a VM, which is off.
        AddVm(spec: VmSpec) =>
            admit world.admit_vm(spec, 1),
            run world.create_vm(spec, 1, None, cx),
            skip world.skip_vm_id();
        /// Starts, stops or saves a VM with its host's hypervisor.
        Vm { vm: VmId, action: VmAction } =>
            admit world.admit_vm_action(*vm, *action),
            run world.run_vm_action(vm, action, cx),
            cluster world.cluster_of_vm(*vm);
        /// Sets the guest's memory workload.
        SetWorkload { vm: VmId, workload: WorkloadSpec } =>
            admit world.admit_workload(*vm, workload),
            run world.set_workload(vm, workload, cx);
        /// Moves a running VM's files to a folder. With a host, the VM moves there too (shared-nothing
        /// migration).
        MoveStorage { vm: VmId, to: Option<HostId>, path: Name } =>
            admit world.admit_move_storage(*vm, *to, path),
            run world.move_storage(vm, to, path, cx),
            cluster world.cluster_of_vm(*vm);
        /// Sets a typical workload for the guest.
        SetProfile { vm: VmId, profile: Profile } =>
            admit world.vms.get(*vm).map(drop).ok_or(Refusal::Gone),
            run world.set_profile(vm, profile, cx);
        /// Attaches or removes a local DVD or ISO.
        SetDvd { vm: VmId, attached: bool } =>
            admit world.admit_vm_settings(*vm).map(drop),
            run world.set_dvd(vm, attached, cx),
            cluster world.cluster_of_vm(*vm);
        /// Limits a VM to the features that all processors of one vendor have, or lifts that limit.
        SetCompatible { vm: VmId, compatible: bool } =>
            admit world.admit_vm_off(*vm),
            run world.set_compatible(vm, compatible, cx);
        /// Sets a host's system drive letter, and whether its firewall lets live migrations in (TCP 6600).
        /// `None` leaves a setting unchanged.
        SetHost { host: HostId, drive: Option<char>, port: Option<bool> } =>
            admit world.admit_set_host(*host, *drive),
            run world.set_host(host, drive, port, cx);
        /// Sets a host's live migration transport.
        SetTransport { host: HostId, transport: Transport } =>
            admit world.admit_transport(*host),
            run world.set_transport(host, transport, cx);
        /// Passes a disk of the VM's host through to the VM's IDE controller, or else to its SCSI controller.
        AddPassThrough { vm: VmId, disk: u32, ide: bool } =>
            admit world.admit_pass_through(*vm, *disk, *ide),
            run world.add_pass_through(vm, disk, ide, cx),
            cluster world.cluster_of_vm(*vm);
        /// Detaches a pass-through disk.
        RemovePassThrough { vm: VmId, disk: u32 } =>
            admit world.admit_remove_pass_through(*vm, *disk),
            run world.remove_pass_through(vm, disk, cx),
            cluster world.cluster_of_vm(*vm);
        /// Installs a system from the medium in the VM's drive, after a full or a quick format.
        InstallGuest { vm: VmId, full: bool } =>
            admit world.admit_install_guest(*vm),
            run world.install_guest(vm, full, cx);
        /// Refreshes the cluster's copy of a VM's configuration.
        RefreshVm(vm: VmId) =>
            admit world.admit_refresh_vm(*vm),
            run world.refresh_vm(vm, cx),
            cluster world.cluster_of_vm(*vm), for_cluster true;
        /// Refreshes the cluster's list of the volumes on a disk.
        RefreshDisk(lun: LunId) =>
            admit world.admit_refresh_disk(*lun),
            run world.refresh_disk(lun, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Renames a clustered disk.
        RenameDisk { lun: LunId, name: Name } =>
            admit world.admit_rename_disk(*lun, name),
            run world.rename_disk(lun, name, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Sets or removes the CHAP secret of a target.
        SetChap { target: TargetId, secret: Option<Name> } =>
            admit world.targets.get(*target).map(drop).ok_or(Refusal::Gone),
            run world.set_chap(target, secret, cx);
        /// Logs a host's initiator in to a target that asks for a CHAP secret.
        ConnectWithSecret { host: HostId, target: TargetId, persistent: bool, secret: Name } =>
            admit world.admit_connect(*host, *target, Some(secret)),
            run world.connect(host, target, persistent, cx);
        /// Logs a host's initiator in through the portal on one network.
        ConnectPath { host: HostId, target: TargetId, network: NetworkId, persistent: bool, secret: Option<Name> } =>
            admit world.admit_connect_path(*host, *target, *network, secret.as_ref()),
            run world.connect_path(host, target, network, persistent, cx);
        /// Sets how a host's MPIO uses several paths.
        SetPathPolicy { host: HostId, policy: PathPolicy } =>
            admit world.admit_path_policy(*host, *policy),
            run world.set_path_policy(host, policy, cx);
        /// Logs a host's initiator out.
        DisconnectTarget { host: HostId, target: TargetId } =>
            admit world.admit_disconnect(*host, *target),
            run world.disconnect(host, target, cx);
        /// Masks a LUN for hosts that could see it.
        RevokeLun { lun: LunId, hosts: Vec<HostId> } =>
            admit world.admit_revoke(*lun, hosts),
            run world.revoke_lun(lun, &hosts, cx);
        /// Changes an array.
        SetArray { array: ArrayId, change: ArrayChange } =>
            admit world.admit_set_array(*array, *change),
            run world.set_array(array, change, cx);
        /// Turns a Cluster Shared Volume into a disk of Available Storage again.
        RemoveCsv(csv: CsvId) =>
            admit world.admit_remove_csv(*csv),
            run world.remove_csv(csv, cx),
            cluster world.cluster_of_csv(*csv), for_cluster true;
        /// Switches redirected access to a CSV on or off.
        RedirectCsv { csv: CsvId, on: bool } =>
            admit world.admit_redirect(*csv, *on),
            run world.redirect_csv(csv, on, cx),
            cluster world.cluster_of_csv(*csv), for_cluster true;
        /// Sets a guest's disk load.
        SetDiskLoad { vm: VmId, rate: BitsPerSec } =>
            admit world.admit_disk_load(*vm, *rate),
            run world.set_disk_load(vm, rate, cx);
        /// Changes the stop rule of live migrations.
        SetMigrationPolicy(change: PolicyChange) =>
            admit world.changed_policy(change).map(drop),
            run world.set_migration_policy(&change, cx);
        /// Sets the networks that live migrations may use, in order. With an empty list, the cluster chooses.
        SetMigrationNetworks(networks: Vec<NetworkId>) =>
            admit world.admit_migration_networks(networks, &world.with_selected_networks(networks)),
            run world.set_migration_networks(world.with_selected_networks(&networks), cx),
            for_cluster true;
        /// Replaces one list of networks for live migration, and keeps the other.
        SetMigrationList { list: crate::MigrationList, networks: Vec<NetworkId> } =>
            admit world.admit_migration_networks(networks, &world.with_migration_list(*list, networks)),
            run world.set_migration_networks(world.with_migration_list(list, &networks), cx),
            for_cluster true;
        /// Sets QEMU's options for a guest that outruns the copy: auto-converge (`slow`) and xbzrle
        /// (`differences`). `None` leaves an option unchanged.
        SetMigrationOptions { slow: Option<bool>, differences: Option<bool> } =>
            admit world.admit_migration_options(),
            run world.set_migration_options(slow, differences, cx);
        /// Cancels a migration.
        CancelMigration(migration: MigrationId) =>
            admit world.admit_cancel_migration(*migration),
            run world.fail_migration(migration, lab_cluster::VmFailure::Cancelled, cx);
        /// Runs the validation wizard's tests on hosts.
        Validate(hosts: Vec<HostId>) =>
            admit world.admit_validate(hosts),
            run world.validate(hosts, cx);
        /// Creates a cluster. Its nodes are numbered in the order of `hosts`.
        CreateCluster { name: Name, hosts: Vec<HostId>, no_storage: bool } =>
            admit world.admit_create_cluster(name, hosts),
            run world.create_cluster(name, &hosts, no_storage, cx),
            skip if !world.clusters.is_empty() { world.skip_cluster_id() };
        /// Enables Cluster Shared Volumes (2008 R2: with the notice that they are for Hyper-V only).
        EnableCsv =>
            admit world.admit_enable_csv(),
            run world.enable_csv(cx),
            for_cluster true;
        /// Adds a disk that every node sees to Available Storage.
        AddClusterDisk(lun: LunId) =>
            admit world.admit_cluster_disk(*lun),
            run world.add_cluster_disk(lun, cx),
            for_cluster true,
            skip world.skip_group_id();
        /// Turns a disk of Available Storage into a Cluster Shared Volume.
        AddCsv(lun: LunId) =>
            admit world.admit_csv(*lun),
            run world.add_csv(lun, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true,
            skip world.skip_csv_id();
        /// Makes a node the coordinator of a CSV.
        MoveCsv { csv: CsvId, to: HostId } =>
            admit world.admit_move_csv(*csv, *to),
            run world.move_csv(csv, to, cx),
            cluster world.cluster_of_csv(*csv), for_cluster true;
        /// Makes a VM highly available. A VM on an ordinary cluster disk joins the group of that disk.
        AddVmRole(vm: VmId) =>
            admit world.admit_vm_role(*vm),
            run world.add_vm_role(vm, cx),
            cluster world.cluster_of_vm(*vm), for_cluster true,
            skip if world.disk_under(*vm).is_none() { world.skip_group_id() };
        /// Starts the cluster service on a host.
        StartService { host: HostId, mode: StartMode } =>
            admit world.admit_start_service(*host),
            run world.start_service(host, mode, cx),
            cluster world.cluster_of(*host), for_cluster true;
        /// Stops the cluster service on a host gracefully.
        StopService(host: HostId) =>
            admit world.admit_stop_services(&[*host]),
            run world.feed(host, lab_cluster::Input::Stop, cx),
            cluster world.cluster_of(*host), for_cluster true;
        /// Stops the cluster service on all nodes at once. VMs that no node takes over are saved where they
        /// are.
        StopCluster =>
            admit world.admit_stop_cluster(),
            run world.stop_cluster(cx),
            for_cluster true;
        /// Sends an order to the cluster.
        Cluster(order: Order) =>
            admit world.admit_order(order),
            run world.on_order(order, cx),
            cluster world.cluster_of_group(order.group()?), for_cluster true,
            skip if world.starts_live_migration(order) { world.skip_migration_id() };
        /// Makes a host a node of the cluster.
        AddNode(host: HostId) =>
            admit world.admit_add_node(*host, now),
            run world.add_node(host, cx),
            for_cluster true,
            skip world.skip_node_id(*host);
        /// Sets up a file share or cloud witness that is reachable from every host.
        AddWitnessShare { name: Name, cloud: bool } =>
            admit world.admit_witness_share(name),
            run world.add_witness_share(name, cloud, cx),
            for_cluster true;
        /// Creates a Fibre Channel fabric whose ports have this bandwidth.
        AddFabric { name: Name, bandwidth: BitsPerSec } =>
            admit world.admit_fabric(name, *bandwidth),
            run world.add_fabric(name, bandwidth, cx),
            skip world.skip_network_id();
        /// Plugs a host bus adapter into a host and a fabric.
        AddHba(spec: HbaSpec) =>
            admit world.admit_hba(spec),
            run world.add_hba(spec, cx),
            skip world.skip_nic_id();
        /// Sets a zone of a fabric. An empty member list removes the zone.
        SetZone { fabric: NetworkId, name: Name, members: ZoneMembers } =>
            admit world.admit_zone(*fabric, name, members),
            run world.set_zone(fabric, name, members, cx);
        /// Changes a VM's own access to the SAN.
        SetGuestSan { vm: VmId, change: GuestSan } =>
            admit world.admit_guest_san(*vm, change),
            run world.set_guest_san(vm, change, cx);
        /// Removes an iSCSI target that has no sessions.
        RemoveTarget(target: TargetId) =>
            admit world.admit_remove_target(*target),
            run world.remove_target(target, cx);
        /// Changes a host's domain membership or remote administration.
        SetAccess { host: HostId, change: HostAccess } =>
            admit world.admit_access(*host, *change),
            run world.set_access(host, change, cx);
        /// Turns maintenance mode of a Cluster Shared Volume on or off. Turning it on takes the volume's VMs
        /// offline.
        MaintainCsv { csv: CsvId, on: bool } =>
            admit world.admit_maintain_csv(*csv, *on),
            run world.maintain_csv(csv, on, cx),
            cluster world.cluster_of_csv(*csv), for_cluster true;
        /// Sets what the cluster uses a network for.
        SetNetworkRole { network: NetworkId, role: NetworkRole } =>
            admit world.admit_network_role(*network, *role),
            run world.set_network_role(network, role, cx),
            for_cluster true;
        /// Removes a LUN that is not in use.
        RemoveLun(lun: LunId) =>
            admit world.admit_remove_lun(*lun),
            run world.remove_lun(lun, cx);
        /// Creates a clustered file server on a disk of Available Storage.
        AddFileServer { lun: LunId, name: Name } =>
            admit world.admit_new_service(&ServiceSpec::file_server(name.clone(), *lun)),
            run {
                cx.emit_as_cause(Event::FileServerAdded(lun));
                world.add_service(ServiceSpec::file_server(name, lun), cx);
            },
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Sends an order through a specific node, because a split may leave two running partitions.
        ClusterAt { host: HostId, order: Order } =>
            admit world.as_seen_from(*host).admit_order(order),
            run {
                world.focus.host = Some(host);
                world.dispatch(Command::Cluster(order), cx);
            },
            cluster world.cluster_of(*host);
        /// A command for a cluster other than the first; see [`World::address`](crate::World::address).
        In { cluster: ClusterId, command: Box<Command> } =>
            admit world.admit_addressed(command).and_then(|()| command.admit(world, now)),
            run world.dispatch(*command, cx),
            cluster Some(*cluster);
        /// Sets up a guest, its networks or its shared disks.
        Guest(command: GuestCommand) =>
            admit command.admit(world, now),
            run command.run(world, cx),
            cluster command.cluster(world), for_cluster command.is_for_cluster(),
            skip command.skip_ids(world);
        /// Installs a service, in a cluster or on hosts or guests of its own.
        AddService(spec: ServiceSpec) =>
            admit world.admit_new_service(spec),
            run world.add_service(spec, cx),
            for_cluster spec.machines.is_empty();
        /// A command to the cloud.
        Cloud(command: CloudCommand) =>
            admit (crate::cloud::hooks().admit)(world, command),
            run (crate::cloud::hooks().obey)(world, command, cx),
            skip if matches!(command, CloudCommand::Call(Call::Deploy(..))) { world.skip_vm_id() };
        /// Renames, stored-only settings and services that are started by hand.
        Admin(command: Admin) =>
            admit command.admit(world, now),
            run command.run(world, cx),
            cluster command.cluster(world), for_cluster command.is_for_cluster(),
            skip command.skip_ids(world);
        /// Local drives and Storage Spaces Direct, which checks this and every other command in `admit_beside_spaces`.
        Spaces(order: Box<lab_spaces::Order>) =>
            admit Ok(()),
            run (crate::spaces::hooks().obey)(world, &order, cx),
            cluster world.spaces_cluster().filter(|_| !matches!(**order, lab_spaces::Order::Enable(..))),
            for_cluster order.is_for_cluster(),
            skip world.skip_ids_of(order);
        /// Upkeep of VMs, hosts and clusters.
        Upkeep(command: Upkeep) =>
            admit command.admit(world, now),
            run command.run(world, cx),
            cluster command.cluster(world), for_cluster command.is_for_cluster(),
            skip command.skip_ids(world);
        /// Disables or enables a NIC in Windows. Its cable stays as it is.
        SetNicAdminStatus { nic: NicId, enabled: bool } =>
            admit world.admit_nic_admin_status(*nic, *enabled),
            run world.set_nic_admin_status(nic, enabled, cx);
        /// Sites and replication, which check this and every other command in `admit_beside_sites`.
        Sites(order: Box<lab_replica::Order>) =>
            admit Ok(()),
            run (crate::sites::hooks().obey)(world, &order, cx),
            skip (crate::sites::hooks().skip_ids)(world, order);
    }
}
