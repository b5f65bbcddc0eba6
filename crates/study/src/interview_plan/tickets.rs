//! Adds tickets to a plan, as practice for debugging and code review interviews.

use backlings_course::{Course, Exercise, Language};
use backlings_judge::unavailable;

/// One in this many coding tasks is a ticket, so a very short plan has none.
const INTERVAL: usize = 12;

/// Inserts the tickets among the ranked coding problems. Their sections take turns, so that a few
/// tickets already cover different skills.
pub(super) fn insert<'c>(
    course: &'c Course,
    languages: &[Language],
    ranked: &mut Vec<&'c Exercise>,
) {
    let is_usable = |it: &&Exercise| {
        it.ticket().is_some() && it.pick_version(languages).is_some() && unavailable(it).is_none()
    };
    let mut tickets: Vec<&Exercise> = course.exercises().iter().filter(is_usable).collect();
    tickets.sort_by_key(|it| {
        course
            .section_of(it)?
            .exercises()
            .position(|name| *name == it.name)
    });
    for (ticket, number) in tickets.into_iter().zip(1..) {
        ranked.insert((number * INTERVAL - 1).min(ranked.len()), ticket);
    }
}
