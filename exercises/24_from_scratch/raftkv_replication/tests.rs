//! Most tests run the scenario of the same name in the kit's `raftkv-tests/src/scenarios/replication.rs`, usually
//! in several variations. The simulator checks the safety rules after every event.
//!
//! A test that runs as an earlier `Stage` or without recovery leaves out the checks that need a later part.

use raftkv_tests::scenarios::{election, replication};
use raftkv_tests::{N1, N2, N3, N4, N5, Node, Op, Reply, Simulation, Stage};

#[test]
fn a_single_node_applies_its_writes() {
    Stage::Replication.run(1, |sim| {
        sim.expect_progress(&[N1]);
        sim.expect_result(1, Op::append("x", "a"), Some("a"));
        sim.expect_result(2, Op::append("x", "b"), Some("ab"));
        sim.expect_result(1, Op::get("x"), Some("ab"));
        Some(())
    });
}

#[test]
fn a_write_does_not_succeed_without_a_majority() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.elect(N1, &[N2, N3])?;
        sim.heal();
        sim.run_for(20);
        sim.cut(N2, N1);
        sim.cut(N3, N1);

        // The result of a put is known in advance, but it has to wait too.
        let calls = [sim.send_append(1, N1), sim.send(2, N1, Op::put("y", "a"))];
        sim.run_for(250);
        for call in calls {
            if let Some(Reply::Value(_)) = sim.reply(call) {
                sim.fail(
                    "a write succeeded before a majority had acknowledged it",
                    "no message has reached n1 since the request",
                );
            }
        }
        Some(())
    });
}

#[test]
fn a_write_succeeds_once_a_majority_has_it() {
    Stage::Election.run(3, |sim| {
        sim.expect_leader(&sim.nodes());
        sim.expect_result(1, Op::put("x", "a"), None);
        sim.expect_result(2, Op::append("x", "b"), Some("ab"));
        sim.expect_result(1, Op::append("x", "c"), Some("abc"));
        Some(())
    });
}

#[test]
fn a_bare_majority_commits_and_a_minority_does_not() {
    for (nodes, followers) in [(3, &[N2][..]), (5, &[N2, N3])] {
        Stage::Replication.run_without_recovery(nodes, |sim| {
            let majority = [&[N1], followers].concat();
            sim.elect(N1, followers)?;
            sim.only(&majority);
            sim.expect_success(1, &majority, Op::append("x", "a"));

            sim.only(&majority[..followers.len()]);
            sim.send_append(2, N1);
            sim.run_for(250);
            Some(())
        });
    }
}

/// Sends writes to a new leader N1 in less time than a round trip takes, and waits for the last reply.
fn overlap_writes(sim: &mut Simulation) -> Option<()> {
    sim.elect(N1, &[N2, N3])?;
    sim.heal();
    for client in 1..20 {
        sim.send_append(client, N1);
        sim.run_for(7);
    }
    sim.commit_append(20, N1)?;
    Some(())
}

#[test]
fn an_acknowledgment_does_not_cover_later_writes() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("the log of n1 grows while its messages are in flight");
        overlap_writes(sim)
    });
}

#[test]
fn a_follower_has_each_entry_once() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("n2 gets overlapping writes from n1, and then becomes the leader");
        overlap_writes(sim)?;
        sim.run_for(250);

        sim.elect(N2, &[N1, N3])?;
        sim.heal();
        sim.expect_success(1, &sim.nodes(), Op::append("x", "a"));
        Some(())
    });
}

#[test]
fn acknowledgments_do_not_keep_an_idle_cluster_busy() {
    election::an_idle_cluster_sends_few_messages();
}

#[test]
fn a_reelected_leader_forgets_its_match_indexes() {
    Stage::Replication.run_without_recovery(5, |sim| {
        sim.begin_schedule("n1 is reelected, and has a match index for n2 from its earlier term");
        sim.elect(N1, &[N2, N3, N4, N5])?;
        sim.only(&[N1, N2]);
        sim.send_burst(1, N1, 6, 0);
        sim.run_for(250);
        sim.freeze();

        // N3 replaces those entries on N1, and N2 stays cut off.
        sim.elect(N3, &[N1, N4, N5])?;
        sim.only(&[N1, N3, N4, N5]);
        sim.commit_append(2, N3)?;
        sim.run_for(110);

        // At first, only N4 acknowledges the next write.
        sim.elect(N1, &[N4, N5])?;
        sim.only(&[N1, N4, N5]);
        sim.cut(N5, N1);
        sim.send_append(3, N1);
        sim.run_for(130);
        sim.only(&[N1, N4, N5]);
        sim.run_for(130);
        Some(())
    });
}

/// Reelects N1 while it has a write that no other node has, and runs `meanwhile`. Then N2 takes over, and
/// puts another write at that index unless it has received the first.
fn reelect_with_a_pending_write(
    sim: &mut Simulation,
    meanwhile: impl Fn(&mut Simulation),
) -> Option<()> {
    sim.elect(N1, &[N2, N3])?;
    sim.heal();
    sim.run_for(110);
    sim.only(&[N1]);
    sim.send_append(1, N1);
    sim.run_for(110);
    sim.freeze();

    sim.depose(&sim.nodes())?;
    sim.elect(N1, &[N2])?;
    sim.only(&[N1]);
    meanwhile(sim);
    sim.freeze();

    sim.elect(N2, &[N3])?;
    sim.only(&[N2, N3]);
    sim.commit_append(3, N2)?;
    Some(())
}

#[test]
fn a_new_leader_does_not_assume_that_followers_match() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("n1 is reelected with a write that only it has, and is then cut off");
        reelect_with_a_pending_write(sim, |sim| {
            sim.send_append(2, N1);
            sim.run_for(110);
        })
    });
}

/// This only matters to a leader that limits the number of entries in a message.
#[test]
fn a_follower_does_not_commit_past_its_log() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("the commit index of n1 gets far ahead of what n3 has acknowledged");
        sim.establish(N1, &[N2, N3])?;
        sim.cut(N3, N1);
        sim.send_burst(1, N1, 110, 0);
        sim.run_for(500);
        Some(())
    });
}

#[test]
fn a_follower_does_not_lower_its_commit_index() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("n1 commits a write, and then follows n2, whose commit index is lower");
        sim.establish(N1, &[N2, N3])?;
        sim.cut(N2, N1);
        sim.cut(N3, N1);
        let start = sim.mark();
        sim.send_append(1, N1);
        sim.run_for(110);
        sim.freeze();
        sim.redeliver(N2, N1, start..sim.mark());

        sim.elect(N2, &[N1, N3])?;
        sim.heal();
        sim.expect_progress(&sim.nodes());
        Some(())
    });
}

#[test]
fn a_follower_that_missed_writes_catches_up() {
    Stage::Replication.run(3, |sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1, N2]);
        for _ in 0..3 {
            sim.commit_append(1, N1)?;
        }

        // A new leader doesn't know how far behind N3 is.
        sim.establish(N2, &[N1])?;
        sim.heal();
        sim.expect_progress(&sim.nodes());
        Some(())
    });
}

/// Reconnects `node`, and checks that it catches up. It hears from the leader before its clock runs
/// again, so it doesn't start an election.
fn expect_repair(sim: &mut Simulation, leader: Node, node: Node) {
    let start = sim.mark();
    sim.run_for(110);
    sim.redeliver(leader, node, start..sim.mark());
    sim.heal();
    sim.expect_progress(&sim.nodes());
}

#[test]
fn a_follower_that_is_far_behind_catches_up() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("n3 has an empty log, and misses 150 writes and an election");
        sim.establish(N1, &[N2])?;
        for _ in 0..150 {
            let op = sim.put("x", 0);
            sim.commit(1, N1, op)?;
        }

        sim.establish(N2, &[N1])?;
        expect_repair(sim, N2, N3);
        Some(())
    });
}

/// Leaves N1 with clients that wait for uncommitted entries, while N2 commits others at their indexes.
fn make_n1_conflict(sim: &mut Simulation) -> Option<()> {
    sim.establish(N1, &[N2, N3])?;
    sim.only(&[N1]);
    for client in 1..=6 {
        sim.send_append(client, N1);
    }
    sim.run_for(110);

    sim.establish(N2, &[N3])?;
    sim.commit_append(7, N2)?;
    Some(())
}

#[test]
fn a_follower_replaces_conflicting_entries() {
    Stage::Replication.run(3, |sim| {
        sim.begin_schedule("n1 has entries and waiting clients at indexes that n2 has reused");
        make_n1_conflict(sim)?;
        sim.establish(N3, &[N2])?;
        expect_repair(sim, N3, N1);
        Some(())
    });
}

#[test]
fn a_heartbeat_gets_the_consistency_check() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule(
            "n1 has conflicting entries, so a heartbeat must fail its consistency check",
        );
        make_n1_conflict(sim)?;
        sim.elect(N3, &[N2])?;
        sim.only(&[N2, N3]);
        sim.run_for(110);
        expect_repair(sim, N3, N1);
        Some(())
    });
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule(
            "n2 lacks an entry of n1, so a heartbeat must fail its consistency check",
        );
        reelect_with_a_pending_write(sim, |sim| {
            let start = sim.mark();
            sim.run_for(110);
            sim.round_trip(N1, N2, start..sim.mark());
        })
    });
}

#[test]
fn every_node_applies_every_write() {
    replication::every_node_applies_every_write();
}

#[test]
fn a_follower_names_the_leader() {
    replication::a_follower_names_the_leader();
}

#[test]
fn concurrent_writes_all_succeed() {
    replication::concurrent_writes_all_succeed();
}

#[test]
fn a_majority_makes_progress_and_the_rest_catch_up() {
    replication::a_majority_makes_progress_and_the_rest_catch_up();
}

#[test]
fn a_minority_commits_nothing_even_if_it_acknowledges_twice() {
    replication::a_minority_commits_nothing_even_if_it_acknowledges_twice();
}

#[test]
fn a_node_that_lacks_a_committed_write_is_not_elected() {
    replication::a_node_that_lacks_a_committed_write_is_not_elected();
}

#[test]
fn a_newer_log_beats_a_longer_one() {
    replication::a_newer_log_beats_a_longer_one();
}

#[test]
fn a_candidate_that_cannot_win_does_not_block_the_election() {
    Stage::Replication.run_without_recovery(3, |sim| {
        sim.begin_schedule("n3 has the highest term, but only n2 has the committed write");
        sim.establish(N1, &[N2])?;
        sim.only(&[N3]);
        sim.run_for(20_000);

        sim.only(&[N2, N3]);
        sim.expect_progress(&[N2, N3]);
        Some(())
    });
}

#[test]
fn a_replaced_entry_is_not_acknowledged() {
    replication::a_replaced_entry_is_not_acknowledged();
}

#[test]
fn a_delayed_append_does_not_truncate_the_log() {
    replication::a_delayed_append_does_not_truncate_the_log();
}

#[test]
fn a_follower_only_commits_entries_that_match_the_leader() {
    replication::a_follower_only_commits_entries_that_match_the_leader();
}

#[test]
fn an_acknowledgment_only_counts_in_its_own_term() {
    replication::an_acknowledgment_only_counts_in_its_own_term();
}

#[test]
fn an_entry_of_an_earlier_term_is_not_committed_by_counting_replicas() {
    replication::an_entry_of_an_earlier_term_is_not_committed_by_counting_replicas();
}

#[test]
fn a_diverged_follower_only_acknowledges_what_matches() {
    replication::a_diverged_follower_only_acknowledges_what_matches();
}

#[test]
fn a_write_at_a_follower_takes_effect_at_most_once() {
    replication::a_write_at_a_follower_takes_effect_at_most_once();
}

#[test]
fn logs_converge_after_random_elections() {
    replication::logs_converge_after_random_elections();
}

#[test]
fn writes_are_linearizable_under_random_faults() {
    replication::writes_are_linearizable_under_random_faults();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftkv_tests::serve();
}
