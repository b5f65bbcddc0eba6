//! A limit on the number of steps.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::fail_over_limit;

/// A step limit, shared between clones.
///
/// Use it in closures, hashers and readers that a test passes to the code under test, so that
/// calling them in an infinite loop fails with a message.
#[derive(Clone, Debug)]
pub struct Budget {
    of: Arc<str>,
    steps: u64,
    used: Arc<AtomicU64>,
}

impl Budget {
    /// Creates a budget of `steps`. `of` is the plural name of the unit, such as `"calls to next"`.
    pub fn new(steps: u64, of: &str) -> Self {
        Budget {
            of: of.into(),
            steps,
            used: Arc::default(),
        }
    }

    /// Consumes one step.
    ///
    /// # Panics
    /// Panics if the budget is exhausted.
    #[track_caller]
    pub fn spend(&self) {
        let used = self.used.fetch_add(1, Ordering::Relaxed);
        if used >= self.steps && !std::thread::panicking() {
            let Budget { of, steps, .. } = self;
            fail_over_limit(format_args!(
                "exceeded the limit of {steps} {of}: the code does too much work or is in an \
                 infinite loop"
            ));
        }
    }

    /// Returns the number of steps consumed so far.
    pub fn used(&self) -> u64 {
        self.used.load(Ordering::Relaxed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clones_share_the_budget() {
        let budget = Budget::new(2, "calls to next");
        budget.spend();
        budget.clone().spend();
        assert_eq!(budget.used(), 2);
    }

    #[test]
    #[should_panic(expected = "exceeded the limit of 100 calls to is_before:")]
    fn catches_a_binary_search_that_makes_no_progress() {
        let budget = Budget::new(100, "calls to is_before");
        let is_before = |x: u32| {
            budget.spend();
            x < 2
        };
        let (mut lo, mut hi) = (0, 3);
        while lo < hi {
            let mid = (lo + hi) / 2;
            if is_before(mid) { lo = mid } else { hi = mid }
        }
    }
}
