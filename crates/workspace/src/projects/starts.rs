//! Remembers the code that each stage began from.
//!
//! A stage begins when the previous one first passes, or when the learner takes the reference's
//! code. A copy of the project at that moment is kept in `.backlings/starts/STAGE`. When new code
//! displaces a start, it moves to `.backlings/starts/.replaced/STAGE/TIME`, so that `restore` can
//! bring it back. An empty directory there means that the stage hadn't begun.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::fs_util::{self, create_parent, entries};
use backlings_base::logging::LogError;
use backlings_course::{Exercise, File};
use backlings_judge::project::{START_ID, is_mixed_start};
use backlings_judge::{ProjectTree, Unreadable};
use backlings_progress::{Disk, RealDisk, StateError, Store, sync_tree};
use jiff::Timestamp;

use super::ProjectCode;
use super::provenance::code_hash;
use crate::{Workspace, files};

const REPLACED: &str = ".replaced";

/// Marks a start whose files have their original modes. Earlier releases didn't keep them.
const HAS_MODES: &str = ".backlings-has-modes";

/// Lists a start's files, because a commit may leave some out. Releases up to 0.15 didn't write it.
const FILE_LIST: &str = ".backlings-files";

/// Stages, each with the code that it is to begin from.
pub(crate) type Starts<'c> = Vec<(&'c Exercise, ProjectTree)>;

/// The directory that holds the code that each stage began from.
pub(crate) struct StartsDir {
    pub(crate) path: PathBuf,
}

impl StartsDir {
    pub(crate) fn of(workspace: &Workspace) -> Self {
        Self {
            path: workspace.starts_dir(),
        }
    }

    /// Reads the code that a stage began from, which is empty if it hasn't begun.
    pub(crate) fn read(&self, stage: &Exercise) -> Result<ProjectTree, Unreadable> {
        read(&self.path.join(&stage.name))
    }

    /// Reads a start that has been displaced, if it was archived under this name.
    pub(crate) fn archived(
        &self,
        stage: &Exercise,
        archive: i64,
    ) -> Result<Option<ProjectTree>, Unreadable> {
        let dir = self
            .path
            .join(REPLACED)
            .join(&stage.name)
            .join(archive.to_string());
        dir.exists().then(|| read_archived(&dir)).transpose()
    }

    /// Returns whether Git has mixed the starts of two computers.
    pub(crate) fn is_mixed(&self, stage: &Exercise) -> bool {
        is_mixed_start(&self.path.join(&stage.name))
    }

    /// Returns whether `code` is what was saved as a stage's start, on any computer.
    pub(super) fn identifies(&self, stage: &Exercise, code: &[File]) -> bool {
        let ids = fs::read_to_string(self.path.join(&stage.name).join(START_ID));
        ids.is_ok_and(|ids| ids.contains(&code_hash(code)))
    }

    /// Returns the files that were saved in a stage's start, but aren't there.
    pub(super) fn missing_files(&self, stage: &Exercise) -> Vec<String> {
        let dir = self.path.join(&stage.name);
        let list = fs::read_to_string(dir.join(FILE_LIST)).unwrap_or_default();
        let missing = list.lines().filter(|name| !dir.join(name).exists());
        missing.map(String::from).collect()
    }

    /// Returns the first of a stage's starts that was displaced at or after `time`.
    pub(super) fn displaced_since(&self, stage: &Exercise, time: Timestamp) -> Option<PathBuf> {
        let replaced_at = |dir: &Path| dir.file_name()?.to_str()?.parse::<i128>().ok();

        let mut archives = entries(&self.path.join(REPLACED).join(&stage.name));
        archives.retain(|dir| replaced_at(dir) >= Some(time.as_nanosecond()));
        archives.into_iter().min_by_key(|dir| replaced_at(dir))
    }

    pub(crate) fn has_begun(&self, stage: &Exercise) -> bool {
        self.path.join(&stage.name).exists()
    }

    pub(crate) fn begin(&self, stage: &Exercise, code: &ProjectTree) -> Result<(), StateError> {
        let starts = &self.path;
        let dir = starts.join(&stage.name);

        let replace = || -> io::Result<()> {
            fs_util::create_dir_all(starts)?;
            let new = tempfile::TempDir::with_prefix_in(".tmp-", starts)?;
            write(code, &new.path().join("new"))?;
            sync_tree(new.path())?;

            // The old copy is also in a snapshot or in the course, so it can be discarded.
            let _ = fs::rename(&dir, new.path().join("old"));
            fs::rename(new.path().join("new"), &dir)
        };
        replace().map_err(files::failed("write", &dir))
    }

    /// Writes new starts for the project of `stage`, without putting them in place yet.
    pub(super) fn prepare(&self, stage: &Exercise, starts: &Starts<'_>) -> io::Result<()> {
        let prepared = self.prepared_dir(stage);
        fs_util::create_dir_all(&prepared)?;
        for (stage, code) in starts {
            write(code, &prepared.join(&stage.name))?;
        }
        sync_tree(&prepared)?;
        RealDisk.sync_dir(&self.path)
    }

    /// Puts the prepared starts in place. This can be repeated after a crash.
    pub(super) fn install_prepared(&self, stage: &Exercise, archive: i64) -> io::Result<()> {
        let starts = &self.path;
        for prepared_start in entries(&self.prepared_dir(stage)) {
            let name = prepared_start.file_name().unwrap_or_default();
            let start_dir = starts.join(name);
            let archive_dir = starts.join(REPLACED).join(name).join(archive.to_string());

            create_parent(&archive_dir)?;
            if start_dir.exists() {
                fs::rename(&start_dir, &archive_dir)?;
                // After a failure, the archive only takes more space.
                link_to_earlier_archives(&archive_dir).log_error("linking identical starts");
            } else if !archive_dir.exists() {
                // An empty archive means that the stage hadn't begun.
                fs::create_dir(archive_dir)?;
            }

            if !entries(&prepared_start).is_empty() {
                fs::rename(&prepared_start, start_dir)?;
            }
            RealDisk.sync_dir(starts)?;
        }
        Ok(())
    }

    pub(super) fn discard_prepared(&self, stage: &Exercise) -> io::Result<()> {
        match fs::remove_dir_all(self.prepared_dir(stage)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }

    fn prepared_dir(&self, stage: &Exercise) -> PathBuf {
        let dir = PathBuf::from(stage.code_dir());
        let project = dir.file_name().unwrap_or_default().display();
        self.path.join(format!(".new-{project}"))
    }
}

impl<'a> ProjectCode<'a> {
    /// Records the code that has just passed `stage` as the start of the stages that follow it.
    pub(crate) fn begin_following_stages(
        &self,
        code: &ProjectTree,
        store: &Store,
    ) -> Result<(), StateError> {
        let mut following = self.course.following_stages(self.stage);
        if self.stage.is_side_stage() {
            following.extend(self.untried_stage_after(store)?);
        }

        let starts = StartsDir::of(self.workspace);
        let is_first_pass = !store.progress().is_done(&self.stage.name);
        following.retain(|next| is_first_pass || !starts.has_begun(next) || starts.is_mixed(next));
        for next in following {
            starts.begin(next, code)?;
        }
        Ok(())
    }

    /// Returns the starts that have been displaced since `time`, as they were then.
    pub(crate) fn starts_as_of(&self, time: Timestamp) -> Result<Starts<'a>, Unreadable> {
        let mut starts = Starts::new();
        let Some(project) = self.stage.project() else {
            return Ok(starts);
        };
        if !self.stage.is_stage() {
            return Ok(starts);
        }

        let starts_dir = StartsDir::of(self.workspace);
        for stage in self.course.all_stages(project) {
            let Some(earliest) = starts_dir.displaced_since(stage, time) else {
                continue;
            };

            let start = read_archived(&earliest)?;
            if start != starts_dir.read(stage)? {
                starts.push((stage, start));
            }
        }
        Ok(starts)
    }
}

/// Returns the name for the starts that are displaced now, which is the time in nanoseconds.
pub(super) fn archive_name() -> i64 {
    i64::try_from(Timestamp::now().as_nanosecond()).unwrap_or(i64::MAX)
}

/// Replaces an archive's files with hard links to identical ones in the stage's other archives. Undoing and
/// redoing displace the same starts again and again.
fn link_to_earlier_archives(archive: &Path) -> io::Result<()> {
    let mut others = entries(archive.parent().unwrap_or(archive));
    others.retain(|other| other != archive);

    let link = archive.with_extension("link");
    for name in fs_util::list_files(archive, |_| false)? {
        let path = archive.join(&name);
        let mut candidates = others.iter().map(|other| other.join(&name));
        if let Some(identical) = candidates.find(|other| is_identical(other, &path)) {
            fs::hard_link(identical, &link)?;
            fs::rename(&link, &path)?;
        }
    }
    Ok(())
}

/// Returns whether two paths are regular files with the same contents and permissions.
fn is_identical(one: &Path, other: &Path) -> bool {
    let (Ok(one_metadata), Ok(other_metadata)) = (one.symlink_metadata(), other.symlink_metadata())
    else {
        return false;
    };

    one_metadata.is_file()
        && other_metadata.is_file()
        && one_metadata.len() == other_metadata.len()
        && one_metadata.permissions() == other_metadata.permissions()
        && fs::read(one).is_ok_and(|bytes| fs::read(other).is_ok_and(|it| it == bytes))
}

fn read(dir: &Path) -> Result<ProjectTree, Unreadable> {
    let start = ProjectTree::read(dir)?;
    if dir.join(HAS_MODES).exists() {
        Ok(start)
    } else {
        Ok(start.files.into())
    }
}

/// Reads a start in order to put it back. One that isn't as it was saved keeps the files that show it.
fn read_archived(dir: &Path) -> Result<ProjectTree, Unreadable> {
    let mut start = read(dir)?;

    let id = fs::read_to_string(dir.join(START_ID));
    if id.is_ok_and(|id| id.trim() != code_hash(&start.files)) {
        for name in [START_ID, FILE_LIST] {
            if let Ok(bytes) = fs::read(dir.join(name)) {
                start.files.push(File::new(name, bytes));
            }
        }
    }
    Ok(start)
}

fn write(start: &ProjectTree, dir: &Path) -> io::Result<()> {
    start.write(dir)?;
    if !start.attributes.modes.is_empty() {
        fs::write(dir.join(HAS_MODES), "")?;
    }
    if !start.files.is_empty() && !dir.join(START_ID).exists() {
        fs::write(dir.join(START_ID), format!("{}\n", code_hash(&start.files)))?;

        let names: Vec<&str> = start.files.iter().map(|it| it.name.as_str()).collect();
        fs::write(dir.join(FILE_LIST), names.join("\n") + "\n")?;
    }
    Ok(())
}
