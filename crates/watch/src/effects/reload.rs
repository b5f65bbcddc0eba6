//! Lists the exercises, at startup and again whenever the list no longer fits the workspace.

use std::sync::Arc;

use backlings_base::logging::LogError;
use backlings_course::Course;
use backlings_progress::{Progress, Store};
use backlings_study::{Sequence, current_exercise, current_names, first_project, today};
use backlings_workspace::{Context, answers, planning, setup};

use super::mode::Mode;
use super::{EffectRunner, interview, items};
use crate::exercise_list::ExerciseList;
use crate::keybindings::Action;
use crate::options::WatchError;
use crate::session::{Event, Listing, Notice, Reload};
use crate::threads::worker::Worker;

/// Replaces the course's farewell message if the exercises come from an interview plan.
const PLAN_FINISHED: &str = "You've finished every exercise in your interview plan. Run \
    `backlings plan` to see any remaining mock interviews and reviews, or `backlings plan --clear` \
    to return to your roadmap.";

/// Opens the workspace again, which selects the learner's versions of the exercises.
pub type Reopen<'a> = &'a dyn Fn() -> anyhow::Result<Context>;

/// Lists the exercises of a mode. It begins at `start`, or else at the sequence's next step.
pub(crate) fn list(
    course: Arc<Course>,
    progress: &Progress,
    mode: &Mode,
    start: Option<&str>,
) -> Result<(Arc<ExerciseList>, Listing), WatchError> {
    let list = match mode.mock() {
        Some(mock) => ExerciseList::only(course, mock),
        None => ExerciseList::new(course, progress, start),
    };
    if list.is_empty() {
        return Err(WatchError::Empty);
    }

    let sequence = list.sequence(progress);
    let current = first_item(&list, &sequence, mode, start).unwrap_or(0);

    let plan = progress.active_interview_plan(today());
    let farewell = if plan.is_some_and(|plan| plan.exercises().next().is_some()) {
        PLAN_FINISHED.into()
    } else {
        list.course().messages().farewell.clone()
    };

    let listing = Listing {
        items: items::listed(&list, progress),
        current,
        interview: mode
            .mock()
            .map(|mock| interview::state(mock, &list, &sequence)),
        farewell,
        sequence,
    };
    Ok((Arc::new(list), listing))
}

/// Returns the item named `start` if it can be opened, and otherwise the sequence's next step.
fn first_item(
    list: &ExerciseList,
    sequence: &Sequence,
    mode: &Mode,
    start: Option<&str>,
) -> Option<usize> {
    if let Some(name) = start
        && let Some(item) = list.item(name)
    {
        // An interview doesn't return to a solved problem.
        let is_solved_problem = mode.mock().is_some() && sequence.is_done(name);
        if !is_solved_problem {
            return Some(item);
        }
    }

    let next_step = sequence.next(None)?;
    list.item(&next_step.exercise)
}

/// Returns whether something in another terminal, such as `undo` or a failed check, has chosen another
/// exercise than the `shown` one. After a pass, the learner decides when to go on.
pub(crate) fn was_sent_elsewhere(
    course: &Course,
    shown: &str,
    before: &Progress,
    store: &Store,
) -> bool {
    let progress = store.progress();
    let Some(place) = progress.current.as_deref() else {
        return false;
    };
    if progress.current == before.current || place == shown {
        return false;
    }

    let mut passed_before = before.done.keys().chain(before.waiting_stages());
    if passed_before.any(|name| !progress.has_passed_own_tests(name)) {
        return true;
    }

    let log = store.undo_log(&current_names(course));
    log.log_error("reading the last operation")
        .is_some_and(|log| log.has_just_moved_to(place))
}

impl EffectRunner {
    /// Installs any exercises that the roadmap has gained, checks off new passes in the index, and
    /// returns any notes. This runs on a tick rather than after a verdict, so that no save waits for it.
    pub(crate) fn update_index(&self) -> Vec<String> {
        setup::refresh_roadmap(&self.workspace, self.course(), &self.store).messages()
    }

    /// Catches up with the stored progress. Returns why the exercises have to be listed again, if
    /// they do.
    pub(super) fn reason_to_reload(&mut self) -> Option<Reload> {
        let progress = self.store.progress();
        if *progress == self.last_progress {
            return None;
        }

        let before = std::mem::replace(&mut self.last_progress, progress.clone());
        let course = self.exercise_list.course();
        let shown = &self.exercise(self.current).name;
        if progress.languages != before.languages {
            Some(Reload::Language)
        } else if self.mode.mock().is_some() {
            None
        } else if first_project(course, progress) != first_project(course, &before) {
            Some(Reload::Order)
        } else if self.exercise_list.is_outdated(progress) {
            Some(Reload::Sequence)
        } else if progress.bypassed != before.bypassed
            || was_sent_elsewhere(course, shown, &before, &self.store)
        {
            Some(Reload::Place)
        } else {
            None
        }
    }

    /// Lists the exercises again while the learner is at `current_name`, and queues the notices
    /// about that. No work on the old list is running afterward.
    pub(crate) fn reload(
        &mut self,
        mut reason: Reload,
        current_name: String,
        reopen: Reopen<'_>,
    ) -> anyhow::Result<Listing> {
        self.worker.cancel();
        self.real_check = None;
        self.inspection = None;

        if self.mode.mock().is_none()
            && let Some(mock) = self.live_mock()
        {
            self.mode = Mode::interview(mock, Some(current_name.clone()));
            reason = Reload::InterviewStarted;
        }
        log::info!("listing the exercises again at {current_name}: {reason:?}");

        let is_interview = self.mode.mock().is_some();
        let keeps_exercise = match reason {
            Reload::Sequence | Reload::Order | Reload::Place => false,
            Reload::Language => is_interview,
            Reload::Version | Reload::Practiced => true,
            Reload::InterviewStarted => !is_interview,
        };
        let stay_at = keeps_exercise.then_some(current_name.as_str());
        let course = match reason {
            Reload::Sequence | Reload::Order | Reload::Place => self.exercise_list.shared_course(),
            _ => self.reopen(reopen, stay_at)?,
        };

        let mut notices = Vec::new();
        notices.extend(self.reload_notice(reason));
        let follows_sequence = !keeps_exercise && !is_interview;
        if follows_sequence {
            // The other terminal may not have replanned yet.
            let adapted = planning::adapt_plan(&self.workspace, &course, &mut self.store);
            if let Err(error) = adapted {
                let text = format!("Your interview plan could not be updated: {error:#}");
                notices.push(Notice::warn(text));
            }
        }
        let installation = setup::install_roadmap(&self.workspace, &course, &self.store);
        notices.extend(installation.messages().into_iter().map(Notice::warn));

        let progress = self.store.progress();
        let start = if follows_sequence {
            current_exercise(&course, progress).map(|exercise| exercise.name.as_str())
        } else {
            stay_at
        };
        let (list, listing) = list(Arc::clone(&course), progress, &self.mode, start)?;

        self.last_progress = progress.clone();
        self.files.follow_list(Arc::clone(&list));
        self.exercise_list = list;
        self.worker = Worker::start(self.shared()).map_err(WatchError::Terminal)?;
        self.may_switch_ticket = false;

        // Each one goes in front of the others, so they are queued in reverse.
        let notices = notices.into_iter().rev().map(Event::LeadingNotice);
        self.events_after_reload.extend(notices);
        Ok(listing)
    }

    /// Loads the course with the versions that the learner now works on.
    fn reopen(&mut self, reopen: Reopen<'_>, at: Option<&str>) -> anyhow::Result<Arc<Course>> {
        // Opening a workspace may print notes.
        self.terminal.release();
        let mut context = reopen()?;
        self.terminal.take().map_err(WatchError::Terminal)?;

        let current = context.current().map(|it| it.name.clone());
        if let (Mode::Course { .. }, Some(name)) = (&self.mode, at.or(current.as_deref())) {
            answers::select_working_version(&mut context, name);
        }
        self.store = context.store;
        Ok(Arc::new(context.course))
    }

    /// Says why the list has changed.
    fn reload_notice(&self, reason: Reload) -> Option<Notice> {
        let text = match reason {
            Reload::Place | Reload::Version | Reload::Practiced => return None,
            Reload::InterviewStarted if self.mode.mock().is_none() => return None,
            Reload::InterviewStarted => "A mock interview was started in another terminal.",
            Reload::Language => "The language was changed in another terminal.",
            Reload::Sequence => "Your list of exercises was changed in another terminal.",
            Reload::Order => return Some(self.order_notice()),
        };
        Some(Notice::info(text))
    }

    fn order_notice(&self) -> Notice {
        let progress = self.store.progress();
        if progress.active_interview_plan(today()).is_some() {
            return Notice::info(
                "Your interview plan comes first. Tab switches between it and the project.",
            );
        }

        match first_project(self.exercise_list.course(), progress) {
            Some(project) => Notice::info(format!("The {project} project now comes first."))
                .press(Action::Project, "to go back to the roadmap's order"),
            None => Notice::info("You're back in the roadmap's order.")
                .press(Action::Project, "to put the project first"),
        }
    }
}
