//! The options of the benchmarks that can compare two binaries.

use std::path::{Path, PathBuf};

use backlings_course::{Course, Language};
use backlings_dev::bench::Comparison;
use tempfile::TempDir;

#[derive(Debug, clap::Args)]
pub(super) struct ComparisonOptions {
    /// Language of the exercises or of the reference, which is Rust by default; a sample in Go is
    /// compared with `go test`
    #[arg(long, value_enum, requires = "subject", conflicts_with = "parts")]
    pub(super) language: Option<Language>,
    /// Time another backlings binary side by side, on exercises that both have
    #[arg(
        long,
        value_name = "BINARY",
        requires = "subject",
        conflicts_with = "parts"
    )]
    pub(super) against: Option<PathBuf>,
    /// Keep the workspaces in DIR, so that the next run reuses their dependencies
    #[arg(
        long,
        value_name = "DIR",
        requires = "subject",
        conflicts_with = "parts"
    )]
    pub(super) keep: Option<PathBuf>,
}

impl ComparisonOptions {
    /// Returns whether an option selects the whole runs of a project's stages.
    #[cfg(unix)]
    pub(super) fn asks_for_whole_runs(&self) -> bool {
        self.against.is_some() || self.keep.is_some()
    }

    /// Runs a benchmark in the directory to keep, or else in a temporary one.
    pub(super) fn run<T>(
        &self,
        program: &Path,
        course: &Course,
        benchmark: impl FnOnce(&Comparison<'_>) -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        let temp_dir = TempDir::with_prefix("backlings-bench-")?;
        benchmark(&Comparison {
            program,
            against: self.against.as_deref(),
            course,
            language: self.language.unwrap_or_default(),
            dir: self.keep.as_deref().unwrap_or(temp_dir.path()),
        })
    }
}
