use super::Effect::{self, Send, Sync, Write};
use super::Message::{self, Abort, Ack, Commit, No, Prepare, Yes};
use super::Record::{self, Aborted, Committed, Ended, Prepared};
use super::{Coordinator, Participant};
use counted::{expect, lines_with, no_panic};
use netsim::{Context, Faults, Node, Schedule, Sim};
use std::time::Duration;

/// Steps of transaction 7 with two participants. `None` is the timer.
type Step<'a> = (Option<(usize, Message)>, &'a [Effect]);
const COMMITS: [Effect; 2] = [Send(1, 7, Commit), Send(2, 7, Commit)];

#[test]
fn commit_is_forced_and_remembered_until_all_acknowledge() {
    coordinate(
        &[],
        &[
            (Some((1, Yes)), &[]),
            (Some((2, Ack)), &[]),
            (Some((1, Yes)), &[]),
            (
                Some((2, Yes)),
                &[Write(7, Committed), Sync, COMMITS[0], COMMITS[1]],
            ),
            (Some((2, No)), &[]),
            (Some((1, Ack)), &[]),
            (Some((1, Ack)), &[]),
            (None, &COMMITS[1..]),
            (Some((1, Yes)), &COMMITS[..1]),
            (None, &COMMITS[1..]),
            (Some((2, Yes)), &COMMITS[1..]),
            (Some((2, Ack)), &[Write(7, Ended)]),
            (Some((2, Ack)), &[]),
            (None, &[]),
            (Some((1, Yes)), &[Send(1, 7, Abort)]),
        ],
    );
}

#[test]
fn coordinator_logs_nothing_on_abort() {
    for cause in [Some((2, No)), Some((1, No)), None] {
        coordinate(
            &[],
            &[
                (Some((1, Yes)), &[]),
                (cause, &[Send(1, 7, Abort), Send(2, 7, Abort)]),
                (cause, &[]),
                (Some((2, Yes)), &[Send(2, 7, Abort)]),
            ],
        );
    }
}

#[test]
fn coordinator_ignores_messages_meant_for_participants() {
    for stray in [Prepare { key: 3 }, Commit, Abort] {
        let stray: Step = (Some((2, stray)), &[]);
        coordinate(
            &[],
            &[
                (Some((1, Yes)), &[]),
                stray,
                (None, &[Send(1, 7, Abort), Send(2, 7, Abort)]),
                stray,
            ],
        );
        coordinate(&[(7, Committed)], &[stray, (None, &COMMITS)]);
    }
}

#[test]
fn each_transaction_waits_for_each_of_many_participants() {
    let mut node = Coordinator::recover(260, &[]);
    node.begin(7, 3);
    node.begin(8, 4);
    for (message, record) in [(Yes, Committed), (Ack, Ended)] {
        for from in 1..=260 {
            for tx in [8, 7] {
                expect!(
                    node.on_message(from, tx, message).first().copied(),
                    (from == 260).then_some(Write(tx, record)),
                    "7 and 8 run with 260 participants; the first effect of {message:?} number {from} for {tx}"
                );
            }
        }
    }
}

#[test]
fn keeps_retrying_after_many_timeouts() {
    let mut c = Coordinator::recover(2, &[(7, Committed)]);
    let mut p = Participant::recover(&[(7, Prepared { key: 3 })]);
    for n in 1..=300 {
        expect!(sorted(c.on_timer()), COMMITS, "timeout {n} without an Ack");
        expect!(
            p.on_timer(),
            vec![Send(0, 7, Yes)],
            "timeout {n} while in doubt"
        );
    }
}

#[test]
fn a_restarted_coordinator_finishes_its_commits() {
    coordinate(
        &[
            (6, Committed),
            (7, Committed),
            (8, Committed),
            (6, Ended),
            (8, Ended),
        ],
        &[
            (None, &COMMITS),
            (Some((2, Yes)), &COMMITS[1..]),
            (Some((2, Ack)), &[]),
            (None, &COMMITS[..1]),
            (Some((1, Ack)), &[Write(7, Ended)]),
        ],
    );
}

#[test]
fn participant_honors_its_vote_with_and_without_restarts() {
    let (ask, ready) = (Prepare { key: 3 }, Prepared { key: 3 });
    for restarts in [false, true] {
        let (mut node, mut log) = (Participant::recover(&[]), vec![]);
        for (tx, message, expected, holder) in [
            (
                1,
                ask,
                vec![Write(1, ready), Sync, Send(0, 1, Yes)],
                Some(1),
            ),
            (1, ask, vec![Send(0, 1, Yes)], Some(1)),
            (2, ask, vec![Send(0, 2, No)], Some(1)),
            (3, Abort, vec![Write(3, Aborted)], Some(1)),
            (3, Commit, vec![], Some(1)),
            ((1 << 32) + 1, Commit, vec![], Some(1)),
            (
                1,
                Commit,
                vec![Write(1, Committed), Sync, Send(0, 1, Ack)],
                None,
            ),
            (1, ask, vec![], None),
            (3, ask, vec![], None),
            (1, Abort, vec![], None),
            (
                2,
                ask,
                vec![Write(2, ready), Sync, Send(0, 2, Yes)],
                Some(2),
            ),
            (1, Commit, vec![Send(0, 1, Ack)], Some(2)),
            (1, ask, vec![], Some(2)),
            (2, Abort, vec![Write(2, Aborted)], None),
            (2, Abort, vec![], None),
            (2, ask, vec![], None),
            (0, Commit, vec![], None),
            (
                0,
                ask,
                vec![Write(0, ready), Sync, Send(0, 0, Yes)],
                Some(0),
            ),
            (2, Abort, vec![], Some(0)),
            (2, Commit, vec![], Some(0)),
            (2, ask, vec![], Some(0)),
            (1, Abort, vec![], Some(0)),
            (0, No, vec![], Some(0)),
            (0, Yes, vec![], Some(0)),
            (0, Ack, vec![], Some(0)),
            (
                0,
                Commit,
                vec![Write(0, Committed), Sync, Send(0, 0, Ack)],
                None,
            ),
            (1, Commit, vec![Send(0, 1, Ack)], None),
        ] {
            let what = format!(
                "a participant with the log\n{}\nreceives {message:?} for transaction {tx}",
                lines_with(&log, |(tx, record)| format!(
                    "  transaction {tx}: {record:?}"
                ))
            );
            expect!(node.on_message(tx, message), expected, "{what}");
            if let Some(&Write(tx, record)) = expected.first() {
                log.push((tx, record));
            }
            if restarts {
                node = Participant::recover(&log);
            }
            for _ in 0..12 {
                expect!(
                    node.on_timer(),
                    Vec::from_iter(holder.map(|tx| Send(0, tx, Yes))),
                    "{what}, then timeouts (restarted: {restarts})"
                );
            }
            expect!(
                [node.is_locked(3), node.is_locked(131)],
                [holder.is_some(), false],
                "{what}; locks on keys 3 and 131"
            );
        }
    }
}

#[test]
fn transactions_on_different_keys_run_concurrently() {
    let (mut c, mut p) = (Coordinator::recover(1, &[]), Participant::recover(&[]));
    for tx in [1, 2] {
        c.begin(tx, tx as u8);
        p.on_message(tx, Prepare { key: tx as u8 });
    }
    expect!(
        sorted(p.on_timer()),
        vec![Send(0, 1, Yes), Send(0, 2, Yes)],
        "a timeout with two in-doubt transactions"
    );
    expect!(
        sorted(c.on_timer()),
        vec![Send(1, 1, Abort), Send(1, 2, Abort)],
        "a timeout with two undecided transactions"
    );
}

#[test]
fn a_decision_leaves_the_other_transactions_alone() {
    const BIG: u64 = (1 << 32) + 1;
    for end in [Commit, Abort] {
        let mut p = Participant::recover(&[(1, Prepared { key: 0 }), (BIG, Prepared { key: 255 })]);
        p.on_message(1, end);
        expect!(
            [p.is_locked(0), p.is_locked(255)],
            [false, true],
            "two in-doubt transactions, {end:?} for the first; their locks"
        );
    }
    let mut c = Coordinator::recover(1, &[(1, Committed), (2, Committed)]);
    c.begin(3, 0);
    c.begin(BIG, 0);
    c.on_message(1, 3, No);
    expect!(
        sorted(c.on_timer()),
        vec![Send(1, 1, Commit), Send(1, 2, Commit), Send(1, BIG, Abort)],
        "1 and 2 are committed, 3 and {BIG} begin, No for 3, timer"
    );
}

struct Host {
    coordinator: Coordinator,
    participant: Participant,
    log: Vec<(u64, Record)>,
    synced: usize,
    effects_left: usize,
}

fn boot(id: usize, log: &[(u64, Record)]) -> Host {
    Host {
        coordinator: Coordinator::recover(3, if id == 0 { log } else { &[] }),
        participant: Participant::recover(if id == 0 { &[] } else { log }),
        log: log.to_vec(),
        synced: log.len(),
        effects_left: usize::MAX,
    }
}

impl Host {
    fn carry_out(&mut self, effects: Vec<Effect>, context: &mut Context<(u64, Message)>) {
        for effect in sorted(effects) {
            if self.effects_left == 0 {
                context.note(|| format!("crashes before {effect:?}"));
                *self = boot(context.id(), &self.log[..self.synced]);
                return;
            }
            self.effects_left -= 1;
            match effect {
                Write(tx, record) => self.log.push((tx, record)),
                Sync => self.synced = self.log.len(),
                Send(to, tx, m) => context.send(to, (tx, m)),
            }
        }
    }
}

impl Node for Host {
    type Message = (u64, Message);
    fn on_start(&mut self, context: &mut Context<Self::Message>) {
        context.set_timer(0, Duration::from_millis(170));
    }
    fn on_timer(&mut self, _: u64, context: &mut Context<Self::Message>) {
        let effects = [self.coordinator.on_timer(), self.participant.on_timer()].concat();
        self.carry_out(effects, context);
        self.on_start(context);
    }
    fn on_message(
        &mut self,
        from: usize,
        (tx, m): Self::Message,
        context: &mut Context<Self::Message>,
    ) {
        let effects = if from == 0 {
            self.participant.on_message(tx, m)
        } else {
            self.coordinator.on_message(from, tx, m)
        };
        self.carry_out(effects, context);
    }
}

/// Each round starts two transactions that contend for the same key.
fn play(schedule: &Schedule, rounds: u64, victim: usize, effects: usize) {
    let mut sim = Sim::new(schedule, 4, |id, old: Option<Host>| {
        boot(id, old.as_ref().map_or(&[], |old| &old.log[..old.synced]))
    });
    sim.limit(5000);
    sim.call(victim, |host, _| host.effects_left = effects);
    for tx in 0..2 * rounds {
        sim.call(0, |host, context| {
            let effects = host.coordinator.begin(tx, 3);
            host.carry_out(effects, context);
        });
        sim.run_for(Duration::from_millis(tx % 2 * 400));
    }
    sim.run_for(Duration::from_millis(700));
    for tx in 0..2 * rounds {
        let got: Vec<_> = sim
            .nodes()
            .map(|host| host.log.contains(&(tx, Committed)))
            .collect();
        expect!(
            &got[..],
            &[got[0]; 4],
            "whether each node committed transaction {tx}; all must agree with the coordinator"
        );
    }
    expect!(
        sim.nodes()
            .filter(|host| host.participant.is_locked(3))
            .count(),
        0,
        "locks remaining at the end"
    );
}

#[test]
fn a_crash_before_any_effect_ends_in_agreement() {
    for victim in 0..4 {
        for effects in 0..16 {
            play(&Schedule::script(), 1, victim, effects);
        }
    }
}

#[test]
fn every_schedule_ends_in_agreement() {
    let faults = Faults {
        loss: 0.1,
        duplication: 0.2,
        delay: 0.2,
        crashes: 3,
        ..Faults::NONE
    };
    netsim::explore(30, &faults, |schedule| play(schedule, 5, 0, usize::MAX));
}

/// Consecutive messages may be in any order.
fn sorted(mut effects: Vec<Effect>) -> Vec<Effect> {
    for run in effects.chunk_by_mut(|a, b| matches!((a, b), (Send(..), Send(..)))) {
        run.sort_by_key(|effect| match *effect {
            Send(to, tx, _) => (tx, to),
            _ => (0, 0),
        });
    }
    effects
}

fn coordinate(log: &[(u64, Record)], steps: &[Step]) {
    let mut node = Coordinator::recover(2, log);
    let mut story = format!("a coordinator with two participants and the log {log:?}");
    if log.is_empty() {
        story += "\nbegin(tx: 7, key: 3)";
        expect!(
            sorted(node.begin(7, 3)),
            [1, 2].map(|to| Send(to, 7, Prepare { key: 3 })).to_vec(),
            "{story}"
        );
    }
    for &(event, expected) in steps {
        let got = match event {
            Some((from, m)) => {
                story += &format!("\n{m:?} arrives from participant {from}");
                no_panic!(node.on_message(from, 7, m), "{story}")
            }
            None => {
                story += "\nthe timer fires";
                no_panic!(node.on_timer(), "{story}")
            }
        };
        expect!(
            sorted(got),
            expected,
            "{story}\nthe effects of the last step"
        );
    }
}
