//! The table of VMs in the form: one row for each kind.

use std::num::NonZeroU32;

use lab_planner::{MAX_VM_KINDS, Priority, VmKind, parse_size, size_for_field};
use lab_units::Bytes;
use yew::prelude::*;

use super::field::{error, text_field, with_unit};
use super::model::{Origin, Plan};
use super::{edit_plan, write_state};
use crate::platform::dom;
use crate::widget::button::Button;
use crate::widget::form::{option, value};
use crate::widget::icon::Icon;

const KEY: &str = "vms";
const NEW_KIND: VmKind =
    VmKind { count: 1, memory: Bytes::gib(8), priority: Priority::Medium, processors: None };

/// A column whose values are typed.
struct Column {
    name: &'static str,
    title: &'static str,
    show: fn(&VmKind) -> String,
    /// Returns `None` for text that is not such a value.
    read: fn(VmKind, &str) -> Option<VmKind>,
    hint: &'static str,
}

const COLUMNS: [Column; 3] = [
    Column {
        name: "count",
        title: "VMs",
        show: |kind| kind.count.to_string(),
        read: |kind, text| Some(VmKind { count: parse_count(text)?, ..kind }),
        hint: "Enter the number of VMs as a whole number, such as 40.",
    },
    Column {
        name: "memory",
        title: "Memory",
        show: |kind| size_for_field(kind.memory),
        read: |kind, text| {
            Some(VmKind { memory: parse_size(&with_unit(text, &size_for_field(kind.memory), "GB"))?, ..kind })
        },
        hint: "Enter the memory of one VM as a size, such as 8 GB.",
    },
    Column {
        name: "processors",
        title: "vCPUs",
        show: |kind| kind.processors.unwrap_or(1).to_string(),
        read: |kind, text| Some(VmKind { processors: Some(parse_count(text)?), ..kind }),
        hint: "Enter the virtual processors of one VM as a whole number, such as 4.",
    },
];

fn parse_count(text: &str) -> Option<u32> {
    text.parse().ok().map(NonZeroU32::get)
}

fn kinds_of(plan: &Plan) -> &[VmKind] {
    plan.options_with(KEY).vms.as_deref().unwrap_or_default()
}

/// The planner checks the limits when it reads the new list.
fn change_kinds(plan: &mut Plan, change: impl FnOnce(&mut Vec<VmKind>)) -> Result<(), String> {
    let mut kinds = kinds_of(plan).to_vec();
    change(&mut kinds);
    plan.set_value(KEY, &kinds.iter().map(VmKind::to_string).collect::<Vec<_>>().join(","))
}

/// For a change that comes from a button or a list. Rows may move, so their drafts are dropped.
fn commit_kinds(change: impl FnOnce(&mut Vec<VmKind>)) {
    edit_plan(|plan| {
        plan.remove_drafts(|draft| draft.field.starts_with(KEY));
        plan.commit(KEY, "", |plan| change_kinds(plan, change));
    });
}

fn field_name(index: usize, column: &Column) -> String {
    format!("{KEY}-{}-{}", index + 1, column.name)
}

pub(super) fn view(plan: &Plan) -> Html {
    let kinds = kinds_of(plan);
    if kinds.is_empty() && !matches!(plan.origin, Origin::Form) {
        return html! {
            if plan.report.is_some() {
                <div class="plan-group">
                    <h3>{ "VMs" }</h3>
                    <p class="quiet small">{ format!("The plan uses the VMs as they are. The form can list up to {MAX_VM_KINDS} kinds of VM, if their sizes are known.") }</p>
                </div>
            }
        };
    }
    let names =
        (0..kinds.len()).flat_map(|index| COLUMNS.iter().map(move |column| field_name(index, column)));
    let onclick = |_| commit_kinds(|kinds| kinds.push(NEW_KIND));
    html! {
        <div class="plan-group">
            <table class="plan-vms">
                <caption class="unseen">{ "Kinds of VM" }</caption>
                <thead><tr>
                    { for COLUMNS.iter().map(|column| html! { <th scope="col">{ column.title }</th> }) }
                    <th scope="col">{ "Priority" }</th><td></td>
                </tr></thead>
                <tbody>{ for kinds.iter().enumerate().map(|(index, kind)| row(plan, index, kind)) }</tbody>
            </table>
            <>{ for names.map(|name| error(plan, &name)) }</>
            { error(plan, KEY) }
            <button id="plan-add-kind" type="button" class="as-link" {onclick}>{ "Add a kind of VM" }</button>
        </div>
    }
}

fn row(plan: &Plan, index: usize, kind: &VmKind) -> Html {
    let number = index + 1;
    let cell = |column: &Column| {
        let (read, hint) = (column.read, column.hint);
        let apply = move |plan: &mut Plan, text: &str| {
            let kind = kinds_of(plan).get(index).and_then(|kind| read(*kind, text)).ok_or(hint)?;
            change_kinds(plan, |kinds| kinds[index] = kind)
        };
        let label = format!("{} of kind {number}", column.title);
        html! { <td>{ text_field(plan, &field_name(index, column), &label, &(column.show)(kind), apply) }</td> }
    };
    let onchange = move |event: Event| {
        let priority = Priority::ALL.into_iter().find(|it| it.word() == value(&event)).unwrap_or_default();
        commit_kinds(|kinds| kinds.get_mut(index).into_iter().for_each(|kind| kind.priority = priority));
    };
    let onremove = Callback::from(move |()| {
        commit_kinds(|kinds| _ = (index < kinds.len() && kinds.len() > 1).then(|| kinds.remove(index)));
        write_state(|state| state.focus.set(dom::by_id("plan-add-kind")));
    });
    html! {
        <tr>
            { for COLUMNS.iter().map(cell) }
            <td>
                <select class="field" aria-label={format!("Priority of kind {number}")} {onchange}>
                    { for Priority::ALL.map(|it| option(it.word(), it.word(), it == kind.priority)) }
                </select>
            </td>
            <td>
                if kinds_of(plan).len() > 1 { { Button::icon(format!("Remove kind {number}"), Icon::Close, onremove).html() } }
            </td>
        </tr>
    }
}
