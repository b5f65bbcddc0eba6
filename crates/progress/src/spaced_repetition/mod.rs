//! Spaced repetition: schedules the next review of each completed exercise and quiz card.
//!
//! The scheduler is FSRS 5 (J. Ye et al., "Optimizing Spaced Repetition Schedule by Capturing the
//! Dynamics of Memory", IEEE TKDE 2023), with its default weights and without short-term learning
//! steps. FSRS needs a recall rating for each review. For exercises, we derive it from the
//! history. In the quiz, the learner chooses it.

mod fsrs;
pub(crate) mod quiz_log;
pub(crate) mod rating;

use jiff::civil::{self, Date};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};

use crate::history_views::activity::{Activity, Effort};
use fsrs::Memory;
use rating::Rating;

/// How far in the future a rating may be, because two machines' clocks or time zones differ.
pub(super) const MAX_SKEW: SignedDuration = SignedDuration::from_hours(24);

/// An exercise's next review.
#[derive(Clone, Debug, PartialEq)]
pub struct Due<'a> {
    /// The exercise's name.
    pub exercise: &'a str,
    /// The due date in the learner's time zone. The review is due from the start of that day.
    pub day: Date,
    /// The due date, combined with the time of day of the last pass.
    pub at: Timestamp,
    /// The time of the last pass.
    pub last: Timestamp,
    /// The rating of the last round.
    pub rating: Rating,
    /// The number of rounds completed after the first pass.
    pub repetitions: usize,
    /// The exercise's estimate.
    pub minutes: u32,
    /// Whether the learner has asked for this review.
    pub is_queued: bool,
}

impl Due<'_> {
    /// Makes the review due by `day`, as the learner has asked, unless they have passed it since.
    pub fn queue_for(&mut self, day: Date, zone: &TimeZone) {
        let last = zone.to_datetime(self.last);
        if last.date() >= day {
            return;
        }

        self.is_queued = true;
        if day < self.day {
            self.day = day;
            self.at = zone
                .to_timestamp(day.to_datetime(last.time()))
                .unwrap_or(self.at);
        }
    }
}

/// Returns the next review of every exercise that has ever passed, earliest first. Intervals are
/// measured in calendar days in `zone`. `minutes_of` returns an exercise's estimate, or `None` to
/// leave it out.
pub fn due<'a>(
    activity: &'a Activity,
    zone: &TimeZone,
    minutes_of: impl Fn(&str) -> Option<u32>,
) -> Vec<Due<'a>> {
    let each = activity.exercises.iter();
    let mut due: Vec<Due<'_>> = each
        .filter_map(|(name, effort)| next_review(name, effort, minutes_of(name)?, zone))
        .collect();
    due.sort_by_key(|due| (due.at, due.exercise));
    due
}

/// Schedules an exercise's next review, unless it has never passed.
fn next_review<'a>(
    name: &'a str,
    effort: &Effort,
    minutes: u32,
    zone: &TimeZone,
) -> Option<Due<'a>> {
    let last = effort.rounds.last()?;
    let rounds = effort.rounds.iter();
    let ratings: Vec<_> = rounds
        .map(|round| (round.at, Rating::of(round, minutes)))
        .collect();
    let at = next_due(&ratings, zone, Timestamp::now())?;
    Some(Due {
        exercise: name,
        day: at.date(),
        at: zone.to_timestamp(at).unwrap_or(last.at),
        last: last.at,
        rating: Rating::of(last, minutes),
        repetitions: effort.repetitions(),
        minutes,
        is_queued: false,
    })
}

/// Replays ratings in the order they were given and returns the due date in `zone`, combined with
/// the time of day of the last rating. Returns `None` if there are no ratings.
pub(super) fn next_due(
    ratings: &[(Timestamp, Rating)],
    zone: &TimeZone,
    now: Timestamp,
) -> Option<civil::DateTime> {
    if ratings.is_empty() {
        return None;
    }

    let times: Vec<Timestamp> = ratings.iter().map(|(at, _)| *at).collect();
    let trusted = trusted_times(&times, now);
    let Some(&first_trusted_time) = trusted.iter().flatten().next() else {
        // There is no telling how long ago the ratings were given.
        return Some(zone.to_datetime(now));
    };

    let mut last_time = zone.to_datetime(first_trusted_time);
    let mut memory = None;
    let mut interval_days = 0;
    for (&(_, rating), trusted_time) in ratings.iter().zip(trusted) {
        // A rating with a wrong time counts as given together with the one before it.
        let time = trusted_time.map_or(last_time, |at| zone.to_datetime(at));
        let elapsed_days = (time.date() - last_time.date()).get_days();
        interval_days = Memory::review(&mut memory, elapsed_days.into(), rating);
        last_time = time;
    }
    Some(last_time.saturating_add(interval_days.days()))
}

/// Replaces the times that a wrong clock produced with `None`. What remains is the longest
/// nondecreasing subsequence of the times that aren't in the future.
fn trusted_times(times: &[Timestamp], now: Timestamp) -> Vec<Option<Timestamp>> {
    let candidates = (0..times.len()).filter(|&index| times[index].duration_since(now) <= MAX_SKEW);
    // `heads[n]` is the index of the latest time that starts a subsequence of length `n + 1`.
    let mut heads: Vec<usize> = Vec::new();
    let mut successors = vec![None; times.len()];
    for index in candidates.rev() {
        let length = heads.partition_point(|&head| times[head] >= times[index]);
        successors[index] = heads[..length].last().copied();
        match heads.get_mut(length) {
            Some(head) => *head = index,
            None => heads.push(index),
        }
    }
    let mut trusted = vec![None; times.len()];
    for index in std::iter::successors(heads.last().copied(), |&index| successors[index]) {
        trusted[index] = Some(times[index]);
    }
    trusted
}

#[cfg(test)]
#[path = "../tests/spaced_repetition.rs"]
mod tests;
