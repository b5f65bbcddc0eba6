//! Most tests run the scenario of the same name in the kit's `raftkv-tests/src/scenarios/election.rs`, usually in
//! several variations. The simulator checks the safety rules after every event.
//!
//! The tests that are written out here deliver no message twice or after its term, so they don't need
//! the last part.

use std::ops::Range;

use raftkv_tests::scenarios::election;
use raftkv_tests::{Mark, N1, N2, N3, N4, N5, Role, Simulation, Stage};

#[test]
fn a_single_node_elects_itself() {
    election::a_single_node_elects_itself();
}

#[test]
fn one_node_of_three_does_not_elect_itself() {
    Stage::Election.run_without_recovery(3, |sim| {
        sim.only(&[N1]);
        sim.run_for(1_100);
        Some(())
    });
}

/// Makes N1 and N3 candidates in the same term. Returns their requests for votes, which haven't arrived.
fn two_candidates(sim: &mut Simulation) -> Option<Range<Mark>> {
    let start = sim.mark();
    sim.nominate_both([N1, N3], &[N2])?;
    Some(start..sim.mark())
}

/// Lets N1 win with the vote of N2. Returns its heartbeats, which haven't arrived.
fn let_n1_win(sim: &mut Simulation, requests: &Range<Mark>) -> Option<Range<Mark>> {
    sim.round_trip(N1, N2, requests.clone());
    sim.only(&[N1]);
    sim.run_for(110);

    let has_won = sim.role(N1) == Role::Leader && sim.term(N1) == sim.term(N3);
    has_won.then(|| requests.end..sim.mark())
}

#[test]
fn two_candidates_do_not_share_a_voter() {
    Stage::Election.run(3, |sim| {
        sim.begin_schedule("n2 votes for n1, and then n3 asks for its vote in the same term");
        let requests = two_candidates(sim)?;
        sim.round_trip(N1, N2, requests.clone());
        sim.round_trip(N3, N2, requests);
        Some(())
    });
}

#[test]
fn a_candidate_does_not_vote_for_its_rival() {
    Stage::Election.run(3, |sim| {
        sim.begin_schedule("n3 asks n1 for its vote, while both are candidates in the same term");
        let requests = two_candidates(sim)?;
        sim.round_trip(N3, N1, requests.clone());
        sim.round_trip(N1, N2, requests);
        Some(())
    });
}

#[test]
fn each_election_starts_without_earlier_votes() {
    Stage::Election.run(5, |sim| {
        sim.begin_schedule("n1 gets the vote of n2, times out, and then gets the vote of n3");
        for voter in [N2, N3] {
            let start = sim.mark();
            sim.nominate(N1, &[N2, N3, N4, N5])?;
            sim.round_trip(N1, voter, start..sim.mark());
        }
        Some(())
    });
}

#[test]
fn a_heartbeat_does_not_free_the_vote() {
    Stage::Election.run(3, |sim| {
        sim.begin_schedule("n2 votes, then gets a heartbeat, and then n3 asks for its vote");
        let requests = two_candidates(sim)?;
        let heartbeats = let_n1_win(sim, &requests)?;
        sim.redeliver(N1, N2, heartbeats);
        sim.round_trip(N3, N2, requests);
        Some(())
    });
}

#[test]
fn a_heartbeat_ends_a_candidacy() {
    Stage::Election.run(3, |sim| {
        let requests = two_candidates(sim)?;
        let heartbeats = let_n1_win(sim, &requests)?;
        if sim.count_messages(N1, N3, heartbeats.clone()) == 0 {
            sim.fail(
                "a new leader sent no heartbeat within 100 ms",
                "n1 has sent nothing to n3 since it won",
            );
        }

        sim.redeliver(N1, N3, heartbeats);
        if sim.role(N3) != Role::Follower {
            sim.fail(
                "a candidate didn't follow the leader of its term",
                "n3 has received the heartbeats of n1",
            );
        }
        Some(())
    });
}

#[test]
fn a_heartbeat_from_a_lower_term_is_not_obeyed() {
    Stage::Election.run(3, |sim| {
        sim.begin_schedule("n2 is in a later term than its leader n1, and gets its heartbeats");
        sim.establish(N1, &[N2, N3])?;
        sim.nominate(N2, &[N3])?;
        sim.only(&[N1, N2]);
        sim.expect_leader(&[N1, N2]);
        Some(())
    });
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
    raftkv_tests::serve();
}
