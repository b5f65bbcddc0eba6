//! The entry points, which take an answer through the other modules to its verdict.

pub mod linters;
pub(crate) mod own_main;
pub(crate) mod recheck;
pub(crate) mod rerun;
pub mod self_test;
pub mod server;
