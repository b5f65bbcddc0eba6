//! A copy of a project in memory, with its modes and symbolic links.

use std::io::Write as _;
use std::path::Path;
use std::{fs, io};

use backlings_base::attributes::{Attributes, mode, set_mode, symlink};
use backlings_base::fs_util::{create_dir_all, create_parent};
use backlings_base::supervise::with_spawns_paused;
use backlings_course::File;

use super::{Listing, list};
use crate::Unreadable;

/// Everything that is needed to recreate a project.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProjectTree {
    /// The regular files, sorted by name.
    pub files: Vec<File>,
    pub attributes: Attributes,
}

impl From<Vec<File>> for ProjectTree {
    fn from(files: Vec<File>) -> Self {
        Self::new(files, Attributes::default())
    }
}

impl ProjectTree {
    /// Creates a tree without the contents of the files that were read through a link.
    pub fn new(mut files: Vec<File>, attributes: Attributes) -> Self {
        files.retain(|file| !attributes.links.contains_key(&file.name));
        files.sort_by(|one, two| one.name.cmp(&two.name));
        Self { files, attributes }
    }

    /// Reads a project. A missing one is empty.
    pub fn read(dir: &Path) -> Result<Self, Unreadable> {
        Self::of(&list(dir)?)
    }

    /// Reads a project that has already been listed.
    pub fn of(listing: &Listing) -> Result<Self, Unreadable> {
        Ok(Self::new(listing.read()?, listing.attributes.clone()))
    }

    /// Returns the names of the files and links.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        let files = self.files.iter().map(|file| &file.name);
        files.chain(self.attributes.links.keys())
    }

    /// Returns the contents of a regular file.
    pub fn contents(&self, name: &str) -> Option<&[u8]> {
        let found = self.files.binary_search_by_key(&name, |file| &file.name);
        found.ok().map(|index| self.files[index].bytes.as_slice())
    }

    /// Removes the files and links whose names don't satisfy `keep`.
    pub fn retain(&mut self, keep: impl Fn(&str) -> bool) {
        self.files.retain(|file| keep(&file.name));
        self.attributes.links.retain(|name, _| keep(name));
    }

    /// Writes the tree into a new or empty directory, and never replaces a file. A script whose
    /// mode is unknown becomes executable.
    pub fn write(&self, dir: &Path) -> io::Result<()> {
        create_dir_all(dir)?;
        for (name, mode) in &self.attributes.dirs {
            create_dir_all(&dir.join(name))?;
            // The owner needs full access in order to create the directory's files.
            set_mode(&dir.join(name), mode | 0o700);
        }
        for name in self.names() {
            create_parent(&dir.join(name))?;
        }

        for file in &self.files {
            let path = dir.join(&file.name);
            // A child that is forked while a script is open for writing would keep it from running.
            with_spawns_paused(|| {
                let mut created = fs::File::create_new(&path)?;
                if let Some(default) = mode(&created.metadata()?) {
                    set_mode(&path, self.mode_of(file, default));
                }
                created.write_all(&file.bytes)
            })?;
        }

        // Links come last, so that nothing is written through one.
        for (name, target) in &self.attributes.links {
            symlink(target, &dir.join(name))?;
        }
        Ok(())
    }

    /// Returns a file's mode or, if that is unknown, `default` with permission to run a script.
    pub fn mode_of(&self, file: &File, default: u32) -> u32 {
        // A Rust file can start with `#![attribute]`.
        let is_script = file.bytes.starts_with(b"#!") && !file.bytes.starts_with(b"#![");
        match self.attributes.modes.get(&file.name) {
            Some(mode) => *mode,
            None if is_script => default | ((default & 0o444) >> 2),
            None => default,
        }
    }
}
