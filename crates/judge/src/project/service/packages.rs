//! Gives a project's previous revision the installed packages and local files of the current one.
//!
//! They are copied, because a build command such as `npm ci` or `uv sync` would change the
//! learner's own through a link.

use std::path::Path;
use std::{fs, io};

use backlings_base::attributes::symlink;
use backlings_base::fs_util::{create_dir_all, entries};
use backlings_base::supervise::with_spawns_paused;

use crate::list_project;

/// The directories of installed packages, apart from virtual environments, which can have any name.
const PACKAGE_DIRS: [&str; 3] = ["node_modules", "vendor", "deps"];
/// A larger file in a virtual environment isn't a script.
const MAX_SCRIPT_BYTES: u64 = 64 << 10;

/// Copies what a build needs, but isn't source code, from `project` to `to`. Other ignored
/// directories start empty, because they may hold the current revision's build output.
pub(crate) fn copy_ignored(project: &Path, to: &Path) -> io::Result<()> {
    let listing = list_project(project).map_err(io::Error::other)?;
    for path in listing.dirs.iter().flat_map(|dir| entries(dir)) {
        let name = path.strip_prefix(project).unwrap_or(&path);
        let copy = to.join(name);
        let is_within_entry = |(source, _): &(String, _)| Path::new(source).starts_with(name);
        let already_exists = copy.symlink_metadata().is_ok();
        let has_parent = copy.parent().is_some_and(Path::is_dir);
        if already_exists || !has_parent {
            continue;
        }

        if path.join("pyvenv.cfg").is_file() {
            copy_tree(&path.canonicalize()?, &copy)?;
            relocate(&copy, project, to)?;
        } else if listing.files.iter().any(is_within_entry) {
            // This is source code that the other revision doesn't have.
            continue;
        } else if path.is_dir() && PACKAGE_DIRS.iter().any(|dir| path.ends_with(dir)) {
            copy_tree(&path.canonicalize()?, &copy)?;
        } else if path.ends_with(".git") || path.ends_with(".env") {
            // These are only read, and a secret shouldn't outlive its file.
            symlink(&path, &copy)?;
        } else if path.is_dir() {
            fs::create_dir(&copy)?;
        } else if path.parent() == Some(project) && !is_build_output(&path) {
            copy_tree(&path, &copy)?;
        }
    }
    Ok(())
}

/// Returns whether a build might take this file as a sign that it has nothing to do.
fn is_build_output(path: &Path) -> bool {
    path.extension()
        .is_some_and(|it| it == "tsbuildinfo" || it == "o")
        || which::which(path).is_ok()
}

/// Copies a file or a directory, and keeps modes and links.
fn copy_tree(from: &Path, to: &Path) -> io::Result<()> {
    let kind = from.symlink_metadata()?.file_type();
    if kind.is_symlink() {
        symlink(&fs::read_link(from)?, to)?;
    } else if kind.is_dir() {
        create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let entry = entry?;
            copy_tree(&entry.path(), &to.join(entry.file_name()))?;
        }
    } else if kind.is_file() {
        // A child that is forked while the copy is open would keep us from running it.
        with_spawns_paused(|| {
            fs::copy(from, to)?;
            // Python discards its bytecode if a module's time changes.
            if from.extension().is_some_and(|it| it == "py") {
                fs::File::open(to)?.set_modified(from.metadata()?.modified()?)?;
            }
            io::Result::Ok(())
        })?;
    }
    Ok(())
}

/// Replaces the project's path in a virtual environment's scripts and editable installs, which
/// would otherwise run the current code.
fn relocate(venv: &Path, project: &Path, to: &Path) -> io::Result<()> {
    let project = project.canonicalize()?;
    let old_path = project.to_string_lossy();
    let new_path = to.to_string_lossy();

    let mut dirs: Vec<_> = entries(&venv.join("lib"))
        .into_iter()
        .map(|interpreter| interpreter.join("site-packages"))
        .collect();
    dirs.push(venv.join("bin"));

    for path in dirs.iter().flat_map(|dir| entries(dir)) {
        let metadata = path.symlink_metadata()?;
        let may_be_script = metadata.is_file() && metadata.len() <= MAX_SCRIPT_BYTES;
        if may_be_script
            && let Ok(text) = fs::read_to_string(&path)
            && text.contains(&*old_path)
        {
            with_spawns_paused(|| fs::write(&path, text.replace(&*old_path, &new_path)))?;
        }
    }
    Ok(())
}
