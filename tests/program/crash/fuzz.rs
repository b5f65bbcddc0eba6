//! Fuzzes the state files. Opening them must never panic, fail or discard their contents.

use std::path::Path;
use std::sync::LazyLock;
use std::time::Duration;

use backlings_progress::{Disk, Passed, Store};
use jiff::Timestamp;
use seeded::Rng;

use super::machine::Machine;

const STATE: &str = "/w";
const PROGRESS: &str = "/w/progress.toml";
const BACKUP: &str = "/w/progress.toml.bak";
const HISTORY: &str = "/w/history.jsonl";

fn pass(store: &mut Store, exercise: &str) {
    let passed = Passed {
        exercise,
        folder: "01_structures/a",
        hash: "ab",
        at: Timestamp::UNIX_EPOCH,
        compile: Duration::ZERO,
        run: Duration::ZERO,
    };
    store.pass(&passed, &[("a.rs", exercise)]).unwrap();
}

fn get(machine: &Machine, path: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut reader = machine.reader(Path::new(path), 0).ok()?;
    reader.read_to_end(&mut bytes).unwrap();
    Some(bytes)
}

/// A valid progress file, backup and history that record three passes, some hints and a roadmap.
static SAMPLE: LazyLock<[Vec<u8>; 3]> = LazyLock::new(|| {
    let machine = Machine::new();
    machine.create_dir(Path::new(STATE)).unwrap();
    let (mut store, _) = Store::open_on(Box::new(machine.clone()), Path::new(STATE)).unwrap();
    for exercise in ["one", "two", "three"] {
        pass(&mut store, exercise);
        store.show_hint(exercise, Timestamp::UNIX_EPOCH).unwrap();
    }
    store
        .update(|progress| progress.set_roadmap("mid"))
        .unwrap();
    [PROGRESS, BACKUP, HISTORY].map(|path| get(&machine, path).unwrap())
});

/// Returns a machine whose state files have the given contents.
fn machine(progress: Option<&[u8]>, backup: Option<&[u8]>, history: Option<&[u8]>) -> Machine {
    let machine = Machine::new();
    machine.create_dir(Path::new(STATE)).unwrap();
    for (path, bytes) in [(PROGRESS, progress), (BACKUP, backup), (HISTORY, history)] {
        if let Some(bytes) = bytes {
            machine.append(Path::new(path), bytes).unwrap();
        }
    }
    machine
}

/// Opens the store, writes to it and reopens it, asserting that no data is lost. Returns the names
/// of the completed exercises.
fn survives(machine: &Machine) -> Vec<String> {
    let progress = get(machine, PROGRESS);
    let history = get(machine, HISTORY).unwrap_or_default();
    let open = || Store::open_on(Box::new(machine.clone()), Path::new(STATE)).unwrap();
    let (mut store, notices) = open();
    let done: Vec<_> = store.progress().done.keys().cloned().collect();
    let paths = machine.paths();
    let aside = paths.iter().filter(|path| path.contains("damaged"));
    let mut places = aside
        .chain([&PROGRESS.to_string()])
        .cloned()
        .collect::<Vec<_>>();
    places.retain(|path| get(machine, path) == progress);
    assert!(progress.is_none() || !places.is_empty(), "{notices:?}");
    if places == [PROGRESS] || progress.is_none() {
        assert!(paths.iter().all(|path| !path.contains("damaged")));
    } else {
        assert_eq!(notices.len(), 1, "{notices:?}");
    }
    if store.update(|progress| progress.set_current("x")).is_ok() {
        pass(&mut store, "new");
        let (again, notices) = open();
        assert_eq!(notices, [], "the files should have been repaired");
        assert!(again.progress().is_done("new"));
        assert_eq!(again.progress(), store.progress());
        for name in &done {
            assert!(again.progress().is_done(name), "{name} is lost");
        }
    } else {
        // Only a newer format may reject writes, and then the file must be unchanged.
        assert_eq!(get(machine, PROGRESS), progress);
    }
    let now = get(machine, HISTORY).unwrap_or_default();
    assert!(now.starts_with(&history), "the history is append-only");
    done
}

fn mutate(mut bytes: Vec<u8>, rng: &mut Rng) -> Vec<u8> {
    for _ in 0..rng.below(6) {
        let at = rng.below(bytes.len());
        bytes[at] = rng.range(..);
    }
    if rng.chance(0.5) {
        bytes.truncate(rng.below(bytes.len()));
    }
    bytes
}

/// Returns random contents, or `None` for a missing file.
fn arbitrary_file(rng: &mut Rng) -> Option<Vec<u8>> {
    if rng.chance(0.5) {
        return None;
    }
    let length = rng.below(rng.size());
    Some(rng.bytes(length))
}

#[test]
fn truncating_the_progress_file_at_any_byte_loses_nothing() {
    let [progress, backup, history] = &*SAMPLE;
    for len in 0..progress.len() {
        let cut = &progress[..len];
        // Either the backup or the history is enough to recover. Without both, the truncated part
        // may be lost.
        for (backup, history) in [
            (Some(&backup[..]), None),
            (None, Some(&history[..])),
            (Some(&backup[..]), Some(&history[..])),
        ] {
            let done = survives(&machine(Some(cut), backup, history));
            assert_eq!(done, ["one", "three", "two"], "truncated at {len}");
        }
        survives(&machine(Some(cut), None, None));
    }
}

#[test]
fn arbitrary_files_survive() {
    seeded::cases(256, |rng| {
        let progress = arbitrary_file(rng);
        let backup = arbitrary_file(rng);
        let history = arbitrary_file(rng);
        survives(&machine(
            progress.as_deref(),
            backup.as_deref(),
            history.as_deref(),
        ));
    });
}

#[test]
fn mutated_files_survive() {
    seeded::cases(256, |rng| {
        let [progress, backup, history] = SAMPLE.clone().map(|bytes| mutate(bytes, rng));
        survives(&machine(Some(&progress), Some(&backup), Some(&history)));
    });
}

#[test]
fn an_intact_history_restores_all_progress() {
    let [_, _, history] = &*SAMPLE;

    seeded::cases(256, |rng| {
        let progress = arbitrary_file(rng);
        let backup = arbitrary_file(rng);

        let done = survives(&machine(
            progress.as_deref(),
            backup.as_deref(),
            Some(history),
        ));
        for name in ["one", "two", "three"] {
            assert!(done.iter().any(|done| done == name), "{name} is lost");
        }
    });
}
