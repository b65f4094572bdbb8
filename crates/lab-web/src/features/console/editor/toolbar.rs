//! The controls above the script.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::super::runner::Runner;
use super::actions;
use super::scripts::{self, Scripts};
use crate::state::lab::{use_lab, use_lab_cached};
use crate::state::store::use_whenever;
use crate::widget::button::Button;
use crate::widget::form::{option, value};
use crate::widget::icon::Icon;
use crate::widget::upload::{self, Files};

pub(super) fn toolbar(runner: &Runner, scripts: &Scripts, node: &NodeRef, onread: Callback<Files>) -> Html {
    let button = |label: &'static str, key_hint, act: fn(&Runner, &NodeRef)| {
        let (runner, node) = (runner.clone(), node.clone());
        Button { key_hint, ..Button::text(label, Callback::from(move |()| act(&runner, &node))) }
    };
    let run = button("Run script", Some("F5"), |runner, _| actions::run_script(runner));
    let new = |_: &Runner, _: &NodeRef| {
        scripts::change(|scripts| {
            scripts.add_empty();
            scripts.wants_focus = true;
        });
    };
    let close = Callback::from(|()| actions::close());
    let onchange = Callback::from(|event: Event| {
        let at = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        scripts::change(|scripts| {
            scripts.shown = usize::try_from(at).unwrap_or(0).min(scripts.open.len() - 1)
        });
    });
    let entry = |(at, script): (usize, &scripts::Script)| {
        let label = [script.name.as_str(), if script.is_edited { " *" } else { "" }].concat();
        option(&label, &label, at == scripts.shown)
    };
    html! {
        <div class="editor-tools">
            <div>
                { Button { icon: Some(Icon::Console), class: "editor-run", ..run }.html() }
                { button("Run selection", Some("F8"), actions::run_selection).html() }
                <RunOn runner={runner.clone()} />
            </div>
            <div>
                <select class="field" aria-label="Open scripts" {onchange}>
                    { for scripts.open.iter().enumerate().map(entry) }
                </select>
                { button("New", None, new).html() }
                { upload::button("Open…", true, onread) }
                { button("Save", Some("Ctrl+S"), |_, _| actions::save()).html() }
                { Button::icon("Close this script", Icon::Close, close).html() }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct RunOnProps {
    pub runner: Runner,
}

/// Scripts run where the prompt stands, so this shows and changes the console's remote session.
#[component]
pub(super) fn RunOn(RunOnProps { runner }: &RunOnProps) -> Html {
    let hosts = use_lab_cached((), |lab, ()| {
        lab.session.world().hosts.with_guests().values().map(|host| host.name.to_string()).collect::<Vec<_>>()
    });
    let (entered, is_working) =
        use_lab((), |lab, ()| (lab.console.entered.clone(), lab.console.is_working()));
    let (node, update) = (use_node_ref(), use_force_update());
    // A host that does not answer is not entered, and the list must not go on showing it.
    use_whenever(!is_working, (node.clone(), entered.clone()), |(node, entered)| {
        node.cast::<HtmlSelectElement>()
            .inspect(|list| list.set_value(entered.as_deref().unwrap_or_default()));
    });
    let runner = runner.clone();
    let onchange = Callback::from(move |event: Event| {
        let line = match value(&event).as_str() {
            "" => "Exit-PSSession".to_owned(),
            host => format!("Enter-PSSession {}", lab_shell::help::quoted(host)),
        };
        runner.run(line.into());
        update.force_update();
    });
    html! {
        <label class="run-on">
            { "Run on" }
            <select ref={node} class="field" {onchange}>
                <option value="">{ "Management station" }</option>
                { for hosts.into_iter().map(|host| html! { <option value={host.clone()}>{ host.as_str() }</option> }) }
            </select>
        </label>
    }
}
