//! Locates a project's part of the judge's cache.

use std::path::PathBuf;

use backlings_course::project::PROJECTS;
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Exercise, Language, is_name};

use super::exercise::ProjectExercise;
use crate::Judge;

/// Returns the project's part of the cache. All workers share it, because each copy would need
/// its own build of the dependencies.
pub fn project_cache(judge: &Judge, stage: &Exercise) -> PathBuf {
    judge.groups.cache.join(stage.code_dir())
}

/// Returns the directory in which a project's commands run. The learner's project is built in place,
/// and any other code in a checkout in the cache.
pub fn project_dir(judge: &Judge, stage: &ProjectExercise<'_>, config: &ProjectConfig) -> PathBuf {
    if judge.stage_starts.is_some() {
        return judge.dir.join(stage.code_dir());
    }

    let language = config
        .language
        .map(Language::name)
        .filter(|name| is_name(name));
    checkouts(judge, stage).join(language.unwrap_or("other"))
}

/// A course's tickets are built in the same directories as its stages.
pub(super) fn checkouts(judge: &Judge, stage: &ProjectExercise<'_>) -> PathBuf {
    let projects = judge.groups.cache.join(PROJECTS);
    projects.join(&stage.tests.project).join("build")
}
