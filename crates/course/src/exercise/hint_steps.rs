//! Determines which steps each hint is about, so that hints for finished steps can be skipped.

use std::collections::{BTreeMap, BTreeSet};

use backlings_base::syntax::Syntax;
use backlings_base::text::is_word_break;

use super::{Exercise, Hint, steps};
use crate::File;

/// The unimplemented steps in some files, each with the name of the function that contains it.
type OpenSteps = BTreeMap<u32, Option<String>>;

/// Returns the indices of the hints that are only about steps that the learner has implemented.
/// `stub` holds the starting files, and `current` holds the learner's.
pub fn implemented(exercise: &Exercise, stub: &[File], current: &[File]) -> Vec<usize> {
    let all = open_steps(exercise, stub);
    let open = open_steps(exercise, current);
    if open.is_empty() {
        return Vec::new();
    }

    let subjects = if exercise.hint_steps.is_empty() {
        infer(&exercise.hints, &all)
    } else {
        exercise.hint_steps.clone()
    };

    let is_implemented = |step| all.contains_key(step) && !open.contains_key(step);
    let hints = subjects.iter().enumerate();
    hints
        .filter(|(_, steps)| !steps.is_empty() && steps.iter().all(is_implemented))
        .map(|(index, _)| index)
        .collect()
}

fn open_steps(exercise: &Exercise, files: &[File]) -> OpenSteps {
    let mut open = OpenSteps::new();
    for file in files
        .iter()
        .filter(|file| exercise.files.contains(&file.name))
    {
        let source = file.text();
        for steps::Step { line, step } in steps::in_file(exercise, &file.name, &source) {
            if let Some((number, _)) = step {
                open.insert(number, function_at(&source, line));
            }
        }
    }
    open
}

/// Returns the name of the last function that starts at or before `line`.
fn function_at(source: &str, line: usize) -> Option<String> {
    let code = source.lines().take(line);
    let code = code.filter(|line| !Syntax::RUST.is_comment(line));
    let names = code.filter_map(|line| {
        let mut words = line.split(is_word_break);
        words.find(|word| ["fn", "def"].contains(word))?;
        words.next().filter(|name| !name.is_empty())
    });
    names.last().map(str::to_string)
}

/// Infers the steps that each hint is about from the step numbers and functions that it mentions.
/// A hint without a step number also continues the subject of the last hint that had one.
fn infer(hints: &[Hint], steps: &OpenSteps) -> Vec<Vec<u32>> {
    let mut current_steps = BTreeSet::new();
    let mut steps_by_hint = Vec::new();
    for hint in hints {
        let mentioned_steps = numbered_steps(&hint.text);
        if !mentioned_steps.is_empty() {
            current_steps = mentioned_steps;
        }

        let mut hint_steps: Vec<u32> = current_steps.iter().copied().collect();
        for (number, function) in steps {
            if let Some(name) = function
                && hint.text.contains(&format!("`{name}`"))
            {
                hint_steps.push(*number);
            }
        }
        steps_by_hint.push(hint_steps);
    }
    steps_by_hint
}

/// Finds references such as "step 2", "steps 1, 2 and 4" and "steps 2 to 5".
pub(crate) fn numbered_steps(hint: &str) -> BTreeSet<u32> {
    let mut steps = BTreeSet::new();
    let mut in_list = false;
    let mut in_range = false;
    let mut previous_step = None;

    for word in hint.split_whitespace() {
        let bare_word = word.trim_matches(|each: char| !each.is_alphanumeric());
        match (bare_word.to_lowercase().as_str(), bare_word.parse::<u8>()) {
            ("step" | "steps", _) => {
                in_list = true;
                in_range = false;
                previous_step = None;
            }
            (_, Ok(number)) if in_list => {
                let number = u32::from(number);
                match previous_step {
                    Some(range_start) if in_range => steps.extend(range_start..=number),
                    _ => steps.extend([number]),
                }

                previous_step = Some(number);
                in_range = false;
                in_list = !word.ends_with(['.', ':', ')']);
            }
            ("and" | "or", _) => {}
            ("to" | "through", _) if previous_step.is_some() => in_range = true,
            _ => in_list = false,
        }
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_lists_and_ranges_of_steps() {
        for (hint, steps) in [
            ("Step 3: 4 bytes follow.", &[3][..]),
            ("Sort first (steps 1 and 4). 7 is odd.", &[1, 4]),
            (
                "Steps 1, 3 to 5 are alike, but step 8 isn't.",
                &[1, 3, 4, 5, 8],
            ),
            ("Each step takes 2 ms, so step to 3.", &[]),
        ] {
            assert_eq!(Vec::from_iter(numbered_steps(hint)), steps, "{hint}");
        }
    }

    #[test]
    fn a_hint_continues_the_last_numbered_step() {
        let steps = OpenSteps::from([(1, Some("get".into())), (2, Some("put".into()))]);
        let hints = ["Draw it.", "Call `put`.", "In step 1, loop.", "Stop early."];
        assert_eq!(
            infer(&hints.map(Hint::from), &steps),
            [vec![], vec![2], vec![1], vec![1]]
        );
    }
}
