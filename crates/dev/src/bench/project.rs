//! Benchmarks the stages of a project in watch mode, against a plain `cargo build` of the same edit.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use backlings_base::fs_util;
use backlings_base::logging::{LogError, Milestone};
use backlings_course::{Course, Exercise};
use backlings_judge::{Toolchain, unavailable};
use backlings_progress::Store;
use backlings_workspace::Workspace;

use super::row::Row;
use super::stats::{Samples, millis};
use super::watch::settle;
use super::watched_stage::{PATIENCE, WatchedStage};
use crate::command::stdout;

/// The target for how much later than a plain build the median stage's result appears, in
/// milliseconds.
const MAX_DELAY_MS: f64 = 750.0;
/// The same target for the stages that have servers.
const MAX_DELAY_WITH_SERVERS_MS: f64 = 3000.0;
/// The file to edit.
const MAIN: &str = "src/main.rs";

/// The times of one stage's saves, in milliseconds.
#[derive(Default)]
struct Times {
    cargo: Samples,
    stage: Samples,
    regressions: Samples,
}

/// Measures `runs` saves in each of `stages`, with the reference solution.
///
/// # Errors
/// Fails if the reference isn't a cargo project or doesn't pass.
pub fn measure(
    program: &Path,
    course: &Course,
    stages: &[&Exercise],
    runs: usize,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let temp_dir = tempfile::TempDir::with_prefix("backlings-bench-")?;
    let workspace = super::fixture::stage_workspace(&temp_dir.path().join("workspace"), course)?;
    let (mut store, _) = Store::open(&workspace.state())?;

    let mut measured = Vec::new();
    for stage in stages {
        if let Some(error) = unavailable(stage) {
            on(&format!("skipping {}: {}", stage.name, error.what));
            continue;
        }
        on(&stage.name);

        let project = workspace.project(course, stage);
        let language = project.reference_language(store.progress());
        project.take_reference(language, &mut store)?;

        let plain = temp_dir.path().join("plain");
        if plain.join("src").exists() {
            fs::remove_dir_all(plain.join("src")).log_error("removing the previous stage's code");
        }
        for file in course.solution(stage)? {
            fs_util::write(&plain.join(&file.name), file.bytes)?;
        }
        let times = time_saves(program, course, &workspace, stage, &plain, runs)?;
        measured.push((*stage, times));
    }

    let (alone, with_servers): (Vec<_>, Vec<_>) = measured
        .into_iter()
        .partition(|(stage, _)| stage.needs().servers.is_empty());
    let mut rows = summary(&alone, "", MAX_DELAY_MS);
    rows.extend(summary(
        &with_servers,
        ", with servers",
        MAX_DELAY_WITH_SERVERS_MS,
    ));
    Ok(rows)
}

/// Returns a row for each stage, followed by the rows for all of them, whose names end in `suffix`.
fn summary(stages: &[(&Exercise, Times)], suffix: &str, max_delay: f64) -> Vec<Row> {
    if stages.is_empty() {
        return Vec::new();
    }

    let mut rows = Vec::new();
    let mut all = Times::default();
    let mut delay = Samples::default();
    for (stage, times) in stages {
        let later = times.stage.median() - times.cargo.median();
        let name = format!("{}, later than cargo build", stage.name);
        rows.push(Row::number(&name, "ms", later));
        delay.push(later);
        all.cargo.push(times.cargo.median());
        all.stage.push(times.stage.median());
        all.regressions.push(times.regressions.median());
    }

    let row = |name: &str, samples| Row::samples(&format!("{name}{suffix}"), "ms", samples);
    rows.extend([
        row("cargo build alone", &all.cargo),
        row("save to the stage's result", &all.stage),
        row("  later than cargo build", &delay).at_most(max_delay),
        row("save to the regression tests' result", &all.regressions),
    ]);
    rows
}

/// Makes the same edits in the workspace's project and in its copy at `plain`, in turns.
fn time_saves(
    program: &Path,
    course: &Course,
    workspace: &Workspace,
    stage: &Exercise,
    plain: &Path,
    runs: usize,
) -> anyhow::Result<Times> {
    let source = fs::read_to_string(plain.join(MAIN))
        .with_context(|| format!("the reference for {} has no {MAIN}", stage.name))?;

    let toolchain = Toolchain::find(plain)?;
    let mut cargo = toolchain.cargo_command();
    cargo.arg("build").current_dir(plain);
    cargo.env("CARGO_TARGET_DIR", plain.join("target"));

    let own = workspace.root().join(stage.code_dir()).join(MAIN);
    let edit = |statement: &str| {
        edited(&source, statement).with_context(|| format!("{MAIN} has no `fn main`"))
    };
    let mut plain_build = |edited: &str| {
        fs::write(plain.join(MAIN), edited)?;
        let start = Instant::now();
        stdout(&mut cargo).map(|_| start.elapsed())
    };

    // A revision that fails at startup fills the caches without running the regression tests.
    let warm_up = edit("assert_eq!(std::env::args().count(), 0);")?;
    plain_build(&warm_up)?;
    fs::write(&own, warm_up)?;
    let (store, _) = Store::open(&workspace.state())?;
    let mut watched = WatchedStage::start(program, workspace, stage)?;

    let mut times = Times::default();
    for run in 0..runs {
        let edited = edit(&format!("let _edit = {run};"))?;
        // A stage's servers keep running, so they aren't background work that will end.
        let patience = if stage.needs().servers.is_empty() {
            PATIENCE
        } else {
            Duration::from_secs(2)
        };
        settle(&watched.terminal, patience);
        times.cargo.push_time(plain_build(&edited)?);

        let known = attempts(&store)?.len();
        let own_result = if course.earlier_stages(stage).is_empty() {
            Milestone::Verdict
        } else {
            Milestone::OwnTestsPassed
        };

        let start = Instant::now();
        let stage_time = millis(watched.time(own_result, || fs::write(&own, edited))?);
        let build_time = wait_for_attempt(&store, known)?
            .with_context(|| format!("the reference for {} doesn't pass", stage.name))?;
        times.regressions.push_time(start.elapsed());
        ensure!(
            stage_time >= build_time as f64,
            "the result of {} appeared before its build had finished",
            stage.name
        );
        times.stage.push(stage_time);
    }

    watched.terminal.send("q")?;
    Ok(times)
}

/// Returns the build time of each recorded attempt in milliseconds, or `None` if it failed.
fn attempts(store: &Store) -> anyhow::Result<Vec<Option<u64>>> {
    let mut attempts = Vec::new();
    store.history(|entry| {
        if let Some(build_time) = entry.compile_ms {
            attempts.push(entry.passed().then_some(build_time));
        }
    })?;
    Ok(attempts)
}

/// Waits for the attempt after the `known` ones, and returns it.
fn wait_for_attempt(store: &Store, known: usize) -> anyhow::Result<Option<u64>> {
    let start = Instant::now();
    loop {
        if let Some(attempt) = attempts(store)?.get(known) {
            return Ok(*attempt);
        }
        ensure!(start.elapsed() < PATIENCE, "watch mode recorded no result");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// Adds a statement at the start of `main`.
fn edited(source: &str, statement: &str) -> Option<String> {
    let main = source.find("fn main(")?;
    let (before, after) = source.split_at(main + source[main..].find('{')? + 1);
    Some(format!("{before} {statement}{after}"))
}
