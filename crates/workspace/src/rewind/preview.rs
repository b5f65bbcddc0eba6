//! Works out what a reset would remove, for the question before it.

use backlings_base::logging::LogError;
use backlings_course::Exercise;
use backlings_progress::{Activity, OperationKind, Snapshot, Store, UndoLog};
use backlings_study::{activity, current_names, passed_parts};
use jiff::Timestamp;

use super::earlier_code::differs_from_current;
use super::later_stages::has_work;
use super::losses::Losses;
use super::reset::passing_code;
use crate::projects::{self, ProjectCode, StartsDir, TicketRepository};
use crate::{Context, WorkingCopy, answers, files};

/// What the ways to reset an exercise would remove.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResetPreview {
    pub name: String,
    /// What starting the exercise over removes.
    pub whole: Losses,
    /// The reset of the current part, unless there is none or that is the same as starting over.
    pub part: Option<PartPreview>,
}

/// What going back to the start of a part would remove.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartPreview {
    pub number: usize,
    pub losses: Losses,
}

impl ResetPreview {
    pub fn of(copy: WorkingCopy<'_>, store: &Store) -> Self {
        let work = OtherWork::of(copy, store);
        let code = Losses {
            // Resetting a side stage changes no code.
            edits: usize::from(!copy.exercise.is_side_stage() && has_edits(copy)),
            other_stages: work.iter().flat_map(OtherWork::since_stage_began).collect(),
            ..Losses::default()
        };

        let part = match answers::current_part(copy, store.progress()) {
            Some(_) if passed_parts(store, copy.exercise) == 0 => None,
            Some(1) => Some((1, code.clone())),
            Some(number) => Some((number, since_part_began(copy, number, store, work.as_ref()))),
            None => None,
        };
        Self {
            name: copy.exercise.name.clone(),
            whole: with_results(code, copy.exercise, store),
            part: part.map(|(number, losses)| PartPreview { number, losses }),
        }
    }
}

/// Returns what resetting several exercises would remove.
pub fn lost_to_reset(context: &Context, exercises: &[Exercise]) -> Losses {
    let mut total = Losses::default();
    for exercise in exercises {
        let version = answers::working_version(context, exercise);
        let losses = ResetPreview::of(context.working_copy(&version), &context.store).whole;

        total.edits += losses.edits;
        total.passes += losses.passes;
        total.parts += losses.parts;
        total.hints += losses.hints;
        for other in losses.other_stages {
            let is_selected = exercises.iter().any(|it| it.name == other);
            if !is_selected && !total.other_stages.contains(&other) {
                total.other_stages.push(other);
            }
        }
    }
    total
}

/// Returns what is lost if the project is replaced by a stage's starting code in some language.
pub fn lost_to_starting_code(copy: WorkingCopy<'_>, store: &Store) -> Losses {
    let code = Losses {
        edits: usize::from(has_edits(copy)),
        other_stages: OtherWork::of(copy, store).map_or_else(Vec::new, |it| it.stages(|_| true)),
        ..Losses::default()
    };
    with_results(code, copy.exercise, store)
}

/// Adds the results that a reset of the whole exercise removes. A review only starts again.
fn with_results(mut losses: Losses, exercise: &Exercise, store: &Store) -> Losses {
    let progress = store.progress();
    let name = &exercise.name;

    if !progress.awaits_pass(name) {
        losses.passes = 1;
        losses.hints = progress.hints_shown(name) as usize;
    } else if progress.is_waiting(name) {
        losses.passes = 1;
    } else {
        losses.parts = passed_parts(store, exercise);
    }
    losses
}

/// Returns whether the code differs from what the exercise began from. A deleted file isn't an edit.
fn has_edits(copy: WorkingCopy<'_>) -> bool {
    let workspace = copy.workspace;
    let exercise = copy.exercise;
    if let Some(ticket) = TicketRepository::new(workspace, copy.course, exercise) {
        return ticket.has_work();
    }
    if let Some(project) = ProjectCode::edited_in(copy) {
        return project.has_edits();
    }

    let changed = files::edited_files(workspace, exercise, &files::base_files(copy));
    let own = changed
        .iter()
        .filter(|it| exercise.files.contains(&it.name));
    !answers::are_starting_files(copy, own)
}

fn since_part_began(
    copy: WorkingCopy<'_>,
    number: usize,
    store: &Store,
    work: Option<&OtherWork<'_>>,
) -> Losses {
    let start = passing_code(copy, number - 1, store).log_error("finding the start of a part");

    match start.flatten() {
        Some(start) if is_current_code(copy, &start, store) => Losses::default(),
        start => Losses {
            edits: 1,
            other_stages: work
                .zip(start)
                .map_or_else(Vec::new, |(work, start)| work.since(start.at)),
            ..Losses::default()
        },
    }
}

fn is_current_code(copy: WorkingCopy<'_>, snapshot: &Snapshot, store: &Store) -> bool {
    match ProjectCode::edited_in(copy) {
        Some(project) => projects::load_tree(snapshot, store).is_ok_and(|it| project.has_code(&it)),
        None => !differs_from_current(copy, store)(snapshot),
    }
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

    /// Returns the later stages, and the side stages that the learner has gone back to. A stage that hasn't
    /// begun goes back to the start of the latest one that has, so that one's work is lost too.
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

        let starts = StartsDir::of(self.copy.workspace);
        let mut path = course.earlier_stages(stage);
        path.push(stage);
        let first_lost = path.iter().rposition(|it| starts.has_begun(it));
        let lost = [&path[first_lost.unwrap_or(0)..], &later_stages[..]].concat();

        self.stages(|other| {
            let is_lost = lost.iter().any(|it| it.name == other.name);
            is_lost || (other.is_side_stage() && self.last_attempt(other) > began)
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
