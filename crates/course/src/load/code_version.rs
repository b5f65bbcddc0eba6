//! Loads the Python or Go version of a coding exercise.

use serde::Deserialize;

use super::spec::{hint_steps_error, limits_error};
use crate::{
    Bundle, Complexity, CourseError, Exercise, ExerciseKind, ExerciseLimits, Hint, Parts, Runner,
    hints, names, python, steps,
};

/// The contents of `LANGUAGE/exercise.toml`. Everything else is shared with the other versions.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    title: Option<String>,
    minutes: Option<u32>,
    #[serde(default)]
    varies: bool,
    #[serde(default)]
    since_revision: u32,
    #[serde(default)]
    given: Vec<String>,
    #[serde(default)]
    hints: Vec<Hint>,
    #[serde(default)]
    hint_steps: Vec<Vec<u32>>,
    part: Option<Parts>,
    former_parts: Option<Vec<Vec<usize>>>,
    #[serde(default)]
    limits: ExerciseLimits,
    complexity: Option<Complexity>,
}

/// Returns the version of `exercise` for `runner`, if it has one.
pub(super) fn version(
    bundle: &Bundle,
    python_kit: &python::Kit,
    exercise: &Exercise,
    runner: Runner,
) -> Result<Option<Exercise>, CourseError> {
    let path = format!(
        "{}/{}/exercise.toml",
        exercise.dir(),
        runner.language().name()
    );
    if !bundle.contains(&path) {
        return Ok(None);
    }

    let spec: Spec = bundle.toml(&path)?;
    let mut version = Exercise {
        kind: ExerciseKind::Code(runner),
        language: runner.language(),
        has_subdirectory: true,
        title: spec.title.unwrap_or_else(|| exercise.title.clone()),
        files: vec![format!("{}.{}", exercise.name, runner.extension())],
        given: spec.given,
        data: Vec::new(),
        features: Vec::new(),
        hints: spec.hints,
        hint_steps: spec.hint_steps,
        parts: spec.part.unwrap_or_else(|| exercise.parts.clone()),
        former_parts: spec
            .former_parts
            .unwrap_or_else(|| exercise.former_parts.clone()),
        teaches_errors: Vec::new(),
        limits: spec.limits,
        isolate: false,
        varies: spec.varies,
        since_revision: spec.since_revision,
        minutes: spec.minutes.unwrap_or(exercise.minutes),
        equivalent_mutants: Vec::new(),
        complexity: spec.complexity.or_else(|| exercise.complexity.clone()),
        real: None,
        servers: Vec::new(),
        ..exercise.clone()
    };

    if let Some(what) = first_error(&version) {
        return Err(bundle.wrong(&path, what));
    }

    // A repair's stub is complete code to fix, so it has no placeholder that fails the tests.
    match runner {
        Runner::Rust => {}
        Runner::Python => {
            let tests = bundle.text(&format!("{}/{}", version.dir(), version.tests_file()))?;
            let stub = bundle.text(&version.main_path()).unwrap_or_default();
            let modules = python_kit.needed_by(&stub, &tests).into_iter();
            version.given.extend(modules.map(String::from));
            version.is_repair =
                !stub.contains("raise NotImplementedError") && stub.contains(steps::TODO_COMMENT);
        }
        Runner::Go => {
            let stub = bundle.text(&version.main_path());
            version.is_repair = stub.is_ok_and(|stub| !stub.contains(steps::GO_STEP));
        }
    }
    Ok(Some(version))
}

/// Returns the first mistake in a version's settings.
fn first_error(version: &Exercise) -> Option<String> {
    let is_stage = false;
    limits_error(version.minutes, version.limits)
        .or_else(|| hint_steps_error(&version.hints, &version.hint_steps))
        .or_else(|| hints::error(&version.hints, version.parts.len(), is_stage))
        .or_else(|| version.divisions().error())
        .or_else(|| given_error(version))
}

fn given_error(version: &Exercise) -> Option<String> {
    let is_taken = |name: &str| {
        version.is_from_python_kit(name)
            || name == "exercise.toml"
            || name == version.main_file()
            || name == version.tests_file()
    };
    let name = (version.given.iter()).find(|name| !names::is_file_name(name) || is_taken(name))?;
    Some(format!(
        "\"{name}\" is not allowed in `given`: list the additional files that are next to the stub"
    ))
}
