//! A fake payment provider with its own books, idempotency keys, signed webhooks and faults.
//!
//! Nothing happens on a timer. A transaction stays `processing` until the test settles it, and a
//! webhook stays queued until the test sends it.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::mem;
use std::net::{SocketAddr, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use blackbox::{Request, Service, Value, json, poll};
use hmac::{Hmac, KeyInit, Mac};
use seeded::Rng;
use sha2::Sha256;
use testbed::audit::Timeline;
use testbed::fake::{Call, Fake, Reply};

pub const WEBHOOK_SECRET: &str = "whsec_local_development";

const WEBHOOK_PATH: &str = "/webhooks/provider";

const METHODS_WITHOUT_WEBHOOKS: [&str; 5] = [
    "pm_no_webhook",
    "pm_timeout",
    "pm_lost_response",
    "pm_chargeback",
    "pm_double_charge",
];

const PATIENCE: Duration = Duration::from_secs(8);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Charge,
    Refund,
    Chargeback,
}

impl Kind {
    pub fn name(self) -> &'static str {
        match self {
            Self::Charge => "charge",
            Self::Refund => "refund",
            Self::Chargeback => "chargeback",
        }
    }

    fn prefix(self) -> &'static str {
        match self {
            Self::Charge => "ch",
            Self::Refund => "re",
            Self::Chargeback => "cb",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Processing,
    Succeeded,
    Failed,
}

impl Status {
    pub fn name(self) -> &'static str {
        match self {
            Self::Processing => "processing",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
        }
    }
}

/// A row in the provider's books.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub id: String,
    pub kind: Kind,
    /// The ID of the payment.
    pub reference: String,
    /// Positive for every kind.
    pub amount: i64,
    pub status: Status,
    /// The ID of the charge that a refund or a chargeback reverses.
    pub charge: Option<String>,
    pub payment_method: String,
}

impl Transaction {
    pub fn to_json(&self) -> Value {
        let mut object = json!({
            "id": self.id,
            "type": self.kind.name(),
            "reference": self.reference,
            "amount": self.amount,
            "status": self.status.name(),
        });
        if let Some(charge) = &self.charge {
            object["charge"] = json!(charge);
        }
        object
    }

    /// Returns the webhook that reports the current status.
    pub fn webhook(&self) -> Webhook {
        let (kind, status) = (self.kind.name(), self.status.name());
        let id = format!("evt_{}_{status}", self.id);
        Webhook::new(&id, &format!("{kind}.{status}"), &self.to_json())
    }

    fn final_status(&self) -> Status {
        if self.kind == Kind::Charge && self.payment_method.ends_with("_declined") {
            Status::Failed
        } else {
            Status::Succeeded
        }
    }

    fn reversal(&self, kind: Kind) -> Self {
        Self {
            kind,
            charge: Some(self.id.clone()),
            status: Status::Succeeded,
            ..self.clone()
        }
    }
}

/// The endpoint that a call is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Charge,
    Refund,
    /// A `GET` of one charge or refund.
    Lookup,
    List,
    Unknown,
}

/// A call to the provider, as a script sees it.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub operation: Operation,
    /// The ID of the payment, or an empty string if the call isn't about one.
    pub reference: String,
    pub payment_method: String,
    /// Counts the calls with this operation and reference, starting at 1.
    pub number: usize,
    pub call: Call,
}

/// What goes wrong with a call. "Before" and "after" refer to the change in the provider's books.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    None,
    /// A new charge or refund is `processing` until [`Provider::settle`].
    Processing,
    ErrorBefore(u16),
    ErrorAfter(u16),
    CloseBefore,
    CloseAfter,
    /// There is no response, and no effect, until [`Provider::release`].
    HoldBefore,
    /// There is no response until [`Provider::release`].
    HoldAfter,
    /// The response has the status 200, but its body is an HTML page.
    GarbleAfter,
    /// The response has the status 200, but its body never arrives.
    StallAfter,
}

impl Fault {
    /// Draws a fault that doesn't make the caller wait for its timeout.
    pub fn random(rng: &mut Rng) -> Self {
        *rng.pick(&[
            Self::Processing,
            Self::ErrorBefore(429),
            Self::ErrorBefore(503),
            Self::ErrorAfter(500),
            Self::CloseBefore,
            Self::CloseAfter,
            Self::GarbleAfter,
        ])
    }
}

/// The default script, which injects the faults of the special payment methods.
pub fn by_payment_method(attempt: &Attempt) -> Fault {
    match (attempt.payment_method.as_str(), attempt.number) {
        _ if attempt.operation == Operation::Lookup => Fault::None,
        ("pm_down", _) | ("pm_flaky", 1) => Fault::ErrorBefore(503),
        ("pm_timeout", 1) => Fault::HoldAfter,
        ("pm_lost_response", 1) => Fault::CloseAfter,
        _ => Fault::None,
    }
}

/// An event that the provider reports.
#[derive(Clone, Debug)]
pub struct Webhook {
    pub reference: String,
    /// For example, `charge.succeeded`.
    pub event: String,
    pub body: String,
}

impl Webhook {
    pub fn new(id: &str, event: &str, data: &Value) -> Self {
        Self {
            reference: data["reference"].as_str().unwrap_or_default().into(),
            event: event.into(),
            // Parsing and printing this doesn't reproduce the bytes that were signed.
            body: format!(r#"{{"id": "{id}",  "type": "{event}", "data": {data}}}"#),
        }
    }

    pub fn signature(&self, secret: &str) -> String {
        let mut mac =
            Hmac::<Sha256>::new_from_slice(secret.as_bytes()).expect("HMAC accepts any key");
        mac.update(self.body.as_bytes());
        let digest = mac.finalize().into_bytes();
        digest.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    pub fn unsigned<'a>(&self, service: &'a Service) -> Request<'a> {
        let request = service.post(WEBHOOK_PATH);
        request.body("application/json", self.body.clone())
    }

    pub fn request<'a>(&self, service: &'a Service) -> Request<'a> {
        self.unsigned(service)
            .header("Provider-Signature", &self.signature(WEBHOOK_SECRET))
            .about(&format!("with {}", self.event))
    }

    /// Returns the status of the response, if there is one.
    fn post(&self, address: SocketAddr) -> Option<u16> {
        let mut stream = TcpStream::connect_timeout(&address, PATIENCE).ok()?;
        stream.set_read_timeout(Some(PATIENCE)).ok()?;
        let request = format!(
            "POST {WEBHOOK_PATH} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\
             Content-Type: application/json\r\nContent-Length: {}\r\n\
             Provider-Signature: {}\r\n\r\n{}",
            self.body.len(),
            self.signature(WEBHOOK_SECRET),
            self.body
        );
        stream.write_all(request.as_bytes()).ok()?;
        let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
        let status = lines.next()?.split(' ').nth(1)?.parse().ok();
        // Some servers log an error if the client leaves before it has read the headers.
        lines.find(String::is_empty);
        status
    }
}

/// Threads can share a provider.
pub struct Provider {
    fake: Fake,
    state: Arc<Mutex<State>>,
}

type Listener = Box<dyn Fn(&str) + Send>;

struct State {
    script: Box<dyn FnMut(&Attempt) -> Fault + Send>,
    listener: Option<Listener>,
    books: Vec<Transaction>,
    last_id: usize,
    /// The first request and response for each idempotency key.
    keys: BTreeMap<String, (Value, Reply)>,
    attempts: Vec<Attempt>,
    /// The calls without a response. The reply is `None` if the call hasn't had its effect yet.
    held: Vec<(Attempt, Option<Reply>)>,
    webhooks: Vec<Webhook>,
    page_size: usize,
    /// The time, the reference and a description of everything that has happened.
    events: Vec<(Instant, String, String)>,
}

impl Provider {
    /// Starts a provider with the script [`by_payment_method`].
    pub fn start() -> Self {
        let state = Arc::new(Mutex::new(State {
            script: Box::new(by_payment_method),
            listener: None,
            books: Vec::new(),
            last_id: 0,
            keys: BTreeMap::new(),
            attempts: Vec::new(),
            held: Vec::new(),
            webhooks: Vec::new(),
            page_size: 100,
            events: Vec::new(),
        }));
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

    /// Ends all faults, responds to the held calls, and settles everything that is `processing`.
    /// Later charges with a payment method such as `pm_processing` still have to be settled.
    pub fn calm(&self) {
        self.always(Fault::None);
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
        poll(PATIENCE, || {
            self.lock().attempts.iter().find(|it| matches(it)).cloned()
        })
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

impl State {
    fn receive(&mut self, call: &Call) -> Reply {
        let attempt = self.classify(call);
        self.attempts.push(attempt.clone());
        let fault = (self.script)(&attempt);
        let reply = match fault {
            Fault::ErrorBefore(status) => error(status, "try again later"),
            Fault::CloseBefore => Reply::Close,
            Fault::HoldBefore => {
                self.held.push((attempt.clone(), None));
                Reply::Hold
            }
            _ => match (fault, self.execute(&attempt, fault == Fault::Processing)) {
                (Fault::ErrorAfter(status), _) => error(status, "something went wrong"),
                (Fault::CloseAfter, _) => Reply::Close,
                (Fault::GarbleAfter, _) => Reply::Respond(200, "<h1>Maintenance</h1>".into()),
                (Fault::StallAfter, _) => Reply::StallBody,
                (Fault::HoldAfter, reply) => {
                    self.held.push((attempt.clone(), Some(reply)));
                    Reply::Hold
                }
                (_, reply) => reply,
            },
        };
        // Keys tend to share a prefix, so their ends tell them apart.
        let key = call.key().map_or(String::new(), |key| {
            let start = key.char_indices().rev().nth(11).map_or(0, |it| it.0);
            let ellipsis = if start > 0 { "…" } else { "" };
            format!(" (key {ellipsis}{})", &key[start..])
        });
        let (method, path) = (call.method(), call.path());
        let text = format!("{method} {path}{key} gets {}", summarize(&reply));
        self.record(&attempt.reference, &text);
        reply
    }

    fn classify(&self, call: &Call) -> Attempt {
        let body = call.json();
        let text = |name: &str| body[name].as_str().unwrap_or_default().to_string();
        let about = |found: Option<&Transaction>| {
            let fields = found.map(|it| (it.reference.clone(), it.payment_method.clone()));
            fields.unwrap_or_default()
        };
        let path = call.path().split('?').next().unwrap_or_default();
        let (operation, (reference, payment_method)) = match (call.method(), path) {
            ("POST", "/v1/charges") => (
                Operation::Charge,
                (text("reference"), text("paymentMethod")),
            ),
            ("POST", "/v1/refunds") => (Operation::Refund, about(self.find(&text("charge")))),
            ("GET", "/v1/transactions") => (Operation::List, about(None)),
            ("GET", _) => (Operation::Lookup, about(self.look_up(path))),
            _ => (Operation::Unknown, about(None)),
        };
        let is_same = |it: &&Attempt| it.operation == operation && it.reference == reference;
        Attempt {
            number: 1 + self.attempts.iter().filter(is_same).count(),
            operation,
            reference,
            payment_method,
            call: call.clone(),
        }
    }

    fn execute(&mut self, attempt: &Attempt, is_delayed: bool) -> Reply {
        let call = &attempt.call;
        match attempt.operation {
            Operation::Charge | Operation::Refund => self.create_once(attempt, is_delayed),
            Operation::Lookup => match self.look_up(call.path()) {
                Some(transaction) => Reply::json(200, transaction.to_json()),
                None => error(404, "not found"),
            },
            Operation::List => self.list(call.path()),
            Operation::Unknown => error(404, "not found"),
        }
    }

    fn create_once(&mut self, attempt: &Attempt, is_delayed: bool) -> Reply {
        let (key, body) = (attempt.call.key(), attempt.call.json());
        match key.and_then(|key| self.keys.get(key)) {
            Some((first, reply)) if *first == body => return reply.clone(),
            Some(_) => return error(400, "key used with other fields"),
            None => {}
        }
        let mut transaction = match self.parse(attempt, &body) {
            Ok(transaction) => transaction,
            Err(message) => return error(400, message),
        };
        let method = &attempt.payment_method;
        let is_slow = method.starts_with("pm_processing") || method == "pm_no_webhook";
        transaction.status = if is_delayed || (is_slow && transaction.kind == Kind::Charge) {
            Status::Processing
        } else {
            transaction.final_status()
        };
        let transaction = self.book(transaction);
        match (transaction.kind, method.as_str()) {
            (Kind::Charge, "pm_chargeback") => {
                drop(self.book(transaction.reversal(Kind::Chargeback)))
            }
            (Kind::Charge, "pm_double_charge") => drop(self.book(transaction.clone())),
            _ => {}
        }
        let is_declined = transaction.status == Status::Failed;
        let reply = Reply::json(if is_declined { 402 } else { 200 }, transaction.to_json());
        if let Some(key) = key {
            self.keys.insert(key.into(), (body, reply.clone()));
        }
        reply
    }

    fn parse(&self, attempt: &Attempt, body: &Value) -> Result<Transaction, &'static str> {
        if attempt.operation == Operation::Refund {
            let charge = self.find(body["charge"].as_str().unwrap_or_default());
            let charge =
                charge.filter(|it| (it.kind, it.status) == (Kind::Charge, Status::Succeeded));
            return Ok(charge
                .ok_or("no such succeeded charge")?
                .reversal(Kind::Refund));
        }
        if attempt.reference.is_empty() || attempt.payment_method.is_empty() {
            return Err("a field is missing");
        }
        let amount = body["amount"].as_i64().filter(|amount| *amount > 0);
        Ok(Transaction {
            id: String::new(),
            kind: Kind::Charge,
            reference: attempt.reference.clone(),
            amount: amount.ok_or("invalid amount")?,
            status: Status::Processing,
            charge: None,
            payment_method: attempt.payment_method.clone(),
        })
    }

    fn list(&self, path: &str) -> Reply {
        let query = path.split_once('?').unwrap_or_default().1;
        let parameter = |name| query.split('&').find_map(|pair| pair.strip_prefix(name));
        let Ok(limit @ 1..) = parameter("limit=").unwrap_or("100").parse::<usize>() else {
            return error(400, "invalid limit");
        };
        let mut rest = &self.books[..];
        if let Some(cursor) = parameter("startingAfter=").filter(|id| !id.is_empty()) {
            let Some(index) = rest.iter().position(|it| it.id == cursor) else {
                return error(400, "invalid startingAfter");
            };
            rest = &rest[index + 1..];
        }
        let page = rest.iter().take(limit.min(self.page_size));
        let data: Vec<Value> = page.map(Transaction::to_json).collect();
        let has_more = data.len() < rest.len();
        Reply::json(200, json!({"data": data, "hasMore": has_more}))
    }

    fn find(&self, id: &str) -> Option<&Transaction> {
        self.books.iter().find(|it| it.id == id)
    }

    fn look_up(&self, path: &str) -> Option<&Transaction> {
        let is_at_path = |it: &&Transaction| path == format!("/v1/{}s/{}", it.kind.name(), it.id);
        self.books.iter().find(is_at_path)
    }

    fn book(&mut self, mut transaction: Transaction) -> Transaction {
        self.last_id += 1;
        transaction.id = format!("{}_{}", transaction.kind.prefix(), self.last_id);
        self.books.push(transaction.clone());
        self.announce(&transaction, "creates");
        transaction
    }

    fn announce(&mut self, transaction: &Transaction, verb: &str) {
        let Transaction { id, amount, .. } = transaction;
        let (kind, status) = (transaction.kind.name(), transaction.status.name());
        let text = format!("the provider {verb} {kind} {id} of {amount}: {status}");
        self.record(&transaction.reference, &text);
        if !METHODS_WITHOUT_WEBHOOKS.contains(&transaction.payment_method.as_str()) {
            self.webhooks.push(transaction.webhook());
        }
    }

    fn record(&mut self, reference: &str, text: &str) {
        if let Some(listener) = &self.listener {
            listener(format!("{reference} {text}").trim_start());
        }
        self.events
            .push((Instant::now(), reference.into(), text.into()));
    }
}

fn error(status: u16, message: &str) -> Reply {
    Reply::json(status, json!({"error": message}))
}

fn summarize(reply: &Reply) -> String {
    match reply {
        Reply::Respond(status, body) => match serde_json::from_str::<Value>(body) {
            Ok(body) => {
                let detail = body["status"].as_str().or(body["error"].as_str());
                format!("{status} {}", detail.unwrap_or("OK"))
            }
            Err(_) => format!("{status} with an HTML body"),
        },
        Reply::Close => "a closed connection".into(),
        Reply::Hold => "no response".into(),
        Reply::StallBody => "200 with no body".into(),
    }
}

/// Locks the state even if it's poisoned, because failures are reported during a panic.
fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}
