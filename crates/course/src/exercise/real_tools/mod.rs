//! The real servers and tools that an exercise can declare.

pub(crate) mod container_check;
pub(crate) mod lab;
pub(crate) mod real_check;
pub(crate) mod runtime;
