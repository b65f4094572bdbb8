//! The Manager: a lab as Failover Cluster Manager shows it. `lab_shell::windows_view` decides what it says.

mod details;
mod events;
mod grid;
mod menu;
mod sort;
mod tree;

use std::rc::Rc;

use lab_shell::windows_view::manager::{self, Action, Branch, EventFilter, Item, Table};
use lab_units::ClusterId;
use lab_world::event::Level;
use yew::prelude::*;

use self::details::Details;
use self::events::Events;
use self::grid::Grid;
use self::menu::{Menu, OpenMenu};
use self::tree::Tree;
use crate::platform::pump::throttle;
use crate::state::controls::use_cluster_picker;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::{Store, use_store};
use crate::state::teams::AskTeam;
use crate::state::ui::UiState;
use crate::widget::button::Button;
use crate::widget::dialog::Modal;
use crate::widget::form::value;

/// Updates per second while the simulation runs.
const REDRAWS_PER_SECOND: f64 = 4.0;

const NO_CLUSTER: &str = "This lab has no cluster yet. Each computer has its own event logs.";
const NO_ANSWER: &str = "The Manager cannot connect, because no node is running the cluster. The event logs of each computer may tell why.";

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct ManagerProps {
    /// Runs a line in the console.
    pub run: Callback<String>,
    /// The picture, which can be shown beside it.
    pub picture: Html,
}

/// Changes when the lab may look different, but only a few times a second while time runs.
type Revision = (u64, u64, usize);

#[hook]
fn use_revision() -> Revision {
    use_lab((), |lab, ()| {
        let (serial, changes) = lab.stamp();
        let moment = if lab.is_running {
            throttle(true, REDRAWS_PER_SECOND)
        } else {
            changes + lab.session.now().as_millis()
        };
        (serial, moment, lab.session.played())
    })
}

/// What every part of the Manager reads from, and how it opens a menu.
#[derive(Clone, PartialEq)]
struct Source {
    lab: Store<Lab>,
    cluster: ClusterId,
    revision: Revision,
    onmenu: Callback<OpenMenu>,
}

impl Source {
    fn read<T>(&self, read: impl FnOnce(&lab_world::World) -> T) -> T {
        self.lab.read(|lab| read(&lab.about(self.cluster)))
    }

    fn key(&self) -> (ClusterId, Revision) {
        (self.cluster, self.revision)
    }
}

#[component]
pub(crate) fn Manager(props: &ManagerProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (cluster, picker) = use_cluster_picker();
    let revision = use_revision();
    let (branch, is_beside, is_blind) =
        use_store((), |ui: &UiState, ()| (ui.manager_branch, ui.is_manager_beside_picture, ui.is_blind));
    let (selected, tab) = (use_state_eq(|| None::<Item>), use_state_eq(|| "Summary"));
    let (open_menu, information) = (use_state_eq(|| None::<OpenMenu>), use_state_eq(|| None::<AttrValue>));
    let (filter, has_acted) = (use_state_eq(EventFilter::default), use_state_eq(|| false));
    let error = use_lab(*has_acted, |lab, has_acted| {
        has_acted.then(|| lab.console.last_error()).filter(|it| !it.is_empty())
    });
    let onmenu = use_callback(open_menu.setter(), |menu, open_menu| open_menu.set(Some(menu)));
    let source = Source { lab, cluster, revision, onmenu };

    // After a change of the cluster, the chosen computer may belong to the other one.
    let is_foreign = |host| source.read(|world| world.cluster_of(host).is_some_and(|it| it != cluster));
    let branch =
        if matches!(branch, Branch::Logs(host) if is_foreign(host)) { Branch::Roles } else { branch };

    let onbranch = {
        let (ui, selected, filter, has_acted) =
            (ui.clone(), selected.setter(), filter.setter(), has_acted.setter());
        Callback::from(move |branch| {
            ui.write(|ui| ui.manager_branch = branch);
            selected.set(None);
            filter.set(EventFilter::default());
            has_acted.set(false);
        })
    };
    let onaction = {
        let (source, run, onbranch) = (source.clone(), props.run.clone(), onbranch.clone());
        let (open_menu, information, tab) = (open_menu.clone(), information.setter(), tab.setter());
        let (filter, has_acted, selected) = (filter.setter(), has_acted.setter(), selected.setter());
        Callback::from(move |action| {
            let of_role =
                |role| EventFilter { level: Some(Level::Error), role: Some(role), ..EventFilter::default() };
            match action {
                Action::Run(line) => {
                    has_acted.set(true);
                    run.emit(line);
                }
                Action::CriticalEvents(role) => {
                    events::query(&source, &of_role(role));
                    onbranch.emit(Branch::ClusterEvents);
                    filter.set(of_role(role));
                }
                Action::InformationDetails(role) => {
                    information.set(Some(events::query(&source, &of_role(role)).into()))
                }
                Action::DependencyReport(line) => {
                    source.lab.write(|lab| lab.console.mirror(&line));
                    selected.set(open_menu.as_ref().map(|it| it.item.clone()));
                    tab.set("Dependencies");
                }
                Action::Submenu(_) => (),
            }
            open_menu.set(None);
        })
    };
    let beside = Button {
        pressed: Some(is_beside),
        class: "manager-beside",
        ..Button::text("Beside the picture", ui.callback(|ui, ()| ui.is_manager_beside_picture ^= true))
    };
    let is_asking = use_state_eq(|| false);
    let set_asking = |is_open| {
        let is_asking = is_asking.setter();
        Callback::from(move |()| is_asking.set(is_open))
    };
    // On call, the form is beside the ticket.
    let offers_teams = use_lab((), |lab, ()| lab.is_blind() && !lab.is_on_call());
    let ask = Button::text("Ask another team…", set_asking(true));
    let tools =
        html! { <>{ for picker }if !is_blind { { beside.html() } }if offers_teams { { ask.html() } }</> };
    let onrequest = {
        let (run, close) = (props.run.clone(), set_asking(false));
        Callback::from(move |line| {
            close.emit(());
            run.emit(line);
        })
    };
    let main = match branch {
        Branch::ClusterEvents | Branch::Logs(_) => {
            let (filter, onfilter) = ((*filter).clone(), Callback::from(move |it| filter.set(it)));
            html! { <Events key={format!("{branch:?}")} source={source.clone()} {branch} {filter} {onfilter} /> }
        }
        _ => html! { <List key={format!("{branch:?}")} source={source.clone()} {branch} {selected} {tab} /> },
    };
    let is_beside = is_beside && !is_blind;
    let [close_menu, close_information] = [clear(&open_menu), clear(&information)];
    html! {
        <div class={classes!("manager-frame", is_beside.then_some("has-picture"))}>
            <section class="manager" aria-label="Failover Cluster Manager">
                <div class="manager-body">
                    <Tree source={source.clone()} {branch} {onbranch} {tools} />
                    <div class="manager-main">
                        if let Some(error) = error { <p class="manager-error" role="alert">{ error }</p> }
                        { main }
                    </div>
                </div>
            </section>
            if is_beside { <div class="manager-picture">{ props.picture.clone() }</div> }
            <Modal title="Actions" class="menu" open={open_menu.is_some()} at={open_menu.as_ref().map(|it| it.at)} onclose={close_menu}>
                if let Some(menu) = &*open_menu {
                    <Menu items={Rc::new(source.read(|world| manager::menu(world, &menu.item)))} {onaction} />
                }
            </Modal>
            <Modal title="Ask another team" open={*is_asking} onclose={set_asking(false)}>
                if *is_asking {
                    <p>{ "A team checks only what you name, and repairs what it finds. Its reply appears in the console." }</p>
                    <AskTeam run={onrequest} />
                }
            </Modal>
            <Modal title="Information Details" open={information.is_some()} onclose={close_information}>
                <p>{ (*information).clone() }</p>
            </Modal>
        </div>
    }
}

fn clear<T: 'static>(state: &UseStateHandle<Option<T>>) -> Callback<()> {
    let state = state.setter();
    Callback::from(move |()| state.set(None))
}

#[derive(Properties, Clone, PartialEq)]
struct ListProps {
    source: Source,
    branch: Branch,
    selected: UseStateHandle<Option<Item>>,
    /// The title of the open tab below the list.
    tab: UseStateHandle<&'static str>,
}

/// The list of a branch, and the details of its selected row.
#[component]
fn List(ListProps { source, branch, selected, tab }: &ListProps) -> Html {
    let words = use_state_eq(String::new);
    let table = use_memo((source.key(), *branch), |_| {
        source.read(|world| manager::list(world, *branch).map(Rc::new))
    });
    let Some(table): &Option<Rc<Table>> = &table else {
        let has_cluster = source.read(|world| world.cluster().is_some());
        return html! {
            <div class="manager-empty">
                <p>{ if has_cluster { NO_ANSWER } else { NO_CLUSTER } }</p>
                if has_cluster { { menu::button("Start the cluster", source, Item::Cluster) } }
            </div>
        };
    };
    let listed = (**selected).clone().filter(|it| table.rows.iter().any(|row| row.item == *it));
    let subject = listed.clone().or((*branch == Branch::Cluster).then_some(Item::Cluster));
    let onwords = {
        let words = words.setter();
        Callback::from(move |event: InputEvent| words.set(value(&event)))
    };
    let onselect = {
        let selected = selected.setter();
        Callback::from(move |item| selected.set(Some(item)))
    };
    let empty = match (words.is_empty(), *branch) {
        (false, _) => "No row has these words.",
        (true, Branch::Roles) => "The cluster has no roles.",
        (true, Branch::Pools) => "The cluster has no storage pool.",
        (true, _) => "This list is empty.",
    };
    html! {
        <>
            <header class="manager-head">
                <h2>{ format!("{} ({})", table.title, table.rows.len()) }</h2>
                if *branch != Branch::Cluster {
                    <input class="field" type="search" aria-label="Search this list" placeholder="Search" value={(*words).clone()} oninput={onwords} />
                }
                if let Some(item) = subject.clone() { { menu::button("Actions", source, item) } }
                { command_button(source, table.command.clone()) }
            </header>
            <Grid table={table.clone()} words={(*words).clone()} {empty} selected={listed} {onselect} onmenu={source.onmenu.clone()} />
            if let Some(item) = subject {
                <Details source={source.clone()} {item} tab={tab.clone()} />
            } else if !table.rows.is_empty() {
                <p class="manager-tip quiet">{ "Select a row to see its details and actions." }</p>
            }
        </>
    }
}

/// Puts the line that shows the same into the console.
fn command_button(source: &Source, line: String) -> Html {
    let lab = source.lab.clone();
    let onpress = Callback::from(move |()| {
        lab.write(|lab| lab.console.proposal = Some(line.clone()));
        crate::state::page::current_page().iter().for_each(|page| page.ui.write(|ui| ui.open("console")));
    });
    Button { weight: crate::widget::button::Weight::Plain, ..Button::text("As a command", onpress) }.html()
}
