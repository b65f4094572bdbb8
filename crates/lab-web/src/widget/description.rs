//! The description of a picture, which only a screen reader shows.

use lab_charts::{Description, Section};
use yew::prelude::*;

pub(crate) fn description(title: &'static str, description: &Description) -> Html {
    html! {
        <div class="unseen description">
            <h2>{ title }</h2>
            { for description.sections().map(|section| html! { <SectionView section={section.clone()} /> }) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct SectionProps {
    section: Section,
}

/// A component, so that only the sections that have changed are rendered again.
#[component]
fn SectionView(SectionProps { section: Section { heading, sentences, table } }: &SectionProps) -> Html {
    let row = |cells: &Vec<String>| {
        html! { <tr><th scope="row">{ &cells[0] }</th>{ for cells[1..].iter().map(|it| html! { <td>{ it }</td> }) }</tr> }
    };
    html! {
        <>
            if !heading.is_empty() { <h3>{ heading }</h3> }
            if table.rows.is_empty() {
                <ul>{ for sentences.iter().map(|it| html! { <li>{ it }</li> }) }</ul>
            } else {
                <table aria-label={heading.clone()}>
                    <tr>{ for table.header.iter().map(|it| html! { <th scope="col">{ it }</th> }) }</tr>
                    { for table.rows.iter().map(row) }
                </table>
            }
        </>
    }
}
