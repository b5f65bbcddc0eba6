//! The keys of `progress.toml` for the project that comes before the roadmap.

use serde::Serializer;

use crate::model::FirstProject;

#[derive(Default)]
pub(crate) struct ProjectKeys {
    /// The value of `project_first`. Releases up to 0.11 only know this key, so it takes precedence.
    pub(crate) is_main_first: bool,
    /// The value of `other_project_first`.
    pub(crate) other: Option<String>,
}

impl ProjectKeys {
    pub(crate) fn first_project(&self) -> Option<FirstProject> {
        if self.is_main_first {
            return Some(FirstProject::Main);
        }
        self.other.clone().map(FirstProject::Named)
    }
}

/// Any project but the main one has its own key, because earlier releases take `project_first` to
/// mean the main one.
pub(crate) fn serialize<S: Serializer>(
    project: &Option<FirstProject>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match project {
        None => serializer.serialize_none(),
        Some(FirstProject::Main) => serializer.collect_map([("project_first", true)]),
        Some(FirstProject::Named(name)) => serializer.collect_map([("other_project_first", name)]),
    }
}
