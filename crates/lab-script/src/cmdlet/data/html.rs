//! Objects as a web page. Values are escaped; what the script gives as HTML is not.

use super::table::{Table, cell_text};
use super::{Done, INPUT, TEXTS, settled_input};
use crate::cmdlet::objects::selector::{resolved, selectors};
use crate::cmdlet::prelude::*;
use crate::dotnet::text::{append, html_encode};

pub(super) const CONVERTTO_HTML: Cmdlet<Run> = Cmdlet {
    name: "ConvertTo-Html",
    synopsis: "Writes objects as a web page with a table.",
    signature: &[
        INPUT,
        Param::new("Property", Kind::List(&Kind::Any), "The columns: names, or calculated properties.")
            .at(0)
            .if_empty(Empty::LeftOut),
        Param::new("Head", TEXTS, "HTML for the head, instead of the title.").at(1).if_empty(Empty::LeftOut),
        Param::new("Title", Kind::Text, "The title of the page.").at(2).if_empty(Empty::Refused),
        Param::new("Body", TEXTS, "HTML for the start of the body.").at(3).if_empty(Empty::LeftOut),
        Param::new("As", Kind::Choice(&["Table", "List"]), "A row for each object, or for each property."),
        Param::new("Fragment", Kind::Switch, "Only the table."),
        Param::new("PreContent", TEXTS, "HTML before the table.").if_empty(Empty::Refused),
        Param::new("PostContent", TEXTS, "HTML after the table.").if_empty(Empty::Refused),
        Param::new("CssUri", Kind::Text, "The address of a style sheet."),
        Param::new("Charset", Kind::Text, "The character set that the page declares.").of_powershell_7(),
    ],
    input: Input::All,
    traits: &[Trait::ReadsEachAtOnce, Trait::MakesColumns, Trait::MakesReport],
    examples: &[Example {
        script: "([pscustomobject]@{ Name = 'R&D' } | ConvertTo-Html -Fragment)[3]",
        output: "<tr><td>R&amp;D</td></tr>",
    }],
    run: Run::Waits(|run| Box::pin(convert(run))),
    ..BUILT_IN
};

async fn convert(run: &mut Invocation<'_>) -> Result<(), Stop> {
    let items = settled_input(run).await?;
    super::check_export(run, &items);
    let table = chosen_table(run, &items).await?;
    let is_page = !run.flag("Fragment");
    if is_page {
        start_page(run)?;
    }
    emit_given(run, "PreContent");
    run.emit("<table>");
    if same_name(&run.word("As"), "List") {
        emit_list(run, &table)?;
    } else if !table.rows.is_empty() {
        emit_table(run, &table)?;
    }
    run.emit("</table>");
    emit_given(run, "PostContent");
    if is_page {
        run.emit("</body></html>");
    }
    Ok(())
}

async fn chosen_table(run: &mut Invocation<'_>, items: &[Value]) -> Result<Table, Stop> {
    let asked = selectors(run, "Property")?;
    let Some(first) = items.first().filter(|_| !asked.is_empty()) else {
        return Ok(Table::of(items, None, run.meter())?);
    };
    let (columns, mut rows) = (resolved(run, &asked, first)?, Vec::new());
    for item in items.iter().filter(|item| !item.is_null()) {
        let mut row = Vec::new();
        for column in &columns {
            row.push(column.value(run, item).await?);
        }
        rows.push(row);
    }
    Ok(Table { columns: columns.iter().map(|column| column.label().to_string()).collect(), rows })
}

fn start_page(run: &mut Invocation<'_>) -> Done {
    run.emit(
        "<!DOCTYPE html PUBLIC \"-//W3C//DTD XHTML 1.0 Strict//EN\"  \
        \"http://www.w3.org/TR/xhtml1/DTD/xhtml1-strict.dtd\">",
    );
    run.emit("<html xmlns=\"http://www.w3.org/1999/xhtml\">");
    run.emit("<head>");
    let title = run.value("Head").is_none().then(|| run.text("Title").unwrap_or("HTML TABLE"));
    let tags = [
        run.text("Charset").map(|name| format!("<meta charset=\"{}\">", html_encode(name))),
        title.map(|title| format!("<title>{}</title>", html_encode(title))),
        run.text("CssUri").map(|uri| {
            format!("<link rel=\"stylesheet\" type=\"text/css\" href=\"{}\" />", html_encode(uri))
        }),
    ];
    emit_given(run, "Head");
    for tag in tags.into_iter().flatten() {
        run.meter().text(tag.len())?;
        run.emit(tag);
    }
    run.emit("</head><body>");
    emit_given(run, "Body");
    Ok(())
}

fn emit_given(run: &mut Invocation<'_>, parameter: &str) {
    run.items(parameter).into_iter().for_each(|line| run.emit(line));
}

fn emit_table(run: &mut Invocation<'_>, table: &Table) -> Done {
    run.emit(format!("<colgroup>{}</colgroup>", "<col/>".repeat(table.columns.len())));
    emit_row(run, "th", &mut table.columns.iter().cloned())?;
    table.rows.iter().try_for_each(|row| emit_row(run, "td", &mut row.iter().map(cell_text)))
}

fn emit_list(run: &mut Invocation<'_>, table: &Table) -> Done {
    for (at, row) in table.rows.iter().enumerate() {
        if at > 0 {
            run.emit("<tr><td><hr></td></tr>");
        }
        for (name, value) in table.columns.iter().zip(row) {
            emit_row(run, "td", &mut [format!("{name}:"), cell_text(value)].into_iter())?;
        }
    }
    Ok(())
}

fn emit_row(run: &mut Invocation<'_>, tag: &str, cells: &mut dyn Iterator<Item = String>) -> Done {
    let mut row = String::new();
    for cell in cells {
        append(&mut row, &format!("<{tag}>{}</{tag}>", html_encode(&cell)), run.meter())?;
    }
    run.emit(format!("<tr>{row}</tr>"));
    Ok(())
}
