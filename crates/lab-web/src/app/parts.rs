//! The parts that the page fetches after it starts. The first load holds the simulator and the frame.
//!
//! The splitter (`cargo xtask build`) moves into a part all code that can be reached only through its entries here.

use std::cell::Cell;

use lab_session::Session;
use lab_world::invariant::{ALL, Guard};

use super::autosave::SaveHook;
use super::panels::{self, Piece};
use crate::features::console::shell::{SAMPLE_TEXTS, ShellAdapter};
use crate::features::console::{OpenFiles, editor};
use crate::features::workshop::mark::opened_link;
use crate::features::{import, lesson};
use crate::platform::dom;
use crate::state::console::ConsoleShell;
use crate::state::course::short_address::Resolving;
use crate::state::imported;
use crate::state::lab::Lab;
use crate::state::opening::{self, EnterLab, EnterRun};
use crate::state::page::Page;
use crate::state::route::{Route, Subpage};
use crate::widget::button::Reason;

/// A part could not be fetched. The next request retries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LoadFailed;

impl From<LoadFailed> for Reason {
    fn from(LoadFailed: LoadFailed) -> Reason {
        Reason::new(
            "This part of the lab could not be loaded.",
            "Check the connection and try again, or reload the page if the site was updated.",
        )
    }
}

/// Fetches a part and, beside it, the styles of the frame, without which no lab can be shown.
pub(super) async fn with_lab_styles<T>(
    part: impl Future<Output = Result<T, LoadFailed>>,
) -> Result<T, LoadFailed> {
    yew::platform::spawn_local(async {
        dom::load_styles("lab").await;
    });
    let part = part.await?;
    if dom::load_styles("lab").await { Ok(part) } else { Err(LoadFailed) }
}

/// Loads the styles of a lesson and its controls. If that fails, they still work unstyled.
async fn load_lesson_styles() {
    dom::load_styles("later").await;
}

/// The same for all panels, dialogs and pages.
async fn load_later_styles() {
    yew::platform::spawn_local(load_lesson_styles());
    dom::load_styles("panels").await;
    load_lesson_styles().await;
}

/// Returns whether the sheet has arrived. The console works without it, but the editor does not.
async fn load_console_styles() -> bool {
    yew::platform::spawn_local(load_later_styles());
    let has_arrived = dom::load_styles("console").await;
    load_later_styles().await;
    has_arrived
}

#[cfg(feature = "parts")]
impl From<wasm_split_helpers::SplitLoaderError> for LoadFailed {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> LoadFailed {
        LoadFailed
    }
}

/// Each `part: name -> Type = value;` becomes an async function that fetches the part and returns the value. Without
/// the feature `parts`, as in tests and development builds, nothing is fetched.
macro_rules! entries {
    ($($part:ident: $name:ident -> $kind:ty = $value:expr;)*) => {
        #[allow(unsafe_code, reason = "wasm_split writes the calls from one part to another")]
        mod entry {
            use super::*;
            $(
                #[cfg(feature = "parts")]
                #[wasm_split_helpers::wasm_split($part, fallible)]
                pub(in crate::app) fn $name() -> Result<$kind, LoadFailed> { Ok($value) }

                #[cfg(not(feature = "parts"))]
                pub(in crate::app) async fn $name() -> Result<$kind, LoadFailed> { Ok($value) }
            )*
        }
    };
}

entries! {
    opening: preview -> Prepare = crate::app::preview::prepare;
    opening: stage -> DrawPiece = panels::draw_stage;
    unpack: opening_in_link -> fn(&str) -> Option<String> = lesson::opening_in_link;
    picture: picture -> DrawPiece = panels::draw_picture;
    picture: presets -> fn(Route, EnterLab) = with_late(opening::build);
    moves: migration_panel -> DrawPiece = panels::draw_migration;
    figures: figure -> fn(String) = crate::app::figures::show;
    two_sites: two_sites_figure -> fn() = with_late(lab_figures::install);
    controls: controls -> DrawPiece = with_late(panels::draw_controls);
    designs: designs -> DrawPiece = with_late(panels::draw_designs);
    panels: other_panels -> DrawPiece = with_late(panels::draw_others);
    workbench: workbench -> DrawPiece = with_late(panels::draw_workbench);
    manager: manager -> DrawPiece = with_late(panels::draw_manager);
    console: shell -> Box<dyn ConsoleShell> = with_late(Box::new(ShellAdapter::default()));
    console: script_writer -> fn(&Session) -> String = with_late(lab_shell::scenario::write_checked);
    samples: samples -> &'static [&'static str] = SAMPLE_TEXTS;
    editor: open_files -> OpenFiles = editor::open_files_at_prompt;
    editor: editor_panel -> DrawPiece = panels::draw_editor;
    lessons: lessons -> OpenLesson = with_late(open_lesson);
    lessons: is_incident -> fn(&str) -> bool = lesson::is_incident;
    on_call: on_call -> OpenLesson = with_late(crate::app::on_call::open);
    address: short_address -> fn(String) -> Resolving = crate::state::course::short_address::resolve;
    lessons: take_over -> TakeOver = with_late(lesson::take_over);
    lessons: openings -> fn() -> Vec<(&'static str, String)> = with_late(lesson::course_openings);
    pages: pages -> ShowPage = with_late(crate::app::pages::show);
    import: import -> ShowPage = with_late(import::show);
    import: import_for_plan -> fn(imported::Request, imported::Reply) = with_late(import::answer_plan);
    plan: plan -> ShowPage = with_late(crate::app::plan::show);
    guard: guard -> fn(&mut Session) = |session| session.guard(Guard::new(ALL));
    links: share -> fn(&Page) = Page::share;
    links: encode -> fn(&Session) -> Result<String, String> = |run| lab_session::link::encode(run).map_err(|it| it.to_string());
    links: replay -> Replay = with_late(opening::replay);
    links: autosave -> fn(Page) -> SaveHook = crate::app::autosave::start;
}

pub(super) use entry::{
    autosave, encode, guard, import_for_plan, open_files, opening_in_link, openings, presets, replay,
    samples, script_writer, share, short_address,
};

pub(super) type DrawPiece = fn(Piece) -> yew::Html;
type OpenLesson = fn(&Route, Option<&str>) -> Result<Option<(Lab, Vec<String>)>, Reason>;
type Prepare = fn(&Route, &str) -> Option<super::preview::Show>;
type TakeOver = fn(&Page, &lesson::PreviewState) -> Result<(), Reason>;
type ShowPage = fn(Subpage, EnterLab);
type Replay = fn(Route, &str, EnterRun) -> Result<(), Reason>;

/// Storage Spaces Direct, teams, sites and the cloud are in neither the first load nor the part `opening`. Every entry that can make or
/// decode a command about them must bring them along.
fn with_late<T>(entry: T) -> T {
    lab_world::install();
    lab_view::install();
    lab_explain::install();
    lab_stage::install();
    entry
}

/// `None` for a hand-in that has led to the marks instead.
fn open_lesson(route: &Route, link: Option<&str>) -> Result<Option<(Lab, Vec<String>)>, Reason> {
    if link.is_some_and(opened_link::redirect) {
        Ok(None)
    } else {
        lesson::open_lesson(route, link).map(Some)
    }
}

/// The code that opens the lesson or the incident in the link, or else the one in the address.
pub(super) async fn lessons(route: Route, link: Option<String>) -> Result<OpenLesson, LoadFailed> {
    load_later_styles().await;
    let is_incident = match (route, link) {
        (Route::Incident(_), _) => true,
        (_, Some(link)) => entry::is_incident().await?(&link),
        (_, None) => false,
    };
    if is_incident { entry::on_call().await } else { entry::lessons().await }
}

pub(super) async fn take_over() -> Result<TakeOver, LoadFailed> {
    yew::platform::spawn_local(load_later_styles());
    entry::take_over().await
}

/// The code that shows a lesson from its opening, with the stage.
pub(super) async fn preview() -> Result<Prepare, LoadFailed> {
    yew::platform::spawn_local(load_lesson_styles());
    STAGE.set(Some(entry::stage().await?));
    load_lesson_styles().await;
    entry::preview().await
}

/// Fetches a part and, beside it, the styles without which a figure has no colours.
async fn with_figure_styles<T>(part: impl Future<Output = Result<T, LoadFailed>>) -> Result<T, LoadFailed> {
    yew::platform::spawn_local(load_lesson_styles());
    yew::platform::spawn_local(async { _ = dom::load_styles("figures").await });
    let part = part.await?;
    load_lesson_styles().await;
    if dom::load_styles("figures").await { Ok(part) } else { Err(LoadFailed) }
}

/// The code that shows the page of a figure. Only the figure of two sites waits for the code about sites.
pub(super) async fn figure(has_sites: bool) -> Result<fn(String), LoadFailed> {
    if has_sites {
        let install = with_figure_styles(entry::two_sites_figure()).await?;
        install();
    }
    with_figure_styles(entry::figure()).await
}

/// The code that draws a page without a lab.
pub(super) async fn page(subpage: Subpage) -> Result<ShowPage, LoadFailed> {
    load_later_styles().await;
    match subpage {
        Subpage::ImportPage(_) => {
            load_console_styles().await;
            entry::import().await
        }
        Subpage::Plan(_) => entry::plan().await,
        _ => entry::pages().await,
    }
}

pub(super) async fn shell() -> Result<Box<dyn ConsoleShell>, LoadFailed> {
    load_console_styles().await;
    entry::shell().await
}

/// The parts that draw pieces. A lab opens with the first three, so they are kept small.
#[derive(Clone, Copy)]
enum Part {
    Picture,
    Controls,
    Moves,
    Designs,
    Panels,
    Editor,
    Workbench,
    Manager,
}

thread_local! {
    /// By [`Part`]. A panel that was fetched once reopens without a "Loading…".
    static FETCHED: [Cell<Option<DrawPiece>>; 8] = Default::default();
    static STAGE: Cell<Option<DrawPiece>> = const { Cell::new(None) };
}

fn part_of(piece: Piece) -> Part {
    match piece {
        Piece::Datacenter | Piece::Tree | Piece::Details | Piece::Console => Part::Picture,
        Piece::Migration => Part::Moves,
        Piece::Toolbar
        | Piece::TimeSlider
        | Piece::PictureTools
        | Piece::MoreActions(_)
        | Piece::Dialog
        | Piece::Listeners => Part::Controls,
        Piece::OtherDesign | Piece::Chooser => Part::Designs,
        Piece::Editor => Part::Editor,
        Piece::Workbench => Part::Workbench,
        Piece::Manager => Part::Manager,
        Piece::Panel(_) | Piece::Why(_) | Piece::Traffic(_) | Piece::Curves(_) => Part::Panels,
    }
}

/// Fetches the code that draws a piece.
pub(super) async fn fetch(piece: Piece) -> Result<DrawPiece, LoadFailed> {
    let draw = match part_of(piece) {
        Part::Picture => entry::picture().await?,
        Part::Moves => with_figure_styles(entry::migration_panel()).await?,
        Part::Controls => {
            load_later_styles().await;
            entry::controls().await?
        }
        Part::Designs => with_figure_styles(entry::designs()).await?,
        Part::Manager => {
            load_later_styles().await;
            entry::manager().await?
        }
        Part::Panels => {
            load_later_styles().await;
            with_figure_styles(entry::other_panels()).await?
        }
        Part::Workbench => {
            load_later_styles().await;
            entry::workbench().await?
        }
        Part::Editor if load_console_styles().await => entry::editor_panel().await?,
        Part::Editor => return Err(LoadFailed),
    };
    FETCHED.with(|all| all[part_of(piece) as usize].set(Some(draw)));
    Ok(draw)
}

/// Draws a piece without its extras while its part is on the way.
pub(super) fn stand_in(piece: Piece) -> Option<DrawPiece> {
    STAGE.get().filter(|_| piece == Piece::Datacenter)
}

pub(super) fn already_fetched(piece: Piece) -> Option<DrawPiece> {
    FETCHED.with(|all| all[part_of(piece) as usize].get())
}
