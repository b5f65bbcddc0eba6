//! Decides which of the reported facts belong to a failure.
//!
//! The kit reports an error when it words it, without knowing whether the test will recover. An event
//! therefore quotes its message, and only applies to a failure that contains the quote.

use std::collections::{BTreeMap, VecDeque};

use serde::Deserialize;

use super::is_named_after;
use super::sections::ReportedSections;
use crate::{Facts, Failure, FailureKind, Location};

/// How many of each thread's latest events are kept. A test that shrinks its input fails many times.
const MAX_PER_THREAD: usize = 64;
/// The events of any more threads are ignored.
const MAX_THREADS: usize = 1000;

#[derive(Debug, Deserialize)]
pub(super) struct FailureEvent {
    /// The name of the thread.
    #[serde(default)]
    test: String,
    quote: Option<String>,
    kind: Option<FailureKind>,
    input: Option<String>,
    expected: Option<String>,
    actual: Option<String>,
    place: Option<Location>,
    #[serde(default)]
    ends_run: bool,
}

impl FailureEvent {
    fn applies_to(&self, test: &str, message: &str) -> bool {
        match &self.quote {
            Some(quote) => !quote.is_empty() && message.contains(quote),
            None => is_named_after(&self.test, test),
        }
    }

    fn add_to(&self, facts: &mut Facts) {
        facts.kinds.extend(self.kind);
        facts.ends_run |= self.ends_run;
        replace(&mut facts.input, self.input.as_ref());
        replace(&mut facts.expected, self.expected.as_ref());
        replace(&mut facts.actual, self.actual.as_ref());
        replace(&mut facts.place, self.place.as_ref());
    }
}

fn replace<T: Clone>(fact: &mut Option<T>, reported: Option<&T>) {
    if reported.is_some() {
        *fact = reported.cloned();
    }
}

/// What the kit has reported about the failures of one or more runs.
#[derive(Default)]
pub(crate) struct ReportedFailures {
    /// The `failure` events of each thread, oldest first.
    threads: BTreeMap<String, VecDeque<FailureEvent>>,
    pub(super) sections: ReportedSections,
}

impl ReportedFailures {
    pub(super) fn push(&mut self, event: FailureEvent) {
        if self.threads.len() == MAX_THREADS && !self.threads.contains_key(&event.test) {
            return;
        }

        let events = self.threads.entry(event.test.clone()).or_default();
        if events.len() == MAX_PER_THREAD {
            events.pop_front();
        }
        events.push_back(event);
    }

    pub(super) fn extend(&mut self, other: Self) {
        for event in other.threads.into_values().flatten() {
            self.push(event);
        }
        self.sections.extend(other.sections);
    }

    /// Adds the facts to the failure of the test that its harness calls `test`. If events disagree, the
    /// test's own latest one wins.
    pub(crate) fn describe(&self, test: &str, mut failure: Failure) -> Failure {
        let mut events = Vec::from_iter(self.threads.values().flatten());
        events.sort_by_key(|event| is_named_after(&event.test, test));

        for event in events {
            if event.applies_to(test, &failure.message) {
                event.add_to(&mut failure.facts);
            }
        }
        failure.facts.sections = self.sections.find(&failure.details);
        failure
    }
}
