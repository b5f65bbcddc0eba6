//! Restores corrupted mock interview records and merges their conflict copies.

use std::path::Path;

use super::interviews::read;
use super::{Mock, MockKind, Workspace};
use crate::progress::{Notice, StateData, StateDir, StateFile, dir_copy_notices};

impl StateData for Mock {
    fn merge(&mut self, mut copy: Self) {
        if self.ended.is_none() && copy.ended.is_some() {
            std::mem::swap(self, &mut copy);
        }
        for (ours, theirs) in self.problems.iter_mut().zip(copy.problems) {
            if ours.passed.is_none() && theirs.passed.is_some() {
                ours.passed = theirs.passed;
                (ours.seconds, ours.attempts) = (theirs.seconds, theirs.attempts);
            }
            ours.help.extend(theirs.help);
            ours.complexity = ours.complexity.take().or(theirs.complexity);
        }
    }
}

impl Workspace {
    /// Restores corrupted records and design results, and merges their conflict copies.
    pub(super) fn repair_mocks(&self, state: &StateDir) -> Vec<Notice> {
        // `backlings mock` reports an unreadable directory.
        let mut paths = self.mock_paths().unwrap_or_default();
        paths.sort();
        let (mut notices, mut mocks) = (Vec::new(), Vec::new());
        for path in &paths {
            mocks.extend(read(path).or_else(|| {
                notices.extend(StateFile::<Mock>::at(path).recover(state));
                read(path)
            }));
        }
        // Checking this once avoids listing the directory for every interview.
        let has_record = |dir: &Path| dir.with_added_extension("toml").exists();
        let entries = std::fs::read_dir(self.mocks_dir()).into_iter().flatten();
        let mut dirs = entries.flatten().map(|entry| entry.path());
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
