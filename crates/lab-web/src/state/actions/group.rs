//! The headings under which the details and the menus list actions. Where Failover Cluster Manager has a name for a
//! group, it is used.

use super::ActionState;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Group {
    Repair,
    Replication,
    LiveMigration,
    QuickMigration,
    Move,
    Pause,
    Resume,
    Actions,
    Break,
    /// Failures in which no component is lost.
    Trouble,
    SetUp,
}

impl Group {
    /// From top to bottom.
    const ALL: [Group; 11] = [
        Group::Repair,
        Group::Replication,
        Group::LiveMigration,
        Group::QuickMigration,
        Group::Move,
        Group::Pause,
        Group::Resume,
        Group::Actions,
        Group::Break,
        Group::Trouble,
        Group::SetUp,
    ];

    pub(crate) fn heading(self) -> &'static str {
        match self {
            Group::Repair => "Repair",
            Group::Replication => "Replication",
            Group::LiveMigration => "Move: Live Migration",
            Group::QuickMigration => "Move: Quick Migration",
            Group::Move => "Move",
            Group::Pause => "Pause",
            Group::Resume => "Resume",
            Group::Actions => "Actions",
            Group::Break => "Break something",
            Group::Trouble => "Everyday problems",
            Group::SetUp => "Set up",
        }
    }
}

/// The actions of one group.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Section {
    pub group: Group,
    pub shown: Vec<ActionState>,
    pub folded: Vec<ActionState>,
}

impl Section {
    /// The label of its fold, with the number of actions in it.
    pub(crate) fn fold_label(&self) -> String {
        let words = match self.group {
            Group::Repair if !self.shown.is_empty() => "More repairs",
            Group::Repair | Group::Trouble => self.group.heading(),
            Group::LiveMigration | Group::QuickMigration | Group::Move => "Select Node",
            Group::Break => "More failures",
            Group::Replication | Group::Pause | Group::Resume | Group::Actions | Group::SetUp => {
                "More Actions"
            }
        };
        format!("{words} ({})", self.folded.len())
    }
}

/// Sorts actions into their groups, and leaves out the empty ones.
pub(crate) fn sections(states: &[ActionState]) -> Vec<Section> {
    let section = |group: Group| {
        let members = states.iter().filter(|state| state.action.group == group).cloned();
        let (folded, shown) = members.partition(|state| state.action.is_folded);
        Section { group, shown, folded }
    };
    Group::ALL.into_iter().map(section).filter(|it| it.shown.len() + it.folded.len() > 0).collect()
}
