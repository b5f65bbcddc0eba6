//! The warm-up: an optional topic that a learner can take before their roadmap.

use crate::{Course, Exercise, Topic};

impl Course {
    /// Returns the warm-up topic, if the course has one.
    pub fn warm_up(&self) -> Option<&Topic> {
        self.topic_of_id(self.manifest.warm_up.as_deref()?)
    }

    /// Returns whether an exercise is part of the warm-up.
    pub fn is_warm_up(&self, exercise: &Exercise) -> bool {
        self.manifest.warm_up.as_ref() == Some(&self.topic(exercise).id)
    }

    /// Returns the warm-up's exercises in order.
    pub fn warm_up_exercises(&self) -> impl Iterator<Item = &Exercise> {
        let exercises = self.exercises().iter();
        exercises.filter(|exercise| self.is_warm_up(exercise))
    }
}
