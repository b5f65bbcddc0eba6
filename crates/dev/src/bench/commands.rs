//! Benchmarks the everyday commands on a real course: in a new workspace, and with years of history.

use std::fmt::Write as _;
use std::fs;
use std::time::Duration;

use anyhow::Context as _;
use jiff::Timestamp;
use serde_json::Value;

use super::comparison::{self, Comparison};
use super::contender::Contender;
use super::fixture;
use super::row::Row;
use super::stats::Samples;
use crate::command::{self, stdout};

const HISTORY_MB: usize = 50;
/// The time between two lines of that history.
const SAVE_INTERVAL: Duration = Duration::from_secs(120);
/// No line of it is shorter than this.
const MIN_LINE_BYTES: usize = 150;
const SAVES_PER_PASS: usize = 100;
/// How many exercises those lines are about.
const PRACTICED_EXERCISES: usize = 200;
/// A release that reads the whole history takes seconds, so there are fewer samples with it.
const RUNS_WITH_HISTORY: usize = 3;

/// Times each command `runs` times, passing its name to `on`.
///
/// # Errors
/// Fails if a command does, or if the course has fewer than two self-contained exercises.
pub fn measure(
    comparison: &Comparison<'_>,
    runs: usize,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    on("creating workspaces");
    let contenders = comparison.contenders()?;

    let exercises = comparison.course.exercises().iter();
    let names: Vec<&str> = exercises
        .filter(|exercise| exercise.is_self_contained())
        .map(|exercise| exercise.name.as_str())
        .filter(|name| contenders.iter().all(|contender| contender.has(name)))
        .take(PRACTICED_EXERCISES + 1)
        .collect();
    let (&exercise, practiced) = names
        .split_first()
        .filter(|(_, others)| !others.is_empty())
        .context("this benchmark needs two exercises without a project or a server")?;

    let mut bench = CommandBench {
        contenders: &contenders,
        rows: Vec::new(),
        on,
    };
    for command in ["--version", "list", "progress"] {
        let name = format!("{command}, new workspace");
        bench.measure(&name, runs, &|contender| time(contender, &[command]))?;
    }

    for contender in &contenders {
        reset_an_edit(contender, exercise)?;
        append_history(contender, practiced)?;
    }

    let name = |command| format!("{command}, {HISTORY_MB} MB of history");
    let progress = |contender: &Contender| time(contender, &["progress"]);
    bench.measure(&name("first progress"), 1, &progress)?;
    bench.measure(&name("progress"), runs, &progress)?;
    bench.measure(&name("restore --list"), RUNS_WITH_HISTORY, &|contender| {
        time(contender, &["restore", exercise, "--list"])
    })?;
    bench.measure(&name("undo"), RUNS_WITH_HISTORY, &|contender| {
        reset_an_edit(contender, exercise)?;
        time(contender, &["undo"])
    })?;
    Ok(bench.rows)
}

struct CommandBench<'a> {
    contenders: &'a [Contender],
    rows: Vec<Row>,
    on: &'a mut dyn FnMut(&str),
}

impl CommandBench<'_> {
    /// Takes samples from the binaries in turns, and adds their rows.
    fn measure(
        &mut self,
        name: &str,
        runs: usize,
        sample: &dyn Fn(&Contender) -> anyhow::Result<Duration>,
    ) -> anyhow::Result<()> {
        (self.on)(name);

        let mut samples = vec![Samples::default(); self.contenders.len()];
        for _ in 0..runs {
            for (contender, times) in self.contenders.iter().zip(&mut samples) {
                times.push_time(sample(contender)?);
            }
        }

        self.rows.extend(comparison::rows(name, "ms", &samples));
        Ok(())
    }
}

fn time(contender: &Contender, args: &[&str]) -> anyhow::Result<Duration> {
    command::time(&mut contender.command(args))
}

/// Leaves a snapshot to list, and an operation to undo.
fn reset_an_edit(contender: &Contender, exercise: &str) -> anyhow::Result<()> {
    // This installs the exercise if it isn't on the roadmap.
    stdout(&mut contender.command(&["show", exercise]))?;
    fs::write(contender.main_file(exercise), "An edit.\n")?;
    stdout(&mut contender.command(&["reset", exercise]))?;
    Ok(())
}

/// Appends the verdicts of a learner whose editor saves automatically, linked as the store links them.
fn append_history(contender: &Contender, exercises: &[&str]) -> anyhow::Result<()> {
    const BYTES: usize = HISTORY_MB * 1_000_000;

    let path = contender.workspace().state().join("history.jsonl");
    let mut head = last_id(&fs::read_to_string(&path)?).unwrap_or_default();
    let mut at = Timestamp::now() - SAVE_INTERVAL * u32::try_from(BYTES / MIN_LINE_BYTES)?;

    let mut text = String::new();
    let mut save: usize = 0;
    while text.len() < BYTES {
        let exercise = exercises[save / SAVES_PER_PASS % exercises.len()];
        save += 1;
        at += SAVE_INTERVAL;

        let is_pass = save.is_multiple_of(SAVES_PER_PASS);
        let verdict = if is_pass { "passed" } else { "tests_failed" };
        write!(
            text,
            r#"{{"at":"{at}","exercise":"{exercise}","verdict":"{verdict}","#
        )?;
        write!(
            text,
            r#""compile_ms":133,"run_ms":12,"hash":"{save:032x}","after":"{head}""#
        )?;
        if is_pass {
            head = format!("{save:012x}");
            write!(text, r#","id":"{head}""#)?;
        }
        text += "}\n";
    }

    Ok(fixture::append(&path, &text)?)
}

fn last_id(history: &str) -> Option<String> {
    history.lines().rev().find_map(|line| {
        let record: Value = serde_json::from_str(line).ok()?;
        Some(record["id"].as_str()?.to_string())
    })
}
