//! The provider's state, and how each call to its API changes it.

use std::collections::BTreeMap;
use std::time::Instant;

use conduit_api::with;
use fault_injection::fake::{Call, Reply};
use http_tests::{Value, json};

use super::fault::{Attempt, Fault, Operation, by_payment_method};
use super::transaction::{Kind, Status, Transaction};
use super::webhook::Webhook;

const METHODS_WITHOUT_WEBHOOKS: [&str; 5] = [
    "pm_no_webhook",
    "pm_timeout",
    "pm_lost_response",
    "pm_chargeback",
    "pm_double_charge",
];

type Listener = Box<dyn Fn(&str) + Send>;

pub(super) struct State {
    pub(super) script: Box<dyn FnMut(&Attempt) -> Fault + Send>,
    /// Faults for single calls, by operation and reference.
    pub(super) next_faults: BTreeMap<(Operation, String), Fault>,
    pub(super) listener: Option<Listener>,
    pub(super) books: Vec<Transaction>,
    last_id: usize,
    /// The first request and response for each idempotency key.
    keys: BTreeMap<String, (Value, Reply)>,
    pub(super) attempts: Vec<Attempt>,
    /// The calls without a response. The reply is `None` if the call hasn't had its effect yet.
    pub(super) held: Vec<(Attempt, Option<Reply>)>,
    pub(super) webhooks: Vec<Webhook>,
    pub(super) page_size: usize,
    /// The time, the reference and a description of everything that has happened.
    pub(super) events: Vec<(Instant, String, String)>,
}

impl State {
    pub(super) fn new() -> Self {
        Self {
            script: Box::new(by_payment_method),
            next_faults: BTreeMap::new(),
            listener: None,
            books: Vec::new(),
            last_id: 0,
            keys: BTreeMap::new(),
            attempts: Vec::new(),
            held: Vec::new(),
            webhooks: Vec::new(),
            page_size: 100,
            events: Vec::new(),
        }
    }

    pub(super) fn receive(&mut self, call: &Call) -> Reply {
        let attempt = self.classify(call);
        self.attempts.push(attempt.clone());
        let next = self
            .next_faults
            .remove(&(attempt.operation, attempt.reference.clone()));
        let fault = next.unwrap_or_else(|| (self.script)(&attempt));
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
                (Fault::Misreport(code, status), Reply::Respond(_, body)) => Reply::json(
                    code,
                    with(body.parse().unwrap_or_default(), "status", status),
                ),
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

    pub(super) fn execute(&mut self, attempt: &Attempt, is_delayed: bool) -> Reply {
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

    pub(super) fn book(&mut self, mut transaction: Transaction) -> Transaction {
        self.last_id += 1;
        transaction.id = format!("{}_{}", transaction.kind.prefix(), self.last_id);
        self.books.push(transaction.clone());
        self.announce(&transaction, "creates");
        transaction
    }

    pub(super) fn announce(&mut self, transaction: &Transaction, verb: &str) {
        let Transaction { id, amount, .. } = transaction;
        let (kind, status) = (transaction.kind.name(), transaction.status.name());
        let text = format!("the provider {verb} {kind} {id} of {amount}: {status}");
        self.record(&transaction.reference, &text);
        if !METHODS_WITHOUT_WEBHOOKS.contains(&transaction.payment_method.as_str()) {
            self.webhooks.push(transaction.webhook());
        }
    }

    pub(super) fn record(&mut self, reference: &str, text: &str) {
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

pub(super) fn summarize(reply: &Reply) -> String {
    match reply {
        Reply::Respond(status, body) => match body.parse::<Value>() {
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
