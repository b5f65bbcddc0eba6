//! The harness for timing a project's stages: a workspace, and watch mode followed through its log.
//!
//! `project`, `parts` and `whole_run` only decide which code to save and which figures to report.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::ensure;
use backlings_base::logging::{self, LogError, Milestone};
use backlings_course::{Course, Exercise};
use backlings_judge::unavailable;
use backlings_progress::Store;
use backlings_workspace::Workspace;
use tempfile::{NamedTempFile, TempDir};

use super::fixture;
use super::timeline::Timeline;
use crate::pty::Terminal;

/// How long a result may take, including the first build of the dependencies.
const PATIENCE: Duration = Duration::from_secs(30 * 60);
/// The polling interval for a time in milliseconds.
const FINE: Duration = Duration::from_millis(5);
/// The polling interval for a time in seconds.
pub(super) const COARSE: Duration = Duration::from_millis(100);

/// Yields the stages that can run on this machine. Tells `on` that each is next, or why it is skipped.
pub(super) fn runnable<'a>(
    stages: &'a [&'a Exercise],
    on: &mut dyn FnMut(&str),
) -> impl Iterator<Item = &'a Exercise> {
    stages.iter().copied().filter(|stage| {
        if let Some(error) = unavailable(stage) {
            on(&format!("skipping {}: {}", stage.name, error.what));
            return false;
        }

        on(&stage.name);
        true
    })
}

/// Checks a condition at every `interval`, and returns whether it held within the `timeout`.
pub(super) fn poll(
    interval: Duration,
    timeout: Duration,
    mut condition: impl FnMut() -> anyhow::Result<bool>,
) -> anyhow::Result<bool> {
    let start = Instant::now();
    while !condition()? {
        if start.elapsed() >= timeout {
            return Ok(false);
        }
        std::thread::sleep(interval);
    }
    Ok(true)
}

/// A workspace in a temporary directory, which is deleted when this is dropped.
pub(super) struct Harness<'a> {
    pub(super) program: &'a Path,
    pub(super) course: &'a Course,
    pub(super) workspace: Workspace,
    _temp_dir: TempDir,
}

impl<'a> Harness<'a> {
    /// Creates a workspace in which everything but the stages is skipped. Otherwise, watch mode would
    /// build the next exercises' dependencies during a measurement.
    pub(super) fn new(program: &'a Path, course: &'a Course) -> anyhow::Result<Self> {
        let temp_dir = TempDir::with_prefix("backlings-bench-")?;
        let harness = Self {
            program,
            course,
            workspace: fixture::workspace(&temp_dir.path().join("workspace"), course)?,
            _temp_dir: temp_dir,
        };

        harness.store()?.update(|progress| {
            for exercise in course.exercises().iter().filter(|it| !it.is_stage()) {
                progress.set_skipped(&exercise.name, true);
            }
        })?;
        Ok(harness)
    }

    pub(super) fn store(&self) -> anyhow::Result<Store> {
        let (store, _) = Store::open(&self.workspace.state())?;
        Ok(store)
    }

    pub(super) fn code_dir(&self, stage: &Exercise) -> PathBuf {
        self.workspace.root().join(stage.code_dir())
    }

    /// Starts watch mode, and waits for its first verdict.
    pub(super) fn watch(&self, stage: &Exercise) -> anyhow::Result<WatchedStage> {
        let mut watched = WatchedStage::spawn(self.program, &self.workspace, stage)?;
        watched.wait_for_first_verdict(|_| {})?;
        Ok(watched)
    }
}

/// A watch mode process that stays on one stage.
pub(super) struct WatchedStage {
    pub(super) terminal: Terminal,
    stage: String,
    log: NamedTempFile,
}

impl WatchedStage {
    pub(super) fn spawn(
        program: &Path,
        workspace: &Workspace,
        stage: &Exercise,
    ) -> anyhow::Result<Self> {
        let log = NamedTempFile::new()?;
        let mut command = Command::new(program);
        command
            .args(["watch", &stage.name, "--no-advance"])
            .current_dir(workspace.root())
            .env(logging::VARIABLE, log.path());

        Ok(Self {
            terminal: Terminal::run(command)?,
            stage: stage.name.clone(),
            log,
        })
    }

    /// Waits for the first verdict, and returns when `text` appeared on the screen before it.
    pub(super) fn time_text(&mut self, text: &str) -> anyhow::Result<Option<Instant>> {
        let mut shown_at = None;
        self.wait_for_first_verdict(|terminal| {
            if shown_at.is_none() && terminal.has_shown(text) {
                shown_at = Some(Instant::now());
            }
        })?;
        Ok(shown_at)
    }

    /// Saves, and follows the run until it reaches one of the `endings`.
    pub(super) fn follow_save(
        &mut self,
        endings: &[Milestone],
        save: impl FnOnce() -> std::io::Result<()>,
    ) -> anyhow::Result<Timeline> {
        let mut timeline = Timeline::start(self.log.path())?;
        save()?;
        self.wait_until(FINE, |_| {
            timeline.update()?;
            Ok(timeline.earliest(endings).is_some())
        })?;
        Ok(timeline)
    }

    /// Quits, and waits for the process. Its CPU time and that of its servers only count after that.
    pub(super) fn quit(mut self) -> anyhow::Result<()> {
        let has_quit = poll(COARSE, PATIENCE, || {
            let is_running = self.terminal.is_running()?;
            if is_running {
                self.terminal.send("q").log_error("quitting watch mode");
            }
            Ok(!is_running)
        })?;
        ensure!(has_quit, "watch mode didn't quit");
        Ok(())
    }

    /// Waits until the first run has ended, and calls `meanwhile` before each pause.
    fn wait_for_first_verdict(
        &mut self,
        mut meanwhile: impl FnMut(&Terminal),
    ) -> anyhow::Result<()> {
        let log = self.log.path().to_owned();
        self.wait_until(COARSE, |terminal| {
            if Milestone::Verdict.count_in(&fs::read_to_string(&log)?) > 0 {
                return Ok(true);
            }
            meanwhile(terminal);
            Ok(false)
        })
    }

    fn wait_until(
        &mut self,
        interval: Duration,
        mut has_result: impl FnMut(&Terminal) -> anyhow::Result<bool>,
    ) -> anyhow::Result<()> {
        let failure = format!("watch mode didn't reach a result on {}", self.stage);
        let is_reached = poll(interval, PATIENCE, || {
            if has_result(&self.terminal)? {
                return Ok(true);
            }

            ensure!(self.terminal.is_running()?, "{failure}");
            Ok(false)
        })?;
        ensure!(is_reached, "{failure}");
        Ok(())
    }
}
