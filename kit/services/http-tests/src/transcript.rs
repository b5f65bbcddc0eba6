//! Records what a test did, and which values the service generated.

use std::sync::{Arc, Mutex, OnceLock};

use subprocess::Log;

use crate::config::Config;
use crate::http::{self, Incoming, Outgoing};
use crate::{Signal, Value};

/// One of the services of a test.
#[derive(Clone, Default)]
pub(crate) struct Source {
    pub(crate) name: Option<String>,
    pub(crate) log: Log,
}

impl Source {
    pub(crate) fn name(&self) -> &str {
        self.name.as_deref().unwrap_or("the service")
    }
}

/// A request and what came of it.
#[derive(Default)]
pub(crate) struct Exchange {
    pub(crate) request: Outgoing,
    pub(crate) about: String,
    pub(crate) service: Source,
    /// Whether the request went to another address, such as a load balancer's.
    pub(crate) is_indirect: bool,
    /// Whether the test held back part of the body.
    pub(crate) is_held: bool,
    /// Whether the response may take longer while the service is computing.
    pub(crate) is_cpu_bound: bool,
    pub(crate) outcome: OnceLock<Result<Incoming, http::Error>>,
    pub(crate) expected_status: OnceLock<u16>,
    /// The last header that the test has read since a check of the response passed.
    pub(crate) checked_header: Mutex<Option<String>>,
    /// The position of the service's log when the request was sent.
    pub(crate) log_start: usize,
    /// The number of steps that had been recorded when the outcome was known.
    pub(crate) ended_at: OnceLock<usize>,
}

impl Exchange {
    pub(crate) fn response(&self) -> Option<&Incoming> {
        self.outcome.get()?.as_ref().ok()
    }

    /// Returns the name of the process that the request was sent to, if it has one.
    pub(crate) fn recipient(&self) -> Option<&str> {
        self.service.name.as_deref().filter(|_| !self.is_indirect)
    }

    pub(crate) fn is_read(&self) -> bool {
        ["GET", "HEAD"].contains(&self.request.method.as_str())
    }

    /// Returns whether there was a server error, or no response at all.
    pub(crate) fn is_broken(&self) -> bool {
        self.status().is_none_or(|status| status >= 500)
    }

    pub(crate) fn status(&self) -> Option<u16> {
        self.response().map(|response| response.status)
    }
}

/// Something that the test did. The first field of a signal or a restart is the service's name.
pub(crate) enum Step {
    Request(Arc<Exchange>),
    Signal(String, Signal),
    Restart(String, Config),
    Note(String),
    /// The steps before this one only matter if later requests use their captured values.
    Checkpoint,
}

impl Step {
    pub(crate) fn exchange(&self) -> Option<&Arc<Exchange>> {
        match self {
            Self::Request(exchange) => Some(exchange),
            _ => None,
        }
    }
}

/// A value that the service generated.
#[derive(Default)]
pub(crate) struct Capture {
    /// The index of the step whose response contains the value.
    pub(crate) step: usize,
    /// The value's JSON key.
    pub(crate) key: String,
    /// The name in failure messages.
    pub(crate) name: String,
    /// The name in the shell, which is unique.
    pub(crate) variable: String,
    pub(crate) value: String,
}

/// A piece of a path or of a header's value.
pub(crate) enum Part<'a> {
    Literal(&'a str),
    Captured(&'a Capture),
}

#[derive(Default)]
pub(crate) struct Transcript {
    pub(crate) steps: Vec<Step>,
    pub(crate) captures: Vec<Capture>,
}

impl Transcript {
    /// Returns whether a request got no response, or a server error other than 501 Not Implemented.
    pub(crate) fn has_server_failure(&self) -> bool {
        let mut exchanges = self.steps.iter().filter_map(Step::exchange);
        exchanges.any(|it| matches!(it.status(), None | Some(500 | 502..)))
    }

    pub(crate) fn position(&self, exchange: &Arc<Exchange>) -> usize {
        let is_it = |step: &Step| step.exchange().is_some_and(|it| Arc::ptr_eq(it, exchange));
        let position = self.steps.iter().rposition(is_it);
        position.expect("every request is recorded")
    }

    pub(crate) fn capture(&mut self, exchange: &Arc<Exchange>, key: &str, name: &str, value: &str) {
        let variable = match self.captures.iter().filter(|it| it.name == name).count() {
            0 => name.into(),
            earlier => format!("{name}{}", earlier + 1),
        };
        self.captures.push(Capture {
            step: self.position(exchange),
            key: key.into(),
            name: name.into(),
            variable,
            value: value.into(),
        });
    }

    /// Splits the path of the request at index `step` into literal text and captured values.
    pub(crate) fn path_parts<'a>(&'a self, step: usize, path: &'a str) -> Vec<Part<'a>> {
        let (path, query) = path.split_at(path.find('?').unwrap_or(path.len()));
        let mut parts = self.parts(step, path, '/');
        parts.push(Part::Literal(query));
        parts
    }

    pub(crate) fn header_parts<'a>(&'a self, step: usize, value: &'a str) -> Vec<Part<'a>> {
        self.parts(step, value, ' ')
    }

    /// Returns the captured values that the request at index `step` uses.
    pub(crate) fn captures_in<'a>(
        &'a self,
        step: usize,
        request: &'a Outgoing,
    ) -> Vec<&'a Capture> {
        let mut parts = self.path_parts(step, &request.path);
        for (_, value) in &request.headers {
            parts.extend(self.header_parts(step, value));
        }
        let capture = |part| match part {
            Part::Captured(capture) => Some(capture),
            Part::Literal(_) => None,
        };
        parts.into_iter().filter_map(capture).collect()
    }

    fn parts<'a>(&'a self, step: usize, text: &'a str, separator: char) -> Vec<Part<'a>> {
        let split = |piece: &'a str| {
            let (word, end) = piece.split_at(piece.trim_end_matches(separator).len());
            let mut earlier = self.captures.iter().filter(|it| it.step < step);
            let capture = earlier.rfind(|it| it.value == word);
            let word = capture.map_or(Part::Literal(word), Part::Captured);
            [word, Part::Literal(end)]
        };
        text.split_inclusive(separator).flat_map(split).collect()
    }

    /// Returns the name of a value that was captured from the JSON key `key`.
    pub(crate) fn variable_for(&self, key: &str, value: &Value) -> Option<String> {
        let text = value.as_str().map_or_else(|| value.to_string(), Into::into);
        let mut captures = self.captures.iter();
        let capture = captures.find(|it| it.key == key && it.value == text)?;
        Some(format!("the earlier {}", capture.name))
    }

    /// Describes a value from a response in words that are the same in every run. A string is only
    /// quoted if the test sent it.
    pub(crate) fn describe(&self, key: &str, value: &Value) -> String {
        let is_generated = self.captures.iter().any(|it| it.key == key);
        match value {
            Value::Number(_) if is_generated => "a different number".into(),
            Value::String(text) if !text.is_empty() && (is_generated || !self.was_sent(value)) => {
                "a different string".into()
            }
            Value::Array(items) if items.len() > 5 => format!("{} items", items.len()),
            Value::Array(items) => {
                let items: Vec<_> = items.iter().map(|it| self.describe(key, it)).collect();
                format!("[{}]", items.join(","))
            }
            Value::Object(_) => "an object".into(),
            _ => value.to_string(),
        }
    }

    fn was_sent(&self, value: &Value) -> bool {
        let quoted = value.to_string().to_lowercase();
        let mut exchanges = self.steps.iter().filter_map(Step::exchange);
        exchanges.any(|exchange| {
            let body = String::from_utf8_lossy(&exchange.request.body);
            body.to_lowercase().contains(&quoted)
        })
    }
}

/// Joins `parts`, writing each captured value as `show` returns it.
pub(crate) fn join(parts: &[Part<'_>], show: impl Fn(&Capture) -> String) -> String {
    let text = |part: &Part<'_>| match part {
        Part::Literal(text) => (*text).to_string(),
        Part::Captured(capture) => show(capture),
    };
    parts.iter().map(text).collect()
}
