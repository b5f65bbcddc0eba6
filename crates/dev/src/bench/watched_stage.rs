//! Runs watch mode on a stage, and follows it through its log.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::ensure;
use backlings_base::logging::{self, Milestone};
use backlings_course::Exercise;
use backlings_workspace::Workspace;
use tempfile::NamedTempFile;

use crate::pty::Terminal;

/// How long a result may take, including the first build of the dependencies.
pub(super) const PATIENCE: Duration = Duration::from_secs(30 * 60);

pub(super) struct WatchedStage {
    pub(super) terminal: Terminal,
    log: NamedTempFile,
}

impl WatchedStage {
    /// Starts watch mode, and waits for its first verdict.
    pub(super) fn start(
        program: &Path,
        workspace: &Workspace,
        stage: &Exercise,
    ) -> anyhow::Result<Self> {
        let watched = Self::spawn(program, workspace, stage)?;
        watched.wait_for(Milestone::Verdict, 1)?;
        Ok(watched)
    }

    pub(super) fn spawn(
        program: &Path,
        workspace: &Workspace,
        stage: &Exercise,
    ) -> anyhow::Result<Self> {
        let log = NamedTempFile::new()?;
        let mut command = std::process::Command::new(program);
        command
            .args(["watch", &stage.name, "--no-advance"])
            .current_dir(workspace.root())
            .env(logging::VARIABLE, log.path());

        let terminal = Terminal::run(command)?;
        Ok(Self { terminal, log })
    }

    /// Makes a change, and returns the time until watch mode next reaches `milestone`.
    pub(super) fn time(
        &self,
        milestone: Milestone,
        change: impl FnOnce() -> std::io::Result<()>,
    ) -> anyhow::Result<Duration> {
        let earlier = self.count(milestone)?;
        let start = Instant::now();
        change()?;

        self.wait_for(milestone, earlier + 1)?;
        Ok(start.elapsed())
    }

    pub(super) fn count(&self, milestone: Milestone) -> anyhow::Result<usize> {
        Ok(milestone.count_in(&fs::read_to_string(self.log.path())?))
    }

    /// Waits until watch mode has reached `milestone` this many times in all.
    pub(super) fn wait_for(&self, milestone: Milestone, times: usize) -> anyhow::Result<()> {
        let start = Instant::now();
        while self.count(milestone)? < times {
            ensure!(
                start.elapsed() < PATIENCE,
                "watch mode didn't reach {milestone:?}"
            );
            std::thread::sleep(Duration::from_millis(5));
        }
        Ok(())
    }
}
