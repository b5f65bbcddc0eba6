//! Runs a test binary under supervision, and identifies the responsible test if the run hangs or
//! crashes.

mod backtrace;
pub(crate) mod binary;
mod evaluate;
mod failed_first;
pub(super) mod failure;
pub(super) mod libtest;
mod libtest_text;
pub(super) mod plan;

use std::collections::{BTreeSet, HashSet};
use std::ffi::OsString;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use backlings_base::supervise::{
    Cancel, Cancelled, ExitKind, Job, Limits, Outcome, Stream, Supervisor, Termination, cores,
};
use backlings_course::{Exercise, ExerciseLimits};

use super::labs::{self, Endpoint};
use super::toolchain::{clean_env, set_env};
use super::{EnvironmentError, JudgeError, JudgeStep, prebuilt};
use failure::AbnormalExit;
use libtest::{Format, Reader, Report, TestResult};
use plan::TestPlan;

/// A run is killed after this many bytes of output.
const MAX_OUTPUT: u64 = 16 << 20;
/// The largest file that a test may write.
const MAX_FILE_SIZE: u64 = 256 << 20;

/// How many of a stage's tests may run at once. Each one can start several processes of the service,
/// which would exceed the memory limit on a machine with many cores.
const MAX_STAGE_THREADS: usize = 4;

/// The environment variable that tells `kit/seeded` which case to run.
const SEED: &str = "SEEDED_CASE";

/// The prefix of a line on stderr that one of the kit's simulators addresses to the learner.
/// The rows of a table may follow it.
const SIMULATOR_NOTE: &str = "simulator note: ";
/// The maximum number of such notes in a verdict.
const MAX_SIMULATOR_NOTES: usize = 8;

/// A test binary, ready to run.
pub(super) struct TestRunner<'a> {
    pub(super) supervisor: &'a Supervisor,
    pub(super) binary: &'a Path,
    pub(super) exercise: &'a Exercise,
    /// The URLs of a lab's server.
    pub(super) endpoints: &'a [Endpoint],
    /// Environment variables to set or remove.
    pub(super) env: &'a [(OsString, Option<OsString>)],
    /// If set, randomized tests run only the case with this seed.
    pub(super) seed: Option<u64>,
    /// Whether to also run tests that the learner wrote.
    pub(super) own: bool,
    /// Whether panics print a backtrace.
    pub(super) backtrace: bool,
    pub(super) format: Format,
    /// The parent of each run's private temporary directory.
    pub(super) scratch: &'a Path,
    /// The working directory for the tests. Defaults to the temporary directory.
    pub(super) data: Option<&'a Path>,
    pub(super) plan: &'a TestPlan,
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
    /// Creates a budget by dividing the exercise's limits by `part`.
    fn new(limits: ExerciseLimits, part: u32) -> Self {
        Self {
            processor: limits.cpu() / part,
            until: Instant::now() + limits.wall() / part,
        }
    }

    /// Returns the remaining wall-clock time, or `None` if either wall-clock or CPU time has run
    /// out.
    fn left(&self) -> Option<Duration> {
        let left = self.until.saturating_duration_since(Instant::now());
        (!left.is_zero() && !self.processor.is_zero()).then_some(left)
    }

    /// Deducts a run's CPU time. A run that timed out or printed too much uses up the whole budget.
    fn take(&mut self, outcome: &Outcome, abnormal_exit: Option<&AbnormalExit>) {
        self.processor = match abnormal_exit {
            Some(AbnormalExit::TimedOut(..) | AbnormalExit::TooMuchOutput) => Duration::ZERO,
            _ => self.processor.saturating_sub(outcome.cpu),
        };
    }
}

/// The names of the tests required for a pass.
pub(super) type Expected = Result<Vec<String>, JudgeError>;

/// One run of the test binary.
pub(super) struct Run {
    pub(super) report: Report,
    pub(super) outcome: Outcome,
}

/// The combined results of running an exercise's tests.
#[derive(Default)]
pub(super) struct Results {
    /// Each test's name and result. The result is `None` if the test did not finish.
    pub(super) tests: Vec<(String, Option<TestResult>)>,
    /// The names and output of the passing tests that printed something.
    pub(super) printed: Vec<(String, String)>,
    /// Whether the passing tests printed too much for their output to be collected.
    pub(super) printed_too_much: bool,
    /// Whether the run was stopped because a test exceeded its own deadline.
    pub(super) stopped: bool,
    /// How the run ended abnormally, if it did, and in which test.
    pub(super) abnormal_exit: Option<(AbnormalExit, Option<String>)>,
    /// The stderr of the run that ended abnormally, which may contain a panic.
    pub(super) crash_output: String,
    /// Any output other than libtest's.
    pub(super) output: Vec<u8>,
    /// The notes that a simulator printed.
    pub(super) simulator_notes: BTreeSet<String>,
    /// The number of processes that the tests left running.
    pub(super) left_behind: usize,
    /// The total wall-clock time.
    pub(super) wall: Duration,
    /// The total CPU time.
    pub(super) processor: Duration,
}

impl<'a> TestRunner<'a> {
    /// Runs the tests that the plan selects. `expected` lists all required tests, and that list is
    /// returned with the results.
    pub(super) fn run(
        &self,
        expected: &(dyn Fn() -> Expected + Sync),
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(Results, Vec<String>), JudgeError> {
        let mut results = Results::default();
        let budget = Budget::new(self.exercise.limits, 1);
        let expected = if self.exercise.isolate {
            let expected = expected()?;
            let mut tests = self.plan.select(&expected, self.exercise);
            let prefix = self.exercise.test_prefix();
            tests.sort_by_key(|name| !self.plan.starts_first(name, prefix));
            self.run_individually(&tests, budget, &mut results, on)?;
            expected
        } else {
            let (run, expected) = self.run_together(expected, &budget, on)?;
            if self.plan.show_output && run.outcome.termination == Termination::TooMuchOutput {
                // Asking for the output must not turn a pass into a failure.
                let plan = &TestPlan {
                    show_output: false,
                    ..self.plan.clone()
                };
                let quiet = TestRunner { plan, ..*self };
                let (mut results, expected) = quiet.run(&|| Ok(expected.clone()), on)?;
                results.printed_too_much = results.abnormal_exit.is_none();
                return Ok((results, expected));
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

    /// Runs all tests in one process. If the learner's own tests are included, the run doesn't need
    /// the list of required tests, so the list is computed in parallel.
    fn run_together(
        &self,
        expected: impl FnOnce() -> Expected + Send,
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(Run, Vec<String>), JudgeError> {
        if !self.own {
            let expected = expected()?;
            // Without a filter, libtest would run every test. An empty name matches no tests.
            let mut args = vec!["--exact", ""];
            args.extend(expected.iter().map(String::as_str));
            return Ok((self.start(&args, budget, on)?, expected));
        }
        thread::scope(|scope| {
            let listing = thread::Builder::new()
                .spawn_scoped(scope, expected)
                .map_err(|error| EnvironmentError::no_thread(&error))?;
            let run = match &self.plan.filter {
                Some(filter) => {
                    let args = filter.arguments(self.exercise.test_prefix());
                    let args: Vec<&str> = args.iter().map(String::as_str).collect();
                    self.start(&args, budget, on)
                }
                // A lab's tests take turns with their server, which only works within a process.
                None if self.plan.first.is_empty() || self.exercise.lab_server().is_some() => {
                    self.start(&[], budget, on)
                }
                None => self.start_failed_first(budget, on),
            };
            match listing.join() {
                Ok(Err(JudgeError::Cancelled)) => Err(JudgeError::Cancelled),
                Ok(expected) => Ok((run?, expected?)),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        })
    }

    /// Collects the results of the first run. If it ended abnormally, reruns the unfinished tests
    /// individually.
    fn collect_or_rerun(
        &self,
        run: Run,
        expected: &[String],
        results: &mut Results,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(), JudgeError> {
        results.take(&run);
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
        let now = Instant::now();
        // If a test ran for more than half of both the time limit and the total run time, it is
        // clearly the culprit and doesn't need to be rerun.
        let long = self.exercise.limits.cpu().max(run.outcome.wall) / 2;
        let hangs = |test: &libtest::TestRun| {
            matches!(abnormal_exit, AbnormalExit::TimedOut(..))
                && test.end.is_none()
                && now - test.since > long
        };
        let culprit = run
            .report
            .tests
            .iter()
            .find(|test| hangs(test))
            .map(|test| test.name.clone());
        // Rerun the tests that were in progress first. If the culprit is still unknown, it is one
        // of them.
        let mut again = Vec::new();
        for test in run.report.tests {
            if test.end.is_some() || hangs(&test) {
                results.tests.push((test.name, test.end));
            } else {
                again.push(test.name);
            }
        }
        let known = |name: &String| {
            again.contains(name) || results.tests.iter().any(|(done, _)| done == name)
        };
        let rest: Vec<String> = expected
            .iter()
            .filter(|name| !known(name))
            .cloned()
            .collect();
        again.extend(rest);
        if self.exercise.edits_project() && matches!(abnormal_exit, AbnormalExit::TimedOut(..)) {
            // The service is slow, and each rerun would have to start it again.
            results
                .tests
                .extend(again.into_iter().map(|name| (name, None)));
            results.abnormal_exit = Some((abnormal_exit, culprit));
            return Ok(());
        }
        // Once the culprit is known, the remaining tests run only for completeness. The learner has
        // waited long enough, so they get a smaller budget.
        let culprit_known = culprit.is_some();
        let part = match abnormal_exit {
            _ if culprit_known => 4,
            AbnormalExit::TimedOut(..) => 2,
            _ => 1,
        };
        let budget = Budget::new(self.exercise.limits, part);
        results.abnormal_exit = Some((abnormal_exit, culprit));
        let printed = std::mem::take(&mut results.output);
        self.run_individually(&again, budget, results, on)?;
        // Show the output only once, from the run in which the culprit failed.
        if culprit_known || !results.has_culprit() {
            results.output = printed;
        }
        Ok(())
    }

    /// Runs each test in its own process, with one budget for all of them.
    fn run_individually(
        &self,
        names: &[String],
        mut budget: Budget,
        results: &mut Results,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(), JudgeError> {
        let mut culprit = results.has_culprit();
        for (done, name) in names.iter().enumerate() {
            on(JudgeStep::Testing {
                done,
                total: names.len(),
            });
            if budget.left().is_none() || self.stop.is_cancelled() {
                results.tests.push((name.clone(), None));
                continue;
            }
            let mut quiet = |_: JudgeStep| {};
            let run = self.start(&[name, "--exact", "--no-capture"], &budget, &mut quiet)?;
            let abnormal_exit =
                failure::abnormal_exit(&run.outcome, run.report.finished, self.exercise);
            budget.take(&run.outcome, abnormal_exit.as_ref());
            if abnormal_exit.is_some() && !culprit {
                results.output.clear();
            }
            results.take(&run);
            let mut end = run
                .report
                .tests
                .into_iter()
                .find(|test| test.name == *name)
                .and_then(|test| test.end);
            if let Some(TestResult::Failed { output, .. }) = &mut end
                && self.plan.interactive
            {
                // The output isn't captured in these runs, so the panic is on stderr.
                let errors = run.outcome.stderr.text();
                if failure::panic(&errors).is_some_and(|panic| failure::is_deadline(&panic.message))
                {
                    *output = errors;
                    self.stop.cancel();
                }
            }
            match abnormal_exit {
                None => results
                    .tests
                    .extend(end.map(|end| (name.clone(), Some(end)))),
                Some(abnormal_exit) => {
                    results.tests.push((name.clone(), None));
                    if !culprit {
                        results.abnormal_exit = Some((abnormal_exit, Some(name.clone())));
                        results.crash_output = run.outcome.stderr.text();
                        culprit = true;
                    }
                }
            }
        }
        Ok(())
    }

    fn start(
        &self,
        args: &[&str],
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Run, JudgeError> {
        let mut reader = Reader::new(self.format);
        let mut errors = Vec::new();
        let mut reported = HashSet::new();
        // The parser for the text format doesn't support this option.
        let show_output = self.plan.show_output && self.format == Format::Json;
        let options = show_output.then_some("--show-output").into_iter();
        let args: Vec<&str> = options.chain(args.iter().copied()).collect();
        let outcome = prebuilt::run_tests(
            self.supervisor,
            &self.job(&args, budget),
            self.stop,
            &mut |stream, bytes| match stream {
                Stream::Out => {
                    if reader.push(bytes) {
                        let (done, total) = reader.progress();
                        on(JudgeStep::Testing { done, total });
                        if self.plan.interactive {
                            self.report_failures(&reader, &mut reported, on);
                        }
                    }
                }
                Stream::Err => append_capped(&mut errors, bytes),
            },
        )?;
        if self.cancel.is_cancelled() {
            return Err(JudgeError::Cancelled);
        }
        if let Some(error) = failure::out_of_memory_error(outcome.termination, self.exercise.limits)
        {
            return Err(error.into());
        }
        let mut report = reader.finish();
        report.other.extend_from_slice(&errors);
        Ok(Run { report, outcome })
    }

    /// Reports the failures that aren't in `reported` yet, and stops the run if a test exceeded its
    /// own deadline.
    fn report_failures(
        &self,
        reader: &Reader,
        reported: &mut HashSet<String>,
        on: &mut dyn FnMut(JudgeStep),
    ) {
        for test in &reader.report.tests {
            if let Some(TestResult::Failed { output, message }) = &test.end
                && !output.is_empty()
                && reported.insert(test.name.clone())
            {
                let failure = evaluate::failure(&test.name, output, message.clone(), self.exercise);
                if failure::is_deadline(&failure.message) {
                    self.stop.cancel();
                }
                on(JudgeStep::Failed(failure));
            }
        }
    }

    fn job(&self, args: &[&str], budget: &Budget) -> Job {
        let mut env = clean_env();
        set_env(&mut env, "RUSTC_BOOTSTRAP", "1");
        let backtrace = if self.backtrace { "1" } else { "0" };
        set_env(&mut env, "RUST_BACKTRACE", backtrace);
        if self.exercise.edits_project() {
            let threads = cores().min(MAX_STAGE_THREADS);
            set_env(&mut env, "RUST_TEST_THREADS", threads.to_string());
        }
        labs::set_urls(&mut env, self.endpoints);
        env.extend_from_slice(self.env);
        if let Some(seed) = self.seed {
            set_env(&mut env, SEED, seed.to_string());
        }
        if let Some(data) = self.data {
            set_env(&mut env, "CARGO_MANIFEST_DIR", data);
        }
        let all = self.format.arguments().iter().chain(args);
        Job {
            program: self.binary.into(),
            args: all.map(Into::into).collect(),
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
            stop: self.cancel,
            ..*self
        }
    }

    /// Runs a single test and returns its uncaptured output, which includes the backtrace.
    pub(super) fn backtrace(&self, name: &str) -> Result<String, Cancelled> {
        let budget = Budget::new(self.exercise.limits, 4);
        match self.start(&[name, "--exact", "--no-capture"], &budget, &mut |_| {}) {
            Ok(run) => Ok(String::from_utf8_lossy(&run.report.other).into_owned()),
            Err(JudgeError::Environment(_)) => Ok(String::new()),
            Err(JudgeError::Cancelled) => Err(Cancelled),
        }
    }

    /// Lists the required tests: those defined in the staged `tests.rs`, which always comes from
    /// the course. Tests in any other file are the learner's own, regardless of their names.
    pub(super) fn list_required_tests(&self) -> Expected {
        let budget = Budget::new(self.exercise.limits, 2);
        let mut output = Vec::new();
        let listed = prebuilt::run_tests(
            self.supervisor,
            &self.job(&["--list"], &budget),
            self.cancel,
            &mut |stream, bytes| {
                if stream == Stream::Out {
                    output.extend_from_slice(bytes);
                }
            },
        )?;
        match listed.termination {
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

/// How many bytes of each stream to retain.
const KEEP: usize = 64 << 10;

impl Results {
    fn has_culprit(&self) -> bool {
        let abnormal_exit = self.abnormal_exit.as_ref();
        abnormal_exit.is_some_and(|(_, test)| test.is_some())
    }

    fn take(&mut self, run: &Run) {
        append_capped(&mut self.output, &run.report.other);
        self.printed.extend_from_slice(&run.report.printed);
        let errors = run.outcome.stderr.text();
        let mut lines = errors.lines().peekable();
        while let Some(note) = lines.find_map(|line| line.strip_prefix(SIMULATOR_NOTE)) {
            let mut note = vec![note];
            note.extend(std::iter::from_fn(|| {
                lines.next_if(|it| it.starts_with("| "))
            }));
            self.simulator_notes.insert(note.join("\n"));
        }
        self.left_behind += run.outcome.left_behind;
        self.wall += run.outcome.wall;
        self.processor += run.outcome.cpu;
    }
}

fn append_capped(output: &mut Vec<u8>, bytes: &[u8]) {
    let room = KEEP.saturating_sub(output.len()).min(bytes.len());
    output.extend_from_slice(&bytes[..room]);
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
