//! Notices when the learner saves the clone's copy of the current exercise.

use std::time::SystemTime;

use backlings_study::note::Audience;
use backlings_ui::note;
use backlings_workspace::feedback;

use super::Watch;
use crate::options::Presentation;
use crate::session::{Event, Overlay, Question};

impl Watch {
    /// Tells the learner if they have saved the exercise in the course's clone instead of their
    /// workspace. In full-screen mode, it offers to copy the edit.
    pub(super) fn check_clone(&mut self) {
        let session = &self.session;
        // A key that is meant for something else mustn't answer the question.
        let is_taking_input = matches!(
            session.overlay,
            Some(Overlay::List(_) | Overlay::Confirm(_))
        );
        if is_taking_input || session.debrief().is_some() {
            return;
        }

        let copy = self.runner.working_copy(session.current());
        let saved_at = feedback::saved_in_clone(copy);

        // An edit from before this session waits until the learner has left the previous pass.
        let is_old_edit =
            saved_at.is_some_and(|time| time + self.started.elapsed() < SystemTime::now());
        if session.is_previous_pass_shown() && is_old_edit {
            return;
        }

        let last_save = saved_at.map(|time| (session.current(), time));
        if last_save == self.clone_saved {
            return;
        }
        self.clone_saved = last_save;

        let Some(edit) = feedback::clone_edit(copy) else {
            return;
        };
        if self.presentation != Presentation::FullScreen {
            let text = note::render(&edit.note(), Audience::CommandLine);
            self.event(Event::warning(text));
            return;
        }

        let is_first_offer = edit.mark_as_offered(&self.runner.workspace);
        if is_first_offer {
            self.event(Event::Ask(Question::CopyEdit(edit.note())));
        }
    }
}
