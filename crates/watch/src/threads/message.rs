//! The messages that other threads send to the event loop.

use std::sync::Arc;
use std::sync::mpsc::Sender;

use backlings_ui::keyboard::Input;

use crate::file_watcher::FsEvent;
use crate::session::{Event, Judged};

/// Accompanies a key. The next key isn't read until this is dropped, so that the reader can't steal
/// input from an editor that the key opened in this terminal.
pub(crate) type KeyHandled = Sender<()>;

/// A message from a background thread to the event loop.
pub(crate) enum Message {
    Input(Input, KeyHandled),
    #[cfg_attr(not(unix), expect(dead_code, reason = "only Unix has signals"))]
    Resized,
    FsEvent(FsEvent),
    /// An event that goes to the session as it is.
    Event(Event),
    /// An event about the work on an item, which means nothing once the list has been replaced.
    Work(Event),
    /// A part has passed in the run with this ID, which continues.
    PartPassed(u64, Arc<Judged>),
    Judged(u64, Option<Arc<Judged>>),
    /// A report from the stage check with this ID, which outlives the list.
    StageCheck(u64, Report),
    Broken,
}

impl Message {
    /// Whether the message reports on the work on an item of the current list.
    pub(crate) fn is_about_work(&self) -> bool {
        matches!(
            self,
            Self::Work(_) | Self::PartPassed(..) | Self::Judged(..)
        )
    }
}

/// What a stage check's thread reports.
pub(crate) enum Report {
    Progress {
        done: usize,
        total: usize,
    },
    /// The check has ended. It has no verdict if the learner has edited the project.
    Ended(Option<Arc<Judged>>),
}
