//! Applies the course's advice to a verdict's first compiler error or failure.

mod handler;

use backlings_course::advice::{Evidence, Remedy, RuleSet};
use backlings_course::{Course, Exercise, File};
use backlings_judge::{Certainty, Diagnostic, Failure, Sources, TraceKind, Verdict};
use console::strip_ansi_codes;

use crate::compiler_errors::{ErrorHelp, errors, further_help};

const FOR_COMPILER_ERRORS: [RuleSet; 3] = [RuleSet::Rustc, RuleSet::Python, RuleSet::Go];

/// Rust's rules come after SQLite's, because they match any error that is unwrapped.
const FOR_PROGRAMS: [RuleSet; 4] = [RuleSet::Python, RuleSet::Go, RuleSet::Sqlite, RuleSet::Rust];

/// These don't apply to a project, whose migrations and scripts have little to do with a given failure.
const FOR_SCRIPTS: [RuleSet; 2] = [RuleSet::Sql, RuleSet::Jq];

/// Gives the verdict a remedy if a rule matches, and returns where to learn more.
pub(crate) fn add(
    course: &Course,
    exercise: &Exercise,
    sources: &Sources,
    verdict: &mut Verdict,
) -> Option<ErrorHelp> {
    if verdict.remedy.is_some() {
        return None;
    }

    let advisor = Advisor {
        course,
        exercise,
        files: &sources.files,
    };
    let remedy = match errors(verdict).next() {
        Some(error) => advisor.for_first_error(error, verdict),
        None => advisor.for_failure(verdict.first_failure().filter(|it| !it.is_todo())?),
    };

    let chapter = remedy.as_ref().and_then(|it| it.chapter.as_deref());
    let help = further_help(course, exercise, verdict, chapter);
    keep_best_explanation(verdict, remedy);
    help
}

/// Chooses between a remedy and a known mistake, so that the two never contradict each other.
fn keep_best_explanation(verdict: &mut Verdict, remedy: Option<Remedy>) {
    let certainty = verdict.known_mistake.as_ref().map(|it| it.certainty);
    let is_seen_in_code = remedy.as_ref().is_some_and(|it| it.is_seen_in_code);
    if certainty == Some(Certainty::Likely) && !is_seen_in_code {
        return;
    }

    // An exception and its line say more than a guess from the symptom.
    let trace = verdict.first_failure().and_then(|it| it.trace.as_ref());
    let has_crashed = trace.is_some_and(|it| it.kind == TraceKind::Error && it.frame.is_some());
    if remedy.is_some() || (has_crashed && verdict.of_project) {
        verdict.known_mistake = None;
    }
    verdict.remedy = remedy.map(|it| it.text);
}

struct Advisor<'a> {
    course: &'a Course,
    exercise: &'a Exercise,
    files: &'a [File],
}

impl Advisor<'_> {
    fn for_first_error(&self, error: &Diagnostic, verdict: &Verdict) -> Option<Remedy> {
        handler::rejected(error)
            .and_then(|path| self.for_rejected_handler(&path, verdict))
            .or_else(|| self.for_compiler_message(&error.rendered))
    }

    fn for_rejected_handler(&self, path: &str, verdict: &Verdict) -> Option<Remedy> {
        if let Some(cause) = handler::check_signature(path, self.files) {
            return self.for_compiler_message(cause);
        }

        // A later error often names the cause, especially one that comes from `debug_handler`. Only
        // the rules about a service have a chapter.
        for later_error in errors(verdict).filter(|it| handler::rejected(it).is_none()) {
            if let Some(mut remedy) = self.for_compiler_message(&later_error.rendered)
                && remedy.chapter.is_some()
                && let Some(location) = &later_error.location
            {
                remedy.text = format!("Fix the error at {location} first. {}", remedy.text);
                return Some(remedy);
            }
        }
        None
    }

    fn for_compiler_message(&self, message: &str) -> Option<Remedy> {
        let message = strip_ansi_codes(message);
        let (title, details) = message.split_once('\n').unwrap_or((&message, ""));
        self.course
            .remedy(&FOR_COMPILER_ERRORS, &self.evidence(title, details))
    }

    fn for_failure(&self, failure: &Failure) -> Option<Remedy> {
        let summary = failure.trace.as_ref().map_or("", |trace| &trace.summary);
        let error = format!("{}\n{summary}", failure.message);
        let details = format!("{}\n{}", failure.details, failure.output);
        let evidence = self
            .evidence(&error, &strip_ansi_codes(&details))
            .with_failing_line(self.failing_line(failure).unwrap_or_default());

        let remedy = self.course.remedy(&FOR_PROGRAMS, &evidence);
        if remedy.is_some() || self.exercise.edits_project() {
            return remedy;
        }
        self.course.remedy(&FOR_SCRIPTS, &evidence)
    }

    /// Returns the learner's line of code that a failure points to.
    fn failing_line(&self, failure: &Failure) -> Option<&str> {
        let location = failure.learner_location()?;
        let name = location.path_from(&self.exercise.code_dir())?;

        let file = self.files.iter().find(|file| file.name == name)?;
        str::from_utf8(&file.bytes)
            .ok()?
            .lines()
            .nth(location.line?.checked_sub(1)?)
    }

    fn evidence(&self, error: &str, details: &str) -> Evidence<'_> {
        Evidence::new(error, details, self.files, self.exercise.edits_project())
    }
}

#[cfg(test)]
mod tests {
    use backlings_judge::KnownMistake;

    use super::*;

    #[test]
    fn a_remedy_replaces_a_likely_cause_only_if_the_code_shows_the_mistake() {
        for (certainty, is_seen_in_code, is_replaced) in [
            (Certainty::Likely, false, false),
            (Certainty::Likely, true, true),
            (Certainty::Possible, false, true),
        ] {
            let mut verdict = Verdict {
                known_mistake: Some(KnownMistake {
                    name: "off_by_one".into(),
                    why: String::new(),
                    hint: String::new(),
                    certainty,
                }),
                ..Verdict::default()
            };
            let remedy = Remedy {
                text: "Fix it.".into(),
                chapter: None,
                is_seen_in_code,
            };

            keep_best_explanation(&mut verdict, Some(remedy));
            assert_eq!(verdict.remedy.is_some(), is_replaced);
            assert_eq!(verdict.known_mistake.is_none(), is_replaced);
        }
    }
}
