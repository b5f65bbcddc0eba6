//! One run of the project's `test` command.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::time::Duration;
use std::{env, io};

use http_tests::{EVENTS_VARIABLE, Launch, TempDir, lock, poll_for, project_dir};
use test_events::Facts;

use crate::proxy::Proxy;
use crate::{Request, Response};

/// This leaves time for a test runner that compiles the tests or installs packages on its first run.
const TIME_LIMIT: Duration = Duration::from_secs(120);
const MAX_OUTPUT_BYTES: u64 = 64 << 20;
const SHOWN_LINES: usize = 40;
const SHOWN_LINE_CHARS: usize = 2_000;

/// The result of running the learner's tests.
#[derive(Debug)]
pub struct Run {
    passed: bool,
    pub(crate) sent_requests: bool,
    output: String,
}

/// Runs the learner's tests against a new service. Panics if they don't finish.
#[track_caller]
pub fn run(service: Launch) -> Run {
    run_with(service, Request::send)
}

/// Like [`run`], but `handler` answers each request, which it can [send](Request::send) on.
#[track_caller]
pub fn run_with(
    service: Launch,
    handler: impl Fn(&Request) -> io::Result<Response> + Send + Sync + 'static,
) -> Run {
    run_command(command(&test_words()), service, handler)
}

/// Returns the program and the arguments of the project's `test` command.
pub(crate) fn test_words() -> Vec<String> {
    let lines = env::var("BACKLINGS_PROJECT_TEST")
        .expect("BACKLINGS_PROJECT_TEST is not set. Run these tests with backlings.");
    lines.lines().map(String::from).collect()
}

/// Returns a command that runs in the project's directory.
pub(crate) fn command(words: &[String]) -> Command {
    let mut command = Command::new(&words[0]);
    command
        .args(&words[1..])
        .current_dir(project_dir())
        .env("NO_COLOR", "1")
        // A small screen keeps the end of the output, where pytest's summary would cut the error short.
        .env("PYTEST_ADDOPTS", "--tb=short -rN")
        // These are meant for the course's tests. The first would make cargo rebuild dependencies.
        .env_remove("RUSTC_BOOTSTRAP")
        .env_remove("RUST_TEST_THREADS")
        .env_remove(EVENTS_VARIABLE);
    command
}

#[track_caller]
pub(crate) fn run_command(
    command: Command,
    service: Launch,
    handler: impl Fn(&Request) -> io::Result<Response> + Send + Sync + 'static,
) -> Run {
    // `cargo test` may replace the executable that another run is about to start.
    static CARGO: Mutex<()> = Mutex::new(());
    let _turn = project_dir()
        .join("Cargo.toml")
        .exists()
        .then(|| lock(&CARGO));

    let service = service.start();
    let proxy = Proxy::start(service.address(), handler).expect("the proxy can't listen");
    let dir = TempDir::create();
    let log = dir.path().join("output");
    let status = execute(command, &format!("http://{}", proxy.address), &log);
    drop(service);
    let status = status.unwrap_or_else(|error| panic!("your `test` command can't be run: {error}"));
    let run = Run {
        passed: status.is_some_and(|status| status.success()),
        sent_requests: proxy.was_used(),
        output: String::from_utf8_lossy(&fs::read(log).unwrap_or_default()).into(),
    };
    if status.is_none() && run.output.len() as u64 > MAX_OUTPUT_BYTES {
        let message = "your `test` command doesn't stop writing. Is a test stuck in a loop?";
        Facts::about(message).ends_run().report();
        run.fail(message);
    }
    if status.is_none() {
        run.fail(&format!(
            "your tests didn't finish within {} seconds",
            TIME_LIMIT.as_secs()
        ));
    }
    run
}

/// Returns `None` if the command had to be killed.
fn execute(mut command: Command, base_url: &str, log: &Path) -> io::Result<Option<ExitStatus>> {
    let log = File::create(log)?;
    let mut child = command
        .env("BASE_URL", base_url)
        .stdin(Stdio::null())
        .stdout(log.try_clone()?)
        .stderr(log.try_clone()?)
        .spawn()?;
    poll_for("your tests to finish", TIME_LIMIT, || {
        let is_endless = log.metadata().is_ok_and(|it| it.len() > MAX_OUTPUT_BYTES);
        (is_endless || !matches!(child.try_wait(), Ok(None))).then_some(())
    });
    let status = child.try_wait();
    // Any descendants are in this process group, which backlings kills after the tests.
    child.kill()?;
    child.wait()?;
    status
}

impl Run {
    /// Returns whether the command exited with status 0.
    pub fn passed(&self) -> bool {
        self.passed
    }

    /// Returns whether `go test` reported a package that it couldn't compile.
    pub(crate) fn has_go_build_error(&self) -> bool {
        self.output.contains("[build failed]") || self.output.contains("[setup failed]")
    }

    /// Returns why the run isn't a pass that tested the service, if it isn't.
    pub fn problem(&self) -> Option<&'static str> {
        match (self.passed, self.sent_requests) {
            (true, true) => None,
            (false, true) => Some("your tests fail against your own service"),
            (true, false) => Some(
                "your `test` command succeeded without sending a request to BASE_URL. Check that \
                 it finds your tests, and that they take the service's address from that variable.",
            ),
            (false, false) => Some(
                "your `test` command failed before it sent a request to BASE_URL. Check that it \
                 finds your tests, that they compile, and that they take the service's address \
                 from that variable.",
            ),
        }
    }

    /// Fails if the run has a [problem](Self::problem).
    #[track_caller]
    pub fn expect_pass(&self) {
        if let Some(problem) = self.problem() {
            self.fail(problem);
        }
    }

    /// Prints the end of the command's output, and panics with `message`.
    #[track_caller]
    pub fn fail(&self, message: &str) -> ! {
        let lines: Vec<&str> = self
            .output
            .trim()
            .lines()
            .rev()
            .take(SHOWN_LINES + 1)
            .collect();
        match lines.len() {
            0 => println!("Your `test` command printed nothing."),
            1..=SHOWN_LINES => println!("Your `test` command printed:"),
            _ => println!("The last {SHOWN_LINES} lines that your `test` command printed:"),
        }
        for line in lines.iter().take(SHOWN_LINES).rev() {
            // The indentation keeps backlings from taking the learner's panics for this test's.
            println!("  {line:.SHOWN_LINE_CHARS$}");
        }
        panic!("{message}")
    }
}
