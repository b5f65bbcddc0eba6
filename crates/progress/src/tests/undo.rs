//! Tests of undoing and redoing changes to the progress.

use jiff::tz::TimeZone;

use super::merging::{two_computers, union};
use super::replay_order::{activity, see_solution};
use super::*;

fn skip(store: &mut Store, kind: OperationKind, name: &str) {
    store.in_operation(Operation::new(kind, &[name]), |store| {
        store.update(|it| it.set_skipped(name, true)).unwrap();
    });
}

fn log(store: &Store) -> UndoLog {
    store.undo_log(&Names::new()).unwrap()
}

fn undo(store: &mut Store) {
    store.undo(&log(store).to_undo[0], &[], |_| {}).unwrap();
}

fn redo(store: &mut Store) {
    store.undo(&log(store).to_redo[0], &[], |_| {}).unwrap();
}

fn open_round(store: &Store) -> Round {
    activity(store).exercises["stack"]
        .open_round()
        .unwrap()
        .clone()
}

#[test]
fn redo_retraces_the_undos_until_there_is_a_new_operation() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    for name in ["a", "b", "c"] {
        skip(store, OperationKind::Skip, name);
    }

    for action in [undo, undo, undo, redo, redo, undo, redo] {
        action(store);
    }
    assert_eq!(Vec::from_iter(&store.progress().skipped), ["a", "b"]);
    assert_eq!(log(store).to_redo.len(), 1);

    skip(store, OperationKind::Skip, "d");
    assert!(log(store).to_redo.is_empty());
    assert_eq!(state_dir.replayed(), *store.progress());
}

#[test]
fn later_work_is_found_whatever_the_clock_says() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    pass(store, "stack", 9);
    skip(store, OperationKind::Skip, "a");
    pass(store, "queue", 1);
    store.update(|it| it.set_roadmap("mid")).unwrap();

    let log = log(store);
    let work = log.work_after(&log.to_undo[0]);
    assert_eq!(work.passes, ["queue"]);
    assert!(work.has_choices);
}

#[test]
fn a_fresh_start_forgets_a_solution_unless_it_is_undone() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    see_solution(store, "stack", 0);

    skip(store, OperationKind::StartOver, "a");
    assert!(!open_round(store).solution);
    undo(store);
    assert!(open_round(store).solution);
    redo(store);
    assert!(!open_round(store).solution);
}

#[test]
fn a_review_that_is_redone_keeps_its_hints() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    pass(store, "stack", 0);
    store.in_operation(Operation::new(OperationKind::Review, &["stack"]), |store| {
        store.review("stack", "", at(1)).unwrap();
    });
    store.show_hint("stack", at(2)).unwrap();

    undo(store);
    redo(store);
    assert_eq!(open_round(store).hints, 1);
}

/// Fills the cache as any command does.
fn summarize(store: &Store) {
    store.activity(&TimeZone::system(), &Names::new()).unwrap();
}

fn exercises_to_undo(store: &Store) -> Vec<String> {
    let undoables = log(store).to_undo.into_iter();
    undoables.map(|it| it.operation.exercise).collect()
}

#[test]
fn the_log_does_not_read_the_work_that_is_already_summarized() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    skip(store, OperationKind::Skip, "a");
    see_solution(store, "stack", 0);
    skip(store, OperationKind::Skip, "b");
    summarize(store);

    // Only a reader of that line would notice this.
    let history = state_dir.text("history.jsonl");
    state_dir.write("history.jsonl", history.replace("stack", "other"));
    see_solution(store, "queue", 1);

    let log = log(store);
    assert_eq!(
        log.work_after(&log.to_undo[1]).exercises,
        ["queue", "stack"]
    );
}

#[test]
fn a_merge_puts_the_other_computers_operations_among_the_cached_ones() {
    let [first, second] = two_computers();
    for (computer, name) in [(&first, "a"), (&second, "b"), (&first, "c")] {
        let store = &mut computer.open();
        skip(store, OperationKind::Skip, name);
        summarize(store);
    }

    let merged = union(&first, &second).text("history.jsonl");
    for computer in [first, second] {
        computer.write("history.jsonl", &merged);
        assert_eq!(exercises_to_undo(&computer.open()), ["c", "b", "a"]);
    }
}

#[test]
fn lines_that_have_moved_are_found_although_the_history_ends_as_before() {
    let state_dir = TestDir::new();
    let store = &mut state_dir.open();
    for name in ["a", "b", "c"] {
        skip(store, OperationKind::Skip, name);
    }
    summarize(store);

    let history = state_dir.text("history.jsonl");
    let mut lines: Vec<&str> = history.split_inclusive('\n').collect();
    let last = lines.len() - 1;
    lines.swap(last - 2, last - 1);
    state_dir.write("history.jsonl", lines.concat());

    assert_eq!(exercises_to_undo(store), ["c", "b", "a"]);
}
