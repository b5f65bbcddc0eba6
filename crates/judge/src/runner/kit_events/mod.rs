//! Reads the typed events that the kit appends to a file. `docs/reference/events.md` defines them.
//!
//! The learner's code can write to that file too, so everything that is kept of it has a limit, and
//! no event decides whether a test passes.

mod failures;
mod sections;
#[cfg(test)]
mod tests;
mod waits;

use std::collections::BTreeMap;
use std::io::{self, Read as _};
use std::path::Path;

use backlings_base::logging::LogError;
use backlings_base::supervise::Job;
use serde::Deserialize;
use tempfile::NamedTempFile;

use crate::external::outage;
use crate::line_buffer::LineBuffer;
use crate::{EnvironmentError, RunNote, set_env};
use failures::FailureEvent;
pub(crate) use failures::ReportedFailures;
use sections::SectionEvent;
use waits::{WaitEvent, Waits};

/// The environment variable with the file's path.
const VARIABLE: &str = "BACKLINGS_EVENTS";
/// The environment variable that asks the kit to report its waits.
const WAITS_VARIABLE: &str = "BACKLINGS_WAITS";

/// How many bytes of events a run may write.
const MAX_BYTES: u64 = 16 << 20;

#[derive(Debug, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
enum Event {
    Failure(FailureEvent),
    Section(SectionEvent),
    Note(NoteEvent),
    Running { command: String },
    ProgramKilled { name: String },
    ProgramFailed { problem: String, log: String },
    Waiting(WaitEvent),
    WaitEnded { id: u64 },
}

#[derive(Debug, Deserialize)]
struct NoteEvent {
    text: String,
    kind: Option<NoteKind>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum NoteKind {
    Measurement,
    Summary,
}

/// What the kit has reported for the verdict.
#[derive(Default)]
pub(crate) struct KitReport {
    pub(crate) failures: ReportedFailures,
    /// The notes by their text, so that their order doesn't depend on the tests' timing.
    pub(crate) notes: BTreeMap<String, RunNote>,
}

impl KitReport {
    /// Adds the report of another run.
    pub(crate) fn extend(&mut self, other: Self) {
        self.failures.extend(other.failures);
        self.notes.extend(other.notes);
    }
}

/// Follows the file while the tests run, and deletes it when it is dropped.
pub struct KitEvents {
    file: io::Take<NamedTempFile>,
    lines: LineBuffer,
    pub(crate) report: KitReport,
    pub(super) waits: Waits,
    /// The slow command that has started since the last [`Self::take_command`].
    command: Option<String>,
    /// The first outage, because it may have caused the others.
    outage: Option<EnvironmentError>,
}

impl KitEvents {
    /// Creates an empty file in `dir`, and tells `job` about it.
    ///
    /// # Errors
    /// Fails if the file can't be created.
    pub fn listen(dir: &Path, job: &mut Job) -> io::Result<Self> {
        let file = NamedTempFile::with_prefix_in("events-", dir)?;
        set_env(&mut job.env, VARIABLE, file.path());
        Ok(Self::following(file))
    }

    fn following(file: NamedTempFile) -> Self {
        Self {
            file: file.take(MAX_BYTES),
            lines: LineBuffer::default(),
            report: KitReport::default(),
            waits: Waits::default(),
            command: None,
            outage: None,
        }
    }

    /// Asks `job` to report the waits of its `tests` too.
    pub(super) fn ask_for_waits(&mut self, tests: Vec<String>, job: &mut Job) {
        self.waits = Waits::of(tests);
        set_env(&mut job.env, WAITS_VARIABLE, "1");
    }

    /// Reads the events that have arrived.
    pub(crate) fn update(&mut self) {
        let mut bytes = Vec::new();
        self.file
            .read_to_end(&mut bytes)
            .log_error("reading the tests' events");

        let mut events = Vec::new();
        self.lines.push(&bytes, &mut |line| {
            // A course's kit may be newer than we are.
            events.extend(serde_json::from_slice(&line.head).log_error("reading an event"));
        });
        for event in events {
            self.apply(event);
        }
    }

    fn apply(&mut self, event: Event) {
        match event {
            Event::Failure(failure) => self.report.failures.push(failure),
            Event::Section(section) => self.report.failures.sections.push(section),
            Event::Note(NoteEvent { text, kind }) => {
                let note = match kind {
                    Some(NoteKind::Measurement) => RunNote::Measurement(text.clone()),
                    Some(NoteKind::Summary) => RunNote::Summary(text.clone()),
                    None => RunNote::Remark(text.clone()),
                };
                self.report.notes.insert(text, note);
            }
            Event::Running { command } => {
                let command = command.replace(char::is_control, "");
                self.command = Some(format!("{command:.60}"));
            }
            Event::ProgramKilled { name } => {
                self.outage.get_or_insert_with(|| outage::killed(&name));
            }
            Event::ProgramFailed { problem, log } => {
                let error = || outage::failed(&problem, &log);
                self.outage.get_or_insert_with(error);
            }
            Event::Waiting(wait) => self.waits.begin(wait),
            Event::WaitEnded { id } => self.waits.end(id),
        }
    }

    /// Returns the slow command that has started since the last call, if any.
    pub(super) fn take_command(&mut self) -> Option<String> {
        self.command.take()
    }

    /// Reads the remaining events of a run that has ended.
    ///
    /// # Errors
    /// Fails if one of a lab's programs has been killed or has crashed.
    pub fn check_outage(&mut self) -> Result<(), EnvironmentError> {
        self.update();
        self.outage.take().map_or(Ok(()), Err)
    }

    /// Reads the remaining events of a run that has ended, and returns those for the verdict.
    pub(crate) fn finish(mut self) -> KitReport {
        self.update();
        self.report
    }
}

/// Returns whether a thread runs `test`. In a prebuilt binary, a module's name comes first.
fn is_named_after(thread: &str, test: &str) -> bool {
    let modules = thread.strip_suffix(test);
    modules.is_some_and(|it| it.is_empty() || it.ends_with("::"))
}
