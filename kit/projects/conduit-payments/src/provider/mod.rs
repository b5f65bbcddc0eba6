//! A fake payment provider with its own books, idempotency keys, signed webhooks and faults.
//!
//! Nothing happens on a timer. A transaction stays `processing` until the test settles it, and a
//! webhook stays queued until the test sends it.

mod fault;
mod state;
mod transaction;
mod webhook;

use std::mem;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};

use fault_injection::audit::Timeline;
use fault_injection::fake::{Fake, Reply};
use http_tests::{PATIENCE, lock, poll_for};

use state::{State, summarize};

pub use fault::{Attempt, Fault, Operation, by_payment_method};
pub use transaction::{Kind, Status, Transaction};
pub use webhook::{WEBHOOK_SECRET, Webhook};

/// Threads can share a provider.
pub struct Provider {
    fake: Fake,
    state: Arc<Mutex<State>>,
}

impl Provider {
    /// Starts a provider with the script [`by_payment_method`].
    pub fn start() -> Self {
        let state = Arc::new(Mutex::new(State::new()));
        let shared = state.clone();
        let fake = Fake::start("provider", move |call| lock(&shared).receive(call));
        Self { fake, state }
    }

    /// Returns the service's `PROVIDER_URL`.
    pub fn url(&self) -> String {
        self.fake.url("")
    }

    /// Chooses the fault for each future call. The script must not block or use the provider.
    pub fn script(&self, script: impl FnMut(&Attempt) -> Fault + Send + 'static) {
        self.lock().script = Box::new(script);
    }

    /// Injects `fault` into all future calls.
    pub fn always(&self, fault: Fault) {
        self.script(move |_| fault);
    }

    /// Injects `fault` into the next such call about a payment, whatever the script says.
    pub fn fail_once(&self, operation: Operation, reference: &str, fault: Fault) {
        self.lock()
            .next_faults
            .insert((operation, reference.into()), fault);
    }

    /// Ends all faults, responds to the held calls, and settles everything that is `processing`.
    /// Later charges with a payment method such as `pm_processing` still have to be settled.
    pub fn calm(&self) {
        self.always(Fault::None);
        self.lock().next_faults.clear();
        self.release_where(|_| true);
        self.settle_where(|_| true);
    }

    /// Passes a description of each future event to `listener`.
    pub fn on_event(&self, listener: impl Fn(&str) + Send + 'static) {
        self.lock().listener = Some(Box::new(listener));
    }

    /// Limits the pages of `GET /v1/transactions`, whatever their `limit` is.
    pub fn set_page_size(&self, size: usize) {
        self.lock().page_size = size;
    }

    /// Returns the calls so far, oldest first.
    pub fn attempts(&self) -> Vec<Attempt> {
        self.lock().attempts.clone()
    }

    /// Waits up to eight seconds for a call that `matches`, and returns the first one.
    pub fn wait_for_attempt(&self, matches: impl Fn(&Attempt) -> bool) -> Option<Attempt> {
        poll_for(
            "the expected call to the payment provider",
            PATIENCE,
            || self.lock().attempts.iter().find(|it| matches(it)).cloned(),
        )
    }

    /// Completes the held calls about a payment, even if the caller has given up on them.
    pub fn release(&self, reference: &str) {
        self.release_where(|attempt| attempt.reference == reference);
    }

    /// Gives a payment's `processing` transactions their final status, and queues the webhooks.
    pub fn settle(&self, reference: &str) {
        self.settle_where(|transaction| transaction.reference == reference);
    }

    /// Returns all transactions, oldest first.
    pub fn books(&self) -> Vec<Transaction> {
        self.lock().books.clone()
    }

    /// Returns a payment's transactions of one kind, in any status.
    pub fn transactions(&self, kind: Kind, reference: &str) -> Vec<Transaction> {
        let mut books = self.books();
        books.retain(|it| it.kind == kind && it.reference == reference);
        books
    }

    /// Changes the books without a webhook.
    pub fn with_books<T>(&self, change: impl FnOnce(&mut Vec<Transaction>) -> T) -> T {
        change(&mut self.lock().books)
    }

    /// Books a transaction that the service didn't ask for, and queues its webhook. Its `id` is
    /// replaced.
    pub fn insert(&self, transaction: Transaction) -> Transaction {
        self.lock().book(transaction)
    }

    /// Reverses a payment's succeeded charge like the payer's bank does, and queues the webhook.
    pub fn chargeback(&self, reference: &str) -> Option<Transaction> {
        let charges = self.transactions(Kind::Charge, reference);
        let charge = charges.iter().find(|it| it.status == Status::Succeeded)?;
        Some(self.insert(charge.reversal(Kind::Chargeback)))
    }

    /// Removes the queued webhooks and returns them, oldest first.
    pub fn take_webhooks(&self) -> Vec<Webhook> {
        mem::take(&mut self.lock().webhooks)
    }

    /// Sends a webhook once, and returns whether it was acknowledged. It stays out of the `curl`
    /// commands of a failure, unlike [`Webhook::request`].
    pub fn send_webhook(&self, webhook: &Webhook, address: SocketAddr) -> bool {
        let status = webhook.post(address);
        let outcome = status.map_or("no response".into(), |status| status.to_string());
        let text = format!("webhook {} gets {outcome}", webhook.event);
        self.record(&webhook.reference, &text);
        matches!(status, Some(200..300))
    }

    /// Sends each queued webhook once. Those that aren't acknowledged are queued again.
    pub fn deliver_webhooks(&self, address: SocketAddr) {
        let mut webhooks = self.take_webhooks();
        webhooks.retain(|webhook| !self.send_webhook(webhook, address));
        self.lock().webhooks.extend(webhooks);
    }

    /// Adds an event to a payment's history.
    pub fn record(&self, reference: &str, text: &str) {
        self.lock().record(reference, text);
    }

    /// Adds a payment's history to the timeline of `operation`.
    pub fn add_to(&self, timeline: &Timeline, operation: &str, reference: &str) {
        let state = self.lock();
        let mut events: Vec<_> = state.events.iter().filter(|it| it.1 == reference).collect();
        // Polling would otherwise crowd out everything else.
        events.dedup_by(|next, previous| next.2 == previous.2);
        for (time, _, text) in events {
            timeline.record_at(*time, operation, text);
        }
    }

    fn release_where(&self, matches: impl Fn(&Attempt) -> bool) {
        let mut state = self.lock();
        let held: Vec<_> = state.held.extract_if(.., |it| matches(&it.0)).collect();
        let complete = |(attempt, reply): (Attempt, Option<Reply>)| {
            let reply = reply.unwrap_or_else(|| state.execute(&attempt, false));
            let text = format!("the held call finally gets {}", summarize(&reply));
            state.record(&attempt.reference, &text);
            (attempt.call, reply)
        };
        let replies: Vec<_> = held.into_iter().map(complete).collect();
        // The fake takes its own lock before this one.
        drop(state);
        for (call, reply) in replies {
            self.fake.release(&call, reply);
        }
    }

    fn settle_where(&self, matches: impl Fn(&Transaction) -> bool) {
        let mut state = self.lock();
        for index in 0..state.books.len() {
            let transaction = &mut state.books[index];
            if transaction.status == Status::Processing && matches(transaction) {
                transaction.status = transaction.final_status();
                let settled = transaction.clone();
                state.announce(&settled, "settles");
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }
}
