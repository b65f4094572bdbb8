//! Decides whether later lines continue an incident. That they name the same nodes, roles or disks proves little, because
//! most faults and all planned work touch those.

use super::timeline::{Entry, Timeline, distinct};
use super::{Cause, Exit, RootCause, Story, copies};

/// Some lines, and the story that they tell by themselves.
pub(super) struct Part<'a> {
    pub(super) entries: &'a [&'a Entry<'a>],
    pub(super) story: Story,
}

impl Part<'_> {
    fn faults(&self) -> impl Iterator<Item = &Cause> {
        self.story.causes.iter().filter(|it| it.trouble != RootCause::Planned)
    }

    /// Without those that only stopped for lack of quorum.
    fn lost_nodes(&self) -> usize {
        let lost = self.story.left.iter().filter(|it| it.exit != Exit::InOrder).map(|it| &it.node);
        distinct(lost.filter(|node| self.faults().any(|it| it.on.contains(node)))).len()
    }

    /// Whether the faults of `earlier` were over, and this is neither one of them again nor more of the same work.
    pub(super) fn begins_anew(&self, earlier: &Part<'_>, timeline: &Timeline<'_>) -> bool {
        let is_work = |it: &Cause| matches!(it.trouble, RootCause::Planned | RootCause::MoveFailed);
        let is_news = match self.faults().next() {
            Some(new) if !is_work(new) => {
                (self.lost_nodes() > 0) != (earlier.lost_nodes() > 0)
                    || !earlier.faults().any(|old| is_repeat(old, new))
            }
            _ => !self.story.left.is_empty() && !earlier.story.causes.iter().any(is_work),
        };
        // No known line says when the copies of a lost node or drive were repaired. Two lost nodes need no such help.
        let may_lack_copies = self.lost_nodes() < 2
            && self.entries.iter().any(|it| copies::is_loss(it))
            && (!earlier.story.left.is_empty() || earlier.entries.iter().any(|it| it.is_of_drive()));
        is_news
            && !may_lack_copies
            && earlier.faults().next().is_some()
            && earlier.story.left.iter().all(|it| it.back.is_some())
            && earlier.faults().all(|it| earlier.is_over(it, timeline))
    }

    fn is_over(&self, fault: &Cause, timeline: &Timeline<'_>) -> bool {
        let is_online_again = || {
            let kinds = ["resource-online", "resource-failed", "role-given-up", "csv-lost", "disk-missing"];
            self.entries.iter().rfind(|it| it.is(&kinds)).is_some_and(|it| it.says == "resource-online")
        };
        fault.until.is_some()
            || match fault.trouble {
                RootCause::MoveFailed => true,
                RootCause::RoleFailed | RootCause::StorageDown => is_online_again(),
                _ => timeline.cited(&fault.claim).all(|it| it.is_of_drive()),
            }
    }
}

fn is_repeat(old: &Cause, new: &Cause) -> bool {
    let is_same_thing = old.on == new.on || old.on.iter().any(|it| new.on.contains(it));
    is_same_thing && old.trouble.is_of_storage() == new.trouble.is_of_storage()
}
