//! Tests of merging the work of two computers, one of which may have an earlier release.

use super::*;

/// Returns a workspace with one pass and one skip, and a copy of it.
pub(super) fn two_computers() -> [TestDir; 2] {
    let first = TestDir::new();
    let mut store = first.open();
    store.update(|it| it.set_roadmap("junior")).unwrap();
    pass(&mut store, "stack", 0);
    skip(&mut store, "old", true);

    let second = TestDir::new();
    for name in ["progress.toml", "history.jsonl"] {
        second.write(name, first.text(name));
    }
    [first, second]
}

fn skip(store: &mut Store, exercise: &str, is_skipped: bool) {
    store
        .update(|it| it.set_skipped(exercise, is_skipped))
        .unwrap();
}

fn skipped(progress: &Progress) -> Vec<&str> {
    progress.skipped.iter().map(String::as_str).collect()
}

/// Returns a copy of `ours` with all lines of both histories, as after a union merge.
pub(super) fn union(ours: &TestDir, theirs: &TestDir) -> TestDir {
    let merged = TestDir::new();
    merged.write("progress.toml", ours.text("progress.toml"));
    let history = ours.text("history.jsonl") + &theirs.text("history.jsonl");
    merged.write("history.jsonl", history);
    merged
}

/// Merges in both orders, and asserts that the results agree and that reading them writes nothing.
fn merged([first, second]: &[TestDir; 2]) -> Progress {
    let [one, other] = [union(first, second), union(second, first)].map(|state_dir| {
        let before = state_dir.text("history.jsonl");
        let mut store = state_dir.open();
        let progress = store.progress().clone();
        assert_eq!(state_dir.text("history.jsonl"), before);

        store.update(|it| it.warm_up = true).unwrap();
        store.update(|it| it.warm_up = false).unwrap();
        assert_eq!(*store.progress(), progress);
        assert_eq!(state_dir.replayed(), progress);
        progress
    });
    assert_eq!(one, other);
    one
}

#[test]
fn both_sides_count_whatever_their_clocks_say() {
    let computers = two_computers();
    let [mut first, mut second] = computers.each_ref().map(TestDir::open);
    pass(&mut first, "queue", 1);
    skip(&mut first, "one", true);
    skip(&mut first, "old", false);
    pass(&mut second, "heap", -1_000_000);
    skip(&mut second, "two", true);
    second.reopen("stack", at(-1_000_000)).unwrap();

    let progress = merged(&computers);
    assert_eq!(Vec::from_iter(progress.done.keys()), ["heap", "queue"]);
    assert_eq!(skipped(&progress), ["one", "two"]);
}

#[test]
fn a_queued_review_merges_unless_the_other_side_has_reset_the_exercise() {
    for is_reset in [false, true] {
        let computers = two_computers();
        let [mut first, mut second] = computers.each_ref().map(TestDir::open);
        let day = jiff::civil::date(2026, 1, 6);
        let queued = first.update(|it| it.queued_reviews.insert("stack".into(), day));
        queued.unwrap();
        pass(&mut second, "heap", 1);
        if is_reset {
            second.reopen("stack", at(2)).unwrap();
        }

        assert_eq!(merged(&computers).queued_reviews.is_empty(), is_reset);
    }
}

#[test]
fn one_side_only_takes_back_what_it_has_seen() {
    let computers = two_computers();
    let [mut first, mut second] = computers.each_ref().map(TestDir::open);
    pass(&mut first, "queue", 1);
    skip(&mut first, "one", true);
    pass(&mut second, "queue", 2);
    second.reopen("queue", at(3)).unwrap();
    skip(&mut second, "one", true);
    skip(&mut second, "one", false);

    let progress = merged(&computers);
    assert_eq!(progress.done["queue"].at, at(1));
    assert_eq!(skipped(&progress), ["old", "one"]);
}

#[test]
fn the_later_of_two_choices_counts_and_the_place_is_not_a_finished_exercise() {
    let computers = two_computers();
    let [mut first, mut second] = computers.each_ref().map(TestDir::open);
    first.update(|it| it.set_roadmap("mid")).unwrap();
    pass(&mut first, "queue", 1);
    first.update(|it| it.set_current("heap")).unwrap();
    second.update(|it| it.set_roadmap("senior")).unwrap();
    second.update(|it| it.set_current("queue")).unwrap();

    let progress = merged(&computers);
    assert_eq!(progress.roadmap(), "senior");
    assert_eq!(progress.current.as_deref(), Some("heap"));
}

#[test]
fn two_computers_can_each_merge_the_other_and_go_on() {
    let computers = two_computers();
    skip(&mut computers[0].open(), "one", true);
    skip(&mut computers[1].open(), "two", true);

    let [first, second] = &computers;
    let crossed = [union(first, second), union(second, first)];
    skip(&mut crossed[0].open(), "one", false);
    skip(&mut crossed[1].open(), "two", false);

    assert_eq!(skipped(&merged(&crossed)), ["old"]);
}

#[test]
fn what_an_earlier_release_only_wrote_to_the_file_is_added_to_the_history() {
    let [ours, theirs] = two_computers();
    skip(&mut ours.open(), "one", true);
    let edited = theirs.text("progress.toml");
    let edited = edited.replace(r#"skipped = ["old"]"#, r#"skipped = ["two"]"#);
    theirs.write("progress.toml", edited.replace("junior", "mid"));

    let state_dir = union(&theirs, &ours);
    let mut store = state_dir.open();
    pass(&mut store, "queue", 1);

    let progress = state_dir.replayed();
    assert_eq!(skipped(&progress), ["one", "two"]);
    assert_eq!(progress.roadmap(), "mid");
}

#[test]
fn lines_that_a_union_puts_under_another_header_keep_their_meaning() {
    let [state_dir, _] = two_computers();
    let mut store = state_dir.open();
    let removed = store.progress().done["stack"].at;
    store.reopen("stack", at(1)).unwrap();

    // This is valid TOML, in which their skips belong to our pass.
    let union = format!(
        "format_version = 1\nskipped = [\"old\"]\nhistory_bytes = 10\n\n\
         [done.queue]\nat = \"{removed}\"\nhash = \"00\"\n\
         skipped = [\"old\", \"two\"]\nhistory_bytes = 20\n\n# end of progress\n"
    );
    state_dir.write("progress.toml", union);

    let store = state_dir.open();
    assert_eq!(skipped(store.progress()), ["old", "two"]);
    assert!(store.progress().done.is_empty());
}

#[test]
fn a_newer_format_is_recognized_wherever_a_union_puts_its_version() {
    let [state_dir, _] = two_computers();
    let union = "format_version = 2\nhistory_bytes = 10\n\n[hints]\n\
                 format_version = 3\nhistory_bytes = 20\n\n# end of progress\n";
    state_dir.write("progress.toml", union);

    let (mut store, notice) = state_dir.open_with_notice();
    assert!(notice.contains("newer release"), "{notice}");
    assert!(try_pass(&mut store, "trie", 9).is_err());
}

/// The progress file of release 0.14 after a conflict.
const CONFLICT: &str = r#"format_version = 1
roadmap = "junior"
<<<<<<< HEAD
skipped = ["one"]
history_bytes = 10
=======
skipped = ["two"]
history_bytes = 20
>>>>>>> 1234567 (work)

[languages]
order = ["python"]
rust_exercises = false

# end of progress
"#;

#[test]
fn conflict_markers_are_merged_and_removed() {
    let line =
        |name| format!(r#"{{"at":"2026-01-01T00:00:00Z","exercise":"{name}","verdict":"passed"}}"#);
    let history = [
        "<<<<<<< HEAD",
        &line("stack"),
        "=======",
        &line("queue"),
        ">>>>>>> main",
    ];
    let state_dir = TestDir::new();
    state_dir.write("history.jsonl", history.join("\n"));
    state_dir.write("progress.toml", CONFLICT);
    state_dir.write("progress.toml.bak", CONFLICT);

    let (store, notice) = state_dir.open_with_notice();
    assert!(notice.contains("both sides of a Git conflict"), "{notice}");
    assert_eq!(done(&store), ["queue", "stack"]);
    assert_eq!(skipped(store.progress()), ["one", "two"]);
    assert_eq!(store.progress().languages.first().name(), "python");
    assert_eq!(state_dir.replayed(), *state_dir.open().progress());
    for name in state_dir.names() {
        assert!(!state_dir.text(&name).contains("<<<"), "{name}");
    }
}

/// Returns a history with a conflict in which each of one side's lines begins with `sign`.
fn conflict_with_signs(sign: &str) -> String {
    let [stack, queue] = ["stack", "queue"].map(|name| {
        format!(r#"{{"at":"2026-01-01T00:00:00Z","exercise":"{name}","verdict":"passed"}}"#)
    });
    format!("<<<<<<< 1\n%%%%%%% a\n{sign}{stack}\n+++++++ b\n{queue}\n>>>>>>> 1 ends\n")
}

#[test]
fn a_conflict_from_jujutsu_keeps_both_sides() {
    let state_dir = TestDir::new();
    state_dir.write("history.jsonl", conflict_with_signs("+"));
    state_dir.write("progress.toml", CONFLICT);

    let (store, _) = state_dir.open_with_notice();
    assert_eq!(done(&store), ["queue", "stack"]);
    let history = state_dir.text("history.jsonl");
    assert!(history.lines().all(|it| it.starts_with('{')), "{history}");
}

#[test]
fn a_conflict_in_an_unknown_form_is_left_alone() {
    let state_dir = TestDir::new();
    let history = conflict_with_signs("> ");
    state_dir.write("history.jsonl", &history);
    state_dir.write("progress.toml", CONFLICT);

    let (_, notice) = state_dir.open_with_notice();
    assert!(notice.contains("left as it is"), "{notice}");
    assert_eq!(state_dir.text("history.jsonl"), history);
    assert_eq!(state_dir.text("progress.toml"), CONFLICT);
}

#[test]
fn a_merged_file_that_an_earlier_release_rejected_still_counts() {
    let [state_dir, _] = two_computers();
    state_dir.write("progress.toml.damaged-2026-01-01T00-00-00Z", CONFLICT);

    let (store, _) = state_dir.open_with_notice();
    assert_eq!(skipped(store.progress()), ["old", "one", "two"]);
    assert_eq!(state_dir.open().progress(), store.progress());
}
