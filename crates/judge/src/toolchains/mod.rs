//! Finds the compilers and interpreters, and checks that they work on this machine.

pub(crate) mod go;
pub(crate) mod lookup;
pub(crate) mod python;
pub(crate) mod rust;
pub(crate) mod sample;
