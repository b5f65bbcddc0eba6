//! Detects what a learner's project is built with, which decides the hints that they see.

use super::config::ProjectConfig;
use crate::languages::stack::Stack;
use crate::{File, Language};

impl Stack {
    /// Detects the stack from a project's files.
    pub fn of_project(files: &[File]) -> Self {
        let language = ProjectConfig::among(files).ok().and_then(|it| it.language);
        match language {
            Some(Language::Python) | None if files.iter().any(uses_fastapi) => Self::FastApi,
            Some(language) => Self::Language(language),
            None => Self::Unknown,
        }
    }
}

/// A dependency counts too, because a learner may need the first hint before they have any code.
fn uses_fastapi(file: &File) -> bool {
    let prefixes: &[&str] = match file.name.as_str() {
        "requirements.txt" | "pyproject.toml" => &["fastapi", "\"fastapi"],
        name if name.ends_with(".py") => &["from fastapi", "import fastapi"],
        _ => return false,
    };

    let text = file.text().to_lowercase();
    text.lines()
        .any(|line| prefixes.iter().any(|it| line.trim_start().starts_with(it)))
}
