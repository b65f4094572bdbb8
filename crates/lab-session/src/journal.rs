//! The commands and their times. Together with the start, they define a run.

use lab_kernel::SimTime;
use lab_units::Shared;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry<C> {
    /// When the command was submitted. The run had already settled at that instant.
    pub time: SimTime,
    /// The command. Branches share it.
    pub command: Shared<C>,
}

impl<C> Entry<C> {
    pub fn new(time: SimTime, command: C) -> Self {
        Self { time, command: command.into() }
    }
}

/// The number of entries that both journals have in common at their start.
pub(crate) fn common_prefix<C: PartialEq>(a: &[Entry<C>], b: &[Entry<C>]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

/// The time of the command after the first `played` ones.
pub(crate) fn next_time<C>(journal: &[Entry<C>], played: usize) -> Option<SimTime> {
    journal.get(played).map(|entry| entry.time)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn journals_diverge_where_a_command_or_its_time_differs() {
        let entry = |nanos, command| Entry::new(SimTime::from_nanos(nanos), command);
        let base = [entry(1, 'a'), entry(2, 'b')];
        assert_eq!(common_prefix(&base, &base), 2);
        assert_eq!(common_prefix(&base, &[entry(1, 'a'), entry(2, 'c')]), 1);
        assert_eq!(common_prefix(&base, &[entry(3, 'a')]), 0);
    }
}
