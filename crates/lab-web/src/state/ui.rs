//! UI state: theme, collapsed parts, tabs and selection. It holds no simulation state.

use lab_shell::windows_view::manager::Branch;
use lab_stage::scene::Layer;
use lab_units::map::Set;
use yew::AttrValue;

use super::lab::CommandMark;
use super::object::ObjectRef;
use super::panels::{self, Place, Tab};
use super::store::Store;
use super::wizards::WizardRequest;
use crate::platform::storage;
use crate::widget::button::Reason;
use crate::widget::status::Mark;
use crate::widget::toast::Toast;

/// Storage key of the UI state.
const STORAGE_KEY: &str = "desk";
/// Older notices make room for newer ones.
const MAX_TOASTS: usize = 4;

thread_local! {
    /// The settings as this tab last loaded or saved them.
    static LAST_SAVED: std::cell::RefCell<String> = const { std::cell::RefCell::new(String::new()) };
}

/// Light, dark, or as the system says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Theme {
    /// As the system says.
    #[default]
    System,
    Light,
    Dark,
    /// Black and white, with strong lines.
    Contrast,
}

impl Theme {
    /// All, in the order of the list.
    pub const ALL: [Theme; 4] = [Theme::System, Theme::Light, Theme::Dark, Theme::Contrast];

    /// The name used in menus and in storage.
    pub fn name(self) -> &'static str {
        match self {
            Theme::System => "system",
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Contrast => "contrast",
        }
    }
}

/// A part of the frame that can be folded away.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// The tree at the left.
    Tree,
    /// The picture in the middle; never folded.
    Centre,
    /// The selected object at the right.
    Side,
    /// The dock at the bottom.
    Dock,
}

impl Part {
    const ALL: [Part; 4] = [Part::Tree, Part::Centre, Part::Side, Part::Dock];

    /// The name used in storage and in the style sheet.
    pub fn name(self) -> &'static str {
        match self {
            Part::Tree => "tree",
            Part::Centre => "centre",
            Part::Side => "side",
            Part::Dock => "dock",
        }
    }
}

/// A dialog of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Keyboard shortcuts and the glossary.
    Help,
    /// This link to the run.
    Share(String, lab_session::link::Sharing),
    /// Why an event happened, by serial number.
    Why(u64),
    Wizard(WizardRequest),
    Palette,
    /// The context menu of the object with this key, at this window position.
    Menu(AttrValue, (i32, i32)),
    Export,
    /// Name and text of a file that the browser may not have saved.
    File(AttrValue, AttrValue),
    /// "More": the tools that the bar leaves out, and how the page is arranged.
    Arrange,
    Invariants,
    /// Hands in the open lesson.
    HandIn,
    /// The versions of Windows Server that this lab can start with.
    Version,
    /// Starts another cluster.
    Chooser,
}

impl Dialog {
    /// True if it tells nothing of what has happened in the lab, so that a blind session may open it.
    pub(crate) fn is_blind(&self) -> bool {
        matches!(self, Self::Help | Self::Arrange | Self::HandIn | Self::File(..))
    }

    /// The event it explains, by serial number.
    pub(crate) fn explained_event(&self) -> Option<u64> {
        if let Self::Why(serial) = self { Some(*serial) } else { None }
    }
}

/// When the simulation pauses automatically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum PauseOn {
    /// Never.
    #[default]
    Nothing,
    /// When an error is logged.
    Errors,
    /// When a warning or an error is logged.
    Warnings,
}

impl PauseOn {
    pub const ALL: [PauseOn; 3] = [PauseOn::Nothing, PauseOn::Errors, PauseOn::Warnings];

    /// The label on screen.
    pub fn words(self) -> &'static str {
        match self {
            PauseOn::Nothing => "never",
            PauseOn::Errors => "when an error is logged",
            PauseOn::Warnings => "when a warning or an error is logged",
        }
    }

    /// The name used in storage and in the select field.
    pub fn name(self) -> &'static str {
        match self {
            PauseOn::Nothing => "never",
            PauseOn::Errors => "errors",
            PauseOn::Warnings => "warnings",
        }
    }
}

/// Widths of the tree and of the details, height of the dock, in CSS pixels, as `app/frame/style.css` has them.
pub(crate) const SIZES: [(Part, u32); 3] = [(Part::Tree, 240), (Part::Side, 280), (Part::Dock, 216)];
/// No part is made smaller or larger than this.
pub(crate) const SIZE_LIMITS: (u32, u32) = (120, 720);

/// A panel's name and the place of its tab; `None` if it is hidden.
pub type PanelPlace = (&'static str, Option<Place>);

/// A layout that shows only some panels. More are added when the user asks for them.
#[derive(Clone, Debug, PartialEq)]
pub struct ReducedLayout {
    /// The panels, and `tree` and `details` if those are open.
    pub panels: Vec<&'static str>,
    /// The parts that the user had collapsed before. These are saved, not the simple layout's.
    folded: Set<Part>,
}

/// The arrangement of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct UiState {
    pub theme: Theme,
    pub folded: Set<Part>,
    /// The one part a phone shows.
    pub phone: Part,
    /// Name of the open panel in the centre.
    pub centre: String,
    /// Name of the open panel in the dock.
    pub dock: String,
    /// Whether the dock shows that panel. Closed, it has only its tabs and the console's prompt.
    pub is_dock_open: bool,
    /// The panels that were opened in this lab. They keep their tabs even if they have nothing to show.
    opened_panels: Set<&'static str>,
    /// All panels in tab order, each with its place.
    pub panel_places: Vec<PanelPlace>,
    /// As [`SIZES`]; `None` for one that was not changed.
    pub sizes: [Option<u32>; 3],
    /// When the simulation pauses automatically.
    pub pause_on: PauseOn,
    /// Saving has failed, and the user has been told.
    pub has_reported_not_saved: bool,
    /// Key of the selected object.
    pub selected: Option<AttrValue>,
    /// The serial number of a drive that was clicked in the picture, until the details have opened its row.
    pub clicked_drive: Option<String>,
    /// Keys of tree folders that are folded.
    pub closed_folders: Set<String>,
    /// Single-letter keys work.
    pub letters: bool,
    /// Notices, oldest first.
    pub toasts: Vec<Toast>,
    /// The last wizard's result message and the [`Lab::command_mark`] that it applies to. Cleared when the next
    /// wizard opens.
    ///
    /// [`Lab::command_mark`]: crate::state::lab::Lab::command_mark
    pub done: Option<(AttrValue, CommandMark)>,
    /// The name of the replaced wizard that was asked for, until the Build tab has pointed at what does its work.
    pub build_hint: Option<&'static str>,
    /// Whether to suggest failures to try.
    pub hints: bool,
    /// The panels of a lesson, which replace the user's own layout.
    pub simple: Option<ReducedLayout>,
    /// The layers of the picture that the user has switched off.
    own_hidden_layers: Vec<Layer>,
    /// The layers that the open lesson hides. They override the user's choice, and are not saved.
    lesson_hidden_layers: Option<Vec<Layer>>,
    /// The page offers only the Manager and the console; see [`crate::state::lab::Lab::is_blind`].
    pub is_blind: bool,
    /// What the Manager's tree has open.
    pub manager_branch: Branch,
    pub is_manager_beside_picture: bool,
    /// The layout for a projector is on.
    pub is_presenting: bool,
    /// The author's page should start from the open run.
    pub wants_exercise: bool,
    pub dialog: Option<Dialog>,
    next_toast: u32,
}

impl Default for UiState {
    fn default() -> Self {
        UiState {
            theme: Theme::System,
            folded: [Part::Tree].into_iter().collect(),
            phone: Part::Centre,
            centre: "datacenter".into(),
            dock: "console".into(),
            is_dock_open: false,
            opened_panels: Set::new(),
            panel_places: panels::TABS.iter().map(|tab| (tab.name, Some(tab.place))).collect(),
            sizes: [None; 3],
            pause_on: PauseOn::Nothing,
            has_reported_not_saved: false,
            selected: None,
            clicked_drive: None,
            closed_folders: Set::new(),
            letters: true,
            toasts: Vec::new(),
            done: None,
            build_hint: None,
            hints: true,
            simple: None,
            own_hidden_layers: Vec::new(),
            lesson_hidden_layers: None,
            is_blind: false,
            manager_branch: Branch::Roles,
            is_manager_beside_picture: false,
            is_presenting: false,
            wants_exercise: false,
            dialog: None,
            next_toast: 0,
        }
    }
}

impl UiState {
    /// Forgets what the last lab has opened, and takes the layers of the new one's lesson.
    pub(crate) fn begin_lab(&mut self, lesson_hidden_layers: Option<Vec<Layer>>) {
        self.opened_panels.clear();
        self.build_hint = None;
        self.manager_branch = Branch::Roles;
        self.dock = UiState::default().dock;
        self.close_dock();
        self.lesson_hidden_layers = lesson_hidden_layers;
    }

    /// Shows only these panels; of those in one place, the first is open.
    pub(crate) fn show_only(&mut self, panels: &[&'static str]) {
        self.show_all();
        let folded =
            std::mem::replace(&mut self.folded, [Part::Tree, Part::Side, Part::Dock].into_iter().collect());
        self.simple = Some(ReducedLayout { panels: panels.to_vec(), folded });
        self.open_all(panels);
    }

    /// Opens these panels, the first on top. The console opens the dock only once it is used.
    pub(crate) fn open_all(&mut self, panels: &[&'static str]) {
        let was_dock_open = self.is_dock_open;
        for name in panels.iter().rev() {
            match *name {
                "tree" => _ = self.folded.remove(&Part::Tree),
                "details" => _ = self.folded.remove(&Part::Side),
                panel => self.open(panel),
            }
        }
        self.is_dock_open &= was_dock_open || self.dock != "console";
        self.phone = Part::Centre;
    }

    /// Returns to the user's own layout.
    pub(crate) fn show_all(&mut self) {
        if let Some(simple) = self.simple.take() {
            self.folded = simple.folded;
        }
    }

    /// Whether the picture has its menus and tips. A lesson or an embedded lab without the details has neither.
    pub(crate) fn has_picture_tools(&self) -> bool {
        self.simple.as_ref().is_none_or(|simple| simple.panels.contains(&"details"))
    }

    /// A reduced layout has the time slider only with the Timeline panel, or on a projector.
    pub(crate) fn has_time_slider(&self) -> bool {
        let has_timeline = self.simple.as_ref().is_none_or(|simple| simple.panels.contains(&"timeline"));
        !self.is_blind && (self.is_presenting || has_timeline)
    }

    /// The layers that the picture leaves out: the lesson's choice in a lesson, else the user's.
    pub(crate) fn hidden_layers(&self) -> Vec<Layer> {
        self.lesson_hidden_layers.as_ref().unwrap_or(&self.own_hidden_layers).clone()
    }

    /// Switches a layer on or off. In a lesson, the change ends with the lesson.
    pub(crate) fn toggle_layer(&mut self, layer: Layer) {
        let hidden = self.lesson_hidden_layers.as_mut().unwrap_or(&mut self.own_hidden_layers);
        *hidden = Layer::ALL.into_iter().filter(|it| hidden.contains(it) != (*it == layer)).collect();
    }

    /// The saved UI state, or the default.
    pub fn load() -> UiState {
        let theme = crate::platform::switches::switch("theme").map(|name| format!("\ntheme={name}"));
        let ui =
            UiState::read(&(storage::load(STORAGE_KEY).unwrap_or_default() + &theme.unwrap_or_default()));
        LAST_SAVED.set(ui.serialize());
        ui
    }

    /// Saves the UI state. The first failure is reported.
    pub fn save(&mut self) {
        let (stored, now) = (storage::load(STORAGE_KEY).unwrap_or_default(), self.serialize());
        let merged = merge_settings(&stored, &LAST_SAVED.replace(now.clone()), &now);
        if storage::save(STORAGE_KEY, &merged).is_err() {
            self.report_not_saved(NOT_SAVED);
        }
    }

    /// Reports a failure to save, once. The notice stays until it is closed.
    pub(crate) fn report_not_saved(&mut self, why: &str) {
        if !std::mem::replace(&mut self.has_reported_not_saved, true) {
            let remedy = "The lab still works. To save a run as a file, press More, then Export. In a lesson, press Hand in first.";
            self.toast(Mark::Bad, why.to_owned(), remedy);
        }
    }

    /// On a phone, selecting an object also switches to its details, unless it is wiring: the picture has its button.
    pub(crate) fn select(&mut self, key: AttrValue) {
        let is_wiring = matches!(
            ObjectRef::parse(&key),
            Some(
                ObjectRef::Cable(_)
                    | ObjectRef::StorageCable(_)
                    | ObjectRef::Switch(_)
                    | ObjectRef::Network(_)
            )
        );
        let stays = is_wiring && self.phone == Part::Centre && self.centre == "datacenter";
        self.selected = Some(key);
        // The answer stands where the details are.
        self.dialog.take_if(|dialog| matches!(dialog, Dialog::Why(_)));
        if self.simple.is_some() {
            self.folded.remove(&Part::Side);
        }
        if crate::platform::dom::is_phone() && !stays {
            self.phone = Part::Side;
        }
    }

    /// On a phone, the details would hide what a lesson's button has set going. Even their tab takes the room that
    /// the picture needs for a VM's memory, so they close unless the step has asked for them.
    pub(crate) fn leave_details(&mut self) {
        if self.phone == Part::Side {
            self.phone = Part::Centre;
        }
        if self.simple.as_ref().is_some_and(|it| !it.panels.contains(&"details")) {
            self.folded.insert(Part::Side);
            self.selected = None;
        }
    }

    /// The picture offers to cut a selected cable, network or disk. In the next step of a lesson, the same key may
    /// mean another, and the button is in the way.
    pub(crate) fn deselect_pluggable(&mut self) {
        use ObjectRef::{Cluster, Host, Service, Vm};
        self.selected
            .take_if(|key| !matches!(ObjectRef::parse(key), Some(Cluster(_) | Host(_) | Service(_) | Vm(_))));
    }

    /// The parts that are not shown.
    pub(crate) fn hidden_parts(&self) -> Set<Part> {
        if self.is_blind { [Part::Tree, Part::Side].into_iter().collect() } else { self.folded.clone() }
    }

    /// Folds a part away or brings it back.
    pub(crate) fn fold(&mut self, part: Part) {
        if !self.folded.remove(&part) {
            self.folded.insert(part);
        }
    }

    /// A part's index in [`SIZES`], and its size.
    pub(crate) fn size(&self, part: Part) -> Option<(usize, u32)> {
        let at = SIZES.iter().position(|(other, _)| *other == part)?;
        Some((at, self.sizes[at].unwrap_or(SIZES[at].1)))
    }

    /// Makes a part larger or smaller.
    pub(crate) fn resize(&mut self, part: Part, px: u32) {
        if let Some((at, _)) = self.size(part) {
            self.sizes[at] = Some(px.clamp(SIZE_LIMITS.0, SIZE_LIMITS.1));
        }
    }

    /// Gives a part its automatic size back.
    pub(crate) fn reset_size(&mut self, part: Part) {
        if let Some((at, _)) = self.size(part) {
            self.sizes[at] = None;
        }
    }

    /// Opens a panel. A hidden panel returns to its default place.
    pub fn open(&mut self, name: &'static str) {
        let Some(at) = self.panel_places.iter().position(|(known, _)| *known == name) else { return };
        if self.panel_places[at].1.is_none() {
            self.panel_places[at].1 = panels::tab(name).map(|tab| tab.place);
        }
        let (part, open) = match self.panel_places[at].1 {
            Some(Place::Dock) => (Part::Dock, &mut self.dock),
            Some(Place::Centre) | None => (Part::Centre, &mut self.centre),
        };
        *open = name.to_owned();
        if let Some(simple) = self.simple.as_mut().filter(|it| !it.panels.contains(&name)) {
            simple.panels.push(name);
        }
        self.opened_panels.insert(name);
        self.folded.remove(&part);
        self.reveal(part);
    }

    /// Opens a wizard, or the Build tab if that has replaced it.
    pub(crate) fn open_wizard(&mut self, request: WizardRequest) {
        if request.is_replaced() {
            self.build_hint = Some(request.name);
            self.open("build");
        } else {
            self.dialog = Some(Dialog::Wizard(request));
        }
    }

    /// Brings a part into view: a phone switches to it, and the dock opens.
    pub(crate) fn reveal(&mut self, part: Part) {
        self.phone = part;
        self.is_dock_open |= part == Part::Dock;
    }

    pub(crate) fn close_dock(&mut self) {
        self.is_dock_open = false;
        if self.phone == Part::Dock {
            self.phone = Part::Centre;
        }
    }

    /// Whether the console is in the closed dock, where only its prompt shows.
    pub(crate) fn is_console_closed(&self) -> bool {
        !self.is_dock_open && self.panel_places.contains(&("console", Some(Place::Dock)))
    }

    /// Opens the dock if it hides the console's output. A phone stays where it is.
    pub(crate) fn expand_console(&mut self) {
        self.is_dock_open |= self.is_console_closed();
    }

    /// The tabs of a place and the name of the open one. `subjects` are the panels that have something to show.
    pub(crate) fn tabs(&self, place: Place, subjects: &[&str]) -> (Vec<Tab>, &'static str) {
        let wanted = match place {
            Place::Centre => &self.centre,
            Place::Dock => &self.dock,
        };
        let all = if self.is_blind {
            panels::blind_tabs(place, wanted)
        } else {
            panels::tabs(place, &self.panel_places)
        };
        let those = |is_shown: &dyn Fn(&'static str) -> bool| {
            let tabs: Vec<Tab> = all.iter().copied().filter(|tab| is_shown(tab.name)).collect();
            (!tabs.is_empty()).then_some(tabs)
        };
        let tabs = those(&|name| self.simple.as_ref().is_some_and(|it| it.panels.contains(&name)))
            .or_else(|| {
                those(&|name| subjects.contains(&name) || self.opened_panels.contains(name) || name == wanted)
            })
            .unwrap_or(all);
        // The wanted panel may have been moved or put away.
        let open = tabs.iter().find(|tab| tab.name == wanted).or(tabs.first()).map_or("", |tab| tab.name);
        (tabs, open)
    }

    /// Restores the default layout.
    pub(crate) fn reset_layout(&mut self) {
        let new = UiState::default();
        (self.panel_places, self.sizes, self.folded) = (new.panel_places, new.sizes, new.folded);
    }

    /// Opens or folds a folder of the tree.
    pub(crate) fn toggle_folder(&mut self, key: &str) {
        if !self.closed_folders.remove(key) {
            self.closed_folders.insert(key.to_owned());
        }
    }

    /// Shows a notice.
    pub(crate) fn toast(&mut self, mark: Mark, text: impl Into<AttrValue>, remedy: impl Into<AttrValue>) {
        self.toast_about(mark, text, remedy, None);
    }

    /// Shows a notice about an event, with a button that explains it.
    pub(crate) fn toast_about(
        &mut self,
        mark: Mark,
        text: impl Into<AttrValue>,
        remedy: impl Into<AttrValue>,
        about: Option<u64>,
    ) {
        let (text, remedy) = (text.into(), remedy.into());
        // A repeated notice replaces the earlier one, unless that holds the last link to a run.
        self.toasts.retain(|t| t.text != text || t.run.is_some() && t.mark == Mark::Bad);
        self.next_toast += 1;
        self.toasts.push(Toast { id: self.next_toast, mark, text, remedy, about, run: None, fix: None });
        if self.toasts.len() > MAX_TOASTS {
            // A warning about lost work is given only once, so routine must not push it out.
            let oldest = self.toasts[..MAX_TOASTS].iter().position(|it| it.mark != Mark::Bad);
            self.toasts.remove(oldest.unwrap_or(0));
        }
    }

    /// Shows a notice with a button that opens the run in `link`.
    pub(crate) fn toast_with_run(
        &mut self,
        mark: Mark,
        text: impl Into<AttrValue>,
        remedy: String,
        link: &str,
    ) {
        self.toast(mark, text, remedy);
        if let Some(toast) = self.toasts.last_mut() {
            toast.run = Some(format!("#{link}").into());
        }
    }

    /// Closes the notices, except bad news about something other than an event, such as work that is not saved.
    pub(crate) fn close_passing_notices(&mut self) {
        self.toasts.retain(|t| t.mark == Mark::Bad && t.about.is_none());
    }

    /// Shows why something was refused.
    pub(crate) fn refuse(&mut self, reason: &Reason) {
        self.toast(Mark::Warn, reason.fact.clone(), reason.remedy.clone());
        if let Some(toast) = self.toasts.last_mut() {
            toast.fix.clone_from(&reason.fix);
        }
    }

    /// Reports a violated invariant and the event before it.
    pub(crate) fn report_violation(&mut self, name: &'static str, by: &str, event: Option<u64>) {
        let text = format!("{name} is broken: {by}.");
        let remedy = "This is a bug in the simulator, not in your cluster. Time has stopped.";
        self.toast_about(Mark::Bad, text, remedy, event);
    }

    /// The stored form: `name=value`, one per line.
    fn serialize(&self) -> String {
        let folded: Vec<&str> =
            self.simple.as_ref().map_or(&self.folded, |it| &it.folded).iter().map(|p| p.name()).collect();
        let entry = |(name, place): &PanelPlace| format!("{name}:{}", place.map_or("away", Place::name));
        let panel_places: Vec<String> = self.panel_places.iter().map(entry).collect();
        let size = |size: &Option<u32>| size.map(|px| px.to_string()).unwrap_or_default();
        format!(
            "theme={}\nfolded={}\nletters={}\npause={}\npanels={}\nsizes={}\nhidden={}\n",
            self.theme.name(),
            folded.join(","),
            self.letters,
            self.pause_on.name(),
            panel_places.join(","),
            self.sizes.iter().map(size).collect::<Vec<_>>().join(","),
            self.own_hidden_layers.iter().map(|layer| layer.name()).collect::<Vec<_>>().join(","),
        )
    }

    /// Parses the stored form. Invalid values keep their defaults.
    fn read(stored: &str) -> UiState {
        let mut ui = UiState::default();
        for (name, value) in stored.lines().filter_map(|line| line.split_once('=')) {
            match name {
                "theme" => {
                    ui.theme = Theme::ALL.into_iter().find(|t| t.name() == value).unwrap_or_default();
                }
                "folded" => {
                    let parts = Part::ALL.into_iter().filter(|p| *p != Part::Centre);
                    ui.folded = parts.filter(|p| value.split(',').any(|v| v == p.name())).collect();
                }
                "letters" => ui.letters = value != "false",
                "pause" => {
                    ui.pause_on = PauseOn::ALL.into_iter().find(|p| p.name() == value).unwrap_or_default();
                }
                "panels" => ui.panel_places = panel_places(value, &ui.panel_places),
                "hidden" => {
                    let is_named = |layer: &Layer| value.split(',').any(|name| name == layer.name());
                    ui.own_hidden_layers = Layer::ALL.into_iter().filter(is_named).collect();
                }
                "sizes" => {
                    for (at, px) in value.split(',').enumerate().take(SIZES.len()) {
                        if let Ok(px) = px.parse() {
                            ui.resize(SIZES[at].0, px);
                        }
                    }
                }
                _ => (),
            }
        }
        ui
    }
}

/// A setting that this tab has not changed since `before` keeps its stored value, which another tab may have chosen.
fn merge_settings(stored: &str, before: &str, now: &str) -> String {
    let mut merged = String::new();
    for line in now.lines() {
        let is_same_setting = |other: &&str| other.split('=').next() == line.split('=').next();
        let is_unchanged = before.lines().any(|old| old == line);
        merged += stored.lines().find(is_same_setting).filter(|_| is_unchanged).unwrap_or(line);
        merged += "\n";
    }
    merged
}

/// Parses the stored panel places. A panel that is not listed gets its default place, after the one that it
/// follows by default.
fn panel_places(stored: &str, first: &[PanelPlace]) -> Vec<PanelPlace> {
    let known = |one: &str| {
        let (name, place) = one.split_once(':')?;
        let (name, _) = first.iter().find(|(known, _)| *known == name)?;
        Some((*name, [Place::Centre, Place::Dock].into_iter().find(|p| p.name() == place)))
    };
    let mut all: Vec<PanelPlace> = Vec::new();
    for entry in stored.split(',').filter_map(known) {
        if !all.iter().any(|(name, _)| *name == entry.0) {
            all.push(entry);
        }
    }
    let mut next = 0;
    for entry in first {
        match all.iter().position(|(name, _)| *name == entry.0) {
            Some(at) => next = at,
            None => all.insert(next, *entry),
        }
        next += 1;
    }
    let is_empty = |place| !all.iter().any(|(_, entry)| *entry == Some(place));
    if is_empty(Place::Centre) || is_empty(Place::Dock) { first.to_vec() } else { all }
}

/// Shown when saving fails.
pub(crate) const NOT_SAVED: &str = "This browser cannot save your work: its storage is full or turned off.";

impl Store<UiState> {
    /// For changes that outlast a reload.
    pub(crate) fn write_and_save(&self, change: impl FnOnce(&mut UiState)) {
        self.write(|ui| {
            change(ui);
            ui.save();
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_settings_are_restored() {
        let mut ui = UiState { theme: Theme::Dark, letters: false, ..UiState::default() };
        ui.fold(Part::Tree);
        ui.fold(Part::Dock);
        ui.resize(Part::Side, 400);
        ui.resize(Part::Dock, 9_999);
        ui.pause_on = PauseOn::Errors;
        ui.toggle_layer(Layer::Votes);
        ui.panel_places.swap(0, 1);
        ui.panel_places.last_mut().expect("there are panels").1 = None;
        let back = UiState::read(&ui.serialize());
        assert_eq!(back, ui);
        assert_eq!(ui.sizes, [None, Some(400), Some(720)]);
    }

    #[test]
    fn added_or_removed_panel_does_not_disturb_a_saved_layout() {
        let ui = UiState::read("panels=quorum:dock,palantir:centre,datacenter:centre,console:centre\n");
        let centre = panels::tabs(Place::Centre, &ui.panel_places);
        let names =
            Vec::from_iter(centre.iter().map(|tab| tab.name).skip_while(|name| *name != "datacenter"));
        assert_eq!(ui.panel_places[0], ("quorum", Some(Place::Dock)));
        assert_eq!(names[..3], ["datacenter", "build", "console"]);
        assert_eq!(ui.panel_places.len(), UiState::default().panel_places.len());
        // Reject a layout that hides every panel of a place: nothing could be opened there again.
        let away = "panels=console:away,events:away,timeline:away";
        assert_eq!(UiState::read(away), UiState::default());
    }

    #[test]
    fn corrupt_storage_gives_the_default_ui_state() {
        for rubbish in ["", "theme", "theme=neon\nfolded=centre,attic,tree\n\u{0}", "====", "letters=maybe"] {
            assert_eq!(UiState::read(rubbish), UiState::default(), "{rubbish:?}");
        }
    }

    #[test]
    fn lesson_layers_do_not_change_the_users_layers() {
        let mut ui = UiState::read("hidden=memory,palantir");
        ui.begin_lab(Some(vec![Layer::Votes]));
        ui.toggle_layer(Layer::Users);
        assert_eq!(ui.hidden_layers(), [Layer::Users, Layer::Votes]);
        assert_eq!(UiState::read(&ui.serialize()).hidden_layers(), [Layer::Memory]);
    }

    #[test]
    fn lessons_can_name_every_layer() {
        assert_eq!(Layer::ALL.map(Layer::name), lab_lessons::LAYERS);
    }

    #[test]
    fn an_empty_panel_that_was_opened_keeps_its_tab_until_the_lab_changes() {
        let mut ui = UiState::default();
        let names = |ui: &UiState| {
            ui.tabs(Place::Centre, &["datacenter", "storage"])
                .0
                .iter()
                .map(|tab| tab.name)
                .collect::<Vec<_>>()
        };
        assert_eq!(names(&ui), ["datacenter", "storage"]);
        ui.open("cloud");
        ui.open("datacenter");
        assert_eq!(names(&ui), ["datacenter", "storage", "cloud"]);
        ui.begin_lab(None);
        assert_eq!(names(&ui), ["datacenter", "storage"]);
    }

    #[test]
    fn a_lesson_opens_the_dock_only_for_the_events_panel() {
        let mut ui = UiState::default();
        ui.show_only(&["datacenter", "console", "events"]);
        assert!(ui.is_console_closed());
        ui.show_only(&["events", "datacenter", "console"]);
        assert!(ui.is_dock_open);
        ui.show_only(&["datacenter", "console", "events"]);
        assert!(ui.is_dock_open);
    }

    #[test]
    fn a_retired_wizard_opens_the_build_tab_even_if_the_lesson_hides_it() {
        let mut ui = UiState::default();
        ui.show_only(&["datacenter"]);
        ui.open_wizard(crate::state::wizards::request("lun", None).expect("lessons name it"));
        assert_eq!((ui.tabs(Place::Centre, &[]).1, ui.build_hint, &ui.dialog), ("build", Some("lun"), &None));
    }

    #[test]
    fn collapsing_a_part_twice_restores_it() {
        let mut ui = UiState::default();
        ui.fold(Part::Side);
        ui.fold(Part::Side);
        assert_eq!(ui, UiState::default());
    }

    #[test]
    fn only_the_unsaved_work_notice_survives_opening_another_lab() {
        let mut ui = UiState::default();
        ui.toast(Mark::Ok, "Done.", "");
        ui.report_not_saved("Not saved.");
        ui.report_violation("A rule", "HV1", Some(1));
        ui.close_passing_notices();
        assert_eq!(ui.toasts.iter().map(|t| &*t.text).collect::<Vec<_>>(), ["Not saved."]);
    }

    #[test]
    fn a_tab_saves_only_the_settings_that_it_has_changed() {
        let merged =
            merge_settings("theme=dark\npause=a\n", "theme=light\npause=a\n", "theme=light\npause=b\n");
        assert_eq!(merged, "theme=dark\npause=b\n");
    }

    #[test]
    fn only_the_four_newest_notices_are_kept() {
        let mut ui = UiState::default();
        for i in 0..9 {
            ui.toast(Mark::Ok, format!("notice {}", i % 6), "");
        }
        let texts: Vec<_> = ui.toasts.iter().map(|t| t.text.to_string()).collect();
        assert_eq!(texts, ["notice 5", "notice 0", "notice 1", "notice 2"]);
    }
}
