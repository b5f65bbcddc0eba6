//! Notices when the learner saves the clone's copy of the current exercise.

use std::time::SystemTime;

use backlings_study::note::Audience;
use backlings_ui::note;

use super::session::{Event, Overlay, Question};
use super::{Presentation, Watch};

impl Watch {
    pub(super) fn check_clone(&mut self) {
        let session = &self.session;
        // A key that is meant for something else mustn't answer the question.
        if matches!(
            session.overlay,
            Some(Overlay::List(_) | Overlay::Confirm(_))
        ) || session.debrief().is_some()
        {
            return;
        }

        let copy = self.runner.working_copy(session.current());
        let saved = copy.saved_in_clone().map(|time| (session.current(), time));
        // An earlier edit waits until the learner has left the previous exercise's pass.
        let is_old = |(_, time): (_, SystemTime)| time + self.started.elapsed() < SystemTime::now();
        if session.passed.as_ref().is_some_and(|it| it.moved) && saved.is_some_and(is_old) {
            return;
        }

        if saved == self.clone_saved {
            return;
        }
        self.clone_saved = saved;

        let Some(edit) = copy.clone_edit() else {
            return;
        };
        if self.presentation != Presentation::FullScreen {
            let text = note::render(&edit.note(), Audience::CommandLine);
            self.event(Event::warning(text));
        } else if edit.mark_as_offered(&self.runner.workspace) {
            self.event(Event::Ask(Question::CopyEdit(edit.note())));
        }
    }
}
