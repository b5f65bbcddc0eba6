//! Tests merging a reworded stub into the learner's file.

use super::merge_exercise;

/// A stub in the style of release d81f3c9f.
const OLD: &str = r#"//! # The ends of a row
//!
//! 1. `first` gives what stands in front.
//! 2. `last` gives what stands behind.
//!
//! How it is judged: examples.

/// What stands in front.
pub fn first<T: Copy>(items: &[T]) -> T {
    todo!("step 1: give the front")
}

/// What stands behind.
pub fn last<T: Copy>(items: &[T]) -> T {
    todo!(
        "step 2: give the \"back\""
    )
}

#[cfg(test)]
mod tests;
"#;

const NEW: &str = r#"//! # First and last element
//!
//! 1. `first` returns the first element.
//! 2. `last` returns the last element.
//!
//! How it's tested: with examples.

use std::fmt::Debug;

/// Returns the first element.
pub fn first<T: Copy + Debug>(items: &[T]) -> T {
    todo!("step 1: return the first element")
}

/// Returns the last element.
pub fn last<T: Copy + Debug>(items: &[T]) -> T {
    todo!("step 2: return the last element")
}

#[cfg(test)]
mod tests;
"#;

fn statement(stub: &str) -> &str {
    stub.split_inclusive("\n\n").next().unwrap()
}

fn half_solved(stub: &str) -> String {
    stub.replace("todo!(\"step 1: give the front\")", "items[0]")
}

fn updated(learner: &str) -> String {
    let merged = merge_exercise(
        "ends.rs",
        OLD.as_bytes(),
        learner.as_bytes(),
        NEW.as_bytes(),
    );
    String::from_utf8(merged.unwrap().bytes).unwrap()
}

#[test]
fn a_half_solved_exercise_gets_the_new_text_and_keeps_its_code() {
    let body = r#"/// Returns the first element.
pub fn first<T: Copy>(items: &[T]) -> T {
    items[0]
}

/// Returns the last element.
pub fn last<T: Copy>(items: &[T]) -> T {
    todo!(
        "step 2: return the last element"
    )
}

#[cfg(test)]
mod tests;
"#;
    let (learner, expected) = (half_solved(OLD), format!("{}{body}", statement(NEW)));
    assert_eq!(updated(&learner), expected);
    let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(updated(&windows(&learner)), windows(&expected));
    assert_eq!(updated(&learner.replace(statement(OLD), "")), expected);
    // Simulate an interrupted update that wrote the file but did not save the new base copy.
    assert_eq!(updated(&expected), expected);
}

#[test]
fn the_learners_notes_are_kept() {
    let learner = half_solved(OLD)
        .replace("//! 2.", "//! Can it be empty?\n//! 2.")
        .replace("/// What stands behind.", "/// My own words.");
    let merged = updated(&learner);
    let notes = format!("{}\n//! Can it be empty?\n\n", statement(NEW).trim_end());
    assert!(merged.starts_with(&notes), "{merged}");
    assert!(
        merged.contains("}\n\n/// My own words.\npub fn last"),
        "{merged}"
    );
    assert!(!merged.contains("stands"), "{merged}");
}

#[test]
fn an_item_that_the_new_stub_lacks_keeps_its_comment() {
    let with_trait = "\
/// An amount of money.
pub trait Amount {}

/// Finds a pair.
pub fn two_sum<A: Amount>(amounts: &[A]) {
    todo!()
}
";
    let without_trait = "\
/// Returns the indices of a pair.
pub fn two_sum(amounts: &[i64]) {
    todo!()
}
";
    let old = format!("//! # Two Sum\n\n{with_trait}");
    let new = format!("//! # Two Sum\n\n{without_trait}");
    let learner = old.replace("todo!()", "search(amounts)");

    let merged = merge_exercise("a.rs", old.as_bytes(), learner.as_bytes(), new.as_bytes());

    assert_eq!(
        String::from_utf8(merged.unwrap().bytes).unwrap(),
        learner.replace("Finds a pair", "Returns the indices of a pair")
    );
}
