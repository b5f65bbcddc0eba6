//! Startup notices about course updates.

use std::sync::Arc;
use std::sync::mpsc::Sender;

use backlings_course::Course;
use backlings_progress::Store;
use backlings_workspace::{Workspace, older_course_warning};

use super::Message;
use super::exercise_list::ExerciseList;
use super::session::Notice;

/// Moves renamed exercises to their new directories so that they can be watched, and returns a
/// notice that lists them.
pub(super) fn renamed(workspace: &Workspace, course: &Course, store: &mut Store) -> Option<Notice> {
    let notes = workspace.follow_renames(course, store);
    (!notes.is_empty()).then(|| Notice::info(notes.join("; ")))
}

/// Compares the workspace with the course. This reads every file, so it runs in the background.
pub(super) fn check_in_background(
    workspace: &Workspace,
    exercise_list: &Arc<ExerciseList>,
    tx: &Sender<Message>,
) {
    let (workspace, exercise_list, tx) = (workspace.clone(), Arc::clone(exercise_list), tx.clone());
    let check = move || {
        let course = exercise_list.course();
        let notice = if workspace.is_newer_than(course) {
            Notice::warn(older_course_warning(course))
        } else if workspace.is_behind(course) {
            Notice::info(
                "A course update is available. Run `backlings update` to install it. Your work \
                 will be kept.",
            )
        } else {
            return;
        };
        let _ = tx.send(Message::DeferredNotice(notice));
    };
    // If the thread can't be spawned, `backlings update` still reports the same information.
    drop(
        std::thread::Builder::new()
            .name("update-check".into())
            .spawn(check),
    );
}
