//! The plan as one HTML file to print or attach. It has no script and loads nothing, and all text is escaped.

use lab_charts::Size;
use lab_text::calendar::Date;
use lab_text::html::escape;
use lab_text::unbroken;

use super::{Answer, Report, Section, Tone, Topic, date_text};
use crate::inputs::assumed_line;

const STYLE_SHEET: &str = include_str!("page.css");
/// The widths of a chart across the page and in one of its two columns, in CSS pixels.
const WIDE: u32 = 860;
const NARROW: u32 = 400;

impl Report {
    pub fn html(&self, today: Date) -> String {
        let notes = self.head_notes().into_iter().chain(self.missing.iter().map(|it| it.sentence.clone()));
        let notes: String = notes.map(|note| element("p", &note)).collect();
        let answers: String = self.answers.iter().map(answer).collect();
        let sections: String = self.sections.iter().map(section).collect();
        format!(
            "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n{title}\n\
             <style>\n{STYLE_SHEET}{chart_styles}\n</style>\n</head>\n<body>\n<header>{heading}{subtitle}{notes}</header>\n\
             <div class=\"answers\">\n{answers}</div>\n<main>\n{sections}</main>\n\
             <footer>Simulated with Wolfpack on {date}.</footer>\n</body>\n</html>\n",
            title = element("title", &self.title),
            date = date_text(today),
            chart_styles = lab_charts::STYLE_SHEET,
            heading = element("h1", &self.title),
            subtitle = element("p", &format!("{}: {}", self.subtitle, self.hardware)),
        )
    }
}

fn element(tag: &str, text: &str) -> String {
    format!("<{tag}>{}</{tag}>", escape(&unbroken(text)))
}

fn answer(answer: &Answer) -> String {
    let tone = match answer.tone {
        Tone::Good => "good",
        Tone::Warning => "warning",
        Tone::Bad => "bad",
        Tone::Pending => "pending",
    };
    let parts =
        [element("h2", answer.question), element("strong", &answer.value), element("p", &answer.detail)];
    let assumed = assumed_line(&answer.assumed).map(|line| element("small", &line));
    format!("<section class=\"{tone}\">{}{}</section>\n", parts.concat(), assumed.unwrap_or_default())
}

fn section(section: &Section) -> String {
    let is_narrow =
        matches!(section.topic, Topic::Memory | Topic::Remedies | Topic::Sizing | Topic::Processors);
    let is_list = matches!(
        section.topic,
        Topic::WrongNow | Topic::Unread | Topic::Caveats | Topic::ImportAssumptions | Topic::Limits
    );
    let mut html = element("h2", section.title);
    match is_list {
        true => html.extend(section.sentences.iter().map(|sentence| element("p", sentence))),
        false => html += &element("p", &section.sentences.join(" ")),
    }
    let size = Size { width: if is_narrow { NARROW } else { WIDE }, height: 0 };
    html.extend(section.chart.as_ref().map(|chart| chart.svg(size)));
    if !section.rows.is_empty() {
        let rows: String = section.rows.iter().map(|it| row("td", &it.cells)).collect();
        html +=
            &format!("<table><thead>{}</thead><tbody>\n{rows}</tbody></table>", row("th", &section.columns));
    }
    format!("<section class=\"{}\">{html}</section>\n", if is_narrow { "narrow" } else { "wide" })
}

fn row(tag: &str, cells: &[impl AsRef<str>]) -> String {
    format!("<tr>{}</tr>\n", cells.iter().map(|cell| element(tag, cell.as_ref())).collect::<String>())
}
