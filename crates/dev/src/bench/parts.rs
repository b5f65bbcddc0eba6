//! Benchmarks how soon watch mode announces that a stage's first part has passed, while the later parts
//! are still unwritten. It uses the reference's first commit for the stage, or else a partial solution.

use std::fs;
use std::io::Write;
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
use backlings_progress::{OperationKind, Store};
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::{Workspace, new_judge};

use super::row::Row;
use super::stage_workspace::{StageWorkspace, announce_stage};
use super::stats::Samples;
use super::watched_stage::WatchedStage;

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
    let setup = StageWorkspace::new(course)?;

    let mut rows = Vec::new();
    for stage in stages {
        let Some(code) = solution_of_first_part(course, stage)? else {
            continue;
        };
        let can_run = announce_stage(stage, on);
        if !can_run {
            continue;
        }

        let bench = PartBench {
            program,
            course,
            workspace: &setup.workspace,
            stage,
            runs,
        };
        bench.install(code)?;
        let test_times = bench.time_own_tests()?;
        let save_times = bench.time_saves()?;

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

struct PartBench<'a> {
    program: &'a Path,
    course: &'a Course,
    workspace: &'a Workspace,
    stage: &'a Exercise,
    runs: usize,
}

impl PartBench<'_> {
    /// Joins the project at the stage, and replaces its starting code with `code`.
    fn install(&self, code: Vec<File>) -> anyhow::Result<()> {
        let config = ProjectConfig::among(&code)?;
        let language = config.language.context("the reference names no language")?;
        let (mut store, _) = Store::open(&self.workspace.state())?;
        let project = ProjectCode::new(self.workspace, self.course, self.stage);
        project.reset_to_language(language, OperationKind::Join, &mut store)?;

        let dir = self.workspace.root().join(self.stage.code_dir());
        for file in self.sources()?.files {
            fs::remove_file(dir.join(file.name))?;
        }
        for file in code {
            fs_util::write(&dir.join(file.name), file.bytes)?;
        }
        Ok(())
    }

    /// Times the judge with only the first part's tests, after a run that fills the caches.
    fn time_own_tests(&self) -> anyhow::Result<Samples> {
        let mut later_tests = self.course.apparent_tests(self.stage)?;
        later_tests.retain(|test| self.stage.parts.of_test(test) != Some(1));
        let filter = TestFilter::Except(later_tests);
        let show_output = false;
        let plan = TestPlan::interactive(Some(filter), show_output);

        let supervisor = Supervisor::new(self.program);
        let judge = new_judge(self.workspace, self.course, supervisor).with_plan(plan);

        let mut times = Samples::default();
        for run in 0..=self.runs {
            let start = Instant::now();
            self.save()?;
            let sources = self.sources()?;
            let verdict =
                judge.judge(self.course, self.stage, &sources, &Cancel::new(), &mut drop)?;
            ensure!(
                verdict.passed(),
                "the solution of part 1 of {} doesn't pass it: {:?}",
                self.stage.name,
                verdict.kind
            );
            if run > 0 {
                times.push_time(start.elapsed());
            }
        }
        Ok(times)
    }

    fn time_saves(&self) -> anyhow::Result<Samples> {
        let mut watched = WatchedStage::start(self.program, self.workspace, self.stage)?;
        let (mut store, _) = Store::open(&self.workspace.state())?;

        let mut times = Samples::default();
        for _ in 0..self.runs {
            // A pass is only announced once, so each run has to forget it.
            std::thread::sleep(PROGRESS_POLL);
            store.update(|progress| progress.parts.clear())?;
            std::thread::sleep(PROGRESS_POLL);

            let verdicts = watched.count(Milestone::Verdict)?;
            times.push_time(watched.time(Milestone::PartPassed, || self.save())?);
            watched.wait_for(Milestone::Verdict, verdicts + 1)?;
        }

        watched.terminal.send("q")?;
        Ok(times)
    }

    /// Changes the project in a way that needs no build, because that takes equally long either way.
    fn save(&self) -> std::io::Result<()> {
        let dir = self.workspace.root().join(self.stage.code_dir());
        let mut file = fs::File::options().append(true).open(dir.join(CONFIG))?;
        file.write_all(b"# Saved again.\n")
    }

    fn sources(&self) -> anyhow::Result<Sources> {
        Ok(Sources::read(self.workspace.root(), self.stage)?)
    }
}
