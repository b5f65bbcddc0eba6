//! What the tool simulators have in common. Exercises don't use this crate directly.

pub mod kubectl;
pub mod limitation;
pub mod note;
pub mod spelling;
pub mod yaml;
