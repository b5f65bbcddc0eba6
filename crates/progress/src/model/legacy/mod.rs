//! Converts between today's data and the forms that earlier releases stored.
//!
//! The conversions run when a file is loaded or written. The former keys are still written, because an
//! earlier release may share the workspace from another computer.

mod language_keys;
pub(crate) mod project_keys;
pub(crate) mod stored_tasks;
