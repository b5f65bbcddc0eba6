//! Runs a script, and compares the result with what a test expects.

use std::fmt::Display;
use std::fs;
use std::process::Command;
use std::time::Duration;

use subprocess::{PATIENCE, poll, poll_for};
use test_events::{Facts, Kind};

use crate::group::{Capture, Group};
use crate::shell::{quote, write};
use crate::{Outage, Shell, blocked, system};

/// How long a background process, such as `tee` in `> >(tee log)`, can still write after the script.
const GRACE_PERIOD: Duration = Duration::from_millis(300);
/// The time limit for a script that looks for processes, because `lsof` inspects every process on
/// the machine.
const SEARCH_LIMIT: Duration = Duration::from_secs(60);
const EXPECTED: &str = "expected: ";
const ACTUAL: &str = "actual:   ";
const SHOWN_LINES: usize = 6;
const SHOWN_COLUMNS: usize = 200;

/// A script that has finished. A failed assertion shows the command, a nonzero exit status, both
/// results and stderr.
pub struct Run<'s> {
    /// The standard output.
    pub stdout: String,
    /// The standard error.
    pub stderr: String,
    /// The exit status, as in `$?`.
    pub status: i32,
    command: String,
    /// The script's arguments.
    pub(crate) args: Vec<String>,
    pub(crate) shell: &'s Shell,
}

impl Shell {
    /// Runs the script.
    ///
    /// # Panics
    /// Panics if the script doesn't finish, or if a guard refuses one of its commands.
    #[track_caller]
    pub fn run(&self, args: &[&str]) -> Run<'_> {
        self.execute(&[&["-u", &self.script], args].concat(), None)
    }

    /// Like [`Self::run`], but sends SIGTERM to the script's own process once it has printed `cue`.
    #[track_caller]
    pub fn run_and_terminate(&self, args: &[&str], cue: &str) -> Run<'_> {
        self.execute(&[&["-u", &self.script], args].concat(), Some(cue))
    }

    /// Runs the test's own bash code in the working directory.
    #[track_caller]
    pub fn eval(&self, code: &str) -> Run<'_> {
        self.execute(&["-c", code], None)
    }

    #[track_caller]
    pub(crate) fn execute(&self, args: &[&str], mut cue: Option<&str>) -> Run<'_> {
        let script_args = args.strip_prefix(&["-u", self.script.as_str()]);
        let bash = script_args.map_or_else(|| self.bash(args), |it| self.script_command(it));
        let mut group = Group::spawn(bash, |_| {});
        let stdout = Capture::start(group.0.stdout.take().expect("stdout is piped"));
        let stderr = Capture::start(group.0.stderr.take().expect("stderr is piped"));
        let is_flooded = || stdout.is_full() || stderr.is_full();
        let limit = if self.processes.is_empty() {
            self.time_limit
        } else {
            self.time_limit.max(SEARCH_LIMIT)
        };
        let exit = poll_for("the script to finish", limit, || {
            if cue.take_if(|cue| stdout.text().contains(*cue)).is_some() {
                system::terminate(group.0.id());
            }
            let exit = group.0.try_wait().expect("bash is a child process");
            (exit.is_some() || is_flooded()).then_some(exit)
        });
        let has_ended = || (stdout.has_ended() && stderr.has_ended()).then_some(());
        poll(GRACE_PERIOD, has_ended);
        drop(group);
        poll(PATIENCE / 4, has_ended);

        if let Ok(name) = fs::read_to_string(self.root.join("killed")) {
            Outage::Killed(name.trim().into()).fail();
        }

        let command = self.command_line(args);
        if let Ok(refusals) = fs::read_to_string(self.root.join("refusals")) {
            panic!(
                "`{command}` ran a command that the tests don't allow\n{}",
                excerpt(&Vec::from_iter(refusals.lines()), 0, "")
            );
        }
        if is_flooded() {
            let message = format!("{command} doesn't stop writing");
            Facts::about(&message).ends_run().report();
            panic!("{message}");
        }
        let Some(exit) = exit.flatten() else {
            let (seconds, input) = (limit.as_secs(), format!("{command}\n{}", self.situation));
            let message = format!(
                "timed out after {seconds} s. Does the script loop or wait forever? While testing: {input}"
            );
            let facts = Facts::about(&message).kind(Kind::Timeout);
            facts.input(input.trim_end()).ends_run().report();
            panic!("{message}");
        };
        if script_args.is_some() && blocked::write_in(&stderr.text(), &self.root).is_some() {
            learner_files::note(&format!("{}: {}", self.script, blocked::EXPLANATION));
        }

        let killed = system::signal_of(exit).map(|signal| 128 + signal);
        Run {
            stdout: stdout.text(),
            stderr: stderr.text(),
            status: exit
                .code()
                .or(killed)
                .expect("bash has exited or was killed"),
            command,
            args: script_args
                .into_iter()
                .flatten()
                .map(|it| it.to_string())
                .collect(),
            shell: self,
        }
    }

    fn script_command(&self, args: &[&str]) -> Command {
        // With a directory in `$0`, the script can find its neighbors with `${0%/*}`, or run itself.
        let mut command = self.bash(&["-u", &format!("./{}", self.script)]);
        write(&self.root.join("errexit"), "");
        command.args(args).env("TEST_SHELL_IS_SCRIPT", "1");
        command
    }

    fn command_line(&self, args: &[&str]) -> String {
        let variables = self.variables.iter();
        let mut words =
            Vec::from_iter(variables.map(|(name, value)| format!("{name}={}", quote(value))));
        words.push("bash".into());
        words.extend(args.iter().map(|it| quote(it)));
        words.join(" ")
    }

    /// Replaces PIDs and ports, so that the same mistake always gets the same message and its hint.
    fn with_labels(&self, text: &str) -> String {
        let chunks = text
            .as_bytes()
            .chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
        let chunks = chunks.map(|it| String::from_utf8_lossy(it).into_owned());
        chunks
            .map(|it| self.labels.get(&it).cloned().unwrap_or(it))
            .collect()
    }
}

impl Run<'_> {
    /// Expects these lines. Any amount of whitespace can surround a column.
    #[track_caller]
    pub fn prints(&self, lines: impl IntoIterator<Item: Display>) -> &Self {
        let expected = Vec::from_iter(lines.into_iter().map(|it| squeeze(&it.to_string())));
        self.compare("printed the wrong output", &expected, &self.columns())
    }

    /// Expects these lines, including their whitespace.
    #[track_caller]
    pub fn prints_exactly(&self, lines: impl IntoIterator<Item: Display>) -> &Self {
        let expected = Vec::from_iter(lines.into_iter().map(|it| it.to_string()));
        self.compare(
            "printed the wrong output",
            &expected,
            &lines_of(&self.stdout),
        )
    }

    /// Expects these lines in any order. Only the whitespace around a line is ignored.
    #[track_caller]
    pub fn prints_in_any_order(&self, lines: impl IntoIterator<Item: Display>) -> &Self {
        self.has_items(lines, self.stdout.trim().lines().map(str::trim))
    }

    /// Expects the same items in any order, for output that the test has split itself.
    #[track_caller]
    pub fn has_items(
        &self,
        expected: impl IntoIterator<Item: Display>,
        actual: impl IntoIterator<Item: Display>,
    ) -> &Self {
        self.compare(
            "printed the wrong output (shown sorted)",
            &self.sorted(expected),
            &self.sorted(actual),
        )
    }

    /// Expects no output other than whitespace.
    #[track_caller]
    pub fn prints_nothing(&self) -> &Self {
        self.prints([""; 0])
    }

    /// Expects this exit status.
    #[track_caller]
    pub fn exits_with(&self, status: i32) -> &Self {
        if self.status != status {
            let problem = Kind::WrongStatus.of("has the wrong exit status".into());
            self.report(
                &problem,
                Some([status, self.status].map(|it| it.to_string())),
            );
        }
        self
    }

    /// Expects any exit status other than 0.
    #[track_caller]
    pub fn fails(&self) -> &Self {
        if self.status == 0 {
            let problem = Kind::Exit.of("exited with status 0, but should have failed".into());
            self.report(&problem, None);
        }
        self
    }

    /// Expects two values to have the same text. `problem` continues a sentence about the command.
    #[track_caller]
    pub fn expect(&self, problem: &str, expected: impl Display, actual: impl Display) -> &Self {
        let (expected, actual) = (expected.to_string(), actual.to_string());
        self.compare(problem, &lines_of(&expected), &lines_of(&actual))
            .require(
                expected == actual,
                &format!("{problem}: the newlines at the end differ"),
            )
    }

    /// Expects a condition to hold. `problem` continues a sentence about the command.
    #[track_caller]
    pub fn require(&self, condition: bool, problem: &str) -> &Self {
        if !condition {
            self.report(&self.with_status(problem), None);
        }
        self
    }

    fn with_status(&self, problem: &str) -> String {
        match self.status {
            0 => problem.into(),
            status => Kind::Exit.of(format!("exited with status {status} and ")) + problem,
        }
    }

    /// Fails with a `problem`, and the expected and the actual value if there are any.
    #[track_caller]
    fn report(&self, problem: &str, values: Option<[String; 2]>) -> ! {
        // Errors are worded differently on each system, so they stay out of the message that
        // identifies a known mistake.
        if !self.stderr.trim().is_empty() {
            println!(
                "{}",
                excerpt(
                    &lines_of(&self.shell.with_labels(self.stderr.trim())),
                    0,
                    "stderr: "
                )
            );
        }
        let headline = match blocked::write_in(&self.stderr, &self.shell.root) {
            Some(error) => format!(
                "`{}` was blocked from writing outside its own directories\n{error}\nIt then {problem}",
                self.command
            ),
            None => format!("`{}` {problem}", self.command),
        };
        let headline = self.shell.with_labels(&headline);

        let mut message = headline.clone();
        if let Some(values) = values {
            let [expected, actual] = values.map(|value| self.shell.with_labels(&value));
            message += &format!("\n{EXPECTED}{expected}\n{ACTUAL}{actual}");
            let facts = Facts::about(&message).input(&headline);
            facts.comparison(&expected, &actual).report();
        }
        self.fail(format!("{message}\n{}", self.shell.situation).trim_end())
    }

    #[track_caller]
    pub(crate) fn fail(&self, message: &str) -> ! {
        if let Some(advice) = self.advice() {
            learner_files::note(&advice);
        }
        panic!("{message}");
    }

    pub(crate) fn columns(&self) -> Vec<String> {
        self.stdout.trim().lines().map(squeeze).collect()
    }

    fn sorted(&self, items: impl IntoIterator<Item: Display>) -> Vec<String> {
        let mut items = Vec::from_iter(items.into_iter().map(|it| it.to_string()));
        items.sort_by_cached_key(|it| (self.shell.with_labels(it), it.clone()));
        items
    }

    #[track_caller]
    fn compare(&self, problem: &str, expected: &[String], actual: &[String]) -> &Self {
        if expected == actual {
            return self;
        }

        let same = expected
            .iter()
            .zip(actual)
            .take_while(|(a, b)| a == b)
            .count();
        let start = if same < SHOWN_LINES { 0 } else { same };
        let values = [(expected, EXPECTED), (actual, ACTUAL)]
            .map(|(lines, heading)| excerpt(lines, start, heading).split_off(heading.len()));
        self.report(&self.with_status(problem), Some(values))
    }
}

pub(crate) fn squeeze(line: &str) -> String {
    Vec::from_iter(line.split_whitespace()).join(" ")
}

fn lines_of(text: &str) -> Vec<String> {
    text.split_terminator('\n').map(String::from).collect()
}

/// Shows a few lines from `start` on, aligned after a heading.
pub(crate) fn excerpt(lines: &[impl AsRef<str>], start: usize, heading: &str) -> String {
    let mut shown = Vec::from_iter((start > 0).then(|| format!("({start} matching lines)")));
    shown.extend(lines.iter().skip(start).take(SHOWN_LINES).map(|line| {
        let line = String::from_iter(line.as_ref().chars().take(SHOWN_COLUMNS));
        let remark = match line.chars().last() {
            None => "(empty line)",
            Some(' ') => "(ends with a space)",
            Some(_) => "",
        };
        line.replace('\0', r"\0")
            .replace('\n', r"\n")
            .replace('\r', r"\r")
            + remark
    }));
    match lines.len().saturating_sub(start + SHOWN_LINES) {
        0 if lines.is_empty() => shown.push("(nothing)".into()),
        0 => {}
        more => shown.push(format!("(and {more} more)")),
    }
    format!(
        "{heading}{}",
        shown.join(&format!("\n{}", " ".repeat(heading.len())))
    )
}
