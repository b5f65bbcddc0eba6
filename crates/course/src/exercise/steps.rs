//! Finds the numbered TODO steps in a stub and checks their order.

use std::ops::Range;

use super::Exercise;
use crate::Runner;

/// Starts the comment that marks a step in a stub that has no `todo!`.
pub const TODO_COMMENT: &str = "TODO step ";

/// How a step starts in Go.
pub const GO_STEP: &str = "panic(\"step ";

/// A step in a stub, with its 1-based line number.
#[derive(Debug, PartialEq, Eq)]
pub struct Step {
    pub line: usize,
    /// The step number and text, or `None` if the message doesn't start with `step N: `.
    pub step: Option<(u32, String)>,
}

/// Returns the steps in one of an exercise's files.
pub fn in_file(exercise: &Exercise, name: &str, source: &str) -> Vec<Step> {
    match exercise.runner() {
        Runner::Python if !exercise.is_repair => not_implemented(source),
        Runner::Rust if name.ends_with(".rs") => todos(source),
        Runner::Go if !exercise.is_repair => panics(source),
        Runner::Rust | Runner::Python | Runner::Go => todo_lines(source),
    }
}

/// Returns the `todo!` calls in Rust source, ignoring those in comments.
pub fn todos(source: &str) -> Vec<Step> {
    calls(source, "todo!(")
}

/// Returns the `panic` calls in Go source that are steps.
fn panics(source: &str) -> Vec<Step> {
    let calls = calls(source, "panic(").into_iter();
    calls.filter(|it| it.step.is_some()).collect()
}

fn calls(source: &str, start: &str) -> Vec<Step> {
    let mut found = Vec::new();
    for (at, _) in source.match_indices(start) {
        let line_start = source[..at].rfind('\n').map_or(0, |end| end + 1);
        if source[line_start..at].contains("//") {
            continue;
        }
        let rest = source[at + start.len()..].trim_start();
        let message = rest.strip_prefix('"').and_then(|it| it.split('"').next());
        found.push(Step {
            line: source[..at].matches('\n').count() + 1,
            step: message.and_then(step),
        });
    }
    found
}

/// Returns the steps of a Python version, which raise `NotImplementedError` with a message. Without
/// one, it marks a placeholder that the tests replace, or an abstract method.
fn not_implemented(source: &str) -> Vec<Step> {
    let mut steps = Vec::new();
    for (arguments, message) in not_implemented_calls(source) {
        if !arguments.is_empty() {
            steps.push(Step {
                line: source[..arguments.start].matches('\n').count() + 1,
                step: step(&message),
            });
        }
    }
    steps
}

/// Finds each statement that raises `NotImplementedError`. Returns the range of its parentheses and
/// its message, which are both empty if it has no literal message.
pub fn not_implemented_calls(source: &str) -> Vec<(Range<usize>, String)> {
    const RAISE: &str = "raise NotImplementedError";

    let mut calls = Vec::new();
    for (at, _) in source.match_indices(RAISE) {
        let before = source[..at].rsplit('\n').next().unwrap_or_default();
        if !before.trim().is_empty() {
            continue;
        }

        let start = at + RAISE.len();
        let (length, message) = string_argument(&source[start..]).unwrap_or_default();
        calls.push((start..start + length, message));
    }
    calls
}

/// Parses the Python string literals between the parentheses that `text` starts with. Returns the
/// length up to the closing parenthesis, and the joined text.
fn string_argument(text: &str) -> Option<(usize, String)> {
    let mut message = String::new();
    let mut quote = None;
    let mut characters = text.strip_prefix('(')?.char_indices();
    loop {
        match (characters.next()?, quote) {
            ((at, ')'), None) => return Some((at + "()".len(), message)),
            ((_, opening @ ('"' | '\'')), None) => quote = Some(opening),
            ((_, other), None) if other.is_whitespace() || other == ',' => {}
            (_, None) => return None,
            ((_, '\\'), Some(_)) => message.push(characters.next()?.1),
            ((_, closing), Some(opening)) if closing == opening => quote = None,
            ((_, other), Some(_)) => message.push(other),
        }
    }
}

/// Returns the `TODO step N: …` lines in a non-Rust file.
pub fn todo_lines(source: &str) -> Vec<Step> {
    let lines = source.lines().enumerate();
    lines
        .filter_map(|(index, line)| {
            let (_, text) = line.split_once("TODO ")?;
            Some(Step {
                line: index + 1,
                step: step(text),
            })
        })
        .filter(|found| found.step.is_some())
        .collect()
}

/// Parses a message such as `step 2: fill the gap`.
fn step(message: &str) -> Option<(u32, String)> {
    let (number, text) = message.strip_prefix("step ")?.split_once(':')?;
    let text = text.trim();
    if text.is_empty() {
        return None;
    }
    Some((number.parse().ok()?, text.to_string()))
}

/// Checks that the steps are numbered consecutively from `first`. Returns the line number and error
/// message for the first step that isn't.
pub fn gap(steps: &[Step], first: u32) -> Option<(usize, String)> {
    steps.iter().zip(first..).find_map(|(found, expected)| {
        let what = match &found.step {
            None => format!("the message must start with `step {expected}: ` and say what to do"),
            Some((number, _)) if *number != expected => {
                format!(
                    "expected step {expected}, found step {number}: number the steps 1, 2, 3… \
                     in file order"
                )
            }
            Some(_) => return None,
        };
        Some((found.line, what))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn todos_are_found_outside_of_comments() {
        let source = "//! replace each todo!(\"x\")\nfn a() { todo!(\"step 1: one\") }\n// todo!(\"step 9: no\")\nfn b() {\n    todo!(\n        \"step 2: two\"\n    )\n}\nfn c() { todo!() }\n";
        let found = todos(source);
        let numbers: Vec<_> = found
            .iter()
            .map(|step| (step.line, step.step.as_ref().map(|(number, _)| *number)))
            .collect();
        assert_eq!(numbers, [(2, Some(1)), (5, Some(2)), (9, None)]);
        assert_eq!(gap(&found, 1).unwrap().0, 9);
        assert_eq!(gap(&found[..2], 1), None);
        assert_eq!(gap(&found[1..], 1).unwrap().0, 5);
        assert_eq!(gap(&found[1..2], 2), None);
    }

    #[test]
    fn python_steps_need_a_message() {
        let source = "raise NotImplementedError\n# raise NotImplementedError(\"step 9: no\")\n    \
            raise NotImplementedError(\n\"step 1: \" 'one'\n)\n";
        let step = Some((1, "one".into()));
        assert_eq!(not_implemented(source), [Step { line: 3, step }]);
    }

    #[test]
    fn steps_in_non_rust_files_are_todo_lines() {
        let found = todo_lines("# TODO step 1: one\n# TODO later\nx\n-- TODO step 2: two\n");
        assert_eq!(found.len(), 2);
        assert_eq!(gap(&found, 1), None);
    }
}
