//! The list of what a cluster still needs.

use lab_workbench::needs::{Finding, Need};
use yew::prelude::*;

use super::demonstration::FINISHED;
use super::overlay;
use super::tiles::Painter;
use crate::widget::status::{Mark, dot};

/// A need shows this many findings, and counts the rest.
const MOST_FINDINGS: usize = 2;

impl Painter<'_> {
    /// The first need that is not met.
    pub(super) fn next_need(&self) -> Option<&Need> {
        self.view.needs.iter().find(|need| need.mark != Mark::Ok)
    }

    pub(super) fn needs(&self) -> Html {
        // Without a report, the row under the picture says it.
        let is_ready = self.view.offers_help && self.next_need().is_none() && self.report().is_some();
        html! {
            <section aria-labelledby="bench-needs">
                <h2 id="bench-needs">{ "Ready for a cluster?" }</h2>
                <p class="quiet small">{ if is_ready { FINISHED } else { "Validation runs as you build." } }</p>
                <ol class="needs">{ for self.view.needs.iter().map(|need| self.need(need)) }</ol>
            </section>
        }
    }

    fn need(&self, need: &Need) -> Html {
        let is_next = self.next_need().is_some_and(|next| next.title == need.title);
        let shown: Vec<&Finding> =
            need.findings.iter().filter(|it| is_next || it.mark != Mark::Off).collect();
        let fix =
            need.findings.iter().find_map(|it| it.fix.as_ref()).filter(|_| is_next && self.view.offers_help);
        let state = match need.mark {
            Mark::Ok => ": done",
            Mark::Off => ": to do",
            Mark::Bad => ": failed",
            Mark::Warn | Mark::Moving => ": warning",
        };
        html! {
            <li class={need.mark.class()} aria-current={is_next.then_some("step")}>
                <p>{ dot(need.mark) }{ need.title }<span class="unseen">{ state }</span></p>
                { for shown.iter().take(MOST_FINDINGS).map(|finding| self.finding(finding)) }
                if shown.len() > MOST_FINDINGS { <p class="finding">{ format!("and {} more", shown.len() - MOST_FINDINGS) }</p> }
                if let Some(fix) = fix { <p class="finding next"><b>{ "Next: " }</b>{ &fix.label }</p> }
            </li>
        }
    }

    /// A click opens the menu of its part.
    fn finding(&self, finding: &Finding) -> Html {
        let class = classes!("finding", finding.mark.class());
        let Some(&part) = finding.parts.first() else { return html! { <p {class}>{ &finding.text }</p> } };
        let onclick = self.bench.callback(move |bench, _| {
            overlay::reveal(part);
            bench.click(part);
        });
        html! { <button type="button" {class} {onclick}>{ &finding.text }</button> }
    }
}
