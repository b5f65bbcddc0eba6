//! How an exercise in each language names its files and tests, and what it gets from the kit.

pub mod go;
pub mod python;
pub(crate) mod rust;
pub(crate) mod sql_files;
