//! Most tests run the scenario of the same name in the kit's `raftkv-tests/src/scenarios/recovery.rs`, usually
//! in several variations. The simulator checks the safety rules after every event.
//!
//! A test that runs as an earlier `Stage` leaves out the checks that need a later part.

use raftkv_tests::scenarios::recovery;
use raftkv_tests::{N1, N2, N3, Simulation, Stage};

#[test]
fn an_idle_cluster_keeps_its_terms_when_it_restarts() {
    Stage::Election.run(3, |sim| {
        let nodes = sim.nodes();
        sim.establish(N1, &[N2])?;

        // N3 learns the term without voting in it.
        sim.heal();
        sim.expect_leader(&nodes);
        sim.restart(&nodes);
        Some(())
    });
}

#[test]
fn a_deposed_leader_keeps_the_term_of_a_response() {
    Stage::Election.run_without_recovery(3, |sim| {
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
fn ask_after_restarts(
    sim: &mut Simulation,
    before_the_vote: impl Fn(&mut Simulation),
) -> Option<()> {
    let start = sim.mark();
    sim.nominate(N1, &[N3])?;
    sim.nominate(N2, &[N3])?;
    if sim.term(N1) != sim.term(N2) {
        return None;
    }

    let requests = start..sim.mark();
    before_the_vote(sim);
    sim.round_trip(N1, N3, requests.clone());
    for voter in [N3, N1] {
        // A new process must leave the vote in storage for the next one.
        sim.restart(&[voter]);
        sim.restart(&[voter]);
        sim.round_trip(N2, voter, requests.clone());
    }
    Some(())
}

#[test]
fn a_restarted_node_does_not_vote_twice() {
    Stage::Election.run(3, |sim| {
        sim.begin_schedule("n1 and n3 vote for n1 and restart, and then n2 asks for their votes");
        ask_after_restarts(sim, |_| {})
    });
}

#[test]
fn a_vote_in_a_known_term_is_stored() {
    Stage::Election.run_without_recovery(3, |sim| {
        sim.begin_schedule(
            "n3 learns the term from one message, votes after another, and restarts",
        );
        let start = sim.mark();
        sim.establish(N3, &[N1, N2])?;
        ask_after_restarts(sim, |sim| sim.round_trip(N3, N1, start..sim.mark()))
    });
}

#[test]
fn a_single_node_keeps_its_data() {
    recovery::a_single_node_keeps_its_data();
}

#[test]
fn acknowledged_writes_survive_a_crash_of_every_node() {
    recovery::acknowledged_writes_survive_a_crash_of_every_node();
}

#[test]
fn the_term_survives_a_restart() {
    recovery::the_term_survives_a_restart();
}

#[test]
fn a_vote_survives_a_restart() {
    recovery::a_vote_survives_a_restart();
}

#[test]
fn a_vote_is_stored_even_if_the_term_does_not_change() {
    recovery::a_vote_is_stored_even_if_the_term_does_not_change();
}

#[test]
fn a_write_is_stored_before_it_is_acknowledged() {
    recovery::a_write_is_stored_before_it_is_acknowledged();
}

#[test]
fn a_stored_entry_is_not_necessarily_committed() {
    recovery::a_stored_entry_is_not_necessarily_committed();
}

#[test]
fn replaced_entries_do_not_come_back() {
    recovery::replaced_entries_do_not_come_back();
}

#[test]
fn a_restart_does_not_mix_up_requests_at_a_follower() {
    recovery::a_restart_does_not_mix_up_requests_at_a_follower();
}

#[test]
fn a_majority_makes_progress_while_nodes_restart_in_turn() {
    recovery::a_majority_makes_progress_while_nodes_restart_in_turn();
}

#[test]
fn logs_converge_after_random_elections_and_restarts() {
    recovery::logs_converge_after_random_elections_and_restarts();
}

#[test]
fn writes_are_linearizable_under_random_crashes() {
    recovery::writes_are_linearizable_under_random_crashes();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftkv_tests::serve();
}
