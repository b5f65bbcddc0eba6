//! Lets wrong answers that fail in the same way share a hint. Their failures don't tell which mistake a
//! learner made, which doesn't matter if all of them have the same hint.

use crate::{Course, Exercise, ExpectedFailures};

impl Course {
    /// Keeps only the first of each set of wrong answers that fail alike and have the same hint, so
    /// that their failures have a single match.
    #[must_use]
    pub fn merge_shared_hints(
        &self,
        exercise: &Exercise,
        known: &ExpectedFailures,
    ) -> ExpectedFailures {
        let mut merged = known.clone();
        merged.wrong.retain(|name, _| {
            let sharing = self.sharing_hint(exercise, known, name);
            sharing.first() == Some(&name.as_str())
        });
        merged
    }

    /// Returns the wrong answers that fail like `name` and have its hint, including that one.
    pub fn sharing_hint<'k>(
        &self,
        exercise: &Exercise,
        known: &'k ExpectedFailures,
        name: &str,
    ) -> Vec<&'k str> {
        let hint_of = |name: &str| Some(self.wrong_answer(exercise, name).ok()?.ok()?.hint);
        let has_same_hint =
            |other: &str| hint_of(other).is_some_and(|it| Some(it) == hint_of(name));

        let mut names = Vec::new();
        for (other, failure) in &known.wrong {
            let fails_alike = known.wrong.get(name) == Some(failure);
            if other == name || (fails_alike && has_same_hint(other)) {
                names.push(other.as_str());
            }
        }
        names
    }
}
