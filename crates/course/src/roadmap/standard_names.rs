//! Connects exercises' names, which can't change, with the terms that engineers use.
//!
//! A *standard name* is a title or an `also_known_as` name that is written with underscores, such as
//! `edit_distance`. Commands try it last, so it never changes what a word already means.

use std::iter;

use backlings_base::exit::UsageError;

use crate::{Course, Exercise};

/// Finds the exercise that has the standard name `word`.
///
/// # Errors
/// Fails if several exercises have that name.
pub fn find<'c>(course: &'c Course, word: &str) -> Result<Option<&'c Exercise>, UsageError> {
    let has_name = |exercise: &&Exercise| {
        let mut titles = iter::once(&exercise.title).chain(&exercise.other_titles);
        titles.any(|title| with_underscores(title) == word)
    };
    let matches: Vec<_> = course.exercises().iter().filter(has_name).collect();

    if matches.len() > 1 {
        let names: Vec<_> = matches.iter().map(|it| it.name.as_str()).collect();
        return Err(UsageError(format!(
            "several exercises are known as \"{word}\"; choose one of: {}",
            names.join(", ")
        )));
    }
    Ok(matches.first().copied())
}

/// Names an exercise for people. The title follows unless the name consists of the title's words.
pub fn label(name: &str, title: &str) -> String {
    let lowercase_title = title.to_lowercase();
    if name.split('_').all(|word| lowercase_title.contains(word)) {
        name.to_string()
    } else {
        format!("{name} \"{title}\"")
    }
}

/// Like [`label`], but looks up the title.
pub fn label_in(course: &Course, name: &str) -> String {
    match course.exercise(name) {
        Some(exercise) => label(name, &exercise.title),
        None => name.to_string(),
    }
}

fn with_underscores(title: &str) -> String {
    let title = title.to_lowercase().replace(['\'', '’'], "");
    let words = title.split(|character: char| !character.is_alphanumeric());
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    words.join("_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn punctuation_separates_words_but_an_apostrophe_does_not() {
        for (title, name) in [
            ("Non-overlapping Intervals", "non_overlapping_intervals"),
            ("Pascal's Triangle II", "pascals_triangle_ii"),
            ("Pow(x, n)", "pow_x_n"),
        ] {
            assert_eq!(with_underscores(title), name);
        }
    }

    #[test]
    fn a_label_has_the_title_if_the_name_uses_other_words() {
        assert_eq!(label("two_sum", "Two Sum"), "two_sum");
        assert_eq!(
            label("lone_number", "Single Number"),
            "lone_number \"Single Number\""
        );
    }
}
