//! The benchmark baseline: rustc and the test binary, run directly without backlings.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use backlings_base::fs_util;
use backlings_course::Course;
use backlings_judge::Toolchain;

use super::fixture::NAME;
use crate::command::stdout;

/// Compiles and runs the benchmark exercise with the same flags as the judge.
pub(super) struct Baseline {
    rustc: PathBuf,
    dir: PathBuf,
    file: PathBuf,
    allow: Vec<String>,
}

impl Baseline {
    pub(super) fn new(dir: &Path, course: &Course, toolchain: &Toolchain) -> anyhow::Result<Self> {
        let exercise = course
            .exercise(NAME)
            .context("the benchmark course is missing its exercise")?;
        for file in course.original_files(exercise)? {
            fs_util::write(&dir.join(&file.name), &file.bytes)?;
        }

        Ok(Self {
            rustc: toolchain.rustc.clone(),
            dir: dir.into(),
            file: dir.join(format!("{NAME}.rs")),
            allow: course.allowed_lints().to_vec(),
        })
    }

    /// Saves `text` and returns how long it takes for the tests to finish.
    pub(super) fn measure(&self, text: &str) -> anyhow::Result<Duration> {
        let start = Instant::now();
        std::fs::write(&self.file, text)?;

        let mut rustc = Command::new(&self.rustc);
        rustc
            .args(["--crate-name", NAME, "--edition=2024", "--test"])
            .args(["--error-format=json", "--json=diagnostic-rendered-ansi"])
            .args([
                "-C",
                "debuginfo=0",
                "-C",
                "codegen-units=256",
                "-C",
                &format!("strip={}", backlings_judge::STRIP),
            ]);
        if cfg!(target_os = "linux") {
            rustc.args(["-C", "link-arg=-Wl,-O0"]);
        }
        for lint in &self.allow {
            rustc.args(["-A", lint]);
        }

        let binary = self.dir.join("bin");
        let mut incremental = std::ffi::OsString::from("incremental=");
        incremental.push(self.dir.join("incremental"));
        rustc
            .arg("-C")
            .arg(incremental)
            .arg("-o")
            .arg(&binary)
            .arg(&self.file);

        stdout(&mut rustc)?;
        // Ignore the exit status, because half of the samples are meant to fail.
        Command::new(&binary).env("RUST_BACKTRACE", "0").output()?;
        Ok(start.elapsed())
    }
}
