//! Starts the tests that failed last time before the others.
//!
//! libtest always runs tests in alphabetical order, so those tests get their own process. The rest
//! run concurrently in a second process, which keeps the whole run from taking longer.

use std::sync::mpsc;
use std::thread;

use backlings_base::supervise::{LimitExceeded, Termination};

use super::results::Run;
use super::{Budget, TestRunner, failure};
use crate::verdict::filter::libtest_names;
use crate::{EnvironmentError, JudgeError, JudgeStep};

impl TestRunner<'_> {
    /// Runs all tests in two processes and returns their combined results.
    pub(super) fn start_failed_first(
        &self,
        budget: &Budget,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Run, JudgeError> {
        let prefix = self.exercise.test_prefix();
        let names: Vec<String> = self
            .plan
            .first
            .iter()
            .flat_map(|test| libtest_names(test, prefix))
            .collect();

        let mut first_args = vec!["--exact"];
        let mut remaining_args = vec!["--exact"];
        for name in &names {
            first_args.push(name);
            remaining_args.extend(["--skip", name]);
        }

        thread::scope(|scope| {
            let (sender, steps) = mpsc::channel();
            let spawn = |index: usize, args, sender: mpsc::Sender<_>| {
                let args: Vec<&str> = args;
                let run = move || {
                    self.start(&args, budget, &mut |step| {
                        let _ = sender.send((index, step));
                    })
                };
                thread::Builder::new()
                    .spawn_scoped(scope, run)
                    .map_err(|error| EnvironmentError::no_thread(&error))
            };
            let first_thread = spawn(0, first_args, sender.clone())?;
            let remaining_thread = spawn(1, remaining_args, sender)?;

            // Report the sum of both processes' progress.
            let mut done_by_process = [0; 2];
            let mut total_by_process = [0; 2];
            for (index, step) in steps {
                let JudgeStep::Testing { done, total } = step else {
                    on(step);
                    continue;
                };
                done_by_process[index] = done;
                total_by_process[index] = total;
                on(JudgeStep::Testing {
                    done: done_by_process.iter().sum(),
                    total: total_by_process.iter().sum(),
                });
            }

            let [first, remaining] = [first_thread, remaining_thread].map(|thread| {
                let run = thread.join();
                run.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
            });
            let mut run = self.merge(first?, remaining?);

            // The CPU time limit applies to both processes together.
            if self.is_normal(&run) && run.outcome.cpu > budget.processor {
                run.outcome.termination =
                    Termination::Exceeded(LimitExceeded::Cpu(run.outcome.cpu));
            }
            Ok(run)
        })
    }

    fn is_normal(&self, run: &Run) -> bool {
        failure::abnormal_exit(&run.outcome, run.report.finished, self.exercise).is_none()
    }

    /// Combines two runs. If one of them ended abnormally, so does the result.
    fn merge(&self, first: Run, rest: Run) -> Run {
        let (mut run, other) = if self.is_normal(&first) {
            (rest, first)
        } else {
            (first, rest)
        };
        run.report.tests.extend(other.report.tests);
        run.report.printed.extend(other.report.printed);
        run.report.other.extend(other.report.other);
        run.kit.extend(other.kit);
        run.outcome.wall = run.outcome.wall.max(other.outcome.wall);
        run.outcome.cpu += other.outcome.cpu;
        run.outcome.left_behind += other.outcome.left_behind;
        run
    }
}
