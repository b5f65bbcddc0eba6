//! Selects exercises with filters, whose meaning depends on the learner's roadmap and progress.

use std::collections::HashSet;

use backlings_course::{Exercise, Filter};
use backlings_study::outline::{exercises_by_week, outline};
use backlings_study::unfinished::{self, Unfinished};

use crate::Context;

/// Makes `roadmap=`, `week=` and `status=` select what they mean for this learner.
pub fn own_filter(context: &Context, filter: Filter) -> anyhow::Result<Filter> {
    let progress = context.store.progress();
    let mut filter = backlings_study::for_learner(filter, progress);

    let waiting = Vec::from_iter(progress.waiting_stages().cloned());
    filter = filter.with_waiting(&waiting);
    if filter.asks_for_started() {
        let started = unfinished(context)?.into_iter().map(|it| it.name);
        filter = filter.with_started(&Vec::from_iter(started));
    }
    if filter.asks_for_weeks() {
        filter = filter.with_weeks(&exercises_by_week(&outline(&context.course, progress)))?;
    }
    Ok(filter)
}

/// Returns the exercises that the learner has started but not passed, most recent first.
pub fn unfinished(context: &Context) -> anyhow::Result<Vec<Unfinished>> {
    let activity = context.activity()?;
    let progress = context.store.progress();
    Ok(unfinished::unfinished(&context.course, progress, &activity))
}

/// Returns the exercises that match `filters`: those in the learner's roadmap first, in roadmap
/// order, then the rest.
pub fn select<'c>(context: &'c Context, filters: &[String]) -> anyhow::Result<Vec<&'c Exercise>> {
    let course = &context.course;

    course.require_intact(filters)?;
    let filter = own_filter(context, Filter::parse(filters, course)?)?;

    let mut order = backlings_study::roadmap_order(course, context.store.progress());
    let mut seen: HashSet<&str> = order.iter().map(|it| it.name.as_str()).collect();
    for exercise in course.exercises() {
        if seen.insert(&exercise.name) {
            order.push(exercise);
        }
    }

    order.retain(|exercise| filter.matches(exercise, context.status(exercise)));
    Ok(order)
}
