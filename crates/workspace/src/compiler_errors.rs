//! Finds help for a compiler error: a hint about it, a short explanation and where it is taught.

use std::cmp::Reverse;

use backlings_course::{Course, Exercise};
use backlings_judge::{Diagnostic, Verdict, VerdictKind};

/// The errors that are most likely to surprise a Go or Python developer.
const EXPLANATIONS: [(&[&str], &str); 10] = [
    (
        &["E0004"],
        "Unlike a `switch`, a `match` must cover every value, so add the missing arms or a final \
         `_ =>` arm.",
    ),
    (
        &["E0277"],
        "The type lacks a trait (Rust's version of an interface) that this operation needs, so \
         convert the value or implement the trait.",
    ),
    (
        &["E0308"],
        "Types must match exactly: `String` is not `&str`, `T` is not `Option<T>`, and a block \
         that ends with a semicolon has the type `()`.",
    ),
    (
        &["E0382"],
        "Assigning or passing a value moves it instead of sharing it, so borrow it with `&` or \
         clone it if you need it again.",
    ),
    (
        &["E0384", "E0594", "E0596"],
        "Variables and references are immutable by default, so changing a value requires `let \
         mut` or a `&mut` reference.",
    ),
    (
        &["E0425"],
        "A variable only exists inside the block that declares it with `let`, and a field needs \
         `self.` in front of its name.",
    ),
    (
        &["E0499", "E0502"],
        "A value can have many readers or one writer at a time, so finish using the first \
         reference before you take the second.",
    ),
    (
        &["E0507"],
        "You can't move a value out of something that you only borrowed, so use `&`, `.as_ref()` \
         or `.clone()`.",
    ),
    (
        &["E0373", "E0515", "E0597"],
        "No garbage collector keeps a local variable alive for a reference, so return or `move` \
         the value itself.",
    ),
    (
        &["E0599"],
        "A method must exist on this exact type, so you may need to call `.iter()`, unwrap an \
         `Option` or import a trait first.",
    ),
];

/// Returns the verdict's compiler errors that have a code, in the order they are shown.
fn errors(verdict: &Verdict) -> impl Iterator<Item = (String, &Diagnostic)> {
    let failed = verdict.kind == VerdictKind::CompileFailed;
    let diagnostics = verdict.diagnostics.iter().filter(move |_| failed);
    diagnostics.filter_map(|error| Some((error.code()?, error)))
}

/// Returns the index of the hint for the first error whose code a hint mentions. If several do, it
/// is the one that quotes the most from the error.
pub fn hint_for_error(hints: &[String], verdict: &Verdict) -> Option<usize> {
    errors(verdict).find_map(|(code, error)| {
        let error = normalize(&console::strip_ansi_codes(&error.rendered));
        let quotations = |index: &usize| {
            let quoted = hints[*index].split('"').skip(1).step_by(2);
            quoted.filter(|it| error.contains(&normalize(it))).count()
        };
        let matching = (0..hints.len()).filter(|&index| hints[index].contains(&code));
        matching.min_by_key(|index| Reverse(quotations(index)))
    })
}

fn normalize(text: &str) -> String {
    Vec::from_iter(text.to_lowercase().split_whitespace()).join(" ")
}

/// Explains the first compiler error if it is a common one, and says where to learn more.
/// `ask_for_hint` tells the learner how to get a hint, as in "Press h".
pub fn compiler_error_note(
    course: &Course,
    exercise: &Exercise,
    verdict: &Verdict,
    ask_for_hint: &str,
) -> Option<String> {
    let (code, _) = errors(verdict).next()?;
    let mut explanations = EXPLANATIONS.iter();
    let explanation = explanations.find(|(codes, _)| codes.contains(&code.as_str()));
    let explanation = explanation.map(|(_, sentence)| sentence.to_string());
    let pointer = if exercise.hints.iter().any(|hint| hint.contains(&code)) {
        Some(format!("{ask_for_hint} for a hint about this error."))
    } else {
        lesson(course, exercise, &code)
    };
    let sentences = Vec::from_iter(explanation.into_iter().chain(pointer));
    (!sentences.is_empty()).then(|| format!("{code}: {}", sentences.join(" ")))
}

/// Points to the exercise that teaches an error, and to its chapter.
fn lesson(course: &Course, current: &Exercise, code: &str) -> Option<String> {
    let teaches = |exercise: &&Exercise| exercise.teaches_errors.iter().any(|it| it == code);
    let exercise = course.exercises().iter().find(teaches)?;
    let chapter = course.section_of(exercise);
    let chapter = chapter.map(|section| format!("`backlings read {}`", section.id));
    let other = (exercise.name != current.name).then(|| format!("the exercise {}", exercise.name));
    let places = Vec::from_iter(chapter.into_iter().chain(other));
    (!places.is_empty()).then(|| format!("See {}.", places.join(" and ")))
}
