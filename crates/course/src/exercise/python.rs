//! Loads an exercise's Python version.

use serde::Deserialize;

use super::spec::{hint_steps_error, limits_error};
use super::{Exercise, ExerciseKind, ExerciseLimits, Parts, Runner};
use crate::{Bundle, Complexity, CourseError, names};

/// The subdirectory of an exercise, and of its solution, that holds the Python version.
pub const DIR: &str = "python";
/// The name of the test helper. An exercise gets a copy if its tests import it.
pub const HELPER: &str = "practice.py";
/// The name of the module with the usual imports. An exercise gets a copy along with the helper, or
/// if its stub imports it.
pub const PRELUDE: &str = "prelude.py";
/// The name of the module that runs threads in a chosen order. An exercise gets a copy if its tests
/// import it.
const SCHEDULER: &str = "thread_scheduler.py";
/// The files of the Python kit.
pub const MODULES: [&str; 3] = [HELPER, PRELUDE, SCHEDULER];
/// The course directory that contains those three modules.
pub const KIT: &str = "kit/python";

/// Returns whether a course file belongs to the Python kit, which cargo has no use for.
pub fn is_in_kit(path: &str) -> bool {
    let name = path
        .strip_prefix(KIT)
        .and_then(|rest| rest.strip_prefix('/'));
    name.is_some_and(|name| is_from_kit(name) || name == "ruff.toml")
}

fn is_from_kit(name: &str) -> bool {
    MODULES.contains(&name)
}

impl Exercise {
    /// Returns whether a provided file is a copy from [`KIT`], rather than the exercise's own.
    pub fn is_from_python_kit(&self, name: &str) -> bool {
        self.runner() == Runner::Python && is_from_kit(name)
    }
}

/// The contents of `python/exercise.toml`. Everything else is shared with the Rust version.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    title: Option<String>,
    #[serde(default)]
    given: Vec<String>,
    #[serde(default)]
    hints: Vec<String>,
    #[serde(default)]
    hint_steps: Vec<Vec<u32>>,
    part: Option<Parts>,
    #[serde(default)]
    limits: ExerciseLimits,
    complexity: Option<Complexity>,
}

/// Returns the Python version of `exercise`, if it has one.
pub(super) fn version(
    bundle: &Bundle,
    exercise: &Exercise,
) -> Result<Option<Exercise>, CourseError> {
    let dir = exercise.dir();
    let path = format!("{dir}/{DIR}/exercise.toml");
    if !bundle.contains(&path) {
        return Ok(None);
    }
    let spec: Spec = bundle.toml(&path)?;
    if let Some(what) = limits_error(exercise.minutes, spec.limits)
        .or_else(|| hint_steps_error(&spec.hints, &spec.hint_steps))
        .or_else(|| given_error(&exercise.name, &spec.given))
    {
        return Err(bundle.wrong(&path, what));
    }
    let mut python = Exercise {
        kind: ExerciseKind::Code(Runner::Python),
        language: Runner::Python.language(),
        has_subdirectory: true,
        title: spec.title.unwrap_or_else(|| exercise.title.clone()),
        files: vec![format!("{}.py", exercise.name)],
        given: spec.given,
        data: Vec::new(),
        features: Vec::new(),
        hints: spec.hints,
        hint_steps: spec.hint_steps,
        parts: spec.part.unwrap_or_else(|| exercise.parts.clone()),
        teaches_errors: Vec::new(),
        limits: spec.limits,
        isolate: false,
        varies: false,
        equivalent_mutants: Vec::new(),
        complexity: spec.complexity.or_else(|| exercise.complexity.clone()),
        real: None,
        servers: Vec::new(),
        ..exercise.clone()
    };
    let file_imports = |file: &str, module: &str| {
        let source = bundle.text(&format!("{dir}/{DIR}/{file}"));
        source.map(|source| imports(&source, module))
    };
    let has_helper = file_imports(&python.tests_file(), HELPER)?;
    // A course with an older copy of the helper has no prelude.
    let has_prelude = bundle.contains(&format!("{KIT}/{PRELUDE}"))
        && (has_helper || file_imports(&python.files[0], PRELUDE).unwrap_or_default());
    if has_helper {
        python.given.push(HELPER.into());
    }
    if has_prelude {
        python.given.push(PRELUDE.into());
    }
    if file_imports(&python.tests_file(), SCHEDULER)? {
        python.given.push(SCHEDULER.into());
    }
    Ok(Some(python))
}

fn given_error(exercise: &str, given: &[String]) -> Option<String> {
    let is_taken = |name: &str| {
        is_from_kit(name)
            || name == "exercise.toml"
            || name == format!("{exercise}.py")
            || name == Runner::Python.tests_file(exercise)
    };
    let name = (given.iter()).find(|name| !names::is_file_name(name) || is_taken(name))?;
    Some(format!(
        "\"{name}\" is not allowed in `given`: list the additional files that are next to the stub"
    ))
}

/// Returns the names of the test methods in a test file, without `test_`, for display only.
pub(crate) fn apparent_tests(source: &str) -> Vec<String> {
    let names = source.lines().filter_map(|line| {
        let line = line.trim_start().trim_start_matches("async ");
        let (name, _) = line.strip_prefix("def test")?.split_once("(self")?;
        Some(
            name.strip_prefix('_')
                .map_or(format!("test{name}"), String::from),
        )
    });
    names.collect()
}

fn imports(source: &str, file: &str) -> bool {
    let module = file.trim_end_matches(".py");
    let imports = [format!("from {module} import "), format!("import {module}")];
    let mut lines = source.lines();
    lines.any(|line| imports.iter().any(|import| line.starts_with(import)))
}
