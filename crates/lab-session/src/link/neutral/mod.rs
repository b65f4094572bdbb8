//! Neutral names and addresses for the run of an imported cluster, so that passing it on reveals no real ones.
//!
//! Every text of every command is rewritten, and a word stays only if it is in the [vocabulary]. So a new kind of
//! command, or a note that someone has typed, is covered without a change here.

mod addresses;
#[cfg(test)]
mod tests;
mod vocabulary;

use std::ops::Range;

use lab_cluster::{DomainChange, Order};
use lab_units::Name;
use lab_units::map::{Map, Set};
use lab_world::admin::Admin;
use lab_world::hardware::HardwareEdit;
use lab_world::preset::Preset;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, processor, spaces};

use super::cells::{Reader, Row, Writer};
use super::{Recipe, ending};
use crate::journal::Entry;
use crate::session::{Session, Start};
use addresses::Addresses;
use vocabulary::Vocabulary;

/// A name with more words is not recognised as a whole.
const MOST_WORDS: usize = 32;

/// The neutral name for each real one. The same run always gets the same names.
pub struct NeutralNames {
    vocabulary: Vocabulary,
    addresses: Addresses,
    /// By the real name in lower case, from its first word to its last.
    names: Map<String, String>,
    /// Other words that had to be replaced. They may be plain English, so they are not looked for in sentences.
    words: Map<String, String>,
    /// Every real word in lower case, because no neutral name may equal one.
    taken: Set<String>,
    /// Every real word as it is written.
    spellings: Set<String>,
    last_numbers: Map<String, u32>,
}

impl NeutralNames {
    /// Covers the commands of all branches, and any further real names.
    pub fn of(session: &Session, further: &[&str]) -> Self {
        let aside = &session.timeline.aside;
        let others = aside.others.iter().flat_map(|branch| &branch.journal);
        let undone = aside.undone.iter().map(|undone| &undone.entry);
        let entries = session.journal().iter().chain(others).chain(undone);
        let commands: Vec<&Command> = entries.map(|entry| inner_command(&entry.command)).collect();
        let mut texts: Vec<String> = commands.iter().flat_map(|command| texts_of(command)).collect();
        texts.extend(further.iter().map(|text| (*text).to_owned()));
        let spellings: Set<String> = texts
            .iter()
            .flat_map(|text| word_ranges(text).into_iter().map(|word| text[word].to_owned()))
            .collect();
        let mut it = Self {
            vocabulary: Vocabulary::new(),
            addresses: Addresses::default(),
            names: Map::new(),
            words: Map::new(),
            taken: spellings.iter().map(|word| word.to_lowercase()).collect(),
            spellings,
            last_numbers: Map::new(),
        };
        texts.iter().for_each(|text| it.addresses.note(text));
        commands.into_iter().for_each(|command| it.name_what_is_created(command));
        texts.iter().for_each(|text| it.name_by_its_words(text));
        it
    }

    /// Whatever is not listed here is named word by word, as `Name1` and so on.
    fn name_what_is_created(&mut self, command: &Command) {
        match command {
            Command::AddHost(spec) => {
                self.add(spec.name.as_str(), "HOST");
                self.add(spec.processor.as_str(), &processor::neutral_model(spec.processor.as_str()));
            }
            Command::AddVm(spec)
            | Command::Upkeep(Upkeep::CreateVm(spec, ..) | Upkeep::CreateVmWithDisk(spec, ..)) => {
                self.add(spec.name.as_str(), "VM");
            }
            Command::CreateCluster { name, .. } | Command::Admin(Admin::RenameCluster(name)) => {
                self.add(name.as_str(), "CLUSTER");
            }
            Command::AddNetwork(spec) => self.add_unless_generic(&spec.name, "Network"),
            Command::AddSwitch(spec) => self.add_unless_generic(&spec.name, "Switch"),
            Command::AddLun(spec) => self.add_unless_generic(&spec.name, "Volume"),
            Command::RenameDisk { name, .. } => self.add_unless_generic(name, "Disk"),
            Command::Admin(Admin::RenameGroup(_, name)) => self.add_unless_generic(name, "Role"),
            Command::Cluster(Order::ChangeDomain(DomainChange::Create(name, _))) => {
                self.add_unless_generic(name, "Location");
            }
            Command::Upkeep(Upkeep::Edit(Edit::Hardware(edit))) => match &**edit {
                HardwareEdit::RenameHost(_, name) => self.add(name.as_str(), "HOST"),
                HardwareEdit::RenameNetwork(_, name) => self.add_unless_generic(name, "Network"),
                HardwareEdit::RenameLun(_, name) => self.add_unless_generic(name, "Volume"),
                _ => (),
            },
            Command::Spaces(order) => {
                if let spaces::Order::AddVolume(spec) = &**order {
                    self.add_unless_generic(&spec.name, "Volume");
                }
            }
            _ => (),
        }
    }

    /// Gives a name the stem with its next free number. A word of the vocabulary stays, because paths and settings
    /// use it too.
    pub fn add(&mut self, name: &str, stem: &str) {
        let key = trim_punctuation(name).to_lowercase();
        if !self.vocabulary.has_exactly(&key) && !self.names.contains_key(&key) {
            let neutral = self.next_free(stem);
            self.names.insert(key, neutral);
        }
    }

    fn add_unless_generic(&mut self, name: &Name, stem: &str) {
        let name = name.as_str();
        if !word_ranges(name).into_iter().all(|word| self.vocabulary.has(&name[word])) {
            self.add(name, stem);
        }
    }

    fn name_by_its_words(&mut self, text: &str) {
        let (real, neutral) = (trim_punctuation(text), self.in_name(trim_punctuation(text)));
        if neutral != real {
            self.names.insert(real.to_lowercase(), neutral);
        }
    }

    fn next_free(&mut self, stem: &str) -> String {
        let after = self.last_numbers.get(stem).copied().unwrap_or_default();
        let is_free = |number: &u32| !self.taken.contains(&format!("{stem}{number}").to_lowercase());
        let number = (after + 1..).find(is_free).expect("few numbers are taken");
        self.last_numbers.insert(stem.to_owned(), number);
        format!("{stem}{number}")
    }

    /// Replaces the known names and all addresses in a text that the lab has written.
    pub fn in_sentence(&mut self, text: &str) -> String {
        self.rewrite(text, true)
    }

    /// Also replaces every other word that is not in the vocabulary.
    fn in_name(&mut self, text: &str) -> String {
        self.rewrite(text, false)
    }

    fn rewrite(&mut self, text: &str, is_sentence: bool) -> String {
        let (words, mut result, mut done) = (word_ranges(text), String::new(), 0);
        for (index, word) in words.iter().enumerate() {
            if word.start < done {
                continue;
            }
            let longest_first = words[index..].iter().take(MOST_WORDS).rev();
            let mut phrases = longest_first.map(|last| &text[word.start..last.end]);
            let known = phrases.find_map(|phrase| Some((phrase.len(), self.known(phrase, is_sentence)?)));
            let real = &text[word.clone()];
            let (length, neutral) = known
                .unwrap_or_else(|| (real.len(), if is_sentence { real.to_owned() } else { self.word(real) }));
            result.extend([&text[done..word.start], &neutral]);
            done = word.start + length;
        }
        result + &text[done..]
    }

    fn known(&mut self, phrase: &str, is_sentence: bool) -> Option<String> {
        // In a sentence, "files" is not the VM FILES.
        let is_english =
            is_sentence && phrase.chars().all(char::is_lowercase) && !self.spellings.contains(phrase);
        let name = || self.names.get(&phrase.to_lowercase()).filter(|_| !is_english).cloned();
        self.addresses.neutral(phrase).or_else(name)
    }

    fn word(&mut self, word: &str) -> String {
        // A number may be a size, a VLAN or the value of a setting.
        if self.vocabulary.has(word) || word.bytes().all(|letter| letter.is_ascii_digit()) {
            return word.to_owned();
        }
        let key = word.to_lowercase();
        self.words.get(&key).cloned().unwrap_or_else(|| {
            let neutral = self.next_free("Name");
            self.words.insert(key, neutral.clone());
            neutral
        })
    }

    /// The recipe of `session` with these names. It no longer counts as imported.
    pub(super) fn rename(mut self, mut recipe: Recipe, session: &Session) -> Recipe {
        let mut rename = |entry: &mut Entry<Command>| {
            entry.command = with_texts(&entry.command, &mut |text| self.in_name(text)).into();
        };
        recipe.commands.iter_mut().for_each(&mut rename);
        if let Some(aside) = &mut recipe.aside {
            aside.others.iter_mut().flat_map(|branch| &mut branch.journal).for_each(&mut rename);
            aside.undone.iter_mut().map(|undone| &mut undone.entry).for_each(&mut rename);
            for name in aside.others.iter_mut().map(|branch| &mut branch.name).chain([&mut aside.name]) {
                *name = self.in_name(name);
            }
        }
        let check = session.at_horizon(|world| ending::check_renamed(world, &mut |name| self.in_name(name)));
        Recipe { start: Start { preset: Preset::Empty, ..recipe.start }, check, ..recipe }
    }
}

fn inner_command(command: &Command) -> &Command {
    if let Command::In { command, .. } = command { command } else { command }
}

fn texts_of(command: &Command) -> Vec<String> {
    let mut texts = Vec::new();
    with_texts(command, &mut |text| {
        texts.push(text.to_owned());
        text.to_owned()
    });
    if let Command::Upkeep(Upkeep::Edit(Edit::Host(_, HostEdit::AddressInSubnet(_, address, bits)))) = command
    {
        texts.push(format!("{address}/{bits}"));
    }
    texts
}

/// The command with each of its texts replaced. The wire tables know every text, so it is written and read back.
fn with_texts(command: &Command, replace: &mut dyn FnMut(&str) -> String) -> Command {
    let mut out = Writer::default();
    let kind = command.put_row(&mut out);
    let mut input = Reader::new(&out.cells, &out.stems).renaming(replace);
    input.row(kind, |row| Command::take_row(kind, row)).expect("a command that was admitted can be read back")
}

fn trim_punctuation(text: &str) -> &str {
    text.trim_matches(|letter: char| !letter.is_alphanumeric())
}

/// The places of the runs of letters and digits.
fn word_ranges(text: &str) -> Vec<Range<usize>> {
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, letter) in text.char_indices().filter(|(_, letter)| letter.is_alphanumeric()) {
        match words.last_mut() {
            Some(word) if word.end == at => word.end += letter.len_utf8(),
            _ => words.push(at..at + letter.len_utf8()),
        }
    }
    words
}
