//! Reads a path that the learner may have replaced with anything.

use std::path::Path;
use std::{fs, io};

use backlings_base::encoding::decode;
use backlings_progress::Snapshot;

/// What is at a path in the workspace.
pub enum Contents {
    /// Nothing, or a broken symbolic link.
    Missing,
    /// A file with these contents.
    Bytes(Vec<u8>),
    /// Something that can't or mustn't be read: a large or unreadable file, a directory or a pipe.
    Opaque,
}

impl Contents {
    /// Reads a file that the learner may have replaced with anything.
    pub fn of(path: &Path) -> Self {
        let absent = [io::ErrorKind::NotFound, io::ErrorKind::NotADirectory];
        match fs::metadata(path) {
            Ok(found) if found.is_file() && found.len() <= Snapshot::MAX_FILE_BYTES => {
                fs::read(path).map_or(Self::Opaque, Self::Bytes)
            }
            Err(error) if absent.contains(&error.kind()) => Self::Missing,
            _ => Self::Opaque,
        }
    }

    /// Returns the contents of a file that could be read.
    pub fn bytes(&self) -> Option<&[u8]> {
        match self {
            Self::Bytes(bytes) => Some(bytes),
            Self::Missing | Self::Opaque => None,
        }
    }

    /// Returns whether this is a file with exactly these contents.
    pub(crate) fn is(&self, bytes: &[u8]) -> bool {
        self.bytes() == Some(bytes)
    }

    /// Like [`Self::is`], but ignores the line endings, which Git may have converted.
    pub(crate) fn is_same_text(&self, bytes: &[u8]) -> bool {
        let is_kept = |byte: &&u8| **byte != b'\r';
        self.bytes()
            .is_some_and(|own| own.iter().filter(is_kept).eq(bytes.iter().filter(is_kept)))
    }

    /// Returns the contents of a text file.
    pub(crate) fn text(&self) -> Option<String> {
        Some(decode(self.bytes()?).ok()?.into_owned())
    }
}
