//! The dates of the learner's roadmap.

use backlings_course::{
    BlockExercises, Calendar, Course, DaysOff, Hours, ScheduledBlock, schedule_blocks,
};
use backlings_progress::{Plan, Progress};
use jiff::civil::Date;

use super::{is_skipped, reading, today};

/// Assigns dates to the learner's roadmap, leaving no time for skipped exercises. The result is
/// empty if they have no schedule. `minutes_in` converts hours of study to minutes of estimated
/// work.
pub fn schedule<'c>(
    course: &Course,
    progress: &Progress,
    blocks: &[BlockExercises<'c>],
    minutes_in: impl Fn(Hours) -> u32,
) -> Vec<ScheduledBlock<'c>> {
    let Some(plan) = &progress.plan else {
        return Vec::new();
    };
    let mut blocks = blocks.to_vec();
    for block in &mut blocks {
        block
            .exercises
            .retain(|exercise| !is_skipped(progress, exercise));
    }
    let calendar = Calendar {
        start: plan.start,
        days_off: &plan.days_off,
    };
    let reading = reading::minutes(course, progress, &progress.roadmap);
    schedule_blocks(&blocks, &reading, calendar, plan.weekly().map(minutes_in))
}

/// Creates or changes the roadmap's schedule. Settings that are `None` keep their values.
pub fn reschedule(
    progress: &mut Progress,
    start: Option<Date>,
    hours: Option<Hours>,
    days_off: Option<DaysOff>,
) {
    let known = progress.plan.take();
    let hours = hours.or(known.as_ref().and_then(Plan::weekly));
    let start = start.or(known.as_ref().map(|plan| plan.start));
    let days_off = days_off.or(known.map(|plan| plan.days_off));
    progress.plan = Some(Plan {
        start: start.unwrap_or_else(today),
        hours: hours.map(|hours| hours.whole),
        extra_minutes: hours.map(|hours| hours.extra_minutes).filter(|it| *it > 0),
        days_off: days_off.unwrap_or_default(),
    });
}
