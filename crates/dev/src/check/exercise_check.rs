//! Reads an exercise's targets and finds the results that are still valid for them.

use std::collections::BTreeMap;

use backlings_course::project::ticket::UNTESTED_FIX;
use backlings_course::{
    Course, CourseError, Exercise, ExpectedFailure, ExpectedFailures, File, HouseRule, Runner,
};
use backlings_judge::fingerprint::Normalizer;

use super::cache::keys::{Inputs, Keys, target_key};
use super::record::Recorded;
use super::record::outcomes::{Difference, RecordedOutcome};
use super::target::{Target, TargetKind, TargetResult, TargetResults};

/// The state of the check for one exercise.
pub(super) struct ExerciseCheck<'a> {
    pub(super) exercise: &'a Exercise,
    pub(super) targets: Vec<Target>,
    /// The results from this machine that are valid for the targets' current inputs.
    pub(super) results: TargetResults,
    pub(super) recorded: Recorded,
}

impl<'a> ExerciseCheck<'a> {
    /// Reads an exercise's targets and its record, and keeps the cached results that are still valid.
    /// A run that judges nothing needs no `keys`.
    pub(super) fn new(
        course: &Course,
        exercise: &'a Exercise,
        keys: Option<&Keys<'_>>,
        mut cached_results: TargetResults,
        check_shadowing: bool,
    ) -> Self {
        // The static checks report unreadable files.
        let targets = keys
            .map(|keys| keys.exercise(course, exercise))
            .transpose()
            .and_then(|inputs| targets(course, exercise, inputs, check_shadowing))
            .unwrap_or_default();

        cached_results.retain(|kind, result| is_cache_hit(exercise, &targets, kind, result));

        Self {
            exercise,
            recorded: Recorded::load(course, exercise, &targets),
            results: cached_results,
            targets,
        }
    }

    /// Returns the targets that this run judges.
    pub(super) fn scheduled(&self) -> impl Iterator<Item = &Target> {
        self.targets.iter().filter(|target| target.scheduled)
    }

    fn recorded_outcome(&self, kind: &TargetKind) -> Option<RecordedOutcome<'_>> {
        // A stub that fails at its steps does so whatever the timing.
        let fails_at_steps = *kind == TargetKind::Stub && self.exercise.has_failing_steps();
        Some(RecordedOutcome {
            outcome: self.recorded.outcome(kind)?,
            varies: self.exercise.varies && !fails_at_steps,
            is_current: self.recorded.is_current(),
        })
    }

    /// Returns a target's recorded outcome if a changed message matters in this run. Messages that
    /// vary never fail a check, but `--write` updates them.
    pub(super) fn outcome_to_confirm(
        &self,
        kind: &TargetKind,
        write: bool,
    ) -> Option<RecordedOutcome<'_>> {
        self.recorded_outcome(kind)
            .filter(|recorded| write || !recorded.varies)
    }

    /// Returns how the stub and the wrong answers fail, if that is known for all of them. A current
    /// record supplies the outcomes of those that weren't judged.
    pub(super) fn failures(&self) -> Option<ExpectedFailures> {
        let mut wrong = BTreeMap::new();
        for target in &self.targets {
            if let TargetKind::Wrong(name) = &target.kind {
                wrong.insert(name.clone(), self.failure(&target.kind)?);
            }
        }

        let mut stub = self.failure(&TargetKind::Stub)?;
        // Only code to fix starts out like a wrong answer. Other stubs fail at a step.
        if !self.exercise.starts_with_fault() && !self.exercise.is_repair {
            stub.messages.clear();
        }
        Some(ExpectedFailures { stub, wrong })
    }

    fn failure(&self, kind: &TargetKind) -> Option<ExpectedFailure> {
        match (self.results.get(kind), self.recorded_outcome(kind)) {
            (Some(result), _) if !result.is_reusable() => None,
            (Some(result), Some(recorded)) => Some(recorded.updated(result)),
            (Some(result), None) => Some(result.outcome.clone()),
            (None, Some(recorded)) if recorded.is_current => Some(recorded.outcome.clone()),
            (None, _) => None,
        }
    }

    /// Returns how the judged outcomes differ from the record, with the name of each target.
    pub(super) fn differences(&self) -> Vec<(&str, Difference)> {
        let mut differences = Vec::new();
        for (kind, result) in &self.results {
            let name = match kind {
                TargetKind::Stub => "the stub",
                TargetKind::Wrong(name) => name,
                TargetKind::Solution | TargetKind::Lints | TargetKind::Names => continue,
            };
            let difference = match self.recorded_outcome(kind) {
                Some(recorded) => recorded.difference(result),
                None => Some(Difference::New),
            };
            if let Some(difference) = difference {
                differences.push((name, difference));
            }
        }

        if let Some(record) = &self.recorded.record {
            for name in record.failures.wrong.keys() {
                let kind = TargetKind::Wrong(name.clone());
                if !self.targets.iter().any(|target| target.kind == kind) {
                    differences.push((name, Difference::Removed));
                }
            }
        }
        differences
    }
}

/// Returns whether a cached result is still valid for its target, and logs why.
fn is_cache_hit(
    exercise: &Exercise,
    targets: &[Target],
    kind: &TargetKind,
    result: &TargetResult,
) -> bool {
    let name = exercise.version_key();
    let Some(target) = targets.iter().find(|target| target.kind == *kind) else {
        log::debug!("check cache miss for {name}, {kind:?}: the target no longer exists");
        return false;
    };

    if result.key != target.key(&result.outcome) {
        log::debug!("check cache miss for {name}, {kind:?}: its inputs changed");
        return false;
    }
    if !result.is_reusable() {
        log::debug!("check cache miss for {name}, {kind:?}: it had an environment error");
        return false;
    }

    log::debug!("check cache hit for {name}, {kind:?}");
    true
}

/// Returns everything that can be judged for an exercise, with the cache key of each target.
fn targets(
    course: &Course,
    exercise: &Exercise,
    inputs: Option<Inputs>,
    check_shadowing: bool,
) -> Result<Vec<Target>, CourseError> {
    if !exercise.has_solution() {
        return Ok(Vec::new());
    }

    let solution = course.solution(exercise)?;
    let stub = course.stub(exercise)?;
    let mut linted_files = course.original_files(exercise)?;
    linted_files.extend_from_slice(&solution);

    let normalizer = Normalizer::new(course, exercise)?;
    let mut targets = Vec::new();
    let mut add = |kind: TargetKind, files: Vec<File>| {
        let key = inputs
            .map(|inputs| target_key(inputs.own, &normalizer, &kind, &files))
            .unwrap_or_default();
        targets.push(Target {
            regression_key: inputs
                .and_then(|inputs| inputs.with_regressions)
                .map(|regressions| format!("{key} {regressions}")),
            key,
            kind,
            files,
            scheduled: false,
        });
    };

    // The wrong answers come right after the solution, so rustc can compile them incrementally.
    add(TargetKind::Stub, stub);
    add(TargetKind::Solution, solution.clone());
    // The static checks report diffs that cannot be read or applied.
    for (name, answer) in course.wrong_answers(exercise)? {
        if let Ok(base) = course.wrong_answer_base(exercise, &name, &solution)
            && let Ok(files) = answer.and_then(|answer| answer.apply(&base))
        {
            add(TargetKind::Wrong(name), files);
        }
    }
    for (name, files) in course.other_fixes(exercise)? {
        add(TargetKind::Wrong(name), files);
    }
    if let Some(files) = course.untested_fix(exercise)? {
        add(TargetKind::Wrong(UNTESTED_FIX.into()), files);
    }

    let has_style_check = match exercise.runner() {
        Runner::Rust => true,
        Runner::Python | Runner::Go => false,
    };
    if course.enforces(HouseRule::Style) && has_style_check {
        add(TargetKind::Lints, linted_files);
    }

    if check_shadowing
        && exercise.runner().uses_cargo()
        && let Some(files) = super::verify::shadowing::with_shadowed_prelude(exercise, solution)
    {
        add(TargetKind::Names, files);
    }
    Ok(targets)
}
