//! Finds help for a compiler error: a hint about it, or where it is taught.

mod declarations;
mod held_value;
mod relocate;

use std::cmp::Reverse;

use backlings_course::advice::{ErrorHelp, HelpSource, mentions};
use backlings_course::{Course, Exercise, Hint};
use backlings_judge::{Diagnostic, Level, Request, VerdictKind};

use crate::Explained;

pub(crate) use relocate::{BROKEN_TESTS, relocate_errors};

/// Each of these codes covers many unrelated mistakes.
const BROAD_CODES: [&str; 4] = ["E0277", "E0308", "E0425", "E0599"];

/// Returns the index of the hint for the first error that a hint is about.
pub fn hint_for_error(hints: &[Hint], verdict: &Explained) -> Option<usize> {
    errors(verdict).find_map(|error| best_hint(hints, error))
}

/// Among the hints that mention the error's code, returns the one that quotes the most from it.
fn best_hint(hints: &[Hint], error: &Diagnostic) -> Option<usize> {
    let code = error.code()?;
    let is_broad = BROAD_CODES.contains(&code.as_str());
    let text = console::strip_ansi_codes(&error.rendered);

    let mut candidates = Vec::new();
    for (index, hint) in hints.iter().enumerate() {
        let quotations = hint.text.split('"').skip(1).step_by(2);
        let quoted_count = quotations
            .filter(|quotation| mentions(&text, quotation))
            .count();

        let is_about_another_cause = is_broad && hint.text.contains('"') && quoted_count == 0;
        if hint.text.contains(&code) && !is_about_another_cause {
            candidates.push((Reverse(quoted_count), index));
        }
    }
    candidates.into_iter().min().map(|(_, index)| index)
}

/// Returns the verdict's compiler errors, in the order they are shown.
pub(crate) fn errors(verdict: &Explained) -> impl Iterator<Item = &Diagnostic> {
    let failed = verdict.kind == VerdictKind::CompileFailed;
    let diagnostics = verdict.diagnostics.iter();
    diagnostics.filter(move |it| failed && it.level == Level::Error)
}

/// Says where to learn more about the first compiler error. `chapter` is the one that its remedy names.
pub(crate) fn further_help(
    request: &Request<'_>,
    verdict: &Explained,
    chapter: Option<&str>,
) -> Option<ErrorHelp> {
    let course = request.course;
    let exercise = request.exercise;
    let error = errors(verdict).next()?;

    let source = if best_hint(&exercise.hints, error).is_some() {
        HelpSource::Hint {
            exercise: exercise.name.clone(),
        }
    } else if let Some((_, section)) = chapter.and_then(|id| course.section(id)) {
        HelpSource::Lesson {
            chapter: Some(section.id.clone()),
            exercise: None,
        }
    } else {
        lesson(course, exercise, error)?
    };

    Some(ErrorHelp {
        code: error.code(),
        source,
    })
}

/// Points to the exercise that teaches an error, and to its chapter. If that exercise has hints
/// for the error's code, they say which of its causes it covers.
fn lesson(course: &Course, current: &Exercise, error: &Diagnostic) -> Option<HelpSource> {
    let code = error.code()?;
    let teaches = |exercise: &&Exercise| {
        let has_hints = exercise.hints.iter().any(|hint| hint.text.contains(&code));
        exercise.teaches_errors.contains(&code)
            && (!has_hints || best_hint(&exercise.hints, error).is_some())
    };
    let exercise = course.exercises().iter().find(teaches)?;

    let chapter = course.section_of(exercise).map(|it| it.id.clone());
    let exercise = (exercise.name != current.name).then(|| exercise.name.clone());
    (chapter.is_some() || exercise.is_some()).then_some(HelpSource::Lesson { chapter, exercise })
}
