//! Tests projects: one codebase that the learner owns, with stages that test it from outside.

mod authoring;
mod building;
mod deep;
mod fixture;
mod judging;
mod limits;
mod own_code;
mod servers;
mod watching;

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "expected {part:?} in:\n{text}");
}
