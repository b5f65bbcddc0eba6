//! Finds the wrong answers whose hints a learner can never see.

use backlings_course::causes::OTHER_FIX;
use backlings_course::project::ticket::UNTESTED_FIX;
use backlings_course::{Course, Exercise, ExpectedFailures, WrongAnswer};
use backlings_judge::markers::PARTIAL_SOLUTION;

/// Lists the wrong answers that can't be told from another one with a different hint. Partial solutions
/// and answers that fail like the stub don't count, because unfinished code fails in the same way.
pub(in crate::check) fn hidden_hints(
    course: &Course,
    exercise: &Exercise,
    known: &ExpectedFailures,
) -> Vec<String> {
    let mut hidden = Vec::new();
    for (name, outcome) in &known.wrong {
        let has_hint = !name.starts_with(OTHER_FIX) && name != UNTESTED_FIX;
        if !has_hint || name.starts_with(PARTIAL_SOLUTION) || known.fails_like_stub(name) {
            continue;
        }

        let rivals = known.for_language(WrongAnswer::language(name));
        let rivals = course.merge_shared_hints(exercise, &rivals);
        if rivals.recognize(outcome).is_none() {
            hidden.push(name.clone());
        }
    }
    hidden
}
