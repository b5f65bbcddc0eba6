//! The scenarios of `raftkv_election`.

use super::BOTH_SIZES;
use super::double_vote::{Then, VOTERS, ask_twice, describe_vote};
use super::titles::number_of;
use crate::sim::product;
use crate::{N1, N2, N3, N4, N5, Op, Role, Stage};

const STAGE: Stage = Stage::Election;

pub fn a_single_node_elects_itself() {
    STAGE.run(1, |sim| {
        sim.expect_leader(&[N1]);
        sim.expect_result(1, Op::append("x", "a"), Some("a"));
        Some(())
    });
}

pub fn a_healthy_cluster_elects_a_leader_and_keeps_it() {
    for nodes in [3, 5] {
        STAGE.run(nodes, |sim| {
            let leader = sim.expect_leader(&sim.nodes());
            sim.expect_same_leader(leader, 5_000);
            Some(())
        });
    }
}

pub fn an_idle_cluster_sends_few_messages() {
    STAGE.run(3, |sim| {
        sim.expect_leader(&sim.nodes());
        sim.run_for(500);
        let start = sim.mark();
        sim.run_for(2_000);
        sim.expect_few_messages(start);
        Some(())
    });
}

pub fn the_majority_replaces_an_unreachable_leader() {
    for nodes in [3, 5] {
        STAGE.run(nodes, |sim| {
            for _ in 0..5 {
                let leader = sim.expect_leader(&sim.nodes());
                let majority = &sim.others(leader)[..nodes / 2 + 1];
                sim.partition(majority);
                sim.expect_leader(majority);
                sim.heal();
            }
            Some(())
        });
    }
}

pub fn a_deposed_leader_can_be_elected_again() {
    STAGE.family(N1, &[N2]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.nominate(N2, &[N3])?;
        sim.only(&[N1, N2]);
        sim.expect_leader(&[N1, N2]);
        // N3 can only win once it has any no-op entry of that leader.
        sim.heal();
        sim.expect_leader(&sim.nodes());
        sim.depose(&sim.nodes())?;
        sim.establish(N3, &[N1])?;
        sim.establish(N1, &[N2])
    });
}

pub fn a_minority_elects_no_leader() {
    STAGE.run(5, |sim| {
        sim.partition(&[N1, N2]);
        sim.run_for(3_000);
        sim.expect_leader(&[N3, N4, N5]);
        Some(())
    });
}

pub fn a_node_votes_once_per_term() {
    let events: [&[Then]; 2] = [&[Then::Heartbeat], &[Then::OldMessages, Then::Heartbeat]];
    for rivals in BOTH_SIZES {
        STAGE
            .family(N2, rivals)
            .sweep(describe_vote, product(VOTERS, events), ask_twice);
    }
}

/// With pre-vote, a voter times out and stays in the term in which it has voted.
pub fn a_timeout_does_not_free_the_vote() {
    STAGE.family(N2, &[N3]).sweep(
        |voter| describe_vote((voter, &[])),
        VOTERS,
        |sim, voter| ask_twice(sim, (voter, &[])),
    );
}

pub fn a_candidate_has_voted_for_itself() {
    STAGE.family(N2, &[N3]).run(|sim| {
        let start = sim.mark();
        sim.nominate_both([N1, N2], &[N3])?;
        let requests = start..sim.mark();
        sim.redeliver(N1, N2, requests.clone());
        sim.round_trip(N2, N1, requests.clone());
        sim.redeliver(N2, N1, requests.end..sim.mark());
        sim.round_trip(N1, N3, requests);
        Some(())
    });
}

pub fn a_candidate_follows_the_winner_of_its_term() {
    STAGE.family(N2, &[N3]).run(|sim| {
        let start = sim.mark();
        sim.nominate_both([N1, N2], &[N3])?;
        sim.round_trip(N1, N3, start..sim.mark());
        sim.only(&[N1]);
        sim.run_for(110);
        (sim.role(N1) == Role::Leader && sim.term(N1) == sim.term(N2)).then_some(())?;
        sim.redeliver(N1, N2, start..sim.mark());
        if sim.role(N2) != Role::Follower {
            sim.fail(
                "a candidate didn't follow the leader of its term",
                "n2 has received the heartbeats of n1",
            );
        }
        Some(())
    });
}

pub fn a_duplicated_vote_counts_once() {
    STAGE.family(N1, &[N4, N5]).run(|sim| {
        let start = sim.mark();
        sim.nominate(N1, &[N2, N3])?;
        sim.redeliver(N1, N2, start..sim.mark());
        for _ in 0..3 {
            sim.redeliver(N2, N1, start..sim.mark());
        }
        Some(())
    });
}

pub fn a_vote_only_counts_in_its_own_term() {
    STAGE.family(N1, &[N2, N3]).run(|sim| {
        let first = sim.mark();
        sim.nominate(N1, &[N2, N3, N4, N5])?;
        sim.round_trip(N1, N2, first..sim.mark());
        sim.redeliver(N1, N3, first..sim.mark());
        let second = sim.mark();
        sim.nominate(N1, &[N4, N5])?;
        // In the new term, only N4 votes. The vote of N2 was counted before, and that of N3 is late.
        sim.round_trip(N1, N4, second..sim.mark());
        sim.redeliver(N3, N1, first..second);
        Some(())
    });
}

pub fn a_late_vote_does_not_revive_a_candidacy() {
    STAGE.family(N1, &[N3]).run(|sim| {
        let start = sim.mark();
        sim.nominate(N1, &[N2])?;
        sim.redeliver(N1, N2, start..sim.mark());
        let votes = start..sim.mark();
        sim.establish(N2, &[N1, N3])?;
        sim.redeliver(N2, N1, votes);
        Some(())
    });
    // The candidate has lost to another one in the same term, or has only heard of a later term.
    STAGE
        .family(N1, &[N4, N5])
        .sweep(number_of("later terms"), [0, 1], |sim, terms| {
            let start = sim.mark();
            sim.nominate_both([N1, N2], &[N3, N4, N5])?;
            sim.redeliver(N1, N3, start..sim.mark());
            for _ in 0..terms {
                sim.nominate(N2, &[N4, N5])?;
            }
            for voter in [N4, N5] {
                sim.round_trip(N2, voter, start..sim.mark());
            }
            // Neither a denial nor a pre-vote is a vote.
            for voter in [N4, N5, N3, N2] {
                sim.redeliver(N1, voter, start..sim.mark());
                sim.redeliver(voter, N1, start..sim.mark());
            }
            sim.redeliver(N3, N1, start..sim.mark());
            (sim.role(N2) == Role::Leader).then_some(())
        });
}

pub fn old_messages_do_no_harm() {
    STAGE.family(N1, &[N3]).run(|sim| {
        let start = sim.mark();
        for leader in [N1, N2, N3, N1] {
            sim.establish(leader, &sim.others(leader))?;
        }
        let old = start..sim.mark();
        for from in sim.nodes() {
            for to in sim.others(from) {
                sim.round_trip(from, to, old.clone());
            }
        }
        Some(())
    });
}

pub fn random_elections_are_safe() {
    STAGE.test_or_soak(3, || {
        STAGE.run(5, |sim| {
            sim.run_random_elections(60);
            Some(())
        });
    });
}

pub fn elections_survive_random_faults() {
    STAGE.test_or_soak(5, || {
        STAGE.run_random_faults(3, 2);
        STAGE.run_random_faults(5, 2);
    });
}
