//! Selects the exercises that `backlings skip` works on, and skips them.

use backlings_base::exit::bail_usage;
use backlings_course::{Course, Filter, no_match};
use backlings_progress::{Operation, OperationKind, Store};

use super::interview_plan::rebuild_active_plan;
use super::selection::own_filter;
use crate::{Context, Workspace};

/// Resolves the arguments to exercise names. Exercises, sections and topics are added together, and
/// filters narrow them down.
pub fn select_to_skip(
    context: &Context,
    words: &[String],
    skip: bool,
) -> anyhow::Result<Vec<String>> {
    let course = &context.course;
    course.require_intact(words)?;

    let mut expanded_words = Vec::new();
    for word in words {
        let names = expand_skip_argument(context, word);
        if names.is_empty() {
            bail_usage!("\"{word}\" has no exercises to skip");
        }
        expanded_words.extend(names);
    }

    let filter = Filter::by_whole_names(&expanded_words, course)?;
    let filter = own_filter(context, filter)?;
    // Someone who skips Rust means the exercises in which they would write it.
    let is_about_rust = skip && filter.asks_for_rust();
    let names: Vec<String> = course
        .exercises()
        .iter()
        .filter(|exercise| !is_about_rust || exercise.needs().writes_rust())
        .filter(|exercise| filter.matches(exercise, context.status(exercise)))
        .map(|exercise| exercise.name.clone())
        .collect();
    if names.is_empty() {
        Err(no_match(words).into())
    } else {
        Ok(names)
    }
}

/// Replaces a path, a section or a topic with the names of its exercises. A filter stays as it is.
fn expand_skip_argument(context: &Context, word: &str) -> Vec<String> {
    let course = &context.course;
    if let Some(exercise) = context.find_exercise(word) {
        vec![exercise.name.clone()]
    } else if let Some((_, section)) = course.section(word) {
        section.exercises().cloned().collect()
    } else if let Some(topic) = course.topic_of_id(&word.replace('-', "_")) {
        topic.exercises.clone()
    } else {
        vec![word.to_string()]
    }
}

/// Returns the names of the exercises that the learner marked as skipped, in course order.
pub fn marked_as_skipped(course: &Course, store: &Store) -> Vec<String> {
    let progress = store.progress();
    course
        .exercises()
        .iter()
        .map(|exercise| &exercise.name)
        .filter(|name| progress.is_skipped(name) && !progress.is_bypassed(name))
        .cloned()
        .collect()
}

/// Returns whether `names` has all of the exercises that the learner still has to do.
pub fn skipping_leaves_nothing(course: &Course, store: &Store, names: &[String]) -> bool {
    let sequence = backlings_study::Sequence::of(course, store.progress());
    let mut pending = sequence.pending().peekable();
    pending.peek().is_some() && pending.all(|it| names.contains(&it.exercise))
}

/// Saves the result of [`backlings_study::set_skipped`], and rebuilds the interview plan accordingly.
pub fn set_skipped(
    workspace: &Workspace,
    course: &Course,
    store: &mut Store,
    names: &[String],
    skip: bool,
) -> anyhow::Result<Vec<String>> {
    if names.is_empty() {
        return Ok(Vec::new());
    }

    // The operation names the exercises that will change, so this finds them on a copy first.
    let mut preview = store.progress().clone();
    let affected_names = backlings_study::set_skipped(course, &mut preview, names, skip);
    let kind = if skip {
        OperationKind::Skip
    } else {
        OperationKind::Unskip
    };

    let operation = Operation::new(kind, &affected_names);
    store.in_operation(operation, |store| {
        let changed_names =
            store.update(|progress| backlings_study::set_skipped(course, progress, names, skip))?;
        if !changed_names.is_empty() {
            rebuild_active_plan(workspace, course, store)?;
        }
        Ok(changed_names)
    })
}
