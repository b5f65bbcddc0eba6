//! Applies one bug to the requests of a run, and notes whether it made a difference.

use std::io;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use http_tests::{Value, lock};

use crate::{Request, Response};

/// Answers a request as a service with the bug would.
pub type Bug = fn(&Injector, &Request) -> io::Result<Response>;

/// What the proxy remembers during one run of the learner's tests.
#[derive(Default)]
pub struct Injector {
    /// The `user` objects in the responses so far.
    users: Mutex<Vec<Value>>,
    was_triggered: AtomicBool,
}

impl Injector {
    pub(crate) fn handle(&self, bug: Bug, request: &Request) -> io::Result<Response> {
        let response = bug(self, request)?;
        lock(&self.users).extend(response.json().get("user").cloned());
        Ok(response)
    }

    /// Returns whether the bug has made a difference to any request.
    pub(crate) fn was_triggered(&self) -> bool {
        self.was_triggered.load(Ordering::SeqCst)
    }

    pub(crate) fn trigger(&self, response: Response) -> io::Result<Response> {
        self.was_triggered.store(true, Ordering::SeqCst);
        Ok(response)
    }

    /// Returns the `buggy` response if it differs from the `correct` one.
    pub(crate) fn replace(&self, correct: Response, buggy: Response) -> io::Result<Response> {
        if correct.json() == buggy.json() {
            Ok(correct)
        } else {
            self.trigger(buggy)
        }
    }

    pub(crate) fn user_with(&self, field: &str, value: &Value) -> Option<Value> {
        let matches = |user: &&Value| text(&user[field]).eq_ignore_ascii_case(text(value));
        lock(&self.users).iter().rfind(matches).cloned()
    }
}

pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
