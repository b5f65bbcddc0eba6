//! N1 and N3 are candidates in the same term. N2 votes for N1, and N3 keeps asking.

use std::ops::Range;

use super::present;
use crate::{Mark, N1, N2, N3, N4, N5, Node, Role, Simulation};

/// The state of N2 before it votes.
#[derive(Clone, Copy, Debug)]
pub(super) enum Voter {
    Current,
    /// It rejects the winner's first entries, so comparing logs doesn't prevent a second vote.
    Behind,
    FormerLeader,
}

pub(super) const VOTERS: [Voter; 3] = [Voter::Current, Voter::Behind, Voter::FormerLeader];

/// Something after the vote that must not free it.
#[derive(Clone, Copy, Debug)]
pub(super) enum Then {
    Heartbeat,
    OldMessages,
    Restart,
}

pub(super) fn describe_vote((voter, events): (Voter, &[Then])) -> String {
    let mut steps = vec![match voter {
        Voter::Current => "n2 votes",
        Voter::Behind => "n2 falls behind and votes",
        Voter::FormerLeader => "n2 votes as a former leader",
    }];
    steps.extend(events.iter().map(|event| match event {
        Then::Heartbeat => "gets a heartbeat",
        Then::OldMessages => "gets old messages again",
        Then::Restart => "restarts",
    }));
    steps.join(", then ")
}

pub(super) fn ask_twice(sim: &mut Simulation, (voter, events): (Voter, &[Then])) -> Option<()> {
    let beginning = sim.mark();
    match voter {
        Voter::Current => {}
        Voter::Behind => {
            sim.establish(N1, &present(sim, &[N3, N4, N5]))?;
            sim.run_for(110);
            sim.depose(&sim.others(N2))?;
        }
        Voter::FormerLeader => {
            sim.establish(N2, &sim.others(N2))?;
            sim.run_for(110);
        }
    }
    let start = sim.mark();
    sim.nominate_both([N1, N3], &present(sim, &[N2, N4, N5]))?;
    let (old, requests) = (beginning..start, start..sim.mark());
    // A former leader learns the term from these responses, so its vote doesn't change the term.
    sim.round_trip(N2, N1, old.clone());
    for (candidate, voter) in [N1, N3].into_iter().zip(present(sim, &[N4, N5])) {
        keep_asking(sim, candidate, voter, &requests);
    }
    keep_asking(sim, N1, N2, &requests);
    (sim.role(N1) == Role::Leader).then_some(())?;
    for event in events {
        match event {
            Then::Heartbeat => {
                sim.only(&[N1]);
                sim.run_for(110);
                sim.redeliver(N1, N2, requests.end..sim.mark());
            }
            Then::OldMessages => {
                sim.redeliver_reversed(N1, N2, old.start..requests.end);
                sim.redeliver(N3, N2, old.clone());
            }
            Then::Restart => sim.restart(&[N1, N2]),
        }
        sim.round_trip(N3, N2, requests.clone());
    }
    // The winner has no vote to give either, even once it has stepped down.
    for voter in [N2, N1] {
        keep_asking(sim, N3, voter, &requests);
    }
    Some(())
}

/// Repeats a request while the voter's clock runs, because leader stickiness wears off, and pre-vote and
/// check-quorum change a node's role within a term.
fn keep_asking(sim: &mut Simulation, candidate: Node, voter: Node, requests: &Range<Mark>) {
    sim.only(&[voter]);
    for pause in [160, 150, 200, 300, 300, 1_000, 0] {
        sim.round_trip(candidate, voter, requests.clone());
        let is_over = |sim: &Simulation| {
            sim.role(candidate) != Role::Candidate || sim.term(voter) > sim.term(candidate)
        };
        if sim.run_until(pause, is_over).is_some() {
            return;
        }
    }
}
