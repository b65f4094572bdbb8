//! The form that sends a request to another team. A blind Manager and On call both have it.

use lab_lessons::incident::minutes;
use lab_shell::teams::{REQUEST_TIME, TASKS, Task};
use yew::prelude::*;

use super::lab::use_lab_cached;
use crate::widget::button::Button;
use crate::widget::form::{option, value};

#[derive(Properties, PartialEq)]
pub(crate) struct AskTeamProps {
    /// Runs a line in the console.
    pub run: Callback<String>,
}

#[component]
pub(crate) fn AskTeam(AskTeamProps { run }: &AskTeamProps) -> Html {
    let (name, target) = (use_state_eq(|| TASKS[0].name), use_state_eq(String::new));
    let task = Task::named(&name).unwrap_or(&TASKS[0]);
    let offers = use_lab_cached((), |lab, ()| {
        let names =
            |task: &Task| task.targets(lab.session.world()).iter().map(|it| it.1.to_string()).collect();
        TASKS.iter().map(|task| (task.name, names(task))).collect::<Vec<(&str, Vec<String>)>>()
    });
    let targets_of = |task: &Task| offers.iter().find(|it| it.0 == task.name).map_or(&[][..], |it| &it.1);
    let targets = targets_of(task);
    let chosen = targets.iter().find(|it| **it == *target).or(targets.first()).cloned().unwrap_or_default();
    let offer = |it: &Task| option(it.name, &format!("{}: {}", it.team, it.title), it.name == task.name);
    let ontask = Callback::from(move |event: Event| {
        Task::named(&value(&event)).into_iter().for_each(|it| name.set(it.name))
    });
    let ontarget = Callback::from(move |event: Event| target.set(value(&event)));
    let line = task.line(&chosen);
    let send = Button::text(format!("Ask ({})", minutes(REQUEST_TIME)), run.reform(move |()| line.clone()));
    html! {
        <div class="ask-team">
            <select class="field" aria-label="Request" onchange={ontask}>
                { for TASKS.iter().filter(|it| !targets_of(it).is_empty()).map(offer) }
            </select>
            if task.needs_target() {
                <select class="field" aria-label="Subject of the request" onchange={ontarget}>
                    { for targets.iter().map(|it| option(it, it, *it == chosen)) }
                </select>
            }
            { Button { once: true, ..send }.html() }
        </div>
    }
}
