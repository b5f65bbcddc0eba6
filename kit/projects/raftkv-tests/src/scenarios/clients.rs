//! The scenarios of `raftkv_clients`.

use super::forwarding::{Between, Request, describe_requests, request_twice};
use super::rejoin::{Missed, Victim, rejoin};
use super::titles::either;
use crate::sim::{Ending, product};
use crate::{N1, N2, N3, N4, N5, Op, Reply, Stage};

const STAGE: Stage = Stage::Clients;

pub fn a_retry_gets_the_original_result() {
    STAGE.run(3, |sim| {
        let all = sim.nodes();
        let append = sim.expect_success(1, &all, Op::append("x", "a"));
        let put = sim.expect_success(2, &all, Op::put("x", "b"));
        let empty = sim.expect_success(3, &all, Op::append("y", ""));
        sim.expect_result(4, Op::append("x", "c"), Some("bc"));
        sim.expect_result(4, Op::append("x", "c"), Some("bcc"));
        sim.expect_result(4, Op::append("y", "d"), Some("d"));
        let get = sim.expect_success(5, &all, Op::get("x"));
        for call in [append, put, empty, get, append] {
            sim.expect_retry_to_succeed(call, &all);
        }
        Some(())
    });
}

pub fn a_retry_of_a_write_in_flight_takes_effect_once() {
    STAGE.family(N2, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        let call = sim.send_append(1, N1);
        sim.send_append(2, N1);
        sim.resend(call, N1);
        sim.expect_reply(call);
        // This one is in the next leader's log, but not committed, when the retry arrives.
        let call = sim.send_append(1, N1);
        sim.cut(N2, N1);
        sim.cut(N3, N1);
        sim.run_for(110);
        sim.elect(N2, &[N3])?;
        sim.resend(call, N2);
        sim.only(&[N2, N3]);
        sim.expect_retry_to_succeed(call, &[N2, N3]);
        Some(())
    });
}

pub fn sessions_survive_leader_changes_and_restarts() {
    STAGE.run(3, |sim| {
        let all = sim.nodes();
        sim.establish(N1, &[N2, N3])?;
        let calls = [sim.commit_append(1, N1)?, sim.commit_append(2, N1)?];
        sim.establish(N2, &[N1, N3]);
        sim.heal();
        sim.expect_retry_to_succeed(calls[0], &all);
        sim.restart(&all);
        sim.expect_retry_to_succeed(calls[1], &all);
        sim.expect_retry_to_succeed(calls[0], &all);
        Some(())
    });
}

pub fn a_write_whose_entry_was_replaced_can_be_retried() {
    STAGE.family(N1, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1]);
        let calls = [sim.send_append(1, N1), sim.send(2, N1, Op::get("x"))];
        sim.run_for(110);
        sim.establish(N2, &[N3])?;
        sim.establish(N3, &[N1, N2])?;
        sim.establish(N1, &[N2, N3])?;
        for call in calls {
            sim.expect_retry_to_succeed(call, &sim.nodes());
        }
        Some(())
    });
    let victims = [
        Victim::new(1, Missed::Writes(1)),
        Victim::new(6, Missed::Writes(0)),
        Victim::new(3, Missed::Terms(2)).matching(2),
        Victim::new(3, Missed::Writes(1)).restarted(),
    ];
    STAGE
        .family(N2, &[N3])
        .endings(&[Ending::Immediate])
        .sweep(Victim::describe, victims, rejoin);
}

pub fn a_delayed_copy_of_an_earlier_request_is_harmless() {
    STAGE.family(N2, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        let mut earlier = Vec::new();
        for round in 0..12 {
            let call = if round % 3 == 2 {
                sim.send(1, N1, Op::get("x"))
            } else {
                sim.send_append(1, N1)
            };
            for &old in earlier.iter().rev().take(3) {
                sim.resend(old, N1);
            }
            if let Reply::NotLeader(_) = sim.expect_reply(call) {
                return None;
            }
            sim.commit_append(2, N1)?;
            sim.expect_retry_to_succeed(call, &sim.nodes());
            earlier.push(call);
        }
        Some(())
    });
}

pub fn a_delayed_copy_at_a_follower_is_harmless() {
    STAGE.family(N2, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        let old = sim.commit_append(1, N1)?;
        // A follower that forwards requests still owes a reply to the current one.
        let call = sim.send_append(1, N2);
        sim.resend(old, N2);
        sim.expect_reply(call);
        Some(())
    });
}

pub fn sessions_do_not_expire() {
    STAGE.run(1, |sim| {
        let first = sim.expect_success(1, &[N1], Op::append("x", "a"));
        sim.run_for(61_000);
        for client in 2..1_030 {
            sim.expect_success(client, &[N1], Op::put("x", "b"));
        }
        sim.expect_retry_to_succeed(first, &[N1]);
        sim.restart(&[N1]);
        sim.expect_retry_to_succeed(first, &[N1]);
        Some(())
    });
}

pub fn a_read_does_not_see_an_uncommitted_write() {
    STAGE.family(N1, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1]);
        sim.send_append(1, N1);
        sim.send(2, N1, Op::get("x"));
        sim.run_for(110);
        sim.establish(N2, &[N3])
    });
}

pub fn a_follower_does_not_serve_a_stale_read() {
    STAGE.run(3, |sim| {
        sim.establish(N1, &[N2, N3])?;
        sim.only(&[N1, N2]);
        sim.commit_append(1, N1)?;
        sim.heal();
        sim.send(2, N2, Op::get("x"));
        sim.send(3, N3, Op::get("x"));
        sim.run_for(250);
        Some(())
    });
    let between = [
        Between::Nothing,
        Between::Delay,
        Between::Reelection,
        Between::FollowerRestart,
        Between::LeaderRestart,
    ];
    STAGE.family(N2, &[N3]).sweep(
        describe_requests,
        product([Request::Read], between),
        request_twice,
    );
}

pub fn a_deposed_leader_does_not_serve_a_stale_read() {
    STAGE.family(N1, &[N2, N3]).sweep(
        either("the read goes to n2", "the read goes to n1"),
        [false, true],
        |sim, at_follower| {
            let reader = if at_follower { N2 } else { N1 };
            sim.establish(N1, &[N2, N3, N4, N5])?;
            let start = sim.mark();
            sim.commit_append(1, N1)?;
            sim.commit(2, reader, Op::get("x"));
            // These responses are delayed until N1 has been replaced.
            for follower in [N3, N4, N5] {
                sim.cut(follower, N1);
            }
            sim.run_for(110);
            let responses = start..sim.mark();
            sim.establish(N3, &[N4, N5])?;
            sim.commit_append(1, N3)?;
            sim.only(&[N1, N2]);
            sim.send(2, reader, Op::get("x"));
            sim.run_for(110);
            sim.redeliver(N2, N1, start..sim.mark());
            for follower in [N3, N4, N5] {
                sim.redeliver(follower, N1, responses.clone());
            }
            sim.run_for(110);
            Some(())
        },
    );
    // The read is still pending when N1 leads again. It has the write, but may not have applied it.
    STAGE.family(N1, &[N3]).run(|sim| {
        sim.establish(N1, &[N2, N3])?;
        let start = sim.mark();
        sim.elect(N2, &[N3])?;
        sim.only(&[N2, N3]);
        sim.commit_append(1, N2)?;
        sim.freeze();
        let (read, stored) = (sim.send(2, N1, Op::get("x")), sim.mark());
        sim.round_trip(N2, N1, start..stored);
        sim.redeliver(N2, N1, stored..sim.mark());
        sim.elect(N1, &[N3])?;
        sim.trickle(N1, &[N3], sim.mark(), 300, |sim| sim.reply(read).is_some());
        Some(())
    });
}

pub fn a_read_does_not_share_the_confirmation_of_an_earlier_one() {
    STAGE.family(N1, &[N3]).sweep(
        |client| format!("c1 reads, and then c{client} reads"),
        [3, 1],
        |sim, client| {
            sim.establish(N1, &[N2, N3])?;
            sim.cut(N2, N1);
            sim.cut(N3, N1);
            let start = sim.mark();
            sim.send(1, N1, Op::get("x"));
            sim.run_for(110);
            let responses = start..sim.mark();
            sim.establish(N2, &[N3])?;
            sim.commit_append(2, N2)?;
            sim.only(&[]);
            sim.send(client, N1, Op::get("x"));
            sim.redeliver(N3, N1, responses);
            Some(())
        },
    );
}

pub fn a_heartbeat_of_an_earlier_term_does_not_confirm_a_read() {
    STAGE.family(N1, &[N3]).sweep(
        either("with a restart", "without a restart"),
        [true, false],
        |sim, restarts| {
            sim.establish(N1, &[N2, N3])?;
            let start = sim.mark();
            for _ in 0..20 {
                sim.commit(1, N1, Op::get("x"))?;
                sim.run_for(50);
            }
            let old = start..sim.mark();
            // If N1 numbers its heartbeats, it starts over. N3 responds to the old ones in the new term.
            if restarts {
                sim.restart(&[N1]);
            } else {
                sim.depose(&sim.nodes())?;
            }
            sim.establish(N1, &[N2, N3])?;
            sim.only(&[]);
            sim.redeliver(N1, N3, old);
            let responses = start..sim.mark();
            sim.establish(N2, &[N3])?;
            sim.commit_append(2, N2)?;
            sim.only(&[N1]);
            sim.send(1, N1, Op::get("x"));
            sim.run_for(110);
            sim.redeliver(N3, N1, responses);
            Some(())
        },
    );
}

/// A voter that is far behind responds long before it can help to commit anything.
pub fn a_new_leader_does_not_read_before_it_knows_what_is_committed() {
    let cases = product([0, 3, 140], [false, true]);
    STAGE.family(N2, &[N3]).sweep(
        |(backlog, at_voter)| {
            let reader = if at_voter { "n3" } else { "the new leader" };
            format!("n3 has a backlog of {backlog} writes, and the read goes to {reader}")
        },
        cases,
        |sim, (backlog, at_voter)| {
            sim.establish(N1, &[N2, N3])?;
            if backlog > 0 {
                sim.only(&[N1, N2]);
                for number in 0..backlog {
                    let op = sim.put("burst", 0);
                    sim.send(1, N1, op);
                    sim.run_for(if number % 10 == 9 { 20 } else { 0 });
                }
            }
            sim.commit_append(2, N1)?;
            sim.elect(N2, &[N3])?;
            // The leader's first messages are lost, along with any no-op in them.
            sim.freeze();
            let start = sim.mark();
            if at_voter {
                sim.only(&[N2]);
                sim.run_for(110);
                sim.redeliver(N2, N3, start..sim.mark());
            }
            let start = sim.mark();
            let read = sim.send(3, if at_voter { N3 } else { N2 }, Op::get("x"));
            sim.trickle(N2, &[N3], start, 2_000, |sim| sim.reply(read).is_some());
            sim.only(&[N2, N3]);
            sim.expect_retry_to_succeed(read, &[N2, N3]);
            Some(())
        },
    );
}

pub fn retries_and_reads_survive_random_elections() {
    STAGE.test_or_soak(3, || {
        STAGE.run(3, |sim| {
            sim.run_random_elections(60);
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
