//! Each test runs the scenario of the same name in the kit's `raftbed/src/scenarios/replication.rs`, usually in
//! several variations. The simulator checks the safety rules after every event.

use raftbed::scenarios::replication;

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
