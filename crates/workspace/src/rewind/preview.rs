//! Works out what a reset would remove, for the question before it.

use backlings_base::logging::LogError;
use backlings_course::Exercise;
use backlings_progress::{Activity, OperationKind, Store, UndoLog};
use backlings_study::{activity, current_names, passed_parts};
use jiff::Timestamp;

use super::earlier_code::differs_from_current;
use super::later_stages::has_work;
use super::reset::passing_code;
use crate::WorkingCopy;

/// What the ways to reset an exercise would do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResetPreview {
    /// The other stages whose work a reset of the whole exercise removes.
    pub other_stages: Vec<String>,
    /// The reset of the current part, if that keeps a passed part and changes the code.
    pub part: Option<PartPreview>,
}

/// What going back to the start of a part would do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartPreview {
    pub number: usize,
    /// The other stages whose work it removes.
    pub other_stages: Vec<String>,
}

impl ResetPreview {
    pub fn of(copy: WorkingCopy<'_>, store: &Store) -> Self {
        let work = OtherWork::of(copy, store);
        Self {
            other_stages: work.iter().flat_map(OtherWork::since_stage_began).collect(),
            part: part_preview(copy, store, work.as_ref()),
        }
    }
}

/// Returns the other stages whose work is lost if the project is replaced by a stage's starting code in
/// some language.
pub fn lost_to_starting_code(copy: WorkingCopy<'_>, store: &Store) -> Vec<String> {
    OtherWork::of(copy, store).map_or_else(Vec::new, |work| work.stages(|_| true))
}

fn part_preview(
    copy: WorkingCopy<'_>,
    store: &Store,
    work: Option<&OtherWork<'_>>,
) -> Option<PartPreview> {
    let passed = passed_parts(store, copy.exercise);
    if passed == 0 || passed == copy.exercise.parts.len() {
        return None;
    }

    let start = passing_code(copy, passed, store).log_error("finding the start of a part")??;
    if !differs_from_current(copy, store)(&start) {
        return None;
    }

    Some(PartPreview {
        number: passed + 1,
        other_stages: work.map_or_else(Vec::new, |work| work.since(start.at)),
    })
}

/// The learner's work on the stages that share a project with one stage.
struct OtherWork<'a> {
    copy: WorkingCopy<'a>,
    store: &'a Store,
    activity: Activity,
    operations: UndoLog,
}

impl<'a> OtherWork<'a> {
    /// Returns `None` unless the exercise is a stage.
    fn of(copy: WorkingCopy<'a>, store: &'a Store) -> Option<Self> {
        if !copy.exercise.is_stage() {
            return None;
        }

        let operations = store.undo_log(&current_names(copy.course));
        Some(Self {
            copy,
            store,
            activity: activity(copy.course, store).log_error("reading the history")?,
            operations: operations.log_error("reading the operations")?,
        })
    }

    /// Returns the later stages, and the side stages that the learner has gone back to.
    fn since_stage_began(&self) -> Vec<String> {
        let course = self.copy.course;
        let stage = self.copy.exercise;
        // Resetting a side stage changes no code.
        if stage.is_side_stage() {
            return Vec::new();
        }

        let later_stages = course.later_stages(stage);
        let previous = course.previous_stage(stage);
        let began = previous.and_then(|previous| self.last_attempt(previous));
        self.stages(|other| {
            let is_later = later_stages.iter().any(|later| later.name == other.name);
            is_later || (other.is_side_stage() && self.last_attempt(other) > began)
        })
    }

    fn since(&self, time: Timestamp) -> Vec<String> {
        let earlier_stages = self.copy.course.earlier_stages(self.copy.exercise);
        self.stages(|other| {
            let is_earlier = earlier_stages.iter().any(|it| it.name == other.name);
            !is_earlier && self.last_attempt(other) >= Some(time)
        })
    }

    /// Returns the names of the selected stages whose work is in the project.
    fn stages(&self, is_selected: impl Fn(&Exercise) -> bool) -> Vec<String> {
        let progress = self.store.progress();

        let mut names = self.copy.answered();
        names.retain(|name| {
            *name != self.copy.exercise.name
                && self.copy.course.exercise(name).is_some_and(&is_selected)
                && has_work(progress, &self.activity, name)
                && !progress.is_bypassed(name)
                && !self.was_removed(name)
        });
        names
    }

    fn last_attempt(&self, stage: &Exercise) -> Option<Timestamp> {
        self.activity.exercises.get(&stage.name)?.last
    }

    /// Returns whether the project has gone back to an earlier stage since the learner worked on this one.
    fn was_removed(&self, stage: &str) -> bool {
        let course = self.copy.course;

        for undoable in &self.operations.to_undo {
            let operation = &undoable.operation;
            let subject = course.exercise(&operation.exercise);
            let Some(subject) = subject.filter(|it| it.project() == self.copy.exercise.project())
            else {
                continue;
            };

            let is_later = course
                .later_stages(subject)
                .iter()
                .any(|it| it.name == stage);
            match operation.kind {
                OperationKind::Restore => return false,
                OperationKind::Reset | OperationKind::Take | OperationKind::Join if is_later => {
                    let later_work = self.operations.work_after(undoable);
                    return later_work.exercises.iter().all(|name| name != stage);
                }
                _ => {}
            }
        }
        false
    }
}
