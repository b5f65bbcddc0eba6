//! Sets up and reports a benchmark of this binary and, optionally, another one.

use std::fs;
use std::path::{self, Path};

use anyhow::Context as _;
use backlings_course::{Course, Language};

use super::contender::Contender;
use super::row::Row;
use super::stats::Samples;

/// The names of the workspaces.
const THIS: &str = "bench-this";
pub(super) const OTHER: &str = "bench-other";

/// What to compare, and where.
pub struct Comparison<'a> {
    pub program: &'a Path,
    pub against: Option<&'a Path>,
    pub course: &'a Course,
    pub language: Language,
    /// The directory for the workspaces, which may have those of an earlier benchmark.
    pub dir: &'a Path,
}

impl Comparison<'_> {
    /// Creates a workspace for each binary, starting with this one.
    pub(super) fn contenders(&self) -> anyhow::Result<Vec<Contender>> {
        let mut contenders = vec![self.contender(self.program, THIS)?];
        if let Some(other) = self.against {
            contenders.push(self.contender(other, OTHER)?);
        }
        Ok(contenders)
    }

    pub(super) fn contender(&self, program: &Path, name: &str) -> anyhow::Result<Contender> {
        let dir = path::absolute(self.dir)?;
        fs::create_dir_all(&dir).with_context(|| format!("cannot create {}", dir.display()))?;

        let program = path::absolute(program)?;
        Contender::new(&program, &dir.join(name), self.course, self.language)
    }
}

/// Returns the rows of one measurement, given each binary's samples.
pub(super) fn rows(name: &str, unit: &'static str, samples: &[Samples]) -> Vec<Row> {
    let mut rows = vec![Row::samples(name, unit, &samples[0])];
    if let [this, other] = samples {
        let ratio = this.median() / other.median();
        rows.extend([
            Row::samples(&format!("{name}, other binary"), unit, other).labeled("  other binary"),
            Row::number(&format!("{name}, ratio"), "x", ratio).labeled("  ratio"),
        ]);
    }
    rows
}
