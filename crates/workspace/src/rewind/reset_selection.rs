//! Selects the exercises that `backlings reset` works on.

use backlings_course::{Exercise, no_match};

use crate::{Context, answers, planning};

/// Returns the exercises that `words` select, except those that a reset wouldn't change.
pub fn select_to_reset(context: &Context, words: &[String]) -> anyhow::Result<Vec<Exercise>> {
    let mut filters = Vec::new();
    let mut names = Vec::new();
    for word in words {
        if is_reset_filter(context, word) {
            filters.push(word.clone())
        } else {
            names.push(&context.exercise(Some(word))?.name)
        }
    }

    let mut selected = planning::select(context, &filters)?;
    selected.retain(|exercise| names.is_empty() || names.contains(&&exercise.name));
    if selected.is_empty() {
        return Err(no_match(words).into());
    }

    selected.retain(|it| has_anything_to_reset(context, it));
    Ok(selected.into_iter().cloned().collect())
}

/// Unlike in other commands, part of a name isn't a filter here, because a typo must not reset
/// other exercises.
pub fn is_reset_filter(context: &Context, word: &str) -> bool {
    word.contains('=') && context.find_exercise(word).is_none()
}

/// Returns whether a reset would change the exercise's code or results.
fn has_anything_to_reset(context: &Context, exercise: &Exercise) -> bool {
    let progress = context.store.progress();
    progress.has_passed_own_tests(&exercise.name)
        || progress.has_passed_parts(&exercise.name)
        || answers::has_changes(context, &answers::working_version(context, exercise))
}
