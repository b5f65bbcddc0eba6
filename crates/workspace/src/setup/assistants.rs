//! Keeps coding assistants from writing the answers. These files are only written into a new
//! workspace or project, so the learner can edit or delete them.

use std::io;

use backlings_base::fs_util::replace;
use backlings_course::Exercise;
use backlings_judge::editor_files::{AGENTS, MARKER, SETTINGS};

use crate::Workspace;
use crate::files::Contents;

/// Tells coding assistants to tutor.
pub(super) const INSTRUCTIONS: &str = include_str!("../templates/agents.md.txt");

/// VS Code's inline suggestions ignore the instructions.
pub(super) const NO_SUGGESTIONS: &str = r#""editor.inlineSuggest.enabled": false"#;

/// Repeats the workspace's choices in a new project, which is opened in its own window.
pub(crate) fn configure_project(workspace: &Workspace, stage: &Exercise) -> io::Result<()> {
    let read = |name| Contents::of(&workspace.root().join(name)).text();
    let instructions = read(AGENTS).map(|text| format!("{text}\n<!-- {MARKER} -->\n"));
    let settings = read(SETTINGS)
        .filter(|text| text.lines().any(|it| it.trim().starts_with(NO_SUGGESTIONS)))
        .map(|_| format!("// {MARKER}\n{{\n    {NO_SUGGESTIONS}\n}}\n"));

    for (name, text) in [(AGENTS, instructions), (SETTINGS, settings)] {
        let path = workspace.project_dir(stage).join(name);
        if let Some(text) = text
            && !path.exists()
        {
            replace(&path, text)?;
        }
    }
    Ok(())
}
