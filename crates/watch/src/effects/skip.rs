//! Skips an exercise, or stops skipping it.

use backlings_study::Sequence;
use backlings_study::labs::require_server;
use backlings_workspace::planning;

use super::EffectRunner;
use crate::session::{Event, Notice, Outcome, Purpose, Reload};

impl EffectRunner {
    pub(super) fn toggle_skip(&mut self, name: String) -> anyhow::Result<Vec<Event>> {
        let course = self.exercise_list.course();
        let progress = self.store.progress();
        let skip = !progress.is_skipped(&name);

        if progress.is_done(&name) {
            let notice = Notice::info(format!("{name} is done, so there is nothing to skip."));
            return Ok(vec![Event::Notice(notice)]);
        }
        // Only installing its server brings back a lab that the learner didn't skip.
        if skip && let Some(exercise) = course.exercise(&name) {
            require_server(exercise)?;
        }

        let result = if skip {
            format!("Skipped {name}.")
        } else {
            format!("{name} is no longer skipped.")
        };
        planning::set_skipped(&self.workspace, course, &mut self.store, &[name], skip)?;

        let mut events = vec![Event::Outcome(Outcome::undoable(result))];
        let is_finished = Sequence::of(course, self.progress()).next(None).is_none();
        if is_finished {
            events.extend(self.load_agenda(Purpose::Show));
        }
        self.events_after_reload = events;
        Ok(vec![Event::Outdated(Reload::Place)])
    }
}
