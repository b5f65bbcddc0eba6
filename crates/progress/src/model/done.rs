//! The record of a pass, which both the progress and its history store.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The record of a pass.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Done {
    /// The time of the pass.
    pub at: Timestamp,
    /// The hash of the files that passed, in hexadecimal.
    pub hash: String,
    /// Unknown keys, which are preserved on write.
    #[serde(flatten)]
    pub(crate) other: toml::Table,
}

impl Done {
    pub(crate) fn new(at: Timestamp, hash: &str) -> Self {
        Self {
            at,
            hash: hash.to_string(),
            other: toml::Table::new(),
        }
    }
}
