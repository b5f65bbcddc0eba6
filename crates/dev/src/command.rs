//! Runs the short commands that authoring tools and benchmarks depend on.

use std::io::{Seek as _, Write as _};
use std::process::{Command, Output};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};

/// Runs a command that must succeed, and returns its standard output.
pub(crate) fn stdout(command: &mut Command) -> anyhow::Result<String> {
    let shown = command_line(command);
    let output = logged_output(command.env_remove("CLICOLOR_FORCE"));
    let output = output.with_context(|| format!("cannot run `{shown}`"))?;

    let out = String::from_utf8_lossy(&output.stdout);
    let err = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "`{shown}` failed: {out}{err}");
    Ok(out.into())
}

/// Runs a command that must succeed, and returns its wall-clock time.
pub(crate) fn time(command: &mut Command) -> anyhow::Result<Duration> {
    let start = Instant::now();
    stdout(command)?;
    Ok(start.elapsed())
}

/// Like [`Command::output`], but logs the command with its duration and result.
pub(crate) fn logged_output(command: &mut Command) -> std::io::Result<Output> {
    let start = Instant::now();
    let output = command.output();

    let shown = command_line(command);
    match &output {
        Ok(output) => log::debug!("ran `{shown}` in {:?}: {}", start.elapsed(), output.status),
        Err(error) => log::debug!("cannot run `{shown}`: {error}"),
    }
    output
}

pub(crate) fn command_line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let words: Vec<_> = words.map(|word| word.to_string_lossy()).collect();
    words.join(" ")
}

/// Like [`stdout`], with `input` on the command's standard input.
pub(crate) fn filter(command: &mut Command, input: &str) -> anyhow::Result<String> {
    let mut file = tempfile::tempfile()?;
    file.write_all(input.as_bytes())?;
    file.rewind()?;
    stdout(command.stdin(file))
}
