//! Tabs over a panel, with arrow keys.

use yew::prelude::*;

use crate::platform::dom;
use crate::state::panels::Tab;
use crate::widget::icon::icon;

/// A row of tabs and the open panel.
#[derive(Clone, PartialEq)]
pub(crate) struct Tabs {
    /// The accessible name of the row.
    pub label: AttrValue,
    pub tabs: Vec<Tab>,
    /// Name of the open one.
    pub open: AttrValue,
    pub onopen: Callback<&'static str>,
    /// Controls at the end of the row.
    pub tools: Option<Html>,
    pub panel: Html,
}

impl Tabs {
    /// Draws the tabs as the ARIA practices describe: one tab stop, arrows move and open.
    pub(crate) fn html(&self) -> Html {
        let count = self.tabs.len();
        let tab = |(i, tab): (usize, &Tab)| {
            let is_open = self.open == tab.name;
            let onclick = {
                let (onopen, name) = (self.onopen.clone(), tab.name);
                Callback::from(move |_: MouseEvent| onopen.emit(name))
            };
            let onkeydown = {
                let (onopen, tabs) = (self.onopen.clone(), self.tabs.clone());
                Callback::from(move |event: KeyboardEvent| {
                    let goal = match event.key().as_str() {
                        "ArrowRight" => (i + 1) % count,
                        "ArrowLeft" => (i + count - 1) % count,
                        "Home" => 0,
                        "End" => count - 1,
                        _ => return,
                    };
                    event.prevent_default();
                    onopen.emit(tabs[goal].name);
                    dom::focus_id(&format!("tab-{}", tabs[goal].name));
                })
            };
            html! {
                <button key={tab.name} type="button" role="tab" id={format!("tab-{}", tab.name)} class="tab" aria-selected={is_open.to_string()}
                    aria-controls={format!("panel-{}", tab.name)} tabindex={if is_open { "0" } else { "-1" }} {onclick} {onkeydown}>
                    { icon(tab.icon) }{ tab.title }
                </button>
            }
        };
        html! {
            <>
                <div class="tab-row">
                    <div role="tablist" class="tabs" aria-label={&self.label}>{ for self.tabs.iter().enumerate().map(tab) }</div>
                    if let Some(tools) = &self.tools { <div class="tab-tools">{ tools.clone() }</div> }
                </div>
                <div class="panel" role="tabpanel" id={format!("panel-{}", self.open)} aria-labelledby={format!("tab-{}", self.open)}>
                    { self.panel.clone() }
                </div>
            </>
        }
    }
}
