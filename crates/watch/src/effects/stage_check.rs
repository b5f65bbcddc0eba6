//! Checks a waiting stage in the background, while the learner works on the next step. A waiting
//! ticket is checked in the same way, so "stage" stands for both here.
//!
//! The progress says which stages are waiting, and with which code. A check runs whenever suitable code
//! is on disk, so a restart, an `undo` or another terminal needs no special handling.
//!
//! A check during which the project was edited has no result, even if the edit was undone.

use std::collections::HashMap;
use std::sync::Arc;

use backlings_base::logging::LogError;
use backlings_base::supervise::Cancel;
use backlings_course::{ContentHash, Exercise};
use backlings_judge::project::has_edits;
use backlings_judge::{JudgeStep, Sources, Verdict};
use backlings_study::note::Note;
use backlings_study::project_note;
use backlings_workspace::WorkingCopy;
use backlings_workspace::judging::{self, Occasion};
use backlings_workspace::projects::TicketRepository;

use super::EffectRunner;
use crate::options::Presentation;
use crate::session::{CheckEvent, Event, Judged, Notice};
use crate::threads::background::{BackgroundTask, Shared};
use crate::threads::message::{Message, Report};
use crate::threads::worker;

/// A check without a result, for example after an edit that was undone, is tried once more.
const MAX_ATTEMPTS: usize = 2;

/// The check that is running, and what is kept from earlier runs.
#[derive(Default)]
pub(crate) struct StageChecks {
    running: Option<Running>,
    /// The previous check's thread. The screen doesn't wait while that stops its servers.
    ending: Option<BackgroundTask>,
    last_id: u64,
    /// The latest provisional pass, which saves its check from repeating the stage's own tests.
    pass: Option<Verdict>,
    /// The latest failure, until the learner opens its stage.
    failure: Option<Arc<Judged>>,
    /// How many checks of a stage's code have left it waiting.
    attempts: HashMap<(String, ContentHash), usize>,
}

struct Running {
    id: u64,
    stage: Exercise,
    sources: Sources,
    task: BackgroundTask,
}

impl StageChecks {
    pub(super) fn add_pass(&mut self, verdict: &Verdict) {
        self.pass = Some(verdict.clone());
        self.attempts.clear();
    }

    /// Returns whether a check is using the exercise's project, which only one run can do at a time.
    pub(super) fn is_using(&self, exercise: &Exercise) -> bool {
        let running = self.running.as_ref();
        running.is_some_and(|running| running.stage.code_dir() == exercise.code_dir())
    }

    /// Returns whether a check keeps the exercise from running. An image has a build of its own.
    pub(super) fn blocks(&self, exercise: &Exercise) -> bool {
        self.is_using(exercise) && exercise.runtime().is_none()
    }

    pub(super) fn stop(&mut self, reason: CheckEvent) -> Option<Event> {
        let running = self.running.take()?;
        log::info!("the check of {} was canceled", running.stage.name);

        running.task.cancel();
        self.ending = Some(running.task);
        Some(Event::StageCheck(reason))
    }

    /// Returns the failure that a check has found in exactly this code.
    pub(super) fn take_failure(
        &mut self,
        stage: &Exercise,
        hash: ContentHash,
    ) -> Option<Arc<Judged>> {
        let failure = self
            .failure
            .take_if(|it| it.verdict.exercise == stage.name)?;
        (failure.verdict.hash == hash).then_some(failure)
    }

    fn may_try(&self, stage: &Exercise, sources: &Sources) -> bool {
        let attempts = self.attempts.get(&(stage.name.clone(), sources.hash));
        attempts.is_none_or(|&attempts| attempts < MAX_ATTEMPTS)
    }
}

impl EffectRunner {
    /// An interview gets the whole machine, and a single run doesn't stay for a check.
    pub(super) fn allows_checks(&self) -> bool {
        self.mode.mock().is_none() && self.options.presentation != Presentation::Once
    }

    /// Stops a check that no longer applies, and starts one if a stage is ready for it.
    pub(crate) fn update_check(&mut self) -> Option<Event> {
        let Some(Running { stage, sources, .. }) = &self.checks.running else {
            return self.start_check();
        };

        let reason = if !is_unedited(&self.shared(), stage, sources) {
            CheckEvent::Edited
        } else if !self.allows_checks() || !self.progress().is_waiting(&stage.name) {
            CheckEvent::Stopped
        } else {
            return None;
        };

        let stopped = self.checks.stop(reason);
        self.start_check().or(stopped)
    }

    /// Returns whether opening an item would put aside the ticket that is being checked.
    pub(super) fn would_displace_check(&self, item: usize) -> bool {
        let exercise = self.exercise(item);
        let ticket = TicketRepository::new(&self.workspace, self.course(), exercise);
        self.checks.is_using(exercise) && ticket.is_some_and(|it| it.in_the_way().is_some())
    }

    fn start_check(&mut self) -> Option<Event> {
        if !self.allows_checks() {
            return None;
        }
        let course = self.exercise_list.course();
        let (stage, sources) = judging::stages_to_check(&self.workspace, course, self.progress())
            .into_iter()
            .find(|(stage, sources)| self.checks.may_try(stage, sources))?;

        self.checks.last_id += 1;
        let id = self.checks.last_id;
        let shared = Shared {
            judge: self.judge.for_background(self.checks.pass.clone()),
            ..self.shared()
        };
        let work = {
            let stage = stage.clone();
            let sources = sources.clone();
            move |cancel: &Cancel| {
                let judged = check(&shared, id, &stage, sources, cancel);
                shared.send(Message::StageCheck(id, Report::Ended(judged)));
            }
        };

        log::info!("the check of {} started", stage.name);
        let task = BackgroundTask::spawn("stage check", work).log_error("starting a check")?;
        self.checks.running = Some(Running {
            id,
            stage: stage.clone(),
            sources,
            task,
        });
        Some(Event::StageCheck(CheckEvent::Started {
            stage: stage.name.clone(),
            is_ticket: stage.is_ticket(),
        }))
    }

    /// Turns a report of check `id` into events, unless that check has been stopped.
    pub(crate) fn check_reported(&mut self, id: u64, report: Report) -> Vec<Event> {
        let Some(running) = self.checks.running.take_if(|running| running.id == id) else {
            return Vec::new();
        };

        let events = match report {
            Report::Progress { done, total } => {
                self.checks.running = Some(running);
                return vec![Event::StageCheck(CheckEvent::Progress { done, total })];
            }
            Report::Ended(Some(judged)) => self.finish_check(&running, judged),
            Report::Ended(None) => vec![Event::StageCheck(CheckEvent::Edited)],
        };

        self.checks.ending = Some(running.task);
        events
    }

    fn finish_check(&mut self, running: &Running, judged: Arc<Judged>) -> Vec<Event> {
        let Running { stage, sources, .. } = running;
        let verdict = &judged.verdict;
        log::info!("the check of {} ended: {}", stage.name, verdict.kind.name());

        // Another terminal may have just reset or passed the stage.
        self.store.refresh().log_error("rereading the progress");
        let before = self.progress().clone();
        let copy = WorkingCopy::new(&self.workspace, self.exercise_list.course(), stage);
        let recorded = judging::record(copy, verdict, sources, Occasion::Check, &mut self.store);

        let mut has_given_up = false;
        if self.progress().is_waiting(&stage.name) {
            let key = (stage.name.clone(), sources.hash);
            *self.checks.attempts.entry(key).or_default() += 1;
            has_given_up = !self.checks.may_try(stage, sources);
        }

        let has_passed = verdict.passed() && recorded.status.has_changed_progress();
        let has_failed =
            !verdict.passed() && (recorded.status.has_changed_progress() || has_given_up);
        if has_failed {
            self.checks.failure = Some(Arc::clone(&judged));
        }
        let ending = if has_passed || has_failed {
            CheckEvent::Ended(judged)
        } else {
            CheckEvent::Stopped
        };

        let mut events = self.progress_events();
        events.push(Event::StageCheck(ending));
        if has_passed {
            events.extend(self.week_ended(&before));
            // Any other note came with the provisional pass.
            let note = project_note(self.course(), self.progress(), stage);
            if let Some(note @ Note::ProjectFinished { .. }) = note {
                events.push(Event::LeadingNotice(Notice::note(&note)));
            }
        }

        events.extend(recorded.note.map(|note| Event::Notice(Notice::note(&note))));
        if !recorded.warnings.is_empty() {
            events.push(Event::warning(recorded.warnings.join("; ")));
        }
        events
    }
}

/// Runs check `id`. Returns `None` if it was canceled, or its tests may have seen other code.
fn check(
    shared: &Shared,
    id: u64,
    stage: &Exercise,
    sources: Sources,
    cancel: &Cancel,
) -> Option<Arc<Judged>> {
    let course = shared.list.course();
    let mut on_step = |step| {
        if let JudgeStep::Regressions { done, total, .. } = step {
            shared.send(Message::StageCheck(id, Report::Progress { done, total }));
        }
    };

    let judge = shared.judge.for_run(cancel);
    let request = judge.request(course, stage, &sources, cancel);
    let verdict = request.judge_once(&mut on_step).ok()?;

    let tested = verdict.updated_sources.as_deref().unwrap_or(&sources);
    if has_edits(&judge, stage, [&sources, tested]) || !is_unedited(shared, stage, &sources) {
        return None;
    }

    let mut judged = worker::judged(&shared.workspace, &request, verdict);
    // The servers stop along with the check.
    judged
        .notes
        .retain(|note| !matches!(note, Note::Server(_) | Note::Replica(_)));
    Some(Arc::new(judged))
}

fn is_unedited(shared: &Shared, stage: &Exercise, sources: &Sources) -> bool {
    let on_disk = Sources::read(shared.workspace.root(), stage);
    on_disk.is_ok_and(|on_disk| !has_edits(&shared.judge, stage, [sources, &on_disk]))
}
