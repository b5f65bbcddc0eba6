//! Runs a game day: a few tips without faults, the rounds of faults, the recovery and the audit.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

use conduit_payments::provider::{self, Kind, Webhook};
use http_tests::Service;
use rabbitmq_tests::Step;
use seeded::Rng;

use crate::audit;
use crate::clients::{Clients, Outcome, name_of};
use crate::cluster::Cluster;
use crate::faults::Injector;
use crate::plan::{AUTHORS, Plan, Round};

/// The pause between two steps of a background thread.
const TICK: Duration = Duration::from_millis(15);

pub fn run(rng: &mut Rng) {
    let plan = Plan::draw(rng);
    let cluster = Cluster::start(&plan);
    let mut clients = Clients::register(&cluster, &plan);
    let outcome = warm_up(&mut clients).and_then(|()| play(&clients, rng));
    let has_exited = |it: &&Service| it.wait_for_exit(Duration::ZERO).is_some();
    if let Some(dead) = cluster.processes().find(has_exited) {
        dead.checkpoint();
        dead.fail("during the game day: expected every process to survive the others' faults");
    }
    if let Err(violation) = outcome {
        print!("{}", explain(&clients, violation.subject));
        // A service that is dropped during a panic would add its latest request, which is unrelated.
        drop(clients);
        drop(cluster);
        panic!("during the game day: {}", violation.message);
    }
}

/// Sends a tip to each author, which also reveals their ledger accounts.
fn warm_up(clients: &mut Clients) -> Outcome {
    (0..AUTHORS.len()).try_for_each(|tip| clients.tip(tip))?;
    for tip in 0..AUTHORS.len() {
        audit::settle(clients, tip)?;
        let account = audit::payee_of(clients, tip)?;
        clients.accounts.push(account);
    }
    Ok(())
}

fn play(clients: &Clients, rng: &mut Rng) -> Outcome {
    let Cluster {
        provider, standby, ..
    } = clients.cluster;
    let mut injector = Injector::new(clients, rng.fork());
    let is_running = AtomicBool::new(false);
    thread::scope(|scope| {
        let running = Raised::new(&is_running);
        let (for_provider, for_readers) = (rng.fork(), rng.fork());
        scope.spawn(|| run_provider(clients, for_provider, &is_running));
        let readers = scope.spawn(|| poll_tips(clients, for_readers, &is_running));
        standby.catch_up();
        for (turn, round) in clients.plan.rounds.iter().enumerate() {
            if readers.is_finished() {
                return join(readers);
            }
            if round.standby_catches_up {
                standby.catch_up();
            }
            standby.pause();
            play_round(clients, &mut injector, round, turn)?;
            audit::check_for_duplicates(clients)?;
            charge_back(clients);
        }

        // Calls that the provider has been holding arrive now, long after their callers gave up.
        provider.calm();
        standby.catch_up();
        (0..clients.plan.tips.len()).try_for_each(|tip| audit::settle(clients, tip))?;
        injector.replay_events();
        charge_back(clients);
        drop(running);
        join(readers)
    })?;
    audit::check_provider(clients)?;
    clients.reconcile(clients.plan.rounds.len())?;
    audit::check_ledger(clients)?;
    audit::check_dead_letters(clients)?;
    audit::check_for_duplicates(clients)
}

fn play_round(clients: &Clients, injector: &mut Injector, round: &Round, turn: usize) -> Outcome {
    thread::scope(|scope| {
        let mut actions = Vec::new();
        let fault = Raised::new(&clients.is_fault_active);
        injector.inject(round, || {
            let start = |&action| scope.spawn(move || clients.act(action, turn));
            actions.extend(round.actions.iter().map(start));
        });
        drop(fault);
        actions.into_iter().try_for_each(join)
    })
}

/// Disputes the planned tips whose charges have succeeded by now.
fn charge_back(clients: &Clients) {
    let provider = &clients.cluster.provider;
    let tips = clients.plan.tips.iter().enumerate();
    let disputed = tips.filter(|(_, planned)| planned.is_disputed);
    for id in disputed.filter_map(|(tip, _)| clients.receipt(tip).id) {
        if provider.transactions(Kind::Chargeback, &id).is_empty() {
            provider.chargeback(&id);
        }
    }
}

/// Settles transactions, and sends webhooks late, twice, out of order or never.
fn run_provider(clients: &Clients, mut rng: Rng, is_running: &AtomicBool) {
    let Cluster {
        provider, payments, ..
    } = clients.cluster;
    let tips = &clients.plan.tips;
    let mut queue: Vec<Webhook> = Vec::new();
    while is_running.load(Ordering::Relaxed) {
        thread::sleep(TICK);
        let webhooks = provider.take_webhooks();
        let books = provider.books();
        let tip_of = |reference: &str| {
            let method = &books
                .iter()
                .find(|it| it.reference == reference)?
                .payment_method;
            tips.iter().position(|tip| tip.method == *method)
        };
        let is_blocked = |tip: usize| tips[tip].is_delayed && !clients.receipt(tip).is_released;
        for transaction in &books {
            let is_processing = transaction.status == provider::Status::Processing;
            if is_processing && !tip_of(&transaction.reference).is_some_and(is_blocked) {
                provider.settle(&transaction.reference);
            }
        }
        let is_lost = |it: &Webhook| tip_of(&it.reference).is_some_and(|tip| tips[tip].is_silent);
        queue.extend(webhooks.into_iter().filter(|it| !is_lost(it)));
        rng.shuffle(&mut queue);
        queue.retain(|webhook| {
            let (is_late, is_repeated) = (rng.chance(0.5), rng.chance(0.3));
            let address = rng.pick(payments).address();
            is_late || !provider.send_webhook(webhook, address) || is_repeated
        });
    }
}

/// Polls one of the latest tips at a time, until a reader is told something false.
fn poll_tips(clients: &Clients, mut rng: Rng, is_running: &AtomicBool) -> Outcome {
    while is_running.load(Ordering::Relaxed) {
        thread::sleep(TICK);
        let tips = (0..clients.plan.tips.len()).rev();
        let accepted = tips.filter(|&tip| clients.receipt(tip).id.is_some());
        let latest: Vec<usize> = accepted.take(8).collect();
        clients.poll(*rng.pick(&latest), rng.below(2))?;
    }
    Ok(())
}

/// Returns the timeline of `subject`, and each process's last log line about it.
fn explain(clients: &Clients, subject: String) -> String {
    let Cluster {
        broker, history, ..
    } = clients.cluster;
    let mut subjects = vec![subject];
    for tip in 0..clients.plan.tips.len() {
        let names = [name_of(tip)].into_iter().chain(clients.receipt(tip).id);
        if names.clone().any(|name| name == subjects[0]) {
            subjects = names.collect();
        }
    }
    for event in broker.events() {
        let is_routine = matches!(event.step, Step::Confirm | Step::Deliver) && !event.is_lost;
        if let (Some(id), false) = (event.message.json()["id"].as_str(), is_routine) {
            history.record_at(event.time, id, &event.describe());
        }
    }
    let mut text = history.describe(&subjects);
    let id = &subjects[subjects.len() - 1];
    for process in clients.cluster.processes() {
        let mut lines = process.logs();
        // The readers' polls say nothing new.
        lines.retain(|line| line.contains(id) && !line.contains("GET"));
        if let Some(line) = lines.last() {
            let line: String = line.chars().filter(|c| !c.is_control()).take(300).collect();
            text += &format!("Log of {}: {line}\n", process.name());
        }
    }
    text
}

fn join(thread: ScopedJoinHandle<'_, Outcome>) -> Outcome {
    thread.join().unwrap_or_else(|panic| resume_unwind(panic))
}

/// Keeps a flag set until it's dropped, so that the other threads also end after a panic.
struct Raised<'a>(&'a AtomicBool);

impl<'a> Raised<'a> {
    fn new(flag: &'a AtomicBool) -> Self {
        flag.store(true, Ordering::Relaxed);
        Self(flag)
    }
}

impl Drop for Raised<'_> {
    fn drop(&mut self) {
        self.0.store(false, Ordering::Relaxed);
    }
}
