//! The inputs and results of watch mode.

use std::io;
use std::path::PathBuf;

use backlings_study::agenda::Agenda;
use backlings_study::interview::Mock;
use backlings_workspace::setup::Settings;

use crate::session::End;

/// How the session is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Presentation {
    #[default]
    FullScreen,
    /// Print lines, without moving the cursor or reading keys.
    Plain,
    /// Like `Plain`, but quit instead of waiting for a save.
    Once,
}

impl Presentation {
    /// Returns the arguments with which backlings shows a session in this way.
    pub(super) fn arguments(self) -> &'static str {
        match self {
            Self::FullScreen | Self::Once => "",
            Self::Plain => "watch --plain",
        }
    }
}

/// Options that control how watch mode behaves.
#[derive(Clone, Debug, Default)]
pub struct Options {
    pub presentation: Presentation,
    /// The name of the exercise to start at. Defaults to the current exercise.
    pub start: Option<String>,
    /// Whether the learner named that exercise.
    pub is_named: bool,
    /// The workspace's settings, as the flags have overridden them.
    pub settings: Settings,
    /// The command that opens a file in an editor.
    pub edit_command: Option<String>,
    /// The `--track` option, to pass on to the commands that watch mode runs.
    pub track: Option<PathBuf>,
    /// A notice to show at startup.
    pub notice: Option<String>,
    /// Run this mock coding interview instead of the course.
    pub interview: Option<Mock>,
}

/// Why watch mode failed.
#[derive(Debug, thiserror::Error)]
pub enum WatchError {
    /// There are no exercises to watch.
    #[error("the course has no exercises")]
    Empty,
    /// Setting up the terminal, a signal handler or a thread failed.
    #[error("can't use the terminal: {0}; try `backlings watch --plain`, which doesn't need one")]
    Terminal(#[source] io::Error),
    /// The judge thread panicked.
    #[error(
        "the judge crashed because of a bug in backlings; please report it and include the \
         output above"
    )]
    Broken,
}

/// The outcome of a session.
#[derive(Clone, Debug)]
pub struct Summary {
    /// Why the session ended.
    pub end: End,
    /// The agenda, if the learner quit and their history is readable.
    pub agenda: Option<Agenda>,
    /// The mock interview that was running, which may have been started in another terminal.
    pub interview: Option<Mock>,
}
