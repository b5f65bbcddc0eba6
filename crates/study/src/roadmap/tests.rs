//! Checks the rhythm of the official roadmaps, in each language.

use std::sync::LazyLock;

use backlings_course::{Difficulty, Language};

use super::*;
use crate::fixture::{course, course_for, course_in, learner};
use crate::{Step, reading};

const ROADMAPS: [&str; 3] = ["junior", "mid", "senior"];

/// Calls `check` for each roadmap and language, with a label for its failures.
fn for_each_learner(check: impl Fn(&str, &Course, &Progress)) {
    use Language::{Go, Python, Rust};
    static MIXED: LazyLock<Course> = LazyLock::new(|| course_for(&learner(&[Go, Python])));
    for languages in [&[Rust][..], &[Python], &[Go], &[Go, Python]] {
        let course = match languages {
            [only] => course_in(*only),
            _ => &*MIXED,
        };
        for roadmap in ROADMAPS {
            let mut progress = learner(languages);
            progress.set_roadmap(roadmap);
            let label = format!("{roadmap} in {languages:?}");
            check(&label, course, &progress);
        }
    }
}

fn is_puzzle(exercise: &Exercise) -> bool {
    ["data_structures", "coding_practice"].contains(&&*course().topic(exercise).id)
}

#[test]
fn backend_work_starts_within_45_minutes() {
    for_each_learner(|label, course, progress| {
        let exercises = roadmap_exercises(course, progress);
        let puzzles = exercises.iter().take_while(|it| is_puzzle(it));
        assert!(puzzles.map(|it| it.minutes).sum::<u32>() <= 45, "{label}");
    });
}

#[test]
fn at_most_six_puzzles_come_in_a_row() {
    for_each_learner(|label, course, progress| {
        for run in roadmap_exercises(course, progress).split(|it| !is_puzzle(it)) {
            assert!(run.len() <= 6, "{label}, from {}", run[0].name);
        }
    });
}

#[test]
fn every_block_has_a_theme_and_four_to_ten_hours_a_week() {
    for_each_learner(|label, course, progress| {
        for entry in blocks(course, progress, &progress.roadmap) {
            let block = entry.block.expect("every exercise belongs to a week");
            let label = format!("{label}, weeks {}", block.weeks);
            assert!(!block.theme.is_empty() && !block.why.is_empty(), "{label}");
            let minutes: u32 = entry.exercises.iter().map(|it| it.minutes).sum();
            let weeks = block.span().unwrap().count() as u32;
            assert!(
                (240..=600).contains(&minutes.div_ceil(weeks)),
                "{label}: {minutes} minutes"
            );
            assert_eq!(entry.exercises[0].difficulty, Difficulty::Easy, "{label}");
        }
    });
}

#[test]
fn every_practice_goal_can_be_met() {
    for_each_learner(|label, course, progress| {
        let blocks = blocks(course, progress, &progress.roadmap);
        for goal in blocks.iter().flat_map(|it| &it.block.unwrap().practice) {
            let best = crate::practice::best_alternative(course, progress, goal);
            assert!(best.is_open(progress), "{label}: {}", goal.line);
        }
    });
}

#[test]
fn no_step_is_longer_than_two_hours() {
    for_each_learner(|label, course, progress| {
        for exercise in roadmap_exercises(course, progress) {
            let minutes = Vec::from_iter(Step::of(exercise).iter().map(|it| it.minutes));
            let label = format!("{label}: {} has {minutes:?}", exercise.name);
            assert!(minutes.iter().all(|it| *it <= 120), "{label}");
            assert_eq!(minutes.iter().sum::<u32>(), exercise.minutes, "{label}");
        }
    });
}

#[test]
fn every_exercise_follows_those_that_prepare_for_it() {
    assert_eq!(course().roadmap_errors(), [""; 0]);
}

#[test]
fn a_chapter_with_a_step_of_its_own_is_read_there() {
    let course = course_in(Language::Python);
    let mut progress = learner(&[Language::Python]);
    progress.set_roadmap("senior");
    let chapter = course.section("distributed_commit").unwrap().1;
    for (name, uses_it) in [("time_slices", false), ("cancelled_before_placed", true)] {
        let exercise = course.exercise(name).unwrap();
        let before = reading::leading_to(course, &progress, exercise);
        assert_eq!(before.iter().any(|it| it.id == chapter.id), uses_it);
        assert_eq!(reading::builds_on(course, exercise, chapter), uses_it);
    }
}
