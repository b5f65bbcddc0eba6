//! Loads a version that consists of files for Rust tests to inspect, such as the Dockerfile of a Go
//! service, or a lab in SQL. It can share its tests and provided files with the exercise.

use toml::Table;

use super::spec::Spec;
use crate::manifest::Manifest;
use crate::{Bundle, CourseError, Exercise, ExerciseKind, Language};

/// The keys that a version may set.
const OWN_KEYS: [&str; 13] = [
    "title",
    "minutes",
    "files",
    "given",
    "data",
    "group",
    "hints",
    "hint_steps",
    "limits",
    "isolate",
    "varies",
    "part",
    "real",
];
/// The keys that a version never takes from the exercise.
const NOT_INHERITED: [&str; 5] = [
    "data",
    "real",
    "causes",
    "teaches_errors",
    "equivalent_mutants",
];

/// Returns the version of `base` in the subdirectory for `language`, if there is one.
pub(super) fn version(
    bundle: &Bundle,
    manifest: &Manifest,
    base: &Exercise,
    language: Language,
) -> Result<Option<Exercise>, CourseError> {
    let dir = format!("{}/{}", base.dir(), language.name());
    let path = format!("{dir}/exercise.toml");
    if !bundle.contains(&path) {
        return Ok(None);
    }

    let mut overrides: Table = bundle.toml(&path)?;
    // A version that repeats the incident's `kind` is an on-call version of the same service.
    let is_on_call = base.is_incident() && overrides.get("kind") == Some(&base.kind.name().into());
    if is_on_call {
        overrides.remove("kind");
    }

    let shared_keys: Table = bundle.toml(&format!("{}/exercise.toml", base.dir()))?;
    let mut version = merge(shared_keys, overrides)
        .and_then(|spec| spec.into_exercise(bundle, manifest, base.topic_index, &base.name, &dir))
        .map_err(|what| bundle.wrong(&path, what))?;
    if is_on_call {
        version.take_service_from(base);
    }
    Ok(Some(Exercise {
        language,
        has_subdirectory: true,
        ..version
    }))
}

fn merge(mut keys: Table, own: Table) -> Result<Spec, String> {
    if let Some(key) = own.keys().find(|key| !OWN_KEYS.contains(&key.as_str())) {
        return Err(format!(
            "a version can't have `{key}`; its keys are {}",
            OWN_KEYS.join(", ")
        ));
    }
    keys.retain(|key, _| !NOT_INHERITED.contains(&key));
    if own.contains_key("hints") {
        keys.remove("hint_steps");
    }
    keys.extend(own);
    keys.insert("kind".into(), ExerciseKind::Files.name().into());
    keys.try_into()
        .map_err(|error| backlings_base::text::one_line(&error.to_string()))
}
