//! Checks that a container has the migrations, unless they are compiled into the program.

use super::Project;
use crate::error::{Result, refused, unsupported};
use crate::filesystem::Content;
use crate::path;
use crate::shell::Shell;

/// The ways in which Rust and Go put a file into the program.
const EMBEDS: [&str; 5] = [
    "include_str!",
    "include_dir!",
    "migrate!",
    "embed_migrations!",
    "//go:embed",
];

pub(super) fn check(shell: &Shell, project: &Project) -> Result {
    let sources = [".rs", ".go", ".py"].map(|extension| project.sources(extension));
    let code = Vec::from_iter(sources.into_iter().flatten().map(|(_, text)| text));
    let mentions = |text: &str| code.iter().any(|source| source.contains(text));
    if EMBEDS.into_iter().any(mentions) {
        return Ok(());
    }

    let mut needed = Vec::new();
    if mentions(".sql\"") || mentions(".sql'") || mentions("\"migrations") {
        needed.extend(project.files.glob("/migrations/*.sql"));
    }
    if mentions("alembic.ini") {
        needed.extend(project.files.glob("/alembic.ini"));
        needed.extend(project.files.glob("/*/versions/*.py"));
    }

    let Some(missing) = needed.iter().find(|file| !has_copy(shell, project, file)) else {
        return Ok(());
    };
    if shell
        .vars
        .keys()
        .any(|name| name.contains("MIGRATION") || name.contains("SQL"))
    {
        return unsupported("moving the migrations with a variable", "");
    }
    refused(format!(
        "your code reads {} at startup, but the container has no such file in that place that user {} \
         can read",
        &missing[1..],
        shell.user.uid
    ))
}

/// Returns whether the file is readable in a place where the program may look for it: relative to the
/// working directory, to a binary or to the project's Python code.
fn has_copy(shell: &Shell, project: &Project, file: &str) -> bool {
    let is_there = |root: &str| shell.readable_text(&format!("{root}{file}")).is_some();

    is_there(&shell.dir)
        || shell.files.0.iter().any(|(path, other)| {
            if let Content::Program(_) = other.content {
                return is_there(&path::parent(path));
            }
            let mut modules = project.sources(".py");
            modules.any(|(module, _)| path.strip_suffix(module).is_some_and(is_there))
        })
}
