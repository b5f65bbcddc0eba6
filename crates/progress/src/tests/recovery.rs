//! Tests of recovery from corrupted, missing and read-only files.

use super::*;

/// Creates a store with three passes, a hint and a current exercise. Also returns the contents of
/// its progress file.
fn sample() -> (TestDir, String) {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    for (second, exercise) in (0..).zip(["stack", "queue", "heap"]) {
        pass(&mut store, exercise, second);
    }
    store.show_hint("trie", at(3)).unwrap();
    store
        .update(|progress| progress.set_current("trie"))
        .unwrap();
    let text = state_dir.text("progress.toml");
    (state_dir, text)
}

const DONE: [&str; 3] = ["heap", "queue", "stack"];

fn aside(state_dir: &TestDir, of: &str) -> Vec<String> {
    let mut names = state_dir.names();
    names.retain(|name| name.starts_with(&format!("{of}.damaged-")));
    names
}

#[test]
fn corrupted_file_is_renamed_and_rebuilt() {
    for (bytes, why) in [
        (b"".as_slice(), "it is empty"),
        (b"caf\xe9", "it is not valid UTF-8"),
        (b"hello", "it is truncated"),
        (
            b"# end of progress",
            "`format_version` is missing or invalid",
        ),
        (
            b"format_version = 1\ntrack = [\n# end of progress\n",
            "line 2: ",
        ),
    ] {
        let (state_dir, _) = sample();
        state_dir.write("progress.toml", bytes);
        let (store, notice) = state_dir.open_with_notice();
        assert_eq!(done(&store), DONE);
        assert_eq!(store.progress().hints_shown("trie"), 1);
        let names = aside(&state_dir, "progress.toml");
        assert_eq!(names.len(), 1);
        assert_eq!(fs::read(state_dir.path(&names[0])).unwrap(), bytes);
        let path = state_dir.path("progress.toml");
        let expected = format!("{} was corrupted ({why}", path.display());
        assert!(notice.starts_with(&expected), "{notice}");
        let rest = format!(
            "; renamed to {}; rebuilt from progress.toml.bak and the history: 3 exercises done",
            names[0]
        );
        assert!(notice.ends_with(&rest), "{notice}");
        // The repair is permanent, and the next corrupted file gets a different name.
        assert_eq!(state_dir.open().progress(), store.progress());
        state_dir.write("progress.toml", bytes);
        let (store, _) = state_dir.open_with_notice();
        assert_eq!(done(&store), DONE);
        assert_eq!(aside(&state_dir, "progress.toml").len(), 2);
    }
}

#[test]
fn missing_file_is_rebuilt() {
    let (state_dir, _) = sample();
    fs::remove_file(state_dir.path("progress.toml")).unwrap();
    let (store, notice) = state_dir.open_with_notice();
    assert!(
        notice.contains("progress.toml was missing; rebuilt from"),
        "{notice}"
    );
    assert_eq!(done(&store), DONE);
    fs::remove_file(state_dir.path("progress.toml")).unwrap();
    fs::remove_file(state_dir.path("history.jsonl")).unwrap();
    let (store, notice) = state_dir.open_with_notice();
    assert!(
        notice.ends_with("rebuilt from progress.toml.bak: 3 exercises done"),
        "{notice}"
    );
    assert_eq!(done(&store), DONE);
}

#[test]
fn backup_supplies_data_that_the_history_lacks() {
    let (state_dir, text) = sample();
    let text = text.replace("track = \"\"", "track = \"official\"\nmood = 1");
    state_dir.write("progress.toml", &text);
    let mut store = state_dir.open();
    store
        .update(|progress| progress.set_roadmap("mid"))
        .unwrap();
    state_dir.write("progress.toml", "x");
    let (store, _) = state_dir.open_with_notice();
    assert_eq!(store.progress().course.as_deref(), Some("official"));
    assert!(state_dir.text("progress.toml").contains("mood = 1"));
}

#[test]
fn salvaged_data_takes_precedence_over_the_backup() {
    let (state_dir, _) = sample();
    let mut store = state_dir.open();
    store
        .update(|progress| progress.set_roadmap("mid"))
        .unwrap();
    let text = state_dir.text("progress.toml");
    state_dir.write("progress.toml", text.replace("# end of progress", "# end"));
    let (store, _) = state_dir.open_with_notice();
    assert_eq!(store.progress().roadmap(), "mid");
    assert_eq!(done(&store), DONE);
}

#[test]
fn open_store_repairs_later_corruption() {
    let (state_dir, _) = sample();
    let mut store = state_dir.open();
    state_dir.write("progress.toml", "x");
    pass(&mut store, "trie", 9);
    assert_eq!(store.take_notices().len(), 1);
    assert_eq!(done(&state_dir.open()), ["heap", "queue", "stack", "trie"]);
    state_dir.write("progress.toml", "y");
    store.refresh().unwrap();
    assert_eq!(store.take_notices().len(), 1);
    assert_eq!(done(&store), ["heap", "queue", "stack", "trie"]);
    assert_eq!(aside(&state_dir, "progress.toml").len(), 2);
}

#[test]
fn directories_in_place_of_files_are_moved_aside() {
    for name in [
        "progress.toml",
        "progress.toml.bak",
        "history.jsonl",
        "lock",
    ] {
        let (state_dir, _) = sample();
        fs::remove_file(state_dir.path(name)).unwrap();
        fs::create_dir_all(state_dir.path(name).join("inside")).unwrap();
        let (mut store, _) = Store::open(&state_dir.state()).unwrap();
        pass(&mut store, "trie", 9);
        assert_eq!(done(&state_dir.open()), ["heap", "queue", "stack", "trie"]);
        assert!(state_dir.path(name).is_file(), "{name}");
        let names = aside(&state_dir, name);
        assert!(state_dir.path(&names[0]).join("inside").is_dir(), "{name}");
    }
}

#[test]
fn file_in_place_of_the_snapshot_directory_is_moved_aside() {
    let (state_dir, _) = sample();
    fs::remove_dir_all(state_dir.path("attempts")).unwrap();
    state_dir.write("attempts", "mine");
    let mut store = state_dir.open();
    pass(&mut store, "trie", 9);
    assert_eq!(store.snapshots("01_structures/trie").unwrap().len(), 1);
    assert_eq!(state_dir.text(&aside(&state_dir, "attempts")[0]), "mine");
}

#[test]
fn pass_counts_even_if_its_snapshot_fails() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let passed = Passed {
        exercise: "stack",
        folder: "../outside",
        hash: "ab",
        at: at(0),
        compile: Duration::ZERO,
        run: Duration::ZERO,
    };
    store.pass(&passed, &[("stack.rs", "")]).unwrap();
    let notices = store.take_notices();
    let notice = notices[0].to_string();
    assert!(
        notice.starts_with(
            "stack is done, but a snapshot of your solution could not be saved: cannot save `../"
        ),
        "{notice}"
    );
    assert_eq!(done(&state_dir.open()), ["stack"]);
}

#[test]
fn newer_format_is_read_but_never_written() {
    let (state_dir, text) = sample();
    let newer = text.replace("format_version = 2", "format_version = 3");
    // A newer backup counts too, because the same release must have written the main file.
    for (progress, backup) in [(&newer, &text), (&"x".to_string(), &newer)] {
        state_dir.write("progress.toml", progress);
        state_dir.write("progress.toml.bak", backup);
        let (mut store, notice) = state_dir.open_with_notice();
        let expected = "was written by a newer release of backlings (format 3): update backlings";
        assert!(notice.contains(expected), "{notice}");
        assert_eq!(done(&store), DONE);
        let before = state_dir.text("history.jsonl");
        let refused = [
            try_pass(&mut store, "trie", 9).unwrap_err(),
            store.update(|_| ()).unwrap_err(),
            store.show_hint("trie", at(9)).unwrap_err(),
            store.reopen("stack", at(9)).unwrap_err(),
            store
                .record(&Entry::event(at(9), "trie", Event::Reset))
                .unwrap_err(),
            store
                .save_snapshot("01_structures/trie", &[("trie.rs", "")], "reset", at(9), "")
                .unwrap_err(),
        ];
        for error in refused {
            assert!(error.to_string().contains(expected), "{error}");
        }
        assert_eq!(state_dir.text("progress.toml"), *progress);
        assert_eq!(state_dir.text("history.jsonl"), before);
    }
}

#[test]
fn format_upgraded_while_open_is_not_overwritten() {
    let (state_dir, text) = sample();
    let mut store = state_dir.open();
    let newer = text.replace("format_version = 2", "format_version = 3");
    state_dir.write("progress.toml", &newer);
    store
        .update(|progress| progress.set_current("x"))
        .unwrap_err();
    assert_eq!(state_dir.text("progress.toml"), newer);
    // Writes succeed again once the file is back in the supported format.
    state_dir.write("progress.toml", &text);
    store.refresh().unwrap();
    store.update(|progress| progress.set_current("x")).unwrap();
}

#[test]
fn replaced_history_adds_passes_and_removes_none() {
    let (state_dir, _) = sample();
    // This history is shorter than the previous one, as if it came from another machine.
    let time = Duration::ZERO;
    let other = Entry::judged(at(-9), "trie", "passed", time, time, "");
    let line = serde_json::to_string(&other).unwrap();
    state_dir.write("history.jsonl", format!("{line}\n"));
    assert_eq!(done(&state_dir.open()), ["heap", "queue", "stack", "trie"]);
    fs::remove_file(state_dir.path("history.jsonl")).unwrap();
    assert_eq!(done(&state_dir.open()), DONE);
}

#[test]
fn torn_history_can_be_appended_to() {
    let (state_dir, _) = sample();
    let whole = state_dir.text("history.jsonl");
    state_dir.write("history.jsonl", format!("{whole}{{\"at\":\"20"));
    let mut store = state_dir.open();
    pass(&mut store, "trie", 9);
    let text = state_dir.text("history.jsonl");
    assert!(text.starts_with(&format!("{whole}{{\"at\":\"20\n{{\"at\"")));
    assert_eq!(store.history(|_| ()).unwrap(), 1);
    fs::remove_file(state_dir.path("progress.toml")).unwrap();
    fs::remove_file(state_dir.path("progress.toml.bak")).unwrap();
    let (store, _) = state_dir.open_with_notice();
    assert_eq!(done(&store), ["heap", "queue", "stack", "trie"]);
}

#[test]
fn file_in_place_of_the_state_directory_is_reported_with_a_fix() {
    let state_dir = TestDir::new();
    fs::write(state_dir.state(), "").unwrap();
    let error = Store::open(&state_dir.state()).err().unwrap().to_string();
    if cfg!(unix) {
        assert!(error.contains("move the file"), "{error}");
    }
}

/// Runs `work` on a thread with unprivileged file access, even if the tests run as root.
#[cfg(target_os = "linux")]
fn unprivileged<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    std::thread::scope(|scope| {
        let thread = scope.spawn(|| {
            // SAFETY: `setfsuid` only takes an integer. On Linux it affects just the calling
            // thread, which ends with this closure.
            unsafe { libc::setfsuid(65534) };
            work()
        });
        thread.join().unwrap()
    })
}

#[cfg(target_os = "linux")]
#[test]
fn read_only_directory_can_be_opened() {
    use std::os::unix::fs::PermissionsExt;
    let mode = |path: &std::path::Path, mode| {
        fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
    };
    let (state_dir, text) = sample();
    mode(state_dir.dir.path(), 0o755);
    mode(&state_dir.state(), 0o555);
    mode(&state_dir.path("lock"), 0o444);
    unprivileged(|| {
        let mut store = state_dir.open();
        assert_eq!(done(&store), DONE);
        let error = try_pass(&mut store, "trie", 9).unwrap_err().to_string();
        assert!(
            error.contains("you need read and write permission"),
            "{error}"
        );
        assert_eq!(done(&store), DONE);
    });
    assert_eq!(state_dir.text("progress.toml"), text);
    // A corrupted file can't be renamed here, so the progress is recovered in memory and a notice
    // reports it.
    state_dir.write("progress.toml", "x");
    unprivileged(|| {
        let (store, notice) = state_dir.open_with_notice();
        assert_eq!(done(&store), DONE);
        assert!(
            notice.contains("the recovered progress could not be saved"),
            "{notice}"
        );
    });
    assert_eq!(state_dir.text("progress.toml"), "x");
    // An unreadable file must not be treated as missing.
    for (path, bits) in [
        (state_dir.path("progress.toml"), 0o000),
        (state_dir.state(), 0o000),
    ] {
        mode(&path, bits);
        let error = unprivileged(|| Store::open(&state_dir.state()).err().unwrap().to_string());
        assert!(error.starts_with("cannot read "), "{error}");
        assert!(
            error.contains("you need read and write permission"),
            "{error}"
        );
    }
    mode(&state_dir.state(), 0o755);
}
