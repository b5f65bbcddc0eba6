//! Says whether the editor may take the keyboard's focus from the terminal.

use super::{AgendaPanel, Session};

impl Session {
    /// Whether the screen shows something other than the current exercise, which takes a key to leave.
    pub(crate) fn is_exercise_covered(&self) -> bool {
        self.is_pass_shown()
            || self.overlay.is_some()
            || self.agenda_panel == AgendaPanel::Requested
            || self.shown_summary().is_some()
            || self.finished
    }

    /// Whether the screen shows a pass, or the questions that follow one in a mock interview.
    pub(crate) fn is_pass_shown(&self) -> bool {
        self.passed.is_some() || self.debrief().is_some()
    }

    /// Whether the learner has just saved the current exercise, so that they must have it open.
    pub(crate) fn is_being_edited(&self) -> bool {
        self.current.has_new_save
    }
}
