//! Benchmarks how soon watch mode announces that a stage's first part has passed, while the later parts
//! are still unwritten. It uses the reference's first commit for the stage, or else a partial solution.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use backlings_base::fs_util;
use backlings_base::logging::Milestone;
use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::project::config::{CONFIG, ProjectConfig};
use backlings_course::{Course, Exercise, File};
use backlings_judge::markers::PARTIAL_SOLUTION;
use backlings_judge::{Sources, TestFilter, TestPlan};
use backlings_progress::OperationKind;
use backlings_workspace::new_judge;
use backlings_workspace::projects::ProjectCode;

use super::fixture;
use super::harness::{Harness, runnable};
use super::row::Row;
use super::stats::Samples;

/// The target for how much later than its own tests a part's pass appears, in milliseconds.
const MAX_DELAY_MS: f64 = 1000.0;
/// How long watch mode may take to notice that another process has changed the progress.
const PROGRESS_POLL: Duration = Duration::from_millis(1500);

/// Measures `runs` saves in each of `stages` that has a solution of its first part.
///
/// # Errors
/// Fails if no stage has one, or if it doesn't pass that part.
pub fn measure(
    program: &Path,
    course: &Course,
    stages: &[&Exercise],
    runs: usize,
    on: &mut dyn FnMut(&str),
) -> anyhow::Result<Vec<Row>> {
    let harness = Harness::new(program, course)?;

    let mut rows = Vec::new();
    for stage in runnable(stages, on) {
        let Some(code) = solution_of_first_part(course, stage)? else {
            continue;
        };

        install(&harness, stage, code)?;
        let test_times = time_own_tests(&harness, stage, runs)?;
        let save_times = time_saves(&harness, stage, runs)?;

        let name = &stage.name;
        let delay = save_times.median() - test_times.median();
        rows.extend([
            Row::samples(&format!("{name}, part 1's tests alone"), "ms", &test_times),
            Row::samples(&format!("{name}, save to part 1's pass"), "ms", &save_times),
            Row::number(&format!("{name}, later than its tests"), "ms", delay)
                .at_most(MAX_DELAY_MS),
        ]);
    }

    ensure!(
        !rows.is_empty(),
        "none of these stages can run here and has a commit for its first part, or the wrong answer \
         `{PARTIAL_SOLUTION}1`"
    );
    Ok(rows)
}

fn solution_of_first_part(course: &Course, stage: &Exercise) -> anyhow::Result<Option<Vec<File>>> {
    if let Some(project) = course.project_of(stage) {
        let revisions = course.reference_after_parts(stage, project.language_of(stage))?;
        if let [first, _, ..] = revisions.as_slice() {
            return Ok(Some(first.clone()));
        }
    }

    let answers = course.wrong_answers(stage)?;
    let first_part = format!("{PARTIAL_SOLUTION}1");
    let is_partial = |name: &str| name.split('.').next() == Some(first_part.as_str());
    let Some((name, answer)) = answers.into_iter().find(|(name, _)| is_partial(name)) else {
        return Ok(None);
    };

    let solution = course.solution(stage)?;
    let base = course.wrong_answer_base(stage, &name, &solution)?;
    Ok(Some(answer?.apply(&base)?))
}

/// Joins the project at the stage, and replaces its starting code with `code`.
fn install(harness: &Harness<'_>, stage: &Exercise, code: Vec<File>) -> anyhow::Result<()> {
    let config = ProjectConfig::among(&code)?;
    let language = config.language.context("the reference names no language")?;
    let project = ProjectCode::new(&harness.workspace, harness.course, stage);
    project.reset_to_language(language, OperationKind::Join, &mut harness.store()?)?;

    let dir = harness.code_dir(stage);
    for file in Sources::read(harness.workspace.root(), stage)?.files {
        fs::remove_file(dir.join(file.name))?;
    }
    for file in code {
        fs_util::write(&dir.join(file.name), file.bytes)?;
    }
    Ok(())
}

/// Times the judge with only the first part's tests, after a run that fills the caches.
fn time_own_tests(harness: &Harness<'_>, stage: &Exercise, runs: usize) -> anyhow::Result<Samples> {
    let course = harness.course;
    let mut later_tests = course.apparent_tests(stage)?;
    later_tests.retain(|test| stage.parts.of_test(test) != Some(1));
    let filter = TestFilter::Except(later_tests);
    let show_output = false;
    let plan = TestPlan::interactive(Some(filter), show_output);

    let supervisor = Supervisor::new(harness.program);
    let judge = new_judge(&harness.workspace, course, supervisor).with_plan(plan);

    let mut times = Samples::default();
    for run in 0..=runs {
        let start = Instant::now();
        save(harness, stage)?;
        let sources = Sources::read(harness.workspace.root(), stage)?;
        let verdict = judge.judge(course, stage, &sources, &Cancel::new(), &mut drop)?;
        ensure!(
            verdict.passed(),
            "the solution of part 1 of {} doesn't pass it: {:?}",
            stage.name,
            verdict.kind
        );
        if run > 0 {
            times.push_time(start.elapsed());
        }
    }
    Ok(times)
}

fn time_saves(harness: &Harness<'_>, stage: &Exercise, runs: usize) -> anyhow::Result<Samples> {
    let mut watched = harness.watch(stage)?;
    let mut store = harness.store()?;

    let mut times = Samples::default();
    for _ in 0..runs {
        // A pass is only announced once, so each run has to forget it.
        std::thread::sleep(PROGRESS_POLL);
        store.update(|progress| progress.parts.clear())?;
        std::thread::sleep(PROGRESS_POLL);

        let timeline = watched.follow_save(&[Milestone::Verdict], || save(harness, stage))?;
        let time = timeline.earliest(&[Milestone::PartPassShown, Milestone::PartPassed]);
        times.push_time(time.context("watch mode didn't announce the pass of part 1")?);
    }

    watched.quit()?;
    Ok(times)
}

/// Changes the project in a way that needs no build, because that takes equally long either way.
fn save(harness: &Harness<'_>, stage: &Exercise) -> std::io::Result<()> {
    let path = harness.code_dir(stage).join(CONFIG);
    fixture::append(&path, "# Saved again.\n")
}
