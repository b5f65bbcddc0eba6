//! Prints the details of a failure: the request, the response, the log and how to reproduce it.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use std::{slice, thread};

use subprocess::Log;

use crate::config::Config;
use crate::http::Incoming;
use crate::layout::{field, labeled, log_rows, wrap};
use crate::printer::Printer;
use crate::reproduce::{EarlierTest, Storage};
use crate::server_url::ServerUrl;
use crate::transcript::{Capture, Exchange, Source, Step, Transcript, join};
use crate::{Value, dotenv_variables, http, lock, project_dir, reproduce, stack_trace};

/// The number of rows that backlings shows without scrolling.
const ROWS: usize = 14;

/// Enough room for a short stack trace.
const CRASH_LOG_ROWS: usize = 12;

/// What a test did to all services that share a database, or to a single service without one.
#[derive(Default)]
pub(crate) struct History {
    transcript: Mutex<Transcript>,
    /// The configurations of the services that started before the first step.
    configs: Mutex<Vec<Config>>,
}

/// Everything that is needed to explain a failure of one service.
pub(crate) struct Reporter {
    pub(crate) source: Source,
    history: Arc<History>,
    printer: Arc<Printer>,
    earlier: Vec<EarlierTest>,
}

impl Reporter {
    pub(crate) fn new(
        config: &Config,
        log: Log,
        history: Arc<History>,
        earlier: Vec<EarlierTest>,
    ) -> Self {
        let name = config.name.clone();
        let reporter = Self {
            source: Source { name, log },
            history,
            printer: Printer::for_this_test(),
            earlier,
        };
        if reporter.transcript().steps.is_empty() {
            lock(&reporter.history.configs).push(config.clone());
        } else {
            let name = config.name.as_deref().unwrap_or("another process");
            reporter.record(Step::Note(format!("The test then started {name}.")));
        }
        reporter
    }

    pub(crate) fn transcript(&self) -> MutexGuard<'_, Transcript> {
        lock(&self.history.transcript)
    }

    /// Returns the tests that have used the service, including this one, which is called `test`.
    pub(crate) fn tests_so_far(&self, test: &str) -> Vec<EarlierTest> {
        let mut tests = self.earlier.clone();
        tests.push(EarlierTest::new(test, &self.transcript()));
        tests
    }

    pub(crate) fn record(&self, step: Step) {
        self.transcript().steps.push(step);
    }

    /// Records what came of a request.
    pub(crate) fn conclude(&self, exchange: &Exchange, outcome: Result<Incoming, http::Error>) {
        exchange.outcome.get_or_init(|| outcome);
        exchange
            .ended_at
            .get_or_init(|| self.transcript().steps.len());
    }

    /// Describes a request in words that are the same in every run.
    pub(crate) fn subject(&self, exchange: &Arc<Exchange>) -> String {
        let transcript = self.transcript();
        let parts = transcript.path_parts(transcript.position(exchange), &exchange.request.path);
        let path = join(&parts, |capture| capture.name.clone());
        let subject = format!("{} {path} {}", exchange.request.method, exchange.about);
        subject.trim_end().into()
    }

    #[track_caller]
    pub(crate) fn fail(&self, exchange: Option<&Arc<Exchange>>, message: &str) -> ! {
        self.printer.print(|| self.details(exchange, false));
        panic!("{message}")
    }

    /// Fails because the service has crashed, so that the log is the best evidence.
    #[track_caller]
    pub(crate) fn fail_with_log(&self, message: &str) -> ! {
        self.printer.print(|| self.details(None, true));
        panic!("{message}")
    }

    /// Prints the details after a panic that didn't come from this crate.
    pub(crate) fn explain_panic(&self) {
        self.printer.print(|| {
            let transcript = self.transcript();
            let last = transcript.steps.last().and_then(Step::exchange).cloned();
            drop(transcript);
            self.details(last.as_ref(), false)
        });
    }

    fn details(&self, exchange: Option<&Arc<Exchange>>, has_crashed: bool) -> String {
        // A service often logs a request just after it has responded.
        thread::sleep(Duration::from_millis(20));
        let transcript = self.transcript();
        let step = exchange.map(|exchange| transcript.position(exchange));
        let source = exchange.map_or(&self.source, |exchange| &exchange.service);
        let mut details = String::new();
        if let Some(name) = exchange.map_or(source.name.as_deref(), |it| it.recipient()) {
            details += &labeled("Process:", &[name.into()]);
        }
        if let Some(exchange) = exchange {
            details += &labeled("Request:", &request_rows(&transcript, exchange));
            details += &labeled("Response:", &response_rows(exchange));
        }
        let instructions = instructions(&lock(&self.history.configs), &transcript, step);
        let is_broken = |it: &Arc<Exchange>| it.status().is_none_or(|status| status >= 500);
        let log = if has_crashed || exchange.is_some_and(is_broken) {
            detailed_log(&source.log)
        } else {
            let used = details.lines().count() + instructions.lines().count();
            labeled(
                "Log:",
                &log_rows(&source.log.lines(), ROWS.saturating_sub(used).clamp(1, 3)),
            )
        };
        details + &log + &instructions + &reproduce::earlier_data(&self.earlier)
    }
}

/// Returns the details for a service that didn't start as expected.
pub(crate) fn startup(config: &Config, log: &Log) -> String {
    detailed_log(log) + &instructions(slice::from_ref(config), &Transcript::default(), None)
}

fn instructions(configs: &[Config], transcript: &Transcript, failed: Option<usize>) -> String {
    let storage = match (ServerUrl::postgres(), ServerUrl::redis()) {
        (None, _) => Storage::Directory,
        (Some(_), None) => Storage::Database,
        (Some(_), Some(_)) => Storage::CachedDatabase,
    };
    labeled("In .env:", &wrap(&dotenv_variables().join(", "), 2))
        + &reproduce::instructions(configs, storage, transcript, failed)
}

fn request_rows(transcript: &Transcript, exchange: &Arc<Exchange>) -> Vec<String> {
    let (request, step) = (&exchange.request, transcript.position(exchange));
    let variable = |capture: &Capture| format!("${}", capture.variable);
    let mut line = format!("{} {}", request.method, request.path);
    for (name, value) in &request.headers {
        if (name.as_str(), value.as_str()) != ("Content-Type", "application/json") {
            let value = join(&transcript.header_parts(step, value), variable);
            line += &format!(", {name}: {value}");
        }
    }
    let body = String::from_utf8_lossy(&request.body);
    [wrap(&line, 2), wrap(&body, 2)].concat()
}

fn response_rows(exchange: &Exchange) -> Vec<String> {
    match exchange.outcome.get() {
        Some(Ok(response)) => {
            let body = String::from_utf8_lossy(&response.body);
            let lines: Vec<&str> = body.lines().map(str::trim).collect();
            let mut rows = wrap(&format!("{} {}", response.status, lines.join(" ")), 3);
            if rows.last().is_some_and(|row| row.ends_with('…')) {
                let excerpt = excerpt(&body, &lock(&exchange.last_field));
                rows.extend(wrap(&excerpt.unwrap_or_default(), 4));
            }
            rows
        }
        Some(Err(http::Error::Malformed(bytes))) => wrap(bytes, 3),
        _ => vec!["(none)".into()],
    }
}

/// Shows the field at `pointer`, or its closest parent if it's missing.
fn excerpt(body: &str, mut pointer: &str) -> Option<String> {
    let json: Value = body.parse().ok()?;
    while !pointer.is_empty() {
        if let Some(value) = json.pointer(pointer) {
            return Some(format!("{} is {value}", field(pointer)));
        }
        pointer = pointer.rsplit_once('/')?.0;
    }
    None
}

fn detailed_log(log: &Log) -> String {
    let lines = stack_trace::shorten(&log.lines(), &project_dir().to_string_lossy());
    let mut rows = log_rows(&lines, CRASH_LOG_ROWS);
    if rows.is_empty() {
        rows.push("(the service printed nothing)".into());
    }
    labeled("Log:", &rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json;

    #[test]
    fn a_long_response_still_shows_the_field_that_was_checked() {
        let body = json!({"a": "x".repeat(500), "b": [{"count": 7}]})
            .to_string()
            .into();
        let exchange = Exchange {
            outcome: Ok(Incoming {
                status: 200,
                headers: Vec::new(),
                body,
            })
            .into(),
            ..Exchange::default()
        };
        let last_row = |pointer: &str| {
            *lock(&exchange.last_field) = pointer.into();
            response_rows(&exchange).pop().unwrap()
        };
        assert_eq!(last_row("/b/0/count"), "b[0].count is 7");
        assert_eq!(last_row("/b/0/missing"), r#"b[0] is {"count":7}"#);
    }
}
