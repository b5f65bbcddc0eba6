//! A linearizability checker for histories of concurrent operations.
//!
//! Concurrent calls to a shared object are *linearizable* if each call appears to take effect at a
//! single instant between its start and its return, so that the results match a sequential
//! execution (M. Herlihy and J. Wing, "Linearizability: a correctness condition for concurrent
//! objects", TOPLAS 12(3), 1990).
//!
//! A [`Model`] is the sequential specification, a [`History`] or [`Recorder`] holds what clients
//! observed, and [`check`] searches for a valid order. Tests can use [`assert_linearizable`]. The
//! search follows J. Wing and C. Gong, "Testing and verifying concurrent objects", JPDC 17, 1993.
//! It memoizes visited states as in G. Lowe, "Testing for linearizability", CCPE 29(4), 2017, and
//! checks each key separately as in A. Horn and D. Kroening, "Faster linearizability checking via
//! P-compositionality", FORTE 2015.
//!
//! ```
//! use linearizability::{History, Model, Verdict, check};
//!
//! struct Register;
//!
//! #[derive(Clone, Debug)]
//! enum Call {
//!     Read,
//!     Write(u32),
//! }
//!
//! impl Model for Register {
//!     type State = u32;
//!     type Call = Call;
//!     /// The value read, or `None` for a write.
//!     type Result = Option<u32>;
//!
//!     fn start(&self) -> u32 {
//!         0
//!     }
//!
//!     fn step(&self, state: &u32, call: &Call, result: Option<&Option<u32>>) -> Option<u32> {
//!         match call {
//!             Call::Write(value) => Some(*value),
//!             Call::Read => result.is_none_or(|read| *read == Some(*state)).then_some(*state),
//!         }
//!     }
//! }
//!
//! let mut history = History::new();
//! let write = history.call(0, Call::Write(1));
//! history.returned(write, None);
//! let read = history.call(1, Call::Read);
//! history.returned(read, Some(0));
//! match check(&Register, &history, 1_000) {
//!     Verdict::Violated(violation) => println!("{violation}"),
//!     other => panic!("the read is stale: {other:?}"),
//! }
//! ```

mod check;
mod explain;
mod history;
mod search;

pub use check::{Verdict, assert_linearizable, check};
pub use explain::Violation;
pub use history::{CallId, History, Recorder};

use std::fmt::Debug;
use std::hash::Hash;

/// The sequential specification of an object: how it behaves when calls run one at a time.
pub trait Model {
    /// The object's state.
    type State: Clone + Eq + Hash + Debug;
    /// An operation that a client invokes.
    type Call: Clone + Debug;
    /// The result of an operation.
    type Result: Clone + Debug;

    /// Returns the initial state.
    fn start(&self) -> Self::State;

    /// Returns the state after a call, or `None` if the result is impossible in this state.
    ///
    /// `result` is `None` for a call that never returned, in which case any result is acceptable.
    fn step(
        &self,
        state: &Self::State,
        call: &Self::Call,
        result: Option<&Self::Result>,
    ) -> Option<Self::State>;

    /// Returns the key that a call operates on. Calls with different keys are independent and are
    /// checked separately, each from [`Model::start`], which makes long histories feasible.
    fn key(&self, call: &Self::Call) -> String {
        let _ = call;
        String::new()
    }

    /// Returns whether a call is read-only. Read-only calls are omitted from a counterexample
    /// unless it needs them.
    fn only_reads(&self, call: &Self::Call) -> bool {
        let _ = call;
        false
    }
}

#[cfg(test)]
mod tests;
