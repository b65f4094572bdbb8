//! The palette: a search over all commands, panels and objects.

pub(crate) mod items;
pub(crate) mod menu;
mod page_items;
mod translated;

use lab_world::sites::SiteId;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use self::items::{Effect, MenuItem, class, label_html, of_object, run_item};
use self::page_items::{page_items, seek_item};
use crate::platform::dom;
use crate::state::actions::setup::wizards;
use crate::state::lab::{Lab, use_lab_cached};
use crate::state::object::{ObjectRef, use_selected};
use crate::state::wizards::{ObstacleCheck, WizardRequest};
use crate::widget::{glossary, vmware};

/// Lines shown; more are counted.
const MAX_ITEMS: usize = 40;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct PaletteProps {
    pub(crate) check: ObstacleCheck,
}

/// The matches shown, and the number of further matches.
type Matches = (Vec<MenuItem>, usize);

#[component]
pub(crate) fn Palette(props: &PaletteProps) -> Html {
    let typed = use_state_eq(String::new);
    let at = use_state_eq(|| 0_usize);
    let selected = use_selected();
    let (found, more) = use_lab_cached((selected, (*typed).clone(), props.check), find);
    let field = use_node_ref();
    use_effect_with((), {
        let field = field.clone();
        move |()| dom::focus(&field)
    });
    let picked = (*at).min(found.len().saturating_sub(1));
    use_effect_with(picked, |picked| dom::scroll_into_row(&format!("found-{picked}")));
    let oninput = {
        let (typed, at, field) = (typed.clone(), at.clone(), field.clone());
        Callback::from(move |_: InputEvent| {
            typed.set(field.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default());
            at.set(0);
        })
    };
    let check = props.check;
    let onkeydown = Callback::from(move |event: KeyboardEvent| on_key(&event, &at, check));
    let line = |(i, item): (usize, &MenuItem)| {
        let onclick = {
            let item = item.clone();
            Callback::from(move |_: MouseEvent| run_item(&item))
        };
        html! {
            <li id={format!("found-{i}")} role="option" class={class(item)} {onclick} aria-selected={(i == picked).to_string()}
                aria-disabled={item.refused.is_some().then_some("true")}>{ label_html(item) }</li>
        }
    };
    let active = (!found.is_empty()).then(|| format!("found-{picked}"));
    html! {
        <>
            <input ref={field} class="field" role="combobox" autofocus=true aria-expanded="true" aria-controls="found" aria-activedescendant={active}
                aria-autocomplete="list" aria-label="Name of a command or an object" placeholder="Move, cut, quorum, VM12 …" autocomplete="off" spellcheck="false"
                value={(*typed).clone()} {oninput} {onkeydown} />
            <ul id="found" role="listbox" aria-label="Matches">{ for found.iter().enumerate().map(line) }</ul>
            <p class="quiet small" role="status">{ status_text(&found, more) }</p>
        </>
    }
}

/// Searches again, because the list on the screen may belong to an earlier text.
fn on_key(event: &KeyboardEvent, at: &UseStateHandle<usize>, check: ObstacleCheck) {
    event.stop_propagation();
    let key = event.key();
    let is_ours = matches!(key.as_str(), "ArrowDown" | "ArrowUp" | "Enter") && !event.is_composing();
    let Some(page) = crate::state::page::current_page().filter(|_| is_ours) else { return };
    event.prevent_default();
    let typed = event.target_unchecked_into::<HtmlInputElement>().value();
    let selected = page.ui.read(|ui| ObjectRef::parse(ui.selected.as_ref()?));
    let (found, _) =
        page.lab.read(|lab| find(lab, &(selected.filter(|it| it.is_in(lab.session.world())), typed, check)));
    let Some(last) = found.len().checked_sub(1) else { return };
    let picked = last.min(**at);
    match key.as_str() {
        "ArrowDown" => at.set((picked + 1) % found.len()),
        "ArrowUp" => at.set((picked + last) % found.len()),
        _ => run_item(&found[picked]),
    }
}

fn status_text(found: &[MenuItem], more: usize) -> String {
    let shown = found.len();
    match (shown, more) {
        (0, _) => "Nothing found. Try fewer letters.".to_owned(),
        (_, 0) if found.iter().all(|it| it.refused.is_some()) => {
            format!("{shown} found, but unavailable now.")
        }
        (_, 0) => format!("{shown} found. Press Enter to run the selected one."),
        (_, more) => format!("{shown} shown, {more} more. Type another word to narrow the list."),
    }
}

pub(crate) fn find(
    lab: &Lab,
    (selected, typed, check): &(Option<ObjectRef>, String, ObstacleCheck),
) -> Matches {
    let wanted: Vec<String> = typed.split_whitespace().map(str::to_lowercase).collect();
    let objects = if wanted.is_empty() { Vec::new() } else { matching_objects(lab, &wanted) };
    let moment = seek_item(lab, typed);
    // Glossary terms come before destructive commands, so that Enter after a look-up breaks nothing.
    let (breaking, mut harmless): (Vec<MenuItem>, Vec<MenuItem>) =
        matching_commands(lab, *selected, &wanted).into_iter().partition(|item| item.breaks);
    let terms: Vec<MenuItem> = glossary::find(typed)
        .map(|term| {
            MenuItem::new(format!("{}: {}", term.word, term.definition), "term", Effect::Define(term))
        })
        .chain(vmware::find(typed).map(translated::term_item))
        .collect();
    // Leave room for glossary terms even if many commands match.
    let rest = harmless.split_off(harmless.len().min(MAX_ITEMS - terms.len().min(MAX_ITEMS / 2)));
    // "go to hv1" and "sql1 vm" ask for the object, even if a command has these letters too.
    let (asked, objects) = if wanted.len() > 1 { (objects, Vec::new()) } else { (Vec::new(), objects) };
    let mut all: Vec<MenuItem> = moment
        .into_iter()
        .chain(asked)
        .chain(harmless)
        .chain(terms)
        .chain(rest)
        .chain(breaking)
        .chain(objects)
        .collect();
    translated::add(&mut all, lab, *selected, typed);
    let more = all.len().saturating_sub(MAX_ITEMS);
    all.truncate(MAX_ITEMS);
    // Check only the wizards that are listed.
    for item in &mut all {
        if let Effect::Wizard(wizard) = item.effect {
            item.refused = check.0(wizard.name, &lab.session);
        }
    }
    // Refused items sort after available ones.
    all.sort_by_key(|item| (item.breaks, item.refused.is_some()));
    (all, more)
}

/// The commands of the page, of the selected object, and of an object named in the query, as in `drain hv1`.
fn matching_commands(lab: &Lab, selected: Option<ObjectRef>, wanted: &[String]) -> Vec<MenuItem> {
    let mut found: Vec<MenuItem> =
        commands(lab, selected).filter(|item| contains_all(item, wanted)).collect();
    for name in wanted.iter().filter(|_| wanted.len() > 1) {
        let Some(object) = find_object_by_name(lab, name) else { continue };
        for mut item in of_object(lab, object) {
            // A label such as "Turn off" does not say whom it strikes.
            if !contains_all(&item, std::slice::from_ref(name)) {
                item.note = object.name(lab.session.world()).map(ToString::to_string).unwrap_or_default();
            }
            // Enter after "move sql1" must not remove its role, even if every move is refused.
            let text = format!(" {} {}", item.label, item.note).to_lowercase();
            let begins_word = |word: &String| text.contains(&format!(" {word}"));
            if wanted.iter().all(begins_word) && found.iter().all(|it| it.effect != item.effect) {
                found.push(item);
            }
        }
    }
    found
}

fn find_object_by_name(lab: &Lab, name: &str) -> Option<ObjectRef> {
    let first = matching_objects(lab, &[name.to_owned()]).into_iter().next()?;
    let Effect::Select(object) = first.effect else { return None };
    first.label.to_lowercase().ends_with(&format!(" {name}")).then_some(object)
}

fn commands(lab: &Lab, selected: Option<ObjectRef>) -> impl Iterator<Item = MenuItem> {
    let of_selected = selected.map(|object| of_object(lab, object)).unwrap_or_default();
    of_selected.into_iter().chain(page_items(lab)).chain(of_wizards(lab, selected))
}

fn contains_all(item: &MenuItem, words: &[String]) -> bool {
    let text = format!("{} {}", item.label, item.note).to_lowercase();
    words.iter().all(|word| text.contains(word.as_str()))
}

/// Every wizard, opened on the selected object where that applies.
fn of_wizards(lab: &Lab, selected: Option<ObjectRef>) -> impl Iterator<Item = MenuItem> {
    let fitting = selected.map(|object| wizards(lab.session.world(), object)).unwrap_or_default();
    crate::state::wizards::all(None).map(move |one| {
        let about = selected.filter(|_| fitting.contains(&one.name));
        let note = if one.is_replaced() { "in the Build tab" } else { "wizard" };
        MenuItem::new(format!("{}…", one.title), note, Effect::Wizard(WizardRequest { about, ..one }))
    })
}

/// Objects whose names match.
fn matching_objects(lab: &Lab, wanted: &[String]) -> Vec<MenuItem> {
    let world = lab.session.world();
    let fits = |name: &str, kind: &str| {
        let text = format!("go to {name} {kind}").to_lowercase();
        wanted.iter().all(|word| text.contains(word.as_str()))
    };
    let mut found = Vec::new();
    let mut add = |kind: &'static str, object: ObjectRef| {
        let name = object.title(world);
        if !name.is_empty() && fits(&name, kind) {
            found.push(MenuItem::new(format!("Go to {name}"), kind, Effect::Select(object)));
        }
    };
    world.hosts.ids().for_each(|id| add("host", ObjectRef::Host(id)));
    world.vms.ids().for_each(|id| add("VM", ObjectRef::Vm(id)));
    world.clusters.ids().for_each(|id| add("cluster", ObjectRef::Cluster(id)));
    world.services.ids().for_each(|id| add("service", ObjectRef::Service(id)));
    for id in world.networks.ids() {
        let kind = if lab_view::hardware::is_only_switch(world, id) { "physical switch" } else { "network" };
        add(kind, ObjectRef::Network(id));
    }
    for id in world.arrays.ids().filter(|id| !world.is_hidden_array(*id)) {
        add("storage array", ObjectRef::Array(id));
    }
    world.luns.ids().for_each(|id| add("disk", ObjectRef::Lun(id)));
    (0..2).for_each(|id| add("site", ObjectRef::Site(SiteId(id))));
    add("link", ObjectRef::SiteLink);
    // Exact matches come first.
    let whole =
        |item: &MenuItem| wanted.iter().any(|word| item.label.to_lowercase().ends_with(&format!(" {word}")));
    let (first, rest): (Vec<MenuItem>, Vec<MenuItem>) = found.into_iter().partition(whole);
    first.into_iter().chain(rest).collect()
}
