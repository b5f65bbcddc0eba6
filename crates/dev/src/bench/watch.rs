//! Benchmarks watch mode: the time from a save until the verdict is on screen, and memory use.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use backlings_course::Course;
use backlings_judge::Toolchain;
use backlings_progress::Store;
use backlings_workspace::Workspace;

use super::baseline::Baseline;
use super::fixture;
use super::plan::Plan;
use super::row::Row;
use super::stats::{Samples, millis};
use crate::pty::Terminal;

/// The target for save-to-verdict time, as a multiple of running rustc and the tests directly.
const MAX_RATIO: f64 = 1.15;
/// The target for backlings' own overhead at p95, in milliseconds.
const MAX_OVERHEAD_MS: f64 = 8.0;
/// The target for resident memory, in MiB.
const MAX_MEMORY_MIB: f64 = 20.0;
/// The target for heap and stack memory, in MiB.
const MAX_ANONYMOUS_MIB: f64 = 8.0;
/// The target for verdict time after a flood of output, as a multiple of the time before it.
const AFTER_FLOOD: f64 = 1.25;
/// The two kinds of saves that are measured.
pub(super) const CASES: [&str; 2] = ["a test fails", "all tests pass"];
const PASSED: &str = "Passed:";
/// The text on screen when a run is killed for printing too much.
const FLOODED: &str = "Too much output";

/// A watch mode process running in a workspace.
struct WatchProcess {
    terminal: Terminal,
    workspace: Workspace,
    file: PathBuf,
    mark: u32,
}

/// Runs all watch mode benchmarks.
pub(super) fn measure(
    dir: &Path,
    program: &Path,
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let course = fixture::course(&dir.join("track"), 1)?;
    let workspace = fixture::workspace(&dir.join("workspace"), &course)?;
    let baseline = Baseline::new(&dir.join("bare"), &course, &Toolchain::find(dir)?)?;
    let mut process = WatchProcess::start(program, workspace, &course)?;

    let mut rows = verdicts(&mut process, &baseline, plan, on)?;
    rows.extend(floods(&mut process, plan, on)?);
    process.terminal.send("q")?;
    Ok(rows)
}

impl WatchProcess {
    fn start(program: &Path, workspace: Workspace, course: &Course) -> anyhow::Result<Self> {
        let file = workspace.root().join(course.exercises()[0].main_path());
        let terminal = Terminal::spawn(program, workspace.root(), &["watch", "--no-advance"])?;
        let process = Self {
            terminal,
            workspace,
            file,
            mark: 0,
        };
        process.terminal.wait_for(&[PASSED])?;
        process.settle();
        Ok(process)
    }

    fn settle(&self) {
        settle(&self.terminal, Duration::from_secs(5));
    }

    /// Saves a unique revision of the source file and returns the time until its verdict appears.
    fn verdict(
        &mut self,
        text: impl Fn(u32) -> String,
        shows: impl Fn(u32) -> String,
    ) -> anyhow::Result<Duration> {
        self.mark += 1;
        let text = text(self.mark);
        let shows = shows(self.mark);

        let time = time_save(&self.terminal, &self.file, &text, &[&shows, FLOODED])?;
        self.settle();
        Ok(time)
    }

    fn passing(&mut self) -> anyhow::Result<Duration> {
        self.verdict(|mark| fixture::source(mark, true), |_| PASSED.into())
    }

    fn failing(&mut self) -> anyhow::Result<Duration> {
        self.verdict(|mark| fixture::source(mark, false), fixture::mark)
    }

    /// Returns the compile time plus the test time of the last verdict, in milliseconds.
    fn last_judged(&self) -> anyhow::Result<f64> {
        let (store, _) = Store::open(&self.workspace.state())?;
        let mut last = 0;
        store.history(|entry| {
            if let (Some(compile), Some(run)) = (entry.compile_ms, entry.run_ms) {
                last = compile + run;
            }
        })?;
        Ok(last as f64)
    }
}

/// Alternates failing and passing saves, and compares each with the baseline on the same source.
fn verdicts(
    process: &mut WatchProcess,
    baseline: &Baseline,
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    // Each of the `CASES` has the times of watch mode and those of the baseline.
    let mut times_by_case = <[(Samples, Samples); 2]>::default();
    let mut overhead = Samples::default();

    // Warm up, so that one-time setup isn't measured.
    process.failing()?;
    process.passing()?;
    baseline.measure(&fixture::source(0, false))?;

    for sample in 0..plan.samples {
        on(&format!(
            "save to verdict, {} of {}",
            sample + 1,
            plan.samples
        ));
        for ((watch_times, baseline_times), should_pass) in
            times_by_case.iter_mut().zip([false, true])
        {
            let time = if should_pass {
                process.passing()?
            } else {
                process.failing()?
            };
            watch_times.push_time(time);
            // The history truncates both times to whole milliseconds, which loses 1 ms in total on
            // average.
            overhead.push(millis(time) - process.last_judged()? - 1.0);

            let same_source = fixture::source(process.mark, should_pass);
            baseline_times.push_time(baseline.measure(&same_source)?);
        }
    }

    let mut rows = Vec::new();
    for ((watch_times, baseline_times), name) in times_by_case.iter().zip(CASES) {
        let ratio = watch_times.median() / baseline_times.median();
        rows.extend([
            Row::samples(&format!("bare rustc and run, {name}"), "ms", baseline_times)
                .labeled(format!("rustc and tests alone, {name}")),
            Row::samples(&format!("save to verdict, {name}"), "ms", watch_times),
            Row::number(&format!("  of bare, {name}"), "x", ratio)
                .labeled(format!("  relative to rustc alone, {name}"))
                .at_most(MAX_RATIO),
        ]);
    }

    rows.push(
        Row::samples("our own share of save to verdict", "ms", &overhead)
            .labeled("backlings overhead per save")
            .p95_at_most(MAX_OVERHEAD_MS),
    );
    Ok(rows)
}

/// Measures how a flood of output affects memory use and later verdicts.
fn floods(
    process: &mut WatchProcess,
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    while process.mark < plan.verdicts {
        on("repeated verdicts");
        process.failing()?;
    }

    let mut rows = memory_rows(process, &format!("after {} verdicts", process.mark));

    let time_before = median_verdict_time(process, plan)?;

    let floods = [
        (
            "60,000 lines",
            "for line in 0..60_000 { println!(\"line {line} of very many\"); }",
        ),
        (
            "200 MB",
            "for _ in 0..200 { print!(\"{}\", \"x\".repeat(1_000_000)); }",
        ),
    ];
    for (name, statement) in floods {
        on(&format!("after {name}"));
        process.verdict(|mark| fixture::noisy(mark, statement), fixture::mark)?;
        rows.extend(memory_rows(process, &format!("after printing {name}")));

        let ratio = median_verdict_time(process, plan)? / time_before;
        rows.push(
            Row::number(
                &format!("  next verdicts after {name}, of before"),
                "x",
                ratio,
            )
            .labeled(format!("  verdict time after {name}, relative to before"))
            .at_most(AFTER_FLOOD),
        );
    }
    Ok(rows)
}

/// Returns the median time of a few failing saves, in milliseconds.
fn median_verdict_time(process: &mut WatchProcess, plan: &Plan) -> anyhow::Result<f64> {
    let mut times = Samples::default();
    for _ in 0..plan.samples.div_ceil(2) {
        times.push_time(process.failing()?);
    }
    Ok(times.median())
}

/// Returns watch mode's current memory use. `what` says when it was measured.
fn memory_rows(process: &WatchProcess, what: &str) -> Vec<Row> {
    let mut rows = Vec::new();
    if let Some(size) = process.terminal.memory() {
        rows.push(
            Row::number(&format!("memory of the watcher {what}"), "MiB", size)
                .labeled(format!("watch mode memory {what}"))
                .at_most(MAX_MEMORY_MIB),
        );
    }
    if let Some(size) = process.terminal.anonymous_memory() {
        rows.push(
            Row::number(&format!("  heap and stacks {what}"), "MiB", size)
                .at_most(MAX_ANONYMOUS_MIB),
        );
    }
    rows
}

/// Saves `text` to `file`, and returns the time until one of the `verdicts` is on screen.
pub(super) fn time_save(
    terminal: &Terminal,
    file: &Path,
    text: &str,
    verdicts: &[&str],
) -> anyhow::Result<Duration> {
    terminal.clear();

    let start = Instant::now();
    std::fs::write(file, text)?;
    terminal.wait_for(verdicts)?;
    Ok(start.elapsed())
}

/// Waits for the background work that follows a pass, which would skew the next measurement.
pub(super) fn settle(terminal: &Terminal, timeout: Duration) {
    const QUIET_PERIOD: Duration = Duration::from_millis(40);
    let end = Instant::now() + timeout;
    std::thread::sleep(QUIET_PERIOD);
    while Instant::now() < end && has_children(terminal.pid()) {
        std::thread::sleep(QUIET_PERIOD / 4);
    }
    std::thread::sleep(QUIET_PERIOD);
}

fn has_children(pid: u32) -> bool {
    let threads = backlings_base::fs_util::entries(format!("/proc/{pid}/task").as_ref());
    let mut lists = threads.iter().map(|thread| thread.join("children"));
    lists.any(|list| std::fs::read_to_string(list).is_ok_and(|it| !it.trim().is_empty()))
}
