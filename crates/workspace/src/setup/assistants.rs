//! Keeps coding assistants from writing the answers. These files are only written into a new
//! workspace or project, so the learner can edit or delete them.

use backlings_course::File;
use backlings_judge::editor_files::{AGENTS, MARKER, SETTINGS};

use crate::Workspace;
use crate::files::Contents;

/// Tells coding assistants to tutor.
pub(super) const INSTRUCTIONS: &str = include_str!("../templates/agents.md.txt");

/// VS Code's inline suggestions ignore the instructions.
pub(super) const NO_SUGGESTIONS: &str = r#""editor.inlineSuggest.enabled": false"#;

/// Returns the files that repeat the workspace's choices in a new project, which is opened in its own
/// window.
pub(super) fn project_files(workspace: &Workspace) -> Vec<File> {
    let read = |name| Contents::of(&workspace.root().join(name)).text();
    let instructions = read(AGENTS).map(|text| format!("{text}\n<!-- {MARKER} -->\n"));
    let settings = read(SETTINGS)
        .filter(|text| text.lines().any(|it| it.trim().starts_with(NO_SUGGESTIONS)))
        .map(|_| format!("// {MARKER}\n{{\n    {NO_SUGGESTIONS}\n}}\n"));

    let mut files = Vec::new();
    files.extend(instructions.map(|text| File::new(AGENTS, text)));
    files.extend(settings.map(|text| File::new(SETTINGS, text)));
    files
}
