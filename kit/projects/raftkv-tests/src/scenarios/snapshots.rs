//! The scenarios of `raftkv_snapshots`.

use super::compaction::{
    CAUSES, Cause, LARGE, overflow, provoke_snapshot, write_large, write_until_compaction,
};
use super::rejoin::{Missed, Victim, diverge, rejoin};
use super::titles::{counted, either, number_of};
use crate::sim::Ending;
use crate::{N1, N2, N3, N4, N5, Op, Simulation, Stage};

const STAGE: Stage = Stage::Snapshots;

pub fn storage_is_bounded_on_every_node() {
    STAGE.run(3, |sim| {
        overflow(sim, &[N1, N2, N3]);
        Some(())
    });
    // The state is as large as the statement allows, and then the log fills with nothing but retries.
    STAGE.run(1, |sim| {
        for number in 0..70 {
            let key = format!("k{}", number % 8);
            let op = sim.put(&key, LARGE);
            sim.expect_success(9, &[N1], op);
            if number < 9 {
                sim.expect_success(number, &[N1], Op::append(&key, "."));
            }
            sim.expect_bounded_storage(&[N1]);
        }
        let op = sim.put("k0", LARGE);
        let call = sim.expect_success(9, &[N1], op);
        for _ in 0..70 {
            sim.expect_retry_to_succeed(call, &[N1]);
            sim.expect_bounded_storage(&[N1]);
        }
        Some(())
    });
}

pub fn storage_is_bounded_for_small_requests_and_reads() {
    STAGE.run(1, |sim| {
        for number in 0..2_400 {
            let op = match number {
                1_600.. => Op::get("y"),
                _ if number % 100 == 0 => Op::put("x", ""),
                _ => Op::append("x", "ab"),
            };
            sim.expect_success(number % 10, &[N1], op);
            sim.expect_bounded_storage(&[N1]);
        }
        Some(())
    });
}

pub fn storage_is_bounded_across_restarts() {
    STAGE.run(1, |sim| {
        for _ in 0..8 {
            for _ in 0..9 {
                let op = sim.put("a", LARGE);
                sim.expect_success(1, &[N1], op);
                sim.expect_bounded_storage(&[N1]);
            }
            sim.restart(&[N1]);
        }
        Some(())
    });
}

pub fn values_and_sessions_survive_a_restart_from_a_snapshot() {
    STAGE.run(3, |sim| {
        let all = sim.nodes();
        let first = sim.expect_success(1, &all, Op::append("x", "é\n"));
        let put = sim.expect_success(2, &all, Op::put("", ""));
        sim.expect_success(3, &all, Op::append("x", "b"));
        sim.expect_success(3, &all, Op::append("", "c"));
        overflow(sim, &all);
        let leader = sim.expect_leader(&all);
        write_until_compaction(sim, leader, leader);
        sim.restart(&all);
        sim.expect_retry_to_succeed(first, &all);
        sim.expect_retry_to_succeed(put, &all);
        sim.expect_success(3, &all, Op::append("x", "d"));
        sim.restart(&all);
        Some(())
    });
}

pub fn a_follower_catches_up_from_a_snapshot_and_can_lead() {
    STAGE.family(N3, &[N2]).sweep(
        either("with a restart", "without a restart"),
        [false, true],
        |sim, restarts| {
            sim.establish(N1, &[N2, N3])?;
            sim.commit_append(1, N1)?;
            sim.run_for(110);
            sim.only(&[N1, N2]);
            let calls = [sim.commit_append(1, N1)?, sim.commit_append(2, N1)?];
            overflow(sim, &[N1, N2]);
            if restarts {
                sim.restart(&[N3]);
            }
            // N3 has to pass the state on, too.
            overflow(sim, &[N1, N3]);
            sim.establish(N3, &[N1])?;
            sim.only(&[N2, N3]);
            sim.expect_progress(&[N2, N3]);
            for call in calls {
                sim.expect_retry_to_succeed(call, &[N2, N3]);
            }
            Some(())
        },
    );
}

pub fn later_writes_do_not_change_a_snapshot() {
    STAGE.family(N3, &[N2]).endings(&[Ending::Immediate]).sweep(
        either("with a restart", "without a restart"),
        [false, true],
        |sim, restarts| {
            sim.establish(N1, &[N2])?;
            sim.commit_append(1, N1)?;
            overflow(sim, &[N1, N2]);
            write_until_compaction(sim, N1, N1)?;
            if restarts {
                sim.restart(&[N1]);
                sim.establish(N1, &[N2])?;
            }
            sim.commit_append(1, N1)?;
            sim.commit_append(2, N1)?;
            sim.only(&[N1, N3]);
            sim.expect_progress(&[N1, N3]);
            Some(())
        },
    );
    // N4 passes on the snapshot that it has installed.
    STAGE.run(5, |sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.commit_append(1, N1)?;
        write_until_compaction(sim, N1, N1)?;
        sim.only(&[N1, N2, N4]);
        sim.commit_append(1, N1)?;
        sim.commit_append(2, N1)?;
        sim.establish(N4, &[N2, N5])
    });
}

pub fn a_snapshot_has_the_term_of_its_last_entry() {
    STAGE
        .family(N3, &[N1])
        .sweep(number_of("entries"), [45, 25], |sim, count| {
            sim.establish(N1, &[N2, N3])?;
            let before = sim.stored_bytes(N3);
            let burst = sim.send_burst(1, N1, count, LARGE);
            // N3 gets the entries, but only learns in the next term that they are committed.
            sim.run_until(110, |sim| sim.stored_bytes(N3) > before + LARGE);
            sim.run_for(1);
            sim.cut(N1, N3);
            sim.run_until(140, |sim| sim.has_applied(N2, burst[count - 1]));
            sim.elect(N2, &[N3])?;
            sim.only(&[N2, N3]);
            sim.expect_progress(&[N2, N3]);
            Some(())
        });
}

pub fn an_installed_snapshot_keeps_the_term_of_its_last_entry() {
    // Each schedule has a cluster of its own, in which N3 stores nothing before the snapshot.
    for restarts in [false, true] {
        let family = STAGE.family(N1, &[N3]);
        family.sweep(
            either("with a restart", "without a restart"),
            [restarts],
            |sim, restarts| {
                sim.establish(N1, &[N2])?;
                write_until_compaction(sim, N1, N2)?;
                sim.commit_append(1, N1)?;
                sim.elect(N2, &[N1])?;
                // N3 gets the snapshot in the new term, but not the committed entry after it, so it can't win.
                sim.trickle(N2, &[N3], sim.mark(), 10_000, |sim| {
                    sim.stored_bytes(N3) > LARGE
                })?;
                if restarts {
                    sim.restart(&[N3]);
                }
                Some(())
            },
        );
    }
}

/// Which chunks of an interrupted transfer arrive again in the middle of the next one.
#[derive(Clone, Copy, Debug)]
enum OldChunks {
    Lost,
    Reversed,
    /// Only the latest ones, after this many responses in the new transfer. The first chunk would make
    /// the follower start over, which repairs the damage.
    LatestAfter(usize),
}

fn describe_transfer((responses, changes, old_chunks): (usize, bool, OldChunks)) -> String {
    let leader = if changes {
        "a new leader"
    } else {
        "the leader"
    };
    let chunks = match old_chunks {
        OldChunks::Lost => "are lost".into(),
        OldChunks::Reversed => "arrive in reverse order".into(),
        OldChunks::LatestAfter(count) => format!("arrive after {}", counted(count, "response")),
    };
    format!(
        "a transfer stops after {responses} responses, {leader} begins another, and old chunks {chunks}"
    )
}

pub fn an_interrupted_transfer_is_not_mixed_with_a_newer_snapshot() {
    let rewrite_keys = |sim: &mut Simulation, node| {
        sim.only(&[N1, N2]);
        for key in 0..16 {
            let op = sim.put(&format!("k{key}"), LARGE);
            sim.commit(9, N1, op)?;
        }
        write_until_compaction(sim, N1, node)
    };
    // If the snapshot is sent in chunks, N3 only gets the first ones.
    let begin_transfer = |sim: &mut Simulation, leader, responses| {
        let start = sim.mark();
        sim.trickle(leader, &[N3], start, 1_000, |sim| {
            sim.count_messages(N3, leader, start..sim.mark()) >= responses
        })?;
        Some(start..sim.mark())
    };
    let family = STAGE.family(N3, &[N2]).endings(&[Ending::Immediate]);
    family.sweep(
        describe_transfer,
        [
            (2, true, OldChunks::Lost),
            (3, false, OldChunks::Reversed),
            (4, true, OldChunks::Reversed),
            // Neither transfer begins with a rejected append, or the first one does, or both do.
            (2, false, OldChunks::LatestAfter(1)),
            (3, false, OldChunks::LatestAfter(1)),
            (3, false, OldChunks::LatestAfter(2)),
        ],
        |sim, (responses, changes, old_chunks)| {
            let next_leader = if changes { N2 } else { N1 };
            sim.establish(N1, &[N2])?;
            rewrite_keys(sim, N1)?;
            let chunks = begin_transfer(sim, N1, responses)?;
            rewrite_keys(sim, next_leader)?;
            if changes {
                sim.establish(N2, &[N1])?;
            }
            match old_chunks {
                OldChunks::Lost => {
                    begin_transfer(sim, next_leader, 2);
                }
                OldChunks::Reversed => {
                    begin_transfer(sim, next_leader, 2);
                    sim.redeliver_reversed(N1, N3, chunks);
                }
                OldChunks::LatestAfter(count) => {
                    let start = sim.mark();
                    begin_transfer(sim, next_leader, count);
                    let sent = start..sim.mark();
                    sim.redeliver_after(N1, N3, chunks, responses - 1);
                    // Without the latest response, the leader might start over.
                    sim.only(&[next_leader, N3]);
                    sim.redeliver_after(N3, next_leader, sent, count - 1);
                }
            }
            sim.only(&[next_leader, N3]);
            sim.expect_progress(&[next_leader, N3]);
            Some(())
        },
    );
}

/// The conflicting entries end before the snapshot does, or after it.
pub fn a_snapshot_replaces_a_conflicting_log_and_is_stored() {
    let victim = |tail| Victim::new(tail, Missed::Snapshot);
    let family = STAGE
        .family(N2, &[N3])
        .endings(&[Ending::Immediate, Ending::Restart]);
    family.sweep(Victim::describe, [victim(100), victim(3)], |sim, victim| {
        rejoin(sim, victim)?;
        sim.only(&[N1, N2]);
        sim.expect_progress(&[N1, N2]);
        sim.expect_bounded_storage(&[N2]);
        Some(())
    });
    // The leader disappears before an append can repair what the snapshot has left behind.
    family.sweep(Victim::describe, [victim(100)], |sim, victim| {
        diverge(sim, victim)?;
        write_until_compaction(sim, N1, N1)?;
        let before = sim.stored_bytes(N2);
        sim.trickle(N1, &[N2], sim.mark(), 12_000, |sim| {
            sim.stored_bytes(N2).abs_diff(before) > LARGE
        })
    });
    STAGE
        .family(N2, &[N3, N5])
        .sweep(Victim::describe, [victim(2).matching(2)], rejoin);
}

pub fn a_compacted_log_still_counts_in_an_election() {
    let family = STAGE
        .family(N2, &[N3])
        .endings(&[Ending::Immediate, Ending::Restart]);
    family.sweep(
        number_of("entries after the snapshot"),
        [0, 1],
        |sim, entries| {
            sim.establish(N1, &[N2, N3])?;
            sim.only(&[N1, N2]);
            sim.commit_append(1, N1)?;
            write_until_compaction(sim, N1, N2)?;
            (0..entries).try_for_each(|_| sim.commit_append(2, N1).map(drop))
        },
    );
    // A node compacts while it has acknowledged entries that it hasn't applied.
    for witness in [N1, N2] {
        STAGE
            .family(witness, &[N3])
            .endings(&[Ending::Restart])
            .sweep(number_of("writes in flight"), [3], |sim, count| {
                sim.establish(N1, &[N2, N3])?;
                sim.only(&[N1, N2]);
                for _ in 0..70 {
                    let op = sim.put("a", LARGE);
                    sim.send(9, N1, op);
                    let (mut size, mut has_shrunk) = (sim.stored_bytes(witness), false);
                    let last = sim.send_burst(1, N1, count - 1, 0).pop()?;
                    sim.run_until(1_000, |sim| {
                        has_shrunk |= sim.stored_bytes(witness) < size;
                        size = sim.stored_bytes(witness);
                        sim.has_succeeded(last)
                    })?;
                    if has_shrunk {
                        return Some(());
                    }
                }
                None
            });
    }
}

pub fn a_delayed_snapshot_or_append_does_not_roll_a_follower_back() {
    STAGE.run(3, |sim| {
        let start = sim.mark();
        sim.establish(N1, &[N2, N3])?;
        overflow(sim, &[N1, N2]);
        sim.only(&[N1, N3]);
        sim.expect_progress(&[N1, N3]);
        let old = start..sim.mark();
        // The messages arrive before and after the follower's own next snapshot.
        for compacts in [false, true] {
            if compacts {
                write_until_compaction(sim, N1, N3)?;
            }
            sim.commit_append(1, N1)?;
            sim.redeliver_reversed(N1, N3, old.clone());
            sim.redeliver(N3, N1, old.clone());
            sim.expect_progress(&[N1, N3]);
        }
        sim.commit_append(1, N1)?;
        sim.only(&[]);
        sim.redeliver(N1, N3, old);
        sim.establish(N3, &[N2])
    });
}

pub fn a_snapshot_that_the_log_has_overtaken_is_ignored() {
    // After missing some entries, N2 takes its own snapshots later than the leader.
    let family = STAGE.family(N2, &[N3]).endings(&[Ending::Immediate]);
    family.sweep(Cause::describe, CAUSES, |sim, cause| {
        sim.establish(N1, &[N2, N3])?;
        for missed in [6, 0, 0] {
            let acknowledgments = provoke_snapshot(sim, cause)?;
            sim.run_for(110);
            let snapshot = acknowledgments.end..sim.mark();
            sim.redeliver_reversed(N2, N1, acknowledgments);
            sim.only(&[N1, N3]);
            for _ in 0..missed {
                write_large(sim, N1, N1)?;
            }
            sim.heal();
            let call = sim.commit_append(1, N1)?;
            sim.run_until(1_000, |sim| sim.has_applied(N2, call));
            sim.redeliver(N1, N2, snapshot);
        }
        Some(())
    });
}

pub fn a_snapshot_does_not_discard_acknowledged_entries_after_it() {
    let family = STAGE
        .family(N2, &[N3])
        .endings(&[Ending::Immediate, Ending::Restart]);
    family
        .alternatives()
        .sweep(Cause::describe, CAUSES, |sim, cause| {
            sim.establish(N1, &[N2, N3])?;
            let acknowledgments = provoke_snapshot(sim, cause)?;
            let (size, applied) = (sim.stored_bytes(N2), sim.last_applied(N2));
            sim.trickle(N1, &[N2], acknowledgments.end, 1_000, |sim| {
                sim.stored_bytes(N2) < size
            });
            let has_installed = sim.stored_bytes(N2) < size && sim.last_applied(N2) == applied;
            sim.redeliver(N2, N1, acknowledgments);
            has_installed.then_some(())
        });
}

/// A small leak takes many rounds to break the limit, so they continue for as long as storage grows.
pub fn installing_snapshots_leaves_nothing_behind() {
    let family = STAGE.family(N2, &[N3]).endings(&[Ending::Immediate]);
    family.sweep(
        either("the logs conflict", "the logs don't conflict"),
        [false, true],
        |sim, conflicts| {
            sim.establish(N1, &[N2, N3])?;
            write_until_compaction(sim, N1, N2)?;
            let capacity = write_until_compaction(sim, N1, N2)? - 1;
            let mut previous = 0;
            for _ in 0..20 {
                if conflicts {
                    sim.establish(N2, &[N1, N3])?;
                    sim.only(&[N2]);
                    sim.send_burst(1, N2, 20, LARGE);
                    sim.run_for(110);
                    sim.establish(N1, &[N3])?;
                } else {
                    (1..capacity).try_for_each(|_| write_large(sim, N1, N2))?;
                }
                overflow(sim, &[N1, N3]);
                sim.heal();
                sim.expect_progress(&sim.nodes());
                sim.expect_bounded_storage(&[N2]);
                write_until_compaction(sim, N1, N2)?;
                if sim.stored_bytes(N2) < previous + LARGE {
                    break;
                }
                previous = sim.stored_bytes(N2);
            }
            Some(())
        },
    );
}

pub fn logs_converge_after_random_elections() {
    STAGE.test_or_soak(3, || {
        STAGE.run(3, |sim| {
            sim.run_random_elections(40);
            Some(())
        });
    });
}

pub fn the_history_is_linearizable_under_random_faults() {
    STAGE.test_or_soak(5, || {
        STAGE.run_random_faults(3, 2);
        STAGE.run_random_faults(5, 1);
    });
}
