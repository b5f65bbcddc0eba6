//! Builds and compares projects that have modes, links and ignored files.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;

use super::fixture::script;
use crate::support::{TestProject, write};

pub const TAKE: &[&str] = &["solution", "one", "--spoil", "--take", "--language=rust"];

/// The mode and contents, or the link target, of everything in a directory.
pub type Tree = BTreeMap<PathBuf, String>;

pub fn tree(dir: &Path) -> Tree {
    let (mut tree, mut pending) = (Tree::new(), entries(dir));
    while let Some(path) = pending.pop() {
        let found = path.symlink_metadata().unwrap();
        let text = match path.read_link() {
            Ok(target) => format!("-> {}", target.display()),
            Err(_) => format!(
                "{:o} {}",
                found.permissions().mode(),
                fs::read_to_string(&path).unwrap_or_default()
            ),
        };
        if found.is_dir() {
            pending.extend(entries(&path));
        }
        tree.insert(path.strip_prefix(dir).unwrap().into(), text);
    }
    tree
}

pub fn chmod(path: &Path, mode: u32) {
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
}

impl TestProject {
    /// Creates a project that passes the first stage. Where the Rust reference has a file, it has a
    /// directory, and where that has a directory, it has a link out of the workspace.
    pub fn with_awkward_project() -> Self {
        let project = Self::with_script_project();
        write(&project.own("main.sh"), &script("one, my way"));
        write(&project.own(".gitignore"), ".env\n");
        write(&project.own(".env"), "SECRET");
        write(&project.own("Cargo.toml/key"), "private");
        chmod(&project.own("Cargo.toml/key"), 0o400);
        chmod(&project.own("Cargo.toml"), 0o700);
        write(&project.path().join("outside/main.rs"), "outside");
        symlink(project.path().join("outside"), project.own("src")).unwrap();
        project
    }

    pub fn own_tree(&self) -> Tree {
        tree(&self.own(""))
    }
}
