//! Thread-local operation counters.

use std::cell::Cell;

use test_events::Kind;

/// The operations performed on counted elements and containers, as returned by [`counts`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Calls to `==`, `<`, `cmp` and similar.
    pub comparisons: u64,
    /// Keys fed to a hasher.
    pub hashes: u64,
    /// Accesses to an element's value, a node, a slot, or a counted vector or box.
    pub reads: u64,
    /// Arena nodes visited. Consecutive accesses to the same node are one visit.
    pub visits: u64,
    /// Elements cloned.
    pub clones: u64,
    /// Elements and boxes created, excluding clones.
    pub created: u64,
    /// Elements and boxes dropped.
    pub drops: u64,
    /// Values stored in a slot, pushed onto a stack or popped from it.
    pub moves: u64,
    /// Slot buffers allocated.
    pub buffers: u64,
}

impl Counts {
    const ZERO: Counts = Counts {
        comparisons: 0,
        hashes: 0,
        reads: 0,
        visits: 0,
        clones: 0,
        created: 0,
        drops: 0,
        moves: 0,
        buffers: 0,
    };

    /// Returns the number of elements created or cloned but not yet dropped. It is negative if
    /// older elements were dropped.
    pub fn alive(&self) -> i64 {
        (self.created + self.clones) as i64 - self.drops as i64
    }

    fn zip(self, other: Counts, f: impl Fn(u64, u64) -> u64) -> Counts {
        Counts {
            comparisons: f(self.comparisons, other.comparisons),
            hashes: f(self.hashes, other.hashes),
            reads: f(self.reads, other.reads),
            visits: f(self.visits, other.visits),
            clones: f(self.clones, other.clones),
            created: f(self.created, other.created),
            drops: f(self.drops, other.drops),
            moves: f(self.moves, other.moves),
            buffers: f(self.buffers, other.buffers),
        }
    }
}

thread_local! {
    static COUNTS: Cell<Counts> = const { Cell::new(Counts::ZERO) };
    static FUSE: Cell<Option<Fuse>> = const { Cell::new(None) };
}

#[derive(Clone, Copy)]
struct Fuse {
    allowed: u64,
    left: u64,
}

/// Runs `f` and returns its result and the operations it performed on this thread.
pub fn counts<R>(f: impl FnOnce() -> R) -> (R, Counts) {
    let before = COUNTS.get();
    let result = f();
    (result, COUNTS.get().zip(before, |now, then| now - then))
}

/// Runs `f` and panics if it performs more than `events` comparisons, hashes, reads, clones and
/// moves in total. This turns an infinite loop over counted values into a failure message.
pub fn at_most<R>(events: u64, f: impl FnOnce() -> R) -> R {
    struct Restore(Option<Fuse>);
    impl Drop for Restore {
        fn drop(&mut self) {
            FUSE.set(self.0);
        }
    }
    let fuse = Fuse {
        allowed: events,
        left: events,
    };
    let _restore = Restore(FUSE.replace(Some(fuse)));
    f()
}

/// Counts an operation toward the `at_most` limit.
#[track_caller]
pub(crate) fn spend(event: fn(&mut Counts)) {
    count(event);

    let Some(mut fuse) = FUSE.get() else { return };
    if fuse.left == 0 && !std::thread::panicking() {
        let allowed = fuse.allowed;
        let message = format!(
            "stopped after {allowed} operations on elements (comparisons, hashes, reads, clones \
             and moves), which is far too many. Is there an infinite loop?"
        );
        panic!("{}", Kind::OperationLimit.of(message));
    }
    fuse.left = fuse.left.saturating_sub(1);
    FUSE.set(Some(fuse));
}

/// Counts an operation.
pub(crate) fn count(event: fn(&mut Counts)) {
    let mut counts = COUNTS.get();
    event(&mut counts);
    COUNTS.set(counts);
}

/// Adds the operations that another thread performed on behalf of this one.
pub(crate) fn add(other: Counts) {
    COUNTS.set(COUNTS.get().zip(other, |mine, theirs| mine + theirs));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Probe;
    use std::panic::catch_unwind;

    const ONE: Probe<u8> = Probe::new(1);
    const TWO: Probe<u8> = Probe::new(2);

    fn compare(times: usize) {
        (0..times).for_each(|_| assert!(ONE < TWO));
    }

    #[test]
    fn nested_measurements_both_see_the_inner_events() {
        let ((_, inner), outer) = counts(|| {
            compare(1);
            counts(|| compare(1))
        });
        assert_eq!(inner.comparisons, 1);
        assert_eq!(outer.comparisons, 2);
    }

    #[test]
    #[should_panic(expected = "stopped after 10 operations")]
    fn catches_an_infinite_loop() {
        at_most(10, || compare(usize::MAX));
    }

    #[test]
    fn the_limit_is_exact_and_scoped_to_its_closure() {
        at_most(3, || compare(3));
        compare(100);
    }

    #[test]
    fn exceeding_an_inner_limit_restores_the_outer_one() {
        let outer = catch_unwind(|| {
            at_most(5, || {
                assert!(catch_unwind(|| at_most(1, || compare(2))).is_err());
                compare(usize::MAX);
            })
        });
        let message = *outer.unwrap_err().downcast::<String>().unwrap();
        assert!(message.starts_with("stopped after 5 "), "{message}");
    }
}
