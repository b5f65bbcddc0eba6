//! Tests of ratings and review scheduling.

use super::*;

fn round(at: &str, attempts: u32, hints: u32) -> Round {
    Round {
        at: format!("2026-{at}T10:00:00Z").parse().unwrap(),
        attempts,
        hints,
        solution: false,
    }
}

fn activity(rounds: &[(&str, Vec<Round>)]) -> Activity {
    let mut activity = Activity::default();
    for (name, rounds) in rounds {
        let effort = activity.exercises.entry((*name).to_string()).or_default();
        effort.rounds.clone_from(rounds);
    }
    activity
}

#[test]
fn rating_reflects_attempts_and_hints() {
    let of = |attempts, hints| Rating::of(&round("01-05", attempts, hints));
    assert_eq!(of(1, 0), Rating::Easy);
    assert_eq!(of(2, 0), Rating::Easy);
    assert_eq!(of(3, 0), Rating::Good);
    assert_eq!(of(1, 1), Rating::Good);
    assert_eq!(of(1, 2), Rating::Hard);
    assert_eq!(of(8, 0), Rating::Hard);
    let spoiled = Round {
        solution: true,
        ..round("01-05", 1, 0)
    };
    assert_eq!(Rating::of(&spoiled), Rating::Again);
}

#[test]
fn harder_exercises_are_due_sooner() {
    let activity = activity(&[
        ("easy", vec![round("01-05", 1, 0)]),
        ("good", vec![round("01-05", 4, 0)]),
        ("hard", vec![round("01-05", 12, 3)]),
        ("untouched", vec![]),
    ]);
    let due = due(&activity, &TimeZone::UTC);
    let names: Vec<&str> = due.iter().map(|due| due.exercise).collect();
    assert_eq!(names, ["hard", "good", "easy"]);
    assert!(due.iter().all(|due| due.at > due.last));
}

#[test]
fn each_review_lengthens_the_interval() {
    let once = activity(&[("a", vec![round("01-05", 4, 0)])]);
    let twice = activity(&[("a", vec![round("01-05", 4, 0), round("01-09", 3, 0)])]);
    let pause = |activity: &Activity| {
        let due = &due(activity, &TimeZone::UTC)[0];
        due.at.duration_since(due.last)
    };
    assert!(pause(&twice) > pause(&once));
    assert_eq!(due(&twice, &TimeZone::UTC)[0].repetitions, 1);
}

#[test]
fn clock_set_back_is_tolerated() {
    let odd = activity(&[("a", vec![round("03-05", 4, 0), round("01-09", 3, 0)])]);
    let due = due(&odd, &TimeZone::UTC);
    assert_eq!(due.len(), 1);
    assert!(due[0].at >= due[0].last);
}
