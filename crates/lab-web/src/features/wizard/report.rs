//! The validation report. What needs attention comes first.

use lab_text::counted;
use lab_world::state::{Finding, Outcome};
use yew::prelude::*;

use crate::widget::status::{Mark, status};

const OUTCOMES: [(Outcome, Mark, &str); 4] = [
    (Outcome::Failed, Mark::Bad, "failed"),
    (Outcome::Warning, Mark::Warn, "warning"),
    (Outcome::Canceled, Mark::Off, "not run"),
    (Outcome::Success, Mark::Ok, "passed"),
];

fn count(findings: &[Finding], outcome: Outcome) -> usize {
    findings.iter().filter(|finding| finding.outcome == outcome).count()
}

fn summarise_findings(findings: &[Finding]) -> String {
    let not_run = count(findings, Outcome::Canceled);
    match (count(findings, Outcome::Failed), count(findings, Outcome::Warning)) {
        (0, _) if not_run > 0 => format!("No test failed, but {} could not run.", counted(not_run, "test")),
        (0, 0) => format!("All {} tests passed. The hosts are ready for a cluster.", findings.len()),
        (0, warned) => format!(
            "No test failed. {}: the cluster is supported, but you can improve it.",
            counted(warned, "warning")
        ),
        (failed, _) => {
            format!("{} failed. Microsoft does not support such a cluster.", counted(failed, "test"))
        }
    }
}

pub(super) fn report_html(findings: &[Finding]) -> Html {
    let rows = OUTCOMES.into_iter().flat_map(|(outcome, mark, word)| {
        findings.iter().filter(move |finding| finding.outcome == outcome).map(move |finding| {
            html! {
                <tr>
                    <th scope="row">{ finding.test }<p class="quiet small">{ finding.lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join(" ") }</p></th>
                    <td>{ status(mark, word) }</td>
                </tr>
            }
        })
    });
    html! {
        <>
            <p role="status"><strong>{ summarise_findings(findings) }</strong></p>
            <div class="wizard-report" tabindex="0" role="group" aria-label="Report">
                <table class="table">
                    <caption class="unseen">{ "Validation report" }</caption>
                    <thead><tr><th scope="col">{ "Test and findings" }</th><th scope="col">{ "Result" }</th></tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
        </>
    }
}
