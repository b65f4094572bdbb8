//! Reads the files and replays the hand-ins in slices, with progress and Cancel.

use std::rc::Rc;

use lab_lessons::Lesson;
use lab_workshop::mark::{self, Class, Found, Inbox, Replays};
use yew::UseStateSetter;

use super::super::shelf::EXERCISES;
use super::input::{self, File, Input, NOT_KEPT};
use crate::platform::job::{self, Job, Progress, Slice};

const NO_HAND_IN: &str = "The pasted text contains no hand-in. A hand-in includes a link with #x1. in it.";

pub(super) enum Status {
    Working,
    Cancelled,
    Done(Rc<Marked>),
}

pub(super) struct Marked {
    pub(super) class: Class,
    /// Of the trainer's lesson or set, if she has opened just one.
    pub(super) title: Option<String>,
    /// A sentence for each file that gave no hand-in.
    pub(super) troubles: Vec<String>,
}

/// A result never changes once marking is done.
impl PartialEq for Marked {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

struct Marking {
    files: Vec<File>,
    files_begun: usize,
    inbox: Option<Inbox>,
    /// The name and the text of each file with hand-ins, until all are read and stored.
    texts: Option<Vec<[String; 2]>>,
    found: Vec<Found>,
    replayed: usize,
    marked: Marked,
    show: UseStateSetter<Status>,
}

pub(super) fn start(input: &Input, replays: Replays, show: UseStateSetter<Status>) {
    // The earlier job reports its end, so it must end before this one reports its beginning.
    job::cancel();
    show.set(Status::Working);
    let spare = EXERCISES.all().iter().filter_map(|text| Lesson::read(text).ok()).map(Rc::new).collect();
    let only = input.lesson_files.first().filter(|_| input.lesson_files.len() == 1);
    let found = mark::find("Pasted text", &input.lines);
    let is_in_vain = found.is_empty() && !input.lines.trim().is_empty();
    let marked = Marked {
        class: Class::new(input.lessons(spare), replays),
        title: only.map(|file| file.title.clone()),
        troubles: is_in_vain.then(|| NO_HAND_IN.to_owned()).into_iter().collect(),
    };
    let (files, texts) = (input.files.clone(), Some(Vec::new()));
    job::start(Box::new(Marking {
        files,
        files_begun: 0,
        inbox: None,
        texts,
        found,
        replayed: 0,
        marked,
        show,
    }));
}

impl Marking {
    fn read_one_file(&mut self) -> Option<Progress> {
        match self.inbox.as_mut().and_then(Inbox::next) {
            Some(Ok(submission)) => {
                self.found.extend(submission.found);
                self.texts.as_mut()?.push([submission.name, submission.text]);
            }
            Some(Err(why)) => self.marked.troubles.push(why + "."),
            None => {
                let Some((name, bytes)) = self.files.get(self.files_begun).map(|file| &**file) else {
                    let texts = self.texts.take()?;
                    if input::keep_files(&texts).is_err() && !texts.is_empty() {
                        self.marked.troubles.insert(0, NOT_KEPT.to_owned());
                    }
                    return None;
                };
                self.inbox = Some(Inbox::new(name, bytes.clone()));
                self.files_begun += 1;
            }
        }
        Some(("Reading the files", thousandths(self.files_begun - 1, self.files.len())))
    }

    fn replay_one_attempt(&mut self) -> Option<Progress> {
        self.marked.class.add(self.found.get(self.replayed)?);
        self.replayed += 1;
        Some(("Replaying the hand-ins", thousandths(self.replayed, self.found.len())))
    }
}

fn thousandths(done: usize, all: usize) -> u32 {
    (done as u64 * 1_000 / all as u64) as u32
}

impl Job for Marking {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        loop {
            let progress = self.read_one_file().or_else(|| self.replay_one_attempt())?;
            if slice.is_over() {
                return Some(progress);
            }
        }
    }

    fn finish(self: Box<Self>) {
        self.show.set(Status::Done(Rc::new(self.marked)));
    }

    fn cancel(self: Box<Self>) {
        self.show.set(Status::Cancelled);
    }
}
