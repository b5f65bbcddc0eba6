//! The build outputs of a dependency group.

use std::path::{Path, PathBuf};
use std::{fs, io};

use serde::{Deserialize, Serialize};

/// The files and search paths that rustc needs to use a dependency group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Artifacts {
    /// The crates that an exercise can import, with one entry for each file that rustc needs.
    pub crates: Vec<(String, PathBuf)>,
    /// Search paths in the format of rustc's `-L` option.
    pub search: Vec<String>,
}

impl Artifacts {
    /// Returns whether all the files still exist.
    pub(crate) fn usable(&self) -> bool {
        self.crates.iter().all(|(_, path)| path.is_file())
    }

    /// Returns the arguments that give these crates to a rustc that runs in `dir`. They go through
    /// the file `NAME.args` there, because a search path for each crate can exceed the length of a
    /// command line on Windows.
    pub(crate) fn rustc_arguments(&self, dir: &Path, name: &str) -> io::Result<Vec<String>> {
        let externs = self.crates.iter();
        let externs = externs.map(|(name, path)| format!("--extern={name}={}", path.display()));
        let search = self.search.iter().map(|path| format!("-L{path}"));
        let arguments: Vec<String> = externs.chain(search).collect();
        // The file has one argument on each line, and no way to escape a line break.
        if arguments.is_empty() || arguments.iter().any(|it| it.contains('\n')) {
            return Ok(arguments);
        }
        let file = format!("{name}.args");
        fs::write(dir.join(&file), arguments.join("\n"))?;
        Ok(vec![format!("@{file}")])
    }
}
