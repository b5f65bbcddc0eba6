//! Matches the course's advice against a verdict's first compiler error or failure.

mod handler;

use backlings_base::syntax::{Code, Syntax};
use backlings_course::advice::{Evidence, Rank, Remedy, RuleSet};
use backlings_course::{Course, Exercise, File};
use backlings_judge::{Diagnostic, FailureKind, VerdictKind};
use console::strip_ansi_codes;

use crate::compiler_errors::errors;
use crate::{Explained, ExplainedFailure};

const FOR_COMPILER_ERRORS: [RuleSet; 3] = [RuleSet::Rustc, RuleSet::Python, RuleSet::Go];

const FOR_PROGRAMS: [RuleSet; 5] = [
    RuleSet::Python,
    RuleSet::Go,
    RuleSet::Sqlite,
    RuleSet::Rust,
    RuleSet::Passwords,
];

/// These don't apply to a project, whose migrations and scripts have little to do with a given failure.
const FOR_SCRIPTS: [RuleSet; 2] = [RuleSet::Sql, RuleSet::Jq];

pub(crate) struct Advisor<'a> {
    pub(crate) course: &'a Course,
    pub(crate) exercise: &'a Exercise,
    pub(crate) files: &'a [File],
}

impl Advisor<'_> {
    /// Returns the remedy of the first rule of this rank that matches the verdict.
    pub(crate) fn remedy(&self, rank: Rank, verdict: &Explained) -> Option<Remedy> {
        match errors(verdict).next() {
            Some(error) if rank == Rank::Error => self.for_first_error(error, verdict),
            Some(_) => None,
            None => self.for_failure(rank, &self.failure_evidence(verdict)?),
        }
    }

    fn for_first_error(&self, error: &Diagnostic, verdict: &Explained) -> Option<Remedy> {
        handler::rejected(error)
            .and_then(|path| self.for_rejected_handler(&path, verdict))
            .or_else(|| self.for_compiler_message(&error.rendered))
    }

    fn for_rejected_handler(&self, path: &str, verdict: &Explained) -> Option<Remedy> {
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
        let evidence = self.evidence(title, details);
        self.course.remedy(&FOR_COMPILER_ERRORS, &evidence)
    }

    fn for_failure(&self, rank: Rank, evidence: &Evidence<'_>) -> Option<Remedy> {
        let remedy = self.course.remedy_of_rank(&FOR_PROGRAMS, rank, evidence);
        if remedy.is_some() || self.exercise.edits_project() {
            return remedy;
        }
        self.course.remedy_of_rank(&FOR_SCRIPTS, rank, evidence)
    }

    /// Gathers the evidence about the first failure, and about a project that ran out of time.
    fn failure_evidence(&self, verdict: &Explained) -> Option<Evidence<'_>> {
        let failure = verdict.first_failure().filter(|it| !it.is_todo());
        let evidence = failure.map(|failure| self.evidence_of(failure));

        let has_timed_out = matches!(verdict.kind, VerdictKind::TimedOut { .. });
        // A test that got a wrong result has found a bug, which says more than the service's speed.
        let has_bug = failure.is_some_and(|it| !it.is(FailureKind::Timeout));
        match self.course.project_of(self.exercise) {
            Some(project) if has_timed_out && !has_bug => {
                let variables = project.env.keys().map(String::as_str).collect();
                let evidence = evidence.unwrap_or_else(|| self.evidence("", ""));
                Some(evidence.with_timeout(variables))
            }
            _ => evidence,
        }
    }

    fn evidence_of(&self, failure: &ExplainedFailure) -> Evidence<'_> {
        let summary = failure.trace.as_ref().map_or("", |trace| &trace.summary);
        let error = format!("{}\n{summary}", failure.message);
        let details = format!("{}\n{}", failure.details, failure.output);

        self.evidence(&error, &strip_ansi_codes(&details))
            .with_failing_line(self.failing_line(failure).unwrap_or_default())
    }

    /// Returns the learner's line of code that a failure points to.
    fn failing_line(&self, failure: &ExplainedFailure) -> Option<Code> {
        let location = failure.learner_location()?;
        let name = location.path_from(&self.exercise.code_dir())?;

        let file = self.files.iter().find(|file| file.name == name)?;
        Code::new(Syntax::of(&file.name), &file.text())
            .lines()
            .nth(location.line?.checked_sub(1)?)
    }

    fn evidence(&self, error: &str, details: &str) -> Evidence<'_> {
        Evidence::new(error, details, self.files, self.exercise.edits_project())
    }
}
