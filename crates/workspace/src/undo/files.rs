//! Puts back the files of an exercise.

use std::fs;

use anyhow::{Context as _, ensure};
use backlings_base::paths;
use backlings_course::File;
use backlings_progress::Store;

use crate::notes::is_note;
use crate::replaced::{FormerFile, ReplacedFiles, files_hash, is_plain_path};
use crate::update::renames::current_file_name;
use crate::{Saved, WorkingCopy};

impl WorkingCopy<'_> {
    pub(super) fn has_edited_files(&self, replaced: &ReplacedFiles) -> bool {
        let dir = self.workspace.dir(self.exercise);
        files_hash(&dir, replaced.files.keys(), &[]) != replaced.result
    }

    pub(super) fn put_back_files(
        &self,
        replaced: &ReplacedFiles,
        store: &mut Store,
    ) -> anyhow::Result<Saved> {
        let workspace = self.workspace;
        let exercise = self.exercise;
        workspace.install_version(self.course, exercise)?;

        let saved_files = match &replaced.snapshot {
            Some(name) => self.load_snapshot(&store.snapshot(name)?, store)?,
            None => Vec::new(),
        };

        let mut write = Vec::new();
        let mut delete = Vec::new();
        let mut move_back = Vec::new();
        for (name, former) in &replaced.files {
            ensure!(
                is_plain_path(name),
                "the history names a file outside of {}: {name}",
                paths::shown(exercise.dir())
            );
            let name = current_file_name(exercise, name);

            let bytes = match former {
                FormerFile::Present => match saved_files.iter().find(|it| it.name == name) {
                    Some(file) => Some(file.bytes.clone()),
                    None => workspace.base_copy(exercise, &name),
                },
                FormerFile::NeutralStub => workspace.neutral_base_copy(exercise, &name),
                FormerFile::Missing => {
                    if !is_note(&name) || exercise.files.contains(&name) {
                        delete.push(name);
                    }
                    continue;
                }
                FormerFile::Moved(moved) => {
                    let moved = store.snapshot_path(moved)?;
                    if moved.symlink_metadata().is_ok() {
                        move_back.push((moved, workspace.dir(exercise).join(&name)));
                        delete.push(name);
                    }
                    continue;
                }
            };
            write.extend(bytes.map(|bytes| File::new(name, bytes)));
        }

        let edited = workspace.edited_files(exercise, &self.base_files());
        let saved =
            workspace.change_exercise_files(exercise, &write, &delete, &edited, "undo", store)?;
        for (from, to) in move_back {
            backlings_base::fs_util::create_parent(&to)
                .and_then(|()| fs::rename(&from, &to))
                .with_context(|| {
                    format!("cannot move {} back to {}", from.display(), to.display())
                })?;
        }
        Ok(saved)
    }
}
