//! The programming languages, their toolchains, and how to read their source code.

pub(crate) mod definitions;
pub(crate) mod language;
pub mod problem_text;
pub(crate) mod runner;
pub(crate) mod stack;
