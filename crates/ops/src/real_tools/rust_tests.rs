//! Runs the learner's Rust code against a real server, through the exercise's ignored tests.

use std::time::Duration;

use backlings_base::supervise::{ExitKind, Supervisor, Termination};
use backlings_judge::{BACKTRACE_NOTE, EnvironmentError, Overrides, VerdictKind, prebuilt, server};

use super::report::Step;
use super::request::Request;
use super::session::{Command, Session};
use super::stop::Stop;
use super::tool::Program;

/// The start of the name of every test that needs the server.
const PREFIX: &str = "real_server_";

/// The limit is generous, because the tests also wait for the server.
const TIMEOUT: Duration = Duration::from_secs(180);

/// An exercise's compiled tests.
pub(super) struct RustTests {
    program: Program,
    /// The equivalent command, for display.
    command: String,
    env: Overrides,
    memory: u64,
    supervisor: Supervisor,
}

impl RustTests {
    pub(super) fn compile(session: &Session<'_>, request: &Request<'_>) -> Result<Self, Stop> {
        let judge = request.judge;
        let exercise = request.exercise;

        (session.on_step)("compiling the tests");
        let request = judge.request(request.course, exercise, request.sources, session.cancel);
        let build = server::build(&request)?.map_err(|verdict| match verdict.kind {
            VerdictKind::Environment { what, help } => EnvironmentError::new(what, help).into(),
            _ => Stop::CompileFailed,
        })?;

        let path = session.home().join("tests");
        let path = path.with_extension(std::env::consts::EXE_EXTENSION);
        let env = build.env.clone();
        let mut access = build.access.clone();
        access.allow(session.dir());
        let supervisor = judge.own_code_supervisor(exercise, &access)?;
        build.copy_to(&path).map_err(EnvironmentError::from)?;

        Ok(Self {
            program: Program {
                name: "tests",
                path,
                version: None,
            },
            command: format!("cargo test --test {} {PREFIX} -- --ignored", exercise.name),
            env,
            memory: exercise.limits.memory(),
            supervisor,
        })
    }

    /// Runs the tests with the server's URL in `variable`, and records the result.
    pub(super) fn run(
        &self,
        session: &mut Session<'_>,
        variable: &str,
        url: &str,
    ) -> Result<(), Stop> {
        let args = [PREFIX, "--ignored", "--test-threads=1", "--show-output"];
        let mut job = session.job(&Command::new(&self.program, &args).env(variable, url));
        job.env.extend_from_slice(&self.env);
        job.limits.wall = TIMEOUT;
        job.limits.memory = Some(self.memory);

        (session.on_step)(&self.command);
        let outcome = prebuilt::run_tests(&self.supervisor, &job, session.cancel, &mut |_, _| {})?;

        let mut output = tidy(&(outcome.stdout.text() + &outcome.stderr.text()));
        // Unlike a tool's crash, these endings are caused by the learner's code.
        output += match outcome.termination {
            Termination::Cancelled => return Err(Stop::Cancelled),
            Termination::Exited(ExitKind::Code(_)) => "",
            Termination::Exited(ExitKind::Signal(_)) => "The tests crashed.",
            Termination::TimedOut => "The tests timed out.",
            Termination::Exceeded(_) => "The tests ran out of memory.",
            Termination::TooMuchOutput => "The tests printed too much output.",
        };

        if output.contains("test result: ok. 0 passed") {
            return Err(Stop::Environment(EnvironmentError::new(
                format!("the exercise has no ignored test whose name starts with `{PREFIX}`"),
                "check that your file still declares `mod tests;`",
            )));
        }

        let passed = outcome.termination == Termination::Exited(ExitKind::Code(0))
            && output.contains("test result: ok.");
        session.record(Step::new(self.command.clone(), passed, output))
    }
}

/// Removes the parts of libtest's output that only repeat the test names.
fn tidy(output: &str) -> String {
    let mut kept = String::new();
    let mut in_list = false;
    for line in output.lines() {
        let is_heading = matches!(line, "successes:" | "failures:");
        in_list = is_heading || (in_list && line.starts_with("    "));

        if !in_list && !line.is_empty() && !line.starts_with(BACKTRACE_NOTE) {
            kept += line;
            kept.push('\n');
        }
    }

    kept
}
