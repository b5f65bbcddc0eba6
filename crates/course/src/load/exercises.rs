//! Loads a course's exercises.

use std::collections::HashMap;

use super::spec::{Spec, version};
use crate::exercise::parts::practical;
use crate::manifest::Manifest;
use crate::project::ticket;
use crate::{BrokenExercise, Bundle, CourseError, Exercise, ExerciseKind, Language, python};

/// Loads every exercise in the manifest. An error in one doesn't affect the others.
pub(crate) fn read_each(
    bundle: &Bundle,
    manifest: &Manifest,
) -> Vec<Result<Exercise, BrokenExercise>> {
    let mut entries = Vec::new();
    for (topic_index, topic) in manifest.topics.iter().enumerate() {
        for name in &topic.exercises {
            entries.push((topic_index, name.as_str()));
        }
    }

    let python_kit = python::Kit::of(bundle);
    in_parallel(&entries, |&(topic_index, name)| {
        read(bundle, manifest, &python_kit, topic_index, name).map_err(|error| BrokenExercise {
            name: name.to_string(),
            topic_index,
            error,
        })
    })
}

/// Maps `items` on several threads. Loading a course mostly consists of opening and parsing many
/// small files, which parallelizes well.
fn in_parallel<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    const MIN_ITEMS_PER_THREAD: usize = 64;
    const MAX_THREADS: usize = 8;

    let cores = backlings_base::supervise::cores().min(MAX_THREADS);
    let chunk_size = items.len().div_ceil(cores).max(MIN_ITEMS_PER_THREAD);
    let (first_chunk, later_items) = items.split_at(chunk_size.min(items.len()));

    std::thread::scope(|scope| {
        let workers: Vec<_> = later_items
            .chunks(chunk_size)
            .map(|chunk| scope.spawn(|| chunk.iter().map(&work).collect::<Vec<_>>()))
            .collect();

        // This thread takes the first chunk, so a small course starts no threads.
        let mut results: Vec<R> = first_chunk.iter().map(&work).collect();
        for worker in workers {
            match worker.join() {
                Ok(chunk_results) => results.extend(chunk_results),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        }
        results
    })
}

/// Loads an exercise with all of its versions.
fn read(
    bundle: &Bundle,
    manifest: &Manifest,
    python_kit: &python::Kit,
    topic_index: usize,
    name: &str,
) -> Result<Exercise, CourseError> {
    let dir = format!("exercises/{}/{name}", manifest.topics[topic_index].dir());
    let path = format!("{dir}/exercise.toml");
    let spec: Spec = bundle.toml(&path)?;
    let exercise = spec
        .clone()
        .into_exercise(bundle, manifest, topic_index, name, &dir)
        .map_err(|what| bundle.wrong(&path, what))?;

    let mut versions = match &exercise.kind {
        ExerciseKind::Code(_) | ExerciseKind::Files | ExerciseKind::Incident(_) => {
            versions(bundle, manifest, python_kit, &spec, exercise)?
        }
        ExerciseKind::Ticket(ticket) => ticket::versions(bundle, &exercise, ticket),
        ExerciseKind::Stage(_) => vec![exercise],
    };

    for version in &mut versions {
        if version.is_practical() && version.parts.is_empty() {
            version.parts = practical::parts(bundle, version)?;
        }
    }
    Ok(Exercise::from_versions(versions))
}

/// Returns `base`, which is what `exercise.toml` describes, and the versions in its subdirectories.
/// `base` is left out if another version exists and its own files don't.
fn versions(
    bundle: &Bundle,
    manifest: &Manifest,
    python_kit: &python::Kit,
    spec: &Spec,
    base: Exercise,
) -> Result<Vec<Exercise>, CourseError> {
    let mut versions = Vec::new();
    for language in Language::for_versions().filter(|language| *language != base.language) {
        let version = version::read(bundle, manifest, python_kit, spec, &base, language)?;
        versions.extend(version);
    }

    let has_file = |name: &str| bundle.contains(&format!("{}/{name}", base.dir()));
    let base_has_files =
        || has_file(base.main_file()) || (base.kind.has_own_root() && has_file(&base.tests_file()));
    if versions.is_empty() || base_has_files() {
        versions.insert(0, base);
    }
    Ok(versions)
}

/// Builds an index of the exercises by name and by alias.
pub(crate) fn index(
    manifest: &Manifest,
    exercises: &[Exercise],
) -> Result<HashMap<String, usize>, CourseError> {
    let mut by_name = HashMap::new();
    let duplicate = |name: &str| CourseError::Content {
        place: manifest.place.clone(),
        what: format!(
            "the exercise name \"{name}\" is used twice (names and aliases must be unique)"
        ),
    };
    for (index, exercise) in exercises.iter().enumerate() {
        for name in [&exercise.name].into_iter().chain(&exercise.aliases) {
            if by_name.insert(name.clone(), index).is_some() {
                return Err(duplicate(name));
            }
        }
    }
    Ok(by_name)
}
