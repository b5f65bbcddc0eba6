//! Prints the details of a failure: the request, the response, the log and how to reproduce it.

use std::cell::RefCell;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::thread;
use std::time::Duration;

use crate::log::Log;
use crate::transcript::{Capture, Exchange, Step, Transcript, join};
use crate::{Launch, http, lock, reproduce};

const LABEL_WIDTH: usize = 10;
const TEXT_WIDTH: usize = 76 - LABEL_WIDTH;

/// Ensures that a test prints its details once, however many services and threads it has.
pub(crate) struct Once(AtomicBool);

impl Once {
    pub(crate) fn for_this_test() -> Arc<Self> {
        thread_local! {
            // The reference is weak, because one thread may run several tests in a row.
            static CURRENT: RefCell<Weak<Once>> = const { RefCell::new(Weak::new()) };
        }
        CURRENT.with_borrow_mut(|current| {
            let once = current.upgrade();
            let once = once.unwrap_or_else(|| Arc::new(Self(AtomicBool::new(false))));
            *current = Arc::downgrade(&once);
            once
        })
    }

    pub(crate) fn print(&self, details: impl FnOnce() -> String) {
        if !self.0.swap(true, Ordering::Relaxed) {
            print!("{}", details());
        }
    }
}

/// Everything that is needed to explain a failure of one service.
pub(crate) struct Reporter {
    pub(crate) log: Log,
    pub(crate) transcript: Mutex<Transcript>,
    /// The configuration of the first start.
    launch: Launch,
    once: Arc<Once>,
}

impl Reporter {
    pub(crate) fn new(launch: Launch, log: Log) -> Self {
        Self {
            log,
            transcript: Mutex::default(),
            launch,
            once: Once::for_this_test(),
        }
    }

    pub(crate) fn record(&self, step: Step) {
        lock(&self.transcript).steps.push(step);
    }

    /// Describes a request in words that are the same in every run.
    pub(crate) fn subject(&self, exchange: &Arc<Exchange>) -> String {
        let transcript = lock(&self.transcript);
        let parts = transcript.path_parts(transcript.position(exchange), &exchange.request.path);
        let path = join(&parts, |capture| capture.name.clone());
        let subject = format!("{} {path} {}", exchange.request.method, exchange.about);
        subject.trim_end().into()
    }

    #[track_caller]
    pub(crate) fn fail(&self, exchange: Option<&Arc<Exchange>>, message: &str) -> ! {
        self.once.print(|| self.details(exchange));
        panic!("{message}")
    }

    /// Prints the details after a panic that didn't come from this crate.
    pub(crate) fn explain_panic(&self) {
        self.once.print(|| {
            let transcript = lock(&self.transcript);
            let last = transcript.steps.last().and_then(Step::exchange).cloned();
            drop(transcript);
            let details = self.details(last.as_ref());
            // For backlings, a line that starts with "thread '" ends the panic message before it.
            let thread = thread::current();
            let test = thread.name().unwrap_or("test");
            format!("thread '{test}' got this far:\n{details}")
        });
    }

    fn details(&self, exchange: Option<&Arc<Exchange>>) -> String {
        // A service often logs a request just after it has responded.
        thread::sleep(Duration::from_millis(20));
        let transcript = lock(&self.transcript);
        let step = exchange.map(|exchange| transcript.position(exchange));
        let mut details = String::new();
        if let Some(exchange) = exchange {
            details += &labeled("Request:", &request_rows(&transcript, exchange));
            details += &labeled("Response:", &response_rows(exchange));
        }
        // After a crash or a server error, the log is the best evidence.
        let status = exchange.and_then(|exchange| exchange.status());
        details += &log_section(&self.log, status.is_none_or(|status| status >= 500));
        details + &reproduce::instructions(&self.launch, &transcript, step)
    }
}

/// Returns the details for a service that didn't start as expected.
pub(crate) fn startup(launch: &Launch, log: &Log) -> String {
    log_section(log, true) + &reproduce::instructions(launch, &Transcript::default(), None)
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
            wrap(&format!("{} {}", response.status, lines.join(" ")), 3)
        }
        Some(Err(http::Error::Malformed(bytes))) => wrap(bytes, 3),
        _ => vec!["(none)".into()],
    }
}

fn log_section(log: &Log, is_detailed: bool) -> String {
    let (rows_per_line, total_rows) = if is_detailed { (4, 10) } else { (1, 2) };
    let mut rows = Vec::new();
    for line in log.lines().iter().rev() {
        let line = wrap(line.trim_end(), rows_per_line);
        if rows.len() + line.len() > total_rows {
            break;
        }
        rows.splice(0..0, line);
    }
    if rows.is_empty() && is_detailed {
        rows.push("(the service printed nothing)".into());
    }
    labeled("Log:", &rows)
}

/// Splits `text` into at most `max_rows` rows. An ellipsis marks where it was cut off.
fn wrap(text: &str, max_rows: usize) -> Vec<String> {
    let limit = max_rows * TEXT_WIDTH;
    let printable = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let mut characters: Vec<char> = printable.take(limit + 1).collect();
    if characters.len() > limit {
        characters.truncate(limit - 1);
        characters.push('…');
    }
    let rows = characters.chunks(TEXT_WIDTH);
    rows.map(|row| row.iter().collect()).collect()
}

fn labeled(label: &str, rows: &[String]) -> String {
    let labels = [label].into_iter().chain(std::iter::repeat(""));
    let line = |(label, row)| format!("{label:LABEL_WIDTH$}{row}\n");
    labels.zip(rows).map(line).collect()
}
