//! Browser storage for this copy of the site, and for one tab. Storage may be full, blocked or cleared; the
//! lab then works without it and says so once.

use std::cell::OnceCell;

use web_sys::Storage;

use super::dom;

/// The first release put this before every key, regardless of the site's folder. Those keys are read and
/// cleared, never written.
const FIRST_PREFIX: &str = "wolfpack.";

/// When all work was last deleted. The site's storage holds the latest time, a tab's storage the time that the tab knows.
const CLEARED: &str = "cleared";

thread_local! {
    /// [`CLEARED`] as this page found it when it started.
    static CLEARED_AT_START: OnceCell<Option<String>> = const { OnceCell::new() };
}

/// The browser did not store a value (private mode, quota, policy).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotSaved;

/// False if the user or a policy blocks site data.
pub(crate) fn is_allowed() -> bool {
    local_storage().is_some()
}

/// The value saved under `name`, if there is one and it may be read.
pub fn load(name: &str) -> Option<String> {
    read(&local_storage()?, name)
}

/// Saves `value` under `name`.
pub fn save(name: &str, value: &str) -> Result<(), NotSaved> {
    write(local_storage(), name, value)
}

/// The value that this tab stores under `name`. It outlives a reload and a restored session; a duplicated tab gets a
/// copy (MDN, sessionStorage).
pub(crate) fn load_in_tab(name: &str) -> Option<String> {
    read(&session_storage()?, name)
}

/// Saves `value` under `name` for this tab.
pub(crate) fn save_in_tab(name: &str, value: &str) -> Result<(), NotSaved> {
    write(session_storage(), name, value)
}

/// The value that this tab saved with [`save_in_both`], or else the one that any tab saved last.
pub(crate) fn load_own_or_last(name: &str) -> Option<String> {
    load_in_tab(name).or_else(|| load(name))
}

/// Saves a value for this tab, and for the tabs that are opened later.
pub(crate) fn save_in_both(name: &str, value: &str) -> Result<(), NotSaved> {
    // The tab's value is read first, so it must not be the older one.
    let _ = save_in_tab(name, value).inspect_err(|NotSaved| remove_in_tab(name));
    save(name, value)
}

/// Whether the site's storage can take one more attempt of the usual size.
pub(crate) fn has_room() -> bool {
    const PROBE: &str = "probe";
    let saved = save(PROBE, &" ".repeat(4_000));
    remove(PROBE);
    saved.is_ok()
}

/// The names that start with `prefix`.
pub(crate) fn names(prefix: &str) -> Vec<String> {
    names_in(local_storage(), prefix)
}

/// The same for this tab.
pub(crate) fn names_in_tab(prefix: &str) -> Vec<String> {
    names_in(session_storage(), prefix)
}

pub(crate) fn remove(name: &str) {
    local_storage().inspect(|storage| drop(storage.remove_item(&key(name))));
}

pub(crate) fn remove_in_tab(name: &str) {
    session_storage().inspect(|storage| drop(storage.remove_item(&key(name))));
}

/// Deletes all work. No page that is open now can save again, so each must reload.
pub(crate) fn clear() {
    [local_storage(), session_storage()].iter().flatten().for_each(remove_all);
    // There is room again, and without storage no other tab has anything to write back.
    // A whole number, because printing a float would add 20 kB of code to the first load.
    let _ = save(CLEARED, &(js_sys::Date::now() as u64).to_string());
}

/// Call this before anything is loaded. Deletes this tab's work if another tab has since deleted all work, and returns
/// whether there was any.
pub(crate) fn init() -> bool {
    let cleared = CLEARED_AT_START.with(|known| known.get_or_init(|| load(CLEARED)).clone());
    let Some(cleared) = cleared.filter(|time| load_in_tab(CLEARED).as_ref() != Some(time)) else {
        return false;
    };
    let had_work = !names_in_tab("").is_empty();
    session_storage().inspect(remove_all);
    // A tab that cannot store this has nothing to delete next time.
    let _ = save_in_tab(CLEARED, &cleared);
    had_work
}

/// Whether all work was deleted after this page started.
pub(crate) fn is_cleared() -> bool {
    let now = load(CLEARED);
    CLEARED_AT_START.with(|known| now.is_some() && known.get().is_some_and(|known| *known != now))
}

/// Removes the keys of this copy of the site. The keys of copies in subfolders have a further slash, and stay.
fn remove_all(storage: &Storage) {
    let is_own = |name: &str| name.chars().find(|mark| "/#".contains(*mark)) != Some('/');
    let own = keys(storage)
        .into_iter()
        .filter(|it| it.strip_prefix(&key("")).or(it.strip_prefix(FIRST_PREFIX)).is_some_and(is_own));
    own.for_each(|key| drop(storage.remove_item(&key)));
}

fn keys(storage: &Storage) -> Vec<String> {
    (0..).map_while(|at| storage.key(at).ok()?).collect()
}

fn names_in(storage: Option<Storage>, prefix: &str) -> Vec<String> {
    let (own, keys) = (key(""), storage.as_ref().map(keys).unwrap_or_default());
    let names = keys.iter().filter_map(|key| key.strip_prefix(&own));
    names.filter(|name| name.starts_with(prefix)).map(str::to_owned).collect()
}

fn read(storage: &Storage, name: &str) -> Option<String> {
    let get = |key: &str| storage.get_item(key).ok().flatten();
    get(&key(name)).or_else(|| get(&format!("{FIRST_PREFIX}{name}")))
}

fn write(storage: Option<Storage>, name: &str, value: &str) -> Result<(), NotSaved> {
    // This page is about to reload, and must not bring deleted work back.
    if is_cleared() {
        return Ok(());
    }
    storage.ok_or(NotSaved)?.set_item(&key(name), value).map_err(|_| NotSaved)
}

/// `boot.js` chooses the prefix, because it reads the theme before this program is there.
fn key(name: &str) -> String {
    dom::root().get_attribute("data-keys").unwrap_or_default() + name
}

fn local_storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

fn session_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}
