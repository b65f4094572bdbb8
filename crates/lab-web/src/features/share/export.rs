//! The export dialog. Every file says that it is simulated.

use lab_session::Session;
use lab_session::link::{FILE_HEADING, Sharing};
use yew::prelude::*;

use super::report::{self, Series};
use crate::state::downloads;
use crate::state::lab::Lab;
use crate::state::page::current_page;
use crate::widget::button::Button;
use crate::widget::copy::CopyField;
use crate::widget::icon::Icon;

/// Name, kind and content of a file.
type File = (String, &'static str, String);

pub(crate) fn export(onscript: fn(())) -> Html {
    let save = |label: &str, make: fn(&Lab) -> File| button(label, make);
    let both = |what: &str, csv: fn(&Lab) -> File, json: fn(&Lab) -> File| {
        html! { <tr><th scope="row">{ what }</th><td><span class="row-tools">{ save(&format!("{what} as CSV"), csv) }{ save(&format!("{what} as JSON"), json) }</span></td></tr> }
    };
    html! {
        <div class="stack">
            <p>{ "Every file states that its data is simulated." }</p>
            if current_page().is_some_and(|page| page.lab.read(|lab| lab.session.is_imported())) {
                <p>{ "These files contain your cluster's real names. Only the link uses neutral names." }</p>
            }
            <div class="card-tools">
                { script_button(onscript) }
                { save("Report", |lab| ("wolfpack-report-simulated.md".into(), "text/markdown", report::markdown(lab))) }
                { link_button(Sharing::default()) }
                <a class="button to-report" href="#plan-lab">{ "Plan this cluster" }</a>
            </div>
            <table class="table">
                <caption class="unseen">{ "Series" }</caption>
                <tbody>
                    { both("Events", |lab| csv(&report::events(lab)), |lab| json(&report::events(lab))) }
                    { both("Availability", |lab| csv(&report::availability(lab)), |lab| json(&report::availability(lab))) }
                    { both("Migrations", |lab| csv(&report::migrations(lab)), |lab| json(&report::migrations(lab))) }
                </tbody>
            </table>
            <p class="quiet">{ "To save a chart of a migration, use the SVG, PNG and CSV buttons below it." }</p>
        </div>
    }
}

/// The text of a file, for a page that may not save files.
pub(crate) fn copyable_text(name: &AttrValue, text: &AttrValue) -> Html {
    html! {
        <div class="stack">
            <p>{ format!("The page that embeds the lab may block downloads. If {name} is not in your downloads, copy its text here.") }</p>
            <CopyField label={format!("Text of {name}")} {text} />
        </div>
    }
}

fn button(label: &str, make: fn(&Lab) -> File) -> Html {
    let onpress = Callback::from(move |()| {
        if let Some((name, kind, text)) = current_page().map(|page| page.lab.read(make)) {
            downloads::save(&name, kind, &text);
        }
    });
    Button { icon: Some(Icon::Export), ..Button::text(label.to_owned(), onpress) }.html()
}

pub(super) fn script_button(onpress: fn(())) -> Html {
    Button { icon: Some(Icon::Export), ..Button::text("Script", onpress.into()) }.html()
}

/// Saves the link to this run.
pub(super) fn link_button(sharing: Sharing) -> Html {
    let onpress = Callback::from(move |()| save_link(sharing));
    Button { icon: Some(Icon::Export), ..Button::text("Link in a text file", onpress) }.html()
}

/// Saves the script that plays this run again.
pub(crate) fn save_script(write: fn(&Session) -> String) {
    let Some(page) = current_page() else { return };
    let text = page.lab.read(|lab| {
        let how = match lab.session.is_frozen() {
            true => "It runs only in its lesson's console, starting at the step that built this lab.",
            false => "Replay it with: wolfpack run FILE",
        };
        format!("# Wolfpack: a simulated run. {how}\n{}\n", write(&lab.session))
    });
    downloads::save("wolfpack-run-simulated.ps1", "text/plain", &text);
}

fn csv(series: &Series) -> File {
    (format!("wolfpack-{}-simulated.csv", series.name), "text/csv", series.csv())
}

fn json(series: &Series) -> File {
    (format!("wolfpack-{}-simulated.json", series.name), "application/json", series.json())
}

fn save_link(sharing: Sharing) {
    let Some(page) = current_page() else { return };
    if let Some(link) = page.link(sharing) {
        downloads::save("wolfpack-run-simulated.txt", "text/plain", &format!("{FILE_HEADING}\n{link}\n"));
    }
}
