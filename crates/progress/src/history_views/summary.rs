//! Caches what is derived from the whole history, so that a command only reads the lines that are new.

use std::io;
use std::path::{Path, PathBuf};

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use super::activity::Activity;
use super::record_index::{Place, RecordIndex};
use crate::file_io::atomic_write::{self, log_unless_missing, replace_without_sync};
use crate::file_io::disk::{Disk, RealDisk};
use crate::history::order::{self, Frontier};
use crate::history::record::Record;
use crate::history::{self, Line};
use crate::model::Names;

const CACHE_FILE: &str = "activity.json";

/// The cache's format version. A cache with any other version is rebuilt.
const VERSION: u32 = 12;

/// A lookup in the index only rewrites the cache once it has had to read this many new bytes.
const WORTH_CACHING_BYTES: u64 = 64 * 1024;

/// What is known about a prefix of the history.
#[derive(Default, Serialize, Deserialize)]
struct Summary {
    version: u32,
    zone: String,
    names: Names,
    /// The length of that prefix in bytes.
    bytes: u64,
    /// The last bytes of the prefix, used to detect that the history was replaced.
    tail: String,
    frontier: Frontier,
    activity: Activity,
    index: RecordIndex,
}

/// Removes the cache, after entries were inserted into the history.
pub(crate) fn discard_cache(disk: &dyn Disk, cache_dir: &Path) {
    log::debug!("discarding the activity cache, because the history was replayed");
    atomic_write::discard(disk, &cache_dir.join(CACHE_FILE));
}

/// Reads the history at `path` through the cache.
pub(crate) struct Summarizer<'a> {
    pub(crate) disk: &'a dyn Disk,
    pub(crate) path: &'a Path,
    pub(crate) cache_dir: PathBuf,
    pub(crate) zone: &'a TimeZone,
    pub(crate) names: &'a Names,
}

impl Summarizer<'_> {
    pub(crate) fn activity(&self) -> io::Result<Activity> {
        let mut summary = self.cached();
        if self.catch_up(&mut summary)? > 0 {
            self.save(&mut summary);
        }
        Ok(summary.activity)
    }

    /// Returns the index, and the record at each of the places that `select` picks from it.
    pub(crate) fn look_up(
        &self,
        select: &dyn Fn(&RecordIndex) -> Vec<&Place>,
    ) -> io::Result<(RecordIndex, Vec<Record>)> {
        let mut summary = self.cached();
        if self.catch_up(&mut summary)? >= WORTH_CACHING_BYTES {
            self.save(&mut summary);
        }
        if let Some(records) = self.records_at(&select(&summary.index))? {
            return Ok((summary.index, records));
        }

        // Git can reorder lines without changing the history's length or its end.
        log::debug!("rebuilding the history's index, because a record has moved");
        let mut summary = self.summarize(history::length(self.disk, self.path)?)?;
        self.save(&mut summary);

        let Some(records) = self.records_at(&select(&summary.index))? else {
            return Err(io::Error::other(
                "another program is changing it; try again",
            ));
        };
        Ok((summary.index, records))
    }

    /// Returns `None` if any of the records is no longer at its place.
    fn records_at(&self, places: &[&Place]) -> io::Result<Option<Vec<Record>>> {
        places
            .iter()
            .map(|place| place.read(self.disk, self.path))
            .collect()
    }

    /// Returns the cached summary, or an empty one if that doesn't fit.
    fn cached(&self) -> Summary {
        let has_same_tail = |cache: &Summary| {
            tail(self.disk, self.path, cache.bytes).is_ok_and(|tail| tail == cache.tail)
        };

        let reason = match self.load() {
            None => "there is no readable cache",
            Some(cache) if cache.version != VERSION => "its format has changed",
            Some(cache) if cache.zone != zone_key(self.zone) => "the time zone has changed",
            Some(cache) if cache.names != *self.names => "exercises were renamed",
            Some(cache) if !has_same_tail(&cache) => "the history was replaced",
            Some(cache) => {
                log::debug!("activity cache hit for {} bytes", cache.bytes);
                return cache;
            }
        };
        log::debug!("activity cache miss: {reason}");
        Summary::default()
    }

    fn load(&self) -> Option<Summary> {
        let path = self.cache_dir.join(CACHE_FILE);
        let bytes = log_unless_missing(std::fs::read(&path), "reading", &path)?;
        serde_json::from_slice(&bytes).log_error("parsing the activity cache")
    }

    /// Extends a summary to the whole history, and returns the number of bytes that this took.
    fn catch_up(&self, summary: &mut Summary) -> io::Result<u64> {
        let start = summary.bytes;
        let end = history::length(self.disk, self.path)?;
        if start >= end {
            return Ok(0);
        }
        if start > 0 && self.resume(summary, end)? {
            return Ok(end - start);
        }

        *summary = self.summarize(end)?;
        Ok(end)
    }

    fn summarize(&self, end: u64) -> io::Result<Summary> {
        log::debug!("summarizing all {end} bytes of the history");

        let mut summary = Summary::default();
        let add = |line: &Line<'_>| self.add(&mut summary, line);
        if let Some(frontier) = order::replay_if_ordered(self.disk, self.path, end, add)? {
            summary.frontier = frontier;
            summary.bytes = end;
            return Ok(summary);
        }

        let mut summary = Summary::default();
        self.resume(&mut summary, end)?;
        Ok(summary)
    }

    /// Adds the lines up to `end`. Returns `false` if any of them belongs before those that it has.
    fn resume(&self, summary: &mut Summary, end: u64) -> io::Result<bool> {
        let bytes = summary.bytes..end;
        let mut frontier = summary.frontier.clone();

        let add = |line: &Line<'_>| self.add(summary, line);
        if !order::resume(self.disk, self.path, bytes, &mut frontier, add)? {
            return Ok(false);
        }

        summary.frontier = frontier;
        summary.bytes = end;
        Ok(true)
    }

    fn add(&self, summary: &mut Summary, line: &Line<'_>) {
        summary.activity.add(line, self.zone, self.names);
        summary.index.add(line, self.names);
    }

    /// Writes the cache. It is only an optimization, so a failure is harmless.
    fn save(&self, summary: &mut Summary) {
        let Ok(tail) = tail(self.disk, self.path, summary.bytes) else {
            // The last line is torn or still being written, so there is no safe offset to resume from.
            log::debug!("not caching the activity: the history's last line is incomplete");
            return;
        };

        summary.version = VERSION;
        summary.zone = zone_key(self.zone);
        summary.names.clone_from(self.names);
        summary.tail = tail;
        self.write(summary).log_error("writing the activity cache");
    }

    fn write(&self, summary: &Summary) -> io::Result<()> {
        let bytes = serde_json::to_vec(summary)?;
        fs_util::create_dir_all(&self.cache_dir)?;
        replace_without_sync(&RealDisk, &self.cache_dir.join(CACHE_FILE), &bytes)
    }
}

/// Identifies a time zone in the cache. A zone without a name, such as a POSIX `TZ` rule or a
/// copied `/etc/localtime`, is identified by its current offset and its two latest transitions.
fn zone_key(zone: &TimeZone) -> String {
    if let Some(name) = zone.iana_name() {
        return name.to_string();
    }
    let now = Timestamp::now();
    let transitions = zone.preceding(now).take(2);
    let transitions: Vec<_> = transitions
        .map(|at| (at.timestamp(), at.offset()))
        .collect();
    format!("{} {transitions:?}", zone.to_offset(now))
}

/// Returns the bytes just before `end` in hexadecimal. Fails unless they end with a newline.
fn tail(disk: &dyn Disk, path: &Path, end: u64) -> io::Result<String> {
    if end == 0 {
        return Ok(String::new());
    }
    let bytes = history::tail(disk, path, end)?;
    if bytes.last() != Some(&b'\n') {
        return Err(io::ErrorKind::InvalidData.into());
    }
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}
