//! Builds and tests an exercise in each language. The stages of a project are in `project`.

pub(crate) mod driver;
pub(crate) mod go;
pub(crate) mod python;
pub(crate) mod rust;
