//! Runs a test binary under supervision, and identifies the responsible test if the run hangs or
//! crashes.

mod evaluate;
mod failed_first;
pub(super) mod failure;
pub(crate) mod kit_events;
mod output;
mod overlap;
pub(crate) mod part_order;
mod results;
mod schedule;
mod scheduled;
pub(crate) mod with_servers;

use std::collections::HashSet;
use std::ffi::OsString;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use backlings_base::supervise::{
    Cancel, Cancelled, ExitKind, Job, Limits, Outcome, Stream, Supervisor, Termination,
};
use backlings_course::{Exercise, ExerciseLimits};

use crate::context::gates::Scheduling;
use crate::context::plan::{self, TestPlan};
use crate::labs::{self, LabVariable};
use crate::toolchains::rust::clean_env;
use crate::toolchains::rust::libtest::report::{TestResult, TestRun};
use crate::toolchains::rust::libtest::{self, Format};
use crate::{EnvironmentError, Failure, JudgeError, JudgeStep, prebuilt, set_env};
use failure::AbnormalExit;
use kit_events::KitEvents;
use output::{Output, Printed};
pub(crate) use results::Results;
use results::{KEEP, Run};

/// A run is killed after this many bytes of output.
const MAX_OUTPUT: u64 = 16 << 20;
/// The largest file that a test may write.
const MAX_FILE_SIZE: u64 = 256 << 20;

/// The environment variable that tells `kit/testing/seeded` which case to run.
const SEED: &str = "SEEDED_CASE";

/// A test binary, ready to run.
pub(super) struct TestRunner<'a> {
    pub(super) supervisor: &'a Supervisor,
    pub(super) binary: &'a Path,
    pub(super) exercise: &'a Exercise,
    /// The URLs of a lab's servers, and the paths of its tools.
    pub(super) lab_variables: &'a [LabVariable],
    /// Environment variables to set or remove.
    pub(super) env: &'a [(OsString, Option<OsString>)],
    /// If set, randomized tests run only the case with this seed.
    pub(super) seed: Option<u64>,
    /// Whether to also run tests that the learner wrote.
    pub(super) runs_learner_tests: bool,
    /// Whether panics print a backtrace.
    pub(super) backtrace: bool,
    pub(super) format: Format,
    /// The parent of each run's private temporary directory.
    pub(super) scratch: &'a Path,
    /// Where the tests may write their events.
    pub(super) events_dir: &'a Path,
    /// The working directory for the tests. Defaults to the temporary directory.
    pub(super) data: Option<&'a Path>,
    pub(super) plan: &'a TestPlan,
    /// If set, the judge decides when each test starts.
    pub(super) scheduling: Option<&'a Scheduling>,
    pub(super) cancel: &'a Cancel,
    /// A child of `cancel` that ends the run early but keeps the results so far.
    pub(super) stop: &'a Cancel,
}

/// A time budget shared by several runs.
struct Budget {
    processor: Duration,
    /// The wall-clock deadline.
    until: Instant,
}

impl Budget {
    /// Creates a budget that has the exercise's whole limits.
    fn full(limits: ExerciseLimits) -> Self {
        Self {
            processor: limits.cpu(),
            until: Instant::now() + limits.wall(),
        }
    }

    /// Creates a budget that has a fraction of the exercise's limits.
    fn divided_by(limits: ExerciseLimits, divisor: u32) -> Self {
        Self {
            processor: limits.cpu() / divisor,
            until: Instant::now() + limits.wall() / divisor,
        }
    }

    /// Returns the remaining wall-clock time, or `None` if either wall-clock or CPU time has run
    /// out.
    fn left(&self) -> Option<Duration> {
        let left = self.until.saturating_duration_since(Instant::now());
        (!left.is_zero() && !self.processor.is_zero()).then_some(left)
    }

    /// Deducts a run's CPU time. A run that timed out or printed too much uses up the whole budget.
    fn deduct(&mut self, outcome: &Outcome, abnormal_exit: Option<&AbnormalExit>) {
        self.processor = match abnormal_exit {
            Some(AbnormalExit::TimedOut(..) | AbnormalExit::TooMuchOutput) => Duration::ZERO,
            _ => self.processor.saturating_sub(outcome.cpu),
        };
    }
}

/// What a run that ended abnormally has left open.
struct Unfinished {
    /// The test that clearly caused a timeout.
    culprit: Option<String>,
    to_rerun: Vec<String>,
}

/// The names of the tests required for a pass.
pub(super) type Expected = Result<Vec<String>, JudgeError>;

impl<'a> TestRunner<'a> {
    /// Runs the tests that the plan selects. `list_expected` lists all required tests, and that
    /// list is returned with the results.
    pub(super) fn run(
        &self,
        list_expected: &(dyn Fn() -> Expected + Sync),
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(Results, Vec<String>), JudgeError> {
        let mut results = Results::default();
        let budget = Budget::full(self.exercise.limits);

        let expected = if self.exercise.isolate {
            let expected = list_expected()?;
            let mut tests = self.plan.select(&expected, self.exercise);
            let prefix = self.exercise.test_prefix();
            tests.sort_by_key(|name| !self.plan.starts_first(name, prefix));
            self.run_individually(&tests, budget, &mut results, on)?;
            expected
        } else {
            let (run, expected) = self.run_together(list_expected, &budget, on)?;
            if self.plan.show_output && run.outcome.termination == Termination::TooMuchOutput {
                return self.run_without_output(&expected, on);
            }
            let tests = self.plan.select(&expected, self.exercise);
            self.collect_or_rerun(run, &tests, &mut results, on)?;
            expected
        };

        results.stopped = self.stop.is_cancelled();
        if results.stopped && !results.has_culprit() {
            // The test that exceeded its deadline explains why the first run hit a limit.
            results.abnormal_exit = None;
        }
        Ok((results, expected))
    }

    /// Runs the tests again without collecting their output, because asking for that must not turn
    /// a pass into a failure.
    fn run_without_output(
        &self,
        expected: &[String],
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(Results, Vec<String>), JudgeError> {
        let plan = &TestPlan {
            show_output: false,
            ..self.plan.clone()
        };
        let quiet = TestRunner { plan, ..*self };

        let (mut results, expected) = quiet.run(&|| Ok(expected.to_vec()), on)?;
        results.printed_too_much = results.abnormal_exit.is_none();
        Ok((results, expected))
    }

    /// Runs all tests in one process. If the learner's own tests are included, the run doesn't need
    /// the list of required tests, so the list is computed in parallel.
    fn run_together(
        &self,
        list_expected: impl FnOnce() -> Expected + Send,
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(Run, Vec<String>), JudgeError> {
        if let Some(scheduling) = self.scheduling {
            let expected = list_expected()?;
            let run = match self.start_scheduled(scheduling, &expected, budget, on)? {
                Some(run) => run,
                None => self.start_planned(budget, on)?,
            };
            return Ok((run, expected));
        }

        if !self.runs_learner_tests {
            let expected = list_expected()?;
            // Without a filter, libtest would run every test. An empty name matches no tests.
            let mut args = vec!["--exact", ""];
            args.extend(expected.iter().map(String::as_str));
            return Ok((self.start(&args, budget, on)?, expected));
        }

        thread::scope(|scope| {
            let listing = thread::Builder::new()
                .spawn_scoped(scope, list_expected)
                .map_err(|error| EnvironmentError::no_thread(&error))?;
            let run = self.start_planned(budget, on);

            match listing.join() {
                Ok(Err(JudgeError::Cancelled)) => Err(JudgeError::Cancelled),
                Ok(expected) => Ok((run?, expected?)),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        })
    }

    /// Runs the tests that the plan selects, in the order that it asks for.
    fn start_planned(
        &self,
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Run, JudgeError> {
        if let Some(filter) = &self.plan.filter {
            let args = filter.arguments(self.exercise.test_prefix());
            let args: Vec<&str> = args.iter().map(String::as_str).collect();
            return self.start(&args, budget, on);
        }

        // Tests take turns with their servers, which only works within a process.
        let has_servers = self.exercise.lab_server().is_some() || self.exercise.edits_project();
        if self.plan.first.is_empty() || has_servers {
            return self.start(&[], budget, on);
        }
        self.start_failed_first(budget, on)
    }

    /// Collects the results of the first run. If it ended abnormally, reruns the unfinished tests
    /// individually.
    fn collect_or_rerun(
        &self,
        mut run: Run,
        expected: &[String],
        results: &mut Results,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(), JudgeError> {
        results.add_output_and_times(&mut run);
        results.first_shown.clone_from(&run.first_shown);
        let abnormal_exit =
            failure::abnormal_exit(&run.outcome, run.report.finished, self.exercise);
        let Some(abnormal_exit) = abnormal_exit else {
            results.tests = run
                .report
                .tests
                .into_iter()
                .map(|test| (test.name, test.end))
                .collect();
            return Ok(());
        };
        results.crash_output = run.outcome.stderr.text();

        let timed_out = matches!(abnormal_exit, AbnormalExit::TimedOut(..));
        let Unfinished { culprit, to_rerun } =
            self.take_finished(run, timed_out, expected, results);
        let is_culprit_known = culprit.is_some();
        results.abnormal_exit = Some((abnormal_exit, culprit));

        if self.exercise.edits_project() && timed_out {
            // The service is slow, and each rerun would have to start it again.
            results
                .tests
                .extend(to_rerun.into_iter().map(|name| (name, None)));
            return Ok(());
        }

        // Once the culprit is known, the remaining tests run only for completeness. The learner has
        // waited long enough, so they get a smaller budget.
        let divisor = if is_culprit_known {
            4
        } else if timed_out {
            2
        } else {
            1
        };
        let budget = Budget::divided_by(self.exercise.limits, divisor);

        let first_output = std::mem::take(&mut results.output);
        self.run_individually(&to_rerun, budget, results, on)?;

        // Show the output only once, from the run in which the culprit failed.
        let rerun_found_culprit = !is_culprit_known && results.has_culprit();
        if !rerun_found_culprit {
            results.output = first_output;
        }
        Ok(())
    }

    /// Adds the tests of an abnormally ended run that need no rerun to `results`, and returns the rest.
    fn take_finished(
        &self,
        run: Run,
        timed_out: bool,
        expected: &[String],
        results: &mut Results,
    ) -> Unfinished {
        // If a test ran for more than half of both the time limit and the total run time, it is
        // clearly the culprit and doesn't need to be rerun.
        let now = Instant::now();
        let hang_threshold = self.exercise.limits.cpu().max(run.outcome.wall) / 2;

        // Rerun the tests that were in progress first. If the culprit is still unknown, it is one
        // of them.
        let mut culprit = None;
        let mut to_rerun = Vec::new();
        for test in run.report.tests {
            if test.end.is_some() {
                results.tests.push((test.name, test.end));
            } else if timed_out && now - test.since > hang_threshold {
                if culprit.is_none() {
                    culprit = Some(test.name.clone());
                }
                results.tests.push((test.name, None));
            } else {
                to_rerun.push(test.name);
            }
        }

        let has_started = |name: &String| {
            to_rerun.contains(name) || results.tests.iter().any(|(recorded, _)| recorded == name)
        };
        let not_started: Vec<String> = expected
            .iter()
            .filter(|name| !has_started(name))
            .cloned()
            .collect();
        to_rerun.extend(not_started);

        Unfinished { culprit, to_rerun }
    }

    /// Runs each test in its own process, with one budget for all of them.
    fn run_individually(
        &self,
        names: &[String],
        mut budget: Budget,
        results: &mut Results,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(), JudgeError> {
        for (done, name) in names.iter().enumerate() {
            on(JudgeStep::Testing {
                done,
                total: names.len(),
            });
            if budget.left().is_none() || self.stop.is_cancelled() {
                results.tests.push((name.clone(), None));
                continue;
            }
            self.run_alone(name, &mut budget, results)?;
        }
        Ok(())
    }

    /// Runs one test in its own process. It becomes the culprit if it is the first to end abnormally.
    fn run_alone(
        &self,
        name: &str,
        budget: &mut Budget,
        results: &mut Results,
    ) -> Result<(), JudgeError> {
        let mut run = self.start(&[name, "--exact", "--no-capture"], budget, &mut |_| {})?;
        let abnormal_exit =
            failure::abnormal_exit(&run.outcome, run.report.finished, self.exercise);
        budget.deduct(&run.outcome, abnormal_exit.as_ref());

        let is_culprit = abnormal_exit.is_some() && !results.has_culprit();
        if is_culprit {
            results.output.clear();
        }
        results.add_output_and_times(&mut run);

        let test = run.report.tests.into_iter().find(|test| test.name == name);
        let mut result = test.and_then(|test| test.end);
        if let Some(TestResult::Failed { output, .. }) = &mut result
            && self.plan.interactive
        {
            // The output isn't captured in these runs, so the panic is on stderr.
            let stderr = run.outcome.stderr.text();
            let failure = failure::failure(name.into(), &stderr, None);
            if results.kit.failures.describe(name, failure).facts.ends_run {
                *output = stderr;
                self.stop.cancel();
            }
        }

        if let Some(abnormal_exit) = abnormal_exit {
            results.tests.push((name.into(), None));
            if is_culprit {
                results.abnormal_exit = Some((abnormal_exit, Some(name.into())));
                results.crash_output = run.outcome.stderr.text();
            }
        } else if result.is_some() {
            results.tests.push((name.into(), result));
        }
        Ok(())
    }

    /// Runs the test binary with `args` until it ends, and reports its progress to `on`.
    fn start(
        &self,
        args: &[&str],
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Run, JudgeError> {
        let mut job = self.job(&self.with_output(args), budget);
        let events = KitEvents::listen(self.events_dir, &mut job)?;

        let mut reported_failures = HashSet::new();
        self.follow(&job, events, self.stop, on, &mut |output, printed, on| {
            if printed == Printed::LibtestEvent {
                let (done, total) = output.reader.progress();
                on(JudgeStep::Testing { done, total });
                if self.plan.interactive {
                    self.report_failures(output, &mut reported_failures, on);
                }
            }
        })
    }

    /// Adds the option that collects the output of passing tests, if the plan asks for that.
    fn with_output<'s>(&self, args: &[&'s str]) -> Vec<&'s str> {
        let mut args = args.to_vec();
        // The parser for the text format doesn't support this option.
        if self.plan.show_output && self.format == Format::Json {
            args.insert(0, "--show-output");
        }
        args
    }

    /// Reports the failures that aren't in `reported` yet.
    fn report_failures(
        &self,
        output: &Output,
        reported: &mut HashSet<String>,
        on: &mut dyn FnMut(JudgeStep),
    ) {
        for test in &output.reader.report.tests {
            if !reported.contains(&test.name)
                && let Some(failure) = self.take_failure(test, &output.events)
            {
                reported.insert(test.name.clone());
                on(JudgeStep::Failed(Box::new(failure)));
            }
        }
    }

    /// Describes a test's failure while the run goes on. If the test exceeded its own deadline, this stops
    /// the run.
    fn take_failure(&self, test: &TestRun, events: &KitEvents) -> Option<Failure> {
        let Some(TestResult::Failed { output, message }) = &test.end else {
            return None;
        };
        // The text format only has the output at the end of the run.
        if output.is_empty() && self.format == Format::Plain {
            return None;
        }

        let failure = evaluate::failure(&test.name, output, message.clone(), self.exercise);
        let failure = events.report.failures.describe(&test.name, failure);
        if failure.facts.ends_run {
            self.stop.cancel();
        }
        Some(failure)
    }

    fn job(&self, args: &[&str], budget: &Budget) -> Job {
        let mut env = clean_env();
        set_env(&mut env, "RUSTC_BOOTSTRAP", "1");
        let backtrace = if self.backtrace { "1" } else { "0" };
        set_env(&mut env, "RUST_BACKTRACE", backtrace);
        if self.exercise.edits_project() {
            let threads = overlap::working_tests();
            set_env(&mut env, "RUST_TEST_THREADS", threads.to_string());
        }

        labs::set_variables(&mut env, self.lab_variables);
        env.extend_from_slice(self.env);
        if let Some(seed) = self.seed {
            set_env(&mut env, SEED, seed.to_string());
        }
        if let Some(data) = self.data {
            set_env(&mut env, "CARGO_MANIFEST_DIR", data);
        }

        let args = self.format.arguments().iter().chain(args);
        Job {
            program: self.binary.into(),
            args: args.map(Into::into).collect(),
            dir: self.data.unwrap_or(self.scratch).to_path_buf(),
            env,
            limits: Limits {
                wall: budget.left().unwrap_or_default(),
                cpu: Some(budget.processor),
                ..test_limits(self.exercise)
            },
            scratch: Some(self.scratch.to_path_buf()),
        }
    }

    /// Returns a runner that uses `binary` and enables backtraces.
    pub(super) fn traced(&self, binary: &'a Path) -> Self {
        Self {
            binary,
            backtrace: true,
            plan: &plan::COMPLETE,
            scheduling: None,
            stop: self.cancel,
            ..*self
        }
    }

    /// Runs a single test and returns its uncaptured output, which includes the backtrace.
    pub(super) fn backtrace(&self, name: &str) -> Result<String, Cancelled> {
        let budget = Budget::divided_by(self.exercise.limits, 4);
        match self.start(&[name, "--exact", "--no-capture"], &budget, &mut |_| {}) {
            Ok(run) => Ok(String::from_utf8_lossy(&run.report.other).into_owned()),
            Err(JudgeError::Environment(_)) => Ok(String::new()),
            Err(JudgeError::Cancelled) => Err(Cancelled),
        }
    }

    /// Lists the required tests: those defined in the staged `tests.rs`, which always comes from
    /// the course. Tests in any other file are the learner's own, regardless of their names.
    pub(super) fn list_required_tests(&self) -> Expected {
        let budget = Budget::divided_by(self.exercise.limits, 2);
        let mut output = Vec::new();
        let outcome = prebuilt::run_tests(
            self.supervisor,
            &self.job(&["--list"], &budget),
            self.cancel,
            &mut |stream, bytes| {
                if stream == Stream::Out {
                    output.extend_from_slice(bytes);
                }
            },
        )?;

        match outcome.termination {
            Termination::Cancelled => Err(JudgeError::Cancelled),
            Termination::Exited(ExitKind::Code(0)) => {
                let source = format!("{}/tests.rs", self.exercise.dir());
                let mut tests = libtest::listed(&output, &source);
                tests.retain(|name| name.starts_with(self.exercise.test_prefix()));
                Ok(tests)
            }
            // Running the binary will reveal the problem.
            _ => Ok(Vec::new()),
        }
    }
}

/// Returns the limits for running an exercise's tests.
pub fn test_limits(exercise: &Exercise) -> Limits {
    Limits {
        wall: exercise.limits.wall(),
        cpu: Some(exercise.limits.cpu()),
        memory: Some(exercise.limits.memory()),
        file_size: Some(MAX_FILE_SIZE),
        kept_output: KEEP,
        max_output: MAX_OUTPUT,
    }
}
