//! Combines the results of the static checks and the judged targets into a report.

use std::collections::BTreeSet;

use backlings_course::{BrokenExercise, Exercise, ExpectedFailures, HouseRule, Language};
use serde::Serialize;

use super::exercise_check::ExerciseCheck;
use super::finding::{Finding, Rule};
use super::lint::{commands, figures, layout, metadata, prose, terms};
use super::options::Scope;
use super::record::Status;
use super::record::hidden_hints::hidden_hints;
use super::target::TargetKind;
use super::{Checker, is_official, wrong_answer_place};

/// The result of `dev check`.
#[derive(Debug)]
pub struct Report {
    /// Findings about topics and the course as a whole.
    pub course: Vec<Finding>,
    /// The result for each exercise, in course order.
    pub exercises: Vec<Checked>,
}

/// The result for one exercise.
#[derive(Debug, Default, Serialize)]
pub struct Checked {
    /// The exercise's name.
    pub name: String,
    /// The ID of its topic.
    pub topic: String,
    /// The findings, sorted by rule.
    pub findings: Vec<Finding>,
    /// The number of targets judged in this run.
    #[serde(rename = "judged_versions")]
    pub judged: usize,
    /// The number of tests in `tests.rs`.
    pub tests: Option<usize>,
    /// How the stub and the wrong answers fail, if that is known for all of them.
    #[serde(skip)]
    pub expected_failures: Option<ExpectedFailures>,
    /// The fastest run of the solution's tests, in milliseconds, if it was run on this machine.
    pub run_ms: Option<u64>,
    /// Wrong answers whose hint is never shown, because one with a different hint fails in the same
    /// way. In the official course, each of them is also a finding.
    pub unseen_hints: Vec<String>,
    /// Wrong answers that used more than half of the CPU time limit on this machine.
    pub near_limit: Vec<String>,
    /// The parts that pass without their commits in the one language that `--parts` was given.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unproven_parts: Vec<usize>,
    /// The languages of the versions whose records are outdated.
    #[serde(rename = "stale_versions", skip_serializing_if = "BTreeSet::is_empty")]
    pub outdated: BTreeSet<Language>,
}

impl Checked {
    /// Adds the result for another cause or language of the same exercise.
    fn add_variant(&mut self, other: Self) {
        self.findings.extend(other.findings);
        self.findings.sort();
        self.findings.dedup();
        self.judged += other.judged;
        self.run_ms = self.run_ms.max(other.run_ms);
        self.unseen_hints.extend(other.unseen_hints);
        self.near_limit.extend(other.near_limit);
        self.outdated.extend(other.outdated);
    }
}

impl Report {
    /// Returns all findings.
    pub fn findings(&self) -> impl Iterator<Item = &Finding> {
        let exercises = self.exercises.iter().flat_map(|each| &each.findings);
        self.course.iter().chain(exercises)
    }
}

impl Checker<'_> {
    /// Runs the static checks, and combines their findings with the judged results in course order.
    pub(super) fn report(
        &self,
        checks: &[ExerciseCheck<'_>],
        broken_exercises: &[&BrokenExercise],
        is_whole_course: bool,
    ) -> Report {
        let topics = self.course.topics();
        let mut exercises: Vec<(usize, Checked)> = Vec::new();
        for broken in broken_exercises {
            exercises.push((broken.topic_index, self.broken(broken)));
        }
        for check in checks {
            // The variants of an exercise are adjacent, and share one entry.
            let checked = self.checked(check);
            match exercises.last_mut() {
                Some((_, last)) if last.name == checked.name => last.add_variant(checked),
                _ => exercises.push((check.exercise.topic_index, checked)),
            }
        }

        let order = |name: &str, topic: usize| {
            let names = &topics[topic].exercises;
            names.iter().position(|listed_name| listed_name == name)
        };
        exercises.sort_by_key(|(topic, checked)| (*topic, order(&checked.name, *topic)));

        let mut findings = Vec::new();
        if is_whole_course {
            findings.extend(layout::unlisted_files(self.course));
            findings.extend(metadata::roadmaps(self.course));
            findings.extend(terms::order(self.course));
        }
        for (index, topic) in topics.iter().enumerate() {
            let has_checked_exercise = exercises
                .iter()
                .any(|(checked_topic, _)| *checked_topic == index);
            if is_whole_course || has_checked_exercise {
                findings.extend(layout::topic(self.course, topic));
                findings.extend(figures::topic(self.course, topic));
                if is_official(self.course) {
                    findings.extend(commands::topic(self.course, topic));
                }
            }
        }

        findings.retain(|finding| finding.counts(self.course));
        Report {
            course: findings,
            exercises: exercises.into_iter().map(|(_, checked)| checked).collect(),
        }
    }

    fn broken(&self, broken: &BrokenExercise) -> Checked {
        let topic = &self.course.topics()[broken.topic_index];
        let place = format!("exercises/{}/{}", topic.dir(), broken.name);
        Checked {
            name: broken.name.clone(),
            topic: topic.id.clone(),
            findings: vec![Finding::new(
                Rule::Metadata,
                place,
                broken.error.to_string(),
            )],
            ..Checked::default()
        }
    }

    /// Returns an exercise's findings from the static checks, the judged targets and its record.
    fn findings(
        &self,
        check: &ExerciseCheck<'_>,
        expected_failures: Option<&ExpectedFailures>,
        unseen_hints: &[String],
    ) -> Vec<Finding> {
        let exercise = check.exercise;
        let options = &self.options;

        let mut findings = prose::exercise(self.course, exercise, options.names);
        let results = check.results.values();
        findings.extend(results.flat_map(|result| result.findings.clone()));
        if options.scope == Scope::Records {
            if exercise.has_solution() {
                findings.extend(record_finding(check));
            }
        } else if let Some(failures) = expected_failures
            && !options.write
        {
            findings.extend(self.outcome_finding(check, failures));
        }
        if is_official(self.course) {
            findings.extend(unseen_hints.iter().map(|name| hint_finding(exercise, name)));
        }

        findings.retain(|finding| finding.counts(self.course));
        findings.sort();
        findings.dedup();
        findings
    }

    /// Summarizes the check of one variant for the report.
    fn checked(&self, check: &ExerciseCheck<'_>) -> Checked {
        let exercise = check.exercise;
        let expected_failures = check.failures();
        let unseen_hints = match &expected_failures {
            Some(known) => hidden_hints(self.course, exercise, known),
            None => Vec::new(),
        };
        let findings = self.findings(check, expected_failures.as_ref(), &unseen_hints);
        let tests = self.course.apparent_tests(exercise).ok();

        let solution = check.results.get(&TargetKind::Solution);
        let mut near_limit = Vec::new();
        for (kind, result) in &check.results {
            if let TargetKind::Wrong(name) = kind
                && result.near_limit
            {
                near_limit.push(name.clone());
            }
        }

        let mut outdated = BTreeSet::new();
        if check.recorded.status == Status::Outdated {
            outdated.insert(exercise.listed_language());
        }

        Checked {
            name: exercise.name.clone(),
            topic: self.course.topic(exercise).id.clone(),
            findings,
            judged: check.scheduled().count(),
            tests: tests.map(|tests| tests.len()),
            run_ms: solution.and_then(|result| result.run_ms),
            unseen_hints,
            near_limit,
            expected_failures,
            outdated,
            unproven_parts: Vec::new(),
        }
    }

    /// Returns a finding if the judged outcomes aren't the recorded ones.
    fn outcome_finding(
        &self,
        check: &ExerciseCheck<'_>,
        failures: &ExpectedFailures,
    ) -> Option<Finding> {
        let command = write_command(check.exercise);
        let needs_record =
            !failures.wrong.is_empty() || self.course.enforces(HouseRule::WrongAnswers);

        let what = match &check.recorded.status {
            Status::Current | Status::Outdated => {
                let differences = check.differences();
                let (target, difference) = differences.first()?;
                let more = match differences.len() - 1 {
                    0 => String::new(),
                    other_count => format!(", and {other_count} more"),
                };
                format!(
                    "the outcomes differ from the verification record ({target} {difference}{more}): \
                     if that is intended, run {command} to record them again"
                )
            }
            Status::Missing if needs_record => {
                format!("the expected failures are missing: run {command} to record them")
            }
            Status::Missing => return None,
            Status::Unreadable(error) => format!("{error}; run {command} to regenerate the file"),
        };
        Some(Finding::new(
            Rule::Signatures,
            check.exercise.record_path(),
            what,
        ))
    }
}

fn hint_finding(exercise: &Exercise, name: &str) -> Finding {
    Finding::new(
        Rule::Wrong,
        wrong_answer_place(exercise, name),
        "its hint can never be shown, because another wrong answer fails in the same way: give both \
         the same `hint:` line, or add a test that tells them apart",
    )
}

/// Returns a finding if the record doesn't describe the exercise's current files.
fn record_finding(check: &ExerciseCheck<'_>) -> Option<Finding> {
    let problem = match &check.recorded.status {
        Status::Current => return None,
        Status::Outdated => "is outdated".to_string(),
        Status::Missing => "is missing".to_string(),
        Status::Unreadable(error) => format!("can't be read ({error})"),
    };

    let command = write_command(check.exercise);
    let what = format!("the verification record {problem}: run {command} and commit the result");
    Some(Finding::new(
        Rule::Record,
        check.exercise.record_path(),
        what,
    ))
}

/// Returns the command that records this version of the exercise, in backticks.
fn write_command(exercise: &Exercise) -> String {
    let language = exercise.listed_language().name();
    format!(
        "`backlings dev check --write {} language={language}`",
        exercise.name
    )
}
