//! Checks whether a failure is the machine's fault, and finds workarounds.

pub(crate) mod solution;
pub(crate) mod triage;

pub use triage::run;
