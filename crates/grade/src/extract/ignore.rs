//! Decides which entries of a submission aren't read.

use backlings_base::clutter::is_clutter;
use backlings_workspace::files::LAYOUT_FILE;
use backlings_workspace::git::packed::PACKED;
use backlings_workspace::{BASE_COPIES, STATE};

/// The entries of a workspace's state directory that say which answers `review` has set aside.
pub(crate) const SNAPSHOTS: &str = "attempts";
pub(crate) const PROGRESS: &str = "progress.toml";

const MAX_PATH_LEN: usize = 512;

/// Why an entry isn't read. A path leads to the outermost ignored entry.
pub(super) enum Ignored<'a> {
    /// Build output, or a tool's own files, which most submissions have.
    Routine(&'a str),
    Hidden(&'a str),
    /// A base copy, which only shows that the exercise with this name was installed.
    BaseCopy(&'a str),
    /// The path is unusable, for the given reason.
    Invalid(&'static str),
}

/// Returns why a `/`-separated path is ignored, if it is.
pub(super) fn check(path: &str) -> Option<Ignored<'_>> {
    let mut parent = "";
    let mut start = 0;

    for name in path.split('/') {
        let path_to_here = &path[..start + name.len()];
        if name == ".." {
            return Some(Ignored::Invalid("the path leads outside the submission"));
        } else if parent == STATE && name == BASE_COPIES {
            return check_base_copy(path, path_to_here);
        } else if is_routine(parent, name) {
            return Some(Ignored::Routine(path_to_here));
        } else if path_to_here.len() > MAX_PATH_LEN {
            return Some(Ignored::Invalid("the path is too long"));
        } else if name.contains('\0') {
            return Some(Ignored::Invalid("the path contains a NUL character"));
        } else if name.starts_with('.') && name != STATE {
            return Some(Ignored::Hidden(path_to_here));
        }

        parent = name;
        start = path_to_here.len() + 1;
    }

    None
}

/// Checks a path in `dir`, the directory of the base copies. Only the layout is read there.
fn check_base_copy<'a>(path: &'a str, dir: &'a str) -> Option<Ignored<'a>> {
    let names: Vec<&str> = path[dir.len()..].split('/').skip(1).take(3).collect();

    match names[..] {
        _ if path.len() > MAX_PATH_LEN => Some(Ignored::Routine(dir)),
        [] | [LAYOUT_FILE | "exercises"] => None,
        ["exercises", topic] if topic != ".." => None,
        ["exercises", _, exercise] => Some(Ignored::BaseCopy(exercise)),
        _ => Some(Ignored::Routine(dir)),
    }
}

/// Returns whether an entry is something that tools create, which can never be part of an answer.
fn is_routine(parent: &str, name: &str) -> bool {
    const NAMES: [&str; 12] = [
        "target",
        "venv",
        "site-packages",
        "__pycache__",
        ".pytest_cache",
        "__MACOSX",
        ".cargo",
        ".gitattributes",
        ".github",
        ".gitignore",
        ".idea",
        ".vscode",
    ];

    let is_unused_state = parent == STATE && ![SNAPSHOTS, PACKED, PROGRESS].contains(&name);
    // WSL creates this file beside each download that is copied from Windows.
    let is_zone_identifier = name.ends_with(":Zone.Identifier");

    NAMES.contains(&name) || is_clutter(name) || is_unused_state || is_zone_identifier
}
