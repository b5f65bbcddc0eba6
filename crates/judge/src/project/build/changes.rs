//! Tells the learner's edits from what the build and the service write into the project.
//!
//! The operating system doesn't say who wrote a file. Most output is ignored by `.gitignore`, and
//! lock files are known by name. Any other file is classified by how it changes from build to build.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use backlings_base::fs_util;
use backlings_course::project::config::CONFIG;
use backlings_course::{ContentHash, Exercise, File};
use serde::{Deserialize, Serialize};

use super::build_lock::BuildLock;
use super::lock_files::is_lock_file;
use crate::{EnvironmentError, Judge, Sources, TestPlan, Unreadable, list_project};

/// A file that this many builds in a row have written is the build's output.
pub(crate) const BUILDS_TO_CLASSIFY: u8 = 3;

/// Who writes a file.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Writer {
    /// Not known yet. The file has changed during this many builds in a row.
    Unknown(u8),
    /// The learner, because a build has left the file alone.
    Learner,
    /// The build or the service.
    Tool,
}

/// What is remembered about a project's files from run to run.
#[derive(Default, Serialize, Deserialize)]
struct Record {
    command: Vec<String>,
    hashes: BTreeMap<String, String>,
    writers: HashMap<String, Writer>,
    /// The files that existed when the latest build started.
    inputs: BTreeSet<String>,
    /// The files that changed during the latest tests.
    changed_in_tests: BTreeSet<String>,
    /// Whether the latest build has finished, so that only the service can still be writing files.
    #[serde(default)]
    is_built: bool,
}

impl Record {
    fn load(state: &Path) -> Self {
        fs_util::read_cache(&state.with_extension("json")).unwrap_or_default()
    }

    fn writer(&self, name: &str) -> Writer {
        if name == CONFIG {
            return Writer::Learner;
        }
        if is_lock_file(name) {
            return Writer::Tool;
        }
        self.writers
            .get(name)
            .copied()
            .unwrap_or(Writer::Unknown(0))
    }

    /// Returns whether the learner has written a file with the same extension as `name`.
    fn has_familiar_extension(&self, name: &str) -> bool {
        let extension = Path::new(name).extension();
        self.writers.iter().any(|(other, writer)| {
            *writer == Writer::Learner && Path::new(other).extension() == extension
        })
    }
}

/// A project's files at one moment.
struct Snapshot {
    sources: Sources,
    hashes: BTreeMap<String, String>,
    modified: BTreeMap<String, SystemTime>,
}

impl Snapshot {
    fn take(workspace: &Path, stage: &Exercise) -> Result<Self, EnvironmentError> {
        let unreadable = |error: Unreadable| EnvironmentError::new(error.to_string(), "");
        let listing = list_project(&workspace.join(stage.code_dir())).map_err(unreadable)?;
        let modified = listing
            .files
            .into_iter()
            .filter_map(|(name, found)| Some((name, found.modified().ok()?)));
        let sources = Sources::read(workspace, stage).map_err(unreadable)?;
        Ok(Self {
            hashes: hashes(&sources.files),
            modified: modified.collect(),
            sources,
        })
    }
}

/// How the project differs from the one that the previous build saw.
pub(crate) struct Difference {
    pub(crate) changed: BTreeSet<String>,
    pub(crate) added_or_removed: Vec<String>,
}

/// Follows a project's files through a build and its tests. The caller holds the [`BuildLock`].
pub(crate) struct Tracker {
    workspace: PathBuf,
    stage: Exercise,
    state: PathBuf,
    record: Record,
    latest: Snapshot,
}

impl Tracker {
    /// Reads the project, which `command` is about to build.
    pub(crate) fn new(
        workspace: &Path,
        stage: &Exercise,
        state: &Path,
        command: &[String],
    ) -> Result<Self, EnvironmentError> {
        let mut record = Record::load(state);
        if record.command != command {
            record.command = command.into();
            record.writers.clear();
        }
        Ok(Self {
            latest: Snapshot::take(workspace, stage)?,
            workspace: workspace.into(),
            stage: stage.clone(),
            state: state.into(),
            record,
        })
    }

    /// Returns the project as it was last read.
    pub(crate) fn sources(&self) -> &Sources {
        &self.latest.sources
    }

    pub(crate) fn difference(&self) -> Difference {
        let names = self.latest.hashes.keys().cloned().collect();
        let added_or_removed = self.record.inputs.symmetric_difference(&names);
        Difference {
            changed: differing(&self.record.hashes, &self.latest.hashes),
            added_or_removed: added_or_removed.cloned().collect(),
        }
    }

    /// Records that a build is starting. We have just set the time of the files in `touched`.
    pub(crate) fn start_build(&mut self, touched: Vec<(String, SystemTime)>) {
        self.latest.modified.extend(touched);
        let changed = self.difference().changed;
        let now = &self.latest.hashes;
        // A file that has changed between two runs may not be a tool's after all.
        self.record.writers.retain(|name, writer| {
            now.contains_key(name) && (*writer == Writer::Learner || !changed.contains(name))
        });

        self.record.hashes.clone_from(now);
        self.record.inputs = now.keys().cloned().collect();
        self.record.is_built = false;
        self.save();
    }

    /// Records what a build has written. Returns a file that the learner may have saved too late
    /// for that build.
    pub(crate) fn finish_build(&mut self) -> Result<Option<String>, EnvironmentError> {
        let before = self.read_again()?;
        let mut written_files = differing(&before.modified, &self.latest.modified);
        let changed_files = differing(&before.hashes, &self.latest.hashes);
        written_files.extend(changed_files.iter().cloned());

        // A file that a build leaves alone is the learner's, and one that every build writes is
        // output.
        let names: HashSet<&String> = written_files.iter().chain(before.hashes.keys()).collect();
        for name in names {
            let writer = match self.record.writer(name) {
                Writer::Unknown(_) if !written_files.contains(name) => Writer::Learner,
                Writer::Unknown(builds) if builds + 1 >= BUILDS_TO_CLASSIFY => Writer::Tool,
                Writer::Unknown(builds) => Writer::Unknown(builds + 1),
                writer => writer,
            };
            self.record.writers.insert(name.clone(), writer);
        }
        self.record.is_built = true;
        self.save_with_hashes_of(&changed_files, |writer| writer != Writer::Learner);

        let may_be_edit = |name: &String| match self.record.writer(name) {
            Writer::Unknown(_) => true,
            Writer::Learner => changed_files.contains(name),
            Writer::Tool => false,
        };
        Ok(written_files.into_iter().find(may_be_edit))
    }

    /// Records what a build wrote before it was stopped, which says nothing about the other files.
    pub(crate) fn abandon_build(&mut self) {
        if let Ok(before) = self.read_again() {
            let changed = differing(&before.hashes, &self.latest.hashes);
            self.save_with_hashes_of(&changed, |writer| writer == Writer::Tool);
        }
    }

    /// Records what the service has written. Returns a file that was edited since the build.
    pub(crate) fn finish_tests(
        &mut self,
        plan: &TestPlan,
    ) -> Result<Option<String>, EnvironmentError> {
        let before = self.read_again()?;
        let mut changed_files = differing(&before.hashes, &self.latest.hashes);
        let learners_extensions: HashSet<_> = before
            .hashes
            .keys()
            .filter(|name| self.record.writer(name) == Writer::Learner)
            .map(|name| Path::new(name).extension())
            .collect();

        for name in &changed_files {
            let is_new = !before.hashes.contains_key(name);
            let changed_last_time = self.record.changed_in_tests.contains(name);
            let is_services_data = is_data(name) && (is_new || changed_last_time);
            let has_unfamiliar_extension =
                !learners_extensions.contains(&Path::new(name).extension());

            // During a run in the background, the learner may add the next stage's first Dockerfile.
            if is_services_data || (has_unfamiliar_extension && !plan.is_background()) {
                self.record.writers.insert(name.clone(), Writer::Tool);
            }
        }

        self.record.changed_in_tests.clone_from(&changed_files);
        self.save_with_hashes_of(&changed_files, |writer| writer == Writer::Tool);

        if plan.is_background() {
            // A save doesn't cancel this run at once, so an edit may have been undone in the meantime.
            changed_files.extend(differing(&before.modified, &self.latest.modified));
        }
        let is_edit = |name: &String| self.record.writer(name) != Writer::Tool;
        Ok(changed_files.into_iter().find(is_edit))
    }

    /// Returns the snapshot that the new one replaces.
    fn read_again(&mut self) -> Result<Snapshot, EnvironmentError> {
        let now = Snapshot::take(&self.workspace, &self.stage)?;
        Ok(std::mem::replace(&mut self.latest, now))
    }

    /// Saves the record, with the new contents of the files whose writer is `selected`.
    fn save_with_hashes_of(&mut self, changed: &BTreeSet<String>, selected: fn(Writer) -> bool) {
        for name in changed {
            if selected(self.record.writer(name)) {
                match self.latest.hashes.get(name) {
                    Some(hash) => self.record.hashes.insert(name.clone(), hash.clone()),
                    None => self.record.hashes.remove(name),
                };
            }
        }
        self.save();
    }

    /// Without the record, the next run only builds more than it has to.
    fn save(&self) {
        fs_util::write_cache(&self.state.with_extension("json"), &self.record);
    }
}

/// Why a project's files have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The learner has saved a file.
    Edit,
    /// The build or the service has written the files.
    Output,
    /// The cause will be known when the run that is in progress ends.
    Undecided,
}

/// Explains the difference between two revisions of the learner's project. `state` is the
/// workspace's state directory. The files below `data_dir`, a relative path, are the service's.
pub fn cause_of_change(
    state: &Path,
    stage: &Exercise,
    [before, now]: [&Sources; 2],
    data_dir: Option<&Path>,
) -> Cause {
    let state = own_state(&state.join(crate::cache::CACHE), stage);
    // Check this first, because a run updates the record before it releases the lock.
    let is_running = BuildLock::is_held(&state);
    let record = Record::load(&state);
    let old_hashes = hashes(&before.files);
    let new_hashes = hashes(&now.files);

    let mut cause = Cause::Output;
    for name in differing(&old_hashes, &new_hashes) {
        if data_dir.is_some_and(|dir| Path::new(&name).starts_with(dir)) {
            continue;
        }
        let is_recorded = record.hashes.get(&name) == new_hashes.get(&name);
        // The learner may begin the next part with a new file, while the earlier parts' tests run.
        let is_new_code = record.is_built
            && !record.hashes.contains_key(&name)
            && record.has_familiar_extension(&name)
            && !is_data(&name);
        match record.writer(&name) {
            Writer::Tool if is_recorded => {}
            Writer::Unknown(_) if is_new_code => return Cause::Edit,
            Writer::Tool | Writer::Unknown(_) if is_running => cause = Cause::Undecided,
            _ => return Cause::Edit,
        }
    }
    cause
}

/// Returns whether the learner may have made any of the changes between two revisions of their project.
/// Unlike [`cause_of_change`], it doesn't wait for a run to end.
pub fn has_edits(judge: &Judge, stage: &Exercise, [before, now]: [&Sources; 2]) -> bool {
    if before.hash == now.hash {
        return false;
    }

    let record = Record::load(&own_state(&judge.groups.cache, stage));
    let changed_files = differing(&hashes(&before.files), &hashes(&now.files));
    changed_files.iter().any(|name| match record.writer(name) {
        Writer::Learner => true,
        Writer::Unknown(_) => !is_data(name),
        Writer::Tool => false,
    })
}

/// Returns a changed file if all of the changes look like a running service's data.
pub fn changed_data_file(before: &Sources, now: &Sources) -> Option<String> {
    let mut changed = differing(&hashes(&before.files), &hashes(&now.files));
    if !changed.iter().all(|name| is_data(name)) {
        return None;
    }
    changed.pop_first()
}

/// Returns whether there are changes, and all of them are to the project's own tests.
pub fn only_tests_changed(before: &Sources, now: &Sources) -> bool {
    let changed = differing(&hashes(&before.files), &hashes(&now.files));
    !changed.is_empty() && changed.iter().all(|name| is_test(name))
}

fn is_test(path: &str) -> bool {
    let mut parts = path.rsplit('/');
    let stem = parts.next().and_then(|name| name.rsplit_once('.'));
    let is_test_file = stem.is_some_and(|(stem, _)| {
        ["tests", "conftest"].contains(&stem)
            || stem.starts_with("test_")
            || ["_test", ".test", ".spec"]
                .iter()
                .any(|it| stem.ends_with(it))
    });
    is_test_file || parts.any(|dir| dir == "test" || dir == "tests")
}

fn is_data(name: &str) -> bool {
    const ENDINGS: [&str; 5] = [".csv", ".json", ".jsonl", ".out", ".txt"];
    const MANIFESTS: [&str; 3] = ["config.json", "package.json", "requirements.txt"];
    let has_ending = |ending: &&str| name.ends_with(ending);
    ENDINGS.iter().any(has_ending) && !MANIFESTS.iter().any(has_ending) && !is_lock_file(name)
}

/// Returns the path, without an extension, of the state files for the learner's own project.
pub(crate) fn own_state(cache: &Path, stage: &Exercise) -> PathBuf {
    cache.join(stage.code_dir()).join("own")
}

/// Hashes each file's contents.
pub(crate) fn hashes(files: &[File]) -> BTreeMap<String, String> {
    let hash = |file: &File| ContentHash::of([("", file.bytes.as_slice())]).to_string();
    files.iter().map(|it| (it.name.clone(), hash(it))).collect()
}

fn differing<T: PartialEq>(
    one: &BTreeMap<String, T>,
    other: &BTreeMap<String, T>,
) -> BTreeSet<String> {
    let names = one.keys().chain(other.keys());
    let differs = |name: &&String| one.get(*name) != other.get(*name);
    names.filter(differs).cloned().collect()
}
