//! Turns a seed into a game day: the order of the faults, and what the users do during each one.

use conduit_payments::provider::{self, Operation};
use rabbitmq_tests::Step;
use seeded::Rng;

pub const READERS: [&str; 3] = ["rita", "rosa", "ravi"];

/// Each author has one article.
pub const AUTHORS: [&str; 6] = ["alice", "amir", "dana", "diego", "dina", "dmitri"];

/// The first authors stay and withdraw money. Each of the others deletes something.
pub const STAYING: usize = 2;

/// The platform's default fee, in basis points.
const FEE_BPS: i64 = 500;

/// A fault, and the event that triggers it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    KillApiAtCommit,
    KillPaymentsAtCommit,
    KillPaymentsAtProvider(Operation),
    /// One instance stays down until the other has consumed a message.
    KillOnePaymentsInstance,
    KillWorker(Step, &'static str),
    CutConnection(Step, &'static str),
    RestartBroker(Step, &'static str),
    BrokerOutage,
    ConduitDatabaseOutage,
    PaymentsDatabaseOutage,
    StandbyOutage,
    DuplicateAndPoisonMessages,
}

pub struct Tip {
    pub reader: usize,
    pub author: usize,
    pub amount: i64,
    /// This is unique, so it identifies the tip's charges whatever their reference is.
    pub method: String,
    /// What happens to the first calls of each operation.
    pub provider_faults: Vec<provider::Fault>,
    /// Whether the charge stays `processing` until a deletion or an outage has happened.
    pub is_delayed: bool,
    /// Whether all of its webhooks are lost.
    pub is_silent: bool,
    /// Whether the reader's bank charges it back.
    pub is_disputed: bool,
}

impl Tip {
    pub fn is_declined(&self) -> bool {
        self.method.ends_with("_declined")
    }

    pub fn fee(&self) -> i64 {
        (self.amount * FEE_BPS + 5_000) / 10_000
    }
}

/// What one client does. Tips are indexes into [`Plan::tips`], and authors into [`AUTHORS`].
#[derive(Clone, Copy)]
pub enum Action {
    Tip(usize),
    /// Sends two tips, and then their author deletes the article or the account. The first tip's
    /// charge succeeds after that, and the second races with it.
    Delete {
        tips: [usize; 2],
        account: bool,
    },
    /// Requests two payouts at once, which the author's balance can't both cover.
    Withdraw(usize),
    Reconcile,
    Rebuild,
}

/// One fault, and the actions that run concurrently with it.
pub struct Round {
    pub fault: Fault,
    pub actions: Vec<Action>,
    /// The tip whose charge succeeds during the outage of Conduit's database.
    pub delayed_tip: Option<usize>,
    /// The standby is paused during every round, and only sometimes catches up before it.
    pub standby_catches_up: bool,
}

impl Round {
    /// Returns the tips for the authors who stay.
    pub fn tips(&self) -> impl Iterator<Item = usize> {
        self.actions.iter().filter_map(|action| match action {
            Action::Tip(tip) => Some(*tip),
            _ => None,
        })
    }
}

pub struct Plan {
    /// The first tips succeed before the faults begin. There is one for each author.
    pub tips: Vec<Tip>,
    pub rounds: Vec<Round>,
}

impl Plan {
    pub fn draw(rng: &mut Rng) -> Self {
        let (tips, rounds) = (Vec::new(), Vec::new());
        let mut plan = Self { tips, rounds };
        for author in 0..AUTHORS.len() {
            plan.add_tip(rng, author, "pm_N");
            plan.tips[author].amount += 100_000;
            plan.tips[author].provider_faults.clear();
        }
        let faults = shuffled_faults(rng);
        let mut leaving = STAYING..AUTHORS.len();
        for (index, &fault) in faults.iter().enumerate() {
            // This tip succeeds, so it causes the events that trigger the fault.
            let is_delayed = fault == Fault::ConduitDatabaseOutage;
            let method = if is_delayed { DELAYED } else { "pm_N" };
            let tip = plan.add_tip(rng, index % STAYING, method);
            plan.tips[tip].is_disputed = index % 3 == 0;
            plan.tips[tip].is_silent = index % 2 == 0;
            let author = rng.below(STAYING);
            let method = *rng.pick(&["pm_N", "pm_N", "pm_N_declined"]);
            let chore = *rng.pick(&[Action::Withdraw(author), Action::Reconcile, Action::Rebuild]);
            let other_tip = Action::Tip(plan.add_tip(rng, author, method));
            let mut actions = vec![Action::Tip(tip), other_tip, chore];
            let needs_refund = fault == Fault::KillPaymentsAtProvider(Operation::Refund);
            if needs_refund || index % 6 == 2 {
                let author = leaving
                    .next()
                    .expect("there is an author for each deletion");
                actions.push(Action::Delete {
                    tips: [DELAYED, "pm_N"].map(|method| plan.add_tip(rng, author, method)),
                    account: author % 2 == 0,
                });
            }
            plan.rounds.push(Round {
                fault,
                actions,
                delayed_tip: is_delayed.then_some(tip),
                standby_catches_up: rng.chance(0.5),
            });
        }
        plan
    }

    /// Adds a tip, and returns its index. That index replaces the `N` in `method`.
    fn add_tip(&mut self, rng: &mut Rng, author: usize, method: &str) -> usize {
        let index = self.tips.len();
        let count = rng.below(3);
        self.tips.push(Tip {
            reader: rng.below(READERS.len()),
            author,
            amount: rng.range(100..2_000),
            method: method.replace('N', &index.to_string()),
            provider_faults: rng.vec(count, provider_fault),
            is_delayed: method == DELAYED,
            is_silent: rng.chance(0.3),
            is_disputed: false,
        });
        index
    }
}

/// The provider leaves a charge with this payment method `processing`.
const DELAYED: &str = "pm_processing_N";

/// Returns every kind of fault, so that the seed only decides their order and their triggers.
fn shuffled_faults(rng: &mut Rng) -> Vec<Fault> {
    let (request, result) = ("tip.requested", "payment.succeeded");
    let either = |rng: &mut Rng| *rng.pick(&[request, result]);
    let mut faults = vec![
        Fault::KillApiAtCommit,
        Fault::KillPaymentsAtCommit,
        Fault::KillPaymentsAtProvider(Operation::Charge),
        Fault::KillPaymentsAtProvider(Operation::Refund),
        Fault::KillOnePaymentsInstance,
        Fault::KillWorker(Step::Publish, request),
        Fault::KillWorker(*rng.pick(&[Step::Deliver, Step::Ack]), result),
        Fault::CutConnection(Step::Confirm, either(rng)),
        Fault::CutConnection(Step::Ack, either(rng)),
        Fault::RestartBroker(Step::Publish, either(rng)),
        Fault::RestartBroker(Step::Deliver, either(rng)),
        Fault::BrokerOutage,
        Fault::ConduitDatabaseOutage,
        Fault::PaymentsDatabaseOutage,
        Fault::StandbyOutage,
        Fault::DuplicateAndPoisonMessages,
    ];
    rng.shuffle(&mut faults);
    faults
}

fn provider_fault(rng: &mut Rng) -> provider::Fault {
    use conduit_payments::provider::Fault::{HoldAfter, HoldBefore, StallAfter};
    // These take a whole timeout each, so they are rare.
    if rng.chance(0.12) {
        *rng.pick(&[HoldBefore, HoldAfter, StallAfter])
    } else {
        provider::Fault::random(rng)
    }
}
