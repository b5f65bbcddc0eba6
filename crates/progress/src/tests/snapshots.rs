//! Tests of saving, listing and loading snapshots.

use super::*;

const FOLDER: &str = "01_structures/stack";

fn keep(store: &mut Store, text: &str, second: i64) -> String {
    let files = [("stack.rs", text)];
    let path = store.save_snapshot(FOLDER, &files, "reset", at(second), "ab");
    let path = path.unwrap();
    path.file_name().unwrap().to_str().unwrap().to_string()
}

#[test]
fn snapshot_names_sort_in_creation_order() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let mut names = vec![keep(&mut store, "0", 0)];
    for number in 1..12 {
        names.push(keep(&mut store, &number.to_string(), 0));
    }
    // The order is preserved even if the clock is set back.
    names.push(keep(&mut store, "back", -50));
    names.push(keep(&mut store, "later", 7));
    assert_eq!(names[0], "2025-11-22T12-41-00Z");
    assert_eq!(names[1], "2025-11-22T12-41-00Z-2");
    assert_eq!(names[12], "2025-11-22T12-41-00Z-13");
    assert_eq!(names[13], "2025-11-22T12-41-07Z");
    let attempts = store.snapshots(FOLDER).unwrap();
    let listed = attempts
        .iter()
        .map(|attempt| attempt.path.file_name().unwrap());
    assert!(listed.eq(names.iter().map(std::ffi::OsStr::new)));
    assert_eq!(attempts[12].at, at(-50));
    assert_eq!(attempts[12].why, "reset");
    assert_eq!(attempts[12].hash, "ab");
    let text = store.load(&attempts[12]).unwrap();
    assert_eq!(text, [("stack.rs".to_string(), b"back".to_vec())]);
}

#[test]
fn identical_consecutive_snapshots_are_saved_once() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let first = keep(&mut store, "one", 0);
    assert_eq!(keep(&mut store, "one", 5), first);
    let second = keep(&mut store, "two", 5);
    assert_ne!(second, first);
    // Only the latest snapshot is reused, which preserves the order of changes.
    assert_ne!(keep(&mut store, "one", 6), first);
    assert_eq!(store.snapshots(FOLDER).unwrap().len(), 3);
    // Renaming, adding or removing a file counts as a change.
    let more = [("stack.rs", "one"), ("more.rs", "")];
    store
        .save_snapshot(FOLDER, &more, "reset", at(7), "")
        .unwrap();
    let other = [("stack2.rs", "one"), ("more.rs", "")];
    store
        .save_snapshot(FOLDER, &other, "reset", at(8), "")
        .unwrap();
    store
        .save_snapshot(FOLDER, &other[1..], "reset", at(9), "")
        .unwrap();
    assert_eq!(store.snapshots(FOLDER).unwrap().len(), 6);
}

#[test]
fn nested_files_round_trip() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let mut files = vec![
        ("b/c/deep.sql".to_string(), b"\0\xff\r\n".to_vec()),
        ("b/other.tf".to_string(), Vec::new()),
        ("Dockerfile".to_string(), b"FROM".to_vec()),
        ("b/attempt.toml".to_string(), b"mine".to_vec()),
    ];
    store
        .save_snapshot("02_x/y", &files, "update", at(0), "")
        .unwrap();
    let attempts = store.snapshots("02_x/y").unwrap();
    files.sort();
    assert_eq!(store.load(&attempts[0]).unwrap(), files);
}

#[test]
fn paths_cannot_escape_the_snapshot_directory() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    for path in [
        "",
        "/etc/passwd",
        "..",
        "a/../../b",
        "./a",
        "a//b",
        "a/",
        "attempt.toml",
    ] {
        let error = store.save_snapshot(FOLDER, &[(path, "")], "reset", at(0), "");
        let error = error.unwrap_err();
        assert!(
            matches!(error, StateError::BadPath { .. }),
            "{path}: {error}"
        );
        if path != "attempt.toml" {
            store
                .save_snapshot(path, &[("a", "")], "reset", at(0), "")
                .unwrap_err();
            store.snapshots(path).unwrap_err();
        }
    }
    assert!(store.snapshots(FOLDER).unwrap().is_empty());
}

#[test]
fn unrelated_entries_are_left_alone() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    let first = keep(&mut store, "one", 0);
    let home = format!("attempts/{FOLDER}");
    for name in [
        "notes",
        "2025-11-22T12-41-00Z-1",
        "2025-11-22T12-41-00Z-4294967295",
    ] {
        state_dir.write_dir(&format!("{home}/{name}"));
    }
    assert_eq!(store.snapshots(FOLDER).unwrap().len(), 1);
    // A snapshot is still usable without its metadata file.
    fs::remove_file(state_dir.path(&format!("{home}/{first}/attempt.toml"))).unwrap();
    let attempts = store.snapshots(FOLDER).unwrap();
    assert_eq!((attempts[0].at, attempts[0].why.as_str()), (at(0), ""));
    assert_eq!(store.load(&attempts[0]).unwrap()[0].1, b"one");
    // The next writer removes a crashed writer's staging directory.
    state_dir.write_dir(&format!("{home}/.tmp-1/b"));
    state_dir.write(&format!("{home}/.tmp-1/b/c"), "half");
    keep(&mut store, "two", 1);
    assert!(!state_dir.path(&format!("{home}/.tmp-1")).exists());
    assert!(state_dir.path(&format!("{home}/notes")).exists());
}

impl TestDir {
    fn write_dir(&self, name: &str) {
        fs::create_dir_all(self.path(name)).unwrap();
    }
}
