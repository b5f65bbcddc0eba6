//! Resolves the arguments of `dev check`: its exercises and its sampling seed.

use std::path::Path;

use backlings_base::supervise::git;
use backlings_course::{BrokenExercise, Course, Exercise, Filter, Language, no_match};

use crate::command::stdout;

/// Returns the exercises that match the filters. A broken exercise can only be matched by name.
pub fn select<'t>(
    course: &'t Course,
    terms: &[String],
) -> anyhow::Result<(Vec<&'t Exercise>, Vec<&'t BrokenExercise>)> {
    let broken_exercises: Vec<&BrokenExercise> = course
        .broken_exercises()
        .iter()
        .filter(|broken| {
            terms.contains(&broken.name)
                || terms.iter().all(|word| broken.name.contains(word.as_str()))
        })
        .collect();

    let filter = match Filter::parse(terms, course) {
        Ok(filter) => filter,
        // The filter doesn't know the names of broken exercises.
        Err(_) if !broken_exercises.is_empty() => return Ok((Vec::new(), broken_exercises)),
        Err(error) => return Err(error.into()),
    };

    let selected = filter.select(course);
    let has_no_match = selected.is_empty() && broken_exercises.is_empty();
    if has_no_match && !terms.is_empty() {
        return Err(no_match(terms).into());
    }
    Ok((selected, broken_exercises))
}

/// Returns the languages whose versions the filters select.
pub fn languages(course: &Course, terms: &[String]) -> Vec<Language> {
    // `select` reports an invalid filter.
    Filter::parse(terms, course).unwrap_or_default().languages()
}

/// Returns the default sampling seed: the commit hash, so that each commit gets a different sample.
/// Outside a git repository, it falls back to the backlings release.
pub fn default_seed(dir: &Path) -> String {
    match stdout(&mut git::command(dir, &["rev-parse", "HEAD"])) {
        Ok(commit) => commit.trim().into(),
        Err(_) => env!("CARGO_PKG_VERSION").into(),
    }
}
