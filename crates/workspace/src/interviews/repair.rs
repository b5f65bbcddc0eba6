//! Restores corrupted mock interview records and merges their conflict copies.

use std::path::Path;

use backlings_progress::{Notice, StateDir, StateFile, dir_copy_notices};
use backlings_study::interview::{Mock, MockKind};

use super::Mocks;

impl Mocks<'_> {
    /// Restores corrupted records and design results, and merges their conflict copies.
    pub(crate) fn repair(&self, state: &StateDir) -> Vec<Notice> {
        // `backlings mock` reports an unreadable directory.
        let mut paths = self.paths().unwrap_or_default();
        paths.sort();

        let mut notices = Vec::new();
        let mut mocks = Vec::new();
        for path in &paths {
            let mut mock = Mock::read(path);
            if mock.is_none() {
                notices.extend(StateFile::<Mock>::at(path).recover(state));
                mock = Mock::read(path);
            }
            mocks.extend(mock);
        }

        // Checking this once avoids listing the directory for every interview.
        let has_record = |dir: &Path| dir.with_added_extension("toml").exists();
        let mut dirs = backlings_base::fs_util::entries(&self.dir()).into_iter();
        let has_stray_dirs = dirs.any(|dir| dir.is_dir() && !has_record(&dir));

        for mut mock in mocks {
            if let Some(original) = mock.original() {
                notices.extend(StateFile::<Mock>::at(&original).merge_copy(state, &mock.path));
                mock.path = original;
            }
            if mock.kind == MockKind::Design {
                notices.extend(mock.attempt_file().repair(state));
                if has_stray_dirs {
                    notices.extend(dir_copy_notices(&mock.folder(), has_record));
                }
            }
        }
        notices
    }
}
