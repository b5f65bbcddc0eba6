use super::Reply::{Accepted, Nack, Promise};
use super::{Acceptor, Ballot, Proposer, Reply};
use Ask::{Accept, Prepare};
use crashdisk::{Disk, Survival};
use linearizability::{CallId, History, Model};
use netsim::{Context, Faults, Node, Schedule, Sim};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

const LOW: Ballot = Ballot(1, 2);
const MID: Ballot = Ballot(2, 0);
const HIGH: Ballot = Ballot(2, 1);

#[test]
fn promise_rejects_lower_ballots() {
    answers(&[Prepare(MID)], false, Promise(MID, None));
    answers(&[Prepare(MID), Prepare(LOW)], false, Nack(MID));
    answers(&[Prepare(HIGH), Accept(MID, 5)], false, Nack(HIGH));
    answers(&[Prepare(MID), Accept(MID, 5)], false, Accepted(MID));
    for (low, high) in [(Ballot(1, usize::MAX), MID), (HIGH, Ballot(1 << 63, 0))] {
        answers(
            &[Prepare(low), Accept(high, 5), Prepare(low)],
            false,
            Nack(high),
        );
        answers(
            &[Prepare(low), Prepare(high), Accept(low, 5)],
            false,
            Nack(high),
        );
    }
}

#[test]
fn accepting_also_raises_promised_ballot() {
    answers(
        &[Prepare(LOW), Accept(MID, 5), Accept(LOW, 6)],
        false,
        Nack(MID),
    );
    answers(
        &[Accept(MID, 5), Accept(MID, 6), Prepare(HIGH)],
        false,
        Promise(HIGH, Some((MID, 6))),
    );
    answers(
        &[Accept(LOW, 5), Prepare(HIGH), Accept(MID, 6), Prepare(HIGH)],
        false,
        Promise(HIGH, Some((LOW, 5))),
    );
}

fn all_rows(crashes: bool) {
    let all = [
        Prepare(LOW),
        Prepare(MID),
        Prepare(HIGH),
        Accept(LOW, 9),
        Accept(MID, 0),
        Accept(HIGH, 9),
    ];
    for code in 0..216 {
        let row = [1, 6, 36].map(|digit| all[code / digit % 6]);
        let highest = |i: usize| row[..=i].iter().map(|ask| ask.ballot()).max().unwrap();
        let accepted = (0..2).rev().find_map(|i| match row[i] {
            Accept(ballot, value) if ballot == highest(i) => Some((ballot, value)),
            _ => None,
        });
        let expected = match row[2] {
            last if last.ballot() < highest(2) => Nack(highest(2)),
            Prepare(ballot) => Promise(ballot, accepted),
            Accept(ballot, _) => Accepted(ballot),
        };
        answers(&row, crashes, expected);
    }
}

#[test]
fn acceptor_follows_rules_for_every_message_order() {
    all_rows(false);
}

#[test]
fn acknowledged_state_survives_crash() {
    all_rows(true);
    // The last accept request changes only the ballot of the accepted value.
    for crashes in [false, true] {
        answers(
            &[Accept(LOW, 9), Prepare(MID), Accept(MID, 9), Prepare(HIGH)],
            crashes,
            Promise(HIGH, Some((MID, 9))),
        );
    }
}

#[test]
fn returns_error_when_save_fails() {
    for ask in [Prepare(LOW), Accept(LOW, 5)] {
        for step in 1..=5 {
            let disk = Disk::new();
            let mut acceptor = open(&disk);
            disk.fail_at(step);
            let got = ask.to(&mut acceptor);
            assert!(
                got.is_err() || !disk.has_failed(),
                "{ask:?}, with a power failure at step {step} of the save: expected an error, \
                 got {got:?}"
            );
        }
    }
    for ask in [Prepare(MID), Accept(LOW, 5), Accept(MID, 5)] {
        let disk = Disk::new();
        let mut acceptor = open(&disk);
        acceptor
            .on_prepare(LOW)
            .expect("no disk fault was injected");
        disk.refuse_at(1);
        let got = ask.to(&mut acceptor);
        assert!(
            got.is_err(),
            "Prepare({LOW:?}), then {ask:?}, with one injected disk error: expected an error, \
             got {got:?}"
        );
    }
}

/// Proposer 7, which wants the value 77, and a record of the messages it received.
struct Test {
    proposer: Proposer,
    story: String,
}

impl Test {
    fn new(acceptors: usize) -> Self {
        Self {
            proposer: Proposer::new(7, acceptors, 77),
            story: format!("proposer 7 wants 77, with {acceptors} acceptors"),
        }
    }

    #[track_caller]
    fn start(&mut self, round: u64) -> Ballot {
        self.story += "\n  start()";
        let (expected, got) = (Ballot(round, 7), self.proposer.start());
        assert!(
            got == expected,
            "{}: expected {expected:?}, got {got:?}",
            self.story
        );
        got
    }

    #[track_caller]
    fn gets(&mut self, from: usize, reply: Reply, expected: Option<u64>) {
        self.story += &format!("\n  {reply:?} from {from}");
        let got = match reply {
            Promise(ballot, accepted) => self.proposer.on_promise(from, ballot, accepted),
            Accepted(ballot) => self.proposer.on_accepted(from, ballot),
            Nack(promised) => return self.proposer.on_nack(promised),
        };
        assert!(
            got == expected,
            "{}: expected {expected:?}, got {got:?}",
            self.story
        );
    }
}

#[test]
fn new_ballot_exceeds_all_used_and_nacked_rounds() {
    let mut test = Test::new(3);
    test.start(1);
    test.start(2);
    test.gets(0, Nack(Ballot(9, 1)), None);
    test.gets(1, Nack(Ballot(4, 8)), None);
    test.start(10);
    test.gets(2, Nack(Ballot(3, 1)), None);
    test.start(11);
    test.gets(2, Nack(Ballot(1 << 40, 1)), None);
    test.start((1 << 40) + 1);
    let mut test = Test::new(3);
    test.gets(0, Nack(Ballot(5, 7)), None);
    test.start(6);
}

#[test]
fn each_phase_completes_once_with_majority_of_distinct_acceptors() {
    for (acceptors, needed) in [(3, 2), (4, 3), (5, 3), (2, 2), (1, 1)] {
        let mut test = Test::new(acceptors);
        let heading = test.story.clone();
        for round in [1, 2] {
            if round == 2 {
                test.story = format!("{heading}, all of which promised and accepted its round 1");
            }
            let ballot = test.start(round);
            for reply in [Promise(ballot, None), Accepted(ballot)] {
                for from in 0..acceptors {
                    test.gets(from, reply, (from + 1 == needed).then_some(77));
                    test.gets(from, reply, None);
                }
            }
        }
    }
}

#[test]
fn the_value_of_the_highest_accepted_ballot_is_proposed() {
    // From the oldest report to the newest.
    let reports = [
        None,
        Some((LOW, 99)),
        Some((MID, u64::MAX)),
        Some((HIGH, 0)),
    ];
    for code in 0..64 {
        let [a, b, c] = [1, 4, 16].map(|digit| code / digit % 4);
        let expected = [77, 99, u64::MAX, 0][a.max(b).max(c)];
        let mut test = Test::new(5);
        test.start(1);
        let ballot = test.start(2);
        test.gets(3, Promise(ballot, reports[a]), None);
        test.gets(0, Promise(ballot, reports[b]), None);
        test.gets(4, Promise(ballot, reports[c]), Some(expected));
    }
}

#[test]
fn late_promise_or_nack_does_not_change_ballot() {
    let mut test = Test::new(5);
    let ballot = test.start(1);
    test.gets(0, Promise(ballot, Some((Ballot(1, 0), 55))), None);
    test.gets(4, Nack(HIGH), None);
    test.gets(1, Promise(ballot, None), None);
    test.gets(2, Promise(ballot, None), Some(55));
    test.gets(3, Promise(ballot, Some((LOW, 99))), None);
    test.gets(3, Accepted(ballot), None);
    test.gets(4, Nack(HIGH), None);
    test.gets(0, Accepted(ballot), None);
    test.gets(1, Accepted(ballot), Some(55));
}

#[test]
fn replies_for_unfinished_or_higher_ballot_do_not_count() {
    let mut test = Test::new(3);
    let old = test.start(1);
    test.gets(0, Promise(old, Some((LOW, 99))), None);
    let new = test.start(2);
    let others = [Ballot(2, 8), Ballot(9, 1)];
    test.gets(1, Promise(new, None), None);
    for other in others {
        test.gets(0, Promise(other, Some((HIGH, 99))), None);
    }
    test.gets(2, Promise(new, None), Some(77));
    test.gets(1, Accepted(new), None);
    for other in others {
        test.gets(0, Accepted(other), None);
    }
    test.gets(2, Accepted(new), Some(77));
    let last = test.start(3);
    test.gets(1, Promise(last, Some((new, 77))), None);
    test.gets(0, Promise(last, Some((LOW, 99))), Some(77));
}

#[test]
fn each_of_many_acceptors_counts() {
    let mut test = Test::new(300);
    let ballot = test.start(1);
    for reply in [Promise(ballot, None), Accepted(ballot)] {
        for from in 0..300 {
            test.story = format!("{from} of 300 acceptors have already sent this:");
            test.gets(from, reply, (from == 150).then_some(77));
        }
    }
}

#[test]
fn replies_for_earlier_ballot_do_not_count() {
    let mut test = Test::new(3);
    let old = test.start(1);
    test.gets(0, Promise(old, Some((LOW, 99))), None);
    test.gets(1, Promise(old, None), Some(99));
    test.gets(0, Accepted(old), None);
    let new = test.start(2);
    test.gets(1, Promise(new, None), None);
    test.gets(0, Promise(MID, None), None);
    test.gets(0, Promise(old, Some((LOW, 99))), None);
    test.gets(2, Promise(new, None), Some(77));
    test.gets(1, Accepted(new), None);
    test.gets(0, Accepted(MID), None);
    test.gets(0, Accepted(old), None);
    test.gets(2, Accepted(new), Some(77));
}

/// A write-once register. A call proposes a value and returns the value that is stored.
struct SetOnce;

impl Model for SetOnce {
    type State = Option<u64>;
    type Call = u64;
    type Result = u64;

    fn start(&self) -> Option<u64> {
        None
    }

    fn step(&self, state: &Option<u64>, offer: &u64, result: Option<&u64>) -> Option<Option<u64>> {
        let value = state.unwrap_or(*offer);
        result
            .is_none_or(|&got| got == value)
            .then_some(Some(value))
    }
}

/// Global state that only the test can see.
#[derive(Default)]
struct Truth {
    history: History<u64, u64>,
    proposed: BTreeMap<Ballot, u64>,
    accepted: BTreeMap<Ballot, BTreeSet<usize>>,
}

#[derive(Clone, Debug)]
enum Message {
    Ask(Ask),
    Reply(Reply),
}

/// An acceptor. Machines 0 to 2 also act as proposers whenever their timers fire.
struct Machine {
    disk: Disk,
    acceptor: Acceptor,
    proposer: Proposer,
    id: usize,
    call: Option<CallId>,
    learned: Option<u64>,
    truth: Rc<RefCell<Truth>>,
}

fn ask_all(ask: Ask, context: &mut Context<Message>) {
    for to in 0..context.nodes() {
        context.send(to, Message::Ask(ask));
    }
}

impl Node for Machine {
    type Message = Message;

    fn on_start(&mut self, context: &mut Context<Message>) {
        if context.id() < 3 {
            let wait = context.rng().range(20..200);
            context.set_timer(0, Duration::from_millis(wait));
        }
    }

    fn on_timer(&mut self, _: u64, context: &mut Context<Message>) {
        if self.call.is_none() {
            self.call = Some(
                self.truth
                    .borrow_mut()
                    .history
                    .call(self.id, 100 + self.id as u64),
            );
        }
        ask_all(Prepare(self.proposer.start()), context);
        self.on_start(context);
    }

    fn on_message(&mut self, from: usize, message: Message, context: &mut Context<Message>) {
        let mut truth = self.truth.borrow_mut();
        match (message, self.call) {
            (Message::Ask(ask), _) => {
                let reply = ask
                    .to(&mut self.acceptor)
                    .expect("no disk fault was injected");
                if let Accepted(ballot) = reply {
                    truth
                        .accepted
                        .entry(ballot)
                        .or_default()
                        .insert(context.id());
                }
                context.send(from, Message::Reply(reply));
            }
            (_, None) => {}
            (Message::Reply(Nack(promised)), _) => self.proposer.on_nack(promised),
            (Message::Reply(Promise(ballot, accepted)), _) => {
                if let Some(value) = self.proposer.on_promise(from, ballot, accepted) {
                    if let Some(first) = truth.proposed.insert(ballot, value) {
                        panic!("{ballot:?}: expected one proposal, got {first} and then {value}");
                    }
                    ask_all(Accept(ballot, value), context);
                }
            }
            (Message::Reply(Accepted(ballot)), Some(call)) => {
                if let Some(value) = self.proposer.on_accepted(from, ballot) {
                    truth.history.returned(call, value);
                    (self.call, self.learned) = (None, Some(value));
                    context.cancel_timer(0);
                }
            }
        }
    }
}

fn machines(schedule: &Schedule, count: usize) -> Sim<Machine> {
    let truth = Rc::<RefCell<Truth>>::default();
    let mut sim = Sim::new(schedule, count, move |id, crashed: Option<Machine>| {
        let (id, disk) = match crashed {
            Some(old) => (old.id + 10, old.disk.after_crash(Survival::Nothing)),
            None => (id, Disk::new()),
        };
        Machine {
            acceptor: open(&disk),
            proposer: Proposer::new(id, count, 100 + id as u64),
            disk,
            id,
            call: None,
            learned: None,
            truth: truth.clone(),
        }
    });
    sim.limit(3_000);
    sim
}

#[track_caller]
fn agreed(sim: &Sim<Machine>) {
    let truth = sim.node(0).truth.borrow();
    if let Some((first, _)) = truth
        .accepted
        .iter()
        .find(|(_, by)| by.len() * 2 > sim.nodes().count())
    {
        let chosen = truth.proposed[first];
        for (ballot, &got) in truth.proposed.range(first..) {
            assert!(
                got == chosen,
                "a majority accepted {chosen} in {first:?}: expected {ballot:?} to propose it too, got {got}"
            );
        }
    }
    linearizability::assert_linearizable(&SetOnce, &truth.history);
}

#[test]
fn late_proposal_does_not_undo_chosen_value() {
    let mut sim = machines(&Schedule::script(), 3);
    sim.hold();
    let accept = |m: &Message| matches!(m, Message::Ask(Accept(..)));
    let reply = |m: &Message| matches!(m, Message::Reply(_));
    // Proposer 0 and then proposer 1 get promises from machines 0 and 1. Machine 2 receives none of
    // this.
    for proposer in [0, 1] {
        sim.fire(proposer, 0);
        for to in [0, 1] {
            sim.deliver(proposer, to);
            sim.deliver_where(to, proposer, reply);
        }
    }
    // Machines 1 and 2 accept proposer 1's value. Then the older proposal reaches machine 2.
    for to in [1, 2] {
        sim.deliver_where(1, to, accept);
        sim.deliver_where(to, 1, reply);
    }
    sim.deliver_where(0, 2, accept);
    // Proposer 2 can find the chosen value only at machine 2. It gets two round trips.
    sim.lose_all();
    sim.crash(1);
    sim.fire(2, 0);
    sim.deliver_all();
    agreed(&sim);
    let got = [sim.node(1).learned, sim.node(2).learned];
    assert!(
        got == [Some(101); 2],
        "expected proposers 1 and 2 to learn 101, got {got:?}"
    );
}

#[test]
fn in_every_schedule_all_proposers_learn_the_same_value() {
    let ms = Duration::from_millis;
    let faults = Faults {
        loss: 0.15,
        duplication: 0.15,
        delay: 0.3,
        partitions: 1,
        crashes: 3,
        crash_for: ms(1)..=ms(50),
        until: ms(400),
        ..Faults::NONE
    };
    netsim::explore(60, &faults, |schedule| {
        let mut sim = machines(schedule, 5);
        sim.run_for(ms(4_000));
        agreed(&sim);
        let got = [0, 1, 2].map(|id| sim.node(id).learned);
        assert!(
            !got.contains(&None),
            "long after the last fault: expected each proposer to have learned a value, got {got:?}"
        );
    });
}

#[derive(Clone, Copy, Debug)]
enum Ask {
    Prepare(Ballot),
    Accept(Ballot, u64),
}

impl Ask {
    fn ballot(self) -> Ballot {
        let (Prepare(ballot) | Accept(ballot, _)) = self;
        ballot
    }

    fn to(self, acceptor: &mut Acceptor) -> std::io::Result<Reply> {
        match self {
            Prepare(ballot) => acceptor.on_prepare(ballot),
            Accept(ballot, value) => acceptor.on_accept(ballot, value),
        }
    }
}

fn open(disk: &Disk) -> Acceptor {
    Acceptor::open(disk.clone()).expect("no disk fault was injected")
}

/// Checks a new acceptor's response to the last message.
#[track_caller]
fn answers(row: &[Ask], crashes: bool, expected: Reply) {
    let mut disk = Disk::new();
    let (mut acceptor, mut got) = (open(&disk), expected);
    for ask in row {
        if crashes {
            disk = disk.after_crash(Survival::Nothing);
            acceptor = open(&disk);
        }
        got = ask.to(&mut acceptor).expect("no disk fault was injected");
    }
    let how = if crashes {
        ", with a crash after each response"
    } else {
        ""
    };
    assert!(
        got == expected,
        "the last response to {row:?}{how}:\nexpected {expected:?}, got {got:?}"
    );
}
