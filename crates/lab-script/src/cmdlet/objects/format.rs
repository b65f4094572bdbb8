//! `Format-Table`, `Format-List` and `Format-Wide`.

use std::rc::Rc;

use super::out::shown_input;
use super::selector::{Selector, resolved, selectors};
use super::{INPUT, POSITIVE, PROPERTY, count, switch};
use crate::bind::binding_error;
use crate::cmdlet::prelude::*;
use crate::format::cell::{Align, SHOWN_ITEMS, cell_text};
use crate::format::default_view;
use crate::format::report::{Entry, Layout, Report};
use crate::format::table::{Heading, Overflow, Table};
use crate::ops::format::{format_text, formatted};

const GROUP_BY: Param =
    Param::new("GroupBy", Kind::Any, "Starts a new group wherever this property changes.");
const FORCE: Param = switch("Force", "Shows the properties of text and numbers, too.");

pub(super) const TABLE: Cmdlet<Run> = Cmdlet {
    name: "Format-Table",
    aliases: &["ft"],
    synopsis: "Shows objects as a table. The output is text.",
    signature: &[
        PROPERTY,
        switch("AutoSize", "Sizes the columns to fit their contents."),
        switch("HideTableHeaders", "Omits the column headings."),
        switch("Wrap", "Wraps text that is too wide for its column."),
        switch("RepeatHeader", "Has no effect: the console has no pages."),
        GROUP_BY,
        FORCE,
        INPUT,
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::ShowsDefaultView, Trait::MakesColumns, Trait::MakesReport],
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Votes = 1 } | Format-Table Votes, Name",
        output: "Votes Name\n----- ----\n    1 N1",
    }],
    run: Run::Waits(|run| Box::pin(table(run))),
    ..BUILT_IN
};

pub(super) const LIST: Cmdlet<Run> = Cmdlet {
    name: "Format-List",
    aliases: &["fl"],
    synopsis: "Shows objects as lists, one property per line; the output is text.",
    signature: &[PROPERTY, GROUP_BY, FORCE, INPUT],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::ShowsDefaultView, Trait::MakesColumns, Trait::MakesReport],
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Votes = 1 } | Format-List *",
        output: "Name  : N1\nVotes : 1",
    }],
    run: Run::Waits(|run| Box::pin(list(run))),
    ..BUILT_IN
};

pub(super) const WIDE: Cmdlet<Run> = Cmdlet {
    name: "Format-Wide",
    aliases: &["fw"],
    synopsis: "Shows one property of each object in several columns. The output is text.",
    signature: &[
        Param::new("Property", Kind::Any, "What to show. The default is the name.").at(0),
        Param::new("Column", POSITIVE, "The number of columns. The default is 2.").not_with(&["AutoSize"]),
        switch("AutoSize", "Uses as many columns as fit."),
        GROUP_BY,
        FORCE,
        INPUT,
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::MakesColumns, Trait::ShowsOneProperty, Trait::MakesReport],
    examples: &[Example {
        script: "[pscustomobject]@{ Name = 'N1'; Votes = 1 } | Format-Wide",
        output: "N1",
    }],
    run: Run::Waits(|run| Box::pin(wide(run))),
    ..BUILT_IN
};

/// A table shows at most this many properties of a script's object unless they are asked for.
const DEFAULT_COLUMNS: usize = 10;

/// A report that is still being built.
struct Draft {
    asked: Vec<Selector>,
    group_by: Option<Selector>,
    /// The value that the last group is for.
    group: Option<String>,
    /// How many items of an array a cell shows.
    shown_items: usize,
    entries: Vec<Entry>,
}

impl Draft {
    /// Also gives the input from its first object on; plain values before that one pass as they are.
    async fn new(run: &mut Invocation<'_>) -> Result<(Draft, Vec<Value>), Stop> {
        let shown_items = match run.variable("FormatEnumerationLimit") {
            Value::Int(limit) => usize::try_from(limit).unwrap_or(usize::MAX),
            _ => SHOWN_ITEMS,
        };
        if run.items("GroupBy").len() > 1 {
            let error = binding_error("CannotConvertArgument", "-GroupBy takes one property.".to_owned());
            return Err(error.hint("Join several in a block: -GroupBy { $_.A + $_.B }.").into());
        }
        let (asked, group_by) = (selectors(run, "Property")?, selectors(run, "GroupBy")?.into_iter().next());
        let draft = Draft { asked, group_by, group: None, shown_items, entries: Vec::new() };
        let mut items = shown_input(run).await?;
        let plain = items.iter().take_while(|item| draft.is_text(run, item)).count();
        items.drain(..plain).for_each(|item| run.emit(item));
        Ok((draft, items))
    }

    fn is_text(&self, run: &Invocation<'_>, item: &Value) -> bool {
        default_view::is_plain(item)
            && (self.asked.is_empty() || !(run.flag("Force") || matches!(item, Value::Object(_))))
    }

    /// Adds a plain value, or the heading that an object needs. Returns whether it is an object.
    async fn admit(&mut self, run: &mut Invocation<'_>, item: &Value) -> Result<bool, Stop> {
        if self.is_text(run, item) {
            self.entries.push(Entry::Text(self.text(run, item, None)?));
            return Ok(false);
        }
        if self.group_by.is_some() {
            let Some((label, text)) = self.picked(run, self.group_by.as_slice(), item).await?.pop() else {
                return Ok(true);
            };
            if !self.group.as_ref().is_some_and(|group| same_name(group, &text)) {
                self.entries.push(Entry::Group(format!("{label}: {text}")));
                self.group = Some(text);
            }
        }
        Ok(true)
    }

    fn text(
        &self,
        run: &mut Invocation<'_>,
        value: &Value,
        format: Option<&str>,
    ) -> Result<String, ErrorRecord> {
        let text = match format.filter(|_| !value.is_null()) {
            Some(whole) if whole.contains("{0") => {
                format_text(whole, std::slice::from_ref(value), run.meter())?.to_string()
            }
            Some(format) => formatted(value, format)?,
            None => cell_text(value, self.shown_items),
        };
        run.charge(1 + text.len() / 16)?;
        Ok(text)
    }

    /// Labels and texts. Missing properties are left out.
    async fn picked(
        &self,
        run: &mut Invocation<'_>,
        asked: &[Selector],
        item: &Value,
    ) -> Result<Vec<(String, String)>, Stop> {
        let mut picked = Vec::new();
        for selector in resolved(run, asked, item)? {
            let value = selector.value(run, item).await?;
            if !(value.is_null() && selector.is_missing(item)) {
                picked.push((
                    selector.label().to_string(),
                    self.text(run, &value, selector.format.as_deref())?,
                ));
            }
        }
        Ok(picked)
    }

    fn finish(self, run: &mut Invocation<'_>, layout: Layout) -> Result<(), Stop> {
        if !self.entries.is_empty() {
            let values = Rc::new(Report { layout, entries: self.entries }).values(run.width());
            run.charge_shown(&values)?;
            values.into_iter().for_each(|value| run.emit(value));
        }
        Ok(())
    }
}

async fn table(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (mut draft, items) = Draft::new(run).await?;
    let Some(first) = items.first() else { return Ok(()) };
    let columns = resolved(run, &draft.asked, first)?;
    let fields =
        if draft.asked.is_empty() { default_fields(first, run.flag("AutoSize")) } else { Vec::new() };
    let mut headings: Vec<Heading> = fields.iter().map(|field| field.heading.clone()).collect();
    for item in &items {
        if !draft.admit(run, item).await? {
            continue;
        }
        let mut row = fields
            .iter()
            .map(|field| draft.text(run, &field.of(item), None))
            .collect::<Result<Vec<_>, _>>()?;
        for column in &columns {
            let value = column.value(run, item).await?;
            if headings.len() < columns.len() {
                let align = column.align.unwrap_or(Align::of(&value));
                headings.push(Heading { title: column.label().to_string(), align, width: column.width });
            }
            row.push(draft.text(run, &value, column.format.as_deref())?);
        }
        draft.entries.push(Entry::Row(row));
    }
    // PowerShell measures every column, unless the first one has a width.
    if columns.first().is_some_and(|first| first.width.is_none() || run.flag("AutoSize")) {
        headings.iter_mut().for_each(|heading| heading.width = None);
    }
    let cut = if default_view::is_host_object(first) { Overflow::CutWidest } else { Overflow::CutLast };
    let table = Table::new(headings, if run.flag("Wrap") { Overflow::Wrap } else { cut });
    draft.finish(run, Layout::Table { table, has_header: !run.flag("HideTableHeaders") })
}

fn default_fields(first: &Value, fits_text: bool) -> Vec<default_view::Field> {
    let mut fields = default_view::fields(first);
    if !default_view::is_host_object(first) {
        fields.truncate(DEFAULT_COLUMNS);
    }
    if fits_text {
        fields.iter_mut().for_each(|field| field.heading.width = None);
    }
    fields
}

async fn list(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (mut draft, items) = Draft::new(run).await?;
    for item in &items {
        if !draft.admit(run, item).await? {
            continue;
        }
        let mut properties = draft.picked(run, &draft.asked, item).await?;
        if draft.asked.is_empty() {
            for (name, value) in default_view::list_properties(item) {
                properties.push((name, draft.text(run, &value, None)?));
            }
        }
        draft.entries.push(Entry::Properties(properties));
    }
    draft.finish(run, Layout::List)
}

async fn wide(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (mut draft, items) = Draft::new(run).await?;
    // The properties that PowerShell uses as an object's name, in order of preference.
    let names = ["Name", "Id", "Key", "*Key", "*Name", "*Id", "*"].map(Selector::named);
    for item in &items {
        if draft.admit(run, item).await? {
            let asked = if draft.asked.is_empty() { &names[..] } else { &draft.asked };
            let shown = resolved(run, asked, item)?.into_iter().find(|selector| !selector.is_missing(item));
            let picked = draft.picked(run, shown.as_slice(), item).await?;
            draft.entries.push(Entry::Row(picked.into_iter().map(|(_, text)| text).collect()));
        }
    }
    draft.finish(run, Layout::Wide(count(run, "Column").or((!run.flag("AutoSize")).then_some(2))))
}
