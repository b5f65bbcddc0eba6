//! Compares backlings with rustlings, if it is installed, by measuring the time from save to
//! verdict in rustlings' watch mode on one of its own exercises.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;

use super::plan::Plan;
use super::row::Row;
use super::stats::Samples;
use super::watch::{CASES, time_save};
use crate::command;
use crate::pty::Terminal;

/// An exercise about the size of our fixture, with tests that fail until it is solved.
const EXERCISE: &str = "hashmaps3";
/// What rustlings prints when the tests fail, and when both the tests and clippy pass.
const FAILED: &str = "test result:";
const PASSED: &str = "Exercise done";
/// The last text that rustlings prints on its screen. Until it appears, rustlings may ignore a
/// save.
const READY: &str = ":quit";
/// Where the missing code goes, followed by the code itself.
const GAP: &str = "        // TODO:";
const FILLED: &str = r"
        let mut add = |name, scored, conceded| {
            let team = scores.entry(name).or_default();
            team.goals_scored += scored;
            team.goals_conceded += conceded;
        };
        add(team_1_name, team_1_score, team_2_score);
        add(team_2_name, team_2_score, team_1_score);
";
/// The target for our save-to-verdict time, as a fraction of rustlings' time, when all tests pass.
/// There is no target for a failing test, because rustlings is faster in that case and rustc alone
/// exceeds this fraction.
const MAX_FRACTION: f64 = 0.25;

/// Benchmarks rustlings and compares it with `our_rows`. Returns no rows if rustlings is not
/// installed.
pub(super) fn measure(
    dir: &Path,
    our_rows: &[Row],
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let Ok(program) = which::which("rustlings") else {
        return Ok(Vec::new());
    };
    let version = command::stdout(Command::new(&program).arg("--version"))?;
    let version = version.trim();

    std::fs::create_dir_all(dir)?;
    // `init` waits for Enter.
    command::filter(Command::new(&program).arg("init").current_dir(dir), "\n")?;
    let course = dir.join("rustlings");
    let file = find(&course.join("exercises"), EXERCISE)
        .with_context(|| format!("{version} has no exercise {EXERCISE}"))?;
    let text = std::fs::read_to_string(&file)?;

    // The rustlings state file has a warning line, the current exercise and the completed
    // exercises, separated by blank lines.
    let state = format!("DON'T EDIT THIS FILE!\n\n{EXERCISE}\n\n");
    std::fs::write(course.join(".rustlings-state.txt"), state)?;

    let mut terminal = Terminal::spawn(&program, &course, &[])?;
    terminal.wait_for(&[FAILED])?;
    terminal.wait_for(&[READY])?;

    let mut benchmark = SaveBenchmark {
        terminal: &terminal,
        file: &file,
        version,
        samples: plan.samples,
        on,
    };
    // The exercise fails as it is, and passes once its gap is filled.
    let failing_times = benchmark.time_saves(&text, FAILED)?;
    let (before, after) = text
        .split_once(GAP)
        .with_context(|| format!("{version} has unexpected code in {EXERCISE}"))?;
    let passing_times = benchmark.time_saves(&format!("{before}{FILLED}{GAP}{after}"), PASSED)?;

    terminal.send("q")?;

    let [failing_case, passing_case] = CASES;
    let name = |case: &str| format!("{version}, {EXERCISE}, {case}");
    Ok(vec![
        Row::samples(&name(failing_case), "ms", &failing_times),
        ratio_row(our_rows, &failing_times, failing_case),
        Row::samples(&name(passing_case), "ms", &passing_times),
        ratio_row(our_rows, &passing_times, passing_case).at_most(MAX_FRACTION),
    ])
}

/// rustlings' watch mode, with the file that it is watching.
struct SaveBenchmark<'a> {
    terminal: &'a Terminal,
    file: &'a Path,
    version: &'a str,
    samples: usize,
    on: &'a mut dyn FnMut(&str),
}

impl SaveBenchmark<'_> {
    /// Saves `text` repeatedly, and measures how long `verdict` takes to appear.
    fn time_saves(&mut self, text: &str, verdict: &str) -> anyhow::Result<Samples> {
        let mut times = Samples::default();
        for sample in 0..self.samples {
            (self.on)(&format!(
                "{}, {} of {}",
                self.version,
                sample + 1,
                self.samples
            ));

            let revision = format!("{text}\n// {sample}\n");
            times.push_time(time_save(self.terminal, self.file, &revision, &[verdict])?);
            self.terminal.wait_for(&[READY])?;
        }
        Ok(times)
    }
}

/// Returns our time for one case as a fraction of rustlings' time.
fn ratio_row(ours: &[Row], theirs: &Samples, case: &str) -> Row {
    let name = format!("save to verdict, {case}");
    let our_row = ours.iter().find(|row| row.name == name);
    let ratio = our_row.map_or(f64::NAN, |row| row.value) / theirs.median();

    Row::number(&format!("  ours of it, {case}"), "x", ratio)
        .labeled(format!("  backlings relative to rustlings, {case}"))
}

fn find(dir: &Path, name: &str) -> Option<PathBuf> {
    let entries = walkdir::WalkDir::new(dir).into_iter().flatten();
    let mut paths = entries.map(walkdir::DirEntry::into_path);
    paths.find(|path| path.ends_with(format!("{name}.rs")))
}
