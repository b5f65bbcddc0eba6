//! Benchmarks passing a stage with its reference, including the earlier stages' tests.
//!
//! One session of watch mode gives all three figures, because a late stage takes minutes.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::ensure;
use backlings_base::fs_util;
use backlings_course::Exercise;
use backlings_progress::Store;

use super::comparison::{self, Comparison};
use super::contender::Contender;
use super::harness::{WatchedStage, runnable};
use super::row::Row;
use super::stats::Samples;
use crate::command::{logged_output, stdout};

/// With this filter, `run` builds everything and tests nothing.
const NO_TEST: &str = "no_test_has_this_name";

/// The times of one run, from the start of watch mode.
struct Times {
    until_going_on: Duration,
    wall_clock: Duration,
    /// The CPU time of all processes, if the system reports it.
    cpu: Option<Duration>,
}

/// Builds what [`measure`] needs, in workspaces that are kept.
///
/// # Errors
/// Fails if a stage has no reference in that language.
pub fn prepare(
    comparison: &Comparison<'_>,
    stages: &[&Exercise],
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<()> {
    for stage in runnable(stages, on) {
        contenders_at(comparison, stage)?;
    }
    Ok(())
}

/// Passes each of the `stages` `runs` times with each binary.
///
/// # Errors
/// Fails if a reference doesn't pass.
pub fn measure(
    comparison: &Comparison<'_>,
    stages: &[&Exercise],
    runs: usize,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let mut rows = Vec::new();
    for stage in runnable(stages, on) {
        let mut times_by_binary: Vec<Vec<Times>> = Vec::new();
        for _ in 0..runs {
            // A stage that is already done is judged differently, so each run gets new workspaces.
            let contenders = contenders_at(comparison, stage)?;
            times_by_binary.resize_with(contenders.len(), Vec::new);

            for (contender, times) in contenders.iter().zip(&mut times_by_binary) {
                times.push(time_pass(contender, stage)?);
            }
        }
        rows.extend(stage_rows(stage, &times_by_binary));
    }
    Ok(rows)
}

fn stage_rows(stage: &Exercise, times_by_binary: &[Vec<Times>]) -> Vec<Row> {
    let mut rows = Vec::new();
    let mut add = |what: &str, pick: fn(&Times) -> Option<Duration>| {
        let mut samples: Vec<Samples> = Vec::new();
        for times in times_by_binary {
            let picked = times.iter().filter_map(pick);
            samples.push(picked.map(|time| time.as_secs_f64()).collect());
        }

        if samples[0].len() > 0 {
            let name = format!("{}, {what}", stage.name);
            rows.extend(comparison::rows(&name, "s", &samples));
        }
    };

    add("until you can go on", |times| Some(times.until_going_on));
    add("whole run", |times| Some(times.wall_clock));
    add("whole run's CPU time", |times| times.cpu);
    rows
}

/// Returns workspaces with the stage's reference, and with everything built that a learner who has come
/// this far would have built.
fn contenders_at(comparison: &Comparison<'_>, stage: &Exercise) -> anyhow::Result<Vec<Contender>> {
    let earlier_stages = comparison.course.regression_stages(stage);
    let contenders = comparison.contenders()?;

    for contender in &contenders {
        // Otherwise, watch mode would build the next exercises' dependencies during the measurement.
        let is_tested =
            |name: &str| name == stage.name || earlier_stages.iter().any(|it| it.name == name);
        let others = contender.exercises().filter(|name| !is_tested(name));
        stdout(contender.command(&["skip"]).args(others))?;

        let language = comparison.language.name();
        let mut take = contender.command(&["solution", &stage.name, "--take", "--spoil"]);
        stdout(take.args(["--language", language]))?;

        for earlier in &earlier_stages {
            if let Some(filter) = filter_for_previous_revision(earlier) {
                build(contender, stage, &format!("{}::{filter}", earlier.name))?;
            } else {
                build_once(contender, earlier)?;
            }
        }

        let filter = filter_for_previous_revision(stage).unwrap_or(NO_TEST);
        build(contender, stage, filter)?;
    }
    Ok(contenders)
}

/// Returns the filter with which `run` builds a stage's previous revision, if its tests need that.
fn filter_for_previous_revision(stage: &Exercise) -> Option<&str> {
    let tests = &stage.stage()?.tests;
    if !tests.previous_version {
        return None;
    }
    Some(tests.previous_version_tests.as_deref().unwrap_or(NO_TEST))
}

/// Builds a stage's tests, unless this binary has done so for an earlier benchmark.
fn build_once(contender: &Contender, stage: &Exercise) -> anyhow::Result<()> {
    let stamps = contender.workspace().cache_dir().join("bench");
    let stamp = stamps.join(&stage.name);
    let binary_time = fs_util::modified(contender.program());

    if fs_util::read_cache(&stamp) != binary_time {
        build(contender, stage, NO_TEST)?;
        fs_util::write_cache(&stamp, &binary_time);
    }
    Ok(())
}

/// Builds the project and what the tests that match `filter` need, by running those.
fn build(contender: &Contender, stage: &Exercise, filter: &str) -> anyhow::Result<()> {
    let output = logged_output(&mut contender.command(&["run", &stage.name, "--test", filter]))?;

    let printed = [output.stdout, output.stderr].concat();
    let printed = String::from_utf8_lossy(&printed);
    let is_built = output.status.success() || printed.contains(NO_TEST);
    ensure!(is_built, "cannot build {}: {printed}", stage.name);
    Ok(())
}

fn time_pass(contender: &Contender, stage: &Exercise) -> anyhow::Result<Times> {
    let workspace = contender.workspace();
    let cpu_before = cpu_time_of_children();
    let start = Instant::now();
    let mut watched = WatchedStage::spawn(contender.program(), &workspace, stage)?;

    let can_go_on = format!("Checking {} in the background", stage.name);
    let went_on_at = watched.time_text(&can_go_on)?;
    let wall_clock = start.elapsed();
    watched.quit()?;

    let (store, _) = Store::open(&workspace.state())?;
    ensure!(
        store.progress().is_done(&stage.name),
        "the reference for {} doesn't pass in {}",
        stage.name,
        workspace.root().display()
    );

    let cpu_times = cpu_before.zip(cpu_time_of_children());
    Ok(Times {
        until_going_on: went_on_at.map_or(wall_clock, |at| at - start),
        wall_clock,
        cpu: cpu_times.map(|(before, after)| after.saturating_sub(before)),
    })
}

/// Returns the CPU time of the descendants that have ended. It needs Linux's `/proc`.
fn cpu_time_of_children() -> Option<Duration> {
    const CLOCK_TICK: Duration = Duration::from_millis(10);

    let stat = fs::read_to_string("/proc/self/stat").ok()?;
    let (_, fields) = stat.rsplit_once(')')?;

    // These are `cutime` and `cstime`.
    let ticks = fields.split_whitespace().skip(13).take(2);
    ticks
        .map(|count| Some(CLOCK_TICK * count.parse().ok()?))
        .sum()
}
