//! Installs the files that scripts for earlier releases expect.

use crate::{Context, setup};

/// Installs the versions that the learner's languages selected up to release 0.13, because scripts
/// for those releases write their answers there.
pub fn install_former_versions(context: &Context) -> anyhow::Result<()> {
    let course = &context.course;
    let workspace = &context.workspace;
    let accepted_languages = context.store.progress().languages.accepted();

    let mut versions = Vec::new();
    for exercise in course.exercises() {
        if exercise.since_revision == 0 || !workspace.dir(exercise).is_dir() {
            continue;
        }

        let former_version = accepted_languages
            .iter()
            .filter_map(|language| exercise.in_language(*language))
            .find(|version| version.since_revision == 0);
        versions.extend(former_version);
    }

    log::debug!(
        "migration from 0.13: {} former versions are needed",
        versions.len()
    );
    setup::install(workspace, course, &Vec::from_iter(&versions))
}
