//! The page's only access to the simulation: a session, its console and its speed.

use std::cell::Cell;
use std::rc::Rc;

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Advance, EventId, SimDuration};
use lab_session::{Session, Start, UndoneCommand};
use lab_units::{ClusterId, VmId, WindowsVersion};
use lab_view::command::takes_time;
use lab_world::event::{LAB, Level};
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::{Command, Event, Refusal, World};
use yew::prelude::*;

use super::actions::fix::Fix;
use super::console::{Console, LineKind};
use super::object::ObjectRef;
use super::route::Route;
use super::seek::{self, Step};
use super::store::{Store, use_store, use_watch};
use super::ui::PauseOn;
use super::what_if::branches::ComparedBranch;
use super::what_if::quorum_matrix::Exploration;
use crate::platform::job::{Slice, Slices};
use crate::platform::pump;
use crate::widget::button::Reason;

/// Calendar entries handled between checks of the wall clock. One takes 0.25 ms in the largest lab.
const SLICE: u64 = 16;
/// A step advances the clock by at most this much.
const LONGEST_STEP: SimDuration = SimDuration::from_secs(60);

/// The console's greeting for an empty rack.
const BUILD: [&str; 2] = [
    "This rack is empty. Add hosts, networks and storage in the Build tab. The commands of each step appear here.",
    "To build with commands only, start with New-LabNetwork, New-LabHost and Add-LabNic. Get-Help shows examples.",
];
const SHARED: &str = "You opened this run from a link. Export-LabScenario prints its commands.";

fn is_blind_by_address() -> bool {
    crate::platform::switches::is_set("blind", "on")
}

/// A session as the page holds it.
pub struct Lab {
    /// The run with its history.
    pub session: Session,
    pub console: Console,
    pub is_running: bool,
    /// Speed in thousandths of real time.
    pub speed_permille: u32,
    /// The address that opened it.
    pub route: Route,
    /// The link that it was opened from, without `#`; empty for a new run.
    pub(crate) opened_from: String,
    /// The VM to select when the lab opens.
    pub subject: Option<VmId>,
    /// The quorum matrix, if it was requested.
    pub exploration: Exploration,
    pub lesson: Option<Rc<dyn crate::state::course::lesson::LessonHandle>>,
    /// The downtime that each failure causes each service.
    pub(crate) failure_table: Option<crate::state::what_if::failure_table::FailureTable>,
    /// The branch that was last chosen to compare with; see [`Lab::compared_branch`].
    pub(crate) compared_branch: Option<Rc<ComparedBranch>>,
    /// When the simulation pauses automatically.
    pub pause_on: PauseOn,
    /// The event that caused an automatic pause, until it has been reported.
    pub pause_event: Option<EventId>,
    /// [`seek::take_step`]. The frame calls it through the lab, so that its code is fetched with the code that opens one.
    pub(super) take_step: fn(&Store<Lab>, Step) -> bool,
    /// The console line of a command, for the notes of undo and redo. A lesson's preview does without its 25 kB.
    pub(crate) mirror: Option<fn(&World, &Command) -> String>,
    /// The commands that are undone and redone with the one before them; see [`Lab::as_one_step`].
    pub(super) joined: Vec<UndoneCommand>,
    /// Tells labs apart that were opened one after the other.
    serial: u64,
}

thread_local! {
    /// The version that the user has chosen, until the page is loaded again.
    pub(crate) static VERSION: Cell<Option<WindowsVersion>> = const { Cell::new(None) };
    static LABS: Cell<u64> = const { Cell::new(0) };
}

/// The lab's serial number and change count. With equal stamps, only the time can differ.
pub(crate) type Stamp = (u64, u64);

/// The lab's serial number and the number of commands played.
pub type CommandMark = (u64, usize);

impl Lab {
    /// The lab with one cluster in focus.
    pub fn about(&self, cluster: ClusterId) -> std::borrow::Cow<'_, World> {
        self.session.world().about(Some(cluster))
    }

    /// Whether the address or the lesson asks for only what Windows shows.
    pub(crate) fn is_blind(&self) -> bool {
        is_blind_by_address() || self.lesson.as_ref().is_some_and(|it| it.is_blind())
    }

    /// On call, time passes only with the learner's commands, and nothing can be undone.
    pub(crate) fn is_on_call(&self) -> bool {
        self.lesson.as_ref().is_some_and(|it| it.ticket().is_some())
    }

    /// The preset and seed for an address. `None` for the front page, and for a link, which holds its own.
    pub fn start(route: &Route) -> Option<Start> {
        let for_guests =
            VERSION.get().map_or(WindowsVersion::Ws2012R2, |version| version.max(WindowsVersion::Ws2012R2));
        let preset = match route {
            Route::Front
            | Route::Link(_)
            | Route::Lesson(_)
            | Route::Incident(_)
            | Route::Set(_)
            | Route::ShortAddress(_)
            | Route::Subpage(_)
            | Route::Figure(_)
            | Route::PlanRun
            | Route::Imported => {
                return None;
            }
            Route::Watch | Route::Break | Route::Free => Preset::TwoNodeCsv(chosen_version()),
            Route::Build => Preset::Empty,
            Route::Guests => Preset::GuestCluster {
                hosts: 3,
                nodes: 2,
                storage: GuestStorage::SharedVhdx,
                witness: WitnessKind::Disk,
                version: for_guests,
            },
            Route::Cloud => Preset::Cloud(Some(lab_cloud::Version::Clustering)),
            Route::Spaces => Preset::Spaces {
                nodes: 3,
                witness: WitnessKind::FileShare,
                version: chosen_version().max(WindowsVersion::Ws2016),
                is_bare: false,
            },
            Route::TwoSites => Preset::TwoSites {
                protection: lab_world::preset::Protection::HyperV,
                link: lab_world::sites::Link::default(),
                version: chosen_version().max(WindowsVersion::Ws2016),
            },
            Route::Designs => Preset::ThreeDesigns(for_guests),
            Route::Room(nodes) => {
                let vms = if *nodes > 16 { 8_000 } else { 200 };
                Preset::Datacenter {
                    nodes: *nodes,
                    luns: 64,
                    vms,
                    version: chosen_version().max(WindowsVersion::Ws2012),
                }
            }
        };
        Some(Start { preset, seed: 1 })
    }

    /// Builds the lab for an address synchronously; see [`Self::start`].
    pub fn open(route: &Route) -> Option<Lab> {
        let mut lab = Lab::with_session(Session::new(Lab::start(route)?), route);
        if *route == Route::Watch {
            lab.start_first_migration();
        }
        lab.is_running =
            matches!(route, Route::Watch | Route::Break | Route::Guests | Route::Spaces | Route::TwoSites);
        Some(lab)
    }

    /// The version of Windows Server whose rules apply. In an empty rack it is the one proposed for the first host.
    pub(crate) fn version(&self) -> WindowsVersion {
        let world = self.session.world();
        let host = world.node_hosts().next().or(world.hosts.ids().next());
        host.map_or(chosen_version(), |host| world.level_of(host))
    }

    /// Wraps an existing session, paused.
    pub fn with_session(session: Session, route: &Route) -> Lab {
        Lab { mirror: Some(lab_shell::mirror::line), ..Lab::without_mirror(session, route) }
    }

    pub(crate) fn without_mirror(session: Session, route: &Route) -> Lab {
        let mut console = Console::new();
        match route {
            Route::Build => BUILD.iter().for_each(|step| console.note(step)),
            Route::Link(_) if !session.is_frozen() && !is_blind_by_address() => console.note(SHARED),
            Route::Link(_)
            | Route::Lesson(_)
            | Route::Incident(_)
            | Route::Set(_)
            | Route::ShortAddress(_)
            | Route::Subpage(_)
            | Route::Figure(_)
            | Route::Imported
            | Route::PlanRun
            | Route::Front
            | Route::Watch
            | Route::Break
            | Route::Free
            | Route::Guests
            | Route::Designs
            | Route::Spaces
            | Route::TwoSites
            | Route::Cloud
            | Route::Room(_) => (),
        }
        Lab {
            session,
            console,
            is_running: false,
            speed_permille: 1_000,
            route: route.clone(),
            opened_from: String::new(),
            subject: None,
            exploration: Exploration::default(),
            compared_branch: None,
            lesson: None,
            failure_table: None,
            pause_on: PauseOn::Nothing,
            pause_event: None,
            take_step: seek::take_step,
            mirror: None,
            joined: Vec::new(),
            serial: LABS.replace(LABS.get() + 1),
        }
    }

    /// Changes with everything but the mere passing of time.
    pub(crate) fn stamp(&self) -> Stamp {
        (self.serial, self.session.changes())
    }

    /// Changes with every command and every undo.
    pub(crate) fn command_mark(&self) -> CommandMark {
        (self.serial, self.session.played())
    }

    /// Migrates the first VM that can move.
    fn start_first_migration(&mut self) {
        let world = self.session.world();
        let nodes: Vec<_> = world.hosts.ids().filter_map(|host| world.node_of(host)).collect();
        let roles: Vec<_> = world.vms.iter().filter_map(|(id, vm)| Some((id, vm.group?))).collect();
        let moves = roles.iter().flat_map(|(vm, group)| {
            let order = |to| Order::Move { group: *group, to: Some(to), kind: MoveKind::Live };
            nodes.iter().map(move |node| (*vm, Command::Cluster(order(*node))))
        });
        let admitted = moves.into_iter().find(|(_, command)| self.session.admit(command).is_ok());
        if let Some((vm, command)) = admitted
            && self.submit(command).is_ok()
        {
            self.subject = Some(vm);
            // The cluster takes a moment to begin, and until then the page would say that nothing moves.
            let limit = self.session.now() + LONGEST_STEP;
            while self.session.world().migration_of(vm).is_none() && self.session.now() < limit {
                self.step();
            }
        }
    }

    /// Submits a command and prints its equivalent line in the console.
    ///
    /// # Errors
    /// The refusal as the page shows it.
    pub fn submit(&mut self, command: Command) -> Result<(), Reason> {
        self.submit_command(command.clone()).map_err(|refusal| self.reason_with_fix(&refusal, &command, None))
    }

    /// As [`Self::submit`], for a caller that words the refusal itself.
    pub(crate) fn submit_command(&mut self, command: Command) -> Result<(), Refusal> {
        let line = lab_shell::mirror::line(self.session.world(), &command);
        crate::platform::crash::note_command(&line);
        self.session.submit(command)?;
        self.console.mirror(&line);
        Ok(())
    }

    /// The objects whose commands go on only when the simulation runs, newest first. Empty while it runs.
    pub(crate) fn waiting(&self) -> Vec<ObjectRef> {
        if self.is_running {
            return Vec::new();
        }
        let (session, now) = (&self.session, self.session.now());
        let newest_first = session.journal()[..session.played()].iter().rev();
        newest_first
            .take_while(|entry| entry.time == now)
            .filter_map(|entry| takes_time(session.world(), &entry.command))
            .collect()
    }

    /// Logs a note about a command and the `more` that followed it, such as that they were undone.
    pub(crate) fn note_command(&mut self, what: &str, command: &Command, more: usize) {
        let line =
            self.mirror.map(|line| format!(": {}", line(self.session.world(), command))).unwrap_or_default();
        let more = if more > 0 { format!(", and {more} more") } else { String::new() };
        self.console.announce(LineKind::Note, &format!("{what}{line}{more}. Time is paused."));
    }

    /// Why a command would be refused now.
    pub(crate) fn refusal(&self, command: &Command) -> Option<Reason> {
        self.session.admit(command).err().map(|refusal| self.reason_with_fix(&refusal, command, None))
    }

    /// Offers a fix that the lab would accept. A lesson offers none, because finding it is the learner's task.
    pub(crate) fn reason_with_fix(
        &self,
        refusal: &Refusal,
        command: &Command,
        object: Option<ObjectRef>,
    ) -> Reason {
        let world = self.session.world();
        let world = world.about(object.and_then(|it| it.cluster(world)).or(world.cluster_named_by(command)));
        let is_possible =
            |fix: &Fix| !matches!(fix, Fix::Do(_, command) if self.session.admit(command).is_err());
        let fix = super::actions::fix::fix(&world, refusal, command, object);
        Reason {
            fix: fix.filter(|it| self.lesson.is_none() && is_possible(it)).map(Fix::into_button),
            ..reason(refusal)
        }
    }

    /// Advances the simulation for a frame that took `wall_ms`. Returns whether it is still running.
    pub fn frame(&mut self, wall_ms: f64) -> bool {
        if !self.is_running {
            return false;
        }
        let span = SimDuration::from_nanos(pump::simulated_ns(wall_ms, self.speed_permille));
        let goal = self.session.now() + span;
        let stop_ms = pump::wall_ms() + pump::budget_ms();
        // If the budget runs out, the simulation runs slower than requested and the page stays responsive.
        loop {
            let (seen, found) = (self.session.log().len(), self.session.found());
            // With automatic pauses on, advance event by event to stop at the exact instant.
            let stop = match self.pause_on {
                PauseOn::Nothing => goal,
                PauseOn::Errors | PauseOn::Warnings => {
                    self.session.next_event_time().unwrap_or(goal).min(goal)
                }
            };
            let reached = self.session.advance_to(stop, SLICE);
            self.pause_event = self.pause_event_since(seen);
            if self.pause_event.is_some() || self.session.found() > found {
                self.is_running = false;
                return false;
            }
            let is_there = reached == Advance::Reached && stop == goal;
            if is_there || pump::wall_ms() > stop_ms {
                return true;
            }
        }
    }

    /// The first event from index `seen` on that triggers an automatic pause.
    fn pause_event_since(&self, seen: usize) -> Option<EventId> {
        let least = match self.pause_on {
            PauseOn::Nothing => return None,
            PauseOn::Errors => Level::Error,
            PauseOn::Warnings => Level::Warning,
        };
        let log = self.session.log();
        // Events from the lab itself only record the user's own actions.
        let is_pause_trigger = |event: &Event| event.filing().level >= least && event.filing().source != LAB;
        (seen..log.len())
            .filter_map(|at| log.get(at))
            .find(|record| is_pause_trigger(&record.event))
            .map(|record| record.id)
    }

    /// Whether the invariant checker is installed.
    pub(crate) fn is_guarded(&self) -> bool {
        self.session.guarded().is_some()
    }

    /// The numbers of invariants checked and violated so far; `None` until the checker is installed.
    pub fn light(&self) -> Option<(usize, usize)> {
        self.session.guarded().map(|all| (all.len(), self.session.findings().count()))
    }

    /// Advances to the next instant at which anything happens.
    pub(crate) fn step(&mut self) {
        let limit = self.session.now() + LONGEST_STEP;
        let next = self.session.next_event_time().filter(|next| *next <= limit).unwrap_or(limit);
        self.session.advance_to(next, u64::MAX);
    }

    /// What is simulated, in a few words.
    pub(crate) fn scenario(&self) -> String {
        if let Some(lesson) = &self.lesson {
            return lesson.title();
        }
        match self.session.start().preset {
            Preset::Empty | Preset::Imported => describe_rack(self.session.world()),
            Preset::GuestCluster { version, .. } => format!("Guest cluster · {version}"),
            Preset::TwoSites { version, .. } => format!("Two sites · {version}"),
            Preset::Spaces { version, .. } => format!("Storage Spaces Direct · {version}"),
            Preset::Cloud(_) => "CloudStack on Hyper-V".to_owned(),
            Preset::ThreeDesigns(version) => format!("Three designs · {version}"),
            Preset::TwoNodeCsv(version) => format!("Two nodes, one CSV · {version}"),
            Preset::Cluster { nodes, witness, version } => {
                format!("{nodes} nodes, {} · {version}", witness_words(witness))
            }
            Preset::Datacenter { nodes, luns, vms, version } => {
                format!("{nodes} hosts, {luns} volumes, {vms} VMs · {version}")
            }
        }
    }
}

/// The version of new labs and hosts.
pub(crate) fn chosen_version() -> WindowsVersion {
    VERSION.get().unwrap_or(WindowsVersion::Ws2022)
}

/// Describes a lab that was built by hand: its cluster, or its hosts and VMs so far.
fn describe_rack(world: &World) -> String {
    let built = [(world.hosts.len(), "host"), (world.vms.len(), "VM")];
    let built: Vec<String> = built
        .into_iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, one)| lab_text::counted(count, one))
        .collect();
    match world.cluster() {
        Some(cluster) => format!("{}: {}", cluster.name, built.join(", ")),
        None if built.is_empty() => "Empty rack".to_owned(),
        None => format!("A rack with {}", built.join(", ")),
    }
}

const fn witness_words(witness: WitnessKind) -> &'static str {
    match witness {
        WitnessKind::None => "no witness",
        WitnessKind::Disk => "disk witness",
        WitnessKind::FileShare => "file share witness",
        WitnessKind::Cloud => "cloud witness",
        WitnessKind::DiskOnly => "disk only",
    }
}

/// A refusal as the page shows it, in the console's words.
pub(crate) fn reason(refusal: &Refusal) -> Reason {
    Reason::new(refusal.to_string(), refusal.remedy())
}

/// The result of `project` for the lab in context; see [`use_store`].
#[hook]
pub(crate) fn use_lab<D, T>(deps: D, project: fn(&Lab, &D) -> T) -> T
where
    D: PartialEq + Clone + 'static,
    T: PartialEq + Clone + 'static,
{
    use_store::<Lab, D, T>(deps, project)
}

/// Like [`use_lab`], for projections that do not depend on the time. Recomputes only after a change.
#[hook]
pub(crate) fn use_lab_cached<D, T>(deps: D, project: fn(&Lab, &D) -> T) -> T
where
    D: PartialEq + Clone + 'static,
    T: PartialEq + Clone + 'static,
{
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let cache = use_mut_ref(|| None::<(Stamp, D, T)>);
    let stamp = store.read(Lab::stamp);
    let known = cache.borrow().as_ref().filter(|k| k.0 == stamp && k.1 == deps).map(|k| k.2.clone());
    let now = known.unwrap_or_else(|| store.read(|lab| project(lab, &deps)));
    *cache.borrow_mut() = Some((stamp, deps.clone(), now.clone()));
    let is_stale = move |lab: &Lab| {
        let stamp = lab.stamp();
        let mut cache = cache.borrow_mut();
        let Some(cache) = cache.as_mut().filter(|cache| cache.0 != stamp) else { return false };
        let new = project(lab, &deps);
        let differs = cache.2 != new;
        *cache = (stamp, deps.clone(), new);
        differs
    };
    use_watch(store, Box::new(is_stale));
    now
}

/// Like [`use_lab`], but in a large lab the value arrives in a browser task of its own. For costly panels, which together
/// would hold up input.
#[hook]
pub(crate) fn use_lab_unhurried<T: PartialEq + Clone + 'static>(project: fn(&Lab) -> T) -> T {
    let is_large = use_lab((), |lab, ()| super::view_model::is_large(lab.session.world()));
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let newest = store.read(project);
    let shown = newest.clone();
    use_watch(store, Box::new(move |lab: &Lab| project(lab) != shown));
    let delayed = use_state_eq(|| newest.clone());
    let setter = delayed.setter();
    use_effect_with((newest.clone(), is_large), move |(newest, is_large)| {
        let newest = newest.clone();
        let timer = is_large.then(|| gloo::timers::callback::Timeout::new(0, move || setter.set(newest)));
        move || drop(timer)
    });
    if is_large { (*delayed).clone() } else { newest }
}

/// Calls `advance` in slices while there is work to do.
#[hook]
pub(crate) fn use_slices(lab: &Store<Lab>, is_working: bool, advance: fn(&mut Lab, &Slice) -> bool) {
    // The slices end by themselves, so they must begin again even if the effect of the idle render is dropped.
    let idle_renders = use_mut_ref(|| 0_u32);
    *idle_renders.borrow_mut() += u32::from(!is_working);
    use_effect_with((lab.clone(), is_working, *idle_renders.borrow()), move |(lab, is_working, _)| {
        let lab = lab.clone();
        let slices = is_working.then(|| Slices::new(move |slice| lab.write(|lab| advance(lab, slice))));
        move || drop(slices)
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    fn versions() -> impl Iterator<Item = WindowsVersion> {
        WindowsVersion::ALL.into_iter().filter(|version| Preset::TwoNodeCsv(*version).check().is_ok())
    }

    #[test]
    fn first_migration_prints_its_equivalent_command() {
        for version in versions() {
            VERSION.set(Some(version));
            let lab = Lab::open(&Route::Watch).expect("it is a lab");
            let line = lab_shell::mirror::line(lab.session.world(), &lab.session.journal()[0].command);
            assert_eq!(lab.console.lines().last().map(|it| it.text.to_string()), Some(line), "{version}");
        }
    }
}
