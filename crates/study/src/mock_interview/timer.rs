//! Measures the time used in a mock interview, even if the system clock jumps or the machine sleeps.
//!
//! An interview outlives any one process, so its time is measured on the system clock. When that
//! clock is seen to jump, a [`Correction`] in the record says how much time had really been used.

use std::time::Instant;

use backlings_progress::{Entry, StateDir, StateError, Store};
use jiff::{SignedDuration, Timestamp};

use super::record::{Correction, Mock};

/// The system clock may deviate from the monotonic clock by this much without a correction.
const TOLERANCE: SignedDuration = SignedDuration::from_secs(5);

impl Mock {
    /// Returns the time limit.
    pub fn limit(&self) -> SignedDuration {
        SignedDuration::from_mins(i64::from(self.minutes))
    }

    /// Returns the time used so far, or until the interview ended.
    pub fn used(&self) -> SignedDuration {
        self.used_at(self.ended.unwrap_or_else(Timestamp::now))
    }

    /// Returns the time that remains, which is negative after the time limit.
    pub fn left(&self) -> SignedDuration {
        self.limit().saturating_sub(self.used())
    }

    /// Returns what the system clock will show when time runs out.
    pub fn deadline(&self) -> Timestamp {
        let deadline = Timestamp::now().saturating_add(self.left());
        deadline.unwrap_or(Timestamp::MAX)
    }

    /// Calls `each` for every history entry from the interview, with the time used up to that entry.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn history(
        &self,
        store: &Store,
        mut each: impl FnMut(&Entry<'_>, SignedDuration),
    ) -> Result<(), StateError> {
        // Times can repeat after the clock was set back, so an entry's position decides which
        // corrections apply to it.
        let corrections = self.corrections();
        let start_indexes = start_indexes(store, &corrections)?;

        let mut index = 0;
        store.history(|entry| {
            let in_effect = start_indexes
                .iter()
                .take_while(|start| **start <= index)
                .count();
            index += 1;

            if let Some(at) = entry.time()
                && let Some(used) = self.measure(&corrections[..in_effect], at)
            {
                each(entry, used);
            }
        })?;
        Ok(())
    }

    fn used_at(&self, at: Timestamp) -> SignedDuration {
        self.measure(&self.corrections(), at).unwrap_or_default()
    }

    /// Returns the start, followed by the corrections.
    fn corrections(&self) -> Vec<Correction> {
        let start = Correction {
            at: self.started,
            used: SignedDuration::ZERO,
            after: self.timer.after,
        };
        [&[start], &self.timer.corrections[..]].concat()
    }

    /// Measures from the latest correction that precedes `at`, if there is one.
    fn measure(&self, corrections: &[Correction], at: Timestamp) -> Option<SignedDuration> {
        let earlier = corrections.iter().rev().filter(|one| one.at <= at);
        let mut readings = earlier.map(|one| one.used.saturating_add(at.duration_since(one.at)));
        let latest = readings.next()?;
        // If the clock was set far back and has been fixed since, an older reading is right again.
        let is_restored = |older: &SignedDuration| {
            *older <= self.limit() && latest.saturating_sub(*older) > self.limit()
        };
        Some(readings.find(is_restored).unwrap_or(latest))
    }
}

/// Times an interview on the monotonic clock for as long as it is on screen.
pub struct Stopwatch {
    instant: Instant,
    at: Timestamp,
    used: SignedDuration,
}

impl Stopwatch {
    /// Continues from the time that the interview has used so far.
    pub fn start(mock: &Mock) -> Self {
        let instant = Instant::now();
        let at = Timestamp::now();
        let used = mock.used_at(at);
        Self { instant, at, used }
    }

    /// Returns the time used, and corrects the record if the system clock has jumped since the last
    /// call. That includes a sleep. `store` is needed if the interview is scored from the history.
    pub fn keep_time(
        &mut self,
        state: &StateDir,
        store: Option<&Store>,
        mock: &Mock,
    ) -> SignedDuration {
        let mut now = Self::start(mock);
        let passed = SignedDuration::try_from(now.instant - self.instant).unwrap_or_default();
        if (now.at.duration_since(self.at) - passed).abs() > TOLERANCE {
            now.used = self.used.saturating_add(passed);
            if mock.correct_timer(state, store, now.at, now.used).is_err() {
                // The next call tries again, and ending the interview reports an unwritable record.
                return now.used;
            }
        }
        *self = now;
        self.used
    }
}

impl Mock {
    /// Places a new interview after the history so far and after the `previous` interview, whatever
    /// the system clock showed then.
    pub fn start_timer(
        &mut self,
        store: &Store,
        previous: Option<&Self>,
    ) -> Result<(), StateError> {
        self.timer.after = last_entry_time(store)?;
        let latest = previous
            .map(Self::sort_time)
            .filter(|latest| *latest >= self.started);
        self.timer.sort_time =
            latest.and_then(|latest| latest.checked_add(SignedDuration::from_nanos(1)).ok());
        Ok(())
    }

    /// If the system clock is now before the start of a running interview, resumes its timer from
    /// the last recorded activity.
    pub fn resume_timer(&self, state: &StateDir, store: &Store) -> Result<(), StateError> {
        let at = Timestamp::now();
        if self.measure(&self.corrections(), at).is_some() {
            return Ok(());
        }
        let last = self.timer.corrections.last();
        let mut used = last.map_or(SignedDuration::ZERO, |last| last.used);
        self.history(store, |_, so_far| used = used.max(so_far))?;
        self.correct_timer(state, Some(store), at, used)
    }

    fn correct_timer(
        &self,
        state: &StateDir,
        store: Option<&Store>,
        at: Timestamp,
        used: SignedDuration,
    ) -> Result<(), StateError> {
        let after = store.map(last_entry_time).transpose()?.flatten();
        self.update(state, |mock| {
            // Another terminal may have noticed the same jump.
            let known = mock.measure(&mock.corrections(), Timestamp::now());
            let is_known = known.is_some_and(|known| (known - used).abs() <= TOLERANCE);
            if mock.ended.is_none() && !is_known {
                mock.timer.corrections.push(Correction { at, used, after });
            }
            Ok(())
        })
        .map(drop)
    }
}

/// Returns, for each correction, the index of the first history entry that it applies to.
fn start_indexes(store: &Store, corrections: &[Correction]) -> Result<Vec<usize>, StateError> {
    let mut start_indexes = vec![0; corrections.len()];
    let mut entries_read = 0;
    store.history(|entry| {
        entries_read += 1;
        let Some(at) = entry.time() else {
            return;
        };

        for (start, correction) in start_indexes.iter_mut().zip(corrections) {
            if correction.after == Some(at) {
                *start = entries_read;
            }
        }
    })?;
    Ok(start_indexes)
}

fn last_entry_time(store: &Store) -> Result<Option<Timestamp>, StateError> {
    let mut last = String::new();
    store.history(|entry| (*entry.at).clone_into(&mut last))?;
    Ok(last.parse().ok())
}
