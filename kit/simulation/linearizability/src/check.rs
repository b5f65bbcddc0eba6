//! Checks a history one key at a time.

use crate::Model;
use crate::explain::{Violation, explain};
use crate::history::{Calls, History};
use crate::search::{Outcome, Wanted, search};
use std::collections::BTreeMap;

/// The step limit for [`assert_linearizable`].
const STEPS: u64 = 2_000_000;

/// The result of [`check`].
#[derive(Clone, Debug)]
#[must_use]
pub enum Verdict {
    /// A valid sequential order exists.
    Linearizable,
    /// No valid sequential order exists.
    Violated(Violation),
    /// The search reached its step limit without a result.
    Unknown,
}

/// Checks whether a history is linearizable, using at most `steps` steps of the model.
pub fn check<M: Model>(model: &M, history: &History<M::Call, M::Result>, steps: u64) -> Verdict {
    let mut keys: BTreeMap<String, Calls<M>> = BTreeMap::new();
    for call in &history.calls {
        keys.entry(model.key(&call.call))
            .or_default()
            .push(call.clone());
    }
    let mut left = steps;
    let mut unknown = false;
    for (key, calls) in keys {
        match search(model, &model.start(), &calls, Wanted::One, &mut left) {
            Outcome::Found(_) => {}
            Outcome::None { .. } => return Verdict::Violated(explain(model, &key, calls, steps)),
            Outcome::OutOfSteps => {
                // Another key may still have a violation that is easy to find.
                unknown = true;
                left = steps;
            }
        }
    }
    if unknown {
        Verdict::Unknown
    } else {
        Verdict::Linearizable
    }
}

/// Asserts that a history is linearizable. The failure message shows the calls that violate it.
///
/// # Panics
/// Panics if no valid order exists or none is found within two million steps.
#[track_caller]
pub fn assert_linearizable<M: Model>(model: &M, history: &History<M::Call, M::Result>) {
    match check(model, history, STEPS) {
        Verdict::Linearizable => {}
        Verdict::Violated(violation) => panic!("{violation}"),
        Verdict::Unknown => panic!(
            "could not decide within {STEPS} steps whether this history of {} calls is \
             linearizable: too many calls overlap",
            history.len()
        ),
    }
}
