//! Tells the learner about the edits that Git has merged into snapshots, until they have acted on that.

use backlings_base::paths;
use backlings_base::text::first_few;
use backlings_course::project::PROJECTS;
use backlings_course::{Course, Exercise};
use backlings_progress::Store;

use super::code_id::CodeId;
use crate::files::Contents;
use crate::git::{self, MergedEdit};
use crate::{WorkingCopy, Workspace};

/// A formatter that runs on the whole workspace can change any number of snapshots.
const MAX_NOTES: usize = 3;

/// Returns a note for each snapshot with an edit that the learner has neither brought back nor dismissed.
pub fn merged_edit_notes(workspace: &Workspace, course: &Course, store: &Store) -> Vec<String> {
    let edits = open_edits(workspace, course);

    let mut notes = Vec::new();
    for group in by_snapshot(&edits).take(MAX_NOTES) {
        let mut note = describe(workspace, course, store, group);
        match exercise_of(course, store, &group[0]) {
            Some(exercise) => {
                let name = &exercise.name;
                note += &format!(" `backlings restore {name} --list` dismisses this note.");
            }
            // No command lists these snapshots, so the note only appears once.
            None => git::dismiss_merged_edits(workspace, group),
        }
        notes.push(note);
    }
    notes
}

/// Dismisses the edits of an exercise or its project, and returns their notes for the last time.
pub fn dismiss_merged_edits(copy: WorkingCopy<'_>, store: &Store) -> Vec<String> {
    let answered = copy.answered();
    let mut edits = open_edits(copy.workspace, copy.course);
    edits.retain(|edit| {
        exercise_of(copy.course, store, edit).is_some_and(|it| answered.contains(&it.name))
    });

    git::dismiss_merged_edits(copy.workspace, &edits);
    by_snapshot(&edits)
        .take(MAX_NOTES)
        .map(|group| describe(copy.workspace, copy.course, store, group))
        .collect()
}

/// Returns the edits that aren't dismissed, after dismissing those that are back in the learner's files.
fn open_edits(workspace: &Workspace, course: &Course) -> Vec<MergedEdit> {
    let read = |path: &str| Contents::of(&workspace.root().join(path));
    let is_back = |edit: &MergedEdit| {
        let saved = read(&edit.path);
        saved
            .bytes()
            .is_none_or(|it| read(&edit.original).is_same_text(it))
    };

    let mut edits = git::merged_edits(workspace, course);
    edits.retain(|edit| !edit.is_dismissed);

    let (back, open): (Vec<_>, Vec<_>) = edits.into_iter().partition(is_back);
    git::dismiss_merged_edits(workspace, &back);
    open
}

fn by_snapshot(edits: &[MergedEdit]) -> impl Iterator<Item = &[MergedEdit]> {
    edits.chunk_by(|one, next| one.snapshot == next.snapshot)
}

/// Says where the edits in one snapshot are, and how to get them back.
fn describe(workspace: &Workspace, course: &Course, store: &Store, edits: &[MergedEdit]) -> String {
    let originals = Vec::from_iter(edits.iter().map(|it| paths::shown(&it.original)));
    let mut text = format!(
        "Your edit to {} ended up in the snapshot {}. Git does that when it merges an edit with a commit \
         that removed the file, such as a reset. Copy it from there",
        first_few(&originals),
        paths::shown(&edits[0].snapshot)
    );

    let name = store.snapshot_name(&workspace.root().join(&edits[0].snapshot));
    if let Some(exercise) = exercise_of(course, store, &edits[0])
        && let Ok(snapshot) = store.snapshot(&name)
    {
        text += &format!(
            ", or restore the whole snapshot with `backlings restore {} --version {}`",
            exercise.name,
            CodeId::of(&snapshot)
        );
    }
    text + "."
}

/// Returns an exercise for which `restore` lists the snapshot.
fn exercise_of<'c>(course: &'c Course, store: &Store, edit: &MergedEdit) -> Option<&'c Exercise> {
    // The path ends with GROUP/NAME/TIME, and a language may follow the name.
    let mut parts = edit.snapshot.rsplit('/').skip(1);
    let name = parts.next()?;

    if parts.next()? == PROJECTS {
        backlings_study::reached_stage(course, store.progress(), name)
    } else {
        course.exercise(name.split('-').next()?)
    }
}
