//! Runs a project's tests according to a [`Schedule`], and reports what they find as they go.

use std::collections::HashMap;
use std::time::Instant;

use backlings_base::fs_util::create_dir_all;
use backlings_base::logging::LogError;

use super::evaluate::short_name;
use super::kit_events::KitEvents;
use super::output::{Output, Printed, TICK};
use super::overlap::{MAX_OVERLAP, Overlap};
use super::results::Run;
use super::schedule::Schedule;
use super::{Budget, TestRunner};
use crate::context::gates::{self, Gates, Scheduling};
use crate::toolchains::rust::libtest::Format;
use crate::toolchains::rust::libtest::report::TestResult;
use crate::{CpuUse, Failure, JudgeError, JudgeStep, set_env};

impl TestRunner<'_> {
    /// Runs the tests that the plan selects among `expected`. Returns `None` if they can't be held back, and
    /// so have to run in libtest's order.
    pub(super) fn start_scheduled(
        &self,
        scheduling: &Scheduling,
        expected: &[String],
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Option<Run>, JudgeError> {
        let selected = self.plan.select(expected, self.exercise);
        let Some(mut scheduler) = Scheduler::new(self, scheduling, expected, &selected) else {
            return Ok(None);
        };

        let mut args = vec!["--exact"];
        args.extend(selected.iter().map(String::as_str));
        let mut job = self.job(&self.with_output(&args), budget);
        let threads = (selected.len() + 1).to_string();
        set_env(&mut job.env, "RUST_TEST_THREADS", threads);
        set_env(&mut job.env, gates::VARIABLE, &scheduling.dir);
        job.limits.memory = job.limits.memory.map(|it| it * MAX_OVERLAP as u64);

        let mut events = KitEvents::listen(self.events_dir, &mut job)?;
        let tests = scheduler.schedule.names().map(String::from);
        events.ask_for_waits(tests.collect(), &mut job);

        let mut run = self.stop.with_child(|end| {
            self.follow(&job, events, end, on, &mut |output, printed, on| {
                scheduler.advance(output, printed, on);
                if scheduler.schedule.can_end_early() {
                    end.cancel();
                }
            })
        })?;
        scheduler.correct(&mut run);
        Ok(Some(run))
    }
}

/// The state of a scheduled run.
struct Scheduler<'a> {
    runner: &'a TestRunner<'a>,
    schedule: Schedule,
    gates: Gates,
    overlap: Overlap,
    /// When each test's gate was opened.
    starts: HashMap<String, Instant>,
    last_start: Instant,
    failures: HashMap<String, Failure>,
    reported: Reported,
}

/// What the caller has been told.
#[derive(Default)]
struct Reported {
    progress: (usize, usize),
    failure: Option<String>,
    /// The time of the wait's event, which identifies it.
    wait: Option<Instant>,
    /// This starts as `true` if the plan leaves out some of the open part's tests.
    has_open_part_ended: bool,
}

impl<'a> Scheduler<'a> {
    fn new(
        runner: &'a TestRunner<'a>,
        scheduling: &Scheduling,
        expected: &[String],
        selected: &[String],
    ) -> Option<Self> {
        let exercise = runner.exercise;
        let tests = Vec::from_iter(selected.iter().map(|it| short_name(it, exercise)));
        if tests.is_empty() || !tests.iter().all(|it| scheduling.gated_tests.contains(it)) {
            return None;
        }
        // The text format only has a failure's message at the end of a complete run.
        if runner.format == Format::Plain {
            return None;
        }

        let part_of = |test: &String| exercise.parts.of_test(&short_name(test, exercise));
        let mut left_out = expected.iter().filter(|test| !selected.contains(test));
        let reported = Reported {
            has_open_part_ended: left_out.any(|test| part_of(test) == runner.plan.open_part),
            ..Reported::default()
        };

        let dir = &scheduling.dir;
        let schedule = Schedule::new(tests, &exercise.parts, runner.plan);
        create_dir_all(dir).log_error("preparing the tests' gates")?;
        Some(Self {
            runner,
            gates: Gates::close(dir, schedule.names()).log_error("closing the tests' gates")?,
            schedule,
            overlap: Overlap::new(exercise.limits.memory()),
            starts: HashMap::new(),
            last_start: Instant::now(),
            failures: HashMap::new(),
            reported,
        })
    }

    fn advance(&mut self, output: &Output, printed: Printed, on: &mut dyn FnMut(JudgeStep)) {
        if printed == Printed::Nothing {
            self.overlap.sample();
        }
        self.take_results(output);
        self.start_test(output);

        self.report_results(on);
        self.report_wait(&output.events, on);
    }

    fn take_results(&mut self, output: &Output) {
        let exercise = self.runner.exercise;
        for test in &output.reader.report.tests {
            let name = short_name(&test.name, exercise);
            if let Some(result) = &test.end
                && self.schedule.is_running(&name)
            {
                log::debug!("test {name} has ended");
                self.schedule.finish(&name, *result == TestResult::Ok);
                let failure = self.runner.take_failure(test, &output.events);
                self.failures.extend(failure.map(|it| (name, it)));
            }
        }
    }

    /// Gives each test a head start, so that they also ask for a shared service in their order.
    fn start_test(&mut self, output: &Output) {
        if output.reader.report.planned == 0 {
            self.last_start = Instant::now();
        }

        let running = self.schedule.running().count();
        let waiting = self.schedule.running();
        let waiting = waiting.filter(|test| only_waits(test, &output.events));
        let is_too_soon = running > 0 && self.last_start.elapsed() < TICK;
        if is_too_soon || !self.overlap.admits(running, waiting.count()) {
            return;
        }
        let Some(test) = self.schedule.start_next() else {
            return;
        };

        log::debug!("test {test} starts, next to {running} others");
        self.gates.open(test);
        self.last_start = Instant::now();
        self.starts.insert(test.into(), self.last_start);
        self.overlap.test_started();
    }

    fn report_results(&mut self, on: &mut dyn FnMut(JudgeStep)) {
        let progress = self.schedule.progress();
        if progress != self.reported.progress {
            self.reported.progress = progress;
            let (done, total) = progress;
            on(JudgeStep::Testing { done, total });
        }

        if self.reported.failure.is_none()
            && let Some(test) = self.schedule.first_failure()
            && let Some(failure) = self.failures.get(test)
        {
            self.reported.failure = Some(test.into());
            on(JudgeStep::Failed(Box::new(failure.clone())));
        }

        if !self.reported.has_open_part_ended
            && let Some(number) = self.schedule.passed_open_part()
        {
            self.reported.has_open_part_ended = true;
            on(JudgeStep::OpenPartPassed(number));
        }
    }

    /// Reports the wait of the test that comes first in the schedule.
    fn report_wait(&mut self, events: &KitEvents, on: &mut dyn FnMut(JudgeStep)) {
        let waits_of = |test: Option<&str>| {
            let mut waits = events.waits.open();
            waits.find(|(_, wait)| wait.test.as_deref() == test)
        };
        let first = self.schedule.running().find_map(|it| waits_of(Some(it)));
        let first = first.or_else(|| waits_of(None));

        let reported_at = first.map(|(at, _)| *at);
        if reported_at == self.reported.wait {
            return;
        }
        self.reported.wait = reported_at;

        on(JudgeStep::TestWaiting(first.map(|(at, wait)| {
            let mut wait = Box::new(wait.clone());
            wait.remaining = wait.remaining.saturating_sub(at.elapsed());
            wait
        })));
    }

    /// libtest says that all tests started at once, which would blame a timeout on those that were held back.
    fn correct(self, run: &mut Run) {
        run.report.tests.retain_mut(|test| {
            let name = short_name(&test.name, self.runner.exercise);
            let Some(&start) = self.starts.get(&name) else {
                return false;
            };
            test.since = start;
            true
        });
        run.first_shown = self.reported.failure;
    }
}

fn only_waits(test: &str, events: &KitEvents) -> bool {
    let mut waits = events.waits.open().map(|(_, wait)| wait);
    waits.any(|it| it.test.as_deref() == Some(test) && it.cpu_use != Some(CpuUse::Busy))
}
