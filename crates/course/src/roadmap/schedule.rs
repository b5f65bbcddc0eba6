//! Assigns dates to a roadmap's blocks and compares the learner's progress with that schedule.

use std::fmt;

use jiff::civil::Date;

use crate::{BlockExercises, Calendar, Exercise};

/// A block with its scheduled dates.
#[derive(Clone, Debug)]
pub struct ScheduledBlock<'t> {
    /// The block's index in the roadmap.
    pub block_index: usize,
    /// The first day.
    pub first: Date,
    /// The last day.
    pub last: Date,
    /// The exercises with their due dates.
    pub due: Vec<(&'t Exercise, Date)>,
}

/// Schedules a roadmap's blocks, skipping those that have no weeks or no work. `reading` has the
/// minutes that each block's chapters take.
///
/// If `minutes_per_week` is set, each block takes as many days as its work needs.
/// Otherwise it takes the number of weeks that the roadmap specifies.
pub fn schedule_blocks<'t>(
    blocks: &[BlockExercises<'t>],
    reading: &[u32],
    calendar: Calendar<'_>,
    minutes_per_week: Option<u32>,
) -> Vec<ScheduledBlock<'t>> {
    let mut schedule: Vec<ScheduledBlock<'t>> = Vec::new();
    let mut first = 0;
    for (index, entry) in blocks.iter().enumerate() {
        let Some(span) = entry.block.and_then(|block| block.span()) else {
            continue;
        };
        let reading = reading.get(index).copied().unwrap_or(0);
        if entry.exercises.is_empty() && reading == 0 {
            continue;
        }
        let minutes: u32 = entry
            .exercises
            .iter()
            .map(|exercise| exercise.minutes)
            .sum();
        let given = span.end() - span.start() + 1;
        let length = minutes_per_week.map_or(given * calendar.days_per_week(), |weekly| {
            calendar.days_for(minutes + reading, weekly)
        });
        let mut so_far = 0;
        let due = entry.exercises.iter().map(|&exercise| {
            so_far += exercise.minutes;
            // Round up, so that the last exercise is due on the last day.
            let day = (u64::from(so_far) * u64::from(length)).div_ceil(u64::from(minutes.max(1)));
            let day = u32::try_from(day).unwrap_or(length).clamp(1, length);
            (exercise, calendar.day(first + day - 1))
        });
        schedule.push(ScheduledBlock {
            block_index: index,
            first: calendar.day(first),
            last: calendar.day(first + length - 1),
            due: due.collect(),
        });
        first += length;
    }
    schedule
}

/// The learner's position in the schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScheduleStatus {
    /// The schedule hasn't started yet.
    Before {
        /// The start date.
        start: Date,
    },
    /// The schedule is in progress.
    During {
        /// The current week, counted from 1.
        week: u32,
        /// The total number of weeks.
        weeks: u32,
        /// Whether the learner is on schedule.
        pace: Pace,
    },
    /// The schedule has ended.
    Over {
        /// The total number of weeks.
        weeks: u32,
        /// The number of exercises left.
        left: usize,
    },
}

/// How the learner's progress compares with the schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// The learner is behind schedule. Contains the number of overdue exercises.
    Behind(usize),
    /// No exercise is overdue, and none was finished early.
    OnSchedule,
    /// The learner is ahead of schedule. Contains the number of exercises completed early.
    Ahead(usize),
}

/// Returns the learner's status as of `today`, or `None` if the schedule is empty.
pub fn schedule_status(
    schedule: &[ScheduledBlock<'_>],
    today: Date,
    done: impl Fn(&str) -> bool,
) -> Option<ScheduleStatus> {
    let (first, last) = (schedule.first()?, schedule.last()?);
    let week_of = |day: Date| {
        let days = first.first.until(day).map_or(0, |span| span.get_days());
        u32::try_from(days / 7).unwrap_or(0) + 1
    };
    let weeks = week_of(last.last);
    let each = || schedule.iter().flat_map(|scheduled| &scheduled.due);
    let pending = |due: &&(&Exercise, Date)| !done(&due.0.name);
    if today < first.first {
        return Some(ScheduleStatus::Before { start: first.first });
    }
    if today > last.last {
        let left = each().filter(pending).count();
        return Some(ScheduleStatus::Over { weeks, left });
    }
    let week = week_of(today);
    let behind = each().filter(|due| due.1 < today).filter(pending).count();
    let ahead = each()
        .filter(|due| due.1 > today && done(&due.0.name))
        .count();
    let pace = match (behind, ahead) {
        (0, 0) => Pace::OnSchedule,
        (0, ahead) => Pace::Ahead(ahead),
        (behind, _) => Pace::Behind(behind),
    };
    Some(ScheduleStatus::During { week, weeks, pace })
}

impl fmt::Display for ScheduleStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let exercises = |n: usize| {
            if n == 1 {
                "1 exercise".to_string()
            } else {
                format!("{n} exercises")
            }
        };
        match *self {
            Self::Before { start } => write!(f, "starts on {}", start.strftime("%B %-d, %Y")),
            Self::During { week, weeks, pace } => {
                write!(f, "week {week} of {weeks}, ")?;
                match pace {
                    Pace::Behind(n) => write!(f, "{} behind", exercises(n)),
                    Pace::OnSchedule => write!(f, "on schedule"),
                    Pace::Ahead(n) => write!(f, "{} ahead", exercises(n)),
                }
            }
            Self::Over { weeks, left } => {
                match weeks {
                    1 => write!(f, "the week is over, ")?,
                    _ => write!(f, "the {weeks} weeks are over, ")?,
                }
                match left {
                    0 => write!(f, "all exercises done"),
                    _ => write!(f, "{} to go", exercises(left)),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Course;
    use jiff::civil::date;

    /// Schedules the blocks without any days off.
    fn calendar<'t>(
        blocks: &[BlockExercises<'t>],
        start: Date,
        minutes_per_week: Option<u32>,
    ) -> Vec<ScheduledBlock<'t>> {
        let days_off = &Default::default();
        schedule_blocks(blocks, &[], Calendar { start, days_off }, minutes_per_week)
    }

    /// Returns the junior roadmap, cut down to its first eight weeks.
    fn junior(course: &Course) -> Vec<BlockExercises<'_>> {
        let mut blocks = course.exercises_by_block("junior");
        blocks[3..]
            .iter_mut()
            .for_each(|entry| entry.exercises.clear());
        blocks
    }

    #[test]
    fn roadmap_weeks_apply_without_a_time_budget() {
        let course = Course::in_repository();
        let schedule = calendar(&junior(&course), date(2026, 1, 5), None);
        let days: Vec<i32> = schedule
            .iter()
            .map(|scheduled| (scheduled.last - scheduled.first).get_days() + 1)
            .collect();
        assert_eq!(
            days,
            [28, 14, 14],
            "blocks without exercises should be skipped"
        );
        assert_eq!(schedule[0].first, date(2026, 1, 5));
        assert_eq!(schedule[0].last, date(2026, 2, 1));
        assert_eq!(schedule[2].last, date(2026, 3, 1));
        for pair in schedule.windows(2) {
            assert_eq!(pair[0].last.tomorrow().unwrap(), pair[1].first);
        }
    }

    #[test]
    fn exercises_are_due_in_order_and_the_last_one_on_the_last_day() {
        let course = Course::in_repository();
        for minutes_per_week in [None, Some(60), Some(480), Some(12_000)] {
            for scheduled in calendar(&junior(&course), date(2026, 1, 5), minutes_per_week) {
                let days: Vec<Date> = scheduled.due.iter().map(|due| due.1).collect();
                assert!(days.is_sorted());
                assert!(
                    days.iter()
                        .all(|day| (scheduled.first..=scheduled.last).contains(day))
                );
                assert!(days.last().is_none_or(|day| *day == scheduled.last));
            }
        }
    }

    #[test]
    fn hours_per_week_determine_the_length() {
        let course = Course::in_repository();
        let blocks = junior(&course);
        let minutes: u32 = blocks[0]
            .exercises
            .iter()
            .map(|exercise| exercise.minutes)
            .sum();
        let slow = calendar(&blocks, date(2026, 1, 5), Some(60));
        let days = (slow[0].last - slow[0].first).get_days() + 1;
        assert_eq!(days.unsigned_abs(), (minutes * 7).div_ceil(60));
        let fast = calendar(&blocks, date(2026, 1, 5), Some(6000));
        assert!(fast[2].last < date(2026, 1, 12), "blocks can share a week");
    }

    #[test]
    fn status_counts_overdue_exercises() {
        let course = Course::in_repository();
        let start = date(2026, 1, 5);
        let schedule = calendar(&junior(&course), start, None);
        let on = |day, done: &dyn Fn(&str) -> bool| {
            schedule_status(&schedule, day, done).unwrap().to_string()
        };
        assert_eq!(
            on(date(2026, 1, 4), &|_| false),
            "starts on January 5, 2026"
        );
        assert_eq!(on(start, &|_| false), "week 1 of 8, on schedule");
        let first = &schedule[0].due[0];
        let late = first.1.tomorrow().unwrap();
        let due = schedule[0].due.iter().filter(|due| due.1 < late).count();
        let words = if due == 1 { "exercise" } else { "exercises" };
        assert_eq!(
            on(late, &|_| false),
            format!("week 1 of 8, {due} {words} behind")
        );
        let all = schedule
            .iter()
            .map(|scheduled| scheduled.due.len())
            .sum::<usize>();
        assert_eq!(
            on(start, &|name| name == "sql_null_traps"),
            "week 1 of 8, 1 exercise ahead"
        );
        assert_eq!(
            on(date(2027, 1, 1), &|_| false),
            format!("the 8 weeks are over, {all} exercises to go")
        );
        assert_eq!(
            on(date(2027, 1, 1), &|_| true),
            "the 8 weeks are over, all exercises done"
        );
    }

    #[test]
    fn maximum_date_does_not_panic() {
        let course = Course::in_repository();
        let schedule = calendar(&junior(&course), Date::MAX, Some(60));
        assert_eq!(schedule.last().unwrap().last, Date::MAX);
    }
}
