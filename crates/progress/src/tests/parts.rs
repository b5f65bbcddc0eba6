//! Tests of how the store remembers an exercise's passed parts.

use super::*;

fn fail_after(store: &mut Store, parts: usize, second: i64) {
    let time = Duration::ZERO;
    let mut entry = Entry::judged(at(second), "long", "tests_failed", time, time, "cd34");
    entry.parts = Some(parts);
    store.record(&entry).unwrap();
}

fn reset(store: &mut Store) {
    store
        .record(&Entry::event(at(5), "long", Event::Reset))
        .unwrap();
}

fn passed(store: &Store) -> usize {
    store.progress().parts.get("long").copied().unwrap_or(0)
}

#[test]
fn parts_stay_passed_until_the_exercise_passes_or_starts_over() {
    let endings: [fn(&mut Store); 5] = [
        reset,
        |store| pass(store, "long", 5),
        |store| store.reopen("long", at(5)).unwrap(),
        |store| store.review("long", "cd34", at(5)).unwrap(),
        |store| store.credit("long", "cd34", at(5)).unwrap(),
    ];
    for end in endings {
        let state_dir = TestDir::new();
        let mut store = state_dir.open();
        fail_after(&mut store, 2, 0);
        fail_after(&mut store, 1, 1);
        assert_eq!([passed(&store), passed(&state_dir.open())], [2, 2]);
        pass(&mut store, "other", 2);
        assert_eq!(passed(&state_dir.open()), 2);
        end(&mut store);
        assert_eq!([passed(&store), passed(&state_dir.open())], [0, 0]);
    }
}

#[test]
fn parts_that_an_earlier_release_only_logged_are_found() {
    let state_dir = TestDir::new();
    let history =
        r#"{"at":"2026-01-01T00:00:00Z","exercise":"long","verdict":"tests_failed","parts":2}"#;
    state_dir.write("history.jsonl", format!("{history}\n"));
    let bytes = history.len() + 1;
    let progress = format!("format_version = 1\nhistory_bytes = {bytes}\n# end of progress\n");
    state_dir.write("progress.toml", progress);
    assert_eq!(passed(&state_dir.open()), 2);
}

#[test]
fn a_conflict_copy_adds_its_parts_unless_they_were_reset() {
    let elsewhere = TestDir::new();
    fail_after(&mut elsewhere.open(), 2, 0);
    pass(&mut elsewhere.open(), "other", 1);
    let state_dir = TestDir::new();
    let merged = || {
        state_dir.write("progress-laptop.toml", elsewhere.text("progress.toml"));
        state_dir.open_with_notice().0
    };
    fail_after(&mut state_dir.open(), 1, 2);
    assert_eq!(passed(&merged()), 2);
    reset(&mut state_dir.open());
    assert_eq!(passed(&merged()), 0);
}

/// Passes parts of a subdivision in which each of two original parts has become three.
fn pass_subdivided(progress: &mut Progress, passed: usize) {
    progress.parts.insert("long/6".into(), passed);
}

fn passed_subdivided(progress: &Progress, name: &str) -> usize {
    let divisions = backlings_course::Divisions::new(&[vec![3, 6]], 6);
    current_count(&progress.parts, name, &divisions)
}

#[test]
fn an_earlier_releases_reset_removes_subdivided_parts_that_its_progress_file_keeps() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    store.update(|it| pass_subdivided(it, 5)).unwrap();
    let bytes_before = state_dir.text("history.jsonl").len();
    reset(&mut store);
    fail_after(&mut store, 1, 6);

    // Release 0.15 preserves both keys without knowing them, and writes valid checksums.
    let file = state_dir.text("progress.toml");
    let (text, checksums) = file.split_once("# checksums: ").unwrap();
    let (_, ending) = checksums.split_once(' ').unwrap();
    let text = text.replace("long = 1\n", "long = 1\n\"long/6\" = 5\n");
    let bytes = state_dir.text("history.jsonl").len();
    let keys = format!(
        "format_version = 1\nparts_history_bytes = {bytes}\nsubdivisions_history_bytes = {bytes_before}"
    );
    let text = text.replace("format_version = 2", &keys);
    let checksum = progress_file::format::checksum(text.as_bytes());
    state_dir.write(
        "progress.toml",
        format!("{text}# checksums: {checksum} {ending}"),
    );

    assert_eq!(passed_subdivided(state_dir.open().progress(), "long"), 3);
}

#[test]
fn a_reset_on_one_computer_only_loses_to_a_subdivided_part_that_passed_since() {
    let mut base = Progress::default();
    pass_subdivided(&mut base, 4);
    let mut further = base.clone();
    pass_subdivided(&mut further, 5);
    let was_reset = Progress::default();

    let merged = |ours, theirs| {
        model::merge::three_way(&base, ours, theirs, |_, _| model::merge::Side::Ours)
    };
    assert_eq!(merged(&was_reset, &further), further);
    assert_eq!(merged(&further, &was_reset), further);
    assert_eq!(merged(&base, &was_reset), was_reset);
}

#[test]
fn subdivided_parts_follow_a_renamed_exercise() {
    let mut progress = Progress::default();
    pass_subdivided(&mut progress, 2);
    progress.rename("long", "longer");

    assert_eq!(passed_subdivided(&progress, "longer"), 2);
    assert!(!progress.has_passed_parts("long"));
}
