//! Assigns dates to a roadmap's blocks and compares the learner's progress with that schedule.

pub(crate) mod learner_speed;

use std::collections::HashSet;
use std::fmt;

use backlings_base::text::count;
use backlings_course::{Calendar, Course, DaysOff, Hours};
use backlings_progress::Progress;
use jiff::civil::Date;

use crate::roadmap::reading;
use crate::{Step, blocks, is_skipped, today};

/// The dates of the learner's roadmap. It is empty if they haven't set a schedule.
#[derive(Clone, Debug, Default)]
pub struct Schedule {
    pub blocks: Vec<ScheduledBlock>,
}

/// A block with its scheduled dates.
#[derive(Clone, Debug)]
pub struct ScheduledBlock {
    /// The block's index in the roadmap.
    pub block_index: usize,
    /// The first day.
    pub first: Date,
    /// The last day.
    pub last: Date,
    /// The steps with their due dates.
    pub due: Vec<(Step, Date)>,
}

impl Schedule {
    /// Schedules the blocks that have weeks and work, leaving no time for skipped exercises.
    ///
    /// If the learner has set their hours, each block takes as many days as its work needs, and
    /// `minutes_in` converts those hours to minutes of estimated work. Otherwise a block takes the
    /// number of weeks that the roadmap specifies.
    pub fn of(course: &Course, progress: &Progress, minutes_in: impl Fn(Hours) -> u32) -> Self {
        let mut schedule = Self::default();
        let Some(plan) = &progress.plan else {
            return schedule;
        };

        let calendar = Calendar {
            start: plan.start,
            days_off: &plan.days_off,
        };
        let minutes_per_week = plan.weekly().map(minutes_in);
        let reading_by_block = reading::minutes(course, progress, progress.roadmap());
        let blocks = blocks(course, progress, progress.roadmap());

        // The days are study days, counted from the start of the schedule.
        let mut first_day = 0;
        let blocks_with_reading = blocks.into_iter().zip(reading_by_block);
        for (block_index, (mut entry, reading_minutes)) in blocks_with_reading.enumerate() {
            let Some(span) = entry.block.and_then(|block| block.span()) else {
                continue;
            };

            // A bypassed stage keeps its days, or skipping ahead would bring the later dates forward.
            entry
                .exercises
                .retain(|it| !is_skipped(progress, it) || progress.is_bypassed(&it.name));
            if entry.exercises.is_empty() && reading_minutes == 0 {
                continue;
            }

            let steps: Vec<_> = entry.exercises.into_iter().flat_map(Step::of).collect();
            let minutes: u32 = steps.iter().map(|step| step.minutes).sum();
            let weeks = span.end() - span.start() + 1;
            let days = match minutes_per_week {
                Some(weekly) => calendar.days_for(minutes + reading_minutes, weekly),
                None => weeks * calendar.days_per_week(),
            };

            let mut due = Vec::new();
            let mut minutes_so_far = 0;
            for step in steps {
                minutes_so_far += step.minutes;
                let day_in_block = due_day(minutes_so_far, minutes, days) - 1;
                let mut date = calendar.day(first_day + day_in_block);
                if let Some(earliest) = plan.earliest_due
                    && !step.is_done(progress)
                {
                    date = date.max(earliest);
                }
                if !progress.is_bypassed(&step.exercise) {
                    due.push((step, date));
                }
            }

            schedule.blocks.push(ScheduledBlock {
                block_index,
                first: calendar.day(first_day),
                last: calendar.day(first_day + days - 1),
                due,
            });
            first_day += days;
        }
        schedule
    }

    fn steps(&self) -> impl Iterator<Item = &(Step, Date)> {
        self.blocks.iter().flat_map(|block| &block.due)
    }

    pub(crate) fn due_date(&self, step: &Step) -> Option<Date> {
        self.steps().find(|(it, _)| it == step).map(|(_, day)| *day)
    }

    /// Returns the plan that continues from `today`, or `None` if the learner isn't behind. It starts
    /// so much later that the work that they have done is due by today.
    pub fn resumed_plan(
        &self,
        progress: &Progress,
        today: Date,
    ) -> Option<backlings_progress::Schedule> {
        let is_behind = self.status(progress, today)?.minutes_behind().is_some();
        if !is_behind {
            return None;
        }

        let plan = progress.plan.as_ref()?;
        let calendar_from = |start| Calendar {
            start,
            days_off: &plan.days_off,
        };
        let day_number = |day: Date| calendar_from(plan.start).days_before(day).len();

        let steps: Vec<_> = self.steps().collect();
        let (earlier_steps, later_steps) = steps.split_at(self.steps_done_in_order(progress));

        let last_done = earlier_steps
            .iter()
            .rfind(|(step, _)| step.is_done(progress));
        let days_done = last_done.map_or(0, |(_, day)| day_number(*day));
        let start = calendar_from(today)
            .start_before(days_done)?
            .max(plan.start);

        // The steps that they have left behind are due along with the next one.
        let next_step = later_steps.iter().find(|(step, _)| !step.is_done(progress));
        let (_, old_due_date) = next_step.or(steps.last())?;
        let due_day_number = u32::try_from(day_number(*old_due_date)).ok()?;
        let new_due_date = calendar_from(start).day(due_day_number);
        let next_study_day = calendar_from(today).day(0);

        Some(backlings_progress::Schedule {
            start,
            earliest_due: Some(new_due_date.max(next_study_day)),
            ..plan.clone()
        })
    }

    /// Returns how many steps the learner would have done with the same work if they had gone in order.
    fn steps_done_in_order(&self, progress: &Progress) -> usize {
        let done_steps = self.steps().filter(|(step, _)| step.is_done(progress));
        let mut minutes_done: u32 = done_steps.map(|(step, _)| step.minutes).sum();

        let mut count = 0;
        for (step, _) in self.steps() {
            if step.minutes > minutes_done {
                break;
            }
            minutes_done -= step.minutes;
            count += 1;
        }
        count
    }

    /// Returns the learner's status as of `today`, or `None` if the schedule is empty.
    pub fn status(&self, progress: &Progress, today: Date) -> Option<ScheduleStatus> {
        let start = self.blocks.first()?.first;
        let end = self.blocks.last()?.last;
        if today < start {
            return Some(ScheduleStatus::Before { start });
        }

        let week_of = |day: Date| {
            let days = start.until(day).map_or(0, |span| span.get_days());
            u32::try_from(days / 7).unwrap_or(0) + 1
        };
        let week = week_of(today);
        let weeks = week_of(end);

        let (done, pending): (Vec<_>, Vec<_>) =
            self.steps().partition(|(it, _)| it.is_done(progress));
        let behind = Amount::of(pending.into_iter().filter(|(_, day)| *day < today));
        if today > end {
            return Some(ScheduleStatus::Over {
                weeks,
                left: behind,
            });
        }

        // Resuming postpones the steps that were left behind. The done ones among them aren't a lead.
        let resumed_until = progress.plan.as_ref().and_then(|plan| plan.earliest_due);
        let expected_by = resumed_until.map_or(today, |day| day.max(today));
        let ahead = Amount::of(done.into_iter().filter(|(_, day)| *day > expected_by));
        let pace = match (behind.exercises, ahead.exercises) {
            (0, 0) => Pace::OnSchedule,
            (0, _) => Pace::Ahead(ahead),
            _ => Pace::Behind(behind),
        };
        Some(ScheduleStatus::During { week, weeks, pace })
    }
}

/// Returns the day of a block, counting from 1, by which `minutes_so_far` of its minutes are due.
fn due_day(minutes_so_far: u32, total_minutes: u32, days: u32) -> u32 {
    // Round up, so that the last step is due on the last day.
    let day =
        (u64::from(minutes_so_far) * u64::from(days)).div_ceil(u64::from(total_minutes.max(1)));
    u32::try_from(day).unwrap_or(days).clamp(1, days)
}

/// Creates or changes the roadmap's schedule. Settings that are `None` keep their values.
pub fn reschedule(
    progress: &mut Progress,
    start: Option<Date>,
    hours: Option<Hours>,
    days_off: Option<DaysOff>,
) {
    let old_plan = progress.plan.as_ref();
    let hours = hours.or(old_plan.and_then(backlings_progress::Schedule::weekly));
    let days_off = days_off.or_else(|| old_plan.map(|plan| plan.days_off.clone()));

    // A new start date also discards the postponement from resuming the schedule.
    let (start, earliest_due) = match (start, old_plan) {
        (Some(start), _) => (start, None),
        (None, Some(plan)) => (plan.start, plan.earliest_due),
        (None, None) => (today(), None),
    };

    let extra_minutes = hours.map_or(0, |hours| hours.extra_minutes);
    progress.plan = Some(backlings_progress::Schedule {
        start,
        hours: hours.map(|hours| hours.whole),
        extra_minutes: (extra_minutes > 0).then_some(extra_minutes),
        days_off: days_off.unwrap_or_default(),
        earliest_due,
    });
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
        /// The steps that are left.
        left: Amount,
    },
}

impl ScheduleStatus {
    /// Returns the estimate for the overdue steps, if there are any.
    pub fn minutes_behind(self) -> Option<u32> {
        match self {
            Self::During {
                pace: Pace::Behind(late),
                ..
            } => Some(late.minutes),
            Self::Over { left, .. } if left.exercises > 0 => Some(left.minutes),
            Self::Before { .. } | Self::During { .. } | Self::Over { .. } => None,
        }
    }
}

/// How the learner's progress compares with the schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// These steps are overdue.
    Behind(Amount),
    /// No step is overdue, and none was finished early.
    OnSchedule,
    /// These steps were finished early.
    Ahead(Amount),
}

/// The size of some steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Amount {
    /// The number of exercises that they belong to.
    exercises: usize,
    pub minutes: u32,
}

impl Amount {
    fn of<'a>(due: impl Iterator<Item = &'a (Step, Date)> + Clone) -> Self {
        let exercises: HashSet<_> = due.clone().map(|(step, _)| &step.exercise).collect();
        Self {
            exercises: exercises.len(),
            minutes: due.map(|(step, _)| step.minutes).sum(),
        }
    }
}

/// This is `standing` in the JSON, which counts calendar weeks and exercises.
impl fmt::Display for ScheduleStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let exercises = |amount: Amount| count(amount.exercises, "exercise");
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
                match left.exercises {
                    0 => write!(f, "all exercises done"),
                    _ => write!(f, "{} to go", exercises(left)),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use jiff::civil::date;

    use super::*;
    use crate::fixture::course;

    const START: Date = date(2026, 1, 5);

    fn junior(start: Date, hours: Option<&str>) -> Progress {
        let mut progress = Progress::default();
        progress.set_roadmap("junior");
        reschedule(
            &mut progress,
            Some(start),
            hours.map(|it| it.parse().unwrap()),
            None,
        );
        progress
    }

    fn schedule(progress: &Progress) -> Schedule {
        Schedule::of(course(), progress, Hours::minutes)
    }

    #[test]
    fn roadmap_weeks_apply_without_a_time_budget() {
        let blocks = schedule(&junior(START, None)).blocks;
        assert_eq!((blocks[0].first, blocks[0].last), (START, date(2026, 2, 1)));
        assert_eq!(blocks[2].last, date(2026, 3, 1));
        for pair in blocks.windows(2) {
            assert_eq!(pair[0].last.tomorrow().unwrap(), pair[1].first);
        }
    }

    #[test]
    fn a_block_without_work_gets_no_days() {
        let mut progress = junior(START, None);
        for exercise in course().exercises() {
            progress.set_skipped(&exercise.name, exercise.name != "lru_cache_o1");
        }
        let blocks = schedule(&progress).blocks;
        assert_eq!((blocks.len(), blocks[0].first), (1, START));
    }

    #[test]
    fn steps_are_due_in_order_and_the_last_one_on_the_last_day() {
        for hours in [None, Some("1"), Some("8"), Some("100")] {
            for block in schedule(&junior(START, hours)).blocks {
                let days = Vec::from_iter(block.due.iter().map(|due| due.1));
                assert!(days.is_sorted() && days.iter().all(|day| *day >= block.first));
                assert!(days.last().is_none_or(|day| *day == block.last));
            }
        }
    }

    #[test]
    fn hours_per_week_determine_the_length() {
        let progress = junior(START, Some("1"));
        let slow = &schedule(&progress).blocks[0];
        let work: u32 = slow.due.iter().map(|due| due.0.minutes).sum();
        let minutes = work + reading::minutes(course(), &progress, "junior")[0];
        let days = (slow.last - slow.first).get_days() + 1;
        assert_eq!(days.unsigned_abs(), (minutes * 7).div_ceil(60));
        let fast = schedule(&junior(START, Some("100"))).blocks;
        assert!(fast[1].last < date(2026, 1, 12), "blocks can share a week");
    }

    #[test]
    fn each_part_has_its_own_day_and_counts_toward_the_pace() {
        let mut progress = junior(START, Some("1"));
        let schedule = schedule(&progress);
        let steps = Vec::from_iter(schedule.steps());
        let is_long_first =
            |it: &Step| it.minutes > 30 && it.part.as_ref().is_some_and(|it| it.number == 1);
        let index = steps.iter().position(|it| is_long_first(&it.0)).unwrap();
        for (step, _) in &steps[..index] {
            progress.pass(&step.exercise, Timestamp::UNIX_EPOCH, "ab");
        }
        let (part, day) = steps[index];
        assert!(*day < steps[index + 1].1);
        let pace = |progress: &Progress, day| match schedule.status(progress, day) {
            Some(ScheduleStatus::During { pace, .. }) => pace,
            other => panic!("{other:?}"),
        };
        let amount = Amount {
            exercises: 1,
            minutes: part.minutes,
        };
        let (before, after) = (day.yesterday().unwrap(), day.tomorrow().unwrap());
        assert_eq!(pace(&progress, after), Pace::Behind(amount));
        progress.pass_parts_of(course().exercise(&part.exercise).unwrap(), 1);
        assert_eq!(pace(&progress, after), Pace::OnSchedule);
        assert_eq!(pace(&progress, before), Pace::Ahead(amount));
    }

    #[test]
    fn the_standing_counts_exercises() {
        let mut progress = junior(START, None);
        let schedule = schedule(&progress);
        let on = |progress: &Progress, day| schedule.status(progress, day).unwrap().to_string();
        assert_eq!(on(&progress, date(2026, 1, 4)), "starts on January 5, 2026");
        assert_eq!(on(&progress, START), "week 1 of 16, on schedule");
        let all = crate::Sequence::of(course(), &progress).exercises().count();
        let (last, end) = schedule.steps().last().unwrap();
        progress.pass(&last.exercise, Timestamp::UNIX_EPOCH, "ab");
        assert_eq!(on(&progress, START), "week 1 of 16, 1 exercise ahead");
        assert!(on(&progress, *end).ends_with(" exercises behind"));
        assert_eq!(
            on(&progress, Date::MAX),
            format!("the 16 weeks are over, {} exercises to go", all - 1)
        );
        for (step, _) in schedule.steps() {
            progress.pass(&step.exercise, Timestamp::UNIX_EPOCH, "ab");
        }
        assert_eq!(
            on(&progress, Date::MAX),
            "the 16 weeks are over, all exercises done"
        );
    }

    #[test]
    fn a_resumed_schedule_continues_from_today_even_with_steps_left_behind() {
        for (hours, days_off) in [(None, "none"), (Some("8"), "none"), (Some("8"), "sat,sun")] {
            let mut progress = junior(START, hours);
            reschedule(&mut progress, None, None, Some(days_off.parse().unwrap()));
            let original = schedule(&progress);
            assert_eq!(original.resumed_plan(&progress, START), None);
            for (step, _) in original.steps().skip(1).take(60) {
                progress.pass(&step.exercise, Timestamp::UNIX_EPOCH, "ab");
            }

            // The second return is on a Saturday, after the schedule's end.
            for today in [date(2026, 4, 1), date(2027, 1, 2)] {
                progress.plan = schedule(&progress).resumed_plan(&progress, today);
                let resumed = schedule(&progress);
                let status = resumed.status(&progress, today).unwrap();
                assert_eq!(status.minutes_behind(), None, "{status}");
                assert!(!status.to_string().contains("ahead"), "{status}");

                let mut pending = resumed
                    .steps()
                    .skip(1)
                    .filter(|it| !it.0.is_done(&progress));
                let days_to_next = (pending.next().unwrap().1 - today).get_days();
                assert!((0..7).contains(&days_to_next), "{days_to_next} days");
            }
        }
    }

    #[test]
    fn maximum_date_does_not_panic() {
        let blocks = schedule(&junior(Date::MAX, Some("1"))).blocks;
        assert_eq!(blocks.last().unwrap().last, Date::MAX);
    }
}
