//! Loads progress from disk, recovering from interrupted writes, corrupted files and merges.
//!
//! The history is the source of the progress, and `progress.toml` saves replaying it. The history wins,
//! except for changes that only the file has:
//!
//! | If `progress.toml` is | backlings |
//! | --- | --- |
//! | As backlings wrote it, and the history hasn't branched since | Starts from it, and applies the newer records. |
//! | Edited by hand | Replays the history, and adds the edits. |
//! | Merged by Git | Replays the history, and adds only the passes and the choices that releases up to 0.14 never logged. |
//! | Missing or damaged | Replays the history, and adds what it can salvage from the file and its backup. |

use std::io;
use std::path::Path;

use backlings_base::text::count;

use super::browsing::Browsing;
use super::import::Import;
use super::{ProgressFile, format, legacy};
use crate::error::StateError;
use crate::file_io::atomic_write;
use crate::file_io::disk::{Disk, Stat};
use crate::file_io::paths::Paths;
use crate::history::{self, graph::Graph};
use crate::model::Progress;
use crate::model::change::{Change, diff};
use crate::model::merge::Side;

/// The progress recovered from all files on disk.
#[derive(Clone, Debug)]
pub(crate) struct Loaded {
    pub(crate) file: ProgressFile,
    pub(crate) seen: Stamp,
    /// The IDs of the last record of each branch of the history.
    pub(crate) heads: Vec<String>,
    /// The progress as of the first of those.
    pub(crate) recorded: Progress,
    /// What the other branches and the progress file add to that.
    pub(crate) unrecorded: Vec<Change>,
    pub(crate) browsing: Browsing,
    /// The progress with all of the above.
    pub(crate) progress: Progress,
    /// What was found, if the whole history had to be replayed.
    pub(crate) replay: Option<Replay>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Replay {
    /// Whether the history has any progress.
    from_history: bool,
    /// Whether the backup had to stand in for the progress file, and had any progress.
    from_backup: bool,
    /// Whether any of the history comes from a release that logs every change.
    has_every_change: bool,
    pub(crate) history_has_markers: bool,
}

impl Replay {
    fn of(graph: &Graph) -> Self {
        Self {
            from_history: graph.records().next().is_some(),
            from_backup: false,
            has_every_change: graph.records().any(|it| it.details.after.is_some()),
            history_has_markers: graph.unreadable.markers > 0,
        }
    }
}

/// File metadata for detecting writes by other processes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stamp {
    pub(crate) progress: Option<Stat>,
    pub(crate) history: Option<Stat>,
    pub(crate) browsing: Option<Stat>,
}

impl Stamp {
    /// Reads the files' metadata, but not their contents.
    pub(crate) fn read(disk: &dyn Disk, paths: &Paths) -> Result<Self, StateError> {
        let find = |path| atomic_write::find(disk, path).map_err(StateError::io("read", path));
        Ok(Self {
            progress: find(&paths.progress)?,
            // The next append moves a directory aside.
            history: find(&paths.history)?.filter(|stat| !stat.folder),
            browsing: disk.stat(&paths.browsing).ok(),
        })
    }

    pub(crate) fn history_bytes(&self) -> u64 {
        self.history.map_or(0, |stat| stat.len)
    }
}

/// Loads the progress without modifying anything on disk.
pub(crate) fn load(disk: &dyn Disk, paths: &Paths) -> Result<Loaded, StateError> {
    let seen = Stamp::read(disk, paths)?;
    let mut loaded = Loaded::new(ProgressFile::read(disk, &paths.progress)?, seen);
    log::debug!(
        "{} is {}",
        paths.progress.display(),
        loaded.file.condition()
    );

    let is_loaded = loaded
        .continue_file(disk, paths)
        .map_err(StateError::io("read", &paths.history))?;
    if !is_loaded {
        loaded.replay_history(disk, paths)?;
    }

    if seen.browsing.is_some() {
        loaded.browsing = Browsing::load_into(disk, paths, &mut loaded.progress);
    }
    Ok(loaded)
}

impl Loaded {
    pub(crate) fn new(file: ProgressFile, seen: Stamp) -> Self {
        Self {
            file,
            seen,
            heads: Vec::new(),
            recorded: Progress::default(),
            unrecorded: Vec::new(),
            browsing: Browsing::default(),
            progress: Progress::default(),
            replay: None,
        }
    }

    /// Sets the progress to what the history has recorded on its only branch.
    pub(crate) fn set_recorded(&mut self, head: String, progress: Progress) {
        self.heads = vec![head];
        self.recorded = progress.clone();
        self.progress = progress;
    }

    /// Applies the history's newer lines to the file's progress. Returns `false` if either file isn't
    /// as backlings left it, or those lines are on another branch.
    fn continue_file(&mut self, disk: &dyn Disk, paths: &Paths) -> io::Result<bool> {
        let ProgressFile::Good { stored, .. } = &self.file else {
            return Ok(false);
        };
        let (Some(head), Some(checksum)) = (&stored.history_head, &stored.history_checksum) else {
            log::debug!("the progress file was edited, or written by an earlier release");
            return Ok(false);
        };
        if stored.are_parts_stale {
            log::debug!("an earlier release may have kept the counts of parts that were reset");
            return Ok(false);
        }
        if stored.history_bytes > self.seen.history_bytes() {
            log::debug!("the history is shorter than the progress file expects");
            return Ok(false);
        }

        let tail = history::tail(disk, &paths.history, stored.history_bytes)?;
        if format::checksum(&tail) != *checksum {
            log::debug!("the history doesn't match the progress file's checksum");
            return Ok(false);
        }

        let mut head = head.clone();
        let mut progress = stored.progress.clone();
        let mut is_linear = true;
        let skipped_lines =
            history::read_from(disk, &paths.history, stored.history_bytes, |line| {
                if let Some(record) = line.record() {
                    let builds_on_head = record.details.after.as_ref().is_none_or(|id| *id == head);
                    is_linear &= builds_on_head;
                    progress.apply(&record);
                    head = record.details.id;
                }
            })?;
        if !is_linear || skipped_lines.markers > 0 {
            log::debug!("the history has another branch or conflict markers");
            return Ok(false);
        }

        self.set_recorded(head, progress);
        Ok(true)
    }

    /// Rebuilds the progress from the whole history, and adds what only the progress file has.
    fn replay_history(&mut self, disk: &dyn Disk, paths: &Paths) -> Result<(), StateError> {
        let graph =
            Graph::read(disk, &paths.history).map_err(StateError::io("read", &paths.history))?;
        let mut replay = Replay::of(&graph);

        let import = match &self.file {
            ProgressFile::Absent | ProgressFile::Damaged { .. } => {
                self.import_with_backup(disk, paths, &mut replay)?
            }
            file => file.import(&graph),
        };

        // Releases up to 0.14 didn't log every change, so their file counts for more than their history.
        let mut upgraded_progress = None;
        if !replay.has_every_change
            && let ProgressFile::Good { stored, .. } = &self.file
        {
            upgraded_progress = legacy::upgrade(disk, paths, stored, self.seen.history_bytes())
                .map_err(StateError::io("read", &paths.history))?;
        }
        if let Some(progress) = upgraded_progress {
            self.progress = progress;
        } else {
            self.progress = graph.progress();
            import.apply(&mut self.progress, &graph, Side::Theirs);
        }

        self.compare_with_first_branch(&graph);
        self.recorded.other = import.unknown_keys();
        self.progress.other = import.unknown_keys();

        log::info!(
            "replayed the history: {} branches, {} unrecorded changes, {} malformed lines, {replay:?}",
            self.heads.len(),
            self.unrecorded.len(),
            graph.unreadable.malformed
        );
        self.replay = Some(replay);
        Ok(())
    }

    /// Works out what the history's first branch lacks of the progress, for the next write to record.
    fn compare_with_first_branch(&mut self, graph: &Graph) {
        self.heads = graph.heads();
        let first_head = self.heads.first().map_or("", String::as_str);
        self.recorded = graph.progress_at(first_head).unwrap_or_default();
        self.unrecorded = diff(&self.recorded, &self.progress);
    }

    /// Prepares to import what is left of the progress file and its backup.
    fn import_with_backup(
        &mut self,
        disk: &dyn Disk,
        paths: &Paths,
        replay: &mut Replay,
    ) -> Result<Import, StateError> {
        let backup = ProgressFile::read(disk, &paths.backup)?;
        log::info!(
            "recovering with the backup, which is {}",
            backup.condition()
        );
        replay.from_backup = backup
            .progress()
            .is_some_and(|it| *it != Progress::default());

        let salvage = [self.file.progress(), backup.progress()];
        let import = Import::salvaged(salvage.into_iter().flatten().cloned().collect());
        if matches!(backup, ProgressFile::Newer { .. }) {
            // The same release must have written the progress file.
            self.file = backup;
        }
        Ok(import)
    }

    /// Returns whether the progress file is corrupted, or missing although there is progress.
    pub(crate) fn is_broken(&self) -> bool {
        let replay = self.replay.unwrap_or_default();
        match self.file {
            ProgressFile::Damaged { .. } => true,
            ProgressFile::Absent => replay.from_backup || replay.from_history,
            _ => false,
        }
    }

    /// Returns whether the progress file has choices that the history doesn't begin to cover.
    pub(crate) fn needs_upgrade(&self) -> bool {
        let has_file = matches!(
            self.file,
            ProgressFile::Good { .. } | ProgressFile::Merged { .. }
        );
        has_file && self.replay.is_some_and(|replay| !replay.has_every_change)
    }

    /// Returns whether Git has left conflict markers in the progress file or the history.
    pub(crate) fn has_markers(&self) -> bool {
        let in_file = matches!(self.file, ProgressFile::Merged { has_markers, .. } if has_markers);
        in_file || self.replay.is_some_and(|replay| replay.history_has_markers)
    }

    /// Describes how missing or corrupted progress was recovered. `aside` is the corrupted file's
    /// new path.
    pub(crate) fn recovery_message(&self, paths: &Paths, aside: Option<&Path>) -> String {
        let path = paths.progress.display();
        let mut message = match &self.file {
            ProgressFile::Damaged { why, .. } => format!("{path} was corrupted ({why})"),
            _ => format!("{path} was missing"),
        };
        if let Some(name) = aside.and_then(Path::file_name) {
            message += &format!("; renamed to {}", name.display());
        }

        let replay = self.replay.unwrap_or_default();
        let sources = match (replay.from_backup, replay.from_history) {
            (true, true) => "progress.toml.bak and the history",
            (true, false) => "progress.toml.bak",
            (false, true) => "the history",
            (false, false) => "its readable parts",
        };
        let done = count(self.progress.done.len(), "exercise");
        message + &format!("; rebuilt from {sources}: {done} done")
    }
}
