//! Provides the solution to one part of an exercise or a stage.

use std::collections::BTreeSet;

use backlings_course::project::patch;
use backlings_course::{Course, CourseError, Exercise, File, Language};
use backlings_judge::project::is_lock_file;
use backlings_progress::{PartNumber, Progress};

use crate::WorkingCopy;
use crate::projects::ProjectCode;

/// What one part adds to the solution of the earlier ones.
pub enum PartSolution {
    /// The changes of the part's commit in a stage's reference, which may be none.
    Changes { language: Language, diff: String },
    /// The files, queries or functions that the part consists of.
    Code(Vec<File>),
}

/// Returns the solution to a part, or `None` if there is only one for the whole exercise. `reference` is the
/// language of a project's.
///
/// # Errors
/// Fails if a course file is unreadable.
pub fn part_solution(
    course: &Course,
    exercise: &Exercise,
    reference: Option<Language>,
    part: PartNumber,
) -> Result<Option<PartSolution>, CourseError> {
    let index = part.number - 1;
    let Some(language) = reference else {
        let files = course.solution_of_part(exercise, &exercise.parts[index])?;
        return Ok((!files.is_empty()).then_some(PartSolution::Code(files)));
    };

    let mut revisions = course.reference_after_parts(exercise, language)?;
    if revisions.len() != part.of {
        return Ok(None);
    }

    revisions.insert(0, course.reference_before(exercise, language)?);
    let diff = diff_for_reading(&revisions[index], &revisions[index + 1]);
    Ok(Some(PartSolution::Changes { language, diff }))
}

/// Returns the numbers of the parts that have a solution of their own.
pub fn parts_with_solution(copy: WorkingCopy<'_>, progress: &Progress) -> BTreeSet<usize> {
    let course = copy.course;
    let exercise = copy.exercise;
    let mut numbers = BTreeSet::from_iter(1..=exercise.parts.len());
    if numbers.is_empty() {
        return numbers;
    }

    if let Some(project) = ProjectCode::edited_in(copy) {
        let commits = course.part_changes(exercise, project.reference_language(progress));
        if commits.unwrap_or_default().len() != numbers.len() {
            numbers.clear();
        }
    } else {
        numbers.retain(|number| {
            let files = course.solution_of_part(exercise, &exercise.parts[number - 1]);
            files.is_ok_and(|files| !files.is_empty())
        });
    }
    numbers
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Code,
    /// A manifest, a migration and so on.
    Other,
    Documentation,
    Lock,
}

impl FileKind {
    fn of(name: &str) -> Self {
        if is_lock_file(name) {
            Self::Lock
        } else if name.ends_with(".md") {
            Self::Documentation
        } else if Language::of_file(name).is_some() {
            Self::Code
        } else {
            Self::Other
        }
    }
}

/// Returns a diff that has the code first and the documentation last, and leaves out the lock files.
pub fn diff_for_reading(before: &[File], after: &[File]) -> String {
    let mut diff = String::new();
    for kind in [FileKind::Code, FileKind::Other, FileKind::Documentation] {
        let of_kind = |files: &[File]| {
            let files = files.iter().filter(|file| FileKind::of(&file.name) == kind);
            Vec::from_iter(files.cloned())
        };
        diff += &patch::diff(&of_kind(before), &of_kind(after));
    }
    diff
}
