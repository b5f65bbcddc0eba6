//! Loads the version of an exercise in a language's subdirectory, whose `exercise.toml` overrides
//! some of the exercise's keys.
//!
//! A *code version* is a coding exercise in Python or Go, with its own tests. A *files version*
//! consists of files for Rust tests to inspect, such as the Dockerfile of a Go service, or a lab in
//! SQL. It can share its tests and provided files with the exercise, so it inherits more keys.

use serde::Deserialize;

use super::{KindKey, Spec};
use crate::manifest::Manifest;
use crate::{
    Bundle, Complexity, CourseError, Exercise, ExerciseKind, ExerciseLimits, Hint, Language, Parts,
    RealCheck, Runner, python, steps,
};

/// The contents of `LANGUAGE/exercise.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Overrides {
    title: Option<String>,
    minutes: Option<u32>,
    given: Option<Vec<String>>,
    hints: Option<Vec<Hint>>,
    hint_steps: Option<Vec<Vec<u32>>>,
    limits: Option<ExerciseLimits>,
    varies: Option<bool>,
    part: Option<Parts>,
    former_parts: Option<Vec<Vec<usize>>>,

    // Only a code version has these.
    since_revision: Option<u32>,
    complexity: Option<Complexity>,

    // Only a files version has these.
    kind: Option<KindKey>,
    files: Option<Vec<String>>,
    data: Option<Vec<String>>,
    group: Option<String>,
    isolate: Option<bool>,
    real: Option<RealCheck>,
}

/// Returns the version of `base` in `language`, if it has one. `spec` has the keys of `base`.
pub(in crate::load) fn read(
    bundle: &Bundle,
    manifest: &Manifest,
    python_kit: &python::Kit,
    spec: &Spec,
    base: &Exercise,
    language: Language,
) -> Result<Option<Exercise>, CourseError> {
    let runner = match Runner::of(language) {
        _ if language == Language::Any || !base.kind.has_own_root() => None,
        Some(runner @ (Runner::Python | Runner::Go)) if !base.is_incident() => Some(runner),
        _ => return Ok(None),
    };
    let dir = format!("{}/{}", base.dir(), language.name());
    let path = format!("{dir}/exercise.toml");
    if !bundle.contains(&path) {
        return Ok(None);
    }

    let overrides: Overrides = bundle.toml(&path)?;
    let invalid = |what| bundle.wrong(&path, what);
    // A version that repeats the incident's `kind` is an on-call version of the same service.
    let is_on_call = base.is_incident() && overrides.kind == Some(KindKey::Incident);
    let since_revision = overrides.since_revision.unwrap_or_default();
    overrides.check_keys(runner, is_on_call).map_err(invalid)?;

    let mut version = overrides
        .apply_to(spec.inherited(runner))
        .into_exercise(bundle, manifest, base.topic_index, &base.name, &dir)
        .map_err(invalid)?;
    if is_on_call {
        version.take_service_from(base);
    }
    version.language = language;
    version.has_subdirectory = true;
    version.since_revision = since_revision;

    if let Some(runner) = runner {
        version.kind = ExerciseKind::Code(runner);
        version.files = vec![format!("{}.{}", base.name, runner.extension())];
        check_given(&version).map_err(invalid)?;
        inspect_code(bundle, python_kit, &mut version)?;
    }
    Ok(Some(version))
}

impl Spec {
    /// Returns the keys that a version starts from. A files version has no `runner`.
    fn inherited(&self, runner: Option<Runner>) -> Self {
        let mut spec = self.clone();
        spec.data.clear();
        spec.real = None;
        spec.causes.clear();
        spec.teaches_errors.clear();
        spec.equivalent_mutants.clear();

        if runner.is_none() {
            spec.kind = KindKey::Files;
            return spec;
        }

        // These describe the Rust version's stub and tests.
        spec.given.clear();
        spec.features.clear();
        spec.hints.clear();
        spec.hint_steps.clear();
        spec.limits = ExerciseLimits::default();
        spec.isolate = false;
        spec.varies = false;
        spec.server = None;
        spec
    }
}

impl Overrides {
    /// Rejects the keys that belong to the other kind of version.
    fn check_keys(&self, runner: Option<Runner>, is_on_call: bool) -> Result<(), String> {
        let is_code = runner.is_some();
        let misplaced = [
            ("since_revision", self.since_revision.is_some() && !is_code),
            ("complexity", self.complexity.is_some() && !is_code),
            ("kind", self.kind.is_some() && !is_on_call),
            ("files", self.files.is_some() && is_code),
            ("data", self.data.is_some() && is_code),
            ("group", self.group.is_some() && is_code),
            ("isolate", self.isolate.is_some() && is_code),
            ("real", self.real.is_some() && is_code),
        ];

        let Some((key, _)) = misplaced
            .into_iter()
            .find(|(_, is_misplaced)| *is_misplaced)
        else {
            return Ok(());
        };
        let kind = if is_code {
            "a coding exercise's Python or Go version"
        } else {
            "a `files` version"
        };
        Err(format!("{kind} can't have `{key}`: remove it"))
    }

    fn apply_to(self, mut spec: Spec) -> Spec {
        if self.hints.is_some() {
            spec.hint_steps.clear();
        }

        Spec {
            title: self.title.unwrap_or(spec.title),
            minutes: self.minutes.unwrap_or(spec.minutes),
            given: self.given.unwrap_or(spec.given),
            hints: self.hints.unwrap_or(spec.hints),
            hint_steps: self.hint_steps.unwrap_or(spec.hint_steps),
            limits: self.limits.unwrap_or(spec.limits),
            varies: self.varies.unwrap_or(spec.varies),
            part: self.part.unwrap_or(spec.part),
            former_parts: self.former_parts.unwrap_or(spec.former_parts),
            complexity: self.complexity.or(spec.complexity),
            files: self.files.unwrap_or(spec.files),
            data: self.data.unwrap_or(spec.data),
            group: self.group.or(spec.group),
            isolate: self.isolate.unwrap_or(spec.isolate),
            real: self.real.or(spec.real),
            ..spec
        }
    }
}

/// Rejects a provided file that has the name of a code version's stub or tests, or of a kit module.
fn check_given(version: &Exercise) -> Result<(), String> {
    let is_taken = |name: &str| {
        version.is_from_python_kit(name)
            || name == version.main_file()
            || name == version.tests_file()
    };
    match version.given.iter().find(|name| is_taken(name)) {
        Some(name) => Err(format!(
            "\"{name}\" is not allowed in `given`: list the additional files that are next to the stub"
        )),
        None => Ok(()),
    }
}

/// Adds the kit's modules that a code version imports, and decides whether it is a repair.
fn inspect_code(
    bundle: &Bundle,
    python_kit: &python::Kit,
    version: &mut Exercise,
) -> Result<(), CourseError> {
    // A repair's stub is complete code to fix, so it has no placeholder that fails the tests.
    match version.runner() {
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
    Ok(())
}
