//! Decides how many of a project's tests run at once.
//!
//! Many of them spend their time asleep, and those that time out nearly all of it. More tests start in
//! that case, but never so that they compete for the CPU, which could fail a right answer.

use backlings_base::supervise::{cores, has_spare_capacity};

/// How many tests may be working at once. Each one can start several processes of the service, which
/// would exceed the memory limit on a machine with many cores.
const MAX_WORKING: usize = 4;

/// The number of tests, and so the memory limit, grows by up to this factor while some are asleep.
pub(super) const MAX_OVERLAP: usize = 2;

/// How many samples in a row must find a core idle. A single one may fall between two requests.
const IDLE_SAMPLES: usize = 4;

/// Returns how many tests run at once if all are working.
pub(super) fn working_tests() -> usize {
    cores().min(MAX_WORKING)
}

/// Watches the machine during one run.
pub(super) struct Overlap {
    /// The memory that the tests may use without overlapping, in bytes.
    memory: u64,
    idle_samples: usize,
}

impl Overlap {
    pub(super) fn new(memory: u64) -> Self {
        Self {
            memory,
            idle_samples: 0,
        }
    }

    pub(super) fn sample(&mut self) {
        self.idle_samples = if has_spare_capacity(self.memory) {
            self.idle_samples + 1
        } else {
            0
        };
    }

    /// Returns whether another test may start. Of the `running` ones, `waiting` have said that they only
    /// wait for a service that isn't busy.
    pub(super) fn admits(&self, running: usize, waiting: usize) -> bool {
        let has_free_slot = running - waiting < working_tests();
        running < MAX_WORKING * MAX_OVERLAP && (has_free_slot || self.idle_samples >= IDLE_SAMPLES)
    }

    pub(super) fn test_started(&mut self) {
        self.idle_samples = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_waiting_test_or_an_idle_core_makes_room() {
        let full = working_tests();
        let mut overlap = Overlap::new(0);
        assert!(overlap.admits(full - 1, 0));
        assert!(!overlap.admits(full, 0));
        assert!(overlap.admits(full, 1));

        overlap.idle_samples = IDLE_SAMPLES;
        assert!(overlap.admits(full, 0));
        assert!(!overlap.admits(8, 8));
        overlap.test_started();
        assert!(!overlap.admits(full, 0));
    }
}
