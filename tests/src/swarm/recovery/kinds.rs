//! Every kind of command, and how to draw it.
//!
//! The patterns of the table also form a `match` without a wildcard. So a new command does not compile until it has a
//! row here.

use lab_cloud::{Call, Offering, Pool, Protocol, Scope, Verb, Version};
use lab_cluster::{
    BuiltIn, BuiltInAction, DomainChange, DomainKind, DrainPlan, Failback, Order, Property, RuleChange,
    RuleType, SetChange, Setting, StartMode, Startup,
};
use lab_kernel::{Rng, SimDuration};
use lab_units::{BitsPerSec, Bytes, NicId, Pages};
use lab_world::Command::{self, *};
use lab_world::admin::{Admin as Adm, Key};
use lab_world::cloud::CloudCommand as Cld;
use lab_world::command::{
    ArrayChange, ArrayKind, ArraySpec, Edition, Feature, GuestSan, HbaSpec, HostAccess, HostSpec, Licence,
    NetworkSpec, NicSpec, PathPolicy, PolicyChange, StopRuleName, SwitchKind, SwitchSpec, TargetSpec,
    VmAction, WorkloadSpec, ZoneMembers,
};
use lab_world::fault::Moment;
use lab_world::guest::{Pattern, Profile};
use lab_world::guest_os::GuestCommand as Gst;
use lab_world::hardware::HardwareEdit;
use lab_world::service::{ServiceKind, ServiceSpec};
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;
use lab_world::upkeep::edit::{DiskFormat, Edit, FileEdit, HostEdit, TargetEdit, VmEdit};
use lab_world::upkeep::{
    NameAction, RoleSettings, RunOptions, Schedule, SelfUpdating, TrustChange, Upkeep as Upk, VmChange, Weeks,
};

use super::dice::Dice;

pub(super) struct Kind {
    /// Its pattern, as text.
    pub(super) name: &'static str,
    /// How often this kind is drawn; 0 if users cannot submit it.
    pub(super) weight: u32,
    pub(super) draw: fn(&mut Dice<'_>) -> Option<Command>,
    matches: fn(&Command) -> bool,
}

/// The row of a command.
pub(super) fn index_of(command: &Command) -> usize {
    KINDS.iter().position(|kind| (kind.matches)(command)).expect("the rows cover every command")
}

/// A random row.
pub(super) fn by_weight(rng: &mut Rng) -> usize {
    let mut left = rng.below(KINDS.iter().map(|kind| kind.weight).sum());
    let is_hit = |kind: &Kind| left.checked_sub(kind.weight).map(|rest| left = rest).is_none();
    KINDS.iter().position(is_hit).expect("the number is below the sum of the weights")
}

/// Each row is `weight, pattern => draw;`.
macro_rules! kinds {
    (|$dice:ident| $($weight:literal, $pattern:pat => $draw:expr;)*) => {
        pub(super) static KINDS: &[Kind] = &[$(Kind {
            name: stringify!($pattern),
            weight: $weight,
            draw: |#[allow(unused_variables, reason = "some commands name nothing")] $dice| Some($draw),
            matches: |command| matches!(command, $pattern),
        }),*];

        const _EVERY_COMMAND_HAS_A_ROW: fn(&Command) = |command| match command {
            $($pattern => (),)*
            // Storage Spaces Direct, sites and converged networks have their own runs.
            Spaces(_) | Sites(_) | Upkeep(Upk::Edit(Edit::Network(_))) => (),
        };
    };
}

fn vm_change(dice: &mut Dice<'_>, change: impl FnOnce(&mut Dice<'_>) -> VmChange) -> Option<Command> {
    Some(Upkeep(Upk::Vm(dice.vm()?, change(dice))))
}

fn vm_edit(dice: &mut Dice<'_>, edit: impl FnOnce(&mut Dice<'_>) -> Option<VmEdit>) -> Option<Command> {
    Some(Upkeep(Upk::Edit(Edit::Vm(dice.vm()?, edit(dice)?))))
}

fn host_edit(dice: &mut Dice<'_>, edit: impl FnOnce(&mut Dice<'_>) -> Option<HostEdit>) -> Option<Command> {
    Some(Upkeep(Upk::Edit(Edit::Host(dice.host()?, edit(dice)?))))
}

/// An edit of a random virtual adapter of a host.
fn adapter_edit(dice: &mut Dice<'_>, edit: fn(&mut Dice<'_>, NicId) -> HostEdit) -> Option<Command> {
    let world = dice.world;
    let nic = dice.pick(world.nics.ids().filter(|nic| world.host_adapter_name(*nic).is_some()))?;
    Some(Upkeep(Upk::Edit(Edit::Host(world.nics[nic].host, edit(dice, nic)))))
}

fn target_edit(
    dice: &mut Dice<'_>,
    edit: impl FnOnce(&mut Dice<'_>) -> Option<TargetEdit>,
) -> Option<Command> {
    Some(Upkeep(Upk::Edit(Edit::Array(dice.array()?, edit(dice)?))))
}

fn hardware_edit(dice: &mut Dice<'_>) -> Option<HardwareEdit> {
    Some(match dice.below(14) {
        0 => HardwareEdit::RenameHost(dice.host()?, dice.new_name()),
        1 => HardwareEdit::RenameNetwork(dice.network()?, dice.new_name()),
        2 => HardwareEdit::RenameArray(dice.array()?, dice.new_name()),
        3 => HardwareEdit::RenameLun(dice.lun()?, dice.new_name()),
        4 => HardwareEdit::Subnet(dice.network()?, format!("10.{}.0.0/24", 20 + dice.below(200)).into()),
        5 => HardwareEdit::Bandwidth(dice.network()?, BitsPerSec::giga(dice.one_of([1, 10, 25]))),
        6 => HardwareEdit::Capacity(dice.array()?, Bytes::gib(dice.one_of([600, 4_096, 65_536]))),
        7 => HardwareEdit::LunSize(dice.lun()?, dice.size()),
        8..11 => HardwareEdit::RemoveNic(dice.nic()?),
        11 | 12 => HardwareEdit::RemoveNetwork(dice.network()?),
        _ => HardwareEdit::RemoveArray(dice.array()?),
    })
}

fn run_options(dice: &mut Dice<'_>) -> RunOptions {
    RunOptions { max_failed: Some(dice.below(3)), requires_all_online: dice.flag(), ..RunOptions::default() }
}

fn call(call: Call) -> Command {
    Cloud(Cld::Call(call))
}

kinds! { |d|
    // Power, cables and failures.
    12, CutPower(_) => CutPower(d.hosts()?);
    5, ShutDown(_) => ShutDown(d.hosts()?);
    30, PowerOn(_) => PowerOn(d.hosts()?);
    6, Restart(_) => Restart(d.host()?);
    10, CutNetwork { .. } => CutNetwork { network: d.network()?, between: d.maybe(Dice::sides) };
    15, MendNetwork(_) => MendNetwork(d.network()?);
    3, SetNicEnabled { .. } => SetNicEnabled { nic: d.nic()?, enabled: d.flag() };
    25, Inject(_) => Inject(d.fault()?);
    4, InjectAt { .. } => InjectAt {
        at: d.one_of([Moment::Setup, Moment::Pass(1), Moment::StopAndCopy, Moment::Handover, Moment::Announcement]),
        faults: vec![d.fault()?],
    };
    30, Clear(_) => Clear(d.pick(d.world.faults.iter().copied())?);
    2, Scsi(_) => Scsi(d.scsi()?);

    // Nodes.
    15, StartService { .. } => StartService {
        host: d.host()?,
        mode: d.one_of([
            StartMode::Normal, StartMode::Normal, StartMode::ForceQuorum, StartMode::PreventQuorum,
            StartMode::IgnorePersistentState,
        ]),
    };
    6, StopService(_) => StopService(d.host()?);
    2, StopCluster => StopCluster;
    6, Cluster(Order::Evict(_)) => Cluster(Order::Evict(d.node()?));
    6, Upkeep(Upk::ClearNode(_)) => Upkeep(Upk::ClearNode(d.host()?));
    2, Upkeep(Upk::DisableService(..)) => Upkeep(Upk::DisableService(d.host()?, d.flag()));
    3, Upkeep(Upk::StartBackup(..)) => Upkeep(Upk::StartBackup(d.host()?, vec![d.pick(d.world.csvs.ids())?]));
    8, Upkeep(Upk::StopBackup(_)) => Upkeep(Upk::StopBackup(d.pick(d.world.backups.keys().copied())?));
    3, Upkeep(Upk::MaintainDisk(..)) => Upkeep(Upk::MaintainDisk(d.lun()?, d.flag()));
    15, AddNode(_) => AddNode(d.host()?);
    6, Cluster(Order::Pause { .. }) => Cluster(Order::Pause { node: d.node()?, drain: d.below(3) > 0 });
    4, Cluster(Order::Drain { .. }) => {
        Cluster(Order::Drain { node: d.node()?, plan: DrainPlan { to: d.maybe(Dice::node), force: d.flag() } })
    };
    8, Cluster(Order::Resume(_)) => Cluster(Order::Resume(d.node()?));
    8, Cluster(Order::ResumeAnd { .. }) => {
        Cluster(Order::ResumeAnd { node: d.node()?, failback: d.one_of([Failback::Immediate, Failback::Policy]) })
    };
    20, Cluster(Order::ClearQuarantine(_)) => Cluster(Order::ClearQuarantine(d.node()?));
    2, Admin(Adm::ManualStart(..)) => Admin(Adm::ManualStart(d.host()?, d.flag()));
    5, Upkeep(Upk::Update(_)) => Upkeep(Upk::Update(d.below(4) > 0));
    3, Upkeep(Upk::UpdateWith(_)) => Upkeep(Upk::UpdateWith(Box::new(run_options(d))));
    1, Upkeep(Upk::UpdateWithRepairTimeout(..)) => Upkeep(Upk::UpdateWithRepairTimeout(Box::new(run_options(d)), 1 + d.below(30)));
    4, Upkeep(Upk::SelfUpdating(_)) => {
        // One run a year, so that none begins while the lab comes to rest.
        let schedule = Schedule { start: 30 * 86_400, days: 1, weeks: Weeks::Every(52) };
        let settings = RoleSettings { schedule, options: run_options(d) };
        let all = [SelfUpdating::Add(d.new_name(), settings.clone()), SelfUpdating::Set(settings), SelfUpdating::UpdateNow];
        Upkeep(Upk::SelfUpdating(Box::new(d.one_of(all))))
    };
    3, Upkeep(Upk::Upgrade(..)) => Upkeep(Upk::Upgrade(d.host()?, d.version()));
    10, Cluster(Order::RaiseLevel(_)) => Cluster(Order::RaiseLevel(d.version()));

    // The cluster as a whole.
    3, Upkeep(Upk::RemoveCluster(_)) => Upkeep(Upk::RemoveCluster(d.flag()));
    8, CreateCluster { .. } => CreateCluster { name: d.new_name(), hosts: d.hosts()?, no_storage: d.flag() };
    1, Validate(_) => Validate(d.hosts()?);
    2, AddWitnessShare { .. } => AddWitnessShare { name: d.new_name(), cloud: d.flag() };
    8, Cluster(Order::SetQuorum { .. }) => {
        Cluster(Order::SetQuorum { witness: d.witness(), disk_only: d.below(6) == 0 })
    };
    2, Cluster(Order::BuiltIn(..)) => {
        let actions = [BuiltInAction::Start, BuiltInAction::Stop, BuiltInAction::Move(d.node()?)];
        Cluster(Order::BuiltIn(d.one_of(BuiltIn::ALL), d.one_of(actions)))
    };
    6, Cluster(Order::StopWitness) => Cluster(Order::StopWitness);
    3, Cluster(Order::SetNodeWeight(..)) => Cluster(Order::SetNodeWeight(d.node()?, d.below(2)));
    2, Cluster(Order::SetDynamicQuorum(_)) => Cluster(Order::SetDynamicQuorum(d.flag()));
    1, Cluster(Order::SetLowerPriority(_)) => Cluster(Order::SetLowerPriority(d.maybe(Dice::node)));
    4, Cluster(Order::SetProperty(..)) => {
        let property = d.one_of(Property::ALL);
        Cluster(Order::SetProperty(property, d.within(property.bounds())))
    };
    2, Cluster(Order::ChangeDomain(_)) => {
        let changes = [
            DomainChange::Create(d.name(), d.one_of([DomainKind::Site, DomainKind::Rack])),
            DomainChange::Delete(d.name()),
            DomainChange::Nest(d.name(), Some(d.name())),
            DomainChange::Assign(d.node()?, Some(d.name())),
            DomainChange::Prefer(d.group()?, Some(d.name())),
        ];
        Cluster(Order::ChangeDomain(d.one_of(changes)))
    };
    1, SetNetworkRole { .. } => SetNetworkRole { network: d.network()?, role: d.one_of(NetworkRole::ALL) };
    1, Upkeep(Upk::Name(_)) => Upkeep(Upk::Name(d.one_of([NameAction::Start, NameAction::Stop, NameAction::Repair])));
    1, Admin(Adm::RenameCluster(_)) => Admin(Adm::RenameCluster(d.new_name()));
    1, Admin(Adm::Write(..)) => Admin(Adm::Write(Key::Group(d.group()?), "Description".into(), d.name()));
    3, ClusterAt { .. } => ClusterAt { host: d.host()?, order: d.move_order()? };
    1, In { .. } => d.world.address(StopCluster);

    // Roles. Only the lab's own wizards give the first four orders.
    0, Cluster(Order::AddGroup(..) | Order::RemoveGroup(_) | Order::ChangeKind(..) | Order::AddNode(_)) => {
        Cluster(Order::RemoveGroup(d.group()?))
    };
    6, AddVmRole(_) => AddVmRole(d.vm()?);
    3, AddService(_) => AddService(ServiceSpec {
        machines: d.maybe(Dice::hosts).unwrap_or_default(),
        ..ServiceSpec::clustered(d.new_name(), d.one_of(ServiceKind::ALL), d.maybe(Dice::lun))
    });
    2, Admin(Adm::RunService(..)) => Admin(Adm::RunService(d.pick(d.world.services.ids())?, d.host()?, d.flag()));
    3, AddFileServer { .. } => AddFileServer { lun: d.lun()?, name: d.new_name() };
    3, Upkeep(Upk::RemoveRole(_)) => Upkeep(Upk::RemoveRole(d.group()?));
    1, Admin(Adm::RenameGroup(..)) => Admin(Adm::RenameGroup(d.group()?, d.new_name()));
    12, Cluster(Order::Online(_)) => Cluster(Order::Online(d.group()?));
    2, Cluster(Order::OnlineAlone(_)) => Cluster(Order::OnlineAlone(d.group()?));
    5, Cluster(Order::Offline(_)) => Cluster(Order::Offline(d.group()?));
    4, Cluster(Order::Fail { .. }) => Cluster(Order::Fail { group: d.group()?, vm: d.maybe(Dice::vm) });
    30, Cluster(Order::Move { .. }) => Cluster(d.move_order()?);
    3, Cluster(Order::MoveAlone { .. }) => {
        Cluster(Order::MoveAlone { group: d.group()?, to: d.node()?, kind: d.move_kind() })
    };
    10, Cluster(Order::CancelMove(_)) => Cluster(Order::CancelMove(d.group()?));
    10, CancelMigration(_) => CancelMigration(d.world.migrations.ids().next_back()?);
    2, Cluster(Order::SetPriority(..)) => Cluster(Order::SetPriority(d.group()?, d.below(4) * 1_000));
    2, Cluster(Order::SetPreferred(..)) => Cluster(Order::SetPreferred(d.group()?, d.nodes()?));
    2, Cluster(Order::SetPossible(..)) => Cluster(Order::SetPossible(d.group()?, d.nodes()?.into_iter().collect()));
    4, Cluster(Order::SetGroup(..)) => {
        let setting = d.one_of(Setting::ALL);
        Cluster(Order::SetGroup(d.group()?, setting, d.within(setting.bounds())))
    };
    2, Cluster(Order::SetClasses(..)) => Cluster(Order::SetClasses(d.group()?, vec![d.name()]));
    4, Cluster(Order::SetRule(..)) => {
        let kind = d.one_of([
            RuleType::SameNode, RuleType::DifferentNode, RuleType::SameFaultDomain, RuleType::DifferentFaultDomain,
        ]);
        let changes = [
            RuleChange::Create(kind), RuleChange::Add(d.group()?), RuleChange::Add(d.group()?),
            RuleChange::Remove(d.group()?), RuleChange::Enable(d.flag()), RuleChange::Delete,
        ];
        Cluster(Order::SetRule(d.name(), d.one_of(changes)))
    };
    4, Cluster(Order::ChangeSet(..)) => {
        let startup = Startup { online: d.flag(), count: d.below(3), delay: d.below(60), is_global: d.flag() };
        let changes = [
            SetChange::Create, SetChange::Add(d.group()?), SetChange::Add(d.group()?), SetChange::Remove(d.group()?),
            SetChange::Provider(Some(d.name())), SetChange::Startup(startup), SetChange::Delete,
        ];
        Cluster(Order::ChangeSet(d.name(), d.one_of(changes)))
    };

    // Migration.
    1, Cluster(Order::SetMigrationLimit(..)) => Cluster(Order::SetMigrationLimit(d.node()?, 1 + d.below(3)));
    1, SetMigrationNetworks(_) => SetMigrationNetworks(d.some_of(d.world.networks.ids()));
    1, SetMigrationList { .. } => SetMigrationList {
        list: d.one_of([lab_world::MigrationList::Order, lab_world::MigrationList::Excluded]),
        networks: d.some_of(d.world.networks.ids()),
    };
    1, SetMigrationPolicy(_) => SetMigrationPolicy(PolicyChange {
        stop_rule: d.pick([StopRuleName::HyperV, StopRuleName::Xen, StopRuleName::Qemu, StopRuleName::Vmware]),
        ..PolicyChange::default()
    });
    8, SetMigrationOptions { .. } => SetMigrationOptions { slow: Some(d.flag()), differences: Some(d.flag()) };
    1, SetTransport { .. } => SetTransport { host: d.host()?, transport: d.one_of(Transport::ALL) };
    1, SetHost { .. } => SetHost { host: d.host()?, drive: d.maybe(|_| Some('D')), port: Some(d.flag()) };
    1, SetWorkload { .. } => SetWorkload {
        vm: d.vm()?,
        workload: WorkloadSpec {
            resident: Pages(65_536),
            working_set: Pages(1 + u64::from(d.below(32_768))),
            per_second: d.below(20_000).into(),
            pattern: d.one_of([Pattern::Uniform, Pattern::Sequential, Pattern::HotCold]),
        },
    };
    1, SetProfile { .. } => SetProfile { vm: d.vm()?, profile: d.one_of(Profile::ALL) };
    3, MoveStorage { .. } => MoveStorage { vm: d.vm()?, to: d.maybe(Dice::host), path: d.folder() };

    // Virtual machines.
    1, SetVmDefaults { .. } => SetVmDefaults { host: d.host()?, vm_path: Some(d.folder()), vhd_path: None };
    2, AddVm(_) => AddVm(d.vm_spec()?);
    1, Upkeep(Upk::CreateVm(..)) => Upkeep(Upk::CreateVm(d.vm_spec()?, 1 + d.below(2), None));
    1, Upkeep(Upk::CreateVmWithDisk(..)) => Upkeep(Upk::CreateVmWithDisk(d.vm_spec()?, 1, None, d.new_vhd()));
    1, SetDvd { .. } => SetDvd { vm: d.vm()?, attached: d.flag() };
    12, Vm { .. } => {
        Vm { vm: d.vm()?, action: d.one_of([VmAction::Start, VmAction::ShutDown, VmAction::TurnOff, VmAction::Save]) }
    };
    2, InstallGuest { .. } => InstallGuest { vm: d.vm()?, full: d.flag() };
    1, SetCompatible { .. } => SetCompatible { vm: d.vm()?, compatible: d.flag() };
    1, SetDiskLoad { .. } => SetDiskLoad { vm: d.vm()?, rate: BitsPerSec::mega(d.below(100).into()) };
    2, RefreshVm(_) => RefreshVm(d.vm()?);
    2, Upkeep(Upk::RemoveVm(_)) => Upkeep(Upk::RemoveVm(d.vm()?));
    1, Upkeep(Upk::Vm(_, VmChange::Memory(..))) => {
        vm_change(d, |d| VmChange::Memory(d.size(), d.maybe(|_| Some((Bytes::mib(512), Bytes::gib(32))))))?
    };
    1, Upkeep(Upk::Vm(_, VmChange::Demand(_))) => vm_change(d, |d| VmChange::Demand(d.size()))?;
    1, Upkeep(Upk::Vm(_, VmChange::Startup(_))) => {
        vm_change(d, |d| VmChange::Startup(SimDuration::from_secs(d.one_of([20, 240]))))?
    };
    1, Upkeep(Upk::Vm(_, VmChange::DiskData(_))) => vm_change(d, |d| VmChange::DiskData(Bytes::gib(d.one_of([0, 20]))))?;
    1, Upkeep(Upk::Vm(_, VmChange::Boot(_))) => vm_change(d, |d| VmChange::Boot(SimDuration::from_secs(d.one_of([0, 90]))))?;
    1, Upkeep(Upk::Vm(_, VmChange::Protected(_))) => vm_change(d, |d| VmChange::Protected(d.flag()))?;
    1, Upkeep(Upk::Vm(_, VmChange::Monitor(..))) => {
        let service = d.pick(d.world.services.values())?.spec.name.clone();
        vm_change(d, |d| VmChange::Monitor(service, d.flag()))?
    };
    1, Upkeep(Upk::Vm(_, VmChange::Controller(_))) => vm_change(d, |d| VmChange::Controller(d.flag()))?;
    4, Upkeep(Upk::Vm(_, VmChange::UpdateVersion)) => vm_change(d, |_| VmChange::UpdateVersion)?;
    1, Upkeep(Upk::Vm(_, VmChange::Checkpoint(_))) => vm_change(d, |d| VmChange::Checkpoint(d.name()))?;
    1, Upkeep(Upk::Vm(_, VmChange::Revert)) => vm_change(d, |_| VmChange::Revert)?;
    3, Upkeep(Upk::Vm(_, VmChange::Merge(_))) => vm_change(d, |d| VmChange::Merge(d.name()))?;
    10, Upkeep(Upk::Vm(_, VmChange::Resume)) => vm_change(d, |_| VmChange::Resume)?;
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Store(_)))) => vm_edit(d, |d| Some(VmEdit::Store(d.stored())))?;
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Rename(_)))) => vm_edit(d, |d| Some(VmEdit::Rename(d.new_name())))?;
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::AddAdapter(..)))) => {
        vm_edit(d, |d| Some(VmEdit::AddAdapter(d.name(), d.switch())))?
    };
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Connect(..)))) => {
        vm_edit(d, |d| Some(VmEdit::Connect(d.adapter(), d.maybe(Dice::switch))))?
    };
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::RenameAdapter(..)))) => {
        vm_edit(d, |d| Some(VmEdit::RenameAdapter(d.adapter(), d.name())))?
    };
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::RemoveAdapter(_)))) => {
        vm_edit(d, |d| Some(VmEdit::RemoveAdapter(d.adapter())))?
    };

    // Virtual disks and guests.
    2, Guest(Gst::CreateVhd(..)) => Guest(Gst::CreateVhd(d.host()?, d.new_vhd(), d.size()));
    1, Guest(Gst::ConvertVhd(..)) => Guest(Gst::ConvertVhd(d.host()?, d.vhd()?, d.new_vhd()));
    1, Guest(Gst::ResizeVhd(..)) => Guest(Gst::ResizeVhd(d.host()?, d.vhd()?, d.size()));
    2, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Attach(..)))) => vm_edit(d, |d| Some(VmEdit::Attach(d.vhd()?, d.flag())))?;
    2, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Resize(..)))) => vm_edit(d, |d| Some(VmEdit::Resize(d.vhd()?, d.size())))?;
    4, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Detach(_)))) => vm_edit(d, |d| Some(VmEdit::Detach(d.vhd()?)))?;
    1, Upkeep(Upk::Edit(Edit::Vm(_, VmEdit::Export(_)))) => vm_edit(d, |d| Some(VmEdit::Export(d.new_vhd())))?;
    1, Upkeep(Upk::Edit(Edit::File(..))) => {
        let (old, new, fixed) = (d.vhd()?, d.new_vhd(), DiskFormat { is_fixed: true, ..DiskFormat::default() });
        let edits = [
            FileEdit::Create(new.clone(), d.size(), fixed),
            FileEdit::Copy(old.clone(), new.clone()),
            FileEdit::Move(old.clone(), new),
            FileEdit::Delete(old),
        ];
        Upkeep(Upk::Edit(Edit::File(d.host()?, d.pick(edits.into_iter())?)))
    };
    1, Guest(Gst::ShareVhd(..)) => Guest(Gst::ShareVhd(d.vm()?, d.vhd()?));
    1, Guest(Gst::DetachVhd(..)) => Guest(Gst::DetachVhd(d.vm()?, d.vhd()?));
    2, Guest(Gst::Deploy(..)) => Guest(Gst::Deploy(d.vm()?, d.version()));
    2, Guest(Gst::DeployBooted(..)) => Guest(Gst::DeployBooted(d.vm()?, d.version()));
    1, Guest(Gst::AddAdapter { .. }) => Guest(Gst::AddAdapter { vm: d.vm()?, name: d.name(), switch: d.switch()? });
    1, Guest(Gst::Connect(..)) => Guest(Gst::Connect(d.nic()?, d.switch()?));
    4, Guest(Gst::BindFilter(..)) => Guest(Gst::BindFilter(d.nic()?, d.flag()));
    1, SetGuestSan { .. } => {
        let changes = [
            GuestSan::Hba(d.network()?), GuestSan::Grant(d.lun()?), GuestSan::GrantSetA(d.lun()?),
            GuestSan::Connect { lun: d.lun()?, over: d.switch()? },
        ];
        SetGuestSan { vm: d.vm()?, change: d.one_of(changes) }
    };

    // Hosts and networks.
    1, AddHost(_) => AddHost(HostSpec { version: d.version(), edition: d.one_of(Edition::ALL), ..d.host_spec()? });
    3, RemoveHost(_) => RemoveHost(d.host()?);
    1, InstallFeature { .. } => InstallFeature {
        host: d.host()?,
        feature: d.one_of([Feature::HyperV, Feature::FailoverClustering, Feature::MultipathIo, Feature::Hotfixes]),
    };
    1, SetAccess { .. } => {
        let changes = [HostAccess::Workgroup, HostAccess::Domain, HostAccess::Remote(d.flag())];
        SetAccess { host: d.host()?, change: d.one_of(changes) }
    };
    1, Upkeep(Upk::Trust(..)) => {
        let changes = [
            TrustChange::Clock(d.one_of([0, 400])), TrustChange::CredSsp(d.flag()), TrustChange::Delegation(d.flag()),
            TrustChange::SignedIn(d.flag()),
        ];
        Upkeep(Upk::Trust(d.host()?, d.one_of(changes)))
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Store(_)))) => host_edit(d, |d| Some(HostEdit::Store(d.stored())))?;
    1, AddNetwork(_) => AddNetwork(NetworkSpec {
        name: d.new_name(),
        subnet: format!("10.9.{}.0/24", d.below(250)).into(),
        bandwidth: BitsPerSec::giga(1),
        latency_nanos: d.one_of([100_000, 20_000_000]),
        loss_permille: 0,
    });
    2, AddNic(_) => AddNic(NicSpec {
        host: d.host()?, network: d.network()?, name: d.new_name(), address: None, client: true, sharing: true,
    });
    1, SetNicAdminStatus { .. } => SetNicAdminStatus { nic: d.nic()?, enabled: d.flag() };
    1, SetNicBindings { .. } => SetNicBindings { nic: d.nic()?, client: d.flag(), sharing: d.flag() };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RenameNic(..)))) => {
        host_edit(d, |d| Some(HostEdit::RenameNic(d.nic()?, d.new_name())))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Address(..)))) => {
        host_edit(d, |d| Some(HostEdit::Address(d.nic()?, format!("10.0.{}.2{}", d.below(4), d.below(50)).into())))?
    };
    1, AddSwitch(_) => {
        let kinds = [SwitchKind::External(d.nic()?), SwitchKind::Internal, SwitchKind::Private];
        AddSwitch(SwitchSpec { host: d.host()?, name: d.name(), kind: d.one_of(kinds) })
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RenameSwitch(..)))) => {
        host_edit(d, |d| Some(HostEdit::RenameSwitch(d.switch()?, d.name())))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RemoveSwitch(_)))) => {
        host_edit(d, |d| Some(HostEdit::RemoveSwitch(d.switch()?)))?
    };

    // Arrays and the paths to them.
    1, AddFabric { .. } => AddFabric { name: d.new_name(), bandwidth: BitsPerSec::giga(8) };
    1, AddHba(_) => {
        AddHba(HbaSpec { host: d.host()?, fabric: d.network()?, name: d.new_name(), wwpn: None, npiv: d.flag() })
    };
    1, SetZone { .. } => {
        let fabric = d.network()?;
        let ports = d.some_of(d.world.nics.ids().filter(|nic| d.world.nics[*nic].network == fabric).collect::<Vec<_>>());
        SetZone { fabric, name: d.name(), members: ZoneMembers { ports, guests: Vec::new(), arrays: vec![d.array()?] } }
    };
    1, AddArray(_) => AddArray(ArraySpec {
        name: d.new_name(),
        kind: d.one_of([ArrayKind::Iscsi, ArrayKind::FibreChannel, ArrayKind::Smb]),
        pool: Bytes::gib(100),
        network: d.maybe(Dice::network),
    });
    1, SetArray { .. } => {
        let changes = [
            ArrayChange::HomeMade, ArrayChange::Port { port: 3_260, open: d.flag() }, ArrayChange::Cache(d.flag()),
            ArrayChange::Licence(d.one_of([Licence::Valid, Licence::Expired])), ArrayChange::Portal(d.network()?),
        ];
        SetArray { array: d.array()?, change: d.one_of(changes) }
    };
    1, AddLun(_) => AddLun(d.lun_spec()?);
    2, GrantLun { .. } => GrantLun { lun: d.lun()?, hosts: d.hosts()? };
    1, RevokeLun { .. } => RevokeLun { lun: d.lun()?, hosts: d.hosts()? };
    1, Upkeep(Upk::ExtendLun(..)) => Upkeep(Upk::ExtendLun(d.lun()?, d.size()));
    3, RemoveLun(_) => RemoveLun(d.lun()?);
    1, AddTarget(_) => AddTarget(TargetSpec { array: d.array()?, luns: vec![d.lun()?], multiple: d.flag() });
    1, Upkeep(Upk::Edit(Edit::Array(_, TargetEdit::Create(_)))) => {
        target_edit(d, |d| Some(TargetEdit::Create(d.new_name())))?
    };
    1, Upkeep(Upk::Edit(Edit::Array(_, TargetEdit::Initiators(..)))) => {
        target_edit(d, |d| Some(TargetEdit::Initiators(d.target()?, d.hosts()?)))?
    };
    1, Upkeep(Upk::Edit(Edit::Array(_, TargetEdit::Map(..)))) => {
        target_edit(d, |d| Some(TargetEdit::Map(d.target()?, d.lun()?, d.flag())))?
    };
    1, AddPortal { .. } => AddPortal { host: d.host()?, array: d.array()? };
    1, SetChap { .. } => SetChap { target: d.target()?, secret: d.maybe(|d| Some(d.name())) };
    1, DisconnectTarget { .. } => DisconnectTarget { host: d.host()?, target: d.target()? };
    2, ConnectWithSecret { .. } => {
        ConnectWithSecret { host: d.host()?, target: d.target()?, persistent: d.flag(), secret: d.name() }
    };
    2, ConnectPath { .. } => {
        ConnectPath { host: d.host()?, target: d.target()?, network: d.network()?, persistent: d.flag(), secret: None }
    };
    2, ConnectTarget { .. } => ConnectTarget { host: d.host()?, target: d.target()?, persistent: d.flag() };
    1, SetPathPolicy { .. } => SetPathPolicy {
        host: d.host()?,
        policy: d.one_of([PathPolicy::RoundRobin, PathPolicy::FailOverOnly, PathPolicy::LeastQueueDepth]),
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RemovePortal(_)))) => {
        host_edit(d, |d| Some(HostEdit::RemovePortal(d.array()?)))?
    };
    1, RemoveTarget(_) => RemoveTarget(d.target()?);

    // Disks and volumes.
    2, Rescan(_) => Rescan(d.host()?);
    2, SetDiskOnline { .. } => SetDiskOnline { host: d.host()?, disk: d.disk()?, online: d.flag() };
    1, InitializeDisk { .. } => InitializeDisk { host: d.host()?, disk: d.disk()?, gpt: d.flag() };
    1, CreatePartition { .. } => CreatePartition { host: d.host()?, disk: d.disk()?, letter: Some(d.letter()) };
    1, FormatVolume { .. } => FormatVolume { host: d.host()?, disk: d.disk()?, label: d.name(), full: d.flag() };
    2, Upkeep(Upk::FormatRefs(..)) => Upkeep(Upk::FormatRefs(d.host()?, d.disk()?, d.name(), d.flag()));
    2, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Format { .. }))) => host_edit(d, |d| {
        Some(HostEdit::Format { disk: d.disk()?, label: d.name(), full: d.flag(), is_refs: d.flag(), unit: 65_536 })
    })?;
    2, Upkeep(Upk::SetLetter(..)) => Upkeep(Upk::SetLetter(d.host()?, d.disk()?, d.letter()));
    2, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Label(..)))) => {
        host_edit(d, |d| Some(HostEdit::Label(d.disk()?, d.name())))?
    };
    2, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Wipe(..)))) => {
        host_edit(d, |d| Some(HostEdit::Wipe(d.disk()?, d.flag())))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Partition { .. }))) => {
        host_edit(d, |d| Some(HostEdit::Partition { disk: d.disk()?, letter: Some(d.letter()), size: Bytes::mib(600) }))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::ResizePartition(..)))) => {
        host_edit(d, |d| Some(HostEdit::ResizePartition(d.disk()?, d.size())))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::AddDrive(_)))) => {
        host_edit(d, |d| Some(HostEdit::AddDrive(d.size())))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::InstallTargetServer))) => {
        host_edit(d, |_| Some(HostEdit::InstallTargetServer))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::Persist(..) | HostEdit::MpioClaim(..)))) => {
        let has_mpio = d.world.hosts.values().any(|host| host.features.contains(&Feature::MultipathIo));
        host_edit(d, |d| Some(match has_mpio && d.flag() {
            true => HostEdit::MpioClaim(lab_world::multipath::Bus::Iscsi, d.flag()),
            false => HostEdit::Persist(d.target()?, d.network()?, d.flag()),
        }))?
    };
    4, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::MigrationLimit(_) | HostEdit::MemoryReserve(_) | HostEdit::Memory(_)))) => {
        host_edit(d, |d| Some(match d.below(4) {
            3 => HostEdit::MemoryReserve(Bytes::gib(4)),
            2 => HostEdit::Memory(Bytes::gib(24)),
            limit => HostEdit::MigrationLimit(1 + limit),
        }))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::AddSwitch { .. }))) => {
        host_edit(d, |d| Some(HostEdit::AddSwitch { name: d.new_name(), members: vec![d.nic()?], is_team: true, is_shared: d.flag() }))?
    };
    4, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::AddAdapter(..)))) => {
        host_edit(d, |d| Some(HostEdit::AddAdapter(d.new_name(), d.switch()?)))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RenameAdapter(..)))) => {
        adapter_edit(d, |d, nic| HostEdit::RenameAdapter(nic, d.new_name()))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::RemoveAdapter(_)))) => {
        adapter_edit(d, |_, nic| HostEdit::RemoveAdapter(nic))?
    };
    1, Upkeep(Upk::Edit(Edit::Host(_, HostEdit::AddressInSubnet(..)))) => {
        adapter_edit(d, |d, nic| HostEdit::AddressInSubnet(nic, format!("10.9.0.{}", 1 + d.below(250)).into(), 24))?
    };
    1, Upkeep(Upk::Edit(Edit::Array(_, TargetEdit::InitiatorIds(..)))) => target_edit(d, |d| {
        Some(TargetEdit::InitiatorIds(d.target()?, vec![format!("DnsName:{}", d.name()).into()]))
    })?;
    1, Upkeep(Upk::Edit(Edit::Domain(_))) => Upkeep(Upk::Edit(Edit::Domain("contoso.com".into())));
    14, Upkeep(Upk::Edit(Edit::Hardware(_))) => hardware_edit(d)?.into();
    3, AddPassThrough { .. } => AddPassThrough { vm: d.vm()?, disk: d.disk()?, ide: d.flag() };
    4, RemovePassThrough { .. } => RemovePassThrough { vm: d.vm()?, disk: d.disk()? };
    4, AddClusterDisk(_) => AddClusterDisk(d.lun()?);
    1, RefreshDisk(_) => RefreshDisk(d.lun()?);
    1, RenameDisk { .. } => RenameDisk { lun: d.lun()?, name: d.new_name() };
    2, Upkeep(Upk::TestDisk(_)) => Upkeep(Upk::TestDisk(d.lun()?));
    3, Upkeep(Upk::RemoveDisk(_)) => Upkeep(Upk::RemoveDisk(d.lun()?));
    4, EnableCsv => EnableCsv;
    4, AddCsv(_) => AddCsv(d.lun()?);
    5, MoveCsv { .. } => MoveCsv { csv: d.csv()?, to: d.host()? };
    2, RedirectCsv { .. } => RedirectCsv { csv: d.csv()?, on: d.flag() };
    2, MaintainCsv { .. } => MaintainCsv { csv: d.csv()?, on: d.flag() };
    2, RemoveCsv(_) => RemoveCsv(d.csv()?);

    // The cloud.
    1, Cloud(Cld::Install(..)) => Cloud(Cld::Install(d.one_of(Version::ALL), d.network()?));
    3, Cloud(Cld::InstallAgent(_)) => Cloud(Cld::InstallAgent(d.host()?));
    2, Cloud(Cld::Call(Call::CreateZone(_))) => call(Call::CreateZone(d.name()));
    2, Cloud(Cld::Call(Call::CreatePod(..))) => call(Call::CreatePod(d.name(), d.zone()?));
    2, Cloud(Cld::Call(Call::AddCluster(..))) => call(Call::AddCluster(d.name(), d.pick(d.server()?.pods)?.0));
    6, Cloud(Cld::Call(Call::AddHost(..))) => call(Call::AddHost(d.host()?, d.cloud_cluster()?));
    3, Cloud(Cld::Call(Call::DeleteHost(_))) => call(Call::DeleteHost(d.host()?));
    3, Cloud(Cld::Call(Call::CreateStoragePool(_))) => call(Call::CreateStoragePool(Pool {
        name: d.name(),
        protocol: d.one_of([Protocol::PreSetup, Protocol::Smb]),
        scope: Scope::Cluster(d.cloud_cluster()?),
        path: d.folder(),
    }));
    1, Cloud(Cld::Call(Call::AddImageStore(..))) => call(Call::AddImageStore(d.folder(), d.zone()?));
    1, Cloud(Cld::Call(Call::CreateServiceOffering(_))) => {
        call(Call::CreateServiceOffering(Offering { name: d.name(), memory: d.size(), offers_ha: d.flag() }))
    };
    10, Cloud(Cld::Call(Call::Deploy(..))) => {
        call(Call::Deploy(d.new_name(), d.pick(d.server()?.offerings)?.name, d.maybe(Dice::host)))
    };
    40, Cloud(Cld::Call(Call::Instance(..))) => {
        let verbs = [
            Verb::Start, Verb::Stop, Verb::ForceStop, Verb::Migrate(d.host()?), Verb::Migrate(d.host()?),
            Verb::MigrateVolume(d.pick(d.server()?.pools)?.name), Verb::Destroy,
        ];
        call(Call::Instance(d.instance()?, d.one_of(verbs)))
    };
    3, Cloud(Cld::Call(Call::Configure(..))) => {
        call(Call::Configure(d.one_of(lab_cloud::Setting::ALL), d.one_of([0, 1, 30, 150])))
    };
    8, Cloud(Cld::Run(_)) => Cloud(Cld::Run(d.flag()));
    8, Cloud(Cld::HangAgent(..)) => Cloud(Cld::HangAgent(d.host()?, d.flag()));
}
