//! The state of one run: its seed, faults, clock and trace.

use crate::Faults;
use crate::faults::Fault;
use crate::trace::Trace;
use clock::Clock;
use seeded::Rng;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// One of the schedules that [`explore`](crate::explore) tries. Its seed determines every event.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub(crate) seed: u64,
    pub(crate) faults: Rc<Faults>,
    /// The faults that are allowed, or `None` to allow all.
    allowed: Option<Rc<BTreeSet<Fault>>>,
    clock: Clock,
    recording: bool,
    record: Rc<RefCell<Record>>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    /// The faults that occurred.
    pub happened: BTreeSet<Fault>,
    pub events: u64,
    pub trace: Trace,
}

impl Schedule {
    pub(crate) fn new(
        seed: u64,
        faults: &Rc<Faults>,
        allowed: Option<&Rc<BTreeSet<Fault>>>,
        recording: bool,
    ) -> Self {
        Self {
            seed,
            faults: faults.clone(),
            allowed: allowed.cloned(),
            clock: Clock::new(),
            recording,
            record: Rc::default(),
        }
    }

    /// Creates the schedule for a scripted test. It injects no faults and always records a trace.
    pub fn script() -> Self {
        Self::new(0, &Rc::new(Faults::NONE), None, true)
    }

    /// Returns this schedule's seed.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns this schedule's clock, for a test to pass to its nodes. Only the simulator should
    /// advance it.
    pub fn clock(&self) -> Clock {
        self.clock.clone()
    }

    /// Returns a generator for the test's own random choices, derived from the seed.
    pub fn rng(&self) -> Rng {
        Rng::new(self.seed ^ 0x5eed_0f7e_57ed)
    }

    /// Adds a line about the test's own actions to the trace. `text` is only called if a trace is
    /// being recorded.
    pub fn note(&self, text: impl FnOnce() -> String) {
        self.line(false, text);
    }

    pub(crate) fn is_recording(&self) -> bool {
        self.recording
    }

    pub(crate) fn record(&self) -> Record {
        self.record.borrow().clone()
    }

    pub(crate) fn line(&self, is_fault: bool, text: impl FnOnce() -> String) {
        if self.recording {
            let line = text();
            let mut record = self.record.borrow_mut();
            record.trace.push(self.clock.now(), is_fault, line);
        }
    }

    pub(crate) fn count_event(&self) {
        self.record.borrow_mut().events += 1;
    }

    /// Returns whether this fault is allowed, and records it if so.
    pub(crate) fn lets(&self, fault: Fault) -> bool {
        let may = self
            .allowed
            .as_ref()
            .is_none_or(|allowed| allowed.contains(&fault));
        if may {
            self.record.borrow_mut().happened.insert(fault);
        }
        may
    }
}
