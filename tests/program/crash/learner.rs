//! A simulated learner, and a model of what the store must preserve after each successful
//! operation.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;

use backlings_progress::{Disk, Entry, Event, Notice, Passed, StateError, Store, replace};
use jiff::Timestamp;

use super::machine::Machine;

const STATE: &str = "/w/.backlings";
pub const EXERCISES: [&str; 3] = ["stack", "queue", "heap"];

/// A learner's action on the exercise with the given index.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    Choose(usize),
    Fail(usize),
    Hint(usize),
    Pass(usize),
    Reopen(usize),
    /// Edits the exercise's files.
    Edit(usize),
    /// Saves a snapshot, then restores the stub.
    Reset(usize),
    /// Saves a snapshot, then restores the previous one.
    Restore(usize),
}

/// The contents of an exercise's files.
type Revision = Vec<(String, Vec<u8>)>;

/// The guarantees that must survive any crash.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Guarantees {
    /// The hashes that each exercise may be recorded as done with. `None` means that it may be
    /// pending.
    done: BTreeMap<&'static str, BTreeSet<Option<String>>>,
    /// The minimum and maximum number of hints shown for each exercise.
    hints: BTreeMap<&'static str, (u32, u32)>,
    /// The revisions that were saved as snapshots.
    saved: Vec<(&'static str, Revision)>,
    /// The latest edit of each exercise, which must be in its files or in a snapshot.
    typed: BTreeMap<&'static str, Revision>,
    current: BTreeSet<Option<&'static str>>,
    clock: i64,
}

pub struct Learner {
    pub machine: Machine,
    pub store: Store,
    pub guarantees: Guarantees,
}

fn folder(exercise: &str) -> String {
    format!("01_structures/{exercise}")
}

fn file(exercise: &str, name: &str) -> String {
    format!("/w/exercises/{}/{name}", folder(exercise))
}

fn names(exercise: &str) -> [String; 2] {
    [format!("{exercise}.rs"), "parts/more.rs".to_string()]
}

impl Learner {
    /// Creates a learner with a fresh workspace on a new machine.
    pub fn new() -> Self {
        let machine = Machine::new();
        for dir in ["/w", "/w/exercises", "/w/exercises/01_structures"] {
            machine.create_dir(Path::new(dir)).unwrap();
        }
        let mut guarantees = Guarantees::default();
        guarantees.current.insert(None);
        for exercise in EXERCISES {
            guarantees.done.insert(exercise, [None].into());
            guarantees.hints.insert(exercise, (0, 0));
            for dir in ["", "parts"] {
                let dir = file(exercise, dir);
                machine.create_dir(Path::new(&dir)).unwrap();
            }
            for name in names(exercise) {
                let path = file(exercise, &name);
                machine.append(Path::new(&path), b"todo!()").unwrap();
            }
        }
        machine.sync_all();
        let (store, notices) = Store::open_on(Box::new(machine.clone()), Path::new(STATE)).unwrap();
        assert_eq!(notices, []);
        Self {
            machine,
            store,
            guarantees,
        }
    }

    /// Reopens the store in a new process after a crash.
    pub fn after(guarantees: &Guarantees, machine: Machine) -> (Self, Vec<Notice>) {
        let (store, notices) = Store::open_on(Box::new(machine.clone()), Path::new(STATE))
            .expect("the store must open after a crash");
        let guarantees = guarantees.clone();
        let learner = Self {
            machine,
            store,
            guarantees,
        };
        (learner, notices)
    }

    /// Performs a step. Its effects are guaranteed only once it returns `Ok`.
    pub fn step(&mut self, step: Step) -> Result<(), StateError> {
        self.guarantees.clock += 1;
        let at = Timestamp::from_second(1_700_000_000 + self.guarantees.clock / 3).unwrap();
        let at = at + Duration::from_nanos(self.guarantees.clock.unsigned_abs());
        match step {
            Step::Choose(number) => {
                let name = EXERCISES[number];
                self.guarantees.current.insert(Some(name));
                self.store.update(|progress| progress.set_current(name))?;
                self.guarantees.current = [Some(name)].into();
            }
            Step::Fail(number) => {
                let time = Duration::from_millis(7);
                let name = EXERCISES[number];
                let entry = Entry::judged(at, name, "tests_failed", time, time, "00");
                self.store.record(&entry)?;
            }
            Step::Hint(number) => {
                let name = EXERCISES[number];
                self.guarantees.hints.get_mut(name).unwrap().1 += 1;
                let shown = self.store.show_hint(name, at)?;
                self.guarantees.hints.insert(name, (shown, shown));
            }
            Step::Pass(number) => self.pass(EXERCISES[number], at)?,
            Step::Reopen(number) => {
                let name = EXERCISES[number];
                self.guarantees.allow(name, None);
                self.store.reopen(name, at)?;
                self.guarantees.done.insert(name, [None].into());
            }
            Step::Edit(number) => self.edit(EXERCISES[number])?,
            Step::Reset(number) => {
                let name = EXERCISES[number];
                let stub = names(name).map(|file| (file, b"todo!()".to_vec()));
                self.replace(name, "reset", at, &stub)?;
                self.store.record(&Entry::event(at, name, Event::Reset))?;
            }
            Step::Restore(number) => {
                let name = EXERCISES[number];
                if let Some(newest) = self.store.snapshots(&folder(name))?.last() {
                    let files = self.store.load(newest)?;
                    self.replace(name, "restore", at, &files)?;
                }
            }
        }
        Ok(())
    }

    fn pass(&mut self, exercise: &'static str, at: Timestamp) -> Result<(), StateError> {
        let revision = self.revision(exercise)?;
        let hash = format!("{:08x}", self.guarantees.clock);
        self.guarantees.allow(exercise, Some(hash.clone()));
        let (compile, run) = (Duration::from_millis(80), Duration::from_millis(3));
        let passed = Passed {
            exercise,
            folder: &folder(exercise),
            hash: &hash,
            at,
            compile,
            run,
        };
        self.store.pass(&passed, &revision)?;
        self.guarantees.done.insert(exercise, [Some(hash)].into());
        if self.store.take_notices().is_empty() {
            self.guarantees.saved.push((exercise, revision));
        }
        Ok(())
    }

    /// Overwrites both files. The learner discards the old contents on purpose, so they need not
    /// survive.
    fn edit(&mut self, exercise: &'static str) -> Result<(), StateError> {
        self.guarantees.typed.remove(exercise);
        let text = format!("revision {}", self.guarantees.clock);
        for name in names(exercise) {
            let path = file(exercise, &name);
            replace(&self.machine, Path::new(&path), text.as_bytes())?;
        }
        let revision = self.revision(exercise)?;
        self.guarantees.typed.insert(exercise, revision);
        Ok(())
    }

    /// Saves a snapshot and replaces the files, as `reset`, `update` and `restore` do.
    fn replace(
        &mut self,
        exercise: &'static str,
        why: &str,
        at: Timestamp,
        files: &[(String, Vec<u8>)],
    ) -> Result<(), StateError> {
        let old = self.revision(exercise)?;
        self.store
            .save_snapshot(&folder(exercise), &old, why, at, "")?;
        self.guarantees.saved.push((exercise, old));
        for (name, bytes) in files {
            replace(&self.machine, Path::new(&file(exercise, name)), bytes)?;
        }
        Ok(())
    }

    /// Reads the current contents of the exercise's files.
    fn revision(&self, exercise: &str) -> Result<Revision, StateError> {
        let mut revision = Vec::new();
        for name in names(exercise) {
            let path = file(exercise, &name);
            let mut bytes = Vec::new();
            let read = self.machine.reader(Path::new(&path), 0);
            read.and_then(|mut reader| reader.read_to_end(&mut bytes))
                .map_err(|source| StateError::Io {
                    action: "read",
                    path: path.into(),
                    source,
                })?;
            revision.push((name, bytes));
        }
        revision.sort();
        Ok(revision)
    }

    /// Asserts that every guarantee is met.
    pub fn check(&self) {
        let progress = self.store.progress();
        for (exercise, allowed) in &self.guarantees.done {
            let hash = progress.done.get(*exercise).map(|done| done.hash.clone());
            assert!(
                allowed.contains(&hash),
                "{exercise}: found {hash:?}, expected one of {allowed:?}"
            );
        }
        for (exercise, (least, most)) in &self.guarantees.hints {
            let shown = progress.hints_shown(exercise);
            assert!(
                (*least..=*most).contains(&shown),
                "{exercise}: found {shown} hints, expected {least} to {most}"
            );
        }
        let current = progress.current.as_deref();
        assert!(
            self.guarantees.current.iter().any(|name| *name == current),
            "current is {current:?}"
        );
        self.check_revisions();
    }

    fn check_revisions(&self) {
        for exercise in EXERCISES {
            let mut found = Vec::new();
            for snapshot in self.store.snapshots(&folder(exercise)).unwrap() {
                assert!(!snapshot.why.is_empty(), "{snapshot:?} is not complete");
                found.push(self.store.load(&snapshot).unwrap());
            }
            for (_, revision) in self
                .guarantees
                .saved
                .iter()
                .filter(|(of, _)| *of == exercise)
            {
                assert!(found.contains(revision), "{exercise}: {revision:?} is lost");
            }
            let files = self.revision(exercise).unwrap();
            if let Some(typed) = self.guarantees.typed.get(exercise) {
                let there = files == *typed || found.contains(typed);
                assert!(there, "{exercise}: {typed:?} is lost");
            }
            // Writes are atomic, so each file has either its old or its new contents.
            for (_, bytes) in &files {
                let text = String::from_utf8_lossy(bytes);
                assert!(
                    text == "todo!()" || text.starts_with("revision "),
                    "{text:?}"
                );
            }
        }
    }

    /// Asserts that work can continue after a crash and that no temporary files remain.
    pub fn check_recovery(&mut self) {
        for number in 0..EXERCISES.len() {
            for step in [
                Step::Edit(number),
                Step::Pass(number),
                Step::Hint(number),
                Step::Reset(number),
            ] {
                self.step(step).unwrap();
            }
        }
        self.check();
        let left: Vec<_> = self.machine.paths();
        let left = left.iter().filter(|path| path.contains("tmp"));
        assert_eq!(left.collect::<Vec<_>>(), [] as [&String; 0]);
    }
}

impl Guarantees {
    /// Allows `hash` as an outcome until a later operation succeeds.
    fn allow(&mut self, exercise: &'static str, hash: Option<String>) {
        self.done.get_mut(exercise).unwrap().insert(hash);
    }
}
