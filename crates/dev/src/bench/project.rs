//! Benchmarks the stages of a project in watch mode, against a plain `cargo build` of the same edit.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use backlings_base::fs_util;
use backlings_base::logging::{LogError, Milestone};
use backlings_course::{Course, Exercise};
use backlings_judge::Toolchain;
use backlings_progress::Store;
use backlings_workspace::projects::ProjectCode;

use super::harness::{FINE, Harness, PATIENCE, poll, runnable};
use super::row::Row;
use super::stats::{Samples, millis};
use super::watch::settle;
use crate::command;

/// The target for how much later than a plain build the median stage's result appears, in
/// milliseconds.
const MAX_DELAY_MS: f64 = 750.0;
/// The same target for the stages that have servers.
const MAX_DELAY_WITH_SERVERS_MS: f64 = 3000.0;
/// How long watch mode may take to record a verdict that it has reached.
const RECORDING_TIMEOUT: Duration = Duration::from_secs(60);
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
    let harness = Harness::new(program, course)?;
    let mut store = harness.store()?;

    let mut stage_times = Vec::new();
    for stage in runnable(stages, on) {
        let project = ProjectCode::new(&harness.workspace, course, stage);
        let language = project.reference_language(store.progress());
        project.take_reference(language, &mut store)?;

        stage_times.push((stage, time_saves(&harness, stage, runs)?));
    }

    let (without_servers, with_servers): (Vec<_>, Vec<_>) = stage_times
        .into_iter()
        .partition(|(stage, _)| stage.needs().servers.is_empty());
    let mut rows = summary(&without_servers, "", MAX_DELAY_MS);
    rows.extend(summary(
        &with_servers,
        ", with servers",
        MAX_DELAY_WITH_SERVERS_MS,
    ));
    Ok(rows)
}

/// Writes a stage's reference to `dir`, replacing the previous stage's code but not its build cache.
fn write_plain_copy(course: &Course, stage: &Exercise, dir: &Path) -> anyhow::Result<()> {
    let source_dir = dir.join("src");
    if source_dir.exists() {
        fs::remove_dir_all(source_dir).log_error("removing the previous stage's code");
    }

    for file in course.solution(stage)? {
        fs_util::write(&dir.join(&file.name), file.bytes)?;
    }
    Ok(())
}

/// Returns a row for each stage, followed by the rows for all of them, whose names end in `suffix`.
fn summary(stages: &[(&Exercise, Times)], suffix: &str, max_delay: f64) -> Vec<Row> {
    if stages.is_empty() {
        return Vec::new();
    }

    let mut rows = Vec::new();
    let mut medians = Times::default();
    let mut delays = Samples::default();
    for (stage, times) in stages {
        let delay = times.stage.median() - times.cargo.median();
        let name = format!("{}, later than cargo build", stage.name);
        rows.push(Row::number(&name, "ms", delay));
        delays.push(delay);
        medians.cargo.push(times.cargo.median());
        medians.stage.push(times.stage.median());
        medians.regressions.push(times.regressions.median());
    }

    let row = |name: &str, samples| Row::samples(&format!("{name}{suffix}"), "ms", samples);
    rows.extend([
        row("cargo build alone", &medians.cargo),
        row("save to the stage's result", &medians.stage),
        row("  later than cargo build", &delays).at_most(max_delay),
        row("save to the regression tests' result", &medians.regressions),
    ]);
    rows
}

/// Makes the same edits in the workspace's project and in a plain copy of it, in turns.
fn time_saves(harness: &Harness<'_>, stage: &Exercise, runs: usize) -> anyhow::Result<Times> {
    let plain_dir = &harness.temp_dir.path().join("plain");
    write_plain_copy(harness.course, stage, plain_dir)?;
    let source = fs::read_to_string(plain_dir.join(MAIN))
        .with_context(|| format!("the reference for {} has no {MAIN}", stage.name))?;

    let toolchain = Toolchain::find(plain_dir)?;
    let mut cargo = toolchain.cargo_command();
    cargo.arg("build").current_dir(plain_dir);
    cargo.env("CARGO_TARGET_DIR", plain_dir.join("target"));

    let workspace_main = harness.code_dir(stage).join(MAIN);
    let edit = |statement: &str| {
        edited(&source, statement).with_context(|| format!("{MAIN} has no `fn main`"))
    };
    let mut time_plain_build = |code: &str| {
        fs::write(plain_dir.join(MAIN), code)?;
        command::time(&mut cargo)
    };

    // A revision that fails at startup fills the caches without running the regression tests.
    let warm_up = edit("assert_eq!(std::env::args().count(), 0);")?;
    time_plain_build(&warm_up)?;
    fs::write(&workspace_main, warm_up)?;
    let store = harness.store()?;
    let mut watched = harness.watch(stage)?;

    // A stage's servers keep running, so they aren't background work that will end.
    let settle_timeout = if stage.needs().servers.is_empty() {
        PATIENCE
    } else {
        Duration::from_secs(2)
    };
    // A first stage has no regression tests, so its own tests give the verdict.
    let milestone = if harness.course.earlier_stages(stage).is_empty() {
        Milestone::Verdict
    } else {
        Milestone::OwnTestsPassed
    };

    let mut times = Times::default();
    for run in 0..runs {
        let revision = edit(&format!("let _edit = {run};"))?;

        settle(&watched.terminal, settle_timeout);
        times.cargo.push_time(time_plain_build(&revision)?);

        let earlier_passes = passes(&store)?.len();
        let start = Instant::now();
        let save = || fs::write(&workspace_main, revision);
        let stage_time = millis(watched.time_save(milestone, save)?);

        let is_recorded = || Ok(passes(&store)?.len() > earlier_passes);
        let has_passed = poll(FINE, RECORDING_TIMEOUT, is_recorded)?;
        ensure!(has_passed, "the reference for {} doesn't pass", stage.name);
        times.regressions.push_time(start.elapsed());

        let build_time = passes(&store)?[earlier_passes];
        ensure!(
            stage_time >= build_time as f64,
            "the result of {} appeared before its build had finished",
            stage.name
        );
        times.stage.push(stage_time);
    }

    watched.quit()?;
    Ok(times)
}

/// Returns the build time of each recorded pass, in milliseconds. A part's pass doesn't count.
fn passes(store: &Store) -> anyhow::Result<Vec<u64>> {
    let mut build_times = Vec::new();
    store.history(|entry| {
        if entry.passed() {
            build_times.extend(entry.compile_ms);
        }
    })?;
    Ok(build_times)
}

/// Adds a statement at the start of `main`.
fn edited(source: &str, statement: &str) -> Option<String> {
    let main = source.find("fn main(")?;
    let (before, after) = source.split_at(main + source[main..].find('{')? + 1);
    Some(format!("{before} {statement}{after}"))
}
