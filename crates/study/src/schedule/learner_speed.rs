//! Estimates the learner's speed relative to the course's time estimates.

use backlings_course::{Course, Exercise, Hours};
use backlings_progress::Activity;

/// The number of timed passes needed for a meaningful estimate.
const MIN_PASSES: u64 = 3;
/// The course's own estimates weigh as much as this many passes, so the speed changes slowly.
const PRIOR_PASSES: u64 = 8;
/// A shorter time means that the work wasn't measured, as when it is done without saving.
const MIN_SECONDS: u64 = 60;
/// The least and the most that one pass counts for, as a percentage of its estimate.
const LIMITS: (u64, u64) = (50, 300);
/// The speed changes in steps of this many percentage points.
const STEP: u64 = 5;

/// How long the learner takes, compared with the course's estimates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LearnerSpeed {
    percent: u32,
}

impl Default for LearnerSpeed {
    /// Assumes that the course's estimates are accurate.
    fn default() -> Self {
        Self { percent: 100 }
    }
}

impl LearnerSpeed {
    /// Measures the learner's speed on the whole course.
    pub fn of(course: &Course, activity: &Activity) -> Self {
        Self::on(course.exercises(), activity)
    }

    /// Measures the learner's speed on some exercises. Returns the default until enough of them
    /// have passed.
    pub fn on<'c>(exercises: impl IntoIterator<Item = &'c Exercise>, activity: &Activity) -> Self {
        let percents: Vec<u64> = exercises
            .into_iter()
            .filter_map(|exercise| percent_of_estimate(exercise, activity))
            .collect();
        let passes = percents.len() as u64;
        if passes < MIN_PASSES {
            return Self::default();
        }

        let sum: u64 = percents.iter().sum();
        let mean = (sum + 100 * PRIOR_PASSES) / (passes + PRIOR_PASSES);
        Self {
            percent: ((mean + STEP / 2) / STEP * STEP) as u32,
        }
    }

    /// Returns the learner's time as a percentage of the estimates, unless the two agree.
    pub fn adjustment(self) -> Option<u32> {
        (self != Self::default()).then_some(self.percent)
    }

    /// Returns how many minutes of estimated work the learner completes in `hours`.
    pub fn minutes_in(self, hours: Hours) -> u32 {
        (hours.minutes().saturating_mul(100) / self.percent).max(1)
    }
}

/// Returns the time per round as a percentage of the estimate, if the exercise has a timed pass.
fn percent_of_estimate(exercise: &Exercise, activity: &Activity) -> Option<u64> {
    let effort = activity.exercises.get(&exercise.name)?;
    let seconds = effort.seconds / effort.rounds.len().max(1) as u64;
    if effort.first_pass.is_none() || seconds < MIN_SECONDS {
        return None;
    }

    let percent = seconds * 100 / (u64::from(exercise.minutes.max(1)) * 60);
    Some(percent.clamp(LIMITS.0, LIMITS.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speed_changes_slowly_and_ignores_unmeasured_passes() {
        let course = Course::in_repository();
        let after = |passes: usize, percent: u64| {
            let mut activity = Activity::default();
            let long = course.exercises().iter().filter(|it| it.minutes >= 10);
            for exercise in long.take(passes) {
                let effort = activity.exercises.entry(exercise.name.clone()).or_default();
                effort.seconds = u64::from(exercise.minutes) * 60 * percent / 100;
                effort.first_pass = Some(jiff::Timestamp::UNIX_EPOCH);
            }
            LearnerSpeed::of(&course, &activity).adjustment()
        };
        assert_eq!(after(2, 200), None, "too few passes for an estimate");
        assert_eq!(after(9, 100), None);
        assert_eq!(after(9, 0), None);
        assert_eq!(after(4, 10), Some(85));
        assert_eq!(after(4, 5000), Some(165));
        assert_eq!(after(72, 200), Some(190));
    }
}
