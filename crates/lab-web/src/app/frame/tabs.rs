//! Tabs over a panel, with arrow keys.

use yew::prelude::*;

use crate::platform::dom;
use crate::state::panels::{CHARTS, Tab};
use crate::widget::icon::icon;

/// A row of tabs and the open panel.
#[derive(Clone, PartialEq)]
pub(crate) struct Tabs {
    /// The accessible name of the row.
    pub label: AttrValue,
    pub tabs: Vec<Tab>,
    /// The tabs of the open view, if it has several panels. They get a second row.
    pub group: Vec<Tab>,
    /// The name of the open panel.
    pub open: AttrValue,
    pub onopen: Callback<&'static str>,
    /// Controls at the end of the row.
    pub tools: Option<Html>,
    pub panel: Html,
}

impl Tabs {
    pub(crate) fn html(&self) -> Html {
        // A view of several panels is a tab with the name of one of them.
        let id_of_view =
            |tab: &Tab| if tab.title == CHARTS { "tab-charts".to_owned() } else { id_of_panel(tab) };
        html! {
            <>
                <div class="tab-row">
                    { self.row(self.label.clone(), &self.tabs, id_of_view) }
                    if let Some(tools) = &self.tools { <div class="tab-tools">{ tools.clone() }</div> }
                </div>
                <>
                    if !self.group.is_empty() {
                        <div class="tab-row is-second">{ self.row(CHARTS.into(), &self.group, id_of_panel) }</div>
                    }
                </>
                <div class="panel" role="tabpanel" id={format!("panel-{}", self.open)} aria-labelledby={format!("tab-{}", self.open)}>
                    { self.panel.clone() }
                </div>
            </>
        }
    }

    /// Draws tabs as the ARIA practices describe: one tab stop, arrows move and open.
    fn row(&self, label: AttrValue, tabs: &[Tab], id: fn(&Tab) -> String) -> Html {
        let count = tabs.len();
        let tab = |(i, tab): (usize, &Tab)| {
            let (is_open, name) = (self.open == tab.name, tab.name);
            let onclick = self.onopen.reform(move |_: MouseEvent| name);
            let onkeydown = {
                let (onopen, tabs) = (self.onopen.clone(), tabs.to_vec());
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
                    dom::focus_id(&id(&tabs[goal]));
                })
            };
            html! {
                <button key={tab.title} type="button" role="tab" id={id(tab)} class="tab" aria-selected={is_open.to_string()}
                    aria-controls={format!("panel-{name}")} tabindex={if is_open { "0" } else { "-1" }} {onclick} {onkeydown}>
                    { icon(tab.icon) }{ tab.title }
                </button>
            }
        };
        html! { <div role="tablist" class="tabs" aria-label={label}>{ for tabs.iter().enumerate().map(tab) }</div> }
    }
}

fn id_of_panel(tab: &Tab) -> String {
    format!("tab-{}", tab.name)
}
