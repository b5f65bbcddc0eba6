//! Benchmarks startup time on a large course.

use std::path::Path;
use std::process::Command;

use backlings_course::Course;
use backlings_workspace::Workspace;

use super::fixture;
use super::plan::Plan;
use super::row::Row;
use super::stats::Samples;
use crate::command;

/// The target for drawing the first screen, in milliseconds.
#[cfg(unix)]
const SCREEN: f64 = 50.0;
/// The target for a read-only command, in milliseconds.
const COMMAND: f64 = 30.0;
/// The number of lines in the long history.
const HISTORY: usize = 100_000;
/// The target for checking one exercise that is unchanged since it passed, in milliseconds.
const UNCHANGED: f64 = 1.0;

/// Times watch mode's startup and the `list`, `progress` and `check` commands on the large course.
pub(super) fn measure(
    dir: &Path,
    program: &Path,
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let course_size = format!("{} exercises", plan.exercises);
    on(&course_size);
    let course = fixture::course(&dir.join("track"), plan.exercises)?;
    let workspace = fixture::workspace(&dir.join("workspace"), &course)?;

    let mut rows = Vec::new();
    for is_all_done in [false, true] {
        if is_all_done {
            fixture::all_done(&workspace, &course)?;
        }
        let state = if is_all_done { "all done" } else { "none done" };

        #[cfg(unix)]
        {
            let mut screen_times = Samples::default();
            for _ in 0..plan.samples {
                on(&format!("first screen, {state}"));
                screen_times.push_time(first_screen(program, workspace.root())?);
            }
            let what = format!("first screen of watch, {course_size}, {state}");
            rows.push(Row::samples(&what, "ms", &screen_times).at_most(SCREEN));
        }

        for command in ["list", "progress"] {
            on(&format!("{command}, {state}"));
            let time = commands(program, workspace.root(), command, plan.samples)?;
            let what = format!("{command}, {course_size}, {state}");
            rows.push(Row::samples(&what, "ms", &time).at_most(COMMAND));
        }
    }

    rows.extend(long_history(program, &workspace, &course, plan, on)?);

    on("check");
    let time = commands(program, workspace.root(), "check", plan.samples)?;
    let time_per_exercise = time.median() / plan.exercises as f64;
    rows.push(
        Row::number(
            &format!("check, each of {course_size}, unchanged"),
            "ms",
            time_per_exercise,
        )
        .labeled(format!("check, per unchanged exercise, {course_size}"))
        .at_most(UNCHANGED),
    );
    Ok(rows)
}

/// Measures `progress` with years of history, both on the first read and on later ones.
fn long_history(
    program: &Path,
    workspace: &Workspace,
    course: &Course,
    plan: &Plan,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    on("a long history");
    fixture::history(workspace, course, HISTORY)?;

    let what = format!(
        "progress, {} exercises, {HISTORY} lines of history",
        plan.exercises
    );
    let first_read = commands(program, workspace.root(), "progress", 1)?;
    let later_reads = commands(program, workspace.root(), "progress", plan.samples)?;
    Ok(vec![
        Row::samples(&format!("{what}, read first"), "ms", &first_read)
            .labeled(format!("{what}, first read")),
        Row::samples(&what, "ms", &later_reads).at_most(COMMAND),
    ])
}

fn commands(program: &Path, dir: &Path, command: &str, count: usize) -> anyhow::Result<Samples> {
    let mut samples = Samples::default();
    for _ in 0..count {
        let mut process = Command::new(program);
        process.arg(command).current_dir(dir);
        samples.push_time(command::time(&mut process)?);
    }
    Ok(samples)
}

/// Returns the time from process start until the exercise title is on screen.
#[cfg(unix)]
fn first_screen(program: &Path, dir: &Path) -> anyhow::Result<std::time::Duration> {
    let start = std::time::Instant::now();
    let terminal = crate::pty::Terminal::spawn(program, dir, &["watch", fixture::NAME])?;
    terminal.wait_for(&[&format!("The title of {}", fixture::NAME)])?;
    Ok(start.elapsed())
}
