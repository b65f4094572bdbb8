//! The button that tests a trainer's lessons in every variant, and its verdict.

use std::rc::Rc;

use lab_lessons::{Lesson, selftest};
use lab_workshop::draft::in_form;
use yew::prelude::*;

use super::batch::run_batch;
use crate::widget::button::Button;
use crate::widget::form::outcome;

#[derive(PartialEq, Properties)]
pub(super) struct SelfTestProps {
    pub(super) label: AttrValue,
    pub(super) lessons: Vec<Rc<Lesson>>,
    /// Whether the author sees the form, and not the file.
    #[prop_or_default]
    pub(super) has_form: bool,
    /// Stands before the button.
    pub(super) children: Html,
}

#[component]
pub(super) fn SelfTest(SelfTestProps { label, lessons, has_form, children }: &SelfTestProps) -> Html {
    let tested = use_state(|| Ok(String::new()));
    use_effect_with((lessons.clone(), tested.setter()), |(_, tested)| tested.set(Ok(String::new())));
    let ontest =
        use_callback((lessons.clone(), *has_form, tested.setter()), |(), (lessons, has_form, set_status)| {
            run_self_test(lessons, *has_form, set_status.clone())
        });
    html! {
        <>
            <div class="lesson-tools">{ children.clone() }{ Button::text(label.clone(), ontest).html() }</div>
            { outcome(&tested) }
        </>
    }
}

fn run_self_test(lessons: &[Rc<Lesson>], has_form: bool, set_status: UseStateSetter<Result<String, String>>) {
    let all: Vec<_> =
        lessons.iter().flat_map(|it| (1..=it.variants).map(|variant| (it.clone(), variant))).collect();
    let (count, are_several) = (all.len() as u32, lessons.len() > 1);
    let step = move |warnings: &mut Vec<String>, at| {
        let (lesson, variant) = &all[at as usize];
        let mut gaps = Vec::new();
        let tested = selftest::test_with_warnings(lesson, *variant, &mut gaps);
        for gap in gaps {
            let warning = match (has_form, are_several) {
                (true, _) => in_form(&gap),
                (false, true) => format!("{}: {gap}", lesson.title),
                (false, false) => gap.to_string(),
            };
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
        tested.map(drop).map_err(|error| match lab_workshop::draft::advice(&error) {
            Some(advice) if has_form => advice,
            None if has_form => in_form(&error),
            _ if are_several => format!("{}: {}", lesson.title, error.in_variant(lesson, *variant)),
            _ => error.in_variant(lesson, *variant).to_string(),
        })
    };
    run_batch("Testing the variants", count, Vec::new(), step, move |end| {
        set_status.set(end.map(|warnings| {
            let passed = "In every variant, doing nothing fails and the solution passes.".to_owned();
            warnings.iter().fold(passed, |text, it| format!("{text} Warning: {it}"))
        }));
    });
}
