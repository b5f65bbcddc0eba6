//! The ending that all schedules share. It turns hidden damage into a broken guarantee.
//!
//! A healthy leader repairs a follower that has lost an entry, and nobody sees a follower's store or
//! sessions. So the ending takes the leader away, and makes the cluster depend on the victim: first as
//! the only voter that can stop an outdated candidate, and then as the leader.

use std::collections::BTreeSet;

use super::timeline::names;
use super::{Mark, Simulation, Stage};
use crate::protocol::{Node, Op, name};

/// How many of the first and of the last messages on a link arrive again.
const REPLAYED: usize = 8;

/// What happens before the cluster depends on the victim. Each step exposes some damage and repairs
/// other damage: a restart shows what is wrong in storage, but discards what is wrong in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    Immediate,
    /// The victim restarts, in the stages that have crashes.
    Restart,
    /// The victim's old messages arrive again.
    Replay,
    /// A write commits without the rivals, and then both of the above happen.
    Full,
}

impl Ending {
    pub const ALL: [Self; 4] = [Self::Immediate, Self::Full, Self::Replay, Self::Restart];
}

impl Simulation {
    pub(super) fn end_schedule(
        &mut self,
        ending: Ending,
        victim: Node,
        rivals: &[Node],
        start: Mark,
    ) {
        let has_log = self.stage >= Stage::Replication;
        self.restart(&self.nodes_that_are_down());
        if ending == Ending::Full && has_log {
            let mut majority = self.nodes();
            majority.retain(|node| !rivals.contains(node));
            self.only(&majority);
            let op = self.append("x");
            self.expect_success(0, &majority, op);
        }
        self.freeze();
        if matches!(ending, Ending::Restart | Ending::Full) && self.stage >= Stage::Recovery {
            self.restart(&[victim]);
        }
        if matches!(ending, Ending::Replay | Ending::Full) {
            if !has_log {
                self.nominate(victim, rivals);
            }
            self.replay_messages(victim, start);
            self.freeze();
        }

        self.note(format!(
            "from here on, {} has to form a majority with {}",
            name(victim),
            names(rivals)
        ));
        let group = [rivals, &[victim]].concat();
        // A rival only wins if the victim has nothing that it lacks.
        if self.establish(group[0], &group[1..]).is_some() && has_log {
            self.read_all_keys(&group);
        }
        if self.latest_leader(&group) != Some(victim) {
            self.elect(victim, rivals);
        }
        self.only(&group);
        if has_log {
            self.expect_progress(&group);
            self.read_all_keys(&group);
            if self.stage >= Stage::Clients {
                self.retry_latest_requests(&group);
            }
        } else {
            self.expect_leader(&group);
        }
    }

    /// Delivers messages to and from `node` again, the oldest last.
    fn replay_messages(&mut self, node: Node, start: Mark) {
        let sent = start..self.mark();
        for other in self.others(node) {
            for (from, to) in [(other, node), (node, other)] {
                let mut messages = self.messages_on(from, to, sent.clone());
                if messages.len() > 2 * REPLAYED {
                    messages.drain(REPLAYED..messages.len() - REPLAYED);
                }
                messages.reverse();
                self.deliver_late(&messages);
            }
        }
    }

    /// Makes the leader of `group` show its sessions. Read the keys before this, because a retry also
    /// restores a write that a node has lost.
    pub(super) fn retry_latest_requests(&mut self, group: &[Node]) {
        let mut rewritten = BTreeSet::new();
        for call in self.clients.latest_calls() {
            self.expect_retry_to_succeed(call, group);
            let op = &self.clients[call].op;
            rewritten.extend(op.value().map(|_| op.key().to_owned()));
        }
        for key in rewritten {
            self.expect_success(0, group, Op::Get(key));
        }
    }
}
