//! The `dev check` rules that run the compiler.

pub(crate) mod calibration;
pub(crate) mod cargo_parity;
pub(super) mod command_parity;
pub(crate) mod cpu_load;
pub(crate) mod expectations;
pub mod run;
pub(crate) mod shadowing;
pub(crate) mod style;
