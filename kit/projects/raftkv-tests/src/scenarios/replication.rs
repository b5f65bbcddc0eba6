//! The scenarios of `raftkv_replication`.

use super::forwarding::{Between, Request, describe_requests, request_twice};
use super::rejoin::{Missed, Victim, describe_brief_rejoin, diverge, rejoin, rejoin_briefly};
use super::titles::{counted, number_of};
use super::{BOTH_SIZES, present};
use crate::sim::{Ending, product};
use crate::{N1, N2, N3, N4, N5, Op, Reply, Simulation, Stage};

const STAGE: Stage = Stage::Replication;

pub fn every_node_applies_every_write() {
    for nodes in [1, 3] {
        STAGE.run(nodes, |sim| {
            let all = sim.nodes();
            sim.expect_progress(&all);
            for op in [
                Op::put("x", "é\n"),
                Op::append("x", "b"),
                Op::put("", ""),
                Op::append("y", ""),
            ] {
                let call = sim.expect_success(1, &all, op);
                if sim
                    .run_until(30_000, |sim| {
                        all.iter().all(|&it| sim.has_applied(it, call))
                    })
                    .is_none()
                {
                    let mut behind = all.clone();
                    behind.retain(|&node| !sim.has_applied(node, call));
                    sim.fail_stuck(
                        "a node didn't list a write in `applied`",
                        "the write was acknowledged 30 s ago",
                        &behind,
                    );
                }
            }
            sim.expect_result(2, Op::get("missing"), None);
            Some(())
        });
    }
}

pub fn a_follower_names_the_leader() {
    STAGE.run(3, |sim| {
        for leader in [N1, N2] {
            sim.establish(leader, &sim.others(leader))?;
            for follower in sim.others(leader) {
                let call = sim.send_append(1, follower);
                if matches!(sim.expect_reply(call), Reply::NotLeader(named) if named != Some(leader)) {
                    let detail = format!("n{} should have named n{}", follower + 1, leader + 1);
                    sim.fail("a follower's `not_leader` reply doesn't name its leader", &detail);
                }
            }
        }
        Some(())
    });
}

pub fn concurrent_writes_all_succeed() {
    STAGE.run(3, |sim| {
        sim.expect_progress(&sim.nodes());
        let leader = sim.expect_leader(&sim.nodes());
        for _ in 0..25 {
            let calls: Vec<_> = (1..=3)
                .map(|client| sim.send_append(client, leader))
                .collect();
            for call in calls {
                if let Reply::NotLeader(_) = sim.expect_reply(call) {
                    sim.fail(
                        "the leader changed although nothing failed",
                        "a write got `not_leader`",
                    );
                }
            }
            sim.run_for(35);
        }
        Some(())
    });
}

pub fn a_majority_makes_progress_and_the_rest_catch_up() {
    STAGE.run(5, |sim| {
        sim.only(&[N1, N2, N3]);
        for _ in 0..195 {
            let op = sim.put("x", 0);
            sim.expect_success(1, &[N1, N2, N3], op);
        }
        sim.only(&[N3, N4, N5]);
        sim.expect_progress(&[N3, N4, N5]);
        Some(())
    });
}

pub fn a_minority_commits_nothing_even_if_it_acknowledges_twice() {
    STAGE.family(N2, &[N3, N4]).run(|sim| {
        sim.establish(N1, &[N2, N3, N4, N5])?;
        sim.only(&[N1, N2]);
        let start = sim.mark();
        sim.send_append(1, N1);
        sim.run_for(250);
        sim.redeliver(N2, N1, start..sim.mark());
        sim.establish(N3, &[N4, N5])
    });
}

pub fn a_node_that_lacks_a_committed_write_is_not_elected() {
    for rivals in BOTH_SIZES {
        STAGE
            .family(N2, rivals)
            .endings(&[Ending::Immediate])
            .sweep(number_of("missed writes"), [1, 2, 9], |sim, count| {
                sim.establish(N1, &sim.others(N1))?;
                sim.only(&present(sim, &[N1, N2, N4]));
                (0..count).try_for_each(|_| sim.commit_append(1, N1).map(drop))
            });
    }
}

pub fn a_newer_log_beats_a_longer_one() {
    let cases = [1, 2, 3, 10].map(|tail| Victim::new(tail, Missed::Writes(1)));
    STAGE
        .family(N3, &[N2])
        .endings(&[Ending::Immediate])
        .sweep(Victim::describe, cases, diverge);
}

pub fn a_replaced_entry_is_not_acknowledged() {
    STAGE
        .family(N1, &[N3])
        .sweep(number_of("pending writes"), [6, 1, 2, 9], |sim, pending| {
            sim.establish(N1, &[N2, N3])?;
            sim.only(&[N1]);
            let start = sim.mark();
            for client in 1..=pending {
                sim.send_append(client, N1);
            }
            sim.run_for(110);
            sim.establish(N2, &[N3])?;
            for client in [7, 8, 1] {
                sim.commit_append(client, N2)?;
            }
            // The appends of the deposed leader arrive late. Then it leads again, and reuses their indexes.
            sim.redeliver(N1, N3, start..sim.mark());
            sim.establish(N3, &[N1])?;
            sim.establish(N1, &[N3])
        });
}

pub fn a_delayed_append_does_not_truncate_the_log() {
    let family = STAGE.family(N2, &[N3]).endings(&[Ending::Immediate]);
    let cases = product([1, 3], [false, true]);
    family.sweep(
        |(count, heartbeat)| {
            let oldest = if heartbeat {
                "a heartbeat"
            } else {
                "an append"
            };
            format!(
                "{oldest} arrives again after {}",
                counted(count, "later write")
            )
        },
        cases,
        |sim, (count, heartbeat)| {
            sim.establish(N1, &[N2, N3])?;
            sim.only(&[N1, N2]);
            let start = sim.mark();
            if heartbeat {
                sim.run_for(110);
            }
            sim.send_append(1, N1);
            sim.run_for(6);
            let last = sim.send_burst(2, N1, count, 0).pop()?;
            sim.run_until(1_000, |sim| sim.has_succeeded(last))?;
            let sent = start..sim.mark();
            sim.freeze();
            sim.redeliver_reversed(N1, N2, sent);
            Some(())
        },
    );
}

pub fn a_follower_only_commits_entries_that_match_the_leader() {
    // The entries have to exceed a batch without being compacted, so the small sizes are close together.
    // Each size gets a new cluster, because earlier entries would bring the next snapshot closer.
    for matching in [3, 12, 24, 40, 70, 140] {
        STAGE.run(5, |sim| {
            sim.establish(N1, &[N2, N3, N4, N5])?;
            // N1 gets more entries that will survive than fit in one message, and then some that won't.
            sim.only(&[N1, N2]);
            sim.send_burst(1, N1, matching, 0);
            sim.run_for(250);
            sim.only(&[N1]);
            sim.send_burst(2, N1, 10, 0);
            sim.run_for(110);
            sim.establish(N2, &[N3, N4])?;
            sim.establish(N3, &[N2, N4])?;
            sim.heal();
            sim.expect_progress(&sim.nodes());
            Some(())
        });
    }
}

pub fn an_acknowledgment_only_counts_in_its_own_term() {
    STAGE.family(N2, &[N3, N5]).sweep(
        number_of("acknowledged entries"),
        [10, 4, 7],
        |sim, count| {
            sim.establish(N1, &[N2, N3, N4, N5])?;
            sim.only(&[N1, N2]);
            let start = sim.mark();
            sim.send_burst(1, N1, count, 0);
            sim.run_for(150);
            let acknowledgments = start..sim.mark();
            // Those entries are replaced on N1, which then leads again and only reaches N4.
            sim.establish(N3, &[N4, N5])?;
            sim.establish(N4, &[N1, N5])?;
            let before = sim.mark();
            sim.elect(N1, &[N4, N5])?;
            let election = before..sim.mark();
            sim.only(&[N1, N4]);
            sim.send_append(2, N1);
            // The log grows past the acknowledged indexes again, so they look plausible.
            sim.send_burst(3, N1, 10, 0);
            sim.run_for(150);
            sim.redeliver(N2, N1, acknowledgments.clone());
            // N2 learns the term from the election, and only then responds to the old entries.
            sim.redeliver(N1, N2, election);
            sim.round_trip(N1, N2, acknowledgments);
            sim.establish(N5, &[N2, N3]);
            Some(())
        },
    );
}

/// Figure 8 of the paper. With enough entries, a no-op doesn't fit in the same message as the first ones.
pub fn an_entry_of_an_earlier_term_is_not_committed_by_counting_replicas() {
    STAGE
        .family(N2, &[N3])
        .sweep(number_of("old entries"), [1, 20, 270], figure_8);
    STAGE
        .family(N2, &[N3, N5])
        .sweep(number_of("old entries"), [1, 70], figure_8);
}

fn figure_8(sim: &mut Simulation, count: usize) -> Option<()> {
    let (followers, voters) = (present(sim, &[N2, N4]), present(sim, &[N2, N5]));
    sim.establish(N1, &sim.others(N1))?;
    sim.only(&[N1]);
    let first = sim.send_append(1, N1);
    sim.send_burst(2, N1, count - 1, 0);
    sim.run_for(110);
    sim.elect(N3, &voters)?;
    sim.only(&[N3]);
    sim.leave_pending(N3, 2);
    sim.elect(N1, &followers)?;
    sim.freeze();
    if count > 1 {
        // Without a no-op, this is what makes the log end in the leader's own term.
        sim.send_append(3, N1);
    }
    sim.trickle(N1, &followers, sim.mark(), 2_000, |sim| {
        sim.has_applied(N1, first)
    });
    // If the write is committed, N3 can't win.
    sim.establish(N3, &voters);
    // The backlog may be larger than rule 7 allows, so catching up gets extra time.
    sim.heal();
    let leader = sim.expect_leader(&sim.nodes());
    for _ in 0..count / 4 {
        let call = sim.send_append(1, leader);
        let is_applied = |sim: &Simulation| sim.nodes().iter().all(|&it| sim.has_applied(it, call));
        if sim.run_until(1_000, is_applied).is_some() {
            break;
        }
    }
    Some(())
}

/// Sweeps the length of the conflict against the length of what replaces it.
pub fn a_diverged_follower_only_acknowledges_what_matches() {
    let missed = [Missed::Writes(0), Missed::Writes(2), Missed::Terms(1)];
    let victims = |tails: &[usize]| -> Vec<_> {
        let pairs = product(tails, missed).into_iter();
        pairs
            .map(|(&tail, missed)| Victim::new(tail, missed))
            .collect()
    };
    let [three, five] = BOTH_SIZES.map(|it| STAGE.family(N2, it).endings(&[Ending::Immediate]));
    let long = [
        Victim::new(6, Missed::Terms(1)).matching(3),
        Victim::new(10, Missed::Terms(1)).matching(70),
        Victim::new(90, Missed::Terms(20)),
    ];
    three.sweep(
        Victim::describe,
        victims(&[0, 1, 2, 3, 6]).into_iter().chain(long),
        rejoin,
    );
    five.sweep(Victim::describe, victims(&[5]), rejoin);
    three.sweep(
        describe_brief_rejoin,
        product(victims(&[6]), [1, 2]),
        rejoin_briefly,
    );
}

/// A follower that replies with `not_leader` passes trivially.
pub fn a_write_at_a_follower_takes_effect_at_most_once() {
    let cases = product(
        [Request::Write],
        [Between::Nothing, Between::Delay, Between::Reelection],
    );
    STAGE
        .family(N2, &[N3])
        .sweep(describe_requests, cases, request_twice);
}

pub fn logs_converge_after_random_elections() {
    STAGE.test_or_soak(3, || {
        for nodes in [3, 5] {
            STAGE.run(nodes, |sim| {
                sim.run_random_elections(60);
                Some(())
            });
        }
    });
}

pub fn writes_are_linearizable_under_random_faults() {
    STAGE.test_or_soak(5, || {
        STAGE.run_random_faults(3, 2);
        STAGE.run_random_faults(5, 1);
    });
}
