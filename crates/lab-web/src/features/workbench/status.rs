//! The row under the picture: what the last gesture did, its commands, and Show me.

use yew::prelude::*;

use super::bench::ReportKind;
use super::demonstration;
use super::tiles::Painter;
use crate::widget::button::{Button, Weight};
use crate::widget::command::command_text;
use crate::widget::status::{Mark, dot};

impl Painter<'_> {
    pub(super) fn status(&self, story: &Html) -> Html {
        let report = self.report();
        let (mark, sentence) = match report {
            Some(it) if it.kind == ReportKind::Refused => (Some(Mark::Bad), it.sentence.as_str()),
            Some(it) => (None, it.sentence.as_str()),
            None => (None, self.advice()),
        };
        let is_started = report.is_some_and(|it| it.kind == ReportKind::Started);
        let lines = report.map(|it| it.lines.join("; ")).filter(|it| !it.is_empty());
        let watch =
            Button::text("Watch in the picture", self.bench.ui.callback(|ui, ()| ui.open("datacenter")));
        let show =
            Button::text("Show me", self.bench.callback(|bench, ()| demonstration::show_next_step(bench)));
        let question = report.and_then(|it| Some((it.pending.clone()?, it.mark))).map(|(gesture, mark)| {
            let accept = self.bench.callback(move |bench, ()| bench.perform(&gesture, mark));
            let cancel = self.bench.state.callback(|state, ()| state.report = None);
            html! { <>{ Button::text("Do it anyway", accept).html() }{ Button::text("Cancel", cancel).html() }</> }
        });
        html! {
            <section class="bench-status" aria-label="Result">
                <div>
                    <p role="status" class={is_started.then_some("unseen")}>{ for mark.map(dot) }<span key={self.state.reports}>{ sentence }</span></p>
                    if is_started { { story.clone() } }
                    if let Some(lines) = lines { <code title={lines.clone()}>{ "PS> " }{ command_text(&lines) }</code> }
                </div>
                { for question }
                if is_started { { watch.html() } }
                if self.view.offers_help { { Button { weight: Weight::Primary, class: "show-me", ..show }.html() } }
            </section>
        }
    }

    fn advice(&self) -> &str {
        match self.next_need().and_then(|need| need.findings.first()) {
            _ if !self.view.offers_help => "Drag a part onto another, or click it to see its actions.",
            Some(finding) => &finding.text,
            None => demonstration::FINISHED,
        }
    }
}
