//! The complexity that an exercise declares. `interview::complexity` checks answers against it.

use serde::Deserialize;

/// The `[complexity]` table of `exercise.toml`, which describes the reference solution.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Complexity {
    pub(crate) time: String,
    pub(crate) space: String,
    /// What the variables mean, such as "n is the number of nodes".
    #[serde(rename = "where")]
    pub variables: String,
    #[serde(default)]
    pub(crate) also_time: Vec<String>,
    #[serde(default)]
    pub(crate) also_space: Vec<String>,
}
