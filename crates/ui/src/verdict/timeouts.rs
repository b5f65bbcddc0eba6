//! Tells code that is too slow from an infinite loop.
//!
//! A test that hits its own limit always asks about an infinite loop, and known mistakes are
//! recognized by that message. So the question is only replaced when the failure is rendered.

use std::borrow::Cow;

use backlings_diagnosis::{Explained, ExplainedFailure};
use backlings_judge::markers::INFINITE_LOOP;
use backlings_judge::{Failure, FailureKind};

const TOO_SLOW: &str = "The input is large and smaller ones pass, so your code is probably too \
    slow. Check its time complexity.";
const EITHER: &str = "Your code is either too slow or in an infinite loop.";
const LOOP_OR_SLOW: &str = "Your code is either in an infinite loop or too slow.";
/// The smallest number that makes an input large.
const LARGE: u64 = 1_000;

/// What a test's description of its input says about the size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InputSize {
    /// The input is written out, as in `search([1, 2], 3)`.
    Small,
    /// The input is described with a large number, as in "200,000 meetings".
    Large,
    Unknown,
}

/// Returns whether the run shows that the code terminates on small inputs. A test that didn't finish
/// may be stuck in a loop, so those must be the minority.
pub(super) fn small_inputs_pass(verdict: &Explained) -> bool {
    let loops = |failure: &ExplainedFailure| {
        hit_a_limit(failure) && input_size(failure) != InputSize::Large
    };
    verdict.passed.len() > verdict.unfinished && !verdict.failures.iter().any(loops)
}

/// Returns the failure's message, with the most likely cause if the test hit its limit.
pub(super) fn message(failure: &Failure, small_inputs_pass: bool) -> Cow<'_, str> {
    if !hit_a_limit(failure) {
        return Cow::Borrowed(&failure.message);
    }
    let cause = match input_size(failure) {
        InputSize::Small if failure.is(FailureKind::OperationLimit) => INFINITE_LOOP,
        // A short input can still take long, as in `sqrt(4294967295)` or `fibonacci(90)`.
        InputSize::Small => LOOP_OR_SLOW,
        InputSize::Large if small_inputs_pass => TOO_SLOW,
        InputSize::Large | InputSize::Unknown => EITHER,
    };
    Cow::Owned(failure.message.replacen(INFINITE_LOOP, cause, 1))
}

/// Returns whether the test exceeded the kit's limit on time or on counted operations.
fn hit_a_limit(failure: &Failure) -> bool {
    let was_stopped = failure.is_over_limit() || failure.is(FailureKind::Timeout);
    was_stopped && failure.message.contains(INFINITE_LOOP)
}

fn input_size(failure: &Failure) -> InputSize {
    let context = failure.context().unwrap_or_default();
    // A number in brackets is a value, not a size.
    let prose = outside_brackets(context).replace(',', "");

    let is_large = |word: &str| word == "million" || word.parse().is_ok_and(|n: u64| n >= LARGE);
    let mut words = prose.split(|character: char| !character.is_alphanumeric());
    if words.any(is_large) {
        InputSize::Large
    } else if context.contains(['(', '[']) {
        InputSize::Small
    } else {
        InputSize::Unknown
    }
}

/// Removes the text in brackets. The closing bracket stays, so it still separates the words around it.
fn outside_brackets(text: &str) -> String {
    let mut outside = String::new();
    let mut depth = 0_usize;
    for character in text.chars() {
        match character {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth == 0 {
            outside.push(character);
        }
    }
    outside
}

#[cfg(test)]
mod tests {
    use backlings_judge::Facts;

    use super::*;

    #[test]
    fn the_cause_depends_on_the_input_and_on_the_other_tests() {
        for (input, small_inputs_pass, cause) in [
            ("the heights 1 to 200,000", true, TOO_SLOW),
            ("the list 0..100000", true, TOO_SLOW),
            ("a million nested brackets", true, TOO_SLOW),
            ("find(0) among 66000 elements", true, TOO_SLOW),
            ("the heights 1 to 200,000", false, EITHER),
            ("the first placement of 17 queens", true, EITHER),
            ("", true, EITHER),
            ("search([1, 4294967295], 5000)", true, LOOP_OR_SLOW),
        ] {
            let failure = Failure {
                message: format!("timed out after 2.0 s. {INFINITE_LOOP} While testing: {input}"),
                facts: Box::new(Facts {
                    kinds: [FailureKind::CpuLimit].into(),
                    input: Some(input.into()),
                    ..Facts::default()
                }),
                ..Failure::default()
            };
            assert_eq!(
                message(&failure, small_inputs_pass),
                format!("timed out after 2.0 s. {cause} While testing: {input}")
            );
        }
    }
}
