//! The person that a list is for, who doesn't need to have a workspace.

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;
use backlings_study::unfinished::Unfinished;
use backlings_study::{PassedOver, current_exercise, roadmap_order};
use backlings_workspace::{Context, interviews, planning};

/// What a list needs to know about its reader.
pub struct Learner<'a> {
    pub(super) course: &'a Course,
    pub(super) progress: &'a Progress,
    pub(super) roadmap: &'a str,
    pub(super) unfinished: Vec<Unfinished>,
    pub(super) passed_over: PassedOver,
    /// The unsolved problems of a mock interview.
    pub(super) mock_problems: Vec<String>,
    pub(super) has_workspace: bool,
}

impl<'a> Learner<'a> {
    /// Returns the owner of a workspace.
    pub fn of(context: &'a Context) -> Self {
        let progress = context.store.progress();
        let order = roadmap_order(&context.course, progress);

        Self {
            course: &context.course,
            progress,
            roadmap: context.roadmap(),
            // The list is still useful without the history, and `backlings progress` reports the error.
            unfinished: planning::unfinished(context).unwrap_or_default(),
            passed_over: PassedOver::among(progress, &order),
            mock_problems: interviews::unsolved_problems(context),
            has_workspace: true,
        }
    }

    /// Returns someone who is looking at the course before they start. `progress` only has their roadmap.
    pub fn without_workspace(course: &'a Course, progress: &'a Progress) -> Self {
        Self {
            course,
            progress,
            roadmap: progress.roadmap(),
            unfinished: Vec::new(),
            passed_over: PassedOver::default(),
            mock_problems: Vec::new(),
            has_workspace: false,
        }
    }

    pub(super) fn current(&self) -> Option<&'a Exercise> {
        current_exercise(self.course, self.progress)
    }
}
