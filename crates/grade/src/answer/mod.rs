//! Finds a student's answer to each exercise in a submission.
//!
//! A submission may be a whole workspace, an exercise directory, a cargo project or a single file,
//! nested at any depth. Names are matched case-insensitively.

mod catalog;
mod choice;
mod finding;
mod names;
mod snapshot;
mod target;
mod text;
mod unopened;

use backlings_base::supervise::Supervisor;
use backlings_course::{Course, CourseError, Exercise};

use self::catalog::Catalog;
use self::choice::Attempt;
pub use self::finding::Finding;
pub(crate) use self::target::equivalents;
use crate::extract::{self, Part};
use crate::review_flag::ReviewFlag;
use crate::submission::Submission;
use crate::verdict::GradeVerdict;

/// Finds the answers to the assigned exercises.
pub struct Finder<'a> {
    catalog: Catalog<'a>,
    supervisor: &'a Supervisor,
    sandboxed: bool,
}

impl<'a> Finder<'a> {
    /// Prepares to look for answers to `assigned`. The supervisor runs Git.
    pub fn new(
        course: &'a Course,
        assigned: &[&'a Exercise],
        supervisor: &'a Supervisor,
        sandboxed: bool,
    ) -> Result<Self, CourseError> {
        Ok(Self {
            catalog: Catalog::new(course, assigned)?,
            supervisor,
            sandboxed,
        })
    }

    /// Returns one finding per assigned exercise. The latest attempt counts, unless it has no file
    /// for an exercise.
    pub fn find(&self, submission: &Submission) -> Vec<Finding> {
        let mut attempts = submission.attempts.iter().map(|parts| self.find_in(parts));
        let mut findings = attempts.next().unwrap_or_default();

        while findings.iter().any(Finding::is_missing)
            && let Some(earlier) = attempts.next()
        {
            for (finding, earlier) in findings.iter_mut().zip(earlier) {
                if finding.is_missing() && !earlier.is_missing() {
                    *finding = earlier;
                    let note = "the latest attempt has no answer, so an earlier attempt was used";
                    finding.note(ReviewFlag::Always, note.into());
                }
            }
        }

        findings
    }

    fn find_in(&self, parts: &[Part]) -> Vec<Finding> {
        let indexes = 0..self.catalog.targets.len();
        let need = |path: &str| self.catalog.need(path);

        match extract::read(parts, &need, self.supervisor, self.sandboxed) {
            Ok(contents) => {
                let attempt = Attempt::new(&self.catalog, &contents);
                indexes.map(|index| attempt.find(index)).collect()
            }
            Err(error) => indexes.map(|_| failed_to_read(&error)).collect(),
        }
    }

    /// Returns the indexes of the assigned exercises for which `parts` has code, edited or not.
    pub(super) fn attempted(&self, parts: &[Part]) -> Vec<usize> {
        let findings = self.find_in(parts).into_iter().enumerate();
        findings
            .filter(|(_, it)| matches!(it.answer, Ok(_) | Err((GradeVerdict::NotStarted, _))))
            .map(|(index, _)| index)
            .collect()
    }

    /// Returns whether an entry with this name belongs in a submission, rather than in a class.
    pub(super) fn is_part_of_an_answer(&self, name: &str) -> bool {
        self.catalog.is_part_of_an_answer(name)
    }
}

fn failed_to_read(error: &anyhow::Error) -> Finding {
    let reason = format!("{error:#}");
    if extract::is_environment_error(error) {
        Finding::new(Err((GradeVerdict::ENVIRONMENT, reason)))
    } else {
        Finding::unreadable(reason)
    }
}
