//! The files with which a lesson or a set of lessons is handed out.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use lab_charts::Table;
use lab_lessons::{
    Attempt, Card, Lesson, LessonError, LessonSet, Member, Opening, ShortAddress, Walkthrough,
};
use lab_text::html;

use crate::{handout, scorm, site, worksheet};

/// The place in the one-file lab for the links of a lesson; `crates/xtask/tools/one-file.mjs` writes it.
const SLOT: &str = "<nav id=\"packed\" hidden=\"\">";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Output {
    /// A table with the link of each variant.
    Links,
    /// A page to print for each variant.
    Handout,
    /// The lab and the lessons in one HTML file.
    OneFile,
    /// A SCORM 1.2 package.
    Scorm,
    /// All steps to print, and their answer key.
    Worksheet,
}

impl Output {
    /// The files that learners may get, which leaves out the worksheet with its key.
    pub const ALL: [Self; 4] = [Self::Links, Self::Handout, Self::OneFile, Self::Scorm];

    pub fn name(self) -> &'static str {
        match self {
            Self::Links => "links.csv",
            Self::Handout => "handout.html",
            Self::OneFile => "wolfpack.html",
            Self::Scorm => "scorm12.zip",
            Self::Worksheet => "worksheet.html",
        }
    }

    /// Whether it contains the one-file lab, and so needs no site.
    pub fn holds_lab(self) -> bool {
        matches!(self, Self::OneFile | Self::Scorm)
    }
}

/// A lesson or a set, with what was prepared of it so far.
pub struct Pack {
    /// `None` for a single lesson.
    pub(crate) set: Option<LessonSet>,
    pub(crate) lessons: Vec<Prepared>,
    site: String,
    short: Option<ShortAddress>,
}

pub(crate) struct Prepared {
    pub(crate) member: Member,
    /// Each variant's link, from `#` on.
    pub(crate) links: Vec<String>,
    /// Each variant's first card. A set's lessons from the course are not started, and have none.
    pub(crate) cards: Vec<Card>,
    /// Each variant's link with its [`Opening`]; only for a single lesson that is fetched from a site.
    quick_links: Vec<String>,
    /// One for each variant on the worksheet.
    pub(crate) walkthroughs: Vec<Walkthrough>,
}

impl Prepared {
    fn of(member: Member) -> Self {
        Self {
            member,
            links: Vec::new(),
            cards: Vec::new(),
            quick_links: Vec::new(),
            walkthroughs: Vec::new(),
        }
    }

    /// In a set, the message must say which lesson it is about.
    fn message(&self, error: LessonError, variant: u32, is_in_set: bool) -> String {
        let Member { lesson, .. } = &self.member;
        let error = error.in_variant(lesson, variant);
        if is_in_set { format!("{}: {error}", lesson.title) } else { error.to_string() }
    }
}

impl Pack {
    /// `site` is the address at which learners open the lab.
    pub fn new(lesson: Rc<Lesson>, site: &str) -> Self {
        let member = Member { name: Member::of(lesson.clone()).name, lesson };
        Self { set: None, lessons: vec![Prepared::of(member)], site: site::tidy(site), short: None }
    }

    /// # Errors
    /// When the set has no link.
    pub fn of_set(set: &LessonSet, site: &str) -> Result<Self, String> {
        set.link()?;
        let mut set = set.clone();
        set.variant = 1;
        let lessons = set.members().iter().cloned().map(Prepared::of).collect();
        Ok(Self { set: Some(set), lessons, site: site::tidy(site), short: None })
    }

    /// Makes links and QR codes name a file beside the lab: see [`Self::site_file`].
    ///
    /// # Errors
    /// When no file may have this name.
    pub fn shorten(&mut self, name: &str) -> Result<(), String> {
        let address = if self.set.is_some() { ShortAddress::of_set } else { ShortAddress::of_lesson };
        self.short = Some(address(name)?);
        Ok(())
    }

    pub fn title(&self) -> &str {
        self.set.as_ref().map_or_else(|| &self.lessons[0].member.lesson.title, |set| &set.title)
    }

    /// The most that any of its lessons has.
    pub fn variants(&self) -> u32 {
        self.lessons.iter().map(|it| it.member.lesson.variants).max().unwrap_or(1)
    }

    /// How often [`Self::prepare`] has yet to be called for this file.
    pub fn work_left(&self, output: Output) -> u32 {
        let left = |it: &Prepared| match output {
            Output::Worksheet => self.sheets_of(it) - it.walkthroughs.len() as u32,
            _ => it.member.lesson.variants - it.links.len() as u32,
        };
        self.lessons.iter().map(left).sum()
    }

    /// Does the next piece of the work for this file.
    ///
    /// # Errors
    /// A sentence that says what is wrong with a lesson.
    pub fn prepare(&mut self, output: Output) -> Result<(), String> {
        if output == Output::Worksheet { self.add_walkthrough() } else { self.add_variant() }
    }

    /// Starts the next variant, so that no link is handed out that does not open.
    ///
    /// # Errors
    /// A sentence that says why it does not start.
    pub fn add_variant(&mut self) -> Result<(), String> {
        let is_in_set = self.set.is_some();
        let open = self.lessons.iter_mut().find(|it| it.links.len() < it.member.lesson.variants as usize);
        let next = open.ok_or("There are no more variants.")?;
        let (lesson, variant) = (next.member.lesson.clone(), next.links.len() as u32 + 1);
        if !is_in_set || next.member.name.is_none() {
            let card =
                Attempt::begin(lesson.clone(), variant).and_then(|(mut attempt, lab)| attempt.look(&lab, ""));
            next.cards.push(card.map_err(|error| next.message(error, variant, is_in_set))?);
        }
        if !is_in_set && !self.site.is_empty() && self.short.is_none() {
            next.quick_links
                .push(Opening::link(&lesson, variant, &self.site).map_err(|error| error.to_string())?);
        }
        next.links.push(lesson.link(variant).map_err(|error| error.to_string())?);
        Ok(())
    }

    fn add_walkthrough(&mut self) -> Result<(), String> {
        let at = self.lessons.iter().position(|it| it.walkthroughs.len() < self.sheets_of(it) as usize);
        let next = &mut self.lessons[at.ok_or("There are no more variants.")?];
        let variant = next.walkthroughs.len() as u32 + 1;
        let walked = Walkthrough::of(&next.member.lesson, variant);
        next.walkthroughs.push(walked.map_err(|error| next.message(error, variant, self.set.is_some()))?);
        Ok(())
    }

    /// A set is printed in its first variant only, which already takes many pages.
    fn sheets_of(&self, lesson: &Prepared) -> u32 {
        if self.set.is_some() { 1 } else { lesson.member.lesson.variants }
    }

    /// The content of a file. `lab` is the site's `wolfpack.html`, for the files that hold it.
    ///
    /// # Errors
    /// When `lab` is another file.
    pub fn file(&self, output: Output, lab: &str) -> Result<Vec<u8>, String> {
        Ok(match output {
            Output::Links => self.links()?.csv().into(),
            Output::Handout => handout::write(self)?.into(),
            Output::Worksheet => worksheet::write(self)?.into(),
            Output::OneFile => self.one_file(lab)?.into(),
            Output::Scorm => scorm::write(&scorm::Package::of(self), &self.one_file(lab)?)?,
        })
    }

    /// The name and the text of the file that holds the lesson or the set. A short address needs it beside the lab.
    ///
    /// # Errors
    /// When the set has no link.
    pub fn site_file(&self) -> Result<(String, String), String> {
        let (ending, text) = match &self.set {
            Some(set) => ("set.txt", format!("{}{}\n", self.site, set.link()?)),
            None => ("lesson.md", self.lessons[0].member.lesson.source.clone()),
        };
        let named_by_title = || format!("{}.{ending}", crate::file_stem(self.title()));
        Ok((self.short.as_ref().map_or_else(named_by_title, ShortAddress::file), text))
    }

    /// The whole address that opens a variant.
    ///
    /// # Errors
    /// When the lesson is too large for a link.
    pub fn address(&self, variant: u32) -> Result<String, String> {
        let quick = variant.checked_sub(1).and_then(|at| self.lessons[0].quick_links.get(at as usize));
        let fragment = match (&self.short, quick) {
            (Some(short), _) => short.fragment(variant),
            (None, Some(link)) => link.clone(),
            (None, None) => self.full_link(variant)?,
        };
        Ok(format!("{}{fragment}", self.site))
    }

    /// What the trainer must know before printing this file.
    pub fn warning(&self, output: Output) -> Option<&'static str> {
        let has_link = matches!(output, Output::Handout | Output::Worksheet)
            && !crate::paper::is_one_file_lab(&self.site);
        (has_link && crate::qr::path(&self.printed_address(1).ok()?).is_none())
            .then_some("The link is too long to print. Send it to your class, or use a short address.")
    }

    /// On paper, a lesson of the course goes by its name, which is short enough to type.
    pub(crate) fn printed_address(&self, variant: u32) -> Result<String, String> {
        match self.lessons[0].member.name.filter(|_| self.set.is_none() && self.short.is_none()) {
            Some(name) => Ok(format!("{}#lesson-{name}/{variant}", self.site)),
            None => self.address(variant),
        }
    }

    /// From `#` on. It needs no file beside the lab.
    fn full_link(&self, variant: u32) -> Result<String, String> {
        let Some(mut set) = self.set.clone() else {
            return self.lessons[0].member.lesson.link(variant).map_err(|error| error.to_string());
        };
        set.variant = variant;
        if set == LessonSet::whole_course() { Ok("#learn".into()) } else { set.link() }
    }

    /// The address of each variant.
    ///
    /// # Errors
    /// When the lesson is too large for a link.
    pub fn links(&self) -> Result<Table, String> {
        let row = |variant: u32| Ok(vec![variant.to_string(), self.address(variant)?]);
        let rows = (1..=self.variants()).map(row).collect::<Result<_, String>>()?;
        Ok(Table { rows, ..Table::new(&["Variant", "Link"]) })
    }

    /// A set offers the variants of the trainer's own lessons. One with only lessons of the course opens at once.
    fn variants_in_one_file(&self) -> u32 {
        let own = self.lessons.iter().filter(|it| it.member.name.is_none());
        own.map(|it| it.member.lesson.variants).max().unwrap_or(1)
    }

    /// The variants of a set that a learner can open by its handout.
    pub(crate) fn variants_on_paper(&self) -> u32 {
        if crate::paper::is_one_file_lab(&self.site) { self.variants_in_one_file() } else { self.variants() }
    }

    fn start_links(&self) -> Result<Vec<String>, String> {
        (1..=self.variants_in_one_file()).map(|variant| self.full_link(variant)).collect()
    }

    fn one_file(&self, lab: &str) -> Result<String, String> {
        let links = if self.set.is_some() { &self.start_links()? } else { &self.lessons[0].links };
        one_file(lab, self.title(), links)
    }
}

/// The one-file lab with a button for each link on its front page.
pub(crate) fn one_file(lab: &str, title: &str, links: &[String]) -> Result<String, String> {
    let parts = lab.split_once(SLOT).and_then(|(before, rest)| Some((before, rest.split_once("</nav>")?.1)));
    let (before, after) =
        parts.ok_or("The file that should hold the lab is not the wolfpack.html of the site.")?;
    let button = |(variant, link): (u32, &String)| {
        let label = if links.len() == 1 { "Start".to_owned() } else { format!("Variant {variant}") };
        format!("<a class=\"button primary\" href=\"{}\">{label}</a>", html::escape(link))
    };
    let buttons: String = (1..).zip(links).map(button).collect();
    let advice = if links.len() == 1 {
        ""
    } else {
        " Choose the variant that your trainer gave you. If you were not given one, choose any."
    };
    Ok(format!(
        "{before}{SLOT}<h2>{}</h2><p>The work for your class starts here.{advice}</p>{buttons}</nav>{after}",
        html::escape(title)
    ))
}
