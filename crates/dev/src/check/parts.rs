//! `dev check --parts`: judges the commits that the references have for the parts of a stage.
//!
//! Each commit must pass its part and the earlier ones. Each part must also ask for something: in at
//! least one language, the code that it starts from fails it.
//!
//! Regression and soak tests don't run. Passes are cached until the code or the tests change, and
//! aren't part of the verification record.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::path::PathBuf;

use backlings_base::fs_util;
use backlings_base::supervise::Cancel;
use backlings_course::{ContentHash, Course, Exercise, File, Language};
use backlings_judge::fingerprint::{hash, text};
use backlings_judge::{JudgeStep, Sources, TestFilter, TestPlan, Verdict};
use serde::{Deserialize, Serialize};

use super::cache::keys::Keys;
use super::lint::stage::commit_count;
use super::verify::expectations;
use super::{Checked, Checker, Finding, Progress, Report, Rule, Scope, can_run};
use crate::reference::part_subject;

/// How many commits `--sample` judges, however many stages are selected.
const SAMPLE_SIZE: usize = 3;
/// How much of a failing test's message a finding quotes.
const MESSAGE_LINES: usize = 12;

/// Checks the commits of the `selected` stages, in one language or in all of them.
///
/// The commits are judged in order, because those of one project and language share a build directory.
///
/// # Errors
/// Fails if the toolchain is unavailable or a reference's diffs don't apply.
pub fn check_parts(
    checker: &Checker<'_>,
    selected: &[&Exercise],
    language: Option<Language>,
    on: &mut dyn FnMut(Progress),
) -> anyhow::Result<Report> {
    let stages: Vec<Exercise> = selected.iter().map(|&stage| stage.clone()).collect();
    let keys = Keys::new(checker.course, checker.judge, &stages)?;

    let mut checks = Vec::new();
    for stage in &stages {
        checks.push(StageCheck::new(checker, &keys, stage)?);
    }

    let scheduled = schedule(&checks, language, &checker.options.scope);
    for (done, &(index, commit)) in scheduled.iter().enumerate() {
        let check = &mut checks[index];
        on(Progress {
            done,
            total: scheduled.len(),
            name: part_subject(&check.stage.name, commit.part),
        });
        check.judge_commit(commit);
    }

    Ok(Report {
        course: Vec::new(),
        exercises: checks.into_iter().map(StageCheck::finish).collect(),
    })
}

/// Returns the commits to judge, each with the index of its stage in `checks`.
fn schedule(
    checks: &[StageCheck<'_>],
    language: Option<Language>,
    scope: &Scope,
) -> Vec<(usize, CommitId)> {
    let mut commits = Vec::new();
    for (index, check) in checks.iter().enumerate() {
        if !can_run(check.stage) {
            continue;
        }

        for (reference, candidate) in check.references.iter().enumerate() {
            if language.is_none_or(|wanted| wanted == candidate.language) {
                let parts = 1..=check.stage.parts.len();
                commits.extend(parts.map(|part| (index, CommitId { reference, part })));
            }
        }
    }

    if let Scope::Sample(seed) = scope {
        commits.sort_by_cached_key(|(index, CommitId { reference, part })| {
            let stage = &checks[*index].stage.name;
            hash(&format!("{seed} {stage} {reference} {part}"), []).to_string()
        });
        commits.truncate(SAMPLE_SIZE);
        commits.sort();
    }
    commits
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CommitId {
    /// The index into [`StageCheck::references`].
    reference: usize,
    part: usize,
}

struct Reference {
    language: Language,
    /// The code that the stage starts from, followed by the code after each part.
    revisions: Vec<Vec<File>>,
}

/// Some of a stage's tests, and the code to run them against.
struct Trial {
    sources: Sources,
    /// Any filter also leaves out the earlier stages' tests.
    filter: TestFilter,
    key: String,
}

/// The keys of a stage's trials that ended as they should. Any other trial runs again.
#[derive(Default, Serialize, Deserialize)]
struct Confirmed {
    passes: BTreeSet<String>,
    failures: BTreeSet<String>,
}

struct StageCheck<'a> {
    checker: &'a Checker<'a>,
    stage: &'a Exercise,
    tests: Vec<String>,
    /// A hash of the tests, the kit and the compiler.
    inputs: ContentHash,
    references: Vec<Reference>,
    cache_file: PathBuf,
    confirmed: Confirmed,
    /// The commits whose part passes without them.
    unneeded: Vec<CommitId>,
    result: Checked,
}

impl<'a> StageCheck<'a> {
    fn new(checker: &'a Checker<'a>, keys: &Keys<'_>, stage: &'a Exercise) -> anyhow::Result<Self> {
        let course = checker.course;

        let mut findings = Vec::new();
        let mut references = Vec::new();
        for &language in course.project_languages(stage) {
            let mut revisions = course.reference_after_parts(stage, language)?;
            if let Some(finding) = commit_count(course, stage, language) {
                findings.push(finding);
            } else if !revisions.is_empty() {
                revisions.insert(0, course.reference_before(stage, language)?);
                references.push(Reference {
                    language,
                    revisions,
                });
            }
        }

        let scope = &checker.options.scope;
        let cache_file = checker
            .state
            .join(format!("checked/parts/{}.json", stage.name));
        let confirmed = if scope.reruns_all() {
            Confirmed::default()
        } else {
            fs_util::read_cache(&cache_file).unwrap_or_default()
        };

        Ok(Self {
            checker,
            stage,
            tests: course.apparent_tests(stage)?,
            inputs: keys.exercise(course, stage)?.own,
            references,
            cache_file,
            confirmed,
            unneeded: Vec::new(),
            result: Checked {
                name: stage.name.clone(),
                topic: course.topic(stage).id.clone(),
                findings,
                ..Checked::default()
            },
        })
    }

    fn judge_commit(&mut self, commit: CommitId) {
        if self.is_blocked() {
            return;
        }

        let is_sample = self.checker.options.scope.is_sample();
        let has_own_tests = self.stage.parts.of_regression_tests() != Some(commit.part);
        let asks_for_code = has_own_tests && !self.is_about_companion(commit.part);
        // The previous commit is still built, so this only costs the time until its first failure.
        if !is_sample && asks_for_code && !self.is_known_to_need_code(commit.part) {
            self.expect_failure_before(commit);
        }

        let files = &self.references[commit.reference].revisions[commit.part];
        let trial = self.trial(files, 1..=commit.part);
        let is_cached = !is_sample && self.confirmed.passes.contains(&trial.key);
        if !is_cached && !self.is_blocked() {
            self.expect_pass(commit, trial);
        }
        fs_util::write_cache(&self.cache_file, &self.confirmed);
    }

    /// Returns whether all of a part's tests start the companion, so that its work is in that project.
    fn is_about_companion(&self, part: usize) -> bool {
        let Some(companion) = self.stage.companion() else {
            return false;
        };
        let is_in_part = |test: &&String| self.stage.parts.of_test(test) == Some(part);
        let mut tests = self.tests.iter().filter(is_in_part);
        tests.all(|test| test.contains(&companion.tests))
    }

    /// Returns whether there was an error that every other commit would run into as well.
    fn is_blocked(&self) -> bool {
        self.result
            .findings
            .iter()
            .any(|it| it.rule == Rule::Environment)
    }

    fn trial(&self, files: &[File], parts: RangeInclusive<usize>) -> Trial {
        let mut skipped = self.tests.clone();
        skipped.retain(|test| {
            let part = self.stage.parts.of_test(test);
            part.is_some_and(|part| !parts.contains(&part))
        });

        let context = format!("{} {}", self.inputs, skipped.join(" "));
        let contents = files.iter().map(|it| (it.name.clone(), text(&it.bytes)));
        Trial {
            key: hash(&context, contents).to_string(),
            sources: Sources::from_files(files.to_vec()),
            filter: TestFilter::Except(skipped),
        }
    }

    /// Returns the trial of a part's tests against the code that it starts from.
    fn trial_before(&self, reference: &Reference, part: usize) -> Trial {
        self.trial(&reference.revisions[part - 1], part..=part)
    }

    fn is_known_to_need_code(&self, part: usize) -> bool {
        self.references.iter().any(|reference| {
            let trial = self.trial_before(reference, part);
            self.confirmed.failures.contains(&trial.key)
        })
    }

    fn expect_failure_before(&mut self, commit: CommitId) {
        let trial = self.trial_before(&self.references[commit.reference], commit.part);

        let mut has_failed = false;
        let verdict = self.run(&trial, |step| {
            has_failed |= matches!(step, JudgeStep::Failed(_));
            has_failed
        });
        if let Some(verdict) = verdict {
            if let Some(error) = expectations::environment(&verdict, &self.place(commit)) {
                self.result.findings.push(error);
                return;
            }
            has_failed = !verdict.passed();
        }

        if has_failed {
            self.confirmed.failures.insert(trial.key);
        } else {
            self.unneeded.push(commit);
        }
    }

    fn expect_pass(&mut self, commit: CommitId, trial: Trial) {
        let mut findings = match self.run(&trial, |_| false) {
            Some(verdict) => problems(&self.place(commit), &verdict),
            None => Vec::new(),
        };
        findings.retain(|finding| finding.counts(self.checker.course));

        if findings.is_empty() {
            self.confirmed.passes.insert(trial.key);
        } else {
            self.confirmed.passes.remove(&trial.key);
        }
        for mut finding in findings {
            finding.what = format!("part {}: {}", commit.part, finding.what);
            self.result.findings.push(finding);
        }
    }

    /// Returns `None` if `is_enough` ended the run, or if the tests passed and only soak tests were left.
    fn run(
        &mut self,
        trial: &Trial,
        mut is_enough: impl FnMut(&JudgeStep) -> bool,
    ) -> Option<Verdict> {
        self.result.judged += 1;

        let show_output = false;
        let plan = TestPlan::interactive(Some(trial.filter.clone()), show_output);
        let judge = self.checker.judge.with_plan(plan);
        let cancel = Cancel::new();
        let request = judge.request(self.checker.course, self.stage, &trial.sources, &cancel);
        let request = request.reporting(|step| {
            if is_enough(&step) || matches!(step, JudgeStep::Soak { .. }) {
                cancel.cancel();
            }
        });
        request.judge_repeatedly(1).ok()?.pop()
    }

    fn place(&self, commit: CommitId) -> String {
        Course::changes_path(self.stage, self.references[commit.reference].language)
    }

    /// Reports the parts that no language was seen to fail.
    fn finish(mut self) -> Checked {
        for part in 1..=self.stage.parts.len() {
            let commits = self.unneeded.iter().filter(|commit| commit.part == part);
            let languages = commits.count();
            if languages == self.references.len() && languages > 0 {
                let what = format!(
                    "part {part} passes without its commit in every language: move its tests to the \
                     part whose code they test, or that code to this part's commit"
                );
                let place = format!("{}/exercise.toml", self.stage.dir());
                self.result
                    .findings
                    .push(Finding::new(Rule::Tests, place, what));
            } else if languages > 0 && !self.is_known_to_need_code(part) {
                self.result.unproven_parts.push(part);
            }
        }
        self.result
    }
}

/// Returns what keeps a commit's verdict from being a clean pass.
fn problems(place: &str, verdict: &Verdict) -> Vec<Finding> {
    if let Some(error) = expectations::environment(verdict, place) {
        return vec![error];
    }

    let mut findings = expectations::warnings(Rule::Solution, place, verdict);
    for failure in &verdict.failures {
        let message: Vec<&str> = failure.message.trim().lines().take(MESSAGE_LINES).collect();
        let what = format!("test {} fails: {}", failure.test, message.join("\n"));
        findings.push(Finding::new(Rule::Solution, place, what));
    }
    if !verdict.passed() && verdict.failures.is_empty() {
        findings.push(Finding::new(
            Rule::Solution,
            place,
            expectations::describe(verdict),
        ));
    }
    findings
}
