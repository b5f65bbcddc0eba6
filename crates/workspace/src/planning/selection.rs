//! Selects exercises with filters, whose meaning depends on the learner's roadmap and progress.

use backlings_course::{Exercise, Filter};
use backlings_study::selection::{for_roadmap, matching};
use backlings_study::unfinished::{self, Unfinished};

use crate::Context;

/// Makes `roadmap=`, `week=` and `status=` select what they mean for this learner.
pub fn own_filter(context: &Context, filter: Filter) -> anyhow::Result<Filter> {
    let mut filter = for_roadmap(&context.course, context.store.progress(), filter)?;

    if filter.asks_for_started() {
        let started = unfinished(context)?.into_iter().map(|it| it.name);
        filter = filter.with_started(&Vec::from_iter(started));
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
    Ok(matching(course, context.store.progress(), &filter))
}
