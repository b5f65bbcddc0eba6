//! A virtual clock that only moves when a test advances it.
//!
//! It lets you test expiry, backoff and heartbeats without waiting: the code under test reads a
//! [`Clock`], and the test calls [`Clock::advance`]. Clones share the same time, even across
//! threads.
//!
//! * Time is a [`Duration`] since the clock was created, so it is easy to print and can be compared
//!   exactly. [`Clock::instant`] returns the same time as a [`std::time::Instant`] for code that
//!   needs one.
//! * Code that should also run on a real clock takes a [`Time`], which both [`Clock`] and [`Real`]
//!   implement.
//! * [`Clock::at`] sets an alarm, and [`Clock::sleep`] returns a future. Alarms fire in deadline
//!   order, and while an alarm runs, the current time equals its deadline.
//!
//! ```
//! use clock::Clock;
//! use std::time::Duration;
//!
//! let clock = Clock::new();
//! let expires = clock.now() + Duration::from_secs(30);
//! clock.advance(Duration::from_secs(29));
//! assert!(clock.now() < expires);
//! clock.advance(Duration::from_secs(1));
//! assert!(clock.now() >= expires);
//! ```

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

mod sleep;

pub use sleep::Sleep;

/// The maximum number of alarms that may fire in one [`Clock::advance`]. Exceeding it means that
/// alarms are rescheduling themselves forever.
const ALARMS: usize = 100_000;

/// A source of elapsed time.
pub trait Time {
    /// Returns the time since a fixed starting point. Clones share the same starting point.
    fn now(&self) -> Duration;
}

/// A clock that only moves when it is advanced. Clones share the same time.
#[derive(Clone)]
pub struct Clock {
    start: Instant,
    state: Arc<Mutex<State>>,
}

/// A handle for canceling an alarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Alarm {
    at: Duration,
    number: u64,
}

type Ring = Box<dyn FnOnce() + Send>;

#[derive(Default)]
struct State {
    now: Duration,
    /// Sorted in firing order: by deadline, then by creation order.
    alarms: BTreeMap<Alarm, Ring>,
    set: u64,
}

impl Clock {
    /// Creates a clock at time zero.
    pub fn new() -> Self {
        Self {
            start: Instant::now(),
            state: Arc::default(),
        }
    }

    /// Returns the time since the clock was created.
    pub fn now(&self) -> Duration {
        self.state().now
    }

    /// Returns the current time as an instant. Only differences between these instants are
    /// meaningful.
    pub fn instant(&self) -> Instant {
        self.start + self.now()
    }

    /// Advances the clock, firing alarms as they become due.
    ///
    /// # Panics
    /// Panics if alarms keep setting new alarms that are due immediately.
    #[track_caller]
    pub fn advance(&self, by: Duration) {
        self.advance_to(self.now() + by);
    }

    /// Advances the clock to `then`. A time in the past does not move the clock.
    ///
    /// # Panics
    /// Panics if alarms keep setting new alarms that are due immediately.
    #[track_caller]
    pub fn advance_to(&self, then: Duration) {
        for _ in 0..ALARMS {
            let mut state = self.state();
            let due = state
                .alarms
                .first_entry()
                .filter(|due| due.key().at <= then);
            let Some(due) = due else {
                state.now = state.now.max(then);
                return;
            };

            let (alarm, ring) = due.remove_entry();
            state.now = state.now.max(alarm.at);
            drop(state);
            ring();
        }

        panic!(
            "more than {ALARMS} alarms fired while advancing to {then:?}, and the clock is \
             still at {:?}. Does an alarm reschedule itself with no delay?",
            self.now()
        );
    }

    /// Advances the clock until the next alarm has fired. Returns `false` if no alarm is set.
    pub fn advance_to_next(&self) -> bool {
        let mut state = self.state();
        let Some((alarm, ring)) = state.alarms.pop_first() else {
            return false;
        };
        state.now = state.now.max(alarm.at);
        drop(state);
        ring();
        true
    }

    /// Returns the deadline of the next alarm.
    pub fn next_deadline(&self) -> Option<Duration> {
        self.state()
            .alarms
            .first_key_value()
            .map(|(alarm, _)| alarm.at)
    }

    /// Calls `ring` when the clock reaches `then`. An overdue alarm never fires immediately: it
    /// fires on the next advance, even an advance by zero.
    pub fn at(&self, then: Duration, ring: impl FnOnce() + Send + 'static) -> Alarm {
        let mut state = self.state();
        state.set += 1;
        let alarm = Alarm {
            at: then,
            number: state.set,
        };
        state.alarms.insert(alarm, Box::new(ring));
        alarm
    }

    /// Cancels an alarm. Returns `false` if it has already fired or been canceled.
    pub fn cancel(&self, alarm: Alarm) -> bool {
        self.state().alarms.remove(&alarm).is_some()
    }

    /// Returns a future that completes after `time` has passed.
    pub fn sleep(&self, time: Duration) -> Sleep {
        self.sleep_until(self.now() + time)
    }

    /// Returns a future that completes when the clock reaches `then`.
    pub fn sleep_until(&self, then: Duration) -> Sleep {
        Sleep::new(self.clone(), then)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Default for Clock {
    fn default() -> Self {
        Self::new()
    }
}

impl fmt::Debug for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Clock({:?})", self.now())
    }
}

impl Time for Clock {
    fn now(&self) -> Duration {
        Clock::now(self)
    }
}

impl<T: Time + ?Sized> Time for &T {
    fn now(&self) -> Duration {
        (**self).now()
    }
}

/// The real monotonic clock, which measures the time since it was created.
#[derive(Clone, Copy, Debug)]
pub struct Real(Instant);

impl Real {
    /// Starts a real clock at time zero.
    pub fn start() -> Self {
        Self(Instant::now())
    }
}

impl Time for Real {
    fn now(&self) -> Duration {
        self.0.elapsed()
    }
}

#[cfg(test)]
mod tests;
