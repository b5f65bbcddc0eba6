//! Decides which of the course's files belong in a workspace.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind::{NotADirectory, NotFound};
use std::path::PathBuf;

use backlings_base::fs_util::create_parent;
use backlings_base::logging::LogError;
use backlings_course::python::HELPER_PARTS;
use backlings_course::{Exercise, Language};
use backlings_progress::{Languages, write_atomically};
use serde::{Deserialize, Serialize};

use crate::Workspace;

/// How much of the course a workspace contains. This is chosen when the workspace is created.
#[derive(Clone, PartialEq)]
pub(crate) enum Layout {
    /// Every exercise and the cargo packages, whatever the learner's languages are.
    Full,
    /// Only the learner's languages, and the versions that they have asked for.
    Minimal(InstalledLanguages),
}

/// The languages of a minimal workspace. None is ever removed.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct InstalledLanguages {
    /// The languages that the learner has accepted at some point.
    accepted: BTreeSet<Language>,
    /// The languages that the workspace is configured for, even if only one exercise uses them.
    pub(crate) configured: BTreeSet<Language>,
}

impl InstalledLanguages {
    /// Adds the learner's languages.
    pub(crate) fn with(mut self, languages: &Languages) -> Self {
        self.accepted.extend(languages.accepted());
        self.configured.extend(&self.accepted);
        self.configured.extend(languages.project());
        self
    }
}

impl Layout {
    /// Returns whether a selected version in this language is installed without being asked for.
    pub(crate) fn includes(&self, language: Language) -> bool {
        match self {
            Self::Full => true,
            Self::Minimal(it) => language == Language::Any || it.accepted.contains(&language),
        }
    }

    /// Returns whether a version is installed even if it has never been selected.
    pub(super) fn always_has(&self, version: &Exercise) -> bool {
        *self == Self::Full && version.subdirectory().is_none()
    }

    /// Returns whether the workspace has the settings and shared files for a language.
    pub(crate) fn is_configured_for(&self, language: Language) -> bool {
        match self {
            Self::Full => true,
            Self::Minimal(it) => it.configured.contains(&language),
        }
    }

    pub(crate) fn has_cargo(&self) -> bool {
        self.is_configured_for(Language::Rust)
    }

    /// Returns whether an exercise's directory can do without a file, given that the judge reads its
    /// own copy. That applies to test code in a language that the learner doesn't use, such as the
    /// `tests.rs` of a SQL exercise, and to the modules that only the shared Python kit imports.
    pub(super) fn omits(&self, version: &Exercise, name: &str) -> bool {
        let is_helper_part = version.is_from_python_kit(name) && HELPER_PARTS.contains(&name);
        if version.hides(name) || (is_helper_part && *self != Self::Full) {
            return true;
        }
        let tests = version.runner().language();
        tests != version.language()
            && !self.includes(tests)
            && Language::of_file(name) == Some(tests)
            && !version.files.iter().any(|own| own == name)
    }
}

pub(crate) fn layout(workspace: &Workspace) -> Layout {
    match fs::read(layout_path(workspace)) {
        // If the file is corrupted or unreadable, the next command adds the learner's languages again.
        Ok(bytes) => Layout::Minimal(
            toml::from_slice(&bytes)
                .log_error("parsing the layout")
                .unwrap_or_default(),
        ),
        Err(error) if matches!(error.kind(), NotFound | NotADirectory) => Layout::Full,
        Err(_) => Layout::Minimal(InstalledLanguages::default()),
    }
}

/// Marks the workspace as a minimal one with these languages.
pub(crate) fn save_layout(
    workspace: &Workspace,
    languages: &InstalledLanguages,
) -> anyhow::Result<()> {
    let path = layout_path(workspace);
    let text = toml::to_string(languages)?;

    create_parent(&path)?;
    Ok(write_atomically(&path, text.as_bytes())?)
}

fn layout_path(workspace: &Workspace) -> PathBuf {
    workspace.base_dir("minimal.toml")
}

/// Returns whether a provided file only imports the module from the [shared kit](python_kit).
pub(crate) fn is_forwarder(workspace: &Workspace, version: &Exercise, name: &str) -> bool {
    version.is_from_python_kit(name) && layout_path(workspace).exists()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_minimal_workspace_stays_minimal_if_its_layout_is_unreadable() {
        let dir = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(dir.path());
        assert!(layout(&workspace) == Layout::Full);
        fs::create_dir_all(layout_path(&workspace)).unwrap();
        assert!(layout(&workspace) != Layout::Full);
    }
}
