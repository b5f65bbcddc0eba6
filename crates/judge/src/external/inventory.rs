//! Remembers which servers and programs are missing, for the commands that only report on exercises.
//!
//! Such a command asks about every exercise several times, and ends before anything can be installed. The
//! commands that judge keep no inventory, so they notice an installation.

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};

use backlings_base::sync::lock;

use crate::EnvironmentError;

/// What is wrong with each product that has been searched for.
static PROBLEMS: OnceLock<Mutex<BTreeMap<&str, Option<EnvironmentError>>>> = OnceLock::new();

/// Makes this process search for each product only once.
pub fn keep_inventory() {
    PROBLEMS.get_or_init(Mutex::default);
}

/// Returns the error with which the `search` for a product fails.
pub(crate) fn problem<T>(
    product: &'static str,
    search: impl FnOnce() -> Result<T, EnvironmentError>,
) -> Option<EnvironmentError> {
    let Some(problems) = PROBLEMS.get() else {
        return search().err();
    };

    lock(problems)
        .entry(product)
        .or_insert_with(|| search().err())
        .clone()
}
