//! Reverses the last operation for `undo`, or the last undo for `redo`, in both the code and the progress.
//!
//! The code is put back first, and the operation is marked as undone last. An interrupted `undo`
//! therefore continues when it is run again.

mod describe;
mod files;
mod project;
mod take;

use anyhow::{Context as _, anyhow};
use backlings_base::exit::bail_usage;
use backlings_course::{Course, Exercise};
use backlings_progress::{
    Direction, LaterWork, Operation, OperationKind, Progress, Store, Undoable,
};
use backlings_study::current_names;
use jiff::Timestamp;

use super::damage;
use super::results::ResultChanges;
use crate::files::{Replaced, Saved};
use crate::{WorkingCopy, Workspace, planning, reading};
use files::{has_edited_files, put_back_files};
use project::{has_edited_project, put_back_project};

/// Something that `undo` or `redo` can do.
pub struct Reversal<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
    undoable: Undoable,
    replaced: Vec<Replaced>,
    later_work: LaterWork,
    /// Whether it takes back what a reference has passed. This is only known for the next reversal.
    takes_back_passes: bool,
    /// Sentences about the code that can't be put back.
    remarks: Vec<String>,
}

/// What `undo` or `redo` did.
#[derive(Debug)]
pub struct Reversed {
    undoable: Undoable,
    /// The exercises whose code was put back, each with what was saved first.
    code: Vec<PutBack>,
    /// The exercises that had passed with the later work that was replaced.
    later_passes: Vec<String>,
    remarks: Vec<String>,
    pub results: ResultChanges,
}

#[derive(Debug)]
struct PutBack {
    exercise: Exercise,
    saved: Saved,
    /// Whether the learner had edited the code since the operation.
    was_edited: bool,
}

/// Returns what repeating `undo` or `redo` would do, in that order.
///
/// # Errors
/// Fails if the history is unreadable, or the first operation comes from a newer release.
pub fn reversals<'a>(
    workspace: &'a Workspace,
    course: &'a Course,
    store: &Store,
    direction: Direction,
) -> anyhow::Result<Vec<Reversal<'a>>> {
    let log = store.undo_log(&current_names(course))?;
    let undoables = match direction {
        Direction::Undo => &log.to_undo,
        Direction::Redo => &log.to_redo,
    };

    let mut reversals = Vec::new();
    for undoable in undoables {
        let replaced: Vec<Replaced> = match undoable.replaced() {
            Err(_) if !reversals.is_empty() => break,
            replaced => replaced.context(
                "the last operation was recorded by a newer release of backlings; update backlings to reverse it",
            )?,
        };
        let is_empty = !undoable.changes_progress() && replaced.iter().all(Replaced::is_empty);
        if is_empty && direction == Direction::Undo {
            continue;
        }

        let mut undoable = undoable.clone();
        let mut takes_back_passes = false;
        if reversals.is_empty() {
            takes_back_passes = take::include_its_passes(workspace, course, &mut undoable, store)?;
        }

        reversals.push(Reversal {
            workspace,
            course,
            later_work: log.work_after(&undoable),
            undoable,
            replaced,
            takes_back_passes,
            remarks: Vec::new(),
        });
    }
    Ok(reversals)
}

/// Returns the first of the [`reversals`].
///
/// # Errors
/// It is a usage error if there is none.
pub fn next_reversal<'a>(
    workspace: &'a Workspace,
    course: &'a Course,
    store: &Store,
    direction: Direction,
) -> anyhow::Result<Reversal<'a>> {
    let next = reversals(workspace, course, store, direction)?
        .into_iter()
        .next();
    match (next, direction) {
        (Some(reversal), _) => Ok(reversal),
        (None, Direction::Undo) => bail_usage!(
            "nothing to undo; to get back earlier code, run `backlings restore NAME --list`"
        ),
        (None, Direction::Redo) => bail_usage!(
            "nothing to redo; an undo can only be reversed until your next reset, restore, review or \
             skip, but `backlings restore NAME --list` has the code that it replaced"
        ),
    }
}

impl Reversal<'_> {
    pub fn operation(&self) -> &Operation {
        &self.undoable.operation
    }

    /// Returns the time of the operation or, for `redo`, of its undoing.
    pub fn time(&self) -> Timestamp {
        self.undoable.at
    }

    /// Leaves out the code whose snapshot is missing or damaged.
    pub fn skip_missing(&mut self, store: &Store) {
        let steps = std::mem::take(&mut self.replaced).into_iter();
        let (usable, missing): (Vec<_>, Vec<_>) =
            steps.partition(|step| self.check_snapshot(step, store).is_ok());

        self.remarks.extend(self.describe_skipped(&missing));
        self.replaced = usable;
    }

    /// Puts back the code and the progress that the operation, or its undoing, has replaced.
    ///
    /// # Errors
    /// Fails without changing anything if a snapshot is missing, and also if a file can't be read or
    /// written. No edit is replaced without a snapshot.
    pub fn perform(mut self, store: &mut Store) -> anyhow::Result<Reversed> {
        self.check_snapshots(store)?;

        let before = store.progress().clone();
        let later_passes = self.passes_with(&self.edited_code(store));

        let mut result = store.in_reversal(&self.undoable, |store| self.put_back(store));
        if store.operation_has_steps() {
            let command = self.command();
            result = result.context(format!(
                "the {command} stopped partway (run `backlings {command}` again to finish it)"
            ));
        }

        Ok(Reversed {
            code: result?,
            undoable: self.undoable,
            later_passes,
            remarks: self.remarks,
            results: ResultChanges::between(self.course, &before, store.progress()),
        })
    }

    /// Only `restore` replaces the learner's notes.
    fn was_restore(&self) -> bool {
        self.operation().kind == OperationKind::Restore
    }

    fn command(&self) -> &'static str {
        match self.undoable.direction {
            Direction::Undo => "undo",
            Direction::Redo => "redo",
        }
    }

    fn check_snapshots(&mut self, store: &Store) -> anyhow::Result<()> {
        let way_out = match self.undoable.direction {
            Direction::Undo => ". To go on without that code, run `backlings undo --skip-missing`",
            Direction::Redo => "",
        };

        for step in &self.replaced {
            let remark = self.check_snapshot(step, store).map_err(|error| {
                anyhow!(
                    "cannot {} {}: {error}{way_out}",
                    self.command(),
                    self.name()
                )
            })?;
            self.remarks.extend(remark);
        }
        Ok(())
    }

    /// See [`damage::check`].
    fn check_snapshot(&self, step: &Replaced, store: &Store) -> anyhow::Result<Option<String>> {
        let Some(name) = step.snapshot() else {
            return Ok(None);
        };

        let snapshot = store.snapshot(name)?;
        match self.exercise_of(step) {
            Some(exercise) => {
                let copy = WorkingCopy::new(self.workspace, self.course, &exercise);
                damage::check(copy, &snapshot, store)
            }
            None => damage::missing_files(self.workspace, &snapshot, store).map(|_| None),
        }
    }

    /// Returns the exercises whose code the learner has edited since the operation.
    fn edited_code(&self, store: &Store) -> Vec<Exercise> {
        let edited = self.replaced.iter().filter(|it| self.is_edited(it, store));
        edited.filter_map(|it| self.exercise_of(it)).collect()
    }

    /// Returns the exercises that this code has passed since the operation.
    fn passes_with(&self, code: &[Exercise]) -> Vec<String> {
        code.iter()
            .flat_map(|it| WorkingCopy::new(self.workspace, self.course, it).answered())
            .filter(|name| self.later_work.passes.contains(name))
            .collect()
    }

    fn put_back(&self, store: &mut Store) -> anyhow::Result<Vec<PutBack>> {
        let has_outdated_plan = self.undoable.has_outdated_plan(store.progress());

        let before = store.progress().clone();
        let code = self.put_back_code(store)?;
        let names = Vec::from_iter(code.iter().map(|it| it.exercise.name.clone()));
        store.undo(&self.undoable, &names, |progress| {
            self.follow_code(progress);
            take::return_to_its_stage(self.course, &self.undoable, &before, progress);
        })?;

        if has_outdated_plan {
            planning::rebuild_active_plan(self.workspace, self.course, store)?;
        }
        Ok(code)
    }

    /// Reverses the operation's steps from the last to the first. Returns the code that came back, in the
    /// original order.
    fn put_back_code(&self, store: &mut Store) -> anyhow::Result<Vec<PutBack>> {
        let mut code = Vec::new();
        for (index, step) in self.replaced.iter().enumerate().rev() {
            if let Replaced::Solutions { snapshot } = step {
                reading::reveal_solutions(self.workspace, snapshot, store)?;
            }
            if let Replaced::RevealedSolutions { snapshot, files } = step {
                reading::hide_solutions_again(self.workspace, snapshot, files, store)?;
            }
            let Some(exercise) = self.exercise_of(step) else {
                continue;
            };

            let was_edited = self.is_edited(step, store);
            let copy = WorkingCopy::new(self.workspace, self.course, &exercise);
            let saved = match step {
                Replaced::Files(files) => put_back_files(copy, files, self.command(), store)?,
                Replaced::Project(project) => {
                    let repository = match self.replaced.get(index + 1) {
                        Some(Replaced::Repository { kept_as, .. }) => Some(kept_as.as_str()),
                        _ => None,
                    };
                    put_back_project(
                        copy,
                        project,
                        repository,
                        self.was_restore(),
                        self.command(),
                        store,
                    )?
                }
                // A repository comes back along with the files of the step before it.
                Replaced::Repository { .. }
                | Replaced::Solutions { .. }
                | Replaced::RevealedSolutions { .. } => continue,
            };
            // A step may only have changed the stages' starts.
            if step.changes_code() || saved != Saved::default() {
                code.push(PutBack {
                    exercise,
                    saved,
                    was_edited,
                });
            }
        }

        code.reverse();
        Ok(code)
    }

    /// Makes the bypassed stages fit the projects' code, even if the operation was interrupted before it
    /// changed them.
    fn follow_code(&self, progress: &mut Progress) {
        for step in self.replaced.iter().rev() {
            if let Replaced::Project(project) = step
                && let Some(stage) = project.version.find(self.course)
            {
                for name in WorkingCopy::new(self.workspace, self.course, &stage).answered() {
                    progress.bypassed.remove(&name);
                }
                progress.bypassed.extend(project.bypassed.iter().cloned());
            }
        }
    }

    fn exercise_of(&self, step: &Replaced) -> Option<Exercise> {
        step.version()?.find(self.course)
    }

    /// Code that equals either end of the step isn't an edit, because the operation or its reversal may
    /// have been interrupted.
    fn is_edited(&self, step: &Replaced, store: &Store) -> bool {
        let Some(exercise) = self.exercise_of(step) else {
            return false;
        };

        let copy = WorkingCopy::new(self.workspace, self.course, &exercise);
        match step {
            Replaced::Files(files) => has_edited_files(copy, files, store),
            Replaced::Project(project) => {
                has_edited_project(copy, project, self.was_restore(), store)
            }
            Replaced::Repository { .. }
            | Replaced::Solutions { .. }
            | Replaced::RevealedSolutions { .. } => false,
        }
    }
}
