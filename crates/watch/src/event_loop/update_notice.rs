//! Notices about updates to the course and to backlings itself.

use std::path::PathBuf;
use std::time::SystemTime;

use backlings_base::fs_util::modified;
use backlings_base::logging::LogError;
use backlings_course::Course;
use backlings_progress::Store;
use backlings_workspace::{Workspace, files, update};

use crate::session::{Event, Notice};
use crate::threads::background::Shared;
use crate::threads::message::Message;

/// Moves renamed exercises to their new directories so that they can be watched, and returns a
/// notice that lists them.
pub(super) fn renamed(workspace: &Workspace, course: &Course, store: &mut Store) -> Option<Notice> {
    let notes = update::follow_renames(workspace, course, store);
    (!notes.is_empty()).then(|| Notice::info(notes.join("; ")))
}

/// Compares the workspace with the course. This reads every file, so it runs in the background.
pub(super) fn check_in_background(shared: Shared) {
    let check = move || {
        let workspace = &shared.workspace;
        let course = shared.list.course();
        let notice = if files::is_newer_than(workspace, course) {
            Notice::warn(files::older_course_warning(course))
        } else if update::is_behind(workspace, course) {
            Notice::info(
                "A course update is available. Run `backlings update` to install it. Your work \
                 will be kept.",
            )
        } else {
            return;
        };
        shared.send(Message::Event(Event::DeferredNotice(notice)));
    };
    // If the thread can't be spawned, `backlings update` still reports the same information.
    backlings_base::sync::spawn("update-check", check).log_error("checking for updates");
}

/// The running executable's path and modification time, until it is replaced.
pub(super) struct Installation(Option<(PathBuf, SystemTime)>);

impl Installation {
    pub(super) fn current() -> Self {
        let path = std::env::current_exe().ok();
        let time = path.as_deref().and_then(modified);
        Self(path.zip(time))
    }

    /// Returns a notice, once, if the executable has been replaced or removed.
    pub(super) fn take_notice(&mut self) -> Option<Notice> {
        self.0
            .take_if(|(path, time)| modified(path) != Some(*time))?;
        Some(Notice::info(
            "backlings was upgraded or moved. Quit and start it again to use the new release.",
        ))
    }
}
