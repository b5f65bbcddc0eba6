//! Makes the saves of a learner who works through a stage, and times what each one leads to.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use backlings_base::fs_util;
use backlings_base::logging::Milestone;
use backlings_course::{Exercise, File, Language};
use backlings_judge::{Sources, VerdictKind};
use backlings_progress::{OperationKind, Progress};
use backlings_study::PassedParts;
use backlings_workspace::projects::ProjectCode;

use crate::bench::fixture;
use crate::bench::harness::{COARSE, Harness, WatchedStage, poll};
use crate::bench::timeline::Timeline;
use crate::bench::watch::settle;

/// How long watch mode may take to record a verdict that it has reached.
const RECORDING_TIMEOUT: Duration = Duration::from_secs(60);
/// How long to wait for the builds that watch mode starts for the next stages.
const BUILD_AHEAD_TIMEOUT: Duration = Duration::from_secs(120);
/// The time between a result and the next save.
const PAUSE: Duration = Duration::from_secs(1);

/// The time from a save until something appears on the screen.
#[derive(Clone, Copy)]
pub(super) struct Wait {
    pub(super) total: Duration,
    /// How much of it the project's build took.
    pub(super) build: Duration,
}

impl Wait {
    /// Returns the wait for the earliest of these milestones.
    fn until(timeline: &Timeline, milestones: &[Milestone]) -> anyhow::Result<Self> {
        let total = timeline
            .earliest(milestones)
            .context("the run has no result")?;
        let build_start = timeline.earliest(&[Milestone::BuildStarted]);
        let build_end = timeline.earliest(&[Milestone::BuildEnded]);
        let (start, end) = build_start.zip(build_end).context("the run has no build")?;

        Ok(Self {
            total,
            build: end.saturating_sub(start),
        })
    }
}

/// The waits after a save that fails.
pub(super) struct FailingSave {
    /// Until a failure or the evidence of a wait.
    pub(super) first_failure: Wait,
    pub(super) verdict: Wait,
}

/// A stage that is open in watch mode.
pub(super) struct StageWalk<'a> {
    harness: &'a Harness<'a>,
    stage: &'a Exercise,
    language: Language,
    watched: WatchedStage,
    /// The reference's files as they were last written.
    reference: Vec<File>,
    saves: usize,
}

impl<'a> StageWalk<'a> {
    /// Starts from the previous stage's reference. Its failing run fills the caches, and precedes the
    /// first save as it does for a learner.
    pub(super) fn start(
        harness: &'a Harness<'a>,
        stage: &'a Exercise,
        language: Language,
    ) -> anyhow::Result<Self> {
        let course = harness.course;
        let mut store = harness.store()?;

        // Otherwise, watch mode would check or build another project during the measurement.
        store.update(|progress| {
            for other in course.exercises().iter().filter(|it| it.is_stage()) {
                progress.stop_waiting(&other.name);
                progress.set_skipped(&other.name, other.project() != stage.project());
            }
        })?;
        let project = ProjectCode::new(&harness.workspace, course, stage);
        project.reset_to_language(language, OperationKind::Join, &mut store)?;

        let watched = harness.watch(stage)?;
        // A stage's servers keep running, so they aren't background work that will end.
        if stage.needs().servers.is_empty() {
            settle(&watched.terminal, BUILD_AHEAD_TIMEOUT);
        }

        Ok(Self {
            harness,
            stage,
            language,
            watched,
            reference: course.reference_before(stage, language)?,
            saves: 0,
        })
    }

    pub(super) fn is_finished(&self) -> anyhow::Result<bool> {
        Ok(self.progress()?.has_passed_own_tests(&self.stage.name))
    }

    /// Returns the number of the first part that hasn't passed. A stage without parts counts as one.
    pub(super) fn current_part(&self) -> anyhow::Result<usize> {
        Ok(PassedParts::of(&self.progress()?, self.stage).count + 1)
    }

    /// Adds a statement that has no effect, so that the current part fails again.
    pub(super) fn save_failing_code(&mut self) -> anyhow::Result<FailingSave> {
        self.saves += 1;
        let (extension, statement) = harmless_statement(self.language, self.saves)?;
        let file = main_file(&self.reference, extension)?;
        let path = self.harness.code_dir(self.stage).join(file);

        let timeline = self.save(|| fixture::append(&path, &statement))?;
        self.confirm_failure()?;

        let first_failure = [Milestone::FailureShown, Milestone::Verdict];
        Ok(FailingSave {
            first_failure: Wait::until(&timeline, &first_failure)?,
            verdict: Wait::until(&timeline, &[Milestone::Verdict])?,
        })
    }

    /// Saves the reference's code for `part`, and returns the wait until the learner can go on. Unless
    /// that was the last part, the run goes on until the next one has failed.
    pub(super) fn save_passing_code(&mut self, part: usize) -> anyhow::Result<Wait> {
        let course = self.harness.course;
        let commits = course.reference_after_parts(self.stage, self.language)?;
        let finished = course.reference_after(self.stage, self.language)?;
        let files = commits.get(part - 1).unwrap_or(&finished);

        let dir = self.harness.code_dir(self.stage);
        let old_files = std::mem::replace(&mut self.reference, files.clone());
        let timeline = self.save(|| replace_files(&dir, &old_files, files))?;

        // The code may pass all of the remaining parts, which are recorded one by one.
        let has_passed_all = timeline.earliest(&[Milestone::OwnTestsPassed]).is_some();
        let is_last = has_passed_all || *files == finished;
        let is_recorded = || Ok(self.is_finished()? || (!is_last && self.current_part()? > part));
        let has_passed = poll(COARSE, RECORDING_TIMEOUT, is_recorded)?;
        ensure!(has_passed, "the reference doesn't pass part {part}");

        let mut milestones = vec![Milestone::PartPassShown, Milestone::PartPassed];
        milestones.extend(self.run_endings());
        Wait::until(&timeline, &milestones)
    }

    /// Quits without waiting for the stage's check.
    pub(super) fn quit(self) -> anyhow::Result<()> {
        self.watched.quit()
    }

    fn save(&mut self, save: impl FnOnce() -> std::io::Result<()>) -> anyhow::Result<Timeline> {
        std::thread::sleep(PAUSE);
        let endings = self.run_endings();
        self.watched.follow_save(endings, save)
    }

    /// Returns the milestones after which the learner has nothing left to wait for.
    fn run_endings(&self) -> &'static [Milestone] {
        // If the earlier stages' tests are the last part, they don't run in the background.
        if self.stage.parts.of_regression_tests().is_some() {
            &[Milestone::Verdict]
        } else {
            &[Milestone::Verdict, Milestone::OwnTestsPassed]
        }
    }

    /// Fails unless the tests have rejected the saved code. Any other result would come too early.
    fn confirm_failure(&self) -> anyhow::Result<()> {
        let store = self.harness.store()?;
        let hash = Sources::read(self.harness.workspace.root(), self.stage)?
            .hash
            .to_string();

        let mut verdict = None;
        poll(COARSE, RECORDING_TIMEOUT, || {
            store.history(|entry| {
                if entry.hash == hash && !entry.verdict.is_empty() {
                    verdict = Some(entry.verdict.to_string());
                }
            })?;
            Ok(verdict.is_some())
        })?;

        let verdict = verdict.context("a save that should fail wasn't recorded as an attempt")?;
        let unexpected = [VerdictKind::Passed, VerdictKind::CompileFailed];
        ensure!(
            unexpected.iter().all(|kind| kind.name() != verdict),
            "a save that should fail its tests has the verdict {verdict}"
        );
        Ok(())
    }

    fn progress(&self) -> anyhow::Result<Progress> {
        Ok(self.harness.store()?.progress().clone())
    }
}

/// Returns a language's file extension, and a statement that differs for each `number`. It is exported,
/// so that a compiler can't reuse the previous executable.
fn harmless_statement(language: Language, number: usize) -> anyhow::Result<(&'static str, String)> {
    Ok(match language {
        Language::Rust => ("rs", format!("pub const SAVED_{number}: u8 = 1;\n")),
        Language::Python => ("py", format!("SAVED_{number} = 1\n")),
        Language::Go => ("go", format!("var Saved{number} = 1\n")),
        Language::Other(_) | Language::Any => bail!("cannot edit code in {}", language.name()),
    })
}

/// Returns the name of the service's entry point. A Flask project only has `app`.
fn main_file<'f>(files: &'f [File], extension: &str) -> anyhow::Result<&'f str> {
    for stem in ["main", "app"] {
        let wanted = format!("{stem}.{extension}");
        let names = files.iter().map(|file| file.name.as_str());
        let matching = names.filter(|name| Path::new(name).ends_with(&wanted));
        if let Some(name) = matching.min_by_key(|name| name.len()) {
            return Ok(name);
        }
    }
    bail!("the reference has neither main.{extension} nor app.{extension}")
}

/// Turns the `old` revision in `dir` into the `new` one. Like an editor, it only writes what differs.
fn replace_files(dir: &Path, old: &[File], new: &[File]) -> std::io::Result<()> {
    for file in old {
        if new.iter().all(|it| it.name != file.name) {
            fs::remove_file(dir.join(&file.name))?;
        }
    }

    for file in new {
        let path = dir.join(&file.name);
        if fs::read(&path).ok().as_ref() != Some(&file.bytes) {
            fs_util::write(&path, &file.bytes)?;
        }
    }
    Ok(())
}
