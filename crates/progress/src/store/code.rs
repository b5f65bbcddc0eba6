//! Saves the learner's code together with its results, and brings those results back.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use backlings_course::{Exercise, VerdictName};
use jiff::Timestamp;

use super::transaction::Transaction;
use super::{Passed, Store};
use crate::error::{Notice, StateError};
use crate::history::Entry;
use crate::history::operation::Scope;
use crate::history::record::{Details, Record};
use crate::history::saved_code::{Results, SavedCode};
use crate::model::passed_parts::exercise_of;
use crate::model::{Names, Progress};
use crate::snapshots::{self, Damage, Snapshot, SnapshotContents};

/// The learner's code for an exercise or a project.
pub struct Code<'a> {
    /// The directory for its snapshots, such as `NN_topic/NAME`.
    pub folder: &'a str,
    pub contents: &'a SnapshotContents<'a>,
    /// The names of the exercises that it answers. A project answers all of its stages.
    pub exercises: &'a [String],
}

/// What the history says about the snapshots. It says nothing about those of releases up to 0.14.
#[derive(Default)]
pub struct SnapshotLog {
    results: HashMap<PathBuf, Results>,
    /// Each snapshot that was saved because a part passed, oldest first, with its results at that time.
    passed_parts: Vec<(PathBuf, Results)>,
}

impl SnapshotLog {
    /// Returns the results that a snapshot's code has had.
    pub fn results(&self, snapshot: &Snapshot) -> Option<&Results> {
        self.results.get(&snapshot.path)
    }

    /// Returns the directories of all snapshots, including those that this computer lacks.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.results.keys().map(PathBuf::as_path)
    }

    /// Returns the directories of the snapshots with which a part of this number passed, newest first.
    pub fn passed_part(&self, exercise: &Exercise, number: usize) -> impl Iterator<Item = &Path> {
        self.passed_parts
            .iter()
            .rev()
            .filter(move |(_, results)| results.passed_parts_of(exercise) == number)
            .map(|(path, _)| path.as_path())
    }
}

impl Store {
    /// Saves a durable snapshot along with the results that the code has now, and returns its directory.
    ///
    /// # Errors
    /// Fails if the snapshot can't be saved. The caller must not replace the code in that case.
    pub fn save_code(&mut self, code: &Code<'_>, why: &str) -> Result<PathBuf, StateError> {
        let path = match self.snapshot_to_reuse(code)? {
            Some(path) => path,
            None => self.save_contents(code.folder, code.contents, why, Timestamp::now(), "")?,
        };
        let name = self.snapshot_name(&path);

        self.transact(|transaction, _| {
            let snapshot = saved_code(name, code, transaction.progress());
            log_snapshot(transaction, snapshot);
            Ok(path)
        })
    }

    /// Undoing and redoing go back and forth between the same versions, so they reuse any snapshot that
    /// has the code.
    fn snapshot_to_reuse(&mut self, code: &Code<'_>) -> Result<Option<PathBuf>, StateError> {
        if !self.scope.as_ref().is_some_and(Scope::is_reversal) {
            return Ok(None);
        }

        let _lock = self.lock()?;
        snapshots::reuse(&*self.disk, &self.paths.dir, code.folder, code.contents)
    }

    /// Like [`Self::pass_and`], for code that may answer several exercises.
    ///
    /// # Errors
    /// See [`Self::pass`].
    pub fn pass_code(
        &mut self,
        passed: &Passed<'_>,
        code: &Code<'_>,
        change: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        let exercise = passed.exercise;
        let why = VerdictName::Passed.as_str();

        let entry = entry_of(passed);
        let saved = self.save_judged(code, why, passed.at, passed.hash)?;
        self.transact(|transaction, _| {
            transaction.log(&entry);
            if let Ok(name) = &saved {
                let snapshot = saved_code(name.clone(), code, transaction.progress());
                log_snapshot(transaction, snapshot);
            }
            transaction.change(change);
            Ok(())
        })?;

        if let Err(error) = saved {
            self.notices.push(Notice(format!(
                "{exercise} is done, but a snapshot of your solution could not be saved: {error}"
            )));
        }
        Ok(())
    }

    /// Like [`Self::pass_code`], without a snapshot.
    ///
    /// # Errors
    /// See [`Self::pass`].
    pub fn pass_again(
        &mut self,
        passed: &Passed<'_>,
        change: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        self.transact(|transaction, _| {
            transaction.log(&entry_of(passed));
            transaction.change(change);
            Ok(())
        })
    }

    /// Records a verdict that passes the part `number` for the first time, and saves a snapshot of its
    /// code.
    ///
    /// # Errors
    /// Fails if the verdict can't be recorded.
    pub fn pass_part(
        &mut self,
        exercise: &Exercise,
        number: usize,
        entry: &Entry<'_>,
        code: &Code<'_>,
    ) -> Result<(), StateError> {
        let at = entry.time().unwrap_or_else(Timestamp::now);
        self.save_passed_part(exercise, number, Some(entry), at, &entry.hash, code)
    }

    /// Like [`Self::pass_part`], for a pass of a stage's own tests, which isn't an attempt yet.
    ///
    /// # Errors
    /// Fails if the pass can't be recorded.
    pub fn pass_part_provisionally(
        &mut self,
        stage: &Exercise,
        number: usize,
        hash: &str,
        code: &Code<'_>,
    ) -> Result<(), StateError> {
        self.save_passed_part(stage, number, None, Timestamp::now(), hash, code)
    }

    fn save_passed_part(
        &mut self,
        exercise: &Exercise,
        number: usize,
        attempt: Option<&Entry<'_>>,
        at: Timestamp,
        hash: &str,
        code: &Code<'_>,
    ) -> Result<(), StateError> {
        let why = if exercise.former_parts.is_empty() {
            format!("part {number} passed")
        } else {
            format!("part {number} of {} passed", exercise.parts.len())
        };

        let saved = self.save_judged(code, &why, at, hash)?;
        self.transact(|transaction, _| {
            if let Some(attempt) = attempt {
                transaction.log(attempt);
            }
            transaction.change(|progress| progress.pass_parts_of(exercise, number));

            if let Ok(name) = &saved {
                let mut snapshot = saved_code(name.clone(), code, transaction.progress());
                snapshot.passed_part = Some(number);
                log_snapshot(transaction, snapshot);
            }
            Ok(())
        })?;

        if let Err(error) = saved {
            self.notices.push(Notice(format!(
                "{why}, but a snapshot of your code could not be saved: {error}"
            )));
        }
        Ok(())
    }

    /// Saves a snapshot of a verdict's code, and returns its name. After the inner error, the verdict
    /// can still be recorded.
    fn save_judged(
        &mut self,
        code: &Code<'_>,
        why: &str,
        at: Timestamp,
        hash: &str,
    ) -> Result<Result<String, StateError>, StateError> {
        let _lock = self.lock()?;
        let saved = snapshots::save(
            &*self.disk,
            &self.paths.dir,
            code.folder,
            code.contents,
            why,
            at,
            hash,
        );
        Ok(saved.map(|path| self.snapshot_name(&path)))
    }

    /// Logs that the code of `exercise` was restored, and adds the `results` that it had. Nothing that
    /// has passed since is taken away.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn restore_results(&mut self, exercise: &str, results: &Results) -> Result<(), StateError> {
        let now = Timestamp::now();
        self.transact(|transaction, _| {
            transaction.log(&Entry::restored(now, exercise, None));

            for (name, done) in &results.done {
                if transaction.progress().awaits_pass(name) {
                    transaction.log(&Entry::restored(now, name, Some(done)));
                    transaction.change(|progress| progress.set_skipped(name, false));
                }
            }

            for (key, &count) in &results.parts {
                let name = exercise_of(key);
                let progress = transaction.progress();
                if progress.awaits_pass(name) && count > *progress.parts.get(key).unwrap_or(&0) {
                    transaction.log(&Entry::restored(now, name, None));
                    transaction.change(|progress| progress.parts.insert(key.clone(), count));
                }
            }
            Ok(())
        })
    }

    /// Reads what the history says about the snapshots in the wanted folders, such as `NN_topic/NAME`.
    /// `names` updates the exercises' names.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn snapshot_log(
        &self,
        names: &Names,
        is_wanted: &dyn Fn(&Path) -> bool,
    ) -> Result<SnapshotLog, StateError> {
        let (_, records) = self.look_up(names, &|index| index.snapshots_in(is_wanted))?;

        let mut log = SnapshotLog::default();
        for record in records {
            let Some(saved_code) = record.details.snapshot else {
                continue;
            };
            let path = self.snapshot_path(&saved_code.path);
            let Some(path) = path.log_error("locating a snapshot") else {
                continue;
            };

            if saved_code.passed_part.is_some() || saved_code.passed_subdivision {
                let mut results = Results::default();
                results.extend(&saved_code.results, names);
                log.passed_parts.push((path.clone(), results));
            }
            log.results
                .entry(path)
                .or_default()
                .extend(&saved_code.results, names);
        }
        Ok(log)
    }

    /// Returns the name under which the history refers to something in the snapshots' directory. It is
    /// the same on every computer.
    pub fn snapshot_name(&self, path: &Path) -> String {
        let attempts = self.paths.dir.join(snapshots::DIR);
        let relative = path.strip_prefix(attempts).unwrap_or(path);
        let parts: Vec<_> = relative.iter().map(|part| part.to_string_lossy()).collect();
        parts.join("/")
    }

    /// Reverses [`Self::snapshot_name`].
    ///
    /// # Errors
    /// Fails if the name leads out of the snapshots' directory.
    pub fn snapshot_path(&self, name: &str) -> Result<PathBuf, StateError> {
        let mut path = self.paths.dir.join(snapshots::DIR);
        path.extend(snapshots::parts(name)?);
        Ok(path)
    }

    /// Returns what has happened to a snapshot, unless it is as it was saved.
    pub fn damage(&self, snapshot: &Snapshot) -> Option<Damage> {
        snapshots::damage(&*self.disk, &snapshot.path)
    }

    /// Returns the snapshot with this [name](Self::snapshot_name).
    ///
    /// # Errors
    /// See [`Self::snapshot_path`].
    pub fn snapshot(&self, name: &str) -> Result<Snapshot, StateError> {
        let path = self.snapshot_path(name)?;
        Ok(snapshots::read(&*self.disk, path, Timestamp::UNIX_EPOCH))
    }
}

fn entry_of<'a>(passed: &Passed<'a>) -> Entry<'a> {
    let verdict = VerdictName::Passed.as_str();
    Entry::judged(
        passed.at,
        passed.exercise,
        verdict,
        passed.compile,
        passed.run,
        passed.hash,
    )
}

fn saved_code(path: String, code: &Code<'_>, progress: &Progress) -> SavedCode {
    SavedCode {
        path,
        passed_part: None,
        passed_subdivision: false,
        results: Results::of(progress, code.exercises),
    }
}

fn log_snapshot(transaction: &mut Transaction, snapshot: SavedCode) {
    transaction.log(Record::change(Details {
        snapshot: Some(snapshot),
        ..Details::default()
    }));
}
