//! `dev check`: validates exercises and reports all findings in one run.
//!
//! The static checks run every time. The rules that need the compiler are verified one target at a
//! time, and the local cache keeps each result until its inputs change. The outcomes are then
//! compared with the exercise's verification record, which is never a reason to trust a target.

mod cache;
mod lint;
mod record;
mod verify;

mod exercise_check;
mod finding;
mod options;
mod parts;
mod plan;
mod report;
mod select;
mod stable_messages;
mod target;
mod write;

pub use cache::full_run::last_full_run;
pub use cache::local::LocalCache;
pub use finding::{Finding, Rule};
pub use lint::commands::check_commands;
pub use options::{Options, Scope};
pub use parts::check_parts;
pub use report::{Checked, Report};
pub use select::{default_seed, languages, select};

use std::collections::BTreeMap;
use std::path::Path;

use cache::keys::Keys;
use exercise_check::ExerciseCheck;
use target::{Target, TargetKind, TargetResult, TargetResults};
use verify::cargo_parity::{ParityJob, ParityResult};
use verify::run::{Item, RunOutput};
use verify::{calibration, command_parity, cpu_load, expectations, run};

use backlings_base::supervise::run_parallel;
use backlings_course::causes::OTHER_FIX;
use backlings_course::project::ticket::UNTESTED_FIX;
use backlings_course::{BrokenExercise, Course, Exercise, ExpectedFailure};
use backlings_diagnosis::FileNote;
use backlings_judge::{Judge, Verdict, unavailable};

/// Returns whether `course` is the official one, which has to follow more rules than `house_rules`.
pub fn is_official(course: &Course) -> bool {
    course.name() == "backlings"
}

/// A progress bar update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of completed tasks.
    pub done: usize,
    /// The total number of tasks.
    pub total: usize,
    /// A label for the most recent task.
    pub name: String,
}

/// Runs `dev check` on one course.
pub struct Checker<'a> {
    /// The course, without its broken exercises.
    pub course: &'a Course,
    /// The same judge that learners use.
    pub judge: &'a Judge,
    pub options: Options,
    /// The directory for caches and build output.
    pub state: &'a Path,
}

impl Checker<'_> {
    /// Checks the selected exercises. With `is_whole_course`, also runs the course-wide rules.
    ///
    /// # Errors
    /// Fails if the toolchain is unavailable or a course file cannot be written.
    pub fn check(
        &self,
        selected: &[&Exercise],
        broken_exercises: &[&BrokenExercise],
        is_whole_course: bool,
        on: &mut dyn FnMut(Progress),
    ) -> anyhow::Result<Report> {
        let options = &self.options;
        let is_full_run = options.scope.is_full();
        let cache = if is_full_run {
            LocalCache::of_full_run(self.state)
        } else {
            LocalCache::open(self.state)
        };

        let variants: Vec<Exercise> = selected
            .iter()
            .flat_map(|exercise| exercise.variants_in(&options.languages))
            .collect();
        let to_judge: &[Exercise] = if options.scope == Scope::Records {
            &[]
        } else {
            &variants
        };
        let keys = Keys::new(self.course, self.judge, to_judge)?;
        let mut checks = self.prepare(&variants, &keys, &cache);

        let background_load = options.load.then(cpu_load::Load::start);
        self.judge_scheduled(&mut checks, &cache, on);
        drop(background_load);

        if options.agree {
            self.check_parity(&mut checks, &cache, on);
        }
        if options.write {
            self.write(&mut checks)?;
        }

        let report = self.report(&checks, broken_exercises, is_whole_course);

        // A full run can be resumed until it has checked everything without a finding.
        let checked_everything =
            is_whole_course && options.agree && selected.iter().all(|exercise| can_run(exercise));
        let is_clean = report.findings().count() == 0;
        if is_full_run && checked_everything && is_clean {
            if options.write {
                self.write_full_run(&keys.compilers())?;
            }
            cache.end_full_run();
        }
        Ok(report)
    }

    /// Reads each variant's targets and cached results, and schedules the targets to judge.
    fn prepare<'e>(
        &self,
        variants: &'e [Exercise],
        keys: &Keys<'_>,
        cache: &LocalCache,
    ) -> Vec<ExerciseCheck<'e>> {
        let options = &self.options;
        let prepare = |_, exercise| {
            let (keys, cached_results) = if options.scope == Scope::Records {
                (None, TargetResults::new())
            } else {
                (Some(keys), cache.get(exercise))
            };
            let mut check =
                ExerciseCheck::new(self.course, exercise, keys, cached_results, options.names);
            if can_run(exercise) {
                plan::schedule(&mut check, options);
            }
            Some(check)
        };

        // Hashing the targets is most of the work when nothing has to be judged.
        let mut checks = BTreeMap::new();
        run_parallel(variants, options.jobs, &prepare, &mut |index, check| {
            checks.insert(index, check);
        });
        checks.into_values().collect()
    }

    /// Judges the scheduled targets, and stores the results in `checks` and in the cache.
    fn judge_scheduled(
        &self,
        checks: &mut [ExerciseCheck<'_>],
        cache: &LocalCache,
        on: &mut dyn FnMut(Progress),
    ) {
        let options = &self.options;

        // The results are moved out while they change, because the items borrow the checks.
        let mut results_by_check = Vec::new();
        for check in checks.iter_mut() {
            results_by_check.push(std::mem::take(&mut check.results));
        }
        let items = scheduled_items(checks, options);

        // Times mean nothing under an artificial load, so they aren't checked then.
        let slowdown = &|| {
            if options.load {
                None
            } else {
                Some(calibration::slowdown(self.judge, self.state))
            }
        };

        let mut remaining_targets: Vec<usize> = checks
            .iter()
            .map(|check| check.scheduled().count())
            .collect();
        let mut done = 0;
        let total = items.len();
        run::all(
            self.course,
            self.judge,
            &items,
            options.jobs,
            &mut |item, output| {
                let check = &checks[item.index];
                let exercise = check.exercise;
                let results = &mut results_by_check[item.index];

                let previous_result = results.remove(&item.target.kind);
                if let Some(mut result) = self.evaluate(check, item.target, output, slowdown) {
                    if let Some(previous_result) = previous_result {
                        result.merge(previous_result, item.target, options.scope.reruns_all());
                    }
                    results.insert(item.target.kind.clone(), result);
                }

                remaining_targets[item.index] -= 1;
                if remaining_targets[item.index] == 0 {
                    // Save after each exercise, so that an interrupted check can resume.
                    cache.save(exercise, results);
                }

                done += 1;
                on(Progress {
                    done,
                    total,
                    name: exercise.name.clone(),
                });
            },
        );

        for (check, results) in checks.iter_mut().zip(results_by_check) {
            check.results = results;
        }
    }

    /// Converts the output of running a target into its result.
    fn evaluate(
        &self,
        check: &ExerciseCheck<'_>,
        target: &Target,
        output: RunOutput,
        slowdown: &dyn Fn() -> Option<f64>,
    ) -> Option<TargetResult> {
        let (verdicts, file_notes) = match output {
            RunOutput::Verdicts(verdicts, file_notes) => (verdicts, file_notes),
            RunOutput::Lints(findings) => {
                // A linter runs no tests, so its outcome has no failures.
                let outcome = ExpectedFailure::new("passed", Vec::new());
                return Some(TargetResult {
                    key: target.key(&outcome).into(),
                    outcome,
                    findings,
                    ..TargetResult::default()
                });
            }
        };

        let exercise = check.exercise;
        let first_verdict = verdicts.first()?;
        let mut result = TargetResult::of_runs(&verdicts)?;
        result.key = target.key(&result.outcome).into();

        result.findings = unmet_expectations(exercise, target, &verdicts, &file_notes, slowdown);
        result
            .findings
            .retain(|finding| finding.counts(self.course));
        if let Some(variant) = describe_variant(exercise) {
            for finding in &mut result.findings {
                finding.what = format!("{variant}, {}", finding.what);
            }
        }

        // A solution counts as fully repeated even if a failed build left it with one verdict.
        if target.kind == TargetKind::Solution {
            result.runs = self.options.repeat;
        }

        let fastest = verdicts.iter().map(|verdict| verdict.run.as_millis()).min();
        result.run_ms = fastest.and_then(|time| u64::try_from(time).ok());
        result.verdict_ms =
            u64::try_from((first_verdict.compile + first_verdict.run).as_millis()).ok();
        result.near_limit = expectations::near_limit(exercise, first_verdict);
        Some(result)
    }

    /// Compares the targets that have no other findings with their language's own test command.
    fn check_parity(
        &self,
        checks: &mut [ExerciseCheck<'_>],
        cache: &LocalCache,
        on: &mut dyn FnMut(Progress),
    ) {
        // The results are updated in a copy, because the jobs borrow the checks.
        let mut results_by_check: Vec<TargetResults> =
            checks.iter().map(|check| check.results.clone()).collect();
        let parity_jobs = self.parity_jobs(checks);

        let mut done = 0;
        let total = parity_jobs.iter().map(|job| job.cases.len()).sum();
        let mut record = |command: &str, comparisons: Vec<ParityResult>| {
            for comparison in comparisons {
                let results = &mut results_by_check[comparison.index];
                if let Some(result) = results.get_mut(&comparison.kind) {
                    result.set_parity(comparison.mismatch);
                }
                cache.save(checks[comparison.index].exercise, results);
                done += 1;
            }
            let name = command.into();
            on(Progress { done, total, name });
        };

        let (cargo_jobs, other_jobs): (Vec<_>, Vec<_>) = parity_jobs
            .into_iter()
            .partition(|job| job.exercise.runner().uses_cargo());
        let work = |_, job: &ParityJob<'_>| Some(command_parity::run(self, job));
        run_parallel(
            &other_jobs,
            self.options.jobs,
            &work,
            &mut |_, comparisons| record("plain tests", comparisons),
        );
        if !cargo_jobs.is_empty() {
            self.compare_with_cargo(cargo_jobs, &mut |comparisons| {
                record("cargo test", comparisons)
            });
        }

        for (check, results) in checks.iter_mut().zip(results_by_check) {
            check.results = results;
        }
    }

    fn parity_jobs<'c>(&self, checks: &'c [ExerciseCheck<'_>]) -> Vec<ParityJob<'c>> {
        let mut jobs = Vec::new();
        for (index, check) in checks.iter().enumerate() {
            let exercise = check.exercise;
            let cases = plan::parity_cases(check, &self.options.scope);
            let has_test_command = exercise.is_cargo_target() || !exercise.runner().uses_cargo();
            if !cases.is_empty() && can_run(exercise) && has_test_command {
                jobs.push(ParityJob {
                    index,
                    exercise,
                    cases,
                });
            }
        }
        jobs
    }
}

fn scheduled_items<'c>(checks: &'c [ExerciseCheck<'_>], options: &Options) -> Vec<Item<'c>> {
    let mut items = Vec::new();
    for (index, check) in checks.iter().enumerate() {
        for target in check.scheduled() {
            items.push(Item {
                index,
                exercise: check.exercise,
                target,
                times: match target.kind {
                    TargetKind::Solution => options.repeat,
                    _ => 1,
                },
                recorded: check.outcome_to_confirm(&target.kind, options.write),
            });
        }
    }
    items
}

/// Returns how a target's verdicts, of which there is at least one, differ from what is expected.
fn unmet_expectations(
    exercise: &Exercise,
    target: &Target,
    verdicts: &[Verdict],
    file_notes: &[FileNote],
    slowdown: &dyn Fn() -> Option<f64>,
) -> Vec<Finding> {
    let first = &verdicts[0];
    match &target.kind {
        TargetKind::Stub => expectations::stub(exercise, first),
        TargetKind::Solution => {
            expectations::solution(exercise, &target.files, verdicts, file_notes, slowdown)
        }
        TargetKind::Names => expectations::names(exercise, first).into_iter().collect(),
        TargetKind::Wrong(name) => {
            let place = wrong_answer_place(exercise, name);
            expectations::wrong(&place, first).into_iter().collect()
        }
        TargetKind::Lints => Vec::new(),
    }
}

fn wrong_answer_place(exercise: &Exercise, name: &str) -> String {
    if let Some(cause) = name.strip_prefix(OTHER_FIX) {
        exercise.solution_dir_for(cause)
    } else if name == UNTESTED_FIX {
        format!("{} (the fix without its test)", exercise.solution_dir())
    } else {
        format!("{}/wrong/{name}.diff", exercise.solution_dir())
    }
}

/// Names an incident's cause or a ticket's language, to start a finding with.
fn describe_variant(exercise: &Exercise) -> Option<String> {
    if let Some(cause) = exercise.cause_name() {
        return Some(format!("with the cause {cause}"));
    }
    let ticket = exercise.ticket()?;
    Some(format!("in {}", ticket.language))
}

/// A lab that has no server gets only the static checks, and its records are left as they are. A
/// stage without a solution has nothing to judge, so it needs no programs here.
fn can_run(exercise: &Exercise) -> bool {
    !exercise.has_solution() || unavailable(exercise).is_none()
}
