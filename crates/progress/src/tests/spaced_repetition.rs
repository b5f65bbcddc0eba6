//! Tests of ratings and review scheduling.

use super::*;
use crate::history_views::activity::Round;

/// The estimate of every exercise.
const MINUTES: u32 = 15;

fn round(at: &str, minutes: i64, hints: u32) -> Round {
    let at: Timestamp = format!("2026-{at}T10:00:00Z").parse().unwrap();
    Round {
        at,
        began: Some(at - SignedDuration::from_mins(minutes)),
        hints,
        ..Round::default()
    }
}

fn due<'a>(activity: &'a Activity, zone: &TimeZone) -> Vec<Due<'a>> {
    super::due(activity, zone, |_| Some(MINUTES))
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
fn rating_reflects_help_and_time() {
    let of = |minutes, hints| Rating::of(&round("01-05", minutes, hints), MINUTES);
    assert_eq!(of(30, 0), Rating::Easy);
    assert_eq!(of(31, 0), Rating::Good);
    assert_eq!(of(5000, 0), Rating::Good);
    assert_eq!(of(1, 1), Rating::Good);
    assert_eq!(of(1, 2), Rating::Hard);
    let spoiled = Round {
        solution: true,
        ..round("01-05", 1, 0)
    };
    assert_eq!(Rating::of(&spoiled, MINUTES), Rating::Again);
}

#[test]
fn harder_exercises_are_due_sooner() {
    let activity = activity(&[
        ("easy", vec![round("01-05", 1, 0)]),
        ("good", vec![round("01-05", 40, 0)]),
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
    let once = activity(&[("a", vec![round("01-05", 40, 0)])]);
    let twice = activity(&[("a", vec![round("01-05", 40, 0), round("01-09", 40, 0)])]);
    let pause = |activity: &Activity| {
        let due = &due(activity, &TimeZone::UTC)[0];
        due.at.duration_since(due.last)
    };
    assert!(pause(&twice) > pause(&once));
    assert_eq!(due(&twice, &TimeZone::UTC)[0].repetitions, 1);
}

#[test]
fn clock_set_back_is_tolerated() {
    let odd = activity(&[("a", vec![round("03-05", 40, 0), round("01-09", 40, 0)])]);
    let due = due(&odd, &TimeZone::UTC);
    assert_eq!(due.len(), 1);
    assert!(due[0].at >= due[0].last);
}

#[test]
fn queuing_brings_a_review_forward_until_the_next_pass() {
    let activity = activity(&[("a", vec![round("01-05", 1, 0)])]);
    let queued_for = |day| {
        let mut due = due(&activity, &TimeZone::UTC).remove(0);
        due.queue_for(civil::date(2026, 1, day), &TimeZone::UTC);
        (due.day.day(), due.is_queued)
    };

    assert_eq!(queued_for(6), (6, true));
    assert_eq!(queued_for(25), (20, true));
    assert_eq!(queued_for(5), (20, false));
}
