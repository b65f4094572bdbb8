//! The three proofs. Each runs on copies of the lab, and a failure can be repeated in the lab itself.

use lab_view::proof::{Failure, Proof, Proving, Verdict};
use yew::prelude::*;

use super::bench::{Bench, ReportKind};
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::lab::CommandMark;
use crate::widget::button::Button;
use crate::widget::status::{Mark, dot};

#[derive(Properties, PartialEq)]
pub(super) struct ProofsProps {
    pub bench: Bench,
    /// A verdict holds until the next command.
    pub mark: CommandMark,
}

#[component]
pub(super) fn Proofs(ProofsProps { bench, mark }: &ProofsProps) -> Html {
    html! {
        <section aria-labelledby="bench-proofs">
            <h2 id="bench-proofs">{ "Test the cluster" }</h2>
            <ul class="proofs">
                { for Proof::ALL.map(|proof| html! { <ProofRow bench={bench.clone()} mark={*mark} {proof} /> }) }
            </ul>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ProofRowProps {
    bench: Bench,
    mark: CommandMark,
    proof: Proof,
}

#[component]
fn ProofRow(ProofRowProps { bench, mark, proof }: &ProofRowProps) -> Html {
    let last = use_state(|| None::<(CommandMark, Verdict)>);
    // The same verdict is spoken again.
    let runs = use_mut_ref(|| 0_u32);
    let onclick = {
        let (proof, last, runs) = (*proof, last.setter(), runs.clone());
        bench.callback(move |bench, _| {
            let (mark, last) = (bench.mark(), last.clone());
            runs.replace_with(|runs| *runs + 1);
            let proving = bench.lab.read(|lab| Proving::new(&lab.session, proof));
            let onverdict = Callback::from(move |verdict| last.set(Some((mark, verdict))));
            job::start(Box::new(ProofJob { proof, proving, verdict: None, onverdict }));
        })
    };
    let verdict = last.as_ref().filter(|(then, _)| then == mark).map(|(_, verdict)| verdict);
    let state = verdict.map_or(Mark::Off, |it| if it.has_passed { Mark::Ok } else { Mark::Bad });
    let watch = verdict.and_then(|it| it.failure.clone()).map(|failure| {
        Button::text("Watch it fail", bench.callback(move |bench, ()| replay_failure(bench, &failure))).html()
    });
    html! {
        <li class={state.class()}>
            <button type="button" class="button" {onclick}>{ dot(state) }{ proof.title() }</button>
            <p class="finding" role="status">if let Some(it) = verdict { <span key={*runs.borrow()}>{ &it.sentence }</span> }</p>
            { for watch }
        </li>
    }
}

/// One Undo takes the failure back.
fn replay_failure(bench: &Bench, failure: &Failure) {
    let result = bench.lab.write(|lab| {
        let first = lab.session.played();
        let result = failure.commands.iter().try_for_each(|command| lab.submit(command.clone()));
        lab.as_one_step(first);
        lab.is_running |= result.is_ok();
        result
    });
    match result {
        Ok(()) => bench.ui.write(|ui| {
            ui.selected = Some(failure.part.key().into());
            ui.open("datacenter");
        }),
        Err(reason) => {
            bench.say(ReportKind::Refused, format!("{} {}", reason.fact, reason.remedy), Vec::new())
        }
    }
}

struct ProofJob {
    proof: Proof,
    proving: Proving,
    verdict: Option<Verdict>,
    onverdict: Callback<Verdict>,
}

impl Job for ProofJob {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        while !slice.is_over() {
            self.verdict = self.proving.step();
            if self.verdict.is_some() {
                return None;
            }
        }
        let (done, all) = self.proving.progress();
        Some((self.proof.title(), (done * 1_000 / all.max(1)) as u32))
    }

    fn finish(self: Box<Self>) {
        self.verdict.into_iter().for_each(|verdict| self.onverdict.emit(verdict));
    }
}
