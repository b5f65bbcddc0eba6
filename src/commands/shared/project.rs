//! Validates the arguments that name a project or one of its languages.

use backlings_base::exit::UsageError;
use backlings_course::project::Project;
use backlings_course::{Course, Exercise, Language};

/// Finds a project and its numbered stages by the project's name.
pub(crate) fn named<'c>(
    course: &'c Course,
    name: &str,
) -> Result<(&'c Project, Vec<&'c Exercise>), UsageError> {
    let stages = course.stages(name);
    match stages.first().and_then(|stage| course.project_of(stage)) {
        Some(project) => Ok((project, stages)),
        None => Err(UsageError(format!(
            "unknown project \"{name}\"; `backlings list kind=stage` lists the stages of all projects"
        ))),
    }
}

/// Returns the project of an exercise that `option` was used with.
pub(crate) fn required_for<'c>(
    course: &'c Course,
    exercise: &Exercise,
    option: &str,
) -> Result<&'c Project, UsageError> {
    course.project_of(exercise).ok_or_else(|| {
        UsageError(format!(
            "`{option}` only applies to the stages of a project, and {} is not one",
            exercise.name
        ))
    })
}

/// Finds the language that the user named among those of a project.
pub(crate) fn language(project: &Project, name: &str) -> Result<Language, UsageError> {
    Language::find(name, &project.languages).ok_or_else(|| {
        let known = Vec::from_iter(project.languages.iter().map(|it| it.name()));
        UsageError(format!(
            "{} has no starter in \"{name}\"; choose one of: {}",
            project.name,
            known.join(", ")
        ))
    })
}
