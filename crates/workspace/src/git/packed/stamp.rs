//! Notices that files have changed, without reading them.

use std::path::Path;

use backlings_course::ContentHash;
use serde::{Deserialize, Serialize};

/// A hash of some files' sizes and modification times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamp(String);

impl Stamp {
    /// Any of the files may be missing.
    pub(crate) fn of(paths: impl IntoIterator<Item = impl AsRef<Path>>) -> Self {
        let mut lines = Vec::new();
        for path in paths {
            let path = path.as_ref();
            let found = path.metadata().ok();
            let status = found.map(|it| (it.len(), it.modified().ok()));
            lines.push(format!("{:?} {status:?}", path.file_name()));
        }

        lines.sort();
        Self(ContentHash::of(lines.iter().map(|line| ("", line.as_bytes()))).to_string())
    }
}
