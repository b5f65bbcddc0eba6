//! Checks whether a failure is the machine's fault, and finds workarounds.

pub(crate) mod canary;
pub(super) mod solution;
pub(crate) mod triage;
pub(crate) mod workarounds;

pub use triage::run;
