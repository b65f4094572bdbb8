//! `Sort-Object`, and `Group-Object`, which sorts to find its groups.

use std::cmp::Ordering;

use super::selector::{keys, selectors};
use super::{CASE_SENSITIVE, CULTURE, INPUT, POSITIVE, case, count, objects, switch};
use crate::cmdlet::prelude::*;
use crate::format::cell::cell_text;
use crate::format::default_view;
use crate::ops::{sort_by, sort_order};
use crate::value::Map;

pub(super) const SORT: Cmdlet<Run> = Cmdlet {
    name: "Sort-Object",
    aliases: &["sort"],
    synopsis: "Sorts objects by their properties. Equal objects keep their order.",
    signature: &[
        Param::new("Property", Kind::List(&Kind::Any), "Names or blocks, the most important first.")
            .at(0)
            .if_empty(Empty::LeftOut),
        switch("Descending", "Sorts in descending order."),
        switch("Unique", "Omits duplicates."),
        Param::new("Top", POSITIVE, "The number of objects to select from the start.")
            .of_powershell_7()
            .not_with(&["Bottom"]),
        Param::new("Bottom", POSITIVE, "The number of objects to select from the end.").of_powershell_7(),
        switch("Stable", "Keeps equal objects in their original order. The lab always does this.")
            .of_powershell_7(),
        CASE_SENSITIVE.alias(&["C"]),
        CULTURE,
        INPUT,
    ],
    input: Input::All,
    examples: &[
        Example { script: "3, 1, 2 | Sort-Object -Descending", output: "3\n2\n1" },
        Example { script: "'bb', 'a', 'ccc' | Sort-Object Length | Select-Object -Last 1", output: "ccc" },
    ],
    run: Run::Waits(|run| Box::pin(sort(run))),
    ..BUILT_IN
};

pub(super) const GROUP: Cmdlet<Run> = Cmdlet {
    name: "Group-Object",
    aliases: &["group"],
    synopsis: "Groups objects with equal property values, in the order in which they first appear.",
    signature: &[
        Param::new("Property", Kind::List(&Kind::Any), "What to group by. The default is the whole object.")
            .at(0)
            .if_empty(Empty::LeftOut),
        switch("NoElement", "Returns only the counts."),
        switch("AsHashTable", "Returns one hashtable of the groups.").alias(&["AHT"]),
        switch("AsString", "Converts the hashtable's keys to strings.").only_with("AsHashTable"),
        CASE_SENSITIVE,
        CULTURE,
        INPUT,
    ],
    input: Input::All,
    examples: &[Example {
        script: "'Up', 'Down', 'Up' | Group-Object -NoElement",
        output: "Count Name\n----- ----\n    2 Up\n    1 Down",
    }],
    run: Run::Waits(|run| Box::pin(group(run))),
    ..BUILT_IN
};

struct Keyed {
    keys: Vec<Value>,
    item: Value,
    /// The object's index in the input.
    at: usize,
}

struct Order {
    /// For each key.
    is_descending: Vec<bool>,
    case: Case,
}

impl Order {
    fn of(&self, left: &Keyed, right: &Keyed) -> Ordering {
        let pairs = left.keys.iter().zip(&right.keys).zip(&self.is_descending);
        let mut orders = pairs.map(|((left, right), is_descending)| {
            let order = sort_order(left, right, self.case);
            if *is_descending { order.reverse() } else { order }
        });
        orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    }
}

async fn sorted(run: &mut Invocation<'_>, descending: bool) -> Result<(Vec<Keyed>, Order), Stop> {
    super::check_culture(run);
    let by = selectors(run, "Property")?;
    let mut keyed = Vec::new();
    for item in objects(run) {
        let keys = keys(run, &by, &item).await?;
        keys.iter().for_each(|key| run.machine.check_own_method(key, "CompareTo", run.span()));
        // Each is compared with a handful of others.
        (0..3).try_for_each(|_| run.charge_shown(&keys))?;
        keyed.push(Keyed { keys, item, at: keyed.len() });
    }
    let turned = by.iter().map(|selector| selector.is_descending.unwrap_or(descending));
    let order = Order { is_descending: turned.chain([descending]).collect(), case: case(run) };
    sort_by(&mut keyed, &mut |left, right| order.of(left, right));
    Ok((keyed, order))
}

async fn sort(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (mut keyed, order) = sorted(run, run.flag("Descending")).await?;
    if run.flag("Unique") {
        keyed.dedup_by(|next, kept| order.of(kept, next).is_eq());
    }
    keyed.truncate(count(run, "Top").unwrap_or(usize::MAX));
    let skipped = count(run, "Bottom").map_or(0, |bottom| keyed.len().saturating_sub(bottom));
    keyed.into_iter().skip(skipped).for_each(|keyed| run.emit(keyed.item));
    Ok(())
}

async fn group(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let (keyed, order) = sorted(run, false).await?;
    let (mut table, has_property) = (Map::new(), run.value("Property").is_some());
    let mut groups: Vec<_> = keyed.chunk_by(|left, right| order.of(left, right).is_eq()).collect();
    // As in Windows PowerShell; PowerShell 7 leaves them sorted.
    sort_by(&mut groups, &mut |left, right| left[0].at.cmp(&right[0].at));
    for group in groups {
        let keys = group[0].keys.clone();
        let name = Value::from(group_name(run, &keys)?);
        let items: Vec<Value> = group.iter().map(|keyed| keyed.item.clone()).collect();
        if run.flag("AsHashTable") {
            let is_text = run.flag("AsString") || keys.len() > 1 || keys[0].is_null();
            table.set(if is_text { name } else { keys[0].clone() }, Value::list(items));
            continue;
        }
        let (kind, items) = if run.flag("NoElement") {
            (default_view::GROUP_COUNT, Vec::new())
        } else {
            (default_view::GROUP, items)
        };
        run.emit(
            Object::new(kind)
                .with("Values", if has_property { keys } else { vec![group[0].item.clone()] })
                .with("Count", group.len() as u64)
                .with("Group", items)
                .with("Name", name),
        );
    }
    if !table.entries().is_empty() {
        run.emit(table);
    }
    Ok(())
}

fn group_name(run: &mut Invocation<'_>, keys: &[Value]) -> Result<String, ErrorRecord> {
    let mut parts = Vec::new();
    for key in keys.iter().filter(|key| !key.is_null()) {
        let text = cell_text(key, usize::MAX);
        run.meter().text(text.len())?;
        parts.push(text);
    }
    Ok(parts.join(", "))
}
