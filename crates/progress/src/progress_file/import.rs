//! Finds the changes that only a progress file has. An earlier release or the learner may have edited
//! the file, or part of the history may be lost.

use crate::history::graph::Graph;
use crate::model::Progress;
use crate::model::change::{Change, Key, diff};
use crate::model::merge::Side;

use super::format::Stored;

/// The readable contents of a progress file that may differ from the history.
pub(crate) struct Import {
    /// The file's progress. If Git has merged the file, there is one for each side, starting with ours.
    versions: Vec<Progress>,
    /// The progress that the file had before it was edited, as far as that is known.
    bases: Vec<Progress>,
    trust: Trust,
}

/// Which of the file's fields can be believed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trust {
    Everything,
    /// Git has merged the file. Lines of results may have ended up in another table, but an earlier
    /// release may have stored choices that are nowhere else.
    Choices,
    /// Git has merged the file, and both sides have logged their choices.
    OnlyPasses,
}

impl Import {
    /// Prepares to import a valid file.
    pub(crate) fn valid(file: &Stored, graph: &Graph) -> Self {
        // An unedited file can only have more than the history, and only if lines were lost.
        let base = if file.is_edited() {
            base_of(file, graph)
        } else {
            None
        };

        Self {
            versions: vec![file.progress.clone()],
            bases: base.into_iter().collect(),
            trust: Trust::Everything,
        }
    }

    /// Prepares to import what was salvaged from damaged files, the most recent one first.
    pub(crate) fn salvaged(versions: Vec<Progress>) -> Self {
        Self {
            versions,
            bases: Vec::new(),
            trust: Trust::Everything,
        }
    }

    /// Prepares to import the sides of a file that Git has merged.
    pub(crate) fn merged(sides: &[Stored], is_logged: bool, graph: &Graph) -> Self {
        let trust = if is_logged {
            Trust::OnlyPasses
        } else {
            Trust::Choices
        };

        // A pass's lines may have ended up under another exercise's header, but its time identifies it.
        let logged_pass_times = graph.pass_times();
        let mut versions: Vec<Progress> = sides.iter().map(|side| side.progress.clone()).collect();
        for version in &mut versions {
            version
                .done
                .retain(|_, pass| !logged_pass_times.contains(&pass.at));
        }

        Self {
            versions,
            bases: sides
                .iter()
                .filter_map(|side| base_of(side, graph))
                .collect(),
            trust,
        }
    }

    /// Adds the file's own changes to the history's `progress`. Where both have a choice that the other
    /// doesn't know about, `later` says which one counts: ours is the history's.
    pub(crate) fn apply(&self, progress: &mut Progress, graph: &Graph, later: Side) {
        let recorded = progress.clone();
        for version in self.versions.iter().rev() {
            for change in diff(&recorded, version) {
                if !self.trusts(change.key) {
                    continue;
                }

                if self.has_base_for(&change) {
                    self.apply_edit(progress, &change, later);
                } else if !change.to.is_null() && !graph.has_had(&change) {
                    progress.resolve(&change, later);
                }
            }
        }
    }

    /// Returns the unknown keys. They are preserved, but never logged.
    pub(crate) fn unknown_keys(&self) -> toml::Table {
        let versions = self.versions.iter().rev();
        versions.flat_map(|it| it.other.clone()).collect()
    }

    fn trusts(&self, key: Key) -> bool {
        if key == Key::Done {
            return true;
        }

        match self.trust {
            Trust::Everything => true,
            Trust::Choices => !key.is_result(),
            Trust::OnlyPasses => false,
        }
    }

    /// Returns whether comparing a value with the bases shows whether it was edited.
    fn has_base_for(&self, change: &Change) -> bool {
        let is_unambiguous = self
            .versions
            .iter()
            .all(|version| version.get(change.key, &change.name) == change.to);
        let is_intact = self.trust == Trust::Everything || !change.key.is_result();

        !self.bases.is_empty() && is_unambiguous && is_intact
    }

    fn apply_edit(&self, progress: &mut Progress, change: &Change, later: Side) {
        let before: Vec<_> = self
            .bases
            .iter()
            .map(|base| base.get(change.key, &change.name))
            .collect();

        if before.contains(&change.to) {
            // It is the history that has changed.
        } else if before.contains(&change.from) {
            progress.set(change.key, &change.name, &change.to);
        } else {
            progress.resolve(change, later);
        }
    }
}

/// Returns the progress that backlings last wrote to the file.
fn base_of(file: &Stored, graph: &Graph) -> Option<Progress> {
    graph.progress_at(file.history_head.as_deref()?)
}
