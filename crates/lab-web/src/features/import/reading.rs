//! Reads files in slices, so that the text of a large log is never in memory at once.

use std::cell::Cell;
use std::rc::Rc;

use lab_import::Reader;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use super::page::start_pending_work;
use super::{State, for_plan, read_state, write_state};
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::imported::Reply;

/// Bytes requested from the browser at a time.
const FETCH_BYTES: f64 = 4_194_304.0;
/// Bytes parsed between checks of the wall clock.
const FEED_BYTES: usize = 65_536;
const UNREADABLE: &str = "It is a folder, or it changed after you chose it. Add the file again.";

/// A file or pasted text. The browser holds the bytes.
#[derive(Clone)]
pub(super) struct InputFile {
    pub(super) name: String,
    pub(super) blob: Blob,
    pub(super) is_example: bool,
    /// The file's index in `Findings::files`, once it is read. The members of an archive come after it.
    pub(super) report: usize,
}

impl InputFile {
    pub(super) fn new(name: String, blob: Blob) -> InputFile {
        InputFile { name, blob, is_example: false, report: 0 }
    }

    pub(super) fn text(name: String, text: &str) -> InputFile {
        InputFile::new(name, gloo::file::Blob::new(text).into())
    }
}

/// The browser's answer to the request for a slice.
#[derive(Default)]
enum Answer {
    #[default]
    NotRequested,
    Pending,
    Bytes(Vec<u8>),
    Failed,
}

#[derive(Default)]
struct Reading {
    files: Vec<InputFile>,
    reader: Reader,
    /// The file that is being read, and how much of it was asked for.
    file: usize,
    requested: f64,
    answer: Rc<Cell<Answer>>,
    /// The current slice, and how much of it has been parsed.
    bytes: Vec<u8>,
    fed: usize,
    fed_of_all: f64,
    unreadable: Vec<usize>,
    /// The plan page waits for these files.
    reply: Option<Reply>,
}

/// Changes the list of files and reads them all, because each may complete or contradict the others.
pub(super) fn read(edit: impl FnOnce(&mut Vec<InputFile>)) {
    read_and_reply(edit, None);
}

pub(super) fn read_and_reply(edit: impl FnOnce(&mut Vec<InputFile>), reply: Option<Reply>) {
    let mut files =
        read_state(|state| state.import.being_read.as_ref().unwrap_or(&state.import.files).clone());
    edit(&mut files);
    job::cancel();
    write_state(|State { import, .. }| {
        (import.being_read, import.error) = (Some(files.clone()), String::new());
        import.free_large_log();
    });
    job::start(Box::new(Reading { files, reply, ..Reading::default() }));
}

impl Reading {
    fn request_slice(&mut self) {
        let InputFile { name, blob, report, .. } = &mut self.files[self.file];
        if self.requested == 0.0 {
            self.reader.open(name);
            *report = self.reader.file_count() - 1;
        } else if self.requested >= blob.size() {
            return self.next_file();
        }
        let slice = blob.slice_with_f64_and_f64(self.requested, self.requested + FETCH_BYTES);
        self.requested += FETCH_BYTES;
        self.answer.set(Answer::Pending);
        let answer = self.answer.clone();
        yew::platform::spawn_local(async move {
            let buffer = async { JsFuture::from(slice?.array_buffer()).await }.await;
            answer.set(
                buffer.map_or(Answer::Failed, |it| Answer::Bytes(js_sys::Uint8Array::new(&it).to_vec())),
            );
        });
    }

    fn next_file(&mut self) {
        (self.file, self.requested) = (self.file + 1, 0.0);
    }

    fn feed(&mut self) {
        let piece = &self.bytes[self.fed..self.bytes.len().min(self.fed + FEED_BYTES)];
        self.reader.feed(piece);
        self.fed += piece.len();
        self.fed_of_all += piece.len() as f64;
    }
}

impl Job for Reading {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        while self.file < self.files.len() && !slice.is_over() {
            if self.fed < self.bytes.len() {
                self.feed();
                continue;
            }
            match self.answer.take() {
                Answer::NotRequested => self.request_slice(),
                Answer::Bytes(bytes) => (self.bytes, self.fed) = (bytes, 0),
                Answer::Failed => {
                    self.unreadable.push(self.files[self.file].report);
                    self.next_file();
                }
                Answer::Pending => {
                    self.answer.set(Answer::Pending);
                    break;
                }
            }
        }
        let all: f64 = self.files.iter().map(|file| file.blob.size()).sum();
        (self.file < self.files.len()).then_some(("Reading your files", (1e3 * self.fed_of_all / all) as u32))
    }

    fn finish(self: Box<Self>) {
        let Reading { reader, files, unreadable, reply, .. } = *self;
        let (mut findings, log) = reader.finish_with_log();
        for (at, file) in findings.files.iter_mut().enumerate() {
            if unreadable.contains(&at) {
                file.problem = Some(UNREADABLE.into());
            }
        }
        write_state(|state| {
            state.focus.set(Some(if files.is_empty() { "own-title" } else { "own-files" }));
            state.pages.clear();
            state.import.replace_files(files, findings, log, None);
        });
        match reply {
            Some(reply) => for_plan::build(reply),
            None => start_pending_work(),
        }
    }

    fn cancel(self: Box<Self>) {
        write_state(|State { import, .. }| {
            let result = if import.is_log_freed {
                "The earlier log was closed to save memory."
            } else {
                "Nothing has changed."
            };
            (import.being_read, import.error) = (None, format!("Reading was cancelled. {result}"));
        });
    }
}
