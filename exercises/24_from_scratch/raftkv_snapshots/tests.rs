//! Each test runs the scenario of the same name in the kit's `raftkv-tests/src/scenarios/snapshots.rs`, usually in
//! several variations. The simulator checks the safety rules after every event.

use raftkv_tests::scenarios::snapshots;

#[test]
fn storage_is_bounded_on_every_node() {
    snapshots::storage_is_bounded_on_every_node();
}

#[test]
fn storage_is_bounded_for_small_requests_and_reads() {
    snapshots::storage_is_bounded_for_small_requests_and_reads();
}

#[test]
fn storage_is_bounded_across_restarts() {
    snapshots::storage_is_bounded_across_restarts();
}

#[test]
fn values_and_sessions_survive_a_restart_from_a_snapshot() {
    snapshots::values_and_sessions_survive_a_restart_from_a_snapshot();
}

#[test]
fn a_follower_catches_up_from_a_snapshot_and_can_lead() {
    snapshots::a_follower_catches_up_from_a_snapshot_and_can_lead();
}

#[test]
fn later_writes_do_not_change_a_snapshot() {
    snapshots::later_writes_do_not_change_a_snapshot();
}

#[test]
fn a_snapshot_has_the_term_of_its_last_entry() {
    snapshots::a_snapshot_has_the_term_of_its_last_entry();
}

#[test]
fn an_installed_snapshot_keeps_the_term_of_its_last_entry() {
    snapshots::an_installed_snapshot_keeps_the_term_of_its_last_entry();
}

#[test]
fn an_interrupted_transfer_is_not_mixed_with_a_newer_snapshot() {
    snapshots::an_interrupted_transfer_is_not_mixed_with_a_newer_snapshot();
}

#[test]
fn a_snapshot_replaces_a_conflicting_log_and_is_stored() {
    snapshots::a_snapshot_replaces_a_conflicting_log_and_is_stored();
}

#[test]
fn a_compacted_log_still_counts_in_an_election() {
    snapshots::a_compacted_log_still_counts_in_an_election();
}

#[test]
fn a_delayed_snapshot_or_append_does_not_roll_a_follower_back() {
    snapshots::a_delayed_snapshot_or_append_does_not_roll_a_follower_back();
}

#[test]
fn a_snapshot_that_the_log_has_overtaken_is_ignored() {
    snapshots::a_snapshot_that_the_log_has_overtaken_is_ignored();
}

#[test]
fn a_snapshot_does_not_discard_acknowledged_entries_after_it() {
    snapshots::a_snapshot_does_not_discard_acknowledged_entries_after_it();
}

#[test]
fn installing_snapshots_leaves_nothing_behind() {
    snapshots::installing_snapshots_leaves_nothing_behind();
}

#[test]
fn logs_converge_after_random_elections() {
    snapshots::logs_converge_after_random_elections();
}

#[test]
fn the_history_is_linearizable_under_random_faults() {
    snapshots::the_history_is_linearizable_under_random_faults();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftkv_tests::serve();
}
