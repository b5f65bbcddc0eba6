//! Most tests run the scenario of the same name in the kit's `raftbed/src/scenarios/replication.rs`, usually
//! in several variations. The simulator checks the safety rules after every event.
//!
//! A test that runs as an earlier `Stage` leaves out the checks that need a later part.

use raftbed::scenarios::replication;
use raftbed::{N1, N2, N3, Op, Reply, Stage};

#[test]
fn a_single_node_applies_its_writes() {
    Stage::Replication.run(1, |sim| {
        sim.expect_progress(&[N1]);
        sim.expect_result(1, Op::append("x", "a"), Some("a"));
        sim.expect_result(2, Op::append("x", "b"), Some("ab"));
        Some(())
    });
}

#[test]
fn a_write_does_not_succeed_without_a_majority() {
    Stage::Election.run(3, |sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.cut(N2, N1);
        sim.cut(N3, N1);

        let call = sim.send_append(1, N1);
        sim.run_for(250);
        if let Some(Reply::Value(_)) = sim.reply(call) {
            sim.fail(
                "a write succeeded before a majority had acknowledged it",
                "no message has reached n1 since the request",
            );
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

#[test]
fn a_follower_replaces_conflicting_entries() {
    Stage::Replication.run(3, |sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1]);
        for client in 1..=6 {
            sim.send_append(client, N1);
        }
        sim.run_for(110);

        sim.establish(N2, &[N3])?;
        sim.commit_append(7, N2)?;
        sim.establish(N3, &[N2])?;

        // N1 hears from the leader before its clock runs again, so it doesn't start an election.
        let start = sim.mark();
        sim.run_for(110);
        sim.redeliver(N3, N1, start..sim.mark());
        sim.heal();
        sim.expect_progress(&sim.nodes());
        Some(())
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
    raftbed::serve();
}
