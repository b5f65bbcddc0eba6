//! Follows a running test binary: its two streams, and the kit's events.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use backlings_base::supervise::{Cancel, Job, Outcome, Stream};

use super::kit_events::KitEvents;
use super::results::{Run, append_capped};
use super::{TestRunner, failure};
use crate::toolchains::rust::libtest::Reader;
use crate::{EnvironmentError, JudgeError, JudgeStep, prebuilt};

/// How often to look for the kit's events while the tests print nothing.
pub(super) const TICK: Duration = Duration::from_millis(20);

/// Everything that a test binary has reported so far.
pub(super) struct Output {
    pub(super) reader: Reader,
    pub(super) events: KitEvents,
    stderr: Vec<u8>,
}

/// What the tests have printed since the last look.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Printed {
    /// Nothing, for a whole [`TICK`].
    Nothing,
    /// The end of one of libtest's events.
    LibtestEvent,
    Other,
}

/// Is called whenever the [`Output`] may have changed, and reports its steps to the last argument.
pub(super) type React<'a> = dyn FnMut(&Output, Printed, &mut dyn FnMut(JudgeStep)) + 'a;

impl Output {
    fn push(&mut self, stream: Stream, bytes: &[u8]) -> Printed {
        if stream == Stream::Err {
            append_capped(&mut self.stderr, bytes);
        } else if self.reader.push(bytes) {
            return Printed::LibtestEvent;
        }
        Printed::Other
    }
}

impl TestRunner<'_> {
    /// Runs `job` until it ends, or until `end` is canceled.
    pub(super) fn follow(
        &self,
        job: &Job,
        events: KitEvents,
        end: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
        react: &mut React<'_>,
    ) -> Result<Run, JudgeError> {
        let mut output = Output {
            reader: Reader::new(self.format),
            events,
            stderr: Vec::new(),
        };

        // The job runs on another thread, because events also arrive while the tests print nothing.
        let outcome = thread::scope(|scope| {
            let (sender, chunks) = mpsc::channel();
            let run = move || {
                prebuilt::run_tests(self.supervisor, job, end, &mut |stream, bytes| {
                    let _ = sender.send((stream, bytes.to_vec()));
                })
            };
            let tests = thread::Builder::new()
                .spawn_scoped(scope, run)
                .map_err(|error| EnvironmentError::no_thread(&error))?;

            loop {
                let printed = match chunks.recv_timeout(TICK) {
                    Ok((stream, bytes)) => output.push(stream, &bytes),
                    Err(RecvTimeoutError::Timeout) => Printed::Nothing,
                    Err(RecvTimeoutError::Disconnected) => break,
                };

                // A test writes its events before it ends, so they are read after its result.
                output.events.update();
                react(&output, printed, on);
                if let Some(command) = output.events.take_command() {
                    on(JudgeStep::Running(command));
                }
            }
            tests
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        })?;
        self.finish(output, outcome)
    }

    /// Returns the run, unless it was canceled or the machine let it down.
    fn finish(&self, mut output: Output, outcome: Outcome) -> Result<Run, JudgeError> {
        if self.cancel.is_cancelled() {
            return Err(JudgeError::Cancelled);
        }
        if let Some(error) = failure::out_of_memory_error(outcome.termination, self.exercise.limits)
        {
            return Err(error.into());
        }
        if self.exercise.lab_server().is_some() {
            output.events.check_outage()?;
        }

        let mut report = output.reader.finish();
        report.other.extend(output.stderr);
        Ok(Run {
            report,
            kit: output.events.finish(),
            outcome,
            first_shown: None,
        })
    }
}
