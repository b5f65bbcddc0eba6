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

/// The name of the file, among the base copies, that stores the [`Layout`].
pub const LAYOUT_FILE: &str = "minimal.toml";

/// What a workspace installs. No language is ever removed.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Layout {
    /// The languages that the learner has accepted at some point.
    accepted: BTreeSet<Language>,
    /// The languages that the workspace is configured for, even if only one exercise uses them.
    configured: BTreeSet<Language>,
    /// Whether an exercise is left out until it is [required](super::required) or opened, even in
    /// those languages.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    on_demand: bool,
}

impl Layout {
    pub(crate) fn new(languages: &Languages, on_demand: bool) -> Self {
        let empty = Self {
            on_demand,
            ..Self::default()
        };
        empty.with(languages)
    }

    /// Returns the layout of a workspace that doesn't store one.
    fn with_every_language() -> Self {
        Self {
            accepted: Language::KNOWN.into(),
            configured: Language::KNOWN.into(),
            on_demand: false,
        }
    }

    /// A corrupted or merged file accepts no languages, so the next command adds the learner's again.
    fn parse(text: &str) -> Self {
        if let Some(layout) = toml::from_str(text).log_error("parsing the layout") {
            return layout;
        }

        // Git repeats a key if two computers have added different languages.
        let mut merged = Self::default();
        for side in toml_sides(text).into_iter().flatten() {
            let side: Self = toml::from_str(&side).unwrap_or_default();
            merged.configured.extend(side.configured);
            merged.on_demand |= side.on_demand;
        }
        merged
    }

    /// Adds the learner's languages.
    pub(crate) fn with(mut self, languages: &Languages) -> Self {
        self.accepted.extend(languages.accepted());
        self.configured.extend(&self.accepted);
        self.configured.extend(languages.project());
        self
    }

    pub(crate) fn is_on_demand(&self) -> bool {
        self.on_demand
    }

    /// Returns whether the workspace's exercises get their selected version in this language without
    /// being asked for it.
    pub(crate) fn includes(&self, language: Language) -> bool {
        language == Language::Any || self.accepted.contains(&language)
    }

    /// Returns whether the workspace has the settings and shared files for a language.
    pub(crate) fn is_configured_for(&self, language: Language) -> bool {
        self.configured.contains(&language)
    }

    pub(crate) fn has_cargo(&self) -> bool {
        self.is_configured_for(Language::Rust)
    }

    /// Returns whether an exercise's directory can do without a file, given that the judge reads its
    /// own copy. That applies to test code in a language that the learner doesn't use, such as the
    /// `tests.rs` of a SQL exercise, and to the modules that only the shared Python kit imports.
    pub(super) fn omits(&self, version: &Exercise, name: &str) -> bool {
        let is_helper_part = version.is_from_python_kit(name) && HELPER_PARTS.contains(&name);
        if version.hides(name) || is_helper_part {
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
        Ok(bytes) => Layout::parse(&decode_lossy(&bytes)),
        Err(error) if matches!(error.kind(), NotFound | NotADirectory) => {
            Layout::with_every_language()
        }
        Err(_) => Layout::default(),
    }
}

/// Returns whether a workspace whose [`LAYOUT_FILE`] has this text installs its exercises on demand.
pub fn installs_on_demand(text: &str) -> bool {
    Layout::parse(text).on_demand
}

/// Returns whether the workspace installs its exercises on demand.
pub fn is_on_demand(workspace: &Workspace) -> bool {
    layout(workspace).is_on_demand()
}

pub(crate) fn save_layout(workspace: &Workspace, layout: &Layout) -> anyhow::Result<()> {
    let path = layout_path(workspace);
    let text = toml::to_string(layout)?;

    create_parent(&path)?;
    Ok(write_atomically(&path, text.as_bytes())?)
}

/// Adds the languages of these versions to those that the workspace is configured for.
pub(crate) fn configure_for(workspace: &Workspace, versions: &[&Exercise]) -> anyhow::Result<()> {
    let mut layout = layout(workspace);
    let written = versions.iter().filter_map(|it| it.needs().writes);
    layout.configured.extend(written);
    save_layout(workspace, &layout)
}

fn layout_path(workspace: &Workspace) -> PathBuf {
    workspace.base_dir(LAYOUT_FILE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_layout_has_every_language() {
        let dir = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(dir.path());
        assert!(layout(&workspace).includes(Language::Go));
        fs::create_dir_all(layout_path(&workspace)).unwrap();
        assert!(!layout(&workspace).includes(Language::Go));
    }

    #[test]
    fn a_merge_keeps_the_settings_of_both_computers() {
        let ours = "accepted = [\"rust\"]\nconfigured = [\"rust\"]\n";
        assert!(!Layout::parse(ours).on_demand);

        let merged = Layout::parse(&format!("{ours}configured = [\"go\"]\non_demand = true\n"));
        assert!(merged.on_demand);
        assert_eq!(merged.configured, [Language::Rust, Language::Go].into());
    }
}
