//! The scenarios of `raftkv_recovery`.

use super::double_vote::{Then, VOTERS, ask_twice, describe_vote};
use super::forwarding::{Between, Request, describe_requests, request_twice};
use super::rejoin::{Missed, Victim, describe_brief_rejoin, rejoin, rejoin_briefly};
use super::titles::number_of;
use crate::sim::{Ending, product};
use crate::{N1, N2, N3, N5, Op, Simulation, Stage};

const STAGE: Stage = Stage::Recovery;

pub fn a_single_node_keeps_its_data() {
    STAGE.run(1, |sim| {
        let mut expected = String::new();
        sim.expect_result(2, Op::put("", ""), None);
        for _ in 0..3 {
            for text in ["a", "b", " ", ",", ":", "|", "\n", "\"", "é", "🦀", "null"] {
                expected += text;
                sim.expect_result(1, Op::append("x", text), Some(&expected));
            }
            sim.restart(&[N1]);
        }
        Some(())
    });
}

pub fn acknowledged_writes_survive_a_crash_of_every_node() {
    STAGE.run(3, |sim| {
        for _ in 0..2 {
            for client in 1..=12 {
                sim.expect_success(client, &sim.nodes(), Op::append("x", &format!("{client},")));
            }
            sim.only(&[]);
            sim.restart(&sim.nodes());
            sim.run_for(10);
            sim.heal();
        }
        Some(())
    });
}

pub fn the_term_survives_a_restart() {
    STAGE.run(3, |sim| {
        // N1 learns a term as a follower that didn't vote, then as a candidate, and then from a response.
        sim.establish(N2, &[N3])?;
        sim.heal();
        sim.expect_leader(&sim.nodes());
        sim.restart(&[N1]);
        sim.nominate(N1, &[N2, N3])?;
        sim.restart(&[N1]);
        sim.establish(N1, &[N2, N3])?;
        sim.nominate(N2, &[N3])?;
        let start = sim.mark();
        sim.only(&[N1]);
        sim.run_for(110);
        sim.round_trip(N1, N2, start..sim.mark());
        sim.restart(&[N1]);
        Some(())
    });
}

/// Makes N1 and N2 candidates in the same term, and has N3 vote for N1. After restarts, N2 asks too.
fn vote_and_restart(sim: &mut Simulation, before_the_vote: impl Fn(&mut Simulation)) -> Option<()> {
    let start = sim.mark();
    sim.nominate(N1, &[N3])?;
    sim.nominate(N2, &[N3])?;
    (sim.term(N1) == sim.term(N2)).then_some(())?;
    let requests = start..sim.mark();
    before_the_vote(sim);
    sim.round_trip(N1, N3, requests.clone());
    for voter in [N3, N1] {
        sim.restart(&[voter]);
        sim.round_trip(N2, voter, requests.clone());
    }
    Some(())
}

pub fn a_vote_survives_a_restart() {
    let events: [&[Then]; 2] = [
        &[Then::Restart],
        &[Then::Heartbeat, Then::Restart, Then::Restart],
    ];
    STAGE.family(N2, &[N3]).endings(&[Ending::Immediate]).sweep(
        describe_vote,
        product(VOTERS, events),
        ask_twice,
    );
}

pub fn a_vote_is_stored_even_if_the_term_does_not_change() {
    STAGE.run(3, |sim| {
        let start = sim.mark();
        sim.establish(N3, &[N1, N2])?;
        // N3 learns the new term from the responses to its old messages.
        vote_and_restart(sim, |sim| sim.round_trip(N3, N1, start..sim.mark()))
    });
    // With pre-vote, it can also learn the term from a rejection.
    STAGE.run(3, |sim| {
        vote_and_restart(sim, |sim| {
            let start = sim.mark();
            sim.only(&[N3]);
            sim.run_for(1_100);
            sim.round_trip(N3, N1, start..sim.mark());
        })
    });
}

/// Only one of the two nodes that have the writes comes back.
pub fn a_write_is_stored_before_it_is_acknowledged() {
    for witness in [N1, N2] {
        STAGE
            .family(witness, &[N3])
            .endings(&[Ending::Restart])
            .sweep(number_of("concurrent writes"), [1, 2, 9], |sim, count| {
                sim.establish(N1, &[N2, N3])?;
                sim.only(&[N1, N2]);
                for client in 2..=count {
                    sim.send_append(client, N1);
                }
                sim.commit_append(1, N1)?;
                if count == 2 {
                    // Recovery must leave storage fit for another recovery.
                    sim.freeze();
                    sim.restart(&[witness]);
                }
                Some(())
            });
    }
}

pub fn a_stored_entry_is_not_necessarily_committed() {
    STAGE.family(N1, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1]);
        sim.send_append(1, N1);
        sim.run_for(110);
        sim.restart(&[N1]);
        sim.establish(N2, &[N3])
    });
    // The node crashes once it has heard a commit index that covers its conflicting entries.
    let victims = [Missed::Writes(3), Missed::Terms(2)].map(|missed| Victim::new(4, missed));
    STAGE.family(N2, &[N3]).endings(&[Ending::Restart]).sweep(
        describe_brief_rejoin,
        product(victims, [1, 2]),
        rejoin_briefly,
    );
}

/// N3 lacks the last write. It only wins if the log of N2 ends in an old term again.
pub fn replaced_entries_do_not_come_back() {
    let victim = |tail| Victim::new(tail, Missed::Writes(1));
    let mut victims = [1, 2, 3, 4, 5, 6, 12].map(victim).to_vec();
    victims.extend([
        victim(2).restarted(),
        victim(5).matching(2).restarted(),
        Victim::new(6, Missed::Terms(1)),
        victim(70),
    ]);
    STAGE
        .family(N2, &[N3])
        .endings(&[Ending::Restart])
        .sweep(Victim::describe, victims, rejoin);
    STAGE
        .family(N2, &[N3, N5])
        .endings(&[Ending::Restart])
        .sweep(Victim::describe, [3, 4].map(victim), rejoin);
    // If entries are stored in segments, leftovers may only be read when the log ends at a boundary.
    for boundaries in [[7, 15, 31], [10, 16, 32]] {
        STAGE.run(3, |sim| {
            rejoin(sim, victim(40))?;
            for boundary in boundaries {
                sim.only(&[N1, N2]);
                while sim.highest_applied() < boundary {
                    let op = sim.append("x");
                    sim.expect_success(3, &[N1, N2], op);
                }
                sim.freeze();
                sim.restart(&[N2]);
                sim.establish(N3, &[N2]);
            }
            Some(())
        });
    }
}

/// A follower that replies with `not_leader` passes trivially.
pub fn a_restart_does_not_mix_up_requests_at_a_follower() {
    let cases = product(
        [Request::Write],
        [Between::FollowerRestart, Between::LeaderRestart],
    );
    STAGE
        .family(N2, &[N3])
        .sweep(describe_requests, cases, request_twice);
}

pub fn a_majority_makes_progress_while_nodes_restart_in_turn() {
    STAGE.run(3, |sim| {
        for _ in 0..4 {
            let leader = sim.expect_leader(&sim.nodes());
            let follower = sim.others(leader)[0];
            let before = sim.stored_bytes(follower);
            sim.send_append(1, leader);
            // The leader dies after sending the entry, and before any acknowledgment arrives.
            sim.run_until(110, |sim| sim.stored_bytes(follower) != before);
            sim.run_for(1);
            sim.kill(leader);
            sim.expect_progress(&sim.others(leader));
            sim.heal();
        }
        Some(())
    });
}

pub fn logs_converge_after_random_elections_and_restarts() {
    STAGE.test_or_soak(3, || {
        STAGE.run(3, |sim| {
            sim.run_random_elections(40);
            Some(())
        });
    });
}

pub fn writes_are_linearizable_under_random_crashes() {
    STAGE.test_or_soak(5, || {
        STAGE.run_random_faults(1, 1);
        STAGE.run_random_faults(3, 2);
        STAGE.run_random_faults(5, 1);
    });
}
