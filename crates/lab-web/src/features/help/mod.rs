//! The help dialog: keys and glossary.

use yew::prelude::*;

use crate::state::lab::Lab;
use crate::state::shortcuts;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::glossary::{self, Term};
use crate::widget::vmware;

pub(crate) fn help(ui: &Store<UiState>, letters: bool, lab: &Lab) -> Html {
    let ui = ui.clone();
    let onchange = Callback::from(move |_: Event| ui.write_and_save(|ui| ui.letters = !ui.letters));
    html! {
        <div class="stack">
            <h3>{ "Keys" }</h3>
            <dl class="keys">
                { for shortcuts::ALL.iter().filter(|it| it.1.is_offered_in(lab)).map(|(key, _, words)| html! {
                    <><dt><kbd>{ shortcuts::key_label(key) }</kbd></dt><dd>{ *words }</dd></>
                }) }
                <dt><kbd>{ "F6" }</kbd></dt><dd>{ "Go to the next region of the page, or with Shift to the one before" }</dd>
            </dl>
            <label class="check"><input type="checkbox" checked={letters} {onchange} />{ " Use single-key shortcuts" }</label>
            <p class="quiet">{ "In the picture, the Build tab and menus, move with the arrow keys or type the start of a name, with a capital. Select with Enter. Everything shown is simulated." }</p>
            <p><a class="button" href="docs/index.html" target="_blank">{ "Open the manual" }</a></p>
            <h3>{ "Glossary" }</h3>
            { definitions(glossary::by_word()) }
            <h3>{ "If you know VMware" }</h3>
            { definitions(vmware::ALL.iter().map(|it| &it.term)) }
        </div>
    }
}

fn definitions(terms: impl Iterator<Item = &'static Term>) -> Html {
    html! {
        <dl class="glossary">{ for terms.map(|term| html! { <><dt>{ term.word }</dt><dd>{ term.definition }</dd></> }) }</dl>
    }
}
