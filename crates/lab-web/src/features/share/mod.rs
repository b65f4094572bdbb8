//! Shares the run as a link, a QR code or a file, depending on the link's length.

pub(crate) mod export;
mod report;

use lab_session::link::Sharing;
use yew::prelude::*;

use crate::state::page::current_page;
use crate::state::route::{self, Route, Subpage};
use crate::widget::button::Button;
use crate::widget::copy::CopyField;
use crate::widget::qr::qr;
use crate::widget::status::{Mark, dot};

/// Longer links get no QR code, because cameras cannot read it reliably.
const MAX_SCANNED: usize = 2_000;
/// Many programs truncate longer links.
const MAX_SENT: usize = 8_000;
const LOCAL: &str = "This lab runs from a file, so the link works only on computers that have the file at the same path. Others can open their own copy and append the part of the link that starts with #.";

pub(crate) fn share(link: &str, sharing: Sharing, onscript: fn(())) -> Html {
    let is_imported = current_page().is_some_and(|page| page.lab.read(|lab| lab.session.is_imported()));
    // The script is that of the open run, with its real names.
    let offers_script = !is_imported || sharing.has_real_names;
    let files = html! {
        <div class="card-tools">if offers_script { { export::script_button(onscript) } }{ export::link_button(sharing) }</div>
    };
    if link.len() > MAX_SENT {
        return html! {
            <div class="stack">
                <p class="status-line">{ dot(Mark::Warn) }{ length_note(link.len()) }</p>
                { for make_exercise_link() }
                { for link_options(sharing) }
                <p>
                    if offers_script { { "The script replays this run. Paste it into the console, or run it from the command line. " } }
                    { "The text file contains the whole link." }
                </p>
                { files }
            </div>
        };
    }
    let is_local = link.starts_with("file:");
    let reach = match is_local {
        true => LOCAL,
        false => lab_workshop::site_warning(link).unwrap_or("Everyone who opens it sees the same run."),
    };
    let has_code = link.len() <= MAX_SCANNED && !is_local;
    html! {
        <div class={classes!("stack", has_code.then_some("has-code"))}>
            <p class={lab_workshop::site_warning(link).map(|_| "has-warning")}><span>{ "The link contains the starting lab, every command with its time, and the current moment. " }</span>{ reach }</p>
            { for make_exercise_link() }
            { for link_options(sharing) }
            <CopyField key={link} label="Link to this run" text={link.to_owned()} />
            if !is_local { <p class="quiet">{ length_note(link.len()) }</p> }
            if has_code {
                { for qr(link, "Scan the code to open this run on another device.") }
            } else {
                { files }
            }
        </div>
    }
}

/// A lesson cannot be made into an exercise from here, because that would show its start.
fn make_exercise_link() -> Option<Html> {
    let page = current_page().filter(|page| page.lab.read(|lab| lab.lesson.is_none()))?;
    let onmake = Callback::from(move |()| {
        page.ui.write(|ui| ui.wants_exercise = true);
        route::navigate(&Route::Subpage(Subpage::Author));
    });
    Some(html! { <div class="card-tools">{ Button::text("Make an exercise", onmake).html() }</div> })
}

/// Offers the other branches if there are any, and the real names of an imported cluster.
fn link_options(sharing: Sharing) -> Option<Html> {
    let page = current_page().filter(|page| page.lab.read(|lab| lab.lesson.is_none()))?;
    let (has_branches, is_imported) =
        page.lab.read(|lab| (lab.session.branches().len() > 1, lab.session.is_imported()));
    let tick_box = |label: &str, checked: bool, other: Sharing| {
        let page = page.clone();
        let onchange = Callback::from(move |_: Event| page.share_with(other));
        html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ " " }{ label }</label> }
    };
    let Sharing { has_all_branches, has_real_names } = sharing;
    let names = match has_real_names {
        true => "Everyone who gets this link can read your cluster’s names, subnets and processor models.",
        false => {
            "The link has neutral names and addresses, such as HOST1 and VM1. Sizes and settings are those of your cluster."
        }
    };
    Some(html! {
        <>
            if has_branches {
                { tick_box("Include the other branches", has_all_branches, Sharing { has_all_branches: !has_all_branches, ..sharing }) }
            }
            if is_imported {
                <p class={has_real_names.then_some("has-warning")}>{ names }</p>
                { tick_box("Use the real names in this link", has_real_names, Sharing { has_real_names: !has_real_names, ..sharing }) }
            }
        </>
    })
}

/// Says how a link of this length can be sent.
fn length_note(length: usize) -> String {
    let fits = match length {
        0..=1_000 => "short enough for a projected QR code",
        1_001..=MAX_SCANNED => {
            "short enough for chats and forms, but the QR code must be scanned from close up"
        }
        2_001..=MAX_SENT => "some chats and forms truncate links this long, so a file is safer",
        _ => "too long for many programs, so send it as a file",
    };
    format!("{} characters: {fits}.", lab_text::grouped(length as u64))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn link_length_note_advises_how_to_share_the_link() {
        assert_eq!(length_note(512), "512 characters: short enough for a projected QR code.");
        assert!(length_note(5_000).starts_with("5,000 characters: some chats"));
        assert!(length_note(8_001).contains("send it as a file"));
    }
}
