//! Objects as rows and columns, and the grid that shows them.

use super::{INPUT, settled_input};
use crate::cmdlet::prelude::*;
use crate::files::Offer;
use crate::format::default_view;
use crate::json::fields;
use crate::meter::Meter;
use crate::ops::format::formatted;
use crate::value::short_text;

pub(super) struct Table {
    pub(super) columns: Vec<String>,
    pub(super) rows: Vec<Vec<Value>>,
}

impl Table {
    /// Unless columns are given, the first object decides them.
    pub(super) fn of(
        items: &[Value],
        columns: Option<Vec<String>>,
        meter: &mut Meter,
    ) -> Result<Table, ErrorRecord> {
        let mut items = items.iter().filter(|it| !it.is_null()).peekable();
        let columns = match (columns, items.peek()) {
            (None, Some(first)) => fields(first, meter)?.into_iter().map(|(name, _)| name).collect(),
            (given, _) => given.unwrap_or_default(),
        };
        let (mut rows, width) = (Vec::new(), columns.len() as u64);
        for each in items {
            // Each name is searched for among the properties.
            meter.charge(1 + width + width * width / 64)?;
            rows.push(columns.iter().map(|name| each.member(name)).collect());
        }
        Ok(Table { columns, rows })
    }
}

/// What `ToString()` gives, so an array is only the name of its type.
pub(super) fn cell_text(value: &Value) -> String {
    match value {
        Value::Date(_) => formatted(value, "M/d/yyyy h:mm:ss tt").unwrap_or_default(),
        Value::List(list) if list.borrow().is_wrapped => value.to_string(),
        other => short_text(other),
    }
}

pub(super) const OUT_GRIDVIEW: Cmdlet<Run> = Cmdlet {
    name: "Out-GridView",
    aliases: &["ogv"],
    synopsis: "Shows objects as a table, and offers them as a grid.",
    notes: &[
        "With -PassThru or -OutputMode, the console prints the table and asks for rows. Identify each row by its first column or its position, as in WEB1, #3. Enter * for all rows, or an empty line for none.",
    ],
    signature: &[
        INPUT,
        Param::new("Title", Kind::Text, "The title of the grid."),
        Param::new("PassThru", Kind::Switch, "Asks which rows to pass on."),
        Param::new(
            "OutputMode",
            Kind::Choice(&["None", "Single", "Multiple"]),
            "How many rows can be picked. Multiple is like -PassThru.",
        ),
        Param::new("Wait", Kind::Switch, "Ignored. The script always continues."),
    ],
    input: Input::All,
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Id = 1 } | Out-GridView",
        output: "Name Id\n---- --\nN1    1",
    }],
    run: Run::Waits(|run| Box::pin(grid(run))),
    ..BUILT_IN
};

async fn grid(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let mut items = super::unrolled(&settled_input(run).await?, run.meter())?;
    items.retain(|it| !it.is_null());
    if items.is_empty() {
        return Ok(());
    }
    let Table { columns, rows } = as_shown(&items, run.meter())?;
    let mut cell = |value: &Value| {
        let text = if matches!(value, Value::List(_)) { value.to_string() } else { cell_text(value) };
        run.meter().text(text.len()).map(|()| text)
    };
    let rows: Vec<Vec<String>> =
        rows.iter().map(|row| row.iter().map(&mut cell).collect()).collect::<Result<_, ErrorRecord>>()?;
    let title = run.text("Title").unwrap_or("Out-GridView").to_string();
    let names: Vec<_> = rows.iter().map(|row| row.first().cloned().unwrap_or_default()).collect();
    run.files().offer_grid(Offer::Grid { title: title.clone(), columns, rows });
    items.iter().for_each(|each| run.show(each.clone()));
    if run.flag("PassThru") || run.text("OutputMode").is_some_and(|mode| !same_name(mode, "None")) {
        if let Some(picked) = ask_for_rows(run, &title, &names).await? {
            if let [map @ Value::Map(_)] = &items[..] {
                items = default_view::parts(map).unwrap_or_default();
            }
            items =
                items.into_iter().zip(picked).filter_map(|(it, is_picked)| is_picked.then_some(it)).collect();
        } else {
            run.gap("No rows were picked, because there was no answer.", "All of them are passed on.");
        }
        items.into_iter().for_each(|each| run.emit(each));
    }
    Ok(())
}

/// For each row, whether the user picks it; `None` without an answer. `names` is the first column.
async fn ask_for_rows(
    run: &mut Invocation<'_>,
    title: &str,
    names: &[String],
) -> Result<Option<Vec<bool>>, Stop> {
    let is_single = run.text("OutputMode").is_some_and(|mode| same_name(mode, "Single"));
    let what = if is_single { "one row" } else { "rows, with commas," };
    let prompt = format!("{title} ({what} by first column or #1 to #{}; Enter for none): ", names.len());
    while run.machine.state.has_prompts {
        run.flush_messages().await?;
        let Some(answer) = run.ask(&prompt, false).await else { break };
        run.charge(names.len().saturating_mul(answer.split(',').count()))?;
        match picked_rows(&answer, names) {
            Some(rows) if !is_single || rows.iter().filter(|it| **it).count() <= 1 => return Ok(Some(rows)),
            Some(_) => run.host("Only one row can be picked."),
            None => run.host("There is no such row."),
        }
    }
    Ok(None)
}

/// `None` if a word means no row. What the first column shows goes before the place of a row.
fn picked_rows(answer: &str, names: &[String]) -> Option<Vec<bool>> {
    let mut picked = vec![false; names.len()];
    for word in answer.split(',').map(str::trim).filter(|word| !word.is_empty()) {
        let fits = |name: &String| word == "*" || same_name(name, word);
        if names.iter().any(fits) {
            picked.iter_mut().zip(names).for_each(|(is_picked, name)| *is_picked |= fits(name));
        } else {
            *picked.get_mut(word.trim_start_matches('#').parse::<usize>().ok()?.checked_sub(1)?)? = true;
        }
    }
    Some(picked)
}

/// The columns that the console would show.
fn as_shown(items: &[Value], meter: &mut Meter) -> Result<Table, ErrorRecord> {
    match items {
        [Value::Object(first), ..] => {
            let view = first.borrow().view.filter(|view| !view.columns.is_empty());
            let Some(view) = view else { return Table::of(items, None, meter) };
            meter.charge(items.len() as u64 * view.columns.len() as u64)?;
            let rows = items
                .iter()
                .map(|each| view.columns.iter().map(|column| column.of(each)).collect())
                .collect();
            Ok(Table { columns: view.columns.iter().map(|column| column.title.into()).collect(), rows })
        }
        [map @ Value::Map(_)] => {
            let rows =
                fields(map, meter)?.into_iter().map(|(name, value)| vec![name.into(), value]).collect();
            Ok(Table { columns: vec!["Name".into(), "Value".into()], rows })
        }
        _ => Ok(Table {
            columns: vec!["Value".into()],
            rows: items.iter().map(|each| vec![each.clone()]).collect(),
        }),
    }
}
