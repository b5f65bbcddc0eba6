//! Tests of the statistics derived from the history.

use std::time::Duration;

use jiff::civil::date;

use super::*;
use crate::file_io::disk::RealDisk;
use crate::history;
use crate::history_views::summary::Summarizer;

fn at(time: &str) -> Timestamp {
    format!("2026-01-{time}:00Z").parse().unwrap()
}

fn judged(time: &str, exercise: &'static str, verdict: &'static str) -> Entry<'static> {
    let no = Duration::ZERO;
    Entry::judged(at(time), exercise, verdict, no, no, "ab")
}

fn hint(time: &str, exercise: &'static str, shown: u32) -> Entry<'static> {
    let mut entry = Entry::event(at(time), exercise, Event::Hint);
    entry.shown = Some(shown);
    entry
}

fn of(entries: &[Entry<'_>]) -> Activity {
    let mut activity = Activity::default();
    for entry in entries {
        activity.apply(entry, &TimeZone::UTC);
    }
    activity
}

#[test]
fn time_between_events_counts_except_for_breaks() {
    let activity = of(&[
        Entry::event(at("05T10:00"), "a", Event::Open),
        judged("05T10:05", "a", "tests_failed"),
        judged("05T10:25", "a", "passed"),
        // A lunch break.
        judged("05T12:00", "b", "tests_failed"),
        hint("05T12:03", "b", 1),
        // The clock was set back.
        judged("05T11:00", "b", "passed"),
    ]);
    assert_eq!(activity.exercises["a"].seconds, 25 * 60);
    assert_eq!(activity.exercises["b"].seconds, 3 * 60);
    assert_eq!(activity.seconds(), 28 * 60);
    let day = &activity.days[&date(2026, 1, 5)];
    assert_eq!((day.seconds, day.judged, day.passed), (28 * 60, 4, 2));
}

#[test]
fn attempts_count_until_a_pass_and_resume_in_a_review() {
    let activity = of(&[
        judged("05T10:00", "a", "tests_failed"),
        hint("05T10:01", "a", 1),
        judged("05T10:02", "a", "passed"),
        // Experimenting after a pass counts as neither an attempt nor a review.
        judged("05T10:03", "a", "passed"),
        judged("05T10:04", "a", "tests_failed"),
        Entry::event(at("09T10:00"), "a", Event::Review),
        judged("09T10:01", "a", "tests_failed"),
        judged("09T10:02", "a", "compile_failed"),
        Entry::event(at("09T10:03"), "a", Event::Solution),
        judged("09T10:04", "a", "passed"),
    ]);
    let effort = &activity.exercises["a"];
    assert_eq!(
        (effort.attempts, effort.hints, effort.repetitions()),
        (5, 1, 1)
    );
    assert_eq!(effort.first_pass, Some(at("05T10:02")));
    let rounds: Vec<_> = effort
        .rounds
        .iter()
        .map(|round| (round.attempts, round.hints, round.solution))
        .collect();
    assert_eq!(rounds, [(2, 1, false), (3, 0, true)]);
}

#[test]
fn the_same_work_gets_the_same_rating_however_often_the_editor_saves() {
    use crate::Rating;

    let cases = [
        (25, 0, Rating::Easy),
        (55, 0, Rating::Good),
        (25, 1, Rating::Good),
        (25, 2, Rating::Hard),
    ];
    for (minutes, hints, expected) in cases {
        for minutes_between_saves in [1, 7, 60] {
            let mut entries = vec![Entry::event(at("05T10:00"), "a", Event::Open)];
            for minute in 1..minutes {
                let time = format!("05T10:{minute:02}");
                if minute % minutes_between_saves == 0 {
                    let verdict = ["compile_failed", "tests_failed"][minute % 2];
                    entries.push(judged(&time, "a", verdict));
                }
                if minute == 10 {
                    entries.extend((1..=hints).map(|shown| hint(&time, "a", shown)));
                }
            }
            entries.push(judged(&format!("05T10:{minutes}"), "a", "passed"));

            let round = &of(&entries).exercises["a"].rounds[0];
            assert_eq!(Rating::of(round, 15), expected, "{round:?}");
        }
    }
}

#[test]
fn a_reset_takes_away_the_learners_code_and_a_restore_brings_it_back() {
    let entries = [
        hint("05T10:00", "a", 1),
        judged("05T10:01", "a", "tests_failed"),
        Entry::event(at("05T10:02"), "a", Event::Reset),
        Entry::restored(at("05T10:03"), "a", None),
    ];
    let after = |count: usize| of(&entries[..count]).exercises["a"].has_own_code;
    assert_eq!([1, 2, 3, 4].map(after), [false, true, false, true]);
}

#[test]
fn streak_counts_consecutive_days_and_survives_until_today_ends() {
    let activity = of(&[
        judged("05T10:00", "a", "tests_failed"),
        judged("06T10:00", "a", "tests_failed"),
        judged("07T23:59", "a", "tests_failed"),
        judged("09T10:00", "a", "tests_failed"),
    ]);
    let no_days_off = DaysOff::default();
    let streak = |day| activity.streak(date(2026, 1, day), &no_days_off);
    assert_eq!(
        [streak(7), streak(8), streak(9), streak(10), streak(11)],
        [3, 3, 1, 1, 0]
    );
    assert_eq!(activity.longest_streak(&no_days_off), 3);
    assert_eq!(
        Activity::default().streak(date(2026, 1, 5), &no_days_off),
        0
    );
}

#[test]
fn a_day_off_never_ends_a_streak_and_counts_if_it_was_used() {
    // January 9 is a Friday.
    let activity = of(&[
        judged("07T10:00", "a", "tests_failed"),
        judged("09T10:00", "a", "tests_failed"),
        judged("12T10:00", "a", "tests_failed"),
        judged("13T10:00", "a", "tests_failed"),
    ]);
    let days_off: DaysOff = "sat,sun,tue".parse().unwrap();

    let streaks = [11, 12, 14, 15].map(|day| activity.streak(date(2026, 1, day), &days_off));
    assert_eq!(streaks, [1, 2, 3, 0]);
    assert_eq!(activity.longest_streak(&days_off), 3);
}

#[test]
fn days_use_the_learners_time_zone() {
    let mut activity = Activity::default();
    let tokyo = TimeZone::fixed(jiff::tz::offset(9));
    activity.apply(&judged("05T20:00", "a", "passed"), &tokyo);
    assert!(activity.days.contains_key(&date(2026, 1, 6)));
}

#[test]
fn cached_result_matches_a_full_read() {
    let dir = tempfile::tempdir().unwrap();
    let (path, cache) = (dir.path().join("history.jsonl"), dir.path().join("cache"));
    let summarizer = Summarizer {
        disk: &RealDisk,
        path: &path,
        cache_dir: cache.clone(),
        zone: &TimeZone::UTC,
        names: &Names::new(),
    };
    let read = || summarizer.activity().unwrap();
    assert_eq!(read(), Activity::default());
    let entries = [
        judged("05T10:00", "a", "tests_failed"),
        judged("05T10:02", "a", "passed"),
        judged("05T10:09", "b", "tests_failed"),
    ];
    for (index, entry) in entries.iter().enumerate() {
        history::append(&RealDisk, &path, &[entry]).unwrap();
        assert_eq!(read(), of(&entries[..=index]));
        assert_eq!(read(), of(&entries[..=index]), "from the cache alone");
    }
    // A different history of the same length, then a corrupted cache.
    let other = std::fs::read_to_string(&path)
        .unwrap()
        .replace("\"b\"", "\"c\"");
    std::fs::write(&path, other).unwrap();
    assert!(read().exercises.contains_key("c"));
    std::fs::write(cache.join("activity.json"), "{").unwrap();
    assert!(read().exercises.contains_key("c"));
    // A torn line is read once it is complete.
    let whole = std::fs::read(&path).unwrap();
    std::fs::write(&path, &whole[..whole.len() - 5]).unwrap();
    assert!(!read().exercises.contains_key("c"));
    std::fs::write(&path, &whole).unwrap();
    assert!(read().exercises.contains_key("c"));
}
