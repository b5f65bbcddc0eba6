//! Closes the database connection during each sample request, and checks the outcome.

use std::thread;

use fault_injection::postgres::Proxy;
use http_tests::{Request, Response, Service, Value, section};

use super::{Case, Samples, Write};
use crate::checks::expect_status_or_outage;
use crate::{InFlight, expect_status_despite};

/// Fails each statement of each route in turn. The response must be 503 or entirely correct, and a
/// write must be applied completely or not at all.
pub fn lose_each_statement(samples: &Samples<'_>, proxy: &Proxy) {
    let service = samples.target;
    for case in samples.reads() {
        let usual = case.send("without a fault");
        proxy.sweep(|round| {
            service.checkpoint();
            service.note(
                "Earlier, `author` published an article with the tag `sql` and commented on it, \
                 and `reader` favorited it and followed `author`.",
            );
            let (response, lost) = round.run(|| case.request.clone().send());
            if expect_status_despite(service, lost.as_deref(), &response, case.status)
                && lost.is_some()
            {
                expect_body(
                    &response,
                    usual.json(),
                    "the database connection was lost, so expected 503 or the usual response",
                );
            }
        });
    }
    for write in Write::all() {
        let mut unapplied = None;
        proxy.sweep(|round| {
            let trial = unapplied
                .take()
                .unwrap_or_else(|| Trial::prepare(samples, write));
            let (response, lost) = round.run(|| trial.case.request.clone().send());
            expect_status_despite(service, lost.as_deref(), &response, trial.case.status);
            if !trial.expect_all_or_nothing(&response) {
                unapplied = Some(trial);
            }
        });
    }
}

/// Sends a request, and closes its database connection once PostgreSQL has committed a write. The
/// response must have `status`, or be 503 if there was such a commit.
pub fn lose_commit_response(
    service: &Service,
    proxy: &Proxy,
    request: Request<'_>,
    status: u16,
) -> Response {
    thread::scope(|scope| {
        let commit = proxy.hold_commit_response();
        let request = InFlight::send(scope, request);
        let is_lost = request.reaches(&commit) && commit.try_cut();
        let response = request.response();
        if is_lost {
            service.note(
                "PostgreSQL committed, but the test closed the connection before it could say so.",
            );
            expect_status_or_outage(service, &response, status);
        } else {
            response.expect_status(status);
        }
        response
    })
}

/// Loses the response to the commit of each write, which must not be applied twice.
pub fn lose_each_commit_response(samples: &Samples<'_>, proxy: &Proxy) {
    for write in Write::all() {
        let trial = Trial::prepare(samples, write);
        let Case {
            request, status, ..
        } = &trial.case;
        let response = lose_commit_response(samples.target, proxy, request.clone(), *status);
        trial.expect_all_or_nothing(&response);
    }
}

/// A write, and the state before it.
struct Trial<'a> {
    write: Write,
    case: Case<'a>,
    read: Request<'a>,
    before: Value,
    after: Value,
}

impl<'a> Trial<'a> {
    fn prepare(samples: &Samples<'a>, write: Write) -> Self {
        samples.target.checkpoint();
        samples.target.note("Earlier, `reader` followed `author`.");
        let mut case = samples.write(write);
        let (read, after) = case.effect.take().expect("a write has an effect");
        let before = read.clone().send().json().clone();
        Self {
            write,
            case,
            read,
            before,
            after,
        }
    }

    /// Returns whether the write has been applied.
    fn expect_all_or_nothing(&self, response: &Response) -> bool {
        let read = |outcome| {
            let about = format!("after {} {outcome}", self.write.name());
            self.read.clone().about(&about).send()
        };
        if response.status() == self.case.status {
            if let Some(body) = &self.case.body {
                expect_body(response, body, "expected the result of the write");
            }
            expect_body(
                &read("was acknowledged"),
                &self.after,
                "expected the write to be applied exactly once",
            );
        } else {
            let state = read("got 503");
            if difference(state.json(), &self.before).is_none() {
                return false;
            }
            expect_body(
                &state,
                &self.after,
                "expected the write to be applied completely and once, or not at all",
            );
        }
        if self.write == Write::PublishWithKey {
            self.case.send("as a retry");
            expect_body(
                &read("was retried"),
                &self.after,
                "expected the article to be stored together with its Idempotency-Key",
            );
        }
        true
    }
}

#[track_caller]
fn expect_body(response: &Response, expected: &Value, message: &str) {
    if let Some(pointer) = difference(response.json(), expected) {
        for (label, body) in [("Expected:", expected), ("Actual:", response.json())] {
            let value = body
                .pointer(&pointer)
                .map_or("nothing".into(), Value::to_string);
            print!(
                "{}",
                section(label, &[format!("{value:.200} at {pointer}")])
            );
        }
        response.fail(&format!("{message}, but {pointer} is wrong"));
    }
}

/// Returns a JSON Pointer to the first part of `expected` that `actual` doesn't have. An empty object
/// matches any value. Tokens aren't compared, because each response may have a new one.
fn difference(actual: &Value, expected: &Value) -> Option<String> {
    match (actual, expected) {
        (_, Value::Object(fields)) => {
            fields
                .iter()
                .filter(|(name, _)| *name != "token")
                .find_map(|(name, expected)| {
                    let rest = actual
                        .get(name)
                        .map_or(Some(String::new()), |it| difference(it, expected))?;
                    Some(format!("/{name}{rest}"))
                })
        }
        (Value::Array(actual), Value::Array(expected)) if actual.len() == expected.len() => {
            (0..actual.len()).find_map(|index| {
                Some(format!(
                    "/{index}{}",
                    difference(&actual[index], &expected[index])?
                ))
            })
        }
        _ => (actual != expected).then(String::new),
    }
}
