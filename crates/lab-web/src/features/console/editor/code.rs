//! The text of a script: a textarea with transparent letters, over a layer that paints the lines in sight.
//!
//! So selection, input methods, finding and screen readers are the browser's own.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lab_shell::highlight;
use web_sys::Element;
use yew::prelude::*;

use super::super::entry::claim_key;
use super::super::field::{Edit, Field};
use super::super::indent::{self, INDENT, line_start};
use super::super::offers::{Complete, Offers};
use super::marks::{Mark, line_and_column};
use super::paint;
use super::scripts::{self, Script};
use super::undo::difference;
use crate::platform::dom;
use crate::state::store::use_whenever;
use crate::widget::measure::use_size;

const OFFERS_ID: &str = "editor-offers";
/// The element that tells how to leave by keyboard.
pub(super) const KEYS_ID: &str = "editor-keys";
/// No line is lower, in pixels. It decides how many are painted.
const LEAST_LINE_HEIGHT: u32 = 12;

#[derive(Properties, PartialEq)]
pub(super) struct CodeProps {
    pub script: Script,
    pub marks: Rc<Vec<Mark>>,
    pub node: NodeRef,
    pub wants_focus: bool,
    pub complete: Complete,
}

/// How far the textarea is scrolled.
#[derive(Clone, Copy, Default, PartialEq)]
struct Scroll {
    /// The lines above the first one in sight.
    lines: usize,
    /// The hidden part of that line, and the hidden width, in pixels.
    top: f64,
    left: i32,
}

#[derive(Clone)]
struct Typing {
    node: NodeRef,
    complete: Complete,
    /// `None` during a change, because an edit by the page sends an input event of its own.
    offers: Rc<RefCell<Option<Offers>>>,
    /// After Escape, Tab moves the focus, so that the editor is not a keyboard trap.
    is_leaving: Rc<Cell<bool>>,
    update: UseForceUpdateHandle,
}

impl Typing {
    /// Works on the field, then stores its text and caret.
    fn change(&self, work: &dyn Fn(&mut Offers, &mut Field)) {
        let Some(mut field) = Field::read(&self.node) else { return };
        let Some(mut offers) = self.offers.take() else { return };
        work(&mut offers, &mut field);
        self.offers.replace(Some(offers));
        if scripts::store().read(|scripts| *scripts.shown().text != field.text) {
            scripts::change(|scripts| {
                let script = scripts.shown_mut();
                script.undo.record(&script.text, &field.text);
                (script.text, script.is_edited) = (field.text.as_str().into(), true);
            });
        }
        scripts::store().write(|scripts| scripts.shown_mut().caret = field.caret());
        self.update.force_update();
    }

    fn on<T: 'static>(&self, work: fn(&Typing, &mut Offers, &mut Field, &T)) -> Callback<T> {
        let typing = self.clone();
        Callback::from(move |value| typing.change(&|offers, field| work(&typing, offers, field, &value)))
    }

    /// Returns whether the key was used.
    fn on_key(&self, offers: &mut Offers, field: &mut Field, event: &KeyboardEvent) -> bool {
        let (key, has_control) = (event.key(), event.ctrl_key() || event.meta_key());
        let is_leaving = self.is_leaving.replace(key == "Shift" && self.is_leaving.get());
        let before = &field.text[line_start(&field.text, field.selection.start)..field.selection.start];
        let is_after_word = before.ends_with(|c: char| !c.is_whitespace());
        match key.as_str() {
            " " if event.ctrl_key() => offers.open(field, &self.complete),
            "z" | "Z" if has_control && !event.alt_key() => undo(offers, field, !event.shift_key()),
            "y" | "Y" if event.ctrl_key() && !event.alt_key() => undo(offers, field, false),
            // AltGr, with which many keyboards write a brace, may count as Ctrl and Alt.
            _ if has_control && !event.alt_key() => return false,
            _ if offers.on_key(&key, field) => (),
            "Escape" => self.is_leaving.set(true),
            "Tab" if is_leaving => return false,
            "Tab" if event.shift_key() || !field.selection.is_empty() => {
                shift_indent(field, !event.shift_key())
            }
            "Tab" if is_after_word => offers.open(field, &self.complete),
            "Tab" => field.edit(Edit { range: field.selection.clone(), text: INDENT.into() }),
            "Enter" => field.break_line(),
            "}" | ")" => return field.outdent_closing_bracket(&key),
            _ => return false,
        }
        true
    }
}

fn undo(offers: &mut Offers, field: &mut Field, is_back: bool) {
    offers.close();
    scripts::change(|scripts| {
        let script = scripts.shown_mut();
        if let Some(text) = script.undo.step(is_back, &script.text) {
            (script.text, script.is_edited) = (text, true);
        }
    });
    let text = scripts::store().read(|scripts| scripts.shown().text.clone());
    if *text != field.text {
        field.edit(difference(&field.text, &text));
    }
}

/// The lines stay selected, and a caret stays at its letter.
fn shift_indent(field: &mut Field, is_right: bool) {
    let edit = indent::shift(&field.text, &field.selection, is_right);
    let (start, end) = (edit.range.start, edit.range.start + edit.text.len());
    let caret = (field.caret() + edit.text.len()).saturating_sub(edit.range.len()).max(start);
    let selection = if field.selection.is_empty() { caret..caret } else { start..end };
    if field.text[edit.range.clone()] != edit.text {
        field.edit(edit);
        field.select(selection);
    }
}

#[component]
pub(super) fn Code(CodeProps { script, marks, node, wants_focus, complete }: &CodeProps) -> Html {
    let typing = Typing {
        node: node.clone(),
        complete: complete.clone(),
        offers: use_mut_ref(|| Some(Offers::default())),
        is_leaving: use_memo((), |()| Cell::new(false)),
        update: use_force_update(),
    };
    let (root, scroll) = (use_node_ref(), use_state_eq(Scroll::default));
    let (_, height) = use_size(&root);
    let tokens = use_memo(script.text.clone(), |text| highlight::tokens(text));
    // The textarea owns the text from now on. Setting it again would move the caret.
    let is_filled = use_memo((), |()| Cell::new(false));
    use_whenever(!is_filled.get() || *wants_focus, (node.clone(), is_filled), show_caret);
    let offers = typing.offers.borrow().clone().unwrap_or_default();
    let active = offers.active(OFFERS_ID);
    use_effect_with(active.clone(), |active| active.iter().for_each(|id| dom::scroll_into_row(id)));

    let position = |at: usize| line_and_column(script.text.get(..at).unwrap_or_default());
    let (line, column) = position(offers.start().unwrap_or(script.caret));
    let row = line.saturating_sub(scroll.lines);
    let digits = script.text.split('\n').count().to_string().len().max(2);
    let variables = [
        ("--top", scroll.top),
        ("--left", scroll.left.into()),
        ("--digits", digits as f64),
        ("--row", row as f64),
        ("--column", column as f64),
    ];
    use_whenever(true, (root.clone(), variables), |(root, variables)| {
        variables.iter().for_each(|(name, value)| dom::set_style(root, name, &value.to_string()));
    });
    let in_sight = scroll.lines..scroll.lines + (height / LEAST_LINE_HEIGHT) as usize + 2;
    let (numbers, rows) = paint::rows(&script.text, &tokens, marks, in_sight, line);
    let onscroll =
        Callback::from(move |event: Event| scroll.set(measure_scroll(&event.target_unchecked_into())));
    let onkeydown = typing.on(|typing, offers, field, event: &KeyboardEvent| {
        if claim_key(event) && typing.on_key(offers, field, event) {
            event.prevent_default();
        }
    });
    let oninput = typing.on(|typing, offers, field, _: &InputEvent| offers.narrow(field, &typing.complete));
    let onpick = typing.on(|_, offers, field, number: &usize| offers.accept(*number, field));
    html! {
        <div ref={root} class={classes!("code", (row as u32 * LEAST_LINE_HEIGHT * 3 > height).then_some("is-low"))}>
            <div class="code-numbers" aria-hidden="true"><div>{ numbers }</div></div>
            <div class="code-rows" aria-hidden="true"><div>{ rows }</div></div>
            <textarea id="editor-text" ref={node} aria-label={format!("Script {}", script.name)} aria-describedby={KEYS_ID} wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off"
                aria-autocomplete="list" aria-controls={active.as_ref().map(|_| OFFERS_ID)} aria-activedescendant={active}
                {onscroll} {onkeydown} {oninput} onkeyup={typing.on(|_, _, _, _| ())} onclick={typing.on(|_, offers, _, _| offers.close())} />
            { offers.html(OFFERS_ID, &onpick) }
            <p class="unseen" role="status">{ offers.spoken() }</p>
        </div>
    }
}

fn show_caret((node, is_filled): &(NodeRef, Rc<Cell<bool>>)) {
    let Some(mut field) = Field::read(node) else { return };
    let (script, wants_focus) =
        scripts::store().write(|it| (it.shown().clone(), std::mem::take(&mut it.wants_focus)));
    if !is_filled.replace(true) {
        field.set(&script.text);
    }
    field.select(script.caret..script.caret);
    // The button at the prompt leads here, but cannot ask for the focus: it comes before this code does.
    let is_led_here =
        matches!(gloo::utils::document().query_selector(".console-tools > button:focus"), Ok(Some(_)));
    if wants_focus || is_led_here {
        dom::focus(node);
    }
    let (line, _) = line_and_column(script.text.get(..script.caret).unwrap_or_default());
    let above =
        (line - 1) as f64 * line_height(&field.element) - f64::from(field.element.client_height()) / 3.0;
    field.element.set_scroll_top(above as i32);
    field.element.set_scroll_left(0);
}

/// Exact once the text is higher than the textarea, whatever the font and the zoom. Until then nothing scrolls.
fn line_height(textarea: &Element) -> f64 {
    let lines = scripts::store().read(|scripts| scripts.shown().text.split('\n').count());
    f64::from(textarea.scroll_height().max(1)) / lines as f64
}

fn measure_scroll(textarea: &Element) -> Scroll {
    let (top, height) = (f64::from(textarea.scroll_top()), line_height(textarea));
    let lines = (top / height) as usize;
    Scroll { lines, top: top - lines as f64 * height, left: textarea.scroll_left() }
}
