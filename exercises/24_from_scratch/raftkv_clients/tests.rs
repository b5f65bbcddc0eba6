//! Most tests run the scenario of the same name in the kit's `raftkv-tests/src/scenarios/clients.rs`, usually
//! in several variations. The simulator checks the safety rules after every event.
//!
//! A test that runs as an earlier `Stage` leaves out the checks that need a later part.

use raftkv_tests::scenarios::clients;
use raftkv_tests::{N1, N2, N3, Op, Stage};

#[test]
fn a_retried_write_takes_effect_once() {
    Stage::Recovery.run(3, |sim| {
        let nodes = sim.nodes();
        sim.establish(N1, &[N2, N3])?;

        // The first retry arrives before the write is committed.
        let call = sim.send_append(1, N1);
        sim.resend(call, N1);
        sim.commit_append(2, N1)?;
        sim.expect_retry_to_succeed(call, &nodes);

        sim.establish(N2, &[N1, N3])?;
        sim.expect_retry_to_succeed(call, &nodes);

        sim.restart(&nodes);
        sim.expect_retry_to_succeed(call, &nodes);
        Some(())
    });
}

#[test]
fn a_retried_put_does_not_undo_a_later_write() {
    Stage::Recovery.run(1, |sim| {
        let put = sim.expect_success(1, &[N1], Op::put("x", "a"));
        sim.expect_result(2, Op::append("x", "b"), Some("ab"));
        sim.expect_retry_to_succeed(put, &[N1]);
        sim.expect_result(2, Op::append("x", "c"), Some("abc"));
        Some(())
    });
}

#[test]
fn a_retry_is_appended_again_if_its_entry_was_lost() {
    Stage::Recovery.run_without_recovery(3, |sim| {
        sim.begin_schedule(
            "n1 loses the entry that c1 is waiting for, leads again and gets a retry",
        );
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1]);
        let call = sim.send_append(1, N1);
        sim.run_for(110);
        sim.freeze();

        sim.establish(N2, &[N3])?;
        sim.establish(N3, &[N1, N2])?;
        sim.establish(N1, &[N2, N3])?;
        sim.expect_retry_to_succeed(call, &sim.nodes());
        Some(())
    });
}

#[test]
fn a_retry_gets_the_original_result() {
    clients::a_retry_gets_the_original_result();
}

#[test]
fn a_retry_of_a_write_in_flight_takes_effect_once() {
    clients::a_retry_of_a_write_in_flight_takes_effect_once();
}

#[test]
fn sessions_survive_leader_changes_and_restarts() {
    clients::sessions_survive_leader_changes_and_restarts();
}

#[test]
fn a_write_whose_entry_was_replaced_can_be_retried() {
    clients::a_write_whose_entry_was_replaced_can_be_retried();
}

#[test]
fn a_delayed_copy_of_an_earlier_request_is_harmless() {
    clients::a_delayed_copy_of_an_earlier_request_is_harmless();
}

#[test]
fn a_delayed_copy_at_a_follower_is_harmless() {
    clients::a_delayed_copy_at_a_follower_is_harmless();
}

#[test]
fn sessions_do_not_expire() {
    clients::sessions_do_not_expire();
}

#[test]
fn a_read_does_not_see_an_uncommitted_write() {
    clients::a_read_does_not_see_an_uncommitted_write();
}

#[test]
fn a_follower_does_not_serve_a_stale_read() {
    clients::a_follower_does_not_serve_a_stale_read();
}

#[test]
fn a_deposed_leader_does_not_serve_a_stale_read() {
    clients::a_deposed_leader_does_not_serve_a_stale_read();
}

#[test]
fn a_read_does_not_share_the_confirmation_of_an_earlier_one() {
    clients::a_read_does_not_share_the_confirmation_of_an_earlier_one();
}

#[test]
fn a_heartbeat_of_an_earlier_term_does_not_confirm_a_read() {
    clients::a_heartbeat_of_an_earlier_term_does_not_confirm_a_read();
}

#[test]
fn a_new_leader_does_not_read_before_it_knows_what_is_committed() {
    clients::a_new_leader_does_not_read_before_it_knows_what_is_committed();
}

#[test]
fn retries_and_reads_survive_random_elections() {
    clients::retries_and_reads_survive_random_elections();
}

#[test]
fn the_history_is_linearizable_under_random_faults() {
    clients::the_history_is_linearizable_under_random_faults();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    raftkv_tests::serve();
}
