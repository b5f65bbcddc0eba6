//! Statistics derived from the history: time, attempts, hints and passes, per exercise and per day.
//!
//! Working time is the time between consecutive events of any kind, such as a save, a hint or the
//! start of watch mode. Gaps longer than [`PAUSE`] are ignored, so leaving a terminal open doesn't
//! count as work.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use backlings_course::DaysOff;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};
use serde::{Deserialize, Serialize};

use crate::history::operation::OperationKind;
use crate::history::record::Details;
use crate::history::{Entry, Event, Line};
use crate::model::Names;
use crate::model::change::Key;
use crate::model::passed_parts::PartNumber;

/// A gap between events that is longer than this counts as a break.
const PAUSE: SignedDuration = SignedDuration::from_mins(20);

/// Statistics derived from the history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Activity {
    /// Statistics for each exercise that appears in the history.
    pub exercises: BTreeMap<String, Effort>,
    /// Statistics for each day with activity.
    pub days: BTreeMap<Date, Day>,
    /// The time of the latest event.
    last: Option<Timestamp>,
    /// The time of the latest event that doesn't depend on how often the editor saves, such as a
    /// pass, a hint or the start of watch mode.
    last_milestone: Option<Timestamp>,
    /// The unfinished rounds that each fresh start has discarded, keyed by its operation's ID.
    discarded: BTreeMap<String, BTreeMap<String, Round>>,
}

/// The effort spent on one exercise.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Effort {
    /// Working time in seconds.
    pub seconds: u64,
    /// The number of attempts across all rounds, including the passing ones.
    pub attempts: u32,
    /// The most hints that were ever unlocked, so one that is shown again in a review counts once.
    pub hints: u32,
    /// The number of hints that the learner has unlocked, which a review or a reset may hide again.
    unlocked: u32,
    /// The time of the first pass.
    pub first_pass: Option<Timestamp>,
    /// The completed rounds, in order.
    pub rounds: Vec<Round>,
    /// The round in progress, or `None` after a pass.
    open: Option<Round>,
    /// The round that an undo has canceled, and that a redo continues.
    canceled: Option<Round>,
    /// The time of the latest attempt.
    pub last: Option<Timestamp>,
    /// Whether the learner has tested code of their own that they haven't reset since.
    pub has_own_code: bool,
    /// Whether it is a stage whose own tests have passed, and that hasn't been reset or restored since. A
    /// solution that the learner sees or takes after that doesn't count as help.
    pub has_passed_own_tests: bool,
    /// Whether the learner has reset it since they last started the course over.
    pub was_reset: bool,
}

/// One round of work on an exercise, starting from the stub and ending with a pass.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Round {
    /// The time of the pass.
    pub at: Timestamp,
    /// When the learner came to the exercise, which is the last milestone before their first attempt.
    pub began: Option<Timestamp>,
    /// The number of attempts, including the passing one.
    pub attempts: u32,
    /// The number of hints shown during the round.
    pub hints: u32,
    /// Whether the learner viewed the solution, or took a stage's reference, before passing. Seeing the
    /// solutions to more than half of the parts counts too.
    pub solution: bool,
    /// The parts whose own solutions the learner viewed or took.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub seen_parts: BTreeSet<PartNumber>,
}

impl Round {
    fn see_part(&mut self, part: PartNumber) {
        self.seen_parts.insert(part);
        self.solution |= self.seen_parts.len() > part.of / 2;
    }
}

/// Statistics for one day.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Day {
    /// Working time in seconds.
    pub seconds: u64,
    /// The number of verdicts.
    pub judged: u32,
    /// The number of rounds completed.
    pub passed: u32,
}

impl Activity {
    /// Returns the total working time in seconds.
    pub fn seconds(&self) -> u64 {
        self.exercises.values().map(|effort| effort.seconds).sum()
    }

    /// Returns the total number of attempts.
    pub fn attempts(&self) -> u64 {
        self.exercises
            .values()
            .map(|effort| u64::from(effort.attempts))
            .sum()
    }

    /// Returns the total number of hints shown.
    pub fn hints(&self) -> u64 {
        self.exercises
            .values()
            .map(|effort| u64::from(effort.hints))
            .sum()
    }

    /// Returns the current streak of consecutive active days. Neither a day off nor today ends it by
    /// having no activity.
    pub fn streak(&self, today: Date, days_off: &DaysOff) -> u32 {
        let mut streak = 0;
        for day in today.series(-1.day()) {
            if self.days.contains_key(&day) {
                streak += 1;
            } else if day != today && !days_off.includes(day) {
                break;
            }
        }
        streak
    }

    /// Returns the longest streak of active days with only days off between them.
    pub fn longest_streak(&self, days_off: &DaysOff) -> u32 {
        let continues = |day: &Date, next: &Date| {
            let mut between = day.series(1.day()).skip(1).take_while(|it| it < next);
            between.all(|it| days_off.includes(it))
        };

        let days: Vec<Date> = self.days.keys().copied().collect();
        let streaks = days.chunk_by(continues);
        streaks.map(|days| days.len() as u32).max().unwrap_or(0)
    }

    /// Returns the last day with activity, up to `today`.
    pub fn last_active_day(&self, today: Date) -> Option<Date> {
        self.days.range(..=today).next_back().map(|(day, _)| *day)
    }

    /// Adds a line of the history.
    pub(crate) fn add(&mut self, line: &Line<'_>, zone: &TimeZone, names: &Names) {
        let entry = line.entry.with_current_name(names);
        if !entry.event.is_empty()
            && let Some(details) = line.details_with(&["operation", "undoes", "changes"])
        {
            self.follow_hints(&details, names);
            self.follow_redo(&entry, &details);
            self.follow_undone_take(&entry, &details);
            self.follow_reset(&entry, &details);
            self.follow_fresh_start(&details);
        }

        if !entry.exercise.is_empty() {
            self.apply(&entry, zone);
        }

        if entry.is_part_solution()
            && let Some(part) = line.details().and_then(|details| details.shown_part)
            && let Some(effort) = self.exercises.get_mut(&*entry.exercise)
            && !effort.has_passed_own_tests
            && let Some(round) = &mut effort.open
        {
            round.see_part(part);
        }
    }

    /// Follows a record that hides hints again, or undoes that.
    fn follow_hints(&mut self, details: &Details, names: &Names) {
        for change in details
            .changes
            .iter()
            .filter(|change| change.key == Key::Hints)
        {
            let name = names.get(&change.name).unwrap_or(&change.name);
            if let Some(effort) = self.exercises.get_mut(name) {
                effort.unlocked = u32::deserialize(&change.to).unwrap_or(0);
            }
        }
    }

    /// Continues the round of a review or a reset that is redone, with the help that it has had.
    fn follow_redo(&mut self, entry: &Entry<'_>, details: &Details) {
        if details.operation.as_ref().is_some_and(|it| it.is_redo)
            && (entry.is(Event::Review) || entry.is(Event::Reopen))
            && let Some(effort) = self.exercises.get_mut(&*entry.exercise)
            && effort.open.is_none()
        {
            effort.open = effort.canceled.take();
        }
    }

    /// A stage whose pass is taken back along with the reference is still one whose solution was seen.
    fn follow_undone_take(&mut self, entry: &Entry<'_>, details: &Details) {
        let undone_kind = details.undoing.as_ref().map(|operation| operation.kind);
        if undone_kind == Some(OperationKind::Take)
            && entry.is(Event::Reopen)
            && let Some(effort) = self.exercises.get_mut(&*entry.exercise)
            && effort.open.is_none()
        {
            effort.open = effort.rounds.last().cloned();
        }
    }

    /// Remembers the exercises that were reset on their own, and forgets them at a fresh start.
    fn follow_reset(&mut self, entry: &Entry<'_>, details: &Details) {
        if !entry.is(Event::Reset) {
            return;
        }

        if details.fresh_start().is_some() {
            for effort in self.exercises.values_mut() {
                effort.was_reset = false;
            }
        } else if let Some(effort) = self.exercises.get_mut(&*entry.exercise) {
            effort.was_reset = true;
        }
    }

    /// Begins every unfinished round anew when the learner starts the course over. If they undo that,
    /// the hints and solutions that they had seen count again.
    fn follow_fresh_start(&mut self, details: &Details) {
        if let Some(operation) = details.fresh_start()
            && !self.discarded.contains_key(&operation.id)
        {
            let mut rounds = BTreeMap::new();
            for (name, effort) in &mut self.exercises {
                if let Some(round) = &mut effort.open {
                    rounds.insert(name.clone(), mem::take(round));
                }
            }
            self.discarded.insert(operation.id.clone(), rounds);
        }

        for (name, earlier) in self.discarded.remove(&details.undoes).unwrap_or_default() {
            let effort = self.exercises.get_mut(&name);
            if let Some(round) = effort.and_then(|effort| effort.open.as_mut()) {
                round.began = earlier.began.or(round.began);
                round.attempts += earlier.attempts;
                round.hints = round.hints.max(earlier.hints);
                round.solution |= earlier.solution;
                for part in earlier.seen_parts {
                    round.see_part(part);
                }
            }
        }
    }

    /// Adds an entry to the statistics of its exercise and its day.
    fn apply(&mut self, entry: &Entry<'_>, zone: &TimeZone) {
        let Some(at) = entry.time() else { return };
        let seconds = self.working_seconds_until(at);
        self.last = Some(at);

        let name = entry.exercise.to_string();
        let effort = self.exercises.entry(name).or_default();
        let completes_round = effort.apply(entry, at, self.last_milestone);
        effort.seconds += seconds;

        let is_verdict = entry.event.is_empty();
        if completes_round || !is_verdict {
            self.last_milestone = Some(at);
        }

        if is_verdict || seconds > 0 {
            let day = self.days.entry(zone.to_datetime(at).date()).or_default();
            day.seconds += seconds;
            day.judged += u32::from(is_verdict);
            day.passed += u32::from(completes_round);
        }
    }

    /// Returns the time since the latest event, or 0 if that was a break or the clock was set back.
    fn working_seconds_until(&self, at: Timestamp) -> u64 {
        let Some(last) = self.last else { return 0 };
        let gap = at.duration_since(last);
        if gap > PAUSE {
            return 0;
        }
        u64::try_from(gap.as_secs()).unwrap_or(0)
    }
}

impl Effort {
    /// Returns the number of rounds completed after the first pass.
    pub fn repetitions(&self) -> usize {
        self.rounds.len().saturating_sub(1)
    }

    /// Returns the round in progress, if there is one.
    pub fn open_round(&self) -> Option<&Round> {
        self.open.as_ref()
    }

    /// Returns whether the learner saw the solution before each of their passes. A stage that has only
    /// passed along with a later one has no completed round, so the round that this ended decides.
    pub fn needed_solution(&self) -> bool {
        if self.rounds.is_empty() {
            return self.canceled.as_ref().is_some_and(|round| round.solution);
        }
        self.rounds.iter().all(|round| round.solution)
    }

    /// Returns whether any of the unfinished round's passed parts may have come from the solution.
    pub fn has_seen_solution_in_open_round(&self) -> bool {
        let round = self.open.as_ref();
        round.is_some_and(|round| round.solution || !round.seen_parts.is_empty())
    }

    /// Applies a history entry and returns whether it completed a round.
    fn apply(&mut self, entry: &Entry<'_>, at: Timestamp, milestone: Option<Timestamp>) -> bool {
        let is_verdict = entry.event.is_empty();
        let restores_own_code = entry.is(Event::Restore) && self.attempts > 0;
        if entry.is(Event::Reset) {
            self.has_own_code = false;
        } else if is_verdict || restores_own_code {
            self.has_own_code = true;
        }

        let starts_round =
            entry.is(Event::Review) || entry.is(Event::Reset) || entry.is(Event::Reopen);
        if starts_round || entry.is(Event::Restore) {
            self.has_passed_own_tests = false;
        } else if entry.is(Event::OwnTestsPassed) {
            self.has_passed_own_tests = true;
        }

        if starts_round {
            self.open.get_or_insert_default();
            return false;
        }
        if entry.restored_pass().is_some() {
            // Restoring a passing result cancels the round that the reset started.
            self.canceled = self.open.take();
            return false;
        }

        // Any event starts the first round.
        if self.rounds.is_empty() {
            self.open.get_or_insert_default();
        }
        if is_verdict {
            return self.count_attempt(entry, at, milestone);
        }

        self.count_help(entry);
        false
    }

    /// Counts the hints or the solution that an entry reveals.
    fn count_help(&mut self, entry: &Entry<'_>) {
        if entry.is(Event::Hint) {
            let hints_shown = entry.shown.unwrap_or(0);
            if let Some(round) = &mut self.open {
                if round.hints == 0 {
                    // Another computer may have unlocked this hint in a round of its own.
                    self.unlocked = self.unlocked.min(hints_shown.saturating_sub(1));
                }
                round.hints += hints_shown.saturating_sub(self.unlocked);
            }
            self.unlocked = self.unlocked.max(hints_shown);
            self.hints = self.hints.max(hints_shown);
        }

        let reveals_solution = entry.is(Event::Solution) || entry.is(Event::Take);
        if reveals_solution
            && !entry.is_part_solution()
            && !self.has_passed_own_tests
            && let Some(round) = &mut self.open
        {
            round.solution = true;
        }
    }

    /// Counts a verdict toward the round in progress, and returns whether it completed that round.
    fn count_attempt(
        &mut self,
        entry: &Entry<'_>,
        at: Timestamp,
        milestone: Option<Timestamp>,
    ) -> bool {
        let Some(round) = &mut self.open else {
            return false;
        };

        if round.attempts == 0 {
            round.began = milestone;
        }
        self.last = Some(at);
        self.attempts = self.attempts.saturating_add(1);
        round.attempts = round.attempts.saturating_add(1);

        if !entry.passed() {
            return false;
        }
        let round = mem::take(round);
        self.open = None;
        self.canceled = None;
        self.rounds.push(Round { at, ..round });
        self.first_pass.get_or_insert(at);
        true
    }
}

#[cfg(test)]
#[path = "../tests/activity.rs"]
mod tests;
