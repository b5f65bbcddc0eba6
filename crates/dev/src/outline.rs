//! Describes each exercise for scripts that choose what to check, such as those in `tools/ci`.

use std::collections::BTreeMap;

use backlings_course::{Course, Exercise, Language};
use serde::Serialize;

/// What it takes to check one exercise.
#[derive(Debug, Serialize)]
pub struct Outline {
    name: String,
    directory: String,
    section: Option<String>,
    kind: &'static str,
    /// The languages of its versions, or of a stage's references. The first one is the default.
    languages: Vec<Language>,
    /// The dependency group of each language whose tests are written in Rust.
    groups: BTreeMap<Language, String>,
    project: Option<String>,
    is_side_stage: bool,
    needs_server: bool,
}

impl Outline {
    pub(crate) fn of(course: &Course, exercise: &Exercise) -> Self {
        let languages = languages(course, exercise);

        let mut groups = BTreeMap::new();
        for &language in &languages {
            let version = exercise.versions().find(|it| it.language() == language);
            let version = version.unwrap_or(exercise);
            if version.runner().uses_cargo() {
                groups.insert(language, course.group(version).name.clone());
            }
        }

        Self {
            name: exercise.name.clone(),
            directory: exercise.shared_dir(),
            section: course.section_of(exercise).map(|it| it.id.clone()),
            kind: exercise.kind.name(),
            languages,
            groups,
            project: exercise.project().map(String::from),
            is_side_stage: exercise.is_side_stage(),
            needs_server: !exercise.needs().servers.is_empty(),
        }
    }
}

fn languages(course: &Course, exercise: &Exercise) -> Vec<Language> {
    let Some(project) = course.project_of(exercise) else {
        return exercise.versions().map(Exercise::language).collect();
    };

    let default = project.default_language();
    let has_solution = |language: &Language| {
        exercise.has_version(*language) || course.has_reference(exercise, *language)
    };
    let others = project.languages.iter().copied().filter(has_solution);
    let others = others.filter(|language| *language != default);
    std::iter::once(default).chain(others).collect()
}
