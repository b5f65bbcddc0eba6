//! Tests of the store's normal operation.

use super::*;

#[test]
fn reading_creates_no_files() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    assert!(!store.refresh().unwrap());
    store.update(|_| ()).unwrap();
    assert!(store.snapshots("01_structures/stack").unwrap().is_empty());
    assert_eq!(
        store
            .history(|_| panic!("the history should be empty"))
            .unwrap(),
        0
    );
    assert!(state_dir.names().is_empty());
}

#[test]
fn pass_is_written_to_progress_history_and_snapshot() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);

    let history = state_dir.text("history.jsonl");
    let lines = Vec::from_iter(history.lines());
    let [pass_line, snapshot_line] = lines[..] else {
        panic!("{history}");
    };
    assert!(pass_line.starts_with(
        "{\"at\":\"2025-11-22T12:41:00Z\",\"exercise\":\"stack\",\"verdict\":\"passed\",\
         \"compile_ms\":80,\"run_ms\":3,\"hash\":\"ab12\",\"after\":\"\",\"id\":"
    ));
    let snapshot: serde_json::Value = serde_json::from_str(snapshot_line).unwrap();
    assert_eq!(snapshot["snapshot"]["done"]["stack"]["hash"], "ab12");

    let progress = state_dir.text("progress.toml");
    let (keys, _) = progress.split_once("# checksums: ").unwrap();
    let bytes = history.len();
    let head = &snapshot["id"];
    assert_eq!(
        keys,
        format!(
            "format_version = 2\n\
             # Your progress in this workspace. Maintained by backlings.\n\
             track = \"\"\n\
             roadmap = \"\"\n\
             history_bytes = {bytes}\n\
             history_head = {head}\n\
             \n\
             [done.stack]\n\
             at = \"2025-11-22T12:41:00Z\"\n\
             hash = \"ab12\"\n\
             \n\
             [hints]\n\
             \n"
        )
    );

    let attempt = "attempts/01_structures/stack/2025-11-22T12-41-00Z";
    assert_eq!(state_dir.text(&format!("{attempt}/stack.rs")), "// stack 0");
    assert_eq!(
        state_dir.text(&format!("{attempt}/attempt.toml")),
        "why = \"passed\"\nat = \"2025-11-22T12:41:00Z\"\nhash = \"ab12\"\nfiles = [\"stack.rs\"]\n"
    );
    assert_eq!(state_dir.open().progress(), store.progress());
}

#[test]
fn follow_up_change_is_written_with_the_pass() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let passed = Passed {
        exercise: "stack",
        folder: "01_structures/stack",
        hash: "ab12",
        at: at(0),
        compile: Duration::ZERO,
        run: Duration::ZERO,
    };
    let files = [("stack.rs", "")];
    store
        .pass_and(&passed, &files, |progress| {
            assert!(progress.is_done("stack"));
            progress.set_current("queue");
        })
        .unwrap();
    assert_eq!(
        state_dir.open().progress().current.as_deref(),
        Some("queue")
    );
    assert!(
        !state_dir.path("progress.toml.bak").exists(),
        "there should be only one write"
    );
}

#[test]
fn settings_and_hints_are_persisted() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    store
        .update(|progress| {
            progress.course = Some("official".into());
            progress.set_roadmap("junior");
            progress.set_current("queue");
        })
        .unwrap();
    assert_eq!(store.show_hint("queue", at(0)).unwrap(), 1);
    assert_eq!(store.show_hint("queue", at(1)).unwrap(), 2);
    let again = state_dir.open();
    let progress = again.progress();
    assert_eq!(progress.course.as_deref(), Some("official"));
    assert_eq!(progress.roadmap(), "junior");
    assert_eq!(progress.current.as_deref(), Some("queue"));
    assert_eq!(progress.hints_shown("queue"), 2);
    assert_eq!(progress.hints_shown("stack"), 0);
}

#[test]
fn two_instances_do_not_lose_updates() {
    let state_dir = TestDir::new();
    let (mut one, mut two) = (state_dir.open(), state_dir.open());
    pass(&mut one, "stack", 0);
    pass(&mut two, "queue", 1);
    assert_eq!(done(&two), ["queue", "stack"]);
    assert_eq!(done(&one), ["stack"]);
    assert!(one.refresh().unwrap());
    assert_eq!(done(&one), ["queue", "stack"]);
    assert!(!one.refresh().unwrap());
    assert_eq!(one.show_hint("heap", at(2)).unwrap(), 1);
    assert_eq!(two.show_hint("heap", at(3)).unwrap(), 2);
    two.update(|progress| progress.set_current("heap")).unwrap();
    one.update(|progress| progress.set_roadmap("mid")).unwrap();
    assert_eq!(one.progress().current.as_deref(), Some("heap"));
    assert_eq!(done(&state_dir.open()), ["queue", "stack"]);
}

#[test]
fn pass_is_replayed_from_the_history() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    let entry = Entry::judged(
        at(5),
        "queue",
        "passed",
        Duration::ZERO,
        Duration::ZERO,
        "cd",
    );
    state_dir.append_as_earlier_release(&entry);
    let mut again = state_dir.open();
    assert_eq!(done(&again), ["queue", "stack"]);
    assert_eq!(again.progress().done["queue"].hash, "cd");
    // Reading doesn't update the file, but the next change does.
    assert!(!state_dir.text("progress.toml").contains("queue"));
    again.update(|progress| progress.set_current("x")).unwrap();
    assert!(state_dir.text("progress.toml").contains("[done.queue]"));
}

#[test]
fn reopened_exercise_stays_pending() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    pass(&mut store, "queue", 1);
    store.reopen("stack", at(2)).unwrap();
    assert_eq!(done(&state_dir.open()), ["queue"]);
    // The same is true if only the history survives.
    fs::remove_file(state_dir.path("progress.toml")).unwrap();
    fs::remove_file(state_dir.path("progress.toml.bak")).unwrap();
    let (mut store, notice) = state_dir.open_with_notice();
    assert!(
        notice.contains("rebuilt from the history: 1 exercise done"),
        "{notice}"
    );
    pass(&mut store, "stack", 3);
    assert_eq!(done(&state_dir.open()), ["queue", "stack"]);
}

#[test]
fn restored_pass_can_be_rebuilt_from_the_history() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    let reset = Entry {
        hash: "played".into(),
        ..Entry::event(at(1), "stack", Event::Reset)
    };
    store.record(&reset).unwrap();
    store.reopen("stack", at(1)).unwrap();
    let names = Names::from([("stack".to_string(), "pile".to_string())]);
    let with = |store: &Store, name: &str, hash: &str, names: &Names| {
        let done = store.pass_with(name, &[hash.to_string()], names).unwrap();
        done.map(|done| done.at)
    };
    for hash in ["ab12", "played"] {
        assert_eq!(with(&store, "stack", hash, &Names::new()), Some(at(0)));
        assert_eq!(with(&store, "pile", hash, &names), Some(at(0)));
    }
    assert_eq!(with(&store, "stack", "other", &Names::new()), None);
    let done = store.pass_with("stack", &["ab12".into()], &Names::new());
    store
        .restore("stack", done.unwrap().as_ref(), at(2))
        .unwrap();
    assert_eq!(store.progress().done["stack"].at, at(0));
    fs::remove_file(state_dir.path("progress.toml")).unwrap();
    fs::remove_file(state_dir.path("progress.toml.bak")).unwrap();
    let (store, _) = state_dir.open_with_notice();
    assert_eq!(store.progress().done["stack"].at, at(0));
}

#[test]
fn reopen_is_replayed_from_the_history() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    state_dir.append_as_earlier_release(&Entry::event(at(1), "stack", Event::Reopen));
    assert_eq!(done(&state_dir.open()), [] as [&str; 0]);
}

#[test]
fn the_order_of_the_entries_counts_even_if_the_clock_was_set_back() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 5);
    pass(&mut store, "queue", 5);

    let time = Duration::ZERO;
    let again = Entry::judged(at(3), "stack", "passed", time, time, "new");
    store.record(&again).unwrap();
    store.reopen("queue", at(1)).unwrap();

    assert_eq!(done(&store), ["stack"]);
    assert_eq!(store.progress().done["stack"].hash, "new");
    assert_eq!(state_dir.replayed(), *store.progress());
}

#[test]
fn unknown_keys_and_names_survive_writes() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    let text = state_dir.text("progress.toml");
    let text = text
        .replace("track =", "theme = \"dark\"\ntrack =")
        .replace(
            "[hints]",
            "[done.of_another_track]\nat = \"2020-01-01T00:00:00Z\"\nhash = \"\"\nstars = 3\n[hints]\nunheard_of = 2",
        );
    state_dir.write("progress.toml", text);
    pass(&mut store, "queue", 1);
    let text = state_dir.text("progress.toml");
    for kept in [
        "theme = \"dark\"",
        "[done.of_another_track]",
        "stars = 3",
        "unheard_of = 2",
    ] {
        assert!(text.contains(kept), "{kept} was lost:\n{text}");
    }
}

#[test]
fn crlf_and_byte_order_marks_are_accepted() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    store.show_hint("stack", at(1)).unwrap();
    for name in ["progress.toml", "history.jsonl"] {
        state_dir.write(name, state_dir.text(name).replace('\n', "\r\n"));
    }
    let text = format!("\u{feff}{}", state_dir.text("progress.toml"));
    state_dir.write("progress.toml", text);
    let mut store = state_dir.open();
    assert_eq!(done(&store), ["stack"]);
    assert_eq!(store.progress().hints_shown("stack"), 1);
    assert_eq!(store.history(|_| ()).unwrap(), 0);
    pass(&mut store, "queue", 2);
    assert_eq!(done(&state_dir.open()), ["queue", "stack"]);
}

#[test]
fn renamed_exercise_keeps_its_progress() {
    let mut progress = Progress::default();
    progress.pass("old", at(0), "a");
    progress.show_hint("old");
    progress.set_current("old");
    let renamed = |mut progress: Progress| {
        progress.rename("old", "new");
        progress
    };
    let once = renamed(progress.clone());
    assert_eq!(once.done["new"].hash, "a");
    assert_eq!(once.hints_shown("new"), 1);
    assert_eq!(once.current.as_deref(), Some("new"));
    assert!(!once.is_done("old") && once.hints_shown("old") == 0);
    assert_eq!(renamed(once.clone()), once);
    progress.pass("new", at(1), "b");
    assert_eq!(renamed(progress).done["new"].hash, "b");
}

#[test]
fn lock_timeout_names_the_holder() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    store.set_lock_timeout(Duration::from_millis(20));
    let held = fs::File::open(state_dir.path("lock")).unwrap();
    held.lock().unwrap();
    let before = state_dir.text("history.jsonl");
    let error = try_pass(&mut store, "queue", 1).unwrap_err();
    let text = error.to_string();
    if cfg!(unix) {
        let process = format!(
            "another instance of backlings (process {})",
            std::process::id()
        );
        assert!(text.contains(&process), "{text}");
    }
    assert!(matches!(error, StateError::Busy { .. }), "{text}");
    // Readers don't wait for the lock.
    assert_eq!(done(&state_dir.open()), ["stack"]);
    assert_eq!(state_dir.text("history.jsonl"), before);
    held.unlock().unwrap();
    pass(&mut store, "queue", 1);
}

#[test]
fn crashed_writers_temporary_files_are_removed() {
    let state_dir = TestDir::new();
    state_dir.write(".1-0.backlings-tmp", "half");
    let mut store = state_dir.open();
    pass(&mut store, "stack", 0);
    pass(&mut store, "queue", 0);
    assert_eq!(
        state_dir.names(),
        [
            "attempts",
            "history.jsonl",
            "progress.toml",
            "progress.toml.bak"
        ]
    );
}
