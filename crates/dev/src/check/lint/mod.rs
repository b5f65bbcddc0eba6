//! The `dev check` rules that only read files and don't need a compiler.

pub(crate) mod commands;
pub(crate) mod figures;
pub(crate) mod imports;
mod incident;
pub(crate) mod layout;
pub(crate) mod metadata;
pub(crate) mod prose;
mod side_effects;
pub(super) mod stage;
pub mod terms;
mod words;
