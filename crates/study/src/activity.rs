//! Reads the date and the history in the learner's time zone, and under the exercises' current names.

use backlings_course::Course;
use backlings_progress::{Activity, Names, StateError, Store};
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// Returns today's date in the local time zone.
pub fn today() -> Date {
    jiff::Zoned::now().date()
}

/// Aggregates the history in local time, under the exercises' current names.
pub fn activity(course: &Course, store: &Store) -> Result<Activity, StateError> {
    store.activity(&TimeZone::system(), &current_names(course))
}

/// Returns a map from former exercise names to current ones.
pub fn current_names(course: &Course) -> Names {
    let mut names = Names::new();
    for exercise in course.exercises() {
        for alias in &exercise.aliases {
            names.insert(alias.clone(), exercise.name.clone());
        }
    }
    names
}
