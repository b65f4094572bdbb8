//! The HTML that the handout and the worksheet share.

use lab_lessons::markup::{Block, Style, numbered_blocks, spans};
use lab_lessons::{Goal, LessonSet, Question};
use lab_text::{counted, html};

use crate::qr;

const STYLE: &str = include_str!("../files/paper.css");

/// A longer link is printed small, and its code large.
const MOST_TO_TYPE: usize = 200;

pub(crate) fn document(title: &str, body: &str) -> String {
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
        <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
        <title>{}</title>\n<style>{STYLE}</style>\n<main>\n{body}</main>\n</html>\n",
        html::escape(title)
    )
}

/// A learner's sheet, which begins on a new page.
pub(crate) fn sheet(about: &str, title: &str, body: &str) -> String {
    format!(
        "<section class=\"sheet\">\n<header><span>{about}</span><span>Name:</span></header>\n<h1>{}</h1>\n{body}</section>\n",
        html::escape(title)
    )
}

/// The first sheet of a set: its link and its lessons. `variant` is the start of its head line.
pub(crate) fn cover(set: &LessonSet, variant: &str, address: &str) -> String {
    let lessons = || set.members().iter().map(|member| &member.lesson);
    let minutes: u32 = lessons().map(|lesson| lesson.minutes).sum();
    let about = format!("{variant}{} · about {minutes} minutes", counted(lessons().count(), "lesson"));
    let items: String = lessons().map(|lesson| format!("<li>{}</li>", html::escape(&lesson.title))).collect();
    sheet(
        &about,
        &set.title,
        &format!(
            "{}<h2>Lessons</h2>\n<ol class=\"lessons\">{items}</ol>\n<p>At the end, choose <b>Hand in all lessons</b> on the page that lists them.</p>\n",
            link(address)
        ),
    )
}

/// No site, or a Windows path, stands for the lab in one file.
pub(crate) fn is_one_file_lab(site: &str) -> bool {
    site.is_empty() || site.contains('\\')
}

/// How to open the lab.
pub(crate) fn link(address: &str) -> String {
    let site = address.split('#').next().unwrap_or_default();
    if is_one_file_lab(site) {
        let path = html::escape(&site.trim_end_matches('/').replace("%20", " "));
        let place =
            if path.is_empty() { "from your trainer".to_owned() } else { format!("at <code>{path}</code>") };
        return format!(
            "<h2>Open the lab</h2>\n<p>Double-click <b>wolfpack.html</b>, which you get {place}. If it asks for your variant, use the one at the top of this sheet.</p>\n"
        );
    }
    let code = match qr::path(address) {
        Some((side, path)) => format!(
            "<svg viewBox=\"0 0 {side} {side}\" role=\"img\" aria-label=\"QR code of the link\" shape-rendering=\"crispEdges\"><path d=\"{path}\"/></svg>"
        ),
        None => {
            return format!(
                "<h2>Open the lab</h2>\n<p><a href=\"{}\">The link</a> is too long to print. Ask your trainer to send it.</p>\n",
                html::escape(address)
            );
        }
    };
    let class = if address.len() > MOST_TO_TYPE { "long" } else { "short" };
    format!(
        "<h2>Open the lab</h2>\n<figure class=\"{class}\">{code}<a href=\"{0}\">{0}</a></figure>\n",
        html::escape(address)
    )
}

/// The choices are lettered in the order of the page.
pub(crate) fn question(question: &Question, points: u32) -> String {
    let choice = |(choice, _): &(String, String)| format!("<li>{}</li>", inline(choice));
    format!(
        "<div class=\"whole\"><p><b>{}</b>{}</p>\n<ol class=\"choices\">{}</ol></div>\n",
        inline(&question.asks),
        points_label(points),
        question.choices.iter().map(choice).collect::<String>()
    )
}

pub(crate) fn goals(goals: &[Goal]) -> String {
    let goal =
        |goal: &Goal| format!("<li><b>Goal:</b> {}{}</li>", inline(&goal.title), points_label(goal.points));
    format!("<ul class=\"goals\">{}</ul>\n", goals.iter().map(goal).collect::<String>())
}

fn points_label(points: u32) -> String {
    if points == 0 {
        String::new()
    } else {
        format!(" <small>({})</small>", counted(points as usize, "point"))
    }
}

/// A text of a lesson.
pub(crate) fn prose(text: &str) -> String {
    let block = |(block, first): &(Block, Option<u8>)| match block {
        Block::Paragraph(words) => format!("<p>{}</p>\n", inline(words)),
        Block::Code(lines) => code(lines),
        Block::List(items, _) => {
            let items: String = items.iter().map(|item| format!("<li>{}</li>", inline(item))).collect();
            match first {
                Some(first) => format!("<ol start=\"{first}\">{items}</ol>\n"),
                None => format!("<ul>{items}</ul>\n"),
            }
        }
    };
    numbered_blocks(text).iter().map(block).collect()
}

pub(crate) fn code(lines: &str) -> String {
    format!("<pre>{}</pre>\n", html::escape(lines))
}

pub(crate) fn inline(text: &str) -> String {
    let span = |(style, words)| match style {
        Style::Plain => html::escape(words),
        Style::Bold => format!("<b>{}</b>", html::escape(words)),
        Style::Code => format!("<code>{}</code>", html::escape(words)),
    };
    spans(text).into_iter().map(span).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn list_numbering_continues_after_code_or_a_blank_line() {
        let page = super::prose("1. Do\n```\nGet-VM\n```\n2. Do\n\n3. Do");
        assert!((1..=3).all(|number| page.contains(&format!("<ol start=\"{number}\">"))), "{page}");
    }

    #[test]
    fn a_link_too_long_for_a_qr_code_can_be_clicked_but_is_not_printed() {
        let address = format!("https://example.org/#{}", "x".repeat(4_000));
        let page = super::link(&address);
        assert!(page.contains(&format!("href=\"{address}\"")) && page.matches(&address).count() == 1);
    }
}
