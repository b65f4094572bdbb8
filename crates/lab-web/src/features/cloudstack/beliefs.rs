//! The table that compares CloudStack's records with reality, its summary, and failures to try.

use lab_kernel::{SimDuration, SimTime};
use lab_view::cloud::{Belief, beliefs};
use lab_view::text::{clock, listed, span};
use lab_world::Command;
use lab_world::cloud::CloudCommand;
use yew::prelude::*;

use super::{CardContext, table};
use crate::widget::status::{Mark, status};

/// More objects than this are counted, not named.
const MAX_NAMED: usize = 4;

fn duration_text(from: SimTime, until: SimTime) -> String {
    match until.max(from).since(from).as_millis() / 1_000 {
        seconds @ 0..120 => format!("{seconds} s"),
        seconds => span(SimDuration::from_secs(seconds)),
    }
}

impl CardContext<'_> {
    pub(super) fn beliefs(&self) -> Html {
        let (all, now) = (beliefs(self.lab.session.world()), self.lab.session.now());
        let wrong: Vec<String> =
            all.iter().filter(|it| it.agrees == Some(false)).map(|it| it.name.to_string()).collect();
        let (mark, headline, about) = match wrong.len() {
            0 => (Mark::Ok, "The cloud's records are correct", String::new()),
            count => (
                Mark::Warn,
                "The cloud has not noticed yet",
                format!(
                    "Its records are wrong about {}. ",
                    if count > MAX_NAMED { format!("{count} objects") } else { listed(wrong) }
                ),
            ),
        };
        let next = if self.cloud.is_running {
            format!("It polls its hosts again in {}.", duration_text(now, self.cloud.server.next_ping))
        } else {
            "Its management server is stopped.".to_owned()
        };
        html! {
            <section class="card cloud-beliefs">
                <h2 aria-live="polite">{ status(mark, headline) }</h2>
                <p class="sub">{ about }{ next }</p>
                if self.lab.lesson.is_none() { <div class="cloud-tools">{ for self.failures() }</div> }
                { table("Recorded and actual state", &["Name", "Believed", "Age", "True", "Agree"], all.iter().map(|it| self.row(it, now)).collect()) }
            </section>
        }
    }

    fn row(&self, belief: &Belief, now: SimTime) -> Html {
        let (mark, word) = match belief.agrees {
            Some(true) => (Mark::Ok, "Yes"),
            Some(false) => (Mark::Warn, "No"),
            None => (Mark::Off, "Unsure"),
        };
        let gap = belief.gap.map(|gap| {
            let from = clock(gap.from);
            let from = from.split('.').next().unwrap_or_default();
            let words = gap.until.map_or_else(
                || format!("since {from}"),
                |until| format!("was wrong for {} from {from}", duration_text(gap.from, until)),
            );
            html! { <>{ self.why(gap.event) }<span class="quiet small">{ words }</span></> }
        });
        html! {
            <tr class={(belief.agrees == Some(false)).then_some("is-current")}>
                <th scope="row">{ belief.name.as_str() }</th>
                <td>{ &belief.believed }</td>
                <td class="cloud-age">{ for belief.reported.map(|when| duration_text(when, now)) }</td>
                <td>{ &belief.truth }</td>
                <td><div class="cloud-verdict">{ status(mark, word) }{ for gap }</div></td>
            </tr>
        }
    }

    /// The failures hit the last host. Each button then becomes its repair.
    fn failures(&self) -> Option<Html> {
        let (world, network) = (self.lab.session.world(), self.cloud.network);
        let host = self.cloud.server.members().last()?.machine;
        let (name, net) = (world.host_name(host), &world.networks[network].name);
        let (is_hung, runs) = (self.cloud.agent(host)?.is_hung, self.cloud.is_running);
        let mend = Some(Command::MendNetwork(network)).filter(|it| self.lab.session.admit(it).is_ok());
        let all = [
            if world.runs_windows(host) {
                (format!("Cut power to {name}"), Command::CutPower(vec![host]))
            } else {
                (format!("Switch {name} on"), Command::PowerOn(vec![host]))
            },
            ("Shut down".into(), Command::ShutDown(vec![host])),
            (
                if is_hung { "Restart its agent" } else { "Hang its agent" }.into(),
                Command::Cloud(CloudCommand::HangAgent(host, !is_hung)),
            ),
            mend.map_or((format!("Cut {net}"), Command::CutNetwork { network, between: None }), |it| {
                (format!("Repair {net}"), it)
            }),
            (
                if runs { "Stop the server" } else { "Start the server" }.into(),
                Command::Cloud(CloudCommand::Run(!runs)),
            ),
        ];
        Some(all.into_iter().map(|(label, command)| self.button(label, command).html()).collect())
    }
}
