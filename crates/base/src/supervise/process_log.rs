//! Writes the start and the end of each process to the diagnostic log. The environment and the
//! output are never logged, and whatever looks like a credential is removed from the arguments.

use std::borrow::Cow;
use std::error::Error as _;
use std::ffi::OsStr;
use std::fmt::{Debug, Display};
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use super::error::SuperviseError;
use super::job::Job;
use super::outcome::Outcome;
use crate::text::mentions_any;

const REDACTED: &str = "***";

/// The value of an option or a setting is secret if its name contains one of these.
const SECRET_WORDS: [&str; 8] = [
    "auth",
    "cookie",
    "credential",
    "key",
    "pass",
    "pwd",
    "secret",
    "token",
];

/// An argument can be a whole script, so only its start is logged.
const MAX_ARGUMENT_BYTES: usize = 300;

/// A process whose start has been logged. Its number connects its lines in the log.
pub(super) struct LoggedProcess {
    number: u64,
    started: Instant,
}

impl LoggedProcess {
    pub(super) fn job(job: &Job) -> Self {
        let args = job.args.iter().map(AsRef::as_ref);

        Self::new(job.program.as_os_str(), args, &job.dir)
    }

    pub(super) fn command(command: &Command) -> Self {
        let dir = command.get_current_dir().unwrap_or(Path::new("."));

        Self::new(command.get_program(), command.get_args(), dir)
    }

    fn new<'a>(program: &OsStr, args: impl Iterator<Item = &'a OsStr>, dir: &Path) -> Self {
        static NEXT_NUMBER: AtomicU64 = AtomicU64::new(1);

        let number = NEXT_NUMBER.fetch_add(1, Ordering::Relaxed);
        log::info!(
            "process {number}: starting `{}` in {}",
            command_line(program, args),
            dir.display()
        );

        Self {
            number,
            started: Instant::now(),
        }
    }

    /// Logs more about how the process runs, such as its sandbox.
    pub(super) fn detail(&self, detail: impl Debug) {
        log::debug!("process {}: {detail:?}", self.number);
    }

    /// Logs what became of the process, and how long that took.
    pub(super) fn result(self, result: impl Display) {
        let seconds = self.started.elapsed().as_secs_f64();
        log::info!("process {}: {result} after {seconds:.3} s", self.number);
    }

    pub(super) fn job_ended(self, result: &Result<Outcome, SuperviseError>) {
        match result {
            Ok(outcome) => self.result(format_args!(
                "{:?} (CPU time {:.3} s, {} processes left behind)",
                outcome.termination,
                outcome.cpu.as_secs_f64(),
                outcome.left_behind
            )),
            Err(error) => match error.source() {
                Some(source) => self.result(format_args!("failed ({error}: {source})")),
                None => self.result(format_args!("failed ({error})")),
            },
        }
    }
}

fn command_line<'a>(program: &OsStr, args: impl Iterator<Item = &'a OsStr>) -> String {
    let mut words = vec![program.to_string_lossy().into_owned()];
    let mut previous = Cow::default();

    for arg in args {
        let arg = arg.to_string_lossy();
        if is_secret_value(&previous, &arg) {
            words.push(REDACTED.into());
        } else {
            words.push(shorten(redact_script(&redact_setting(&redact_urls(&arg)))));
        }
        previous = arg;
    }

    words.join(" ")
}

/// Returns whether `word` is the value of a secret option or header, as in `--password WORD`,
/// `Authorization: WORD` or `-u NAME:WORD`.
fn is_secret_value(previous: &str, word: &str) -> bool {
    let previous = previous.trim_matches(['"', '\'']);
    if ["-u", "--user", "-U", "--proxy-user"].contains(&previous) {
        return word.contains(':');
    }

    let is_option = previous.starts_with('-') && !previous.contains('=');
    let is_header = previous.ends_with(':');
    (is_option || is_header) && is_secret(previous) || previous.ends_with("Bearer")
}

/// Ends an argument of several words at its first secret, because only a shell could tell where
/// that value ends.
fn redact_script(arg: &str) -> String {
    let words: Vec<&str> = arg.split_whitespace().collect();
    let mut pairs = words.windows(2);
    match pairs.position(|pair| is_secret_value(pair[0], pair[1])) {
        Some(index) => format!("{} {REDACTED}", words[..=index].join(" ")),
        None => arg.into(),
    }
}

/// Removes the user and the password from each URL.
fn redact_urls(arg: &str) -> String {
    let mut parts = arg.split("://");
    let mut redacted = parts.next().unwrap_or_default().to_string();

    for after_scheme in parts {
        match after_scheme.rsplit_once('@') {
            Some((_, host)) => redacted += &format!("://{REDACTED}@{host}"),
            None => redacted += &format!("://{after_scheme}"),
        }
    }

    redacted
}

/// Removes the value of a secret setting such as `password=...`, and of any environment variable
/// that is passed as `--env=NAME=...`.
fn redact_setting(arg: &str) -> String {
    for (at, _) in arg.match_indices('=') {
        let before = &arg[..at];
        let name = before
            .rsplit([' ', '=', '?', '&', '/'])
            .next()
            .unwrap_or_default();
        if is_secret(name) || before.starts_with("--env=") {
            return format!("{before}={REDACTED}");
        }
    }

    arg.into()
}

fn is_secret(name: &str) -> bool {
    mentions_any(name, &SECRET_WORDS)
}

fn shorten(mut arg: String) -> String {
    if arg.len() > MAX_ARGUMENT_BYTES {
        arg.truncate(arg.floor_char_boundary(MAX_ARGUMENT_BYTES));
        arg.push('…');
    }

    arg
}

#[cfg(test)]
mod tests {
    use super::*;

    fn logged(args: &[&str]) -> String {
        command_line("tool".as_ref(), args.iter().map(OsStr::new))
    }

    #[test]
    fn credentials_are_removed_from_arguments() {
        for (args, expected) in [
            (
                &["redis://me:p@ss@127.0.0.1:1/0"][..],
                "redis://***@127.0.0.1:1/0",
            ),
            (&["--url=a://u:p@h,b://t@h"], "--url=a://***@h,b://***@h"),
            (
                &["postgres://h/db?password=p"],
                "postgres://h/db?password=***",
            ),
            (&["-c", "db --password 'p q'"], "-c db --password ***"),
            (&["-H", "Authorization: Bearer t"], "-H Authorization: ***"),
            (&["curl -H 'X-Api-Key: k' h"], "curl -H 'X-Api-Key: ***"),
            (&["-u", "me:p", "-u", "main.py"], "-u *** -u main.py"),
            (&["curl -u me:p h"], "curl -u ***"),
            (&["MYSQL_PWD=p mysql"], "MYSQL_PWD=***"),
            (&["host=h password=p"], "host=h password=***"),
            (
                &["--requirepass", "p", "--port", "1"],
                "--requirepass *** --port 1",
            ),
            (
                &["--env=ANY=value", "-var=api_key=k"],
                "--env=ANY=*** -var=api_key=***",
            ),
        ] {
            assert_eq!(logged(args), format!("tool {expected}"));
        }
    }

    #[test]
    fn other_arguments_are_kept_up_to_a_length() {
        let args = [
            "--edition=2024",
            "token_bucket.rs",
            "-o",
            "http://127.0.0.1/a",
        ];
        assert_eq!(logged(&args), format!("tool {}", args.join(" ")));

        let long = logged(&[&"€".repeat(MAX_ARGUMENT_BYTES)]);
        assert!(long.ends_with("€…") && long.len() < 2 * MAX_ARGUMENT_BYTES);
    }
}
