//! Steps, the units in which a learner's work is counted and scheduled.

use backlings_course::{Divisions, Exercise};
use backlings_progress::{Progress, current_count};

/// Replaces the titles of a practical problem's later parts, which would reveal their requirements.
const SECRET_TITLE: &str = "New requirements";

/// A piece of work that ends in a pass: an exercise, or one part of a long one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// The name of its exercise.
    pub exercise: String,
    /// `None` if the step is the whole exercise.
    pub part: Option<StepPart>,
    pub minutes: u32,
}

/// The part of an exercise that a step consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepPart {
    /// Its position, counted from 1.
    pub number: usize,
    /// The number of parts in the exercise.
    pub total: usize,
    pub title: String,
    pub divisions: Divisions,
}

impl Step {
    /// Returns an exercise's steps, in order.
    pub fn of(exercise: &Exercise) -> Vec<Self> {
        let step = |part, minutes| Self {
            exercise: exercise.name.clone(),
            part,
            minutes,
        };
        if !exercise.parts.are_steps() {
            return vec![step(None, exercise.minutes)];
        }

        let steps = exercise.parts.iter().zip(1..).map(|(part, number)| {
            let is_secret = exercise.is_practical() && number > 1;
            let title = if is_secret { SECRET_TITLE } else { &part.title };
            let step_part = StepPart {
                number,
                total: exercise.parts.len(),
                title: title.into(),
                divisions: exercise.divisions(),
            };
            step(Some(step_part), part.minutes.unwrap_or_default())
        });
        steps.collect()
    }

    /// Names the step, given the title of its exercise.
    pub fn title(&self, exercise_title: &str) -> String {
        match &self.part {
            Some(it) => format!(
                "{}, part {}/{}: {}",
                self.exercise, it.number, it.total, it.title
            ),
            None => exercise_title.into(),
        }
    }

    pub fn is_done(&self, progress: &Progress) -> bool {
        let passed = self.part.as_ref().map_or(0, |part| {
            current_count(&progress.parts, &self.exercise, &part.divisions)
        });
        progress.is_done(&self.exercise) || self.is_among(passed)
    }

    /// Whether it is one of the first `passed` parts. The last part only passes with its exercise,
    /// even if the count comes from a version that has more parts.
    pub(crate) fn is_among(&self, passed: usize) -> bool {
        let part = self.part.as_ref();
        part.is_some_and(|it| it.number <= passed && it.number < it.total)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_steps_of_a_practical_problem_do_not_reveal_its_later_parts() {
        let problem = crate::fixture::course()
            .exercise("practical_inventory")
            .unwrap();
        let titles = Vec::from_iter(Step::of(problem).iter().map(|step| step.title("")));

        assert_eq!(titles.len(), problem.parts.len());
        assert!(titles[0].contains(&problem.parts[0].title));
        assert!(!titles[1].contains(&problem.parts[1].title));
    }
}
