//! Each test runs the scenario of the same name in the kit's `raftbed/src/scenarios/election.rs`, usually in
//! several variations. The simulator checks the safety rules after every event.

use raftbed::scenarios::election;

#[test]
fn a_single_node_elects_itself() {
    election::a_single_node_elects_itself();
}

#[test]
fn a_healthy_cluster_elects_a_leader_and_keeps_it() {
    election::a_healthy_cluster_elects_a_leader_and_keeps_it();
}

#[test]
fn an_idle_cluster_sends_few_messages() {
    election::an_idle_cluster_sends_few_messages();
}

#[test]
fn the_majority_replaces_an_unreachable_leader() {
    election::the_majority_replaces_an_unreachable_leader();
}

#[test]
fn a_deposed_leader_can_be_elected_again() {
    election::a_deposed_leader_can_be_elected_again();
}

#[test]
fn a_minority_elects_no_leader() {
    election::a_minority_elects_no_leader();
}

#[test]
fn a_node_votes_once_per_term() {
    election::a_node_votes_once_per_term();
}

#[test]
fn a_timeout_does_not_free_the_vote() {
    election::a_timeout_does_not_free_the_vote();
}

#[test]
fn a_candidate_has_voted_for_itself() {
    election::a_candidate_has_voted_for_itself();
}

#[test]
fn a_candidate_follows_the_winner_of_its_term() {
    election::a_candidate_follows_the_winner_of_its_term();
}

#[test]
fn a_duplicated_vote_counts_once() {
    election::a_duplicated_vote_counts_once();
}

#[test]
fn a_vote_only_counts_in_its_own_term() {
    election::a_vote_only_counts_in_its_own_term();
}

#[test]
fn a_late_vote_does_not_revive_a_candidacy() {
    election::a_late_vote_does_not_revive_a_candidacy();
}

#[test]
fn old_messages_do_no_harm() {
    election::old_messages_do_no_harm();
}

#[test]
fn random_elections_are_safe() {
    election::random_elections_are_safe();
}

#[test]
fn elections_survive_random_faults() {
    election::elections_survive_random_faults();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftbed::serve();
}
