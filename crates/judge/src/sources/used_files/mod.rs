//! Decides which of the files next to a Python or Go answer are part of it.

pub(crate) mod python;
pub(crate) mod python_imports;
