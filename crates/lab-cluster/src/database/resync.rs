//! Resync: recovers from messages that were lost while the route stayed up, for example when a cable was out for a few
//! seconds. The leader repeats the current version periodically, and members repeat anything that it seems to lack.

use lab_units::{NodeId, NodeSet};

use crate::database::Tag;
use crate::io::{Output, Timer};
use crate::message::{Message, Request};
use crate::rules::timing;
use crate::running::{Running, set_timer};

impl Running {
    /// Leader: starts the resync timer.
    pub(crate) fn start_resync(&mut self, out: &mut Vec<Output>) {
        let token = self.next_token();
        if let Some(leader) = &mut self.leader {
            leader.resync = token;
            set_timer(timing::RESYNC, Timer::Resync(token), out);
        }
    }

    pub(crate) fn on_resync_timer(&mut self, token: u64, out: &mut Vec<Output>) {
        let Some(leader) = self.leader.as_ref().filter(|leader| leader.resync == token) else { return };
        let unheard = leader.unreported();

        let (tag, witness) = (self.db.tag, self.witness.is_held());
        let lacking_disks = self.nodes_lacking_disks();
        self.send_to_members(Message::Resync { tag, unheard, witness, lacking_disks }, out);
        self.repeat_releases(out);
        self.repeat_moves(out);
        self.announce_view_to_outsiders(out);
        self.repeat_reports(out);
        set_timer(timing::RESYNC, Timer::Resync(token), out);
    }

    pub(crate) fn on_resync(
        &mut self,
        from: NodeId,
        (tag, unheard, witness, lacking_disks): (Tag, NodeSet, bool, NodeSet),
        out: &mut Vec<Output>,
    ) {
        if self.current_leader() != Some(from) {
            return;
        }
        if witness {
            self.witness.start_round();
        }
        self.repeat_network_report();
        self.announce_view_to_outsiders(out);
        if self.db.tag < tag {
            return self.send(from, Message::NeedDatabase, out);
        }
        if unheard.contains(self.me) {
            return self.report_hosting(out);
        }
        if self.db.prior_votes.is_some() {
            self.send(from, Message::Stored(self.db.tag), out);
        }
        self.correct_disk_report(lacking_disks, out);
        self.send_order(out);
        if self.leaving {
            self.send_request(Request::Leave, out);
        }
        self.repeat_reports(out);
    }
}
