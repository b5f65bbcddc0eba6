//! Decides which of the files next to a Python or Go answer are part of it.

pub(super) mod go;
pub(crate) mod python;
pub(crate) mod python_imports;
