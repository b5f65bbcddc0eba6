//! The readers, authors and operators of a game day, and what they have been told.

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{Authenticate, User, create_article, register};
use conduit_payments::payments_api::{internal, put_payout};
use conduit_payments::tips_api::{get_tip, new_tip};
use http_tests::{PATIENCE, Request, Service, Value, concurrently, json, lock};

use crate::cluster::Cluster;
use crate::history::Violation;
use crate::plan::{AUTHORS, Action, Plan, READERS};

pub type Outcome<T = ()> = Result<T, Violation>;

/// A tip's status.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Status {
    #[default]
    Pending,
    Succeeded,
    Failed,
    Refunding,
    Refunded,
}

impl Status {
    pub fn name(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
            Self::Refunding => "refunding",
            Self::Refunded => "refunded",
        }
    }

    pub fn is_final(self) -> bool {
        !matches!(self, Self::Pending | Self::Refunding)
    }

    fn parse(name: &str) -> Option<Self> {
        use Status::{Failed, Pending, Refunded, Refunding, Succeeded};
        let all = [Pending, Succeeded, Failed, Refunding, Refunded];
        all.into_iter().find(|status| status.name() == name)
    }

    fn can_become(self, next: Self) -> bool {
        self == next || self == Self::Pending || (self, next) == (Self::Refunding, Self::Refunded)
    }
}

/// What a reader knows about a tip.
#[derive(Clone, Default)]
pub struct Receipt {
    /// `None` until the tip has been accepted.
    pub id: Option<String>,
    pub status: Status,
    /// Whether the provider may settle the charge of a delayed tip.
    pub is_released: bool,
}

#[derive(Clone)]
pub struct Payout {
    pub id: String,
    pub author: usize,
    pub amount: i64,
    /// `None` if an attempt without a response may have been committed after the rejection.
    pub is_accepted: Option<bool>,
}

/// The response that ended a client's retries.
pub struct Reply {
    pub status: u16,
    pub body: Value,
    /// Whether an earlier attempt failed, so that it may have had its effect.
    pub is_retry: bool,
}

/// Threads can share the clients.
pub struct Clients<'a> {
    pub cluster: &'a Cluster,
    pub plan: &'a Plan,
    pub authors: Vec<User>,
    /// The authors' ledger accounts, once their first tips have succeeded.
    pub accounts: Vec<String>,
    /// Clients don't give up while this is set.
    pub is_fault_active: AtomicBool,
    readers: Vec<User>,
    slugs: Vec<String>,
    receipts: Mutex<Vec<Receipt>>,
    payouts: Mutex<Vec<Payout>>,
}

impl<'a> Clients<'a> {
    /// Registers the users, and publishes their articles.
    #[track_caller]
    pub fn register(cluster: &'a Cluster, plan: &'a Plan) -> Self {
        let api = &cluster.api[1];
        let authors = Vec::from(AUTHORS.map(|name| register(api, name)));
        let publish = |author: &User| create_article(api, author, &author.username, &[]);
        Self {
            cluster,
            plan,
            slugs: authors.iter().map(publish).collect(),
            authors,
            accounts: Vec::new(),
            is_fault_active: AtomicBool::new(false),
            readers: READERS.map(|name| register(api, name)).into(),
            receipts: Mutex::new(vec![Receipt::default(); plan.tips.len()]),
            payouts: Mutex::default(),
        }
    }

    pub fn receipt(&self, tip: usize) -> Receipt {
        lock(&self.receipts)[tip].clone()
    }

    pub fn payouts(&self) -> Vec<Payout> {
        lock(&self.payouts).clone()
    }

    /// Lets the provider settle the charge of a delayed tip.
    pub fn release(&self, tip: usize) {
        lock(&self.receipts)[tip].is_released = true;
    }

    /// Runs an action. `turn` makes the names of its operations unique.
    pub fn act(&self, action: Action, turn: usize) -> Outcome {
        match action {
            Action::Tip(tip) => self.tip(tip),
            Action::Delete { tips, account } => self.delete(tips, account),
            Action::Withdraw(author) => self.withdraw(author, turn),
            Action::Reconcile => self.reconcile(turn),
            Action::Rebuild => self.rebuild(turn),
        }
    }

    /// Sends a tip. The reader then repeats the request, as if the response had been lost.
    pub fn tip(&self, tip: usize) -> Outcome {
        let planned = &self.plan.tips[tip];
        let (reader, slug) = (&self.readers[planned.reader], &self.slugs[planned.author]);
        let (name, amount) = (name_of(tip), planned.amount);
        self.record(&name, &format!("{} tips {slug} {amount}", reader.username));
        let key = format!("key-{tip}");
        for first in 0..2 {
            let known = self.receipt(tip).status;
            let label = "POST /api/articles/SLUG/tips";
            let reply = self.send(&self.cluster.api, first, &name, label, &[202], |api| {
                new_tip(api, reader, slug, &key, amount, &planned.method)
            });
            self.learn(tip, known, &reply?.body["tip"])?;
        }
        Ok(())
    }

    /// Gets an accepted tip, starting with the replica `first`, and returns its status.
    pub fn poll(&self, tip: usize, first: usize) -> Outcome<Status> {
        let Receipt { id, status, .. } = self.receipt(tip);
        let id = id.unwrap_or_default();
        let (reader, label) = (self.plan.tips[tip].reader, "GET /api/tips/ID");
        let request = |api| get_tip(api, &self.readers[reader], &id);
        let reply = self.send(
            &self.cluster.api,
            first,
            &name_of(tip),
            label,
            &[200],
            request,
        );
        self.learn(tip, status, &reply?.body["tip"])
    }

    /// Runs a reconciliation, which must find no discrepancy.
    pub fn reconcile(&self, turn: usize) -> Outcome {
        let name = format!("reconciliation {turn}");
        let (instances, label) = (&self.cluster.payments, "POST /reconciliations");
        let request = |service| internal(service, "POST", "/reconciliations");
        let report = self
            .send(instances, turn, &name, label, &[200], request)?
            .body;
        let discrepancies = report["discrepancies"].as_array();
        if discrepancies.is_some_and(Vec::is_empty) {
            return Ok(());
        }
        let first = &report["discrepancies"][0];
        let subject = first["reference"].as_str().unwrap_or(&name);
        self.record(subject, &format!("{name} reports {}", first["kind"]));
        let message = "expected a reconciliation to report no discrepancies";
        Err(Violation::new(subject, message))
    }

    /// Sends `GET path` to the payments service, and returns the body.
    pub fn ask_payments(&self, subject: &str, label: &str, path: &str) -> Outcome<Value> {
        let request = |service| internal(service, "GET", path);
        let reply = self.send(&self.cluster.payments, 0, subject, label, &[200], request);
        Ok(reply?.body)
    }

    /// Repeats a request until it gets a status below 500, which must be one of `expected`. It
    /// alternates between the two `services`, starting with the one at `first`.
    pub fn send(
        &self,
        services: &'a [Service; 2],
        first: usize,
        subject: &str,
        label: &str,
        expected: &[u16],
        request: impl Fn(&'a Service) -> Request<'a>,
    ) -> Outcome<Reply> {
        let (mut healthy_since, mut attempts) = (Instant::now(), 0);
        loop {
            let service = &services[(first + attempts) % 2];
            let response = request(service).attempt().ok();
            let status = response.as_ref().map(|response| response.status());
            let text = response.map(|it| it.text()).unwrap_or_default();
            let is_expected = status.is_some_and(|status| expected.contains(&status));
            let outcome = match status {
                Some(status) if is_expected => status.to_string(),
                Some(status) => format!("{status} {text}"),
                None => "no response".into(),
            };
            // Reads are too frequent for a timeline.
            if !label.starts_with("GET") || status.is_some_and(|it| it < 500 && !is_expected) {
                self.record(subject, &format!("{label} gets {outcome}"));
            }
            if self.is_fault_active.load(Ordering::Relaxed) {
                healthy_since = Instant::now();
            }
            let problem = match status {
                Some(status) if is_expected => {
                    let (body, is_retry) = (text.parse().unwrap_or_default(), attempts > 0);
                    return Ok(Reply {
                        status,
                        body,
                        is_retry,
                    });
                }
                Some(status @ ..500) => format!("expected status {}, got {status}", expected[0]),
                _ if healthy_since.elapsed() > PATIENCE => {
                    self.record(
                        subject,
                        &format!("{} still fails: {outcome}", service.name()),
                    );
                    "expected a retry to succeed after the fault, but none did".into()
                }
                _ => {
                    attempts += 1;
                    thread::sleep(Duration::from_millis(attempts.min(20) as u64 * 5));
                    continue;
                }
            };
            return Err(Violation::new(subject, format!("{label}: {problem}")));
        }
    }

    pub fn record(&self, subject: &str, text: &str) {
        self.cluster.history.record(subject, text);
    }

    /// Checks and remembers a tip from a response. `known` is its status before the request.
    fn learn(&self, tip: usize, known: Status, fields: &Value) -> Outcome<Status> {
        let name = name_of(tip);
        let status = fields["status"].as_str().and_then(Status::parse);
        let is_intact = fields["amount"] == self.plan.tips[tip].amount;
        let (Some(id), Some(status), true) = (fields["id"].as_str(), status, is_intact) else {
            self.record(&name, &format!("the reader gets {fields}"));
            let message = "expected a tip to have an ID, a valid status and the reader's amount";
            return Err(Violation::new(&name, message));
        };
        let receipt = &mut lock(&self.receipts)[tip];
        if receipt.id.get_or_insert(id.into()) != id {
            self.record(&name, &format!("the reader gets another ID, {id}"));
            let message = "expected a retry to return the original tip, but it has another ID";
            return Err(Violation::new(&name, message));
        }
        if status != known {
            self.record(&name, &format!("the reader sees {}", status.name()));
        }
        if !known.can_become(status) {
            let message = "expected a tip's status to only move forward";
            return Err(Violation::new(&name, message));
        }
        // A concurrent request may already have seen a later status.
        if receipt.status.can_become(status) {
            receipt.status = status;
        }
        Ok(status)
    }

    fn delete(&self, tips: [usize; 2], account: bool) -> Outcome {
        tips.into_iter().try_for_each(|tip| self.tip(tip))?;
        let (api, index) = (&self.cluster.api, self.plan.tips[tips[0]].author);
        let (author, slug) = (&self.authors[index], &self.slugs[index]);
        let (label, path, gone) = if account {
            ("DELETE /api/user", "/api/user".into(), 401)
        } else {
            (
                "DELETE /api/articles/SLUG",
                format!("/api/articles/{slug}"),
                404,
            )
        };
        let name = name_of(tips[0]);
        let request = |api: &'a Service| api.delete(&path).by(author);
        let reply = self.send(api, 1, &name, label, &[204, gone], request)?;
        if reply.status == gone && !reply.is_retry {
            let message = format!("{label}: expected status 204, got {gone}");
            return Err(Violation::new(&name, message));
        }
        self.record(&name_of(tips[1]), &format!("{label} has succeeded"));
        self.release(tips[0]);
        // Only an acknowledged write has to be visible, and an account's tokens are gone with it.
        if reply.status == gone || account {
            return Ok(());
        }
        let path = format!("/api/articles?author={}", author.username);
        let request = |api: &'a Service| api.get(&path).by(author);
        let list = self.send(api, 0, &name, "GET /api/articles", &[200], request)?;
        if list.body["articles"] != json!([]) {
            self.record(&name, "the author's list still has the article");
            let message =
                "expected an author to see their own deletion while the standby is behind";
            return Err(Violation::new(&name, message));
        }
        Ok(())
    }

    fn withdraw(&self, author: usize, turn: usize) -> Outcome {
        let (account, label) = (&self.accounts[author], "GET /accounts/ID");
        let body = self.ask_payments(account, label, &format!("/accounts/{account}"))?;
        let balance = body["account"]["balance"].as_i64().unwrap_or_default();
        let amount = (balance * 3 / 5).clamp(1, 1_000_000);
        let withdraw = |instance| {
            let id = format!("payout-{turn}-{instance}");
            let text = format!("{} withdraws {amount} of {balance}", AUTHORS[author]);
            self.record(&id, &text);
            let (instances, label) = (&self.cluster.payments, "PUT /payouts/ID");
            let request = |service| put_payout(service, &id, account, amount);
            let reply = self.send(instances, instance, &id, label, &[201, 200, 422], request)?;
            let is_accepted = reply.status != 422;
            self.record(account, &format!("{id} of {amount} gets {}", reply.status));
            lock(&self.payouts).push(Payout {
                id,
                author,
                amount,
                is_accepted: (is_accepted || !reply.is_retry).then_some(is_accepted),
            });
            Ok(())
        };
        concurrently(2, withdraw).into_iter().collect()
    }

    fn rebuild(&self, turn: usize) -> Outcome {
        let (name, label) = (format!("rebuild {turn}"), "POST /projections/rebuild");
        let request = |service| internal(service, "POST", "/projections/rebuild");
        self.send(&self.cluster.payments, turn, &name, label, &[204], request)?;
        Ok(())
    }
}

/// Returns a tip's name in the history. Its payment appears there under its ID.
pub fn name_of(tip: usize) -> String {
    format!("tip {tip}")
}
