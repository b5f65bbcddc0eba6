//! Follows the learner between the versions of an exercise.

use backlings_course::Language;
use backlings_workspace::answers;

use super::EffectRunner;
use crate::session::{Event, Notice, Reload};

impl EffectRunner {
    /// Returns whether the learner's work is in another version than the listed one. A version that
    /// has just been reset stays listed, so that the reset can be undone.
    pub(super) fn has_changed_version(&self, item: usize) -> bool {
        let course = self.course();
        let listed = self.exercise(item);
        let wanted = answers::version_to_judge(self.working_copy(item), self.progress());
        wanted.language() != listed.language()
            && self.mode.mock().is_none()
            && [&wanted, listed]
                .iter()
                .any(|it| answers::is_started(&self.workspace, course, it))
    }

    /// Moves to the version that was saved, or explains why it isn't tested.
    pub(crate) fn saved_other_version(&self, item: usize, language: Language) -> Option<Event> {
        if self.has_changed_version(item) {
            return Some(if item == self.current {
                Event::Outdated(Reload::Version)
            } else {
                Event::SavedElsewhere(item)
            });
        }

        let course = self.course();
        let listed = self.exercise(item);
        let saved = listed.in_language(language)?;
        // Another terminal may have just installed or updated the stub.
        if item != self.current && !answers::is_started(&self.workspace, course, &saved) {
            return None;
        }
        let note = answers::ignored_version_note(listed, &saved);
        Some(Event::Notice(Notice::note(&note)))
    }
}
