//! Makes nodes take and send snapshots, judging only by the size of their storage.

use std::ops::Range;

use crate::{Mark, N1, N2, N3, Node, Simulation};

/// With its unique prefix, a large value has just under 500 bytes.
pub(super) const LARGE: usize = 490;

/// This many large values exceed the storage limit.
const OVERFLOW: usize = 70;

/// Writes more than the limit through `group`, so that its leader has to discard whatever came before.
pub(super) fn overflow(sim: &mut Simulation, group: &[Node]) {
    sim.only(group);
    sim.expect_progress(group);
    for number in 0..OVERFLOW {
        let op = sim.put(["a", "b"][number % 2], LARGE);
        sim.expect_success(9, group, op);
        sim.expect_bounded_storage(group);
    }
}

/// Commits a large value, and waits for `node` to apply it.
pub(super) fn write_large(sim: &mut Simulation, leader: Node, node: Node) -> Option<()> {
    let op = sim.put("a", LARGE);
    let call = sim.commit(9, leader, op)?;
    sim.run_until(1_000, |sim| sim.has_applied(node, call));
    Some(())
}

/// Writes until the storage of `node` shrinks, at which point its log is as short as it gets. Returns
/// the number of writes.
pub(super) fn write_until_compaction(
    sim: &mut Simulation,
    leader: Node,
    node: Node,
) -> Option<usize> {
    for count in 1..=OVERFLOW {
        let before = sim.stored_bytes(node);
        write_large(sim, leader, node)?;
        if sim.stored_bytes(node) < before {
            return Some(count);
        }
    }
    Some(OVERFLOW)
}

/// Why a leader sends a snapshot to a follower that has all of its entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// This is enough for a leader that resends whatever isn't acknowledged.
    DelayedAcknowledgment,
    /// A leader that pipelines only goes back for a rejection.
    DelayedRejection,
}

impl Cause {
    pub fn describe(self) -> String {
        let response = match self {
            Self::DelayedAcknowledgment => "acknowledgment",
            Self::DelayedRejection => "rejection",
        };
        format!("a delayed {response} makes n2 appear to need a snapshot")
    }
}

pub(super) const CAUSES: [Cause; 2] = [Cause::DelayedAcknowledgment, Cause::DelayedRejection];

/// Makes the leader N1 compact all but its latest entry, and believe that N2 needs the snapshot. In fact,
/// N2 has even that entry, which N3 lacks. Returns the messages that include the acknowledgments of N2,
/// which haven't arrived. The snapshot follows them.
pub(super) fn provoke_snapshot(sim: &mut Simulation, cause: Cause) -> Option<Range<Mark>> {
    sim.only(&[N1]);
    let mut previous = sim.mark()..sim.mark();
    let mut previous_rejection = previous.clone();
    for _ in 0..OVERFLOW {
        let op = sim.put("a", LARGE);
        sim.send(9, N1, op);
        sim.run_for(10);
        let heartbeat = sim.mark();
        sim.run_for(100);
        let end = sim.mark();
        if cause == Cause::DelayedRejection {
            sim.redeliver(N1, N2, heartbeat..end);
        }
        let rejection = end..sim.mark();
        sim.redeliver(N1, N2, previous.end..end);
        let (latest, before) = (previous.end..sim.mark(), sim.stored_bytes(N1));
        sim.round_trip(N1, N3, previous.clone());
        if sim.stored_bytes(N1) < before {
            // Any message so far may tell N2 what is committed, and then it would ignore the snapshot.
            let delayed = previous.start..sim.mark();
            sim.redeliver(N2, N1, previous_rejection);
            return Some(delayed);
        }
        sim.redeliver_reversed(N2, N1, previous);
        (previous, previous_rejection) = (latest, rejection);
    }
    None
}
