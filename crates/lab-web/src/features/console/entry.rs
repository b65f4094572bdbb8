//! The input of the console and its keys.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::field::Field;
use super::history::{self, HistoryCursor};
use super::offers::Offers;
use super::view::{ConsoleViewProps, is_selecting};
use crate::platform::dom;
use crate::state::console::Question;

pub(super) const INPUT_ID: &str = "console-input";
const OFFERS_ID: &str = "console-offers";
const INCOMPLETE: &str = "The command is not complete. Ctrl+Enter runs it anyway.";
/// The style sheet allows fewer in a low window.
const MAX_ROWS: usize = 24;

#[derive(Clone, Default)]
struct Draft {
    text: String,
    recall: HistoryCursor,
    offers: Offers,
    /// Enter has begun a line instead of running the text.
    is_incomplete: bool,
}

/// The input and its draft, kept in step without waiting for a render.
#[derive(Clone)]
struct Input {
    props: ConsoleViewProps,
    node: NodeRef,
    /// `None` during a change, because an edit by the page sends an input event of its own.
    draft: Rc<RefCell<Option<Draft>>>,
    update: UseForceUpdateHandle,
}

impl Input {
    /// Changes the draft, after taking in what has been typed.
    fn change(&self, work: &mut dyn FnMut(&mut Draft, &mut Field)) {
        let Some(mut field) = Field::read(&self.node) else { return };
        let Some(mut draft) = self.draft.take() else { return };
        if field.text != draft.text {
            (draft.recall, draft.is_incomplete) = Default::default();
            draft.offers.narrow(&field, &self.props.complete);
        }
        work(&mut draft, &mut field);
        if field.text != draft.text {
            self.props.onedit.emit(field.text.clone());
        }
        self.draft.replace(Some(Draft { text: field.text, ..draft }));
        self.update.force_update();
    }

    fn on<T: 'static>(&self, work: fn(&mut Draft, &mut Field, &T)) -> Callback<T> {
        let input = self.clone();
        Callback::from(move |value| input.change(&mut |draft, field| work(draft, field, &value)))
    }

    fn propose(&self, text: &str) {
        self.change(&mut |draft, field| {
            if field.text != text {
                draft.replace(field, text);
            }
        });
        dom::focus(&self.node);
        self.props.onproposed.emit(());
    }

    fn on_key(&self, event: &KeyboardEvent) {
        if !claim_key(event) {
            return;
        }
        let mut line = None;
        self.change(&mut |draft, field| {
            if draft.on_key(event, field, &self.props, &mut line) {
                event.prevent_default();
            }
        });
        line.into_iter().for_each(|line| self.props.onsubmit.emit(line));
    }
}

impl Draft {
    /// Puts another text into the input. The old one goes to the history, and is returned.
    fn replace(&mut self, field: &mut Field, text: &str) -> String {
        let old = field.text.clone();
        history::add(&old);
        (self.recall, self.offers, self.is_incomplete) = Default::default();
        field.set(text);
        old
    }

    /// Returns whether the key was used. `line` gets the text to run.
    fn on_key(
        &mut self,
        event: &KeyboardEvent,
        field: &mut Field,
        props: &ConsoleViewProps,
        line: &mut Option<String>,
    ) -> bool {
        let (key, has_control) = (event.key(), event.ctrl_key() || event.meta_key());
        match key.as_str() {
            "}" | ")" => return field.outdent_closing_bracket(&key),
            _ if event.shift_key() => return false,
            _ if self.offers.on_key(&key, field) => (),
            "Enter" => {
                self.is_incomplete = !has_control && props.is_incomplete.emit(field.text.clone());
                if self.is_incomplete {
                    field.break_line();
                } else {
                    *line = Some(self.replace(field, "")).filter(|text| !text.trim().is_empty());
                }
            }
            // With an empty input, Tab moves the focus, so that the console is not a keyboard trap.
            "Tab" if !field.text.trim().is_empty() => self.offers.open(field, &props.complete),
            "Escape" => props.onescape.emit(()),
            "c" if event.ctrl_key() && field.selection.is_empty() && !is_selecting() => {
                _ = self.replace(field, "")
            }
            "ArrowUp" | "ArrowDown" => return self.recall(key == "ArrowUp", field),
            _ => return false,
        }
        true
    }

    /// The arrows leave a text at its first and last line, and a recalled one at once, until the caret is moved.
    fn recall(&mut self, is_older: bool, field: &mut Field) -> bool {
        let (before, after) = field.text.split_at(field.caret());
        let is_untouched = self.recall.is_on_entry() && after.is_empty();
        if !is_untouched && (if is_older { before } else { after }).contains('\n') {
            return false;
        }
        let Some(text) = self.recall.step(is_older, &field.text) else { return false };
        self.is_incomplete = false;
        field.set(&text);
        true
    }
}

#[component]
pub(super) fn Entry(props: &ConsoleViewProps) -> Html {
    let draft = use_mut_ref(|| Some(Draft { text: props.unsent.to_string(), ..Draft::default() }));
    let input = Input { props: props.clone(), node: use_node_ref(), draft, update: use_force_update() };
    let draft = input.draft.borrow().clone().unwrap_or_default();
    use_effect_with(props.proposal.clone().filter(|_| props.question.is_none()), {
        let input = input.clone();
        move |proposal| proposal.iter().for_each(|text| input.propose(text))
    });
    // The answer and the command take the focus from each other.
    let has_asked = use_mut_ref(|| false);
    use_effect_with(props.question.clone(), move |question| {
        if has_asked.replace(question.is_some()) || question.is_some() {
            dom::focus_id(INPUT_ID);
        }
    });
    use_effect_with(draft.offers.active(OFFERS_ID), |active| {
        active.iter().for_each(|id| dom::scroll_into_row(id))
    });
    let numbers = use_node_ref();
    let remark = draft.is_incomplete.then_some(INCOMPLETE);
    let spoken = draft.offers.spoken().unwrap_or_else(|| remark.unwrap_or_default().to_owned());
    html! {
        <>
            <p class="unseen" role="status">{ spoken }</p>
            <div class={classes!("console-entry", (draft.text.contains('\n') && props.question.is_none()).then_some("is-script"))}>
                if let Some(question) = &props.question {
                    { render_answer_input(question) }
                } else {
                    { render_command_input(&input, &draft, numbers) }
                    <div class="console-tools">
                        if let Some(remark) = remark { <p class="quiet" aria-hidden="true">{ remark }</p> }
                        { props.tools.clone() }
                    </div>
                }
            </div>
        </>
    }
}

fn render_command_input(input: &Input, draft: &Draft, numbers: NodeRef) -> Html {
    let onkeydown = {
        let input = input.clone();
        Callback::from(move |event: KeyboardEvent| input.on_key(&event))
    };
    let onscroll = {
        let numbers = numbers.clone();
        Callback::from(move |event: Event| {
            let top = event.target_unchecked_into::<Element>().scroll_top();
            numbers.cast::<Element>().inspect(|numbers| numbers.set_scroll_top(top));
        })
    };
    let (count, active) = (draft.text.split('\n').count(), draft.offers.active(OFFERS_ID));
    let listed: Vec<String> = (1..=count).map(|number| number.to_string()).collect();
    html! {
        <>
            { draft.offers.html(OFFERS_ID, &input.on(|draft, field, number| draft.offers.accept(*number, field))) }
            <label class="prompt" for={INPUT_ID}>{ &input.props.prompt }<span class="unseen">{ " command" }</span></label>
            <div class="console-field">
                <pre ref={numbers} aria-hidden="true" hidden={count == 1}>{ listed.join("\n") }</pre>
                // Browsers without `field-sizing` go by the rows (https://caniuse.com/mdn-css_properties_field-sizing).
                <textarea id={INPUT_ID} ref={input.node.clone()} rows={count.min(MAX_ROWS).to_string()} spellcheck="false" autocapitalize="off" autocomplete="off"
                    aria-autocomplete="list" aria-controls={active.as_ref().map(|_| OFFERS_ID)} aria-activedescendant={active}
                    value={draft.text.clone()} placeholder="Get-ClusterNode" onfocus={input.props.onfocus.reform(|_| ())}
                    oninput={input.on(|_, _, _| ())} onclick={input.on(|draft, _, _| draft.offers.close())} {onkeydown} {onscroll} />
            </div>
        </>
    }
}

/// An answer has a field of its own, so that it reaches neither the history nor the text that a reload restores.
fn render_answer_input(question: &Question) -> Html {
    let reply = question.reply.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if claim_key(&event) && ["Enter", "Escape"].contains(&event.key().as_str()) {
            let text = field.value();
            field.set_value("");
            event.prevent_default();
            reply.emit((event.key() == "Enter").then_some(text));
        }
    });
    html! {
        <>
            <label class="question" for={INPUT_ID}>{ question.prompt.trim().to_owned() }<span class="unseen">{ " answer" }</span></label>
            <input id={INPUT_ID} type={if question.is_secret { "password" } else { "text" }} spellcheck="false" autocapitalize="off" autocomplete="off" {onkeydown} />
            <div class="console-tools">
                <button type="button" class="button" title="Esc" onclick={question.reply.reform(|_| None)}>{ "Cancel the script" }</button>
            </div>
        </>
    }
}

/// Keeps a key from the page's shortcuts, and returns whether a field may act on it.
pub(super) fn claim_key(event: &KeyboardEvent) -> bool {
    // Ctrl+K and F2 must reach the page, as they do from every other field.
    if !(event.ctrl_key() || event.meta_key() || event.key() == "F2") {
        event.stop_propagation();
    }
    // Keys belong to the input method while it composes a word.
    !event.is_composing()
}
