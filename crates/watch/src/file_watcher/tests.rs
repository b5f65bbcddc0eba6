//! Tests the watcher against a real file system.

use std::fs;
use std::io::Write;
use std::sync::mpsc::{Receiver, channel};
use std::time::SystemTime;

use backlings_course::Course;
use notify::event::{
    AccessKind, AccessMode, CreateKind, DataChange, EventKind, MetadataKind, ModifyKind, RenameMode,
};

use super::impact::SETTLE;
use super::scanning::EVENT_TIMEOUT;
use super::*;

/// How long to wait for an expected change before failing the test.
const DEADLINE: Duration = Duration::from_secs(30);

/// A workspace with the exercises `a` and `b`, of which `a` is watched.
struct Watched {
    _dir: tempfile::TempDir,
    root: PathBuf,
    files: FileWatcher,
    event: Receiver<FsEvent>,
}

impl Watched {
    /// Creates the workspace without subscribing to events.
    fn new() -> Self {
        let dir = tempfile::tempdir().unwrap();
        let (course, root) = (dir.path().join("course"), dir.path().join("work"));
        let manifest = "format_version = 1\nname = \"t\"\n[[topic]]\nid = \"x\"\nnumber = 1\ntitle = \"X\"\ncategory = \"X\"\nweeks = \"1\"\nexercises = [\"a\", \"b\"]\n";
        write(&course.join("info.toml"), manifest);
        for name in ["a", "b"] {
            let spec = "title = \"T\"\ndifficulty = \"easy\"\nminutes = 1\nhints = []\n";
            let dir = format!("exercises/01_x/{name}");
            write(&course.join(&dir).join("exercise.toml"), spec);
            for file in [format!("{name}.rs"), "tests.rs".into()] {
                write(&course.join(&dir).join(&file), "// empty\n");
                write(&root.join(&dir).join(&file), "// empty\n");
            }
        }
        let course = Arc::new(Course::from_dir(&course).unwrap());
        let exercise_list = Arc::new(ExerciseList::new(course, &Default::default(), None));
        let (on_event, event) = channel();
        let files = FileWatcher::new(
            &root,
            exercise_list,
            Arc::new(move |what| drop(on_event.send(what))),
        );
        let mut watched = Self {
            _dir: dir,
            root,
            files,
            event,
        };
        watched.files.watch(0, Instant::now());
        watched.files.read().unwrap();
        watched
    }

    /// Creates the workspace and subscribes to events.
    fn listening() -> Self {
        let mut watched = Self::new();
        watched.files.listen();
        match watched.event.recv_timeout(DEADLINE).unwrap() {
            ready @ FsEvent::Ready(Ok(_)) => {
                assert!(watched.files.handle_event(ready, Instant::now()).is_empty())
            }
            _ => panic!("the watcher failed to start"),
        }
        watched
    }

    fn path(&self, name: &str) -> PathBuf {
        self.root.join(format!("exercises/01_x/{name}/{name}.rs"))
    }

    /// Returns the next change that the event loop would see.
    #[track_caller]
    fn next(&mut self) -> Change {
        let end = Instant::now() + DEADLINE;
        let mut changes = self.until(end, |changes| !changes.is_empty());
        assert!(!changes.is_empty(), "no change was detected");
        changes.remove(0)
    }

    /// Saves a marker in the other exercise and asserts that no other change is detected.
    #[track_caller]
    fn nothing_until_marker(&mut self) {
        write(&self.path("b"), "// marker\n");
        let end = Instant::now() + DEADLINE;
        let seen = self.until(end, |changes| changes.contains(&Change::Elsewhere(1)));
        let settled = Instant::now() + SETTLE + GRACE;
        let late = self.until(settled, |_| false);
        let mut all: Vec<Change> = seen.into_iter().chain(late).collect();
        all.retain(|change| *change != Change::Elsewhere(1));
        assert_eq!(all, []);
    }

    fn until(&mut self, end: Instant, enough: impl Fn(&[Change]) -> bool) -> Vec<Change> {
        let mut changes = Vec::new();
        while !enough(&changes) && Instant::now() < end {
            let wake = self.files.next_scan().min(end);
            if let Ok(event) = self
                .event
                .recv_timeout(wake.saturating_duration_since(Instant::now()))
            {
                changes.extend(self.files.handle_event(event, Instant::now()));
            }
            changes.extend(self.files.scan(Instant::now()));
        }
        changes
    }
}

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

#[test]
fn an_in_place_save_is_detected_once_and_a_touch_is_ignored() {
    let mut watched = Watched::listening();
    write(&watched.path("a"), "// one\n");
    assert_eq!(watched.next(), Change::Saved);
    watched.nothing_until_marker();
    write(&watched.path("a"), "// one\n");
    let file = fs::File::options()
        .append(true)
        .open(watched.path("a"))
        .unwrap();
    file.set_modified(SystemTime::now() + Duration::from_secs(5))
        .unwrap();
    drop(file);
    watched.nothing_until_marker();
}

#[test]
fn a_save_by_rename_is_detected() {
    let mut watched = Watched::listening();
    let beside = watched.path("a").with_file_name(".a.rs.swp");
    write(&beside, "// renamed\n");
    fs::rename(beside, watched.path("a")).unwrap();
    assert_eq!(watched.next(), Change::Saved);
    watched.nothing_until_marker();
}

#[test]
fn a_deleted_and_recreated_file_is_not_reported_missing() {
    let mut watched = Watched::listening();
    fs::remove_file(watched.path("a")).unwrap();
    write(&watched.path("a"), "// anew\n");
    assert_eq!(watched.next(), Change::Saved);
    watched.nothing_until_marker();
}

#[test]
fn a_deleted_file_is_reported_missing_until_it_is_restored() {
    let mut watched = Watched::listening();
    fs::remove_file(watched.path("a")).unwrap();
    let missing = "exercises/01_x/a/a.rs is missing. Press x to restore the original. \
                   `backlings restore a --list` lists any code that you had.";
    assert!(matches!(watched.next(), Change::Unreadable(why) if why.text == missing));
    watched.nothing_until_marker();
    write(&watched.path("a"), "// empty\n");
    assert_eq!(
        watched.next(),
        Change::Saved,
        "even with its previous content"
    );
}

#[test]
fn a_directory_in_place_of_a_file_is_reported() {
    let mut watched = Watched::listening();
    fs::remove_file(watched.path("a")).unwrap();
    fs::create_dir(watched.path("a")).unwrap();
    let Change::Unreadable(Notice { text: why, .. }) = watched.next() else {
        panic!("a directory should be unreadable");
    };
    assert!(
        why.contains("is not a file. Move it out of the way"),
        "{why}"
    );
}

#[test]
fn a_partly_written_file_is_not_treated_as_empty() {
    let mut watched = Watched::listening();
    let mut file = fs::File::create(watched.path("a")).unwrap();
    file.flush().unwrap();
    let now = Instant::now();
    watched.files.next_scan = now;
    assert_eq!(
        watched.files.scan(now),
        [],
        "an editor may still be writing"
    );
    file.write_all(b"// all of it\n").unwrap();
    drop(file);
    assert_eq!(watched.next(), Change::Saved);
    watched.nothing_until_marker();
    write(&watched.path("a"), "");
    assert_eq!(
        watched.next(),
        Change::Saved,
        "a file that stays empty counts as saved"
    );
}

#[test]
fn saves_in_other_exercises_are_reported_unless_known_to_be_unchanged() {
    let mut watched = Watched::listening();
    write(&watched.path("b"), "// b\n");
    assert_eq!(watched.next(), Change::Elsewhere(1));
    watched.files.watch(1, Instant::now());
    watched.files.read().unwrap();
    write(&watched.path("a"), "// empty\n");
    write(&watched.path("b"), "// marker\n");
    assert_eq!(watched.next(), Change::Saved, "a is unchanged");
    write(&watched.path("a"), "// new\n");
    assert_eq!(watched.next(), Change::Elsewhere(0));
}

#[test]
fn the_tests_are_watched_too() {
    let mut watched = Watched::listening();
    write(&watched.path("a").with_file_name("tests.rs"), "");
    assert_eq!(watched.next(), Change::TestsTouched);
}

#[test]
fn directories_can_be_removed_and_recreated() {
    let mut watched = Watched::listening();
    let (there, away) = (watched.root.join("exercises"), watched.root.join("away"));
    fs::rename(&there, &away).unwrap();
    assert!(matches!(watched.next(), Change::Unreadable(_)));
    fs::rename(&away, &there).unwrap();
    assert_eq!(watched.next(), Change::Saved);
    // Replace the directory with a different one at the same path.
    fs::rename(&there, &away).unwrap();
    write(&watched.path("a"), "// other\n");
    assert_eq!(watched.next(), Change::Saved);
    let ready = watched.until(Instant::now() + EVENT_TIMEOUT + SETTLE, |_| false);
    assert_eq!(
        ready,
        [],
        "the new directory is watched without falling back to polling"
    );
    write(&watched.path("a"), "// again\n");
    assert_eq!(watched.next(), Change::Saved);
}

#[cfg(unix)]
#[test]
fn a_save_without_an_event_switches_to_polling() {
    let mut watched = Watched::new();
    let real = watched.root.join("real.rs");
    write(&real, "// empty\n");
    fs::remove_file(watched.path("a")).unwrap();
    std::os::unix::fs::symlink(&real, watched.path("a")).unwrap();
    watched.files.read().unwrap();
    watched.files.listen();
    assert!(
        matches!(watched.event.recv_timeout(DEADLINE).map(|event| watched.files.handle_event(event, Instant::now())), Ok(changes) if changes.is_empty())
    );
    let later = Instant::now() + EVENT_TIMEOUT;
    write(&real, "// saved\n");
    watched.files.next_scan = later;
    assert_eq!(watched.files.scan(later), [Change::Saved]);
    let changes = watched.files.scan(later + EVENT_TIMEOUT);
    assert!(
        matches!(changes.as_slice(), [Change::Polling(why)] if why.contains("Polling every 250 ms")),
        "{changes:?}"
    );
    write(&real, "// saved again\n");
    assert_eq!(watched.next(), Change::Saved);
}

#[test]
fn a_late_event_does_not_switch_to_polling() {
    let mut watched = Watched::listening();
    let later = Instant::now() + EVENT_TIMEOUT;
    write(&watched.path("a"), "// saved\n");
    watched.files.next_scan = later;
    assert_eq!(
        watched.files.scan(later),
        [Change::Saved],
        "the scan found the save first"
    );
    let touched = Touched {
        paths: vec![watched.path("a").canonicalize().unwrap()],
        kind: TouchKind::Written,
    };
    assert_eq!(
        watched.files.handle_event(FsEvent::Touched(touched), later),
        []
    );
    assert_eq!(watched.files.scan(later + 2 * EVENT_TIMEOUT), []);
}

#[test]
fn polling_detects_saves() {
    let mut watched = Watched::new();
    watched.files.poll("Started with `--poll`".into());
    write(&watched.path("a"), "// polled\n");
    assert_eq!(watched.next(), Change::Saved);
    write(
        &watched.path("a").with_file_name("helper.rs"),
        "// a helper module\n",
    );
    assert_eq!(watched.next(), Change::Saved);
}

#[test]
fn a_watcher_that_fails_to_start_falls_back_to_polling() {
    let mut watched = Watched::new();
    let changes = watched
        .files
        .handle_event(FsEvent::Ready(Err("Limit reached".into())), Instant::now());
    assert_eq!(
        changes,
        [Change::Polling(
            "Limit reached. Polling every 250 ms.".into()
        )]
    );
    write(&watched.path("a"), "// polled\n");
    assert_eq!(watched.next(), Change::Saved);
}

#[test]
fn content_that_was_already_read_is_not_reported_as_a_save() {
    let mut watched = Watched::listening();
    write(&watched.path("a"), "// read before the event\n");
    let read = watched.files.read().unwrap();
    assert_eq!(watched.files.on_disk(), Some(read.hash));
    watched.nothing_until_marker();
}

#[test]
fn events_are_classified() {
    let classify = events::classify;
    assert_eq!(
        classify(&EventKind::Access(AccessKind::Close(AccessMode::Write))),
        Some(TouchKind::Written)
    );
    assert_eq!(
        classify(&EventKind::Modify(ModifyKind::Name(RenameMode::To))),
        Some(TouchKind::Written)
    );
    assert_eq!(
        classify(&EventKind::Modify(ModifyKind::Data(DataChange::Any))),
        Some(TouchKind::Changing)
    );
    assert_eq!(
        classify(&EventKind::Modify(ModifyKind::Metadata(MetadataKind::Any))),
        Some(TouchKind::Other)
    );
    assert_eq!(
        classify(&EventKind::Create(CreateKind::File)),
        Some(TouchKind::Other)
    );
    assert_eq!(
        classify(&EventKind::Access(AccessKind::Open(AccessMode::Any))),
        None,
        "a read is not a change"
    );
}
