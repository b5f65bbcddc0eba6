//! The session's inputs (events) and outputs (effects), as plain data.

use std::sync::Arc;
use std::time::Duration;

use backlings_base::logging::Milestone;
use backlings_course::{ContentHash, Difficulty, Hint, Language};
use backlings_diagnosis::{EarlyResult, Explained, ExplainedMain};
use backlings_judge::{JudgeStep, Location, OwnMain, Sources, TestPlan, Verdict};
use backlings_ops::real_tools::Report;
use backlings_progress::PartNumber;
use backlings_study::Sequence;
use backlings_study::agenda::Agenda;
use backlings_study::interview::ComplexityAnswers;
use backlings_study::note::{Audience, Note};
use backlings_ui::verdict::{View, ViewOptions};
use backlings_ui::{Size, note};
use backlings_workspace::judging::Occasion;
use backlings_workspace::rewind::ResetPreview;

use super::{CheckEvent, Notice};
use crate::exercise_list::Place;
use crate::keybindings::Key;

/// The display data for a chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// The chapter's title.
    pub title: String,
    /// The estimated reading time.
    pub minutes: u32,
}

/// The display data for an exercise.
#[derive(Clone, Debug)]
pub struct Item {
    /// The exercise's name.
    pub name: String,
    /// The exercise's title.
    pub title: String,
    /// Other names for the problem.
    pub other_titles: Vec<String>,
    /// The title of its topic.
    pub topic: String,
    /// The concepts that it teaches.
    pub concepts: Vec<String>,
    /// Its chapter, if it has one.
    pub chapter: Option<Chapter>,
    /// Its place in the list, if it is on the learner's roadmap or interview plan.
    pub place: Option<Place>,
    /// Whether the learner has skipped it, or it needs a server that isn't installed.
    pub is_skipped: bool,
    /// Its language, if the learner gets that one only because it lacks the one that they chose.
    pub other_language: Option<Language>,
    /// Its difficulty.
    pub difficulty: Difficulty,
    /// The estimated time to solve it.
    pub minutes: u32,
    /// The path of its main file or, for a stage, of its project, relative to the workspace.
    pub path: String,
    /// The names of the files that the learner edits.
    pub files: Vec<String>,
    /// Whether its tests use a simulator whose real tool can check it too.
    pub has_real_tool: bool,
    /// Whether its tests only run when the learner asks, and not when they open or save it.
    pub runs_on_request: bool,
    /// How it is presented.
    pub kind: Kind,
    /// Its hints.
    pub hints: Vec<Hint>,
}

/// The kinds of exercises that watch mode presents differently.
#[derive(Clone, Debug)]
pub enum Kind {
    /// Files with steps to fill in.
    Stub,
    Incident,
    Stage(super::Stage),
    Ticket,
}

impl From<&backlings_course::Section> for Chapter {
    fn from(section: &backlings_course::Section) -> Self {
        Self {
            title: section.title.clone(),
            minutes: section.minutes,
        }
    }
}

impl Item {
    /// Returns its place in the learner's project, if it is a stage.
    pub fn stage(&self) -> Option<&super::Stage> {
        match &self.kind {
            Kind::Stage(stage) => Some(stage),
            _ => None,
        }
    }

    /// Whether it is a stage or a ticket.
    pub(crate) fn edits_project(&self) -> bool {
        matches!(self.kind, Kind::Stage(_) | Kind::Ticket)
    }

    /// Returns the path of one of the files that the learner edits, if it has this name.
    pub fn file_named(&self, name: &str) -> Option<String> {
        let (dir, _) = self.path.rsplit_once('/')?;
        let is_file = self.files.iter().any(|file| file == name);
        is_file.then(|| format!("{dir}/{name}"))
    }

    /// Returns whether it has a dashboard instead of a statement.
    pub fn has_dashboard(&self) -> bool {
        matches!(self.kind, Kind::Incident)
    }

    /// Returns what the `i` key shows, unless that is only the stub's statement.
    pub fn briefing(&self) -> Option<&'static str> {
        match self.kind {
            Kind::Stub => None,
            Kind::Incident => Some("dashboard"),
            Kind::Stage(_) => Some("instructions"),
            Kind::Ticket => Some("report"),
        }
    }

    /// Returns whether watch mode may move on to it by itself. Opening a ticket replaces the
    /// repository that the learner may be about to commit in.
    pub fn opens_unasked(&self) -> bool {
        !matches!(self.kind, Kind::Ticket)
    }

    /// Returns what to call it in a sentence.
    pub fn noun(&self) -> &'static str {
        match self.kind {
            Kind::Stub | Kind::Incident => "exercise",
            Kind::Stage(_) => "stage",
            Kind::Ticket => "ticket",
        }
    }

    /// Returns whether a test that fails at `place` points to the cause. Tests that only see the
    /// symptoms don't.
    pub fn is_cause(&self, place: &Location) -> bool {
        match self.kind {
            Kind::Stub => true,
            Kind::Incident => place.file_name() != "tests.rs",
            Kind::Stage(_) | Kind::Ticket => false,
        }
    }

    /// Whether the lowercase `word` appears in the name, titles, topic, chapter or concepts, or is
    /// a prefix of the difficulty.
    pub fn mentions(&self, word: &str) -> bool {
        let chapter = self.chapter.iter().map(|chapter| &chapter.title);
        [&self.name, &self.title, &self.topic]
            .into_iter()
            .chain(&self.other_titles)
            .chain(chapter)
            .chain(&self.concepts)
            .any(|text| text.to_lowercase().contains(word))
            || self.difficulty.name().starts_with(word)
    }
}

/// A verdict and the sources that it applies to.
#[derive(Clone, Debug)]
pub struct Judged {
    /// The verdict.
    pub verdict: Explained,
    /// The workspace's notes about it.
    pub notes: Vec<Note>,
    /// How the session shows it.
    pub view_options: ViewOptions,
    /// The sources that were judged.
    pub sources: Sources,
    /// The indices of the hints that are only about finished steps.
    pub finished_hints: Vec<usize>,
    /// The exercise's explanation (`after.md`), if it passed.
    pub after: String,
    /// Whether the sources have a `main` to run.
    pub own_main: OwnMain,
}

impl Judged {
    /// Wraps the verdict of a run that isn't over, which has no failures to explain yet.
    pub(crate) fn so_far(verdict: Verdict, sources: Sources) -> Self {
        Self {
            verdict: verdict.into(),
            notes: Vec::new(),
            view_options: ViewOptions::default(),
            sources,
            finished_hints: Vec::new(),
            after: String::new(),
            own_main: OwnMain::Absent,
        }
    }

    pub(crate) fn view(&self) -> View<'_> {
        View {
            verdict: &self.verdict,
            notes: &self.notes,
            audience: Audience::Watch,
            options: self.view_options.clone(),
        }
    }

    /// Returns whether one of the notes tells the learner to press a key.
    pub(crate) fn names_key(&self) -> bool {
        self.notes.iter().any(note::names_key)
    }
}

/// An input to the session.
#[derive(Clone, Debug)]
pub enum Event {
    /// The current exercise's files changed.
    Saved,
    /// Another exercise's file was saved.
    SavedElsewhere(usize),
    /// A file of the named exercise, which isn't in the list, was saved.
    SavedUnlisted(String),
    /// A project was saved while the learner is elsewhere. They have reached this stage of it.
    SavedProject { project: String, stage: String },
    /// The exercises that are not in the list were loaded.
    Unlisted(Vec<Item>),
    /// An exercise was added to the end of the list.
    Added(Box<Item>),
    /// The current exercise's files can't be read, for the given reason.
    Unreadable(Notice),
    /// A key was pressed.
    Key(Key),
    /// The current exercise's files are as it began.
    Untouched,
    /// The current exercise's details were loaded.
    Details(Box<super::Details>),
    /// The course's code that fits the current stage's files.
    CodeOffers(Box<super::CodeOffers>),
    /// An effect needs the learner's confirmation.
    Ask(super::Question),
    /// A run made progress.
    Step(u64, JudgeStep),
    /// A run has news about its tests.
    EarlyResult(u64, EarlyResult),
    /// A part has passed in the run with this ID, which continues with the next part.
    PartPassed(u64, Arc<Judged>),
    /// A run finished.
    Judged {
        /// The run's ID.
        id: u64,
        /// The result, or `None` if the run was canceled.
        judged: Option<Arc<Judged>>,
        /// The hash of the files now on disk, if they are readable.
        on_disk: Option<ContentHash>,
    },
    /// The recheck of completed exercises made progress.
    Checking {
        /// The run's ID.
        id: u64,
        /// How many exercises have been checked.
        done: usize,
        /// How many exercises are being checked.
        total: usize,
    },
    /// The recheck finished. The results are `None` if it was canceled.
    Checked(u64, Option<Vec<(usize, AnswerStatus)>>),
    /// The check of a waiting stage has news.
    StageCheck(CheckEvent),
    /// A text to show in the pager, and its title.
    Show(super::Source, String),
    /// The pager has just been opened with the current exercise's own chapter.
    OwnChapterShown,
    /// An item's check with the real tool started (`None`) or finished.
    RealCheck(usize, Option<Box<Report>>),
    /// An incident's evidence was collected, or couldn't be.
    Inspected(usize, super::Inspection),
    /// A notice to show immediately.
    Notice(Notice),
    /// A notice to show immediately, in front of the one that is on screen.
    LeadingNotice(Notice),
    /// The linter's rendered suggestions for an item that passed.
    Advice(usize, Vec<String>),
    /// The learner's own `main` for an item has ended.
    MainRan(usize, Arc<ExplainedMain>),
    /// The stored progress changed. Contains the same steps with the latest passes.
    Sequence(Box<Sequence>),
    /// The reset that the learner has asked for would do this.
    ResetPreviewed(ResetPreview),
    /// A reset or an undo replaced the current exercise's files.
    Replaced,
    /// A reset or an undo has finished.
    Outcome(super::Outcome),
    /// A notice to show once no other notice is on screen.
    DeferredNotice(Notice),
    /// The watcher fell back to polling, with an explanation.
    Watching(Option<String>),
    /// The terminal was resized.
    Resized(Size),
    /// A description of the learner's position in the schedule.
    ScheduleStatus(Option<String>),
    /// The agenda was loaded.
    Agenda(Box<Agenda>, super::Purpose),
    /// A pass has ended a week.
    WeekEnded(Box<backlings_study::recap::Recap>),
    /// The named exercise was reset for review.
    ReviewStarted(String),
    /// The learner has moved, and this is now the exercise that a review leads back to.
    ReturnTo(Option<String>),
    /// The stored state of the mock interview.
    Interview {
        /// The time remaining by the wall clock, which keeps running while the machine sleeps.
        left: Duration,
        /// The items whose complexity questions have been answered.
        answered: Vec<usize>,
    },
    /// The list no longer fits the workspace.
    Outdated(Reload),
    /// The exercises were listed again.
    Listed(Box<super::Listing>),
    /// The session is over, for example because another terminal ended the mock interview.
    Leave(End),
    /// What would wait for a key to dismiss it has been printed instead.
    Printed,
    /// Time passed.
    Tick,
    /// A signal arrived.
    #[cfg_attr(not(unix), allow(dead_code, reason = "only Unix has signals"))]
    Signal(Signal),
}

impl Event {
    pub(crate) fn milestone(&self) -> Option<Milestone> {
        match self {
            Self::Judged {
                judged: Some(judged),
                ..
            } if judged.verdict.is_provisional() => Some(Milestone::OwnTestsPassed),
            Self::Judged {
                judged: Some(_), ..
            }
            | Self::StageCheck(CheckEvent::Ended(_)) => Some(Milestone::Verdict),
            Self::EarlyResult(_, EarlyResult::Failed(_) | EarlyResult::TestWaiting(Some(_))) => {
                Some(Milestone::FailureShown)
            }
            Self::EarlyResult(_, EarlyResult::OpenPartPassed(_)) => Some(Milestone::PartPassShown),
            Self::Step(_, JudgeStep::Regressions { done: 0, .. }) => {
                Some(Milestone::OwnTestsPassed)
            }
            _ => None,
        }
    }

    /// Creates the event that shows a warning immediately.
    pub fn warning(text: impl ToString) -> Self {
        Self::Notice(Notice::warn(text.to_string()))
    }
}

/// The signals that the session handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(not(unix), allow(dead_code, reason = "only Unix has signals"))]
pub enum Signal {
    /// A termination signal, with its number.
    End(u8),
    /// The shell asked the process to suspend.
    Stop,
    /// The process resumed after being suspended.
    Continue,
}

/// Whether the answer to a completed exercise still passes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerStatus {
    /// It still passes.
    Passes,
    /// It no longer passes.
    Fails,
    /// It couldn't be checked.
    Unknown,
}

/// An action that the session asks the event loop to perform.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Watch the files of this item, and load its details.
    Watch(usize),
    /// Judge this item's files on disk, canceling any current run.
    Judge(u64, usize, TestPlan),
    /// Follow this item's files without judging them, canceling any current run.
    AwaitRequest(usize),
    /// Add the named exercise to the end of the list.
    Add(String),
    /// Recheck these items, canceling any current run.
    Check(u64, Vec<usize>),
    /// Cancel the current run.
    Cancel,
    /// Load this item's chapter.
    LoadChapter(usize),
    /// Load the chapter of the section with this id.
    LoadReading(String),
    /// Load this item's solution.
    LoadSolution(usize),
    /// Load the solution to one of an item's parts, and record that it was seen.
    RevealPartSolution(usize, PartNumber),
    /// Check this item's files on disk with the real tool.
    RealCheck(usize),
    /// Collect this incident's evidence from its files on disk.
    Inspect(usize),
    /// Save this item as the current exercise.
    SetCurrent(usize),
    /// Move the project that the learner is working on at this item ahead of the roadmap.
    PutProjectFirst(usize),
    /// Return to the roadmap's order.
    FollowRoadmap,
    /// Record a verdict for this item, if it counts.
    Record(usize, Arc<Judged>, Occasion),
    /// Mark these items as pending, because they no longer pass.
    SetPending(Vec<usize>),
    /// Apply the patch of this item's stage.
    ApplyPatch(usize),
    /// Record that this item's hint with this index was shown.
    ShowHint(usize, usize),
    /// Record that this tip was shown.
    RecordTip(super::Tip),
    /// Record in the mock interview that this item's hints were used.
    RecordHintUse(usize),
    /// Record that this item's solution was shown, if that counts as help.
    RecordSolutionUse(usize),
    /// Record in the mock interview the answers about this item's complexity.
    RecordComplexity(usize, Box<ComplexityAnswers>),
    /// Run a linter on a passing solution once the judge is idle.
    Advise(usize, Arc<Judged>),
    /// Run the learner's own `main` once the judge is idle.
    RunMain(usize, Arc<Judged>),
    /// Copy the clone's edit of this item into the workspace.
    CopyEdit(usize),
    /// Work out what a reset of the named exercise would remove.
    PreviewReset(String),
    /// Reset the named exercise.
    Reset(String, super::ResetSize),
    /// Skip the named exercise, or stop skipping it.
    ToggleSkip(String),
    /// Installs a stage's starting code.
    Join { item: usize, is_confirmed: bool },
    /// Installs the starting code of this later stage.
    SkipAhead(String),
    /// Undo the last operation.
    Undo { is_confirmed: bool },
    /// Load the agenda.
    LoadAgenda(super::Purpose),
    /// Reset the named exercise for review.
    Review(String),
    /// Queue this item for review.
    QueueReview(usize),
    /// Move the schedule so that it continues from today.
    ResumeSchedule,
    /// Hand the terminal to the quiz or a mock interview.
    Practice(super::Practice),
    /// Open this item in the editor, at `path:line:column` if given.
    Open(usize, Option<Location>),
    /// Open the pager's text in the editor.
    OpenDocument(super::Document),
    /// Suspend the process.
    Suspend,
    /// Reenter full-screen mode and redraw everything.
    Redraw,
    /// List the exercises again.
    Reload(Reload),
    /// Quit watch mode.
    Quit(End),
}

impl Effect {
    /// Whether the effect blocks on a disk write and can be deferred until the screen has been
    /// drawn.
    pub fn can_wait(&self) -> bool {
        match self {
            // Passing a stage decides what the next one starts from.
            Self::Record(_, judged, _) => !(judged.verdict.of_project && judged.verdict.passed()),
            Self::SetCurrent(_)
            | Self::PutProjectFirst(_)
            | Self::FollowRoadmap
            | Self::SetPending(_)
            | Self::RecordTip(_)
            | Self::ShowHint(..) => true,
            _ => false,
        }
    }
}

/// Why the exercises have to be listed again. If there are several reasons, the last one here
/// applies, because it reloads at least as much as the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reload {
    /// Another terminal changed the sequence, for example by skipping an exercise.
    Sequence,
    /// The learner put the project first, or returned to the roadmap's order.
    Order,
    /// An operation has moved the learner, for example by skipping ahead in a project or undoing that.
    Place,
    /// The learner is working on another version of the current exercise.
    Version,
    /// Another terminal changed the language.
    Language,
    /// Another terminal started a mock interview.
    InterviewStarted,
    /// The learner is back from the quiz or a mock interview.
    Practiced,
}

/// Why watch mode ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The learner quit.
    Quit,
    /// A signal was received. Contains the signal number.
    Signal(u8),
    /// The terminal was closed.
    TerminalClosed,
    /// The learner started a mock interview from watch mode, and left it to resume it later.
    InterviewLeft,
    /// Every problem of the mock interview is solved, time is up, or the learner ended it.
    InterviewOver,
}
