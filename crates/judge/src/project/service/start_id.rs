//! The file that identifies the code that a stage began from.

use std::fs;
use std::path::Path;

/// Has the hash of a start's code.
pub const START_ID: &str = ".backlings-id";

/// Returns whether the start in `dir` is a merge of two computers' starts, and so has both IDs.
pub fn is_mixed_start(dir: &Path) -> bool {
    fs::read_to_string(dir.join(START_ID)).is_ok_and(|ids| ids.trim().lines().count() > 1)
}
