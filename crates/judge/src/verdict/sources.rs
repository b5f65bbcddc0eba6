//! The code that a verdict is about. The `sources` module reads it from a workspace.

use backlings_course::{ContentHash, File};

/// The learner's code for one exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sources {
    /// The exercise's editable files, plus any that the learner added to its directory. In Python,
    /// only those that the answer uses count. Names are relative paths with `/` separators. Files
    /// provided by the course are not included.
    pub files: Vec<File>,
    /// A hash of the files' names and contents.
    pub hash: ContentHash,
}

impl Sources {
    /// Creates sources from files outside a workspace, such as a solution.
    pub fn from_files(files: Vec<File>) -> Self {
        let hash = ContentHash::of(
            files
                .iter()
                .map(|file| (file.name.as_str(), file.bytes.as_slice())),
        );
        Self { files, hash }
    }
}
