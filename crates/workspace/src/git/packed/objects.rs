//! Stores the contents of the copies' files. An object begins on this computer only, and moves to the
//! tracked directory once its file may be committed.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::{fs, io};

use backlings_base::attributes::set_mode;
use backlings_base::fs_util::create_parent;
use backlings_base::logging::LogError;
use backlings_base::supervise::git;

use super::format::{self, OBJECTS, ObjectId, PACKED};
use crate::Workspace;
use crate::git::repository::top_level;

pub(super) struct Objects<'a> {
    workspace: &'a Workspace,
    tracked: PathBuf,
    local: PathBuf,
}

impl<'a> Objects<'a> {
    pub(super) fn of(workspace: &'a Workspace) -> Self {
        Self {
            workspace,
            tracked: workspace.state().join(PACKED).join(OBJECTS),
            local: workspace.state_paths().local.join(OBJECTS),
        }
    }

    /// Stores a file's contents. The copy of a private file is private too.
    pub(super) fn add(&self, id: &ObjectId, bytes: &[u8], mode: u32) -> io::Result<()> {
        if self.read(id).is_none() {
            let path = self.local.join(id.to_string());
            format::write(&path, bytes)?;
            set_mode(&path, mode & 0o666 | 0o600);
        }
        Ok(())
    }

    /// Returns the names of the tracked objects, and those of the local ones.
    pub(super) fn list(&self) -> [BTreeSet<String>; 2] {
        [&self.tracked, &self.local].map(|dir| {
            let entries = fs::read_dir(dir).into_iter().flatten().flatten();
            entries
                .flat_map(|it| it.file_name().into_string())
                .collect()
        })
    }

    pub(super) fn publish(&self, id: &ObjectId) -> io::Result<()> {
        let path = self.tracked.join(id.to_string());
        create_parent(&path)?;
        fs::rename(self.local.join(id.to_string()), path)
    }

    pub(super) fn withdraw(&self, id: &ObjectId) -> io::Result<()> {
        let path = self.local.join(id.to_string());
        create_parent(&path)?;
        fs::rename(self.tracked.join(id.to_string()), path)
    }

    /// Returns the contents that are on this computer, as objects or in the learner's commits.
    pub(super) fn find(&self, ids: &[&ObjectId]) -> BTreeMap<ObjectId, Vec<u8>> {
        let mut found = BTreeMap::new();
        let mut request = String::new();
        for &id in ids {
            match self.read(id) {
                Some(bytes) => drop(found.insert(id.clone(), bytes)),
                None => request += &format!("{id}\n"),
            }
        }

        if !request.is_empty()
            && let Some(top) = top_level(self.workspace.root())
            && let Some(output) =
                git::run_with_input(&top, &["cat-file", "--batch"], request.as_bytes())
                    .log_error("looking for saved code in the commits")
        {
            found.extend(blobs_in(&output).map(|blob| (ObjectId::of(blob), blob.to_vec())));
        }
        found
    }

    fn read(&self, id: &ObjectId) -> Option<Vec<u8>> {
        [&self.tracked, &self.local].into_iter().find_map(|dir| {
            let bytes = format::decompress(&fs::read(dir.join(id.to_string())).ok()?)?;
            (ObjectId::of(&bytes) == *id).then_some(bytes)
        })
    }
}

/// Reads the output of `git cat-file --batch`, in which a line "ID TYPE SIZE" precedes each object,
/// and a line "ID missing" stands for any other.
fn blobs_in(mut output: &[u8]) -> impl Iterator<Item = &[u8]> {
    std::iter::from_fn(move || {
        loop {
            let line_end = output.iter().position(|byte| *byte == b'\n')?;
            let header = String::from_utf8_lossy(&output[..line_end]);
            output = &output[line_end + 1..];

            if let Ok(size) = header.rsplit(' ').next()?.parse() {
                let (blob, rest) = output.split_at_checked(size)?;
                output = rest.get(1..)?;
                return Some(blob);
            }
        }
    })
}
