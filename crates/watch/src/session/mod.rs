//! The state of watch mode, as a reducer that doesn't access the terminal, files or the clock.
//!
//! [`Session::update`] takes an event and returns the effects for the event loop to perform.
//! The view renders the state, and tells the session what fits through [`Layout`].

mod agenda;
mod current;
mod event;
mod focus;
mod hints;
mod input;
mod inspect;
mod interview;
mod layout;
mod list;
mod measurements;
mod moving;
mod on_request;
mod opening;
mod own_main;
mod pager;
mod parts;
mod real_check;
mod reset;
mod solution;
mod stage;
mod stage_check;
mod steps;
mod summary;
#[cfg(test)]
pub(crate) mod tests;
mod tips;
mod verdicts;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use backlings_course::Afterword;
use backlings_course::project::Stack;
use backlings_diagnosis::{ExplainedFailure, ExplainedWait};
use backlings_judge::{JudgeStep, VerdictKind};
use backlings_study::Sequence;
use backlings_study::agenda::{Agenda, MockChoice, Review};
use backlings_ui::{Size, Style};
use backlings_workspace::rewind::ResetPreview;

pub use agenda::{AgendaPanel, Practice, Purpose};
use current::Current;
pub use current::Details;
pub use event::{AnswerStatus, Chapter, Effect, End, Event, Item, Judged, Kind, Reload, Signal};
pub use inspect::Inspection;
pub use interview::{Debrief, Interview, InterviewProblem};
pub use layout::Layout;
pub use list::{List, Picked};
pub(crate) use on_request::NOT_RUN_ON_SAVE;
pub(crate) use pager::unstyled;
pub use pager::{Document, Pager, Search, Source};
pub use reset::ResetSize;
pub(crate) use reset::{reset_keys, reset_question};
pub use stage::{CodeOffers, Stage};
pub use stage_check::CheckEvent;
use stage_check::RunningCheck;
pub use summary::Summary;
pub use tips::Tip;

pub use crate::notice::{Notice, Outcome};

/// What the judge is doing.
#[derive(Clone, Debug)]
pub(super) enum Work {
    Idle,
    Judging {
        id: u64,
        since: Duration,
        step: Option<JudgeStep>,
        /// The first failure of this run, not counting unimplemented steps.
        failure: Option<Box<ExplainedFailure>>,
        /// What a test is waiting for, and the time at which it gives up.
        wait: Option<Box<(ExplainedWait, Duration)>>,
        /// A part that has passed in this run, but hasn't been announced yet.
        early_pass: Option<parts::EarlyPass>,
    },
    Checking {
        id: u64,
        since: Duration,
        done: usize,
        total: usize,
    },
}

/// The contents of the pass screen.
#[derive(Clone, Debug)]
pub(super) struct Pass {
    pub(super) item: usize,
    pub(super) judged: Judged,
    /// The Markdown that says how to see its last part work.
    pub(super) how_to_try: Option<String>,
    /// What the code is built with, which its hints depend on.
    pub(super) stack: Stack,
    /// The exercise's explanation (`after.md`).
    pub(super) after: Afterword,
    /// The linter's rendered suggestions for the learner's solution.
    pub(super) advice: Vec<String>,
    /// The next pending item.
    pub(super) next: Option<usize>,
    /// Whether the session has already advanced to the next exercise.
    pub(super) moved: bool,
    /// Whether it finished a chapter or a review, after which the learner is told what is due.
    pub(super) is_milestone: bool,
}

/// A view shown on top of the main screen.
#[derive(Clone, Debug)]
pub(super) enum Overlay {
    Pager(Pager),
    List(List),
    /// A yes-or-no question.
    Confirm(Question),
}

/// An action that needs confirmation.
#[derive(Clone, Debug)]
pub enum Question {
    /// Reset the current exercise.
    Reset(ResetPreview),
    /// Switch from the learner's project to a stage's starting code.
    Join(backlings_study::note::StartingCode),
    /// Copy the edit that the note describes from the clone.
    CopyEdit(backlings_study::note::Note),
    /// Take this later stage's starting code.
    SkipAhead(String),
    /// Skip a stage that no other builds on.
    SkipLastStage,
    /// Undo an operation, although it is old or work has followed it.
    Undo { text: String },
    /// Leave an exercise that hasn't passed, either for later or by skipping it.
    MoveOn,
    /// End or leave the mock interview.
    Leave,
    /// Show a hint during a mock interview.
    UnlockHints,
    /// Show a solution that counts as help.
    ShowSolution,
    /// Reset an exercise for review.
    Review(Review),
    /// Start a mock interview.
    Mock(MockChoice),
}

/// The complete state of watch mode.
#[derive(Clone, Debug)]
pub struct Session {
    pub(super) course_name: String,
    pub(super) root: PathBuf,
    pub(super) farewell: String,
    pub(super) interview: Option<Interview>,
    /// A description of the learner's position in the schedule.
    pub(super) schedule_status: Option<String>,
    /// `None` while it is being loaded, and during a mock interview.
    pub(super) agenda: Option<Agenda>,
    pub(super) agenda_panel: AgendaPanel,
    pub(super) summary: Option<Summary>,
    pub(super) items: Vec<Item>,
    /// What is done and what comes next. An item that isn't one of its steps is an *extra*.
    pub(super) sequence: Sequence,
    /// The rest of the course.
    pub(super) unlisted: Vec<Item>,
    /// The query and the selection of the list, while the exercises are being listed again.
    list_to_reopen: Option<(String, String)>,
    pub(super) has_editor: bool,
    pub(super) current: Current,
    pub(super) advance: bool,
    pub(super) style: Style,
    pub(super) size: Size,
    layout: &'static dyn Layout,
    pub(super) now: Duration,
    pub(super) work: Work,
    pub(super) passed: Option<Pass>,
    pub(super) running_check: Option<RunningCheck>,
    /// The result of a stage's failed check, until the learner goes there.
    failed_check: Option<Arc<Judged>>,
    /// The latest run of the learner's own `main`.
    pub(super) main: Option<own_main::MainState>,
    /// Whether every exercise is done and passed the final recheck.
    pub(super) finished: bool,
    /// Whether to show the output of passing tests.
    show_output: bool,
    pub(super) overlay: Option<Overlay>,
    pub(super) notice: Option<Notice>,
    pub(super) outcome: Option<Outcome>,
    /// A notice to show once no other notice is on screen.
    deferred_notice: Option<Notice>,
    /// The tips that the learner hasn't seen.
    tips: Vec<Tip>,
    pub(super) watching: Option<String>,
    last_id: u64,
}

/// The exercises that a session steps through.
#[derive(Clone, Debug)]
pub struct Listing {
    /// The exercises, in order. There must be at least one.
    pub items: Vec<Item>,
    /// The learner's sequence. Each of its steps must be among the items.
    pub sequence: Sequence,
    /// The item to start at.
    pub current: usize,
    /// The message to show when every exercise is done.
    pub farewell: String,
    /// The mock interview, if these are its problems.
    pub interview: Option<Interview>,
}

/// The initial state of a session.
#[derive(Clone, Debug)]
pub struct Start {
    /// The course's name.
    pub course_name: String,
    /// The workspace's root directory.
    pub root: PathBuf,
    /// The exercises.
    pub listing: Listing,
    /// Whether to advance automatically after a pass.
    pub advance: bool,
    /// Whether an editor is configured.
    pub has_editor: bool,
    /// A notice to show at startup, such as a report of renamed exercises.
    pub notice: Option<Notice>,
    /// The tips that the learner hasn't seen.
    pub tips: Vec<Tip>,
    /// The styling that the terminal supports.
    pub style: Style,
    /// The terminal's size.
    pub size: Size,
    /// The view's layout.
    pub layout: &'static dyn Layout,
}

impl Session {
    /// Creates a session and returns it with its initial effects.
    pub fn new(start: Start) -> (Self, Vec<Effect>) {
        let mut session = Self {
            course_name: start.course_name,
            root: start.root,
            farewell: String::new(),
            interview: None,
            schedule_status: None,
            agenda: None,
            agenda_panel: AgendaPanel::Closed,
            summary: None,
            items: Vec::new(),
            sequence: Sequence::default(),
            unlisted: Vec::new(),
            list_to_reopen: None,
            has_editor: start.has_editor,
            current: Current::default(),
            advance: start.advance,
            style: start.style,
            size: start.size,
            layout: start.layout,
            now: Duration::ZERO,
            work: Work::Idle,
            passed: None,
            running_check: None,
            failed_check: None,
            main: None,
            finished: false,
            show_output: false,
            overlay: None,
            notice: None,
            outcome: None,
            deferred_notice: None,
            tips: start.tips,
            watching: None,
            last_id: 0,
        };

        let mut effects = session.show_listing(start.listing);
        session.notice = start.notice;
        effects.extend(session.advance_interview());
        (session, effects)
    }

    /// Applies an event and returns the effects to perform, in order. `now` is the time since the
    /// session started.
    pub fn update(&mut self, event: Event, now: Duration) -> Vec<Effect> {
        self.now = now;
        let mut effects = match self.interview {
            Some(_) => self.dispatch_in_interview(event),
            None => self.dispatch(event),
        };
        self.forget_parts_taken_back();
        effects.extend(self.advance_interview());
        if self.notice.is_none()
            && self.outcome.is_none()
            && self.overlay.is_none()
            && let Some(deferred) = &self.deferred_notice
            && self.layout.notice_fits(self, deferred)
        {
            self.notice = self.deferred_notice.take();
        }
        effects
    }

    /// Applies an event to the state, and returns the effects that it calls for.
    fn dispatch(&mut self, event: Event) -> Vec<Effect> {
        match event {
            Event::Saved => {
                self.summary = None;
                self.outcome = None;
                return self.saved();
            }
            Event::SavedElsewhere(item) => return self.saved_elsewhere(item),
            Event::SavedUnlisted(name) => self.offer_switch(name),
            Event::SavedProject { project, stage } => return self.saved_project(&project, stage),
            Event::Unlisted(items) => {
                self.unlisted = items;
                self.reopen_list();
            }
            Event::Added(item) => {
                self.unlisted.retain(|other| other.name != item.name);
                self.items.push(*item);
                return self.go(self.items.len() - 1);
            }
            Event::Unreadable(why) => return self.unreadable(why),
            Event::Key(key) => return self.key(key),
            Event::Untouched => self.current.untouched = true,
            Event::Details(details) => self.current.details = *details,
            Event::CodeOffers(offers) => self.current.details.code_offers = *offers,
            Event::Ask(question) => self.overlay = Some(Overlay::Confirm(question)),
            Event::Show(source, title) => self.open_pager(source, title),
            Event::OwnChapterShown => self.scroll_to_chapter_section(),
            Event::Step(id, step) => self.step(id, step),
            Event::EarlyResult(id, result) => self.early_result(id, result),
            Event::PartPassed(id, judged) => self.hold_early_pass(id, judged),
            Event::Judged {
                id,
                judged,
                on_disk,
            } => return self.judged(id, judged, on_disk),
            Event::Checking { id, done, total } => self.checking(id, done, total),
            Event::Checked(id, results) => return self.checked(id, results),
            Event::StageCheck(event) => return self.follow_check(event),
            Event::RealCheck(item, report) => self.show_real_check(item, report),
            Event::Inspected(item, result) => self.inspected(item, result),
            Event::Notice(notice) => self.notice = Some(notice),
            Event::LeadingNotice(notice) => {
                self.notice = Some(notice.followed_by(self.notice.as_ref()));
            }
            Event::DeferredNotice(notice) => self.deferred_notice = Some(notice),
            Event::Advice(item, advice) => self.advice(item, advice),
            Event::ReturnTo(place) => self.sequence.return_to = place,
            Event::MainRan(item, run) => self.main_ran(item, run),
            Event::Sequence(sequence) => self.sequence = *sequence,
            Event::ResetPreviewed(preview) => return self.ask_to_reset(preview),
            Event::Replaced => return self.replaced(),
            Event::Outcome(outcome) => self.outcome = Some(outcome),
            Event::Watching(how) => {
                self.notice = how.as_ref().map(Notice::warn);
                self.watching = how;
            }
            Event::Resized(size) => {
                self.size = size;
                self.refresh_pager();
            }
            Event::ScheduleStatus(schedule_status) => self.schedule_status = schedule_status,
            Event::Agenda(agenda, purpose) => return self.agenda_loaded(*agenda, purpose),
            Event::WeekEnded(recap) => self.summary = Some(Summary::WeekEnded(recap)),
            Event::ReviewStarted(name) => return self.open_exercise(name),
            Event::Interview { left, answered } => return self.sync_interview(left, &answered),
            Event::Outdated(reason) => return vec![Effect::Reload(reason)],
            Event::Listed(listing) => return self.show_listing(*listing),
            Event::Leave(end) => return vec![Effect::Quit(end)],
            Event::Printed => return self.printed(),
            Event::Tick => return self.announce_early_pass(),
            Event::Signal(Signal::End(number)) => return vec![Effect::Quit(End::Signal(number))],
            Event::Signal(Signal::Stop) => return vec![Effect::Suspend],
            Event::Signal(Signal::Continue) => return vec![Effect::Redraw],
        }
        Vec::new()
    }

    /// Judges the code that backlings has put in place of the learner's.
    fn replaced(&mut self) -> Vec<Effect> {
        self.current.focus = None;
        self.current.has_new_save = false;
        self.current.hint_dismissed = true;

        // The list stays open, because the reset or the undo may have been made from there.
        let list = self.overlay.take_if(|it| matches!(it, Overlay::List(_)));
        self.show_verdict();
        self.overlay = list.or(self.overlay.take());
        self.judge()
    }

    /// Moves on once the transcript is up to date, because no key will dismiss anything.
    fn printed(&mut self) -> Vec<Effect> {
        self.notice = self.deferred_notice.take();
        if self.is_previous_pass_shown() {
            return self.go_on();
        }

        self.summary = None;
        Vec::new()
    }

    pub(super) fn is_done(&self, item: &Item) -> bool {
        self.sequence.is_done(&item.name)
    }

    /// Whether the item is outside the learner's sequence, and so doesn't count as progress.
    pub(super) fn is_extra(&self, item: &Item) -> bool {
        !self.sequence.contains(&item.name)
    }

    /// Returns the exercise that a row of the list refers to. See [`List::visible`].
    pub(super) fn listed(&self, index: usize) -> &Item {
        let item = self.items.get(index);
        item.unwrap_or_else(|| &self.unlisted[index - self.items.len()])
    }

    /// Returns the last known terminal size.
    pub fn size(&self) -> Size {
        self.size
    }

    /// Returns the current item.
    pub fn current(&self) -> usize {
        self.current.item
    }

    /// Whether the judge is running, in which case the elapsed time is shown.
    pub fn is_busy(&self) -> bool {
        !matches!(self.work, Work::Idle)
    }

    /// Returns the number of content rows in an overlay.
    pub(super) fn page(&self) -> usize {
        self.size.height.saturating_sub(2).max(1)
    }

    pub(super) fn item(&self) -> &Item {
        &self.items[self.current.item]
    }

    /// Returns the index of the item on screen, which is the one that just passed if there is one.
    fn shown_item(&self) -> usize {
        self.passed
            .as_ref()
            .map_or(self.current.item, |pass| pass.item)
    }

    /// Replaces the exercises, and goes to the listing's current one.
    fn show_listing(&mut self, listing: Listing) -> Vec<Effect> {
        self.list_to_reopen = self.list_position();
        self.items = listing.items;
        self.sequence = listing.sequence;
        self.farewell = listing.farewell;
        self.interview = listing.interview.map(|it| it.starting_at(self.now));
        self.unlisted.clear();
        self.main = None;
        self.agenda = None;
        self.agenda_panel = AgendaPanel::Closed;
        self.deferred_notice = None;
        self.go(listing.current)
    }

    /// Switches to an item and judges its files.
    fn go(&mut self, item: usize) -> Vec<Effect> {
        self.arrive(Current {
            item,
            ..Current::default()
        })
    }

    fn arrive(&mut self, current: Current) -> Vec<Effect> {
        let item = current.item;
        let name = self.items[item].name.clone();
        self.forget_failed_check(&name);

        self.current = current;
        self.passed = None;
        self.finished = false;
        self.overlay = None;
        self.notice = None;

        let mut effects = vec![Effect::Watch(item), Effect::SetCurrent(item)];
        effects.extend(self.judge());
        effects
    }

    /// Whether to show the "Not started" screen. Environment errors and a stub that doesn't compile
    /// take priority.
    pub(super) fn is_not_started(&self) -> bool {
        let verdict = self
            .current
            .verdict
            .as_ref()
            .map(|judged| &judged.verdict.kind);
        let error = matches!(
            verdict,
            Some(VerdictKind::Environment { .. } | VerdictKind::CompileFailed)
        );
        self.is_at_start() && self.current.read_error.is_none() && !error
    }

    /// Whether the item belongs to a chapter in which no exercise is done yet.
    pub(super) fn is_new_chapter(&self, item: usize) -> bool {
        let chapter = &self.items[item].chapter;
        let known = |other: &Item| self.is_done(other) && other.chapter == *chapter;
        chapter.is_some() && !self.items.iter().any(known)
    }

    /// Judges the current exercise's files, unless it only runs on request.
    fn judge(&mut self) -> Vec<Effect> {
        if self.item().runs_on_request {
            return self.await_request();
        }
        self.start_run()
    }

    fn start_run(&mut self) -> Vec<Effect> {
        if std::mem::take(&mut self.current.untouched) {
            self.current.verdict = None;
        }
        self.current.passed_part = None;
        self.current.unconfirmed_part = None;
        self.current.is_postponed = false;
        self.forget_running_main();

        self.last_id += 1;
        self.work = Work::Judging {
            id: self.last_id,
            since: self.now,
            step: None,
            failure: None,
            wait: None,
            early_pass: None,
        };
        self.refresh_pager();
        vec![Effect::Judge(
            self.last_id,
            self.current.item,
            self.test_plan(),
        )]
    }

    /// Returns the item of the sequence's next step, unless that is `item` itself.
    fn pending_after(&self, item: usize) -> Option<usize> {
        let next = self.sequence.continue_after(&self.items[item].name)?;
        self.find(next).filter(|&next| next != item)
    }

    /// Returns the index of the named exercise's item.
    fn find(&self, name: &str) -> Option<usize> {
        self.items.iter().position(|item| item.name == name)
    }

    /// Whether the pass screen is still open although the session has advanced to the next exercise.
    pub(crate) fn is_previous_pass_shown(&self) -> bool {
        self.passed.as_ref().is_some_and(|pass| pass.moved)
    }
}
