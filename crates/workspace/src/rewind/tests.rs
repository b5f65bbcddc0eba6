//! Tests going back and forth between versions of the official course's `chat` project.

use std::fs;
use std::path::PathBuf;
use std::sync::LazyLock;

use backlings_base::fs_util::{entries, write};
use backlings_course::{Course, Language};
use backlings_judge::{ProjectTree, Sources, Verdict, VerdictKind};
use backlings_progress::{Direction, PartNumber, Store};
use tempfile::TempDir;

use super::earlier_code::earlier_code;
use super::*;
use crate::judging::{Occasion, RecordStatus, record};
use crate::projects::{ProjectCode, StartsDir};
use crate::{WorkingCopy, Workspace};

static COURSE: LazyLock<Course> = LazyLock::new(Course::in_repository);

const FIRST: &str = "chat_echo";
const SECOND: &str = "chat_broadcast";

struct Learner {
    workspace: Workspace,
    store: Store,
    _dir: TempDir,
}

fn copy<'a>(workspace: &'a Workspace, stage: &str) -> WorkingCopy<'a> {
    WorkingCopy::new(workspace, &COURSE, COURSE.exercise(stage).unwrap())
}

impl Learner {
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(dir.path());
        let stage = COURSE.exercise(FIRST).unwrap();

        let starter = ProjectTree::from(COURSE.starter(stage, Language::Python).unwrap());
        starter.write(&workspace.project_dir(stage)).unwrap();
        StartsDir::of(&workspace).begin(stage, &starter).unwrap();

        Self {
            store: Store::open(&workspace.state()).unwrap().0,
            workspace,
            _dir: dir,
        }
    }

    fn own_file(&self) -> PathBuf {
        self.workspace.root().join("projects/chat/mine.py")
    }

    fn save(&self, code: &str) {
        write(&self.own_file(), code).unwrap();
    }

    fn test(&mut self, stage: &str, kind: VerdictKind) {
        let copy = copy(&self.workspace, stage);
        let sources = Sources::read(self.workspace.root(), copy.exercise).unwrap();
        let mut verdict = Verdict::empty(stage, sources.hash);
        verdict.kind = kind;
        let verdict = verdict.into();
        let recorded = record(copy, &verdict, &sources, Occasion::Attempt, &mut self.store);
        assert_eq!(recorded.status, RecordStatus::Stored);
    }

    fn take(&mut self, stage: &str, part: Option<usize>) -> Vec<String> {
        let copy = copy(&self.workspace, stage);
        let project = ProjectCode::edited_in(copy).unwrap();
        let of = copy.exercise.parts.len();
        match part {
            Some(number) => {
                project.take_part(Language::Python, PartNumber { number, of }, &mut self.store)
            }
            None => project.take_reference(Language::Python, &mut self.store),
        }
        .unwrap();
        lost_to_take(copy, part, &self.store)
    }

    /// Undoes or redoes, and returns the name of the operation.
    fn reverse(&mut self, direction: Direction) -> String {
        let reversal = next_reversal(&self.workspace, &COURSE, &self.store, direction).unwrap();
        let name = reversal.name();
        reversal.perform(&mut self.store).unwrap();
        name
    }

    fn at_stake(&self, stage: &str) -> Vec<String> {
        ResetPreview::of(copy(&self.workspace, stage), &self.store)
            .whole
            .other_stages
    }

    fn write_notes(&self, text: &str) {
        write(&self.own_file().with_file_name("NOTES.md"), text).unwrap();
    }

    fn undo_warning(&self) -> Option<String> {
        let undo = next_reversal(&self.workspace, &COURSE, &self.store, Direction::Undo).unwrap();
        undo.warning(&self.store)
    }

    fn list(&self) -> Vec<ListedCode> {
        list_code(copy(&self.workspace, FIRST), &self.store).unwrap()
    }
}

#[test]
fn undoing_and_redoing_store_each_version_once() {
    let mut learner = Learner::new();
    learner.save("mine");
    learner.take(FIRST, None);

    for _ in 0..3 {
        learner.reverse(Direction::Undo);
        assert_eq!(fs::read(learner.own_file()).unwrap(), b"mine");
        learner.reverse(Direction::Redo);
        assert!(!learner.own_file().exists());
    }

    let snapshots = learner.workspace.state().join("attempts/projects/chat");
    assert_eq!(entries(&snapshots).len(), 2);
}

#[cfg(unix)]
#[test]
fn a_start_that_is_displaced_again_takes_no_more_space() {
    use std::os::unix::fs::MetadataExt;

    let mut learner = Learner::new();
    learner.save("mine");
    learner.test(FIRST, VerdictKind::Passed);
    learner.take(FIRST, None);
    for _ in 0..2 {
        learner.reverse(Direction::Undo);
        learner.reverse(Direction::Redo);
    }

    let archives = learner
        .workspace
        .starts_dir()
        .join(".replaced")
        .join(SECOND);
    let link_counts: Vec<u64> = entries(&archives)
        .iter()
        .filter_map(|dir| dir.join("mine.py").metadata().ok())
        .map(|metadata| metadata.nlink())
        .collect();
    assert_eq!(link_counts, [3, 3, 3]);
}

#[test]
fn the_list_says_whose_code_each_version_is() {
    let mut learner = Learner::new();
    learner.save("mine");
    learner.take(FIRST, None);
    learner.test(FIRST, VerdictKind::Passed);
    learner.save("edited");

    let rows = learner.list();
    let rows = Vec::from_iter(rows.iter().map(|it| (it.owner, it.description.as_str())));
    assert_eq!(
        rows,
        [
            (Owner::Reference, "passed"),
            (Owner::Learner, "before taking the reference")
        ]
    );
}

#[test]
fn the_list_has_each_version_once_and_every_copy_keeps_its_number() {
    let mut learner = Learner::new();
    for code in ["first", "second"] {
        learner.save(code);
        learner.test(FIRST, VerdictKind::TestsFailed);
        learner.test(FIRST, VerdictKind::Passed);
        reset(copy(&learner.workspace, FIRST), &mut learner.store).unwrap();
    }

    let copy = copy(&learner.workspace, FIRST);
    let all = earlier_code(copy, &learner.store).unwrap();
    let rows = learner.list();
    assert_eq!((all.len(), rows.len()), (6, 2));
    for row in rows {
        assert_eq!(all[row.number - 1].snapshot, row.snapshot);
    }
}

#[test]
fn of_identical_copies_the_list_has_the_one_with_the_pass() {
    let mut learner = Learner::new();
    for (code, passes) in [("same", true), ("other", false), ("same", false)] {
        learner.save(code);
        if passes {
            learner.test(FIRST, VerdictKind::Passed);
        }
        reset(copy(&learner.workspace, FIRST), &mut learner.store).unwrap();
    }

    let rows = learner.list();
    assert_eq!(Vec::from_iter(rows.iter().map(|it| it.number)), [2, 3]);
    assert!(rows[1].description.contains("passed"), "{rows:?}");
}

#[test]
fn a_take_names_its_part_however_often_it_is_undone() {
    let mut learner = Learner::new();
    learner.take(FIRST, Some(1));

    for direction in [Direction::Undo, Direction::Redo].repeat(2) {
        let name = learner.reverse(direction);
        assert_eq!(name, "taking the reference for part 1 of chat_echo");
    }
}

#[test]
fn a_take_names_the_later_work_that_it_removes() {
    let mut learner = Learner::new();
    assert_eq!(learner.take(FIRST, None), [""; 0]);
    learner.test(FIRST, VerdictKind::Passed);
    learner.save("unfinished");
    learner.test(SECOND, VerdictKind::TestsFailed);

    let remarks = learner.take(FIRST, None).join(" ");
    assert!(
        remarks.contains("unfinished work on chat_broadcast"),
        "{remarks}"
    );

    learner.save("finished");
    learner.test(SECOND, VerdictKind::Passed);
    assert_eq!(learner.take(SECOND, None), [""; 0]);

    let remarks = learner.take(FIRST, Some(1));
    assert!(
        remarks[0].contains("later parts of chat_echo"),
        "{remarks:?}"
    );
    assert!(
        remarks[1].contains("you passed chat_broadcast"),
        "{remarks:?}"
    );
}

#[test]
fn a_reset_names_the_later_stages_that_lose_their_code() {
    let mut learner = Learner::new();
    for stage in [FIRST, SECOND] {
        learner.save(stage);
        learner.test(stage, VerdictKind::Passed);
    }

    assert_eq!(learner.at_stake(FIRST), [SECOND]);
    assert_eq!(learner.at_stake(SECOND), [""; 0]);

    let second = copy(&learner.workspace, SECOND);
    assert_eq!(
        lost_to_starting_code(second, &learner.store).other_stages,
        [FIRST]
    );
}

#[test]
fn work_that_a_reset_has_removed_is_only_at_stake_again_after_an_undo_or_an_attempt() {
    let mut learner = Learner::new();
    learner.save("first");
    learner.test(FIRST, VerdictKind::Passed);
    learner.save("second");
    learner.test(SECOND, VerdictKind::TestsFailed);

    reset(copy(&learner.workspace, FIRST), &mut learner.store).unwrap();
    assert_eq!(learner.at_stake(FIRST), [""; 0]);
    learner.reverse(Direction::Undo);
    assert_eq!(learner.at_stake(FIRST), [SECOND]);

    learner.reverse(Direction::Redo);
    learner.save("again");
    learner.test(SECOND, VerdictKind::TestsFailed);
    assert_eq!(learner.at_stake(FIRST), [SECOND]);
}

#[test]
fn a_reset_of_a_stage_that_has_not_begun_names_the_unfinished_one() {
    let mut learner = Learner::new();
    learner.write_notes("ideas");
    let preview = ResetPreview::of(copy(&learner.workspace, FIRST), &learner.store);
    assert_eq!(preview.whole.describe(), None);

    learner.save("unfinished");
    learner.test(FIRST, VerdictKind::TestsFailed);
    assert_eq!(learner.at_stake(SECOND), [FIRST]);
}

#[test]
fn restore_never_offers_starting_code_as_the_learners() {
    let mut learner = Learner::new();
    learner.write_notes("ideas");

    for stage in [FIRST, SECOND] {
        learner.save(stage);
        learner.test(stage, VerdictKind::Passed);
        reset(copy(&learner.workspace, stage), &mut learner.store).unwrap();
        learner.reverse(Direction::Undo);

        let copy = copy(&learner.workspace, stage);
        let mut saved_by_undo = earlier_code(copy, &learner.store).unwrap();
        saved_by_undo.retain(|code| code.snapshot.why == "undo");
        assert!(!saved_by_undo.is_empty());
        assert!(saved_by_undo.iter().all(|it| it.owner == Owner::Starter));

        let error = find_earlier_code(copy, None, &learner.store).unwrap_err();
        assert!(error.to_string().contains("nothing to restore"), "{error}");
    }
}

#[test]
fn only_new_code_is_a_later_edit() {
    let mut learner = Learner::new();
    learner.save("mine");
    reset(copy(&learner.workspace, FIRST), &mut learner.store).unwrap();

    learner.write_notes("Undo keeps these.");
    assert_eq!(learner.undo_warning(), None);

    // This is what an interrupted reset or undo leaves.
    learner.save("mine");
    assert_eq!(learner.undo_warning(), None);

    learner.save("new");
    assert!(learner.undo_warning().unwrap().contains("later edits"));
}
