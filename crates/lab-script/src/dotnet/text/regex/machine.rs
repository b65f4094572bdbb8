//! Compiles the tree of a pattern and runs it by backtracking. The choices still open live on the heap, and every
//! instruction is metered, so a pattern that explodes ends at the step limit.

use std::ops::Range;
use std::rc::Rc;

use super::set::Set;
use super::syntax::{Anchor, Node};
use crate::dotnet::text::character::upper;
use crate::meter::Meter;
use crate::{Category, ErrorRecord};

/// Counted repeats are written out, up to this many nodes.
const MAX_NODES: usize = 50_000;
/// Enough for `.*` on the longest text.
const MAX_REMEMBERED: usize = crate::meter::MAX_TEXT_BYTES + 1024;
const WORK_PER_STEP: usize = 8;

/// `back`: inside a lookbehind, which reads from right to left.
enum Op {
    One {
        set: Rc<Set>,
        back: bool,
    },
    Anchor(Anchor),
    Resumed,
    /// Tries the first address, and the second if that fails.
    Fork(usize, usize),
    Jump(usize),
    /// Notes the place in the text.
    Mark(usize),
    Capture {
        group: usize,
        mark: usize,
    },
    /// Leaves a loop whose last round matched nothing.
    Stalled {
        mark: usize,
        exit: usize,
    },
    Reference {
        group: usize,
        ignores_case: bool,
        back: bool,
    },
    /// Runs what follows up to its `Done`, and never backtracks into it.
    Inner {
        wanted: bool,
        moves: bool,
        next: usize,
    },
    Done,
}

#[derive(Default)]
pub(super) struct Program {
    ops: Vec<Op>,
    marks: usize,
    pub(super) nodes: usize,
    /// The group names, by number.
    pub(super) names: Vec<String>,
}

impl Program {
    pub(super) fn compile(&mut self, tree: &Node, names: Vec<String>) -> Result<(), String> {
        self.names = names;
        self.add(tree, false)?;
        self.ops.push(Op::Done);
        Ok(())
    }

    /// The number of the group with this name or number.
    pub(super) fn group(&self, name: &str) -> Option<usize> {
        let numbered = || name.parse().ok().filter(|number| *number < self.names.len());
        self.names.iter().position(|known| known == name).or_else(numbered)
    }

    /// Keeps room for an instruction whose target is not known yet.
    fn reserve(&mut self) -> usize {
        self.ops.push(Op::Done);
        self.ops.len() - 1
    }

    fn mark(&mut self) -> usize {
        self.ops.push(Op::Mark(self.marks));
        self.marks += 1;
        self.marks - 1
    }

    fn add(&mut self, node: &Node, back: bool) -> Result<(), String> {
        self.nodes += 1;
        if self.nodes > MAX_NODES {
            return Err("It has more repetitions than this console supports.".into());
        }
        match node {
            Node::One(set) => self.ops.push(Op::One { set: set.clone(), back }),
            Node::Anchor(test) => self.ops.push(Op::Anchor(*test)),
            Node::Resumed => self.ops.push(Op::Resumed),
            Node::Row(row) if back => row.iter().rev().try_for_each(|node| self.add(node, back))?,
            Node::Row(row) => row.iter().try_for_each(|node| self.add(node, back))?,
            Node::Either(choices) => self.either(choices, back)?,
            Node::Group(name, inner) => {
                let mark = self.mark();
                self.add(inner, back)?;
                self.ops.push(Op::Capture { group: self.group(name).unwrap_or(0), mark });
            }
            Node::Reference { group, ignores_case } => {
                let group =
                    self.group(group).ok_or_else(|| format!("Reference to undefined group {group}."))?;
                self.ops.push(Op::Reference { group, ignores_case: *ignores_case, back });
            }
            Node::Look { inner, behind, wanted } => self.inner(inner, *behind, *wanted, false)?,
            Node::Atomic(inner) => self.inner(inner, back, true, true)?,
            Node::Repeat { inner, fewest, most, lazy } => {
                (0..*fewest).try_for_each(|_| self.add(inner, back))?;
                self.optional(inner, most.map(|most| most - fewest), *lazy, back)?;
            }
        }
        Ok(())
    }

    fn either(&mut self, choices: &[Node], back: bool) -> Result<(), String> {
        let Some((last, others)) = choices.split_last() else { return Ok(()) };
        let mut exits = Vec::new();
        for choice in others {
            let fork = self.reserve();
            self.add(choice, back)?;
            exits.push(self.reserve());
            self.ops[fork] = Op::Fork(fork + 1, self.ops.len());
        }
        self.add(last, back)?;
        for exit in exits {
            self.ops[exit] = Op::Jump(self.ops.len());
        }
        Ok(())
    }

    fn inner(&mut self, node: &Node, back: bool, wanted: bool, moves: bool) -> Result<(), String> {
        let start = self.reserve();
        self.add(node, back)?;
        self.ops.push(Op::Done);
        self.ops[start] = Op::Inner { wanted, moves, next: self.ops.len() };
        Ok(())
    }

    fn optional(&mut self, node: &Node, times: Option<u32>, lazy: bool, back: bool) -> Result<(), String> {
        let mut forks = Vec::new();
        for _ in 0..times.unwrap_or(1) {
            forks.push(self.reserve());
            let mark = (times.is_none() && !matches!(node, Node::One(_))).then(|| self.mark());
            self.add(node, back)?;
            if let Some(mark) = mark {
                self.ops.push(Op::Stalled { mark, exit: self.ops.len() + 2 });
            }
        }
        if times.is_none() {
            self.ops.push(Op::Jump(forks[0]));
        }
        let exit = self.ops.len();
        for fork in forks {
            self.ops[fork] = if lazy { Op::Fork(exit, fork + 1) } else { Op::Fork(fork + 1, exit) };
        }
        Ok(())
    }

    /// The first `most` matches from a byte on.
    pub(super) fn find(
        &self,
        text: &str,
        from: usize,
        most: usize,
        meter: &mut Meter,
    ) -> Result<Vec<Match>, ErrorRecord> {
        let marks = vec![0; self.marks];
        let mut search = Search {
            ops: &self.ops,
            text,
            resumed: from,
            marks,
            captures: Vec::new(),
            undo: Vec::new(),
            work: self.marks,
            meter,
        };
        let (mut all, mut start) = (Vec::new(), from);
        while start <= text.len() && all.len() < most {
            if text.is_char_boundary(start)
                && let Some(end) = search.run(0, start)?
            {
                search.meter.charge(1 + search.captures.len() as u64)?;
                all.push(Match { whole: start..end, captures: search.captures.split_off(0) });
                search.resumed = end;
            }
            start = search.resumed.max(start + 1);
        }
        Ok(all)
    }
}

/// One match, in bytes.
pub(crate) struct Match {
    pub(crate) whole: Range<usize>,
    /// Every capture in order, with the number of its group.
    pub(super) captures: Vec<(usize, Range<usize>)>,
}

enum Undo {
    Choice { address: usize, at: usize, captures: usize },
    Mark(usize, usize),
}

struct Search<'s> {
    ops: &'s [Op],
    text: &'s str,
    resumed: usize,
    marks: Vec<usize>,
    captures: Vec<(usize, Range<usize>)>,
    undo: Vec<Undo>,
    work: usize,
    meter: &'s mut Meter,
}

impl Search<'_> {
    /// Where the match from this place ends.
    fn run(&mut self, mut address: usize, mut at: usize) -> Result<Option<usize>, ErrorRecord> {
        let (floor, captured) = (self.undo.len(), self.captures.len());
        while !matches!(self.ops[address], Op::Done) {
            self.charge()?;
            let Some(next) = self.step(address, at)?.or_else(|| self.backtrack(floor)) else {
                self.captures.truncate(captured);
                return Ok(None);
            };
            (address, at) = next;
        }
        self.undo.truncate(floor);
        Ok(Some(at))
    }

    fn charge(&mut self) -> Result<(), ErrorRecord> {
        const HINT: &str = "A pattern with a repeat inside a repeat, such as (a+)+, can take very long.";
        self.work += 1;
        if self.work < WORK_PER_STEP {
            return Ok(());
        }
        if self.undo.len() + self.captures.len() > MAX_REMEMBERED {
            return Err(ErrorRecord::mistake(
                Category::LimitsExceeded,
                "TextTooLong",
                "The text is too long for this pattern.",
            ));
        }
        self.meter
            .charge((std::mem::take(&mut self.work) / WORK_PER_STEP) as u64)
            .map_err(|error| error.hint(HINT))
    }

    /// The next address and place; `None` if the text does not fit.
    fn step(&mut self, address: usize, at: usize) -> Result<Option<(usize, usize)>, ErrorRecord> {
        let place = match self.ops[address] {
            Op::One { ref set, back } => {
                self.work += set.size() / 4;
                self.read(at, back).filter(|(c, _)| set.holds(*c)).map(|(_, next)| next)
            }
            Op::Anchor(test) => test(&self.text[..at], &self.text[at..]).then_some(at),
            Op::Resumed => (at == self.resumed).then_some(at),
            Op::Fork(first, second) => {
                self.undo.push(Undo::Choice { address: second, at, captures: self.captures.len() });
                return Ok(Some((first, at)));
            }
            Op::Jump(target) => return Ok(Some((target, at))),
            Op::Mark(mark) => {
                self.undo.push(Undo::Mark(mark, std::mem::replace(&mut self.marks[mark], at)));
                Some(at)
            }
            Op::Capture { group, mark } => {
                self.captures.push((group, at.min(self.marks[mark])..at.max(self.marks[mark])));
                Some(at)
            }
            Op::Stalled { mark, exit } if self.marks[mark] == at => return Ok(Some((exit, at))),
            Op::Stalled { .. } | Op::Done => Some(at),
            Op::Reference { group, ignores_case, back } => {
                self.match_backreference(group, ignores_case, back, at)
            }
            Op::Inner { wanted, moves, next } => {
                let end = self.run(address + 1, at)?;
                return Ok((end.is_some() == wanted).then_some((next, end.filter(|_| moves).unwrap_or(at))));
            }
        };
        Ok(place.map(|at| (address + 1, at)))
    }

    fn backtrack(&mut self, floor: usize) -> Option<(usize, usize)> {
        while self.undo.len() > floor {
            match self.undo.pop()? {
                Undo::Mark(mark, old) => self.marks[mark] = old,
                Undo::Choice { address, at, captures } => {
                    self.captures.truncate(captures);
                    return Some((address, at));
                }
            }
        }
        None
    }

    fn read(&self, at: usize, back: bool) -> Option<(char, usize)> {
        if back {
            self.text[..at].chars().next_back().map(|c| (c, at - c.len_utf8()))
        } else {
            self.text[at..].chars().next().map(|c| (c, at + c.len_utf8()))
        }
    }

    fn match_backreference(
        &mut self,
        group: usize,
        ignores_case: bool,
        back: bool,
        mut at: usize,
    ) -> Option<usize> {
        let (_, range) =
            self.captures.iter().rev().inspect(|_| self.work += 1).find(|(of, _)| *of == group)?;
        let mut captured = self.text[range.clone()].chars();
        while let Some(wanted) = if back { captured.next_back() } else { captured.next() } {
            self.work += 1;
            (_, at) = self
                .read(at, back)
                .filter(|(c, _)| *c == wanted || (ignores_case && upper(*c) == upper(wanted)))?;
        }
        Some(at)
    }
}
