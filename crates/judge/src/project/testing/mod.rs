//! Runs a stage's or a ticket's tests, the soak tests and the earlier stages' tests.

pub(crate) mod deferral;
mod final_tests;
pub(crate) mod last_failures;
pub(crate) mod regressions;
pub(crate) mod soak;
pub(crate) mod stage_tests;
pub(crate) mod system;
pub(crate) mod ticket;
