//! Fails or pauses each statement in turn, in a process that also polls its database.
//!
//! [`postgres::Proxy::sweep`] picks a statement by its position, which background loops would
//! change from round to round. This sweep picks the first statement whose SQL it hasn't picked yet.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex};
use std::thread;

use conduit_api::ExpectError;
use conduit_system::send_until_available;
use fault_injection::hold::Hold;
use fault_injection::postgres;
use http_tests::{Request, Response, Service, lock};

use crate::provider::Webhook;

/// Ends the sweep of a service whose SQL is different every time.
const MAX_ROUNDS: usize = 40;

/// Calls `test` until a round has no new statement to pick.
pub fn sweep(proxy: &postgres::Proxy, test: impl FnMut(&Round)) {
    sweep_repeats(proxy, 1, test);
}

/// Like [`sweep`], but picks each of the first `executions` of a statement within a round.
pub fn sweep_repeats(proxy: &postgres::Proxy, executions: usize, mut test: impl FnMut(&Round)) {
    let picked = Picked::default();
    for number in 1..=MAX_ROUNDS {
        test(&Round {
            proxy,
            number,
            executions,
            picked: picked.clone(),
        });
        if lock(&picked).len() < number {
            break;
        }
    }
}

/// The shape of each statement that has had its turn, and the number of its execution.
type Picked = Arc<Mutex<BTreeSet<(String, usize)>>>;

/// One round of a sweep, which injects at most one fault.
pub struct Round<'a> {
    proxy: &'a postgres::Proxy,
    /// Starts at 1. Which statement a round picks varies, so keep this out of failure messages.
    pub number: usize,
    executions: usize,
    picked: Picked,
}

impl Round<'_> {
    /// Returns a name that no other round of the sweep has.
    pub fn name(&self, prefix: &str) -> String {
        format!("{prefix}-{}", self.number)
    }

    /// Runs `operation`, and closes the connection that sends this round's statement. Also returns
    /// a description of what happened, for failure messages.
    pub fn cut<T>(&self, process: &Service, operation: impl FnOnce() -> T) -> (T, &'static str) {
        let cut = self
            .proxy
            .cut_statement(picker(&self.picked, self.executions));
        let result = operation();
        let Some(sql) = cut.finish() else {
            return (result, "with a healthy database");
        };
        process.note(&format!(
            "The test closed a database connection before `{sql:.120}`."
        ));
        (result, "after a database connection was lost")
    }

    /// Sends `request` during the fault, and repeats it after a 503, as a client would. The last
    /// response must have one of `statuses`. `route` names the request in failure messages.
    #[track_caller]
    pub fn send(&self, service: &Service, route: &str, request: Request, statuses: &[u16]) -> Sent {
        let (mut response, about) = self.cut(service, || request.clone().send());
        let is_retry = response.status() == 503;
        if is_retry {
            response.expect_error(503, "database");
            response = send_until_available(&request);
        }
        let (expected, actual) = (statuses[0], response.status());
        if !statuses.contains(&actual) {
            println!("The response was {actual} {:.300}", response.text());
            let alternative = if is_retry { "for the retry" } else { "or 503" };
            service.fail(&format!(
                "{route} {about}: expected status {expected} {alternative}, got {actual}"
            ));
        }
        Sent {
            response,
            is_retry,
            about,
        }
    }

    /// Sends `webhook` during the fault, and repeats it until it's acknowledged. Returns a
    /// description of what happened.
    #[track_caller]
    pub fn send_webhook(&self, service: &Service, webhook: &Webhook) -> String {
        let (route, statuses) = ("POST /webhooks/provider", Vec::from_iter(200..300));
        let sent = self.send(service, route, webhook.request(service), &statuses);
        format!("when {} was acknowledged {}", webhook.event, sent.about)
    }

    /// Pauses the connection that sends this round's statement.
    pub fn hold(&self) -> Hold {
        self.proxy
            .hold_statement(picker(&self.picked, self.executions))
    }
}

/// The outcome of [`Round::send`].
pub struct Sent {
    pub response: Response,
    /// Whether the first attempt got 503.
    pub is_retry: bool,
    /// Says whether there was a fault, for failure messages.
    pub about: &'static str,
}

/// Returns a matcher for the next statement that isn't in `picked`, which it adds there.
fn picker(picked: &Picked, executions: usize) -> impl FnMut(&str) -> bool + use<> {
    let (picked, mut previous, mut counts) = (picked.clone(), HashMap::new(), HashMap::new());
    move |sql| {
        if postgres::is_housekeeping(sql) {
            return false;
        }
        let mut key = shape(sql);
        // Commits differ only in the statement before them. The proxy has a thread per connection.
        let before = previous.insert(thread::current().id(), key.clone());
        if key == "commit" {
            key += &before.unwrap_or_default();
        }
        let count = counts.entry(key.clone()).or_insert(0);
        *count += 1;
        *count <= executions && lock(&picked).insert((key, *count))
    }
}

/// Removes the values, which some drivers write into the SQL.
fn shape(sql: &str) -> String {
    let unquoted = sql.split('\'').step_by(2).flat_map(str::chars);
    String::from_iter(unquoted.filter(|c| c.is_alphabetic())).to_lowercase()
}
