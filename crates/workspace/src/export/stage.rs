//! Exports the project of a stage, which already works without backlings.

use std::path::Path;

use backlings_base::text::first_few;
use backlings_course::Exercise;
use backlings_judge::{ProjectTree, Sources, list_project};

use crate::Workspace;

impl Workspace {
    /// Copies a stage's project into `dir`, and returns sentences about what the copy lacks.
    pub fn export_stage(
        &self,
        stage: &Exercise,
        sources: Sources,
        dir: &Path,
    ) -> anyhow::Result<Vec<String>> {
        let listing = list_project(&self.project_dir(stage))?;
        let tree = ProjectTree::new(sources.files, listing.attributes);
        tree.write(dir)
            .map_err(|error| super::cannot_create(dir, &error))?;
        let copy = dir.canonicalize()?;
        let is_inside = |name: &str| {
            copy.join(name)
                .canonicalize()
                .is_ok_and(|it| it.starts_with(&copy))
        };
        let links = tree.attributes.links.into_keys();
        let lacking = [
            ("Left out because of .gitignore", listing.ignored),
            ("Left out because of their size", listing.too_large),
            (
                "Links whose targets aren't in the copy",
                links.filter(|name| !is_inside(name)).collect(),
            ),
        ];
        let lacking = lacking.into_iter().filter(|(_, names)| !names.is_empty());
        let notes = lacking.map(|(what, mut names)| {
            names.sort();
            format!("{what}: {}", first_few(&names))
        });
        Ok(notes.collect())
    }
}
