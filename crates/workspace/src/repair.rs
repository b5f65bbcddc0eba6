//! Checks the state files that the progress store doesn't manage.

use std::path::Path;

use backlings_base::logging::LogError;
use backlings_course::Course;
use backlings_progress::{Notice, QuizLog, StatePaths, Store, dir_copy_notices};

use crate::interviews::Mocks;
use crate::setup::CargoPackages;
use crate::{Workspace, answers, feedback, files, reading};

/// Restores corrupted state files, merges conflict copies, and corrects the timer of a running
/// interview. Returns a notice for each problem with a file, so readers can skip such files.
pub fn repair_state(workspace: &Workspace, course: &Course, store: &Store) -> Vec<Notice> {
    let state = workspace.state_dir();
    let mocks = Mocks::new(workspace, course);

    files::remove_leftovers(workspace);

    let mut notices = QuizLog::merge_conflict_copies(&state);
    notices.extend(feedback::hint_order_file(workspace).repair(&state));
    notices.extend(reading::tips_file(workspace).repair(&state));
    notices.extend(answers::inactive_answers_file(workspace).repair(&state));
    notices.extend(mocks.repair(&state));

    // A similar name alone doesn't make a directory a copy of the whole state.
    let lacks_progress = |dir: &Path| !StatePaths::of(dir).progress.exists();
    notices.extend(dir_copy_notices(&workspace.state(), lacks_progress));
    for dir in [mocks.dir(), workspace.state().join("attempts")] {
        notices.extend(dir_copy_notices(&dir, |_| false));
    }

    if store.has_unrecorded_merge() {
        // A failure only affects cargo, which names the file.
        let packages = CargoPackages::new(workspace, course);
        packages
            .repair_lock_file()
            .log_error("repairing Cargo.lock");
        packages
            .repair_packages()
            .log_error("repairing the cargo packages");
    }
    if let Ok(Some(mock)) = mocks.running() {
        // If this fails, the timer stays at its start until the next command tries again.
        mock.resume_timer(&state, store)
            .log_error("resuming the interview's timer");
    }
    notices
}
