//! Prints the details of a failure: the request, the response, the log and how to reproduce it.

use std::slice;
use std::sync::{Arc, Mutex, MutexGuard};

use subprocess::Log;
use subprocess::replay::test_name;
use subprocess::report::{self, log_section, section, section_with};

use crate::config::Config;
use crate::http::{Incoming, Outgoing};
use crate::layout::value_line;
use crate::printer::Printer;
use crate::reproduce::{EarlierTest, Replay, Storage};
use crate::server_url::ServerUrl;
use crate::transcript::{Capture, Exchange, Source, Step, Transcript, join};
use crate::wire::http::header;
use crate::{compared, dotenv_variables, http, lock, record_received, reproduce, request_log};

/// The number of rows that backlings shows without scrolling.
const ROWS: usize = 14;

/// A field is easy to find in a body of up to this size.
const SHORT_BODY_BYTES: usize = 150;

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
    test: String,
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
            test: test_name().unwrap_or_else(|| "a test".into()),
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

    /// Returns the tests that have used the service, including this one.
    pub(crate) fn tests_so_far(&self, config: &Config) -> Vec<EarlierTest> {
        let mut tests = self.earlier.clone();
        tests.push(EarlierTest::new(&self.test, config, &self.transcript()));
        tests
    }

    pub(crate) fn record(&self, step: Step) {
        self.transcript().steps.push(step);
    }

    /// Records what came of a request.
    pub(crate) fn conclude(&self, exchange: &Exchange, outcome: Result<Incoming, http::Error>) {
        exchange.outcome.get_or_init(|| outcome);
        // A test that polls the service shows the latest response while it waits.
        record_received(|| {
            let Outgoing { method, path, .. } = &exchange.request;
            format!("{method} {path}: {}", response_line(exchange))
        });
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
        report::fail(message)
    }

    /// Fails because the service has crashed, so that the log is the best evidence.
    #[track_caller]
    pub(crate) fn fail_with_log(&self, message: &str) -> ! {
        self.printer.print(|| self.details(None, true));
        report::fail(message)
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
        let source = exchange.map_or(&self.source, |exchange| &exchange.service);
        source.log.wait_until_idle();

        let transcript = self.transcript();
        let step = exchange.map(|exchange| transcript.position(exchange));
        let mut details = String::new();
        if let Some(name) = exchange.map_or(source.name.as_deref(), |it| it.recipient()) {
            details += &section("Process:", &[name]);
        }
        if let Some((exchange, step)) = exchange.zip(step) {
            let is_short = exchange
                .response()
                .is_none_or(|it| it.body.len() <= SHORT_BODY_BYTES);
            details += &section("Request:", &request_lines(&transcript, exchange));
            details += &response_section(exchange);
            details += &section("Received:", relevant_header(exchange).as_slice());
            details += &compared::describe(&transcript, exchange, is_short);
            details += &exchange_log(&transcript, step, exchange);
        } else if has_crashed {
            details += &crash_log("Log:", &source.log.lines());
        } else {
            details += &log_section("Log tail:", &source.log.lines());
        }
        details += &dotenv_section();
        let replay = instructions(&lock(&self.history.configs), &transcript, step);
        // A script takes three rows to explain, so that many always count as fitting.
        let rows = ROWS.saturating_sub(details.lines().count()).max(3);
        details + &replay.show(rows, &self.test, &self.earlier)
    }
}

/// Returns the details for a service that didn't start as expected.
pub(crate) fn startup(config: &Config, log: &Log) -> String {
    let replay = instructions(slice::from_ref(config), &Transcript::default(), None);
    crash_log("Log:", &log.lines()) + &dotenv_section() + &replay.show(ROWS, "", &[])
}

fn dotenv_section() -> String {
    let names = dotenv_variables().join(", ");
    section("In .env:", &Vec::from_iter(names.lines()))
}

fn instructions(configs: &[Config], transcript: &Transcript, failed: Option<usize>) -> Replay {
    let storage = match (ServerUrl::postgres(), ServerUrl::redis()) {
        (None, _) => Storage::Directory,
        (Some(_), None) => Storage::Database,
        (Some(_), Some(_)) => Storage::CachedDatabase,
    };
    reproduce::instructions(configs, storage, transcript, failed)
}

fn request_lines(transcript: &Transcript, exchange: &Arc<Exchange>) -> Vec<String> {
    let (request, step) = (&exchange.request, transcript.position(exchange));
    let variable = |capture: &Capture| format!("${}", capture.variable);
    let mut line = format!("{} {}", request.method, request.path);
    for (name, value) in &request.headers {
        if (name.as_str(), value.as_str()) != ("Content-Type", "application/json") {
            let value = join(&transcript.header_parts(step, value), variable);
            line += &format!(", {name}: {value}");
        }
    }

    let mut lines = vec![value_line(&line)];
    if !request.body.is_empty() {
        lines.push(value_line(&String::from_utf8_lossy(&request.body)));
    }
    lines
}

fn response_section(exchange: &Exchange) -> String {
    let status = exchange.status().map(i32::from);
    section_with("Response:", &[response_line(exchange)], |it| {
        it.status(status)
    })
}

fn response_line(exchange: &Exchange) -> String {
    match exchange.outcome.get() {
        Some(Ok(response)) => {
            let body = String::from_utf8_lossy(&response.body);
            format!("{} {}", response.status, value_line(&body))
        }
        Some(Err(http::Error::Malformed(bytes))) => value_line(bytes),
        _ => "(none)".into(),
    }
}

/// Describes the header that the failed check read, or else the one that explains the status.
fn relevant_header(exchange: &Exchange) -> Option<String> {
    let response = exchange.response()?;
    let line = |name: &str| Some(format!("{name}: {}", header(&response.headers, name)?));

    if let Some(name) = &*lock(&exchange.checked_header) {
        return Some(line(name).unwrap_or_else(|| format!("no {name} header")));
    }
    match response.status {
        300..400 => line("Location"),
        405 => line("Allow"),
        _ => None,
    }
}

fn exchange_log(transcript: &Transcript, step: usize, exchange: &Exchange) -> String {
    let lines = request_log::lines(transcript, step, exchange);
    if lines.is_empty() && exchange.status().is_none() {
        // The service may have died before this request.
        crash_log("Log tail:", &exchange.service.log.lines())
    } else if exchange.is_broken() {
        crash_log("Log:", &lines)
    } else {
        log_section("Log:", &lines)
    }
}

fn crash_log(label: &str, lines: &[String]) -> String {
    if lines.is_empty() {
        return section_with(label, &["(the service printed nothing)"], |it| {
            it.placeholder(true)
        });
    }
    log_section(label, lines)
}
