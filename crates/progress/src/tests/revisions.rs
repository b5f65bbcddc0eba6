//! Tests of which recently tested revisions are kept.

use super::*;

const FOLDER: &str = "01_structures/stack";

fn test_code(store: &mut Store, second: i64, passed_tests: usize) {
    test_code_with(store, second, passed_tests, "// same");
}

fn test_code_with(store: &mut Store, second: i64, passed_tests: usize, other_file: &str) {
    let tested = Tested {
        exercise: "stack".into(),
        at: at(second),
        hash: second.to_string(),
        passed_tests,
        total_tests: 9,
        original_parts: None,
        part_counts: crate::PartCounts::new(),
        bypassed: Default::default(),
    };
    let edited = format!("// {second}");
    let files = [("src/edited.rs", &*edited), ("other.rs", other_file)];
    let contents = SnapshotContents::of(&files);
    store.keep_revision(FOLDER, &tested, &contents).unwrap();
}

#[test]
fn autosave_keeps_the_last_minutes_and_the_best_revision() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    test_code(&mut store, 0, 7);
    for second in (10..3600).step_by(10) {
        test_code(&mut store, second, 3);
    }

    let revisions = store.revisions(FOLDER).unwrap();
    assert_eq!(revisions.len(), 26);
    let dirs = fs::read_dir(state_dir.path("local/revisions").join(FOLDER));
    assert_eq!(dirs.unwrap().count(), 26 + 1, "the index is the only file");

    let code_at = |second| {
        let revision = revisions.iter().find(|it| it.tested.at == at(second));
        let files = store.load(&revision.unwrap().snapshot).unwrap();
        Vec::from_iter(files.into_iter().map(|it| String::from_utf8(it.1).unwrap()))
    };
    assert_eq!(code_at(3590), ["// same", "// 3590"]);
    assert_eq!(code_at(3590 - 600), ["// same", "// 2990"]);
    assert_eq!(code_at(0), ["// same", "// 0"]);
    assert!(store.snapshots(FOLDER).unwrap().is_empty());
}

#[test]
fn code_that_is_tested_again_keeps_its_best_result() {
    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    for passed_tests in [0, 7, 1] {
        test_code(&mut store, 0, passed_tests);
    }

    let revisions = store.revisions(FOLDER).unwrap();
    let results = Vec::from_iter(revisions.iter().map(|it| it.tested.passed_tests));
    assert_eq!(results, [7]);
}

#[test]
fn the_oldest_revisions_beyond_64_mib_are_deleted_except_for_the_best() {
    const FILE_BYTES: usize = 15 << 20;

    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    for (second, passed_tests) in (0..).zip([7, 3, 3, 3, 3]) {
        let large_file = format!("{second}").repeat(FILE_BYTES);
        test_code_with(&mut store, second, passed_tests, &large_file);
    }

    let revisions = store.revisions(FOLDER).unwrap();
    let times = Vec::from_iter(revisions.iter().map(|it| it.tested.at));
    assert_eq!(times, [4, 3, 2, 0].map(at));
    let dirs = fs::read_dir(state_dir.path("local/revisions").join(FOLDER));
    assert_eq!(dirs.unwrap().count(), 4 + 1, "the index is the only file");
}

#[cfg(unix)]
#[test]
fn a_file_that_has_not_changed_is_stored_once() {
    use std::os::unix::fs::MetadataExt;

    let state_dir = TestDir::new();
    let mut store = state_dir.open();
    for second in [0, 1, 1, 2] {
        test_code(&mut store, second, 0);
    }

    let revisions = store.revisions(FOLDER).unwrap();
    let links = |name| {
        revisions[0]
            .snapshot
            .path
            .join(name)
            .metadata()
            .unwrap()
            .nlink()
    };
    assert_eq!(revisions.len(), 3);
    assert_eq!([links("other.rs"), links("src/edited.rs")], [3, 1]);
}
