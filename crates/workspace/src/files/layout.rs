//! Decides which of the course's files belong in a workspace.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind::{NotADirectory, NotFound};
use std::path::PathBuf;

use backlings_base::encoding::decode_lossy;
use backlings_base::fs_util::create_parent;
use backlings_base::logging::LogError;
use backlings_course::python::HELPER_PARTS;
use backlings_course::{Exercise, Language};
use backlings_progress::{Languages, toml_sides, write_atomically};
use serde::{Deserialize, Serialize};

use crate::Workspace;

/// The name of the file, among the base copies, that makes a workspace a minimal one.
pub const LAYOUT_FILE: &str = "minimal.toml";

/// How much of the course a workspace contains. This is chosen when the workspace is created.
#[derive(Clone, PartialEq)]
pub(crate) enum Layout {
    /// Every exercise and the cargo packages, whatever the learner's languages are.
    Full,
    /// Only the learner's languages, and the versions that they have asked for.
    Minimal(MinimalLayout),
}

/// What a minimal workspace installs. No language is ever removed.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct MinimalLayout {
    /// The languages that the learner has accepted at some point.
    accepted: BTreeSet<Language>,
    /// The languages that the workspace is configured for, even if only one exercise uses them.
    pub(crate) configured: BTreeSet<Language>,
    /// Whether an exercise is left out until it is [required](super::required) or opened, even in
    /// those languages.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    on_demand: bool,
}

impl MinimalLayout {
    pub(crate) fn on_demand() -> Self {
        Self {
            on_demand: true,
            ..Self::default()
        }
    }

    /// A corrupted file has no languages, so the next command adds the learner's again.
    fn parse(text: &str) -> Self {
        if let Some(layout) = toml::from_str(text).log_error("parsing the layout") {
            return layout;
        }

        // Git repeats a key if two computers have added different languages.
        let our_side = toml_sides(text).and_then(|[ours, _]| toml::from_str::<Self>(&ours).ok());
        Self {
            on_demand: our_side.is_some_and(|it| it.on_demand),
            ..Self::default()
        }
    }

    /// Adds the learner's languages.
    pub(crate) fn with(mut self, languages: &Languages) -> Self {
        self.accepted.extend(languages.accepted());
        self.configured.extend(&self.accepted);
        self.configured.extend(languages.project());
        self
    }
}

impl Layout {
    pub(crate) fn is_on_demand(&self) -> bool {
        matches!(self, Self::Minimal(it) if it.on_demand)
    }

    /// Returns whether the workspace's exercises get their selected version in this language without
    /// being asked for it.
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
        Ok(bytes) => Layout::Minimal(MinimalLayout::parse(&decode_lossy(&bytes))),
        Err(error) if matches!(error.kind(), NotFound | NotADirectory) => Layout::Full,
        Err(_) => Layout::Minimal(MinimalLayout::default()),
    }
}

/// Returns whether a workspace whose [`LAYOUT_FILE`] has this text installs its exercises on demand.
pub fn installs_on_demand(text: &str) -> bool {
    MinimalLayout::parse(text).on_demand
}

/// Returns whether the workspace installs its exercises on demand.
pub fn is_on_demand(workspace: &Workspace) -> bool {
    layout(workspace).is_on_demand()
}

/// Marks the workspace as a minimal one.
pub(crate) fn save_layout(workspace: &Workspace, layout: &MinimalLayout) -> anyhow::Result<()> {
    let path = layout_path(workspace);
    let text = toml::to_string(layout)?;

    create_parent(&path)?;
    Ok(write_atomically(&path, text.as_bytes())?)
}

fn layout_path(workspace: &Workspace) -> PathBuf {
    workspace.base_dir(LAYOUT_FILE)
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

    #[test]
    fn installing_on_demand_is_optional_and_survives_a_merge() {
        let released = "accepted = [\"rust\"]\nconfigured = [\"rust\"]\n";
        let layout = MinimalLayout::parse(released);
        assert!(!layout.on_demand);
        assert_eq!(toml::to_string(&layout).unwrap(), released);

        let merged = format!("{released}configured = [\"go\"]\non_demand = true\n");
        assert!(MinimalLayout::parse(&merged) == MinimalLayout::on_demand());
    }
}
