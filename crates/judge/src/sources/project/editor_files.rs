//! Recognizes the files that backlings puts in a project for the learner's editor. They aren't
//! tested, reset or exported, unlike the learner's own files with the same names.

use std::fs;
use std::path::Path;

use backlings_base::encoding::decode_lossy;

pub const AGENTS: &str = "AGENTS.md";
pub const SETTINGS: &str = ".vscode/settings.json";
/// Don't reword this comment, because it identifies the files in existing projects.
pub const MARKER: &str = "backlings doesn't reset or export a file that has this comment.";

/// Returns whether `name`, which is relative to `project`, is such a file.
pub fn contains(project: &Path, name: &str) -> bool {
    let is_marked = |bytes: Vec<u8>| decode_lossy(&bytes).contains(MARKER);
    [AGENTS, SETTINGS].contains(&name)
        && project.join(name).is_file()
        && fs::read(project.join(name)).is_ok_and(is_marked)
}
