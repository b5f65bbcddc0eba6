//! Performs the session's effects on the workspace, the progress store, the judge and the editor.

mod agenda;
pub(crate) mod documents;
mod editor;
mod inspect;
mod interview;
pub(crate) mod items;
mod joining;
pub(crate) mod mode;
mod part_solution;
mod reading;
mod real_check;
pub(crate) mod reload;
mod skip;
pub(crate) mod stage_check;
mod undo;
mod versions;

use std::io;
use std::sync::Arc;
use std::sync::mpsc::Sender;

use anyhow::Result;
use backlings_base::logging::LogError;
use backlings_base::paths;
use backlings_course::{Course, Exercise};
use backlings_judge::{Judge, Sources, StageScope, TestPlan, Verdict};
use backlings_progress::{Entry, Event as Logged, Progress, Store};
use backlings_study::interview::Help;
use backlings_study::note::Audience;
use backlings_study::{LearnerSpeed, activity, arrival_note, passed_parts};
use backlings_ui::terminal::{Terminal, with_default_stop};
use backlings_workspace::judging::{self, Occasion};
use backlings_workspace::projects::TicketRepository;
use backlings_workspace::reading::{record_solution_use, record_tip};
use backlings_workspace::{WorkingCopy, Workspace, answers, feedback, rewind, setup, sync};
use jiff::Timestamp;

use crate::exercise_list::ExerciseList;
use crate::file_watcher::FileWatcher;
use crate::keybindings::Action;
use crate::options::Options;
use crate::session::{CheckEvent, Effect, Event, Judged, Notice, Purpose, Reload};
use crate::threads::background::{BackgroundTask, Shared};
use crate::threads::input::Signals;
use crate::threads::message::Message;
use crate::threads::worker::{Job, Worker};
use mode::Mode;
use stage_check::StageChecks;

/// Runs the session's effects and owns the resources they need.
pub(super) struct EffectRunner {
    pub(super) workspace: Workspace,
    pub(super) store: Store,
    pub(super) exercise_list: Arc<ExerciseList>,
    /// The item whose files are watched.
    pub(super) current: usize,
    pub(super) files: FileWatcher,
    /// Declared before `terminal` so that it's dropped first, which stops any test run before the
    /// terminal is restored.
    pub(super) worker: Worker,
    pub(super) checks: StageChecks,
    /// Whether the next run is only due to arriving at its exercise.
    pub(super) has_just_arrived: bool,
    /// The latest check with a real tool. Replacing it cancels it.
    pub(super) real_check: Option<BackgroundTask>,
    /// The latest collection of an incident's evidence. Replacing it cancels it.
    pub(super) inspection: Option<BackgroundTask>,
    pub(super) judge: Judge,
    pub(super) terminal: Terminal,
    pub(super) signals: Signals,
    pub(super) options: Options,
    pub(super) tx: Sender<Message>,
    /// The events that wait until the exercises have been listed again.
    pub(super) events_after_reload: Vec<Event>,
    /// The learner's pace, as estimated at startup. It stays fixed so that the schedule doesn't
    /// shift mid-session.
    pub(super) speed: LearnerSpeed,
    pub(super) mode: Mode,
    /// The progress that the exercises were last compared with.
    pub(super) last_progress: Progress,
    /// Whether the learner has asked for the exercise to judge. They haven't if it is only the one
    /// that the session starts at.
    pub(super) may_switch_ticket: bool,
}

impl EffectRunner {
    pub(super) fn course(&self) -> &Course {
        self.exercise_list.course()
    }

    pub(super) fn exercise(&self, item: usize) -> &Exercise {
        self.exercise_list.exercise(item)
    }

    pub(super) fn progress(&self) -> &Progress {
        self.store.progress()
    }

    pub(super) fn working_copy(&self, item: usize) -> WorkingCopy<'_> {
        WorkingCopy::new(&self.workspace, self.course(), self.exercise(item))
    }

    /// Returns an item's working copy along with the store that its changes go to.
    pub(super) fn editing(&mut self, item: usize) -> (WorkingCopy<'_>, &mut Store) {
        let list = &self.exercise_list;
        let copy = WorkingCopy::new(&self.workspace, list.course(), list.exercise(item));
        (copy, &mut self.store)
    }

    pub(super) fn shared(&self) -> Shared {
        Shared {
            judge: self.judge.clone(),
            workspace: self.workspace.clone(),
            list: Arc::clone(&self.exercise_list),
            tx: self.tx.clone(),
        }
    }

    /// Performs an effect and returns any events that it produces immediately.
    pub(super) fn perform(&mut self, effect: Effect) -> Result<Vec<Event>> {
        let mut events = Vec::new();
        match effect {
            Effect::Watch(item) => events = self.watch(item),
            Effect::Judge(id, item, plan) => events = self.judge(id, item, plan),
            Effect::AwaitRequest(item) => events = self.await_request(item),
            Effect::Add(name) => {
                if let Some(exercise) = self.exercise_list.add(&name) {
                    let item = items::describe(&self.exercise_list, exercise, self.progress());
                    events.push(Event::Added(Box::new(item)));
                }
            }
            Effect::Check(id, mut items) => {
                items.retain(|&item| self.can_recheck(item));
                self.worker.submit(Job::Check { id, items });
            }
            Effect::LoadAgenda(purpose) => events.extend(self.load_agenda(purpose)),
            Effect::Review(name) => return self.review(&name),
            Effect::QueueReview(item) => return self.queue_review(item),
            Effect::ResumeSchedule => return self.resume_schedule(),
            Effect::Cancel => self.worker.cancel(),
            Effect::Advise(item, judged) => self.worker.enqueue(Job::Advise(item, judged)),
            Effect::RunMain(item, judged) => self.worker.enqueue(Job::RunMain(item, judged)),
            Effect::LoadChapter(item) => {
                events.extend(self.chapter_of(item));
                events.push(Event::OwnChapterShown);
            }
            Effect::LoadReading(section) => {
                events.extend(self.chapter(&section, None));
                events.push(self.details());
            }
            Effect::RevealPartSolution(item, part) => {
                events.push(self.reveal_part_solution(item, part)?)
            }
            Effect::LoadSolution(item) => events.push(self.solution(item)?),
            Effect::RecordHintUse(item) => {
                self.update_problem(item, |problem| problem.help.extend([Help::Hint]))?;
            }
            Effect::RecordSolutionUse(item) => {
                let (copy, store) = self.editing(item);
                record_solution_use(copy.exercise, None, store)?;
            }
            Effect::RecordComplexity(item, answers) => {
                self.update_problem(item, |problem| problem.complexity = Some(*answers))?;
            }
            Effect::RealCheck(item) => events.push(self.start_real_check(item)?),
            Effect::Inspect(item) => events.extend(self.start_inspection(item)),
            Effect::SetCurrent(item) => events.extend(self.set_current(item)?),
            Effect::PutProjectFirst(item) => events.push(self.put_project_first(item)?),
            Effect::FollowRoadmap => events.push(self.set_first_project(None)?),
            Effect::Record(item, judged, occasion) => events = self.record(item, &judged, occasion),
            Effect::SetPending(items) => {
                for item in items {
                    let name = &self.exercise_list.exercise(item).name;
                    self.store.reopen(name, Timestamp::now())?;
                }
                events = self.progress_events();
            }
            Effect::ShowHint(item, index) => {
                let (copy, store) = self.editing(item);
                feedback::record_hint(copy, index, store)?;
                // The project may have switched to another framework since the details were loaded.
                events.push(self.details());
            }
            Effect::RecordTip(tip) => {
                // If this fails, the tip appears once more.
                record_tip(&self.workspace, tip.name()).log_error("recording a tip");
            }
            Effect::CopyEdit(item) => return self.copy_edit(item),
            Effect::PreviewReset(name) => events.extend(self.preview_reset(&name)),
            Effect::Reset(name, size) => return self.reset(&name, size),
            Effect::ToggleSkip(name) => return self.toggle_skip(name),
            Effect::Join { item, is_confirmed } => return self.join(item, is_confirmed),
            Effect::SkipAhead(stage) => return self.skip_ahead(&stage),
            Effect::ApplyPatch(item) => events = self.apply_patch(item),
            Effect::Undo { is_confirmed } => return self.undo(is_confirmed),
            // The event loop handles these, because they affect the screen.
            Effect::Open(..)
            | Effect::OpenDocument(_)
            | Effect::Practice(_)
            | Effect::Suspend
            | Effect::Redraw
            | Effect::Reload(_)
            | Effect::Quit(_) => {}
        }
        Ok(events)
    }

    fn watch(&mut self, item: usize) -> Vec<Event> {
        self.current = item;
        self.has_just_arrived = true;

        let mut events = Vec::new();
        let installed = setup::install_version(&self.workspace, self.course(), self.exercise(item));
        if let Err(error) = installed {
            events.push(Event::warning(format!("{error:#}")));
        }

        self.files.watch(item, std::time::Instant::now());
        events.push(self.details());
        events
    }

    /// An exercise under review was reset to its stub but still counts as done, so it is skipped. So
    /// are the stages, or a project in the middle of an edit would fail them all. An exercise that
    /// passed in another language has no answer in this one.
    fn can_recheck(&self, item: usize) -> bool {
        let progress = self.progress();
        let exercise = self.exercise(item);
        let answered = answers::version_to_recheck(self.working_copy(item), progress);

        !progress.in_review(&exercise.name)
            && !exercise.edits_project()
            && answered.language() == exercise.language()
    }

    /// Stores the learner's place, and returns any notice about arriving there.
    fn set_current(&mut self, item: usize) -> Result<Vec<Event>> {
        let name = &self.exercise_list.exercise(item).name;
        // If the learner hasn't moved, keep what another terminal may have just chosen.
        let has_moved = self.progress().current.as_ref() != Some(name);
        self.store.browse(|progress| {
            if has_moved {
                progress.set_current(name);
            }
        })?;

        if self.mode.mock().is_some() {
            // An interview's time per problem is measured between these entries.
            self.log(item, Logged::Open)?;
            return Ok(Vec::new());
        }

        let place = self.progress().place_before_review().map(String::from);
        let mut events = vec![Event::ReturnTo(place)];

        let note = arrival_note(self.course(), self.progress(), self.exercise(item));
        events.extend(note.map(|note| Event::DeferredNotice(Notice::note(&note))));
        Ok(events)
    }

    fn copy_edit(&mut self, item: usize) -> Result<Vec<Event>> {
        let (copy, store) = self.editing(item);
        let saved = feedback::copy_clone_edit(copy, store)?;

        let mut sentences = vec!["Copied. From now on, edit the workspace's file.".to_string()];
        sentences.extend(saved.describe(&self.workspace));
        let notice = Notice::good(undo::paragraph(&sentences));
        Ok(self.after_replacement(vec![Event::Replaced, Event::Notice(notice)]))
    }

    fn log(&mut self, item: usize, event: Logged) -> Result<()> {
        let name = &self.exercise_list.exercise(item).name;
        let entry = Entry::event(Timestamp::now(), name, event);
        Ok(self.store.record(&entry)?)
    }

    /// Records that the learner opened the current item, and reports the schedule status.
    pub(super) fn begin(&mut self) -> Event {
        // This only improves time tracking, and other operations report a read-only store.
        let action = "recording that the exercise was opened";
        match self.mode {
            Mode::Interview { .. } => {
                self.log(self.current, Logged::Open).log_error(action);
            }
            Mode::Course { .. } => {
                let name = &self.exercise_list.exercise(self.current).name;
                self.store
                    .note_opened(name, Timestamp::now())
                    .log_error(action);
            }
        }

        if self.store.progress().plan.is_some() {
            let course = self.exercise_list.course();
            let activity = activity(course, &self.store)
                .log_error("reading the history")
                .unwrap_or_default();
            self.speed = LearnerSpeed::of(course, &activity);
        }
        self.schedule_status()
    }

    fn review(&mut self, name: &str) -> Result<Vec<Event>> {
        let course = self.exercise_list.course();
        let Some(exercise) = course.exercise(name) else {
            return Ok(Vec::new());
        };
        let copy = WorkingCopy::new(&self.workspace, course, exercise);
        let saved = rewind::review(copy, &mut self.store)?;
        self.files.ignore_writes_so_far();

        let mut events = vec![Event::ReviewStarted(name.into())];
        events.extend(self.reset_report(name, format!("Reset {name} for review."), &saved));
        Ok(events)
    }

    /// Returns the notes. A failure is only logged, and the next command reports it.
    pub(super) fn sync_with_git(&mut self) -> Vec<String> {
        let course = self.exercise_list.course();
        sync::sync_with_git(&self.workspace, course, &mut self.store).notes
    }

    /// Picks up progress changes made by other processes.
    pub(super) fn refresh(&mut self) -> Vec<Event> {
        let mut events = Vec::new();
        events.extend(self.follow_interview());

        let has_changed = self.store.refresh().log_error("rereading the progress");
        if has_changed == Some(true) {
            events.extend(self.progress_events());
        }

        events.extend(self.update_index().into_iter().map(Event::warning));
        events.extend(self.reason_to_reload().map(Event::Outdated));
        events.push(self.schedule_status());
        events.extend(self.notices());
        events
    }

    /// Reports everything on screen that follows from the stored progress.
    pub(super) fn progress_events(&self) -> Vec<Event> {
        let sequence = self.exercise_list.sequence(self.progress());
        let mut events = vec![Event::Sequence(Box::new(sequence)), self.details()];
        events.extend(self.load_agenda(Purpose::Refresh));
        events
    }

    fn put_project_first(&mut self, item: usize) -> Result<Event> {
        let course = self.course();
        let exercise = self.exercise(item);
        let project = backlings_study::current_project(course, self.store.progress(), exercise);
        match project.map(String::from) {
            Some(project) => self.set_first_project(Some(&project)),
            None => Ok(Event::Notice(Notice::info(
                "No project has an open stage. `backlings list kind=stage` shows which ones are \
                 done or skipped, and `backlings doctor` shows whether a server is missing.",
            ))),
        }
    }

    fn set_first_project(&mut self, project: Option<&str>) -> Result<Event> {
        let course = self.exercise_list.course();
        let change =
            |progress: &mut Progress| backlings_study::set_first_project(course, progress, project);
        self.store.update(change)?;
        Ok(Event::Outdated(Reload::Order))
    }

    /// Restores the exercise's tests if they were modified, and returns a notice about it.
    pub(super) fn restore_tests(&mut self, item: usize) -> Option<Event> {
        let (copy, store) = self.editing(item);
        let notes = judging::restore_provided_files(copy, store);
        (!notes.is_empty()).then(|| Event::Notice(Notice::warn(notes.join("; "))))
    }

    /// Submits an item's files to the worker as run `id`. Returns what the session can show in the
    /// meantime, or why the run can't start.
    fn judge(&mut self, id: u64, item: usize, plan: TestPlan) -> Vec<Event> {
        let is_arrival = std::mem::take(&mut self.has_just_arrived);
        if self.has_changed_version(item) {
            return vec![Event::Outdated(Reload::Version)];
        }

        let mut events = Vec::new();
        if is_arrival {
            events.extend(self.update_check());
            if self.may_switch_ticket && self.would_displace_check(item) {
                self.worker.cancel();
                // After this, the file watcher doesn't report the unopened ticket as a change.
                self.files
                    .read()
                    .log_error("reading a ticket before it is opened");
                events.push(Event::StageCheck(CheckEvent::Postponed));
                return events;
            }
        } else if self.checks.blocks(self.exercise(item)) {
            events.extend(self.checks.stop(CheckEvent::Stopped));
        }

        match self.start_run(id, item, plan, is_arrival) {
            Ok(more) => events.extend(more),
            Err(why) => events.push(Event::Unreadable(why)),
        }
        events
    }

    /// Does what a run does besides judging: it follows the files, and lets a waiting stage's check go on.
    fn await_request(&mut self, item: usize) -> Vec<Event> {
        self.has_just_arrived = false;
        self.worker.cancel();

        let mut events = Vec::from_iter(self.files.read().err().map(Event::Unreadable));
        events.extend(self.update_check());
        events.extend(self.restore_tests(item));
        events
    }

    fn start_run(
        &mut self,
        id: u64,
        item: usize,
        plan: TestPlan,
        is_arrival: bool,
    ) -> Result<Vec<Event>, Notice> {
        let ticket_notice = self.resume_ticket(id, item)?;
        let sources = self
            .files
            .read()
            .inspect_err(|why| log::info!("run {id} can't start: {why}"))?;

        let mut events = Vec::new();
        let is_requested = self.exercise(item).runs_on_request();
        if !is_requested && answers::is_untouched(self.working_copy(item), &sources) {
            events.push(Event::Untouched);
        }
        events.push(Event::CodeOffers(Box::new(self.code_offers(item))));

        if is_arrival && ticket_notice.is_some() {
            // A ticket that was put aside while it was waiting can be checked again.
            events.extend(self.update_check());
        }
        events.extend(self.submit(id, item, sources, plan, is_arrival));

        events.extend(ticket_notice.map(Event::Notice));
        let version = answers::version_note(self.working_copy(item), self.progress());
        events.extend(version.map(|note| Event::Notice(Notice::note(&note))));
        // The judge always uses the course's own tests, regardless of the copy in the workspace.
        events.extend(self.restore_tests(item));
        Ok(events)
    }

    /// Starts run `id`, unless a stage's check is using the project or has just found the verdict.
    fn submit(
        &mut self,
        id: u64,
        item: usize,
        sources: Sources,
        mut plan: TestPlan,
        is_arrival: bool,
    ) -> Option<Event> {
        self.worker.cancel();

        let exercise = self.exercise_list.exercise(item);
        let failure = self.checks.take_failure(exercise, sources.hash);
        if is_arrival && failure.is_some() {
            return Some(Event::Judged {
                id,
                judged: failure,
                on_disk: None,
            });
        }
        if self.checks.blocks(exercise) {
            return Some(Event::StageCheck(CheckEvent::Postponed));
        }

        plan.parts_passed_before = passed_parts(&self.store, exercise);
        if !self.allows_checks() {
            plan.stage_scope = StageScope::All;
        }
        self.worker.enqueue(Job::Judge {
            id,
            item,
            sources,
            plan,
        });
        None
    }

    /// Opens an item's ticket if it is one and isn't open yet. Returns a notice about that, or the
    /// reason why run `id` can't start.
    fn resume_ticket(&mut self, id: u64, item: usize) -> Result<Option<Notice>, Notice> {
        // Only the first run can be one that the learner didn't ask for.
        let may_switch_ticket = self.may_switch_ticket;
        self.may_switch_ticket = true;

        let course = self.exercise_list.course();
        let exercise = self.exercise_list.exercise(item);
        let Some(ticket) = TicketRepository::new(&self.workspace, course, exercise) else {
            return Ok(None);
        };
        if !may_switch_ticket && let Some(open) = ticket.in_the_way() {
            let name = &exercise.name;
            let dir = paths::shown(exercise.code_dir());
            let purpose = format!("to put that aside, with your work, and open {name}");
            return Err(
                Notice::warn(format!("{dir} still has {open}.")).press(Action::Run, &purpose)
            );
        }

        match ticket.open() {
            Ok(None) => Ok(None),
            Ok(Some(note)) => {
                self.files.follow_ticket();
                Ok(Some(Notice::info(note)))
            }
            Err(error) => {
                log::info!("run {id} can't start: {error:#}");
                Err(Notice::warn(format!("{error:#}")))
            }
        }
    }

    /// Verdicts on untouched stubs aren't recorded, but the editor still needs their dependencies.
    pub(super) fn join_group(&self, verdict: &Verdict) -> Option<Event> {
        let item = self.exercise_list.item(&verdict.exercise)?;
        let notes = judging::join_group(self.working_copy(item), verdict);
        (!notes.is_empty()).then(|| Event::DeferredNotice(Notice::warn(notes.join("; "))))
    }

    /// Stores a verdict, and returns the events that bring the session up to date.
    fn record(&mut self, item: usize, judged: &Judged, occasion: Occasion) -> Vec<Event> {
        let verdict = &judged.verdict;
        let before = self.progress().clone();
        let (copy, store) = self.editing(item);
        let recorded = judging::record(copy, verdict, &judged.sources, occasion, store);
        let is_pass = verdict.passed() && recorded.status.has_changed_progress();

        let mut events: Vec<Event> = self.notices().collect();
        if verdict.is_provisional() {
            self.checks.add_pass(verdict);
            events.extend(self.update_check());
        }

        let affects_wait = verdict.is_provisional() || before.is_waiting(&verdict.exercise);
        if is_pass
            || affects_wait
            || recorded.note.is_some()
            || self.progress().parts != before.parts
        {
            // The session has already drawn the pass, but the stored progress is authoritative.
            events.extend(self.progress_events());
            events.extend(self.week_ended(&before));
        }

        if let Some(note) = &recorded.note {
            events.push(Event::Notice(Notice::note(note)));
        }
        if is_pass {
            let notes = judging::notes_after_pass(
                self.working_copy(item),
                self.progress(),
                Audience::Watch,
            );
            // Each one goes in front of the others, so they are sent in reverse.
            for note in notes.iter().rev() {
                events.push(Event::LeadingNotice(Notice::note(note)));
            }
        }
        if !recorded.warnings.is_empty() {
            events.push(Event::Notice(Notice::warn(recorded.warnings.join("; "))));
        }
        events
    }

    fn notices(&mut self) -> impl Iterator<Item = Event> + use<> {
        let notices = self.store.take_notices().into_iter();
        notices.map(Event::warning)
    }

    /// Leaves full-screen mode while `work` runs.
    pub(super) fn with_terminal_released<T>(
        &self,
        work: impl FnOnce() -> T,
    ) -> (T, io::Result<()>) {
        self.terminal.release();
        self.signals.set_editor_active(true);
        let result = with_default_stop(work);
        self.signals.set_editor_active(false);
        (result, self.terminal.take())
    }
}
