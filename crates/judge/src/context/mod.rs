//! What every step of judging works with: the [`Judge`](crate::Judge) and its settings, the
//! [`Request`](crate::Request), the staging directory and the sandbox.

pub(crate) mod confinement;
pub(crate) mod foreground;
pub(crate) mod gates;
pub(crate) mod judge;
pub(crate) mod plan;
pub(crate) mod reproduction;
pub(crate) mod request;
pub(crate) mod staging;
pub mod untrusted;
