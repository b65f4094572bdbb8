//! The handout: one page to print for each variant, with the first task or the list of lessons, a QR code and the link.

use lab_lessons::{Card, Lesson};

use crate::{Pack, paper};

pub(crate) fn write(pack: &Pack) -> Result<String, String> {
    let mut pages = String::new();
    if let Some(set) = &pack.set {
        let count = pack.variants_on_paper();
        for variant in 1..=count {
            let named = format!("Variant {variant} of {count} · ");
            pages += &paper::cover(set, &named, &pack.printed_address(variant)?);
        }
    } else {
        let only = &pack.lessons[0];
        for (variant, card) in (1..).zip(&only.cards) {
            pages += &task_page(&only.member.lesson, variant, card, &pack.printed_address(variant)?);
        }
    }
    Ok(paper::document(pack.title(), &pages))
}

fn task_page(lesson: &Lesson, variant: u32, card: &Card, address: &str) -> String {
    let about = format!("Variant {variant} of {} · about {} minutes", lesson.variants, lesson.minutes);
    let asked = card.question.as_ref().map_or_else(|| paper::goals(&card.goals), |it| paper::question(it, 0));
    let body = [&paper::prose(&card.text), &asked, &paper::link(address), "<h2>Notes</h2>\n"].concat();
    paper::sheet(&about, &lesson.title, &body)
}
