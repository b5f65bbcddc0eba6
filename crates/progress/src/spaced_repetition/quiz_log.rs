//! `quiz.jsonl`: an append-only log of the ratings that the learner gave in the quiz.
//!
//! Lines are never removed, so the ratings of cards that have left the course are preserved.
//! Schedules aren't stored, because they follow from the ratings.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::rating::Rating;
use super::{MAX_SKEW, next_due};
use crate::auxiliary_files::StateDir;
use crate::error::{Notice, StateError};
use crate::file_io::disk::{Disk, RealDisk};
use crate::file_io::{atomic_write, conflict_copies, git_merge, merge_logs};
use crate::history::append;

const FILE: &str = "quiz.jsonl";

/// A line that is this much older than the one before it comes from a wrong clock, not from a merge.
const MAX_MERGE_DELAY: SignedDuration = SignedDuration::from_hours(365 * 24);

#[derive(Serialize, Deserialize)]
struct Line {
    at: Timestamp,
    card: String,
    rating: Rating,
    /// The time of the card's rating that this one corrects. Releases that don't know this field
    /// count both ratings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    replaces: Option<Timestamp>,
}

/// A rating in the log.
#[derive(Clone)]
pub struct RatedCard {
    /// The card's ID at the time.
    pub card: String,
    pub at: Timestamp,
    pub rating: Rating,
}

/// The learner's quiz ratings.
#[derive(Default)]
pub struct QuizLog {
    dir: PathBuf,
    /// The ratings, keyed by card ID. Each has its position in the replay order.
    ratings: HashMap<String, Vec<(usize, Timestamp, Rating)>>,
    len: usize,
    malformed_lines: usize,
}

/// The schedule of a card that has been rated.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct CardSchedule {
    /// The due date in the learner's time zone.
    pub due: Date,
    pub(crate) last_rated: Timestamp,
    pub(crate) last_rating: Rating,
    pub(crate) times_rated: usize,
}

impl QuizLog {
    /// Reads the log in the state directory `dir`, skipping malformed lines.
    ///
    /// # Errors
    /// Fails if the file exists but is unreadable.
    pub fn read(dir: &Path) -> Result<Self, StateError> {
        let mut log = Self {
            dir: dir.into(),
            ..Self::default()
        };

        let text = merge_logs::read(&RealDisk, &log.path())?;
        let lines = text.lines();
        let lines = lines.map(|line| git_merge::without_diff_sign(line.trim().as_bytes()));

        // Git repeats lines if two computers have each merged the other's work.
        let mut seen_lines = HashSet::new();
        let mut entries = Vec::new();
        for line in lines.filter(|line| !line.is_empty()) {
            match serde_json::from_slice(line) {
                Ok(entry) if seen_lines.insert(line) => entries.push(entry),
                Ok(_) => {}
                Err(_) if git_merge::is_marker(line) => {}
                Err(_) => log.malformed_lines += 1,
            }
        }
        for entry in in_replay_order(entries, Timestamp::now()) {
            log.insert(entry);
        }

        if git_merge::has_markers(&text) {
            log.remove_markers();
        }
        Ok(log)
    }

    /// Git's conflict markers are harmless to us, so a read-only workspace can keep them.
    fn remove_markers(&self) {
        let lock = StateDir(self.dir.clone()).lock();
        let Some(_lock) = lock.log_error("locking the quiz log") else {
            return;
        };

        merge_logs::remove_markers(&RealDisk, &self.path())
            .log_error("removing the quiz log's conflict markers");
    }

    /// Merges the log's conflict copies, and returns a notice for each one.
    pub fn merge_conflict_copies(state: &StateDir) -> Vec<Notice> {
        let path = state.0.join(FILE);
        let merge = |copy: &Path| {
            let _lock = state.lock()?;
            // Another process may have merged it.
            if !copy.exists() {
                return Ok(None);
            }
            merge_logs::merge(&RealDisk, &path, copy)?;
            conflict_copies::retire(&RealDisk, copy, &path).map(Some)
        };

        conflict_copies::of_file(&RealDisk, &path)
            .iter()
            .filter_map(|copy| {
                merge(copy).unwrap_or_else(|error| Some(conflict_copies::not_merged(copy, &error)))
            })
            .collect()
    }

    pub fn path(&self) -> PathBuf {
        self.dir.join(FILE)
    }

    /// Returns the number of lines that were skipped.
    pub fn malformed_lines(&self) -> usize {
        self.malformed_lines
    }

    /// Returns the IDs of all rated cards, including those that have left the course.
    pub fn card_ids(&self) -> HashSet<&str> {
        self.ratings.keys().map(String::as_str).collect()
    }

    /// Returns the schedule of the card that has had these IDs, or `None` if it was never rated.
    pub fn schedule<'a>(
        &self,
        ids: impl IntoIterator<Item = &'a String>,
        zone: &TimeZone,
    ) -> Option<CardSchedule> {
        // A rename that only changes case repeats an ID.
        let ids: BTreeSet<&String> = ids.into_iter().collect();
        let ratings = ids.into_iter().filter_map(|id| self.ratings.get(id));
        let mut lines: Vec<_> = ratings.flatten().collect();
        lines.sort_by_key(|(position, ..)| *position);
        let ratings: Vec<_> = lines.iter().map(|&&(_, at, rating)| (at, rating)).collect();
        let &(last_rated, last_rating) = ratings.last()?;
        Some(CardSchedule {
            due: next_due(&ratings, zone, Timestamp::now())?.date(),
            last_rated,
            last_rating,
            times_rated: ratings.len(),
        })
    }

    /// Appends a rating while holding the store's lock. Once this returns, the rating survives a
    /// power failure.
    ///
    /// # Errors
    /// Fails if the log can't be written. Earlier ratings are left intact.
    pub fn record(&mut self, card: &str, rating: Rating, at: Timestamp) -> Result<(), StateError> {
        self.write(Line {
            at,
            card: card.to_string(),
            rating,
            replaces: None,
        })
    }

    /// Replaces an earlier rating by appending a correction. The rating keeps its original time.
    ///
    /// # Errors
    /// Fails if the log can't be written.
    pub fn correct(&mut self, earlier: &RatedCard, rating: Rating) -> Result<(), StateError> {
        self.write(Line {
            at: Timestamp::now(),
            card: earlier.card.clone(),
            rating,
            replaces: Some(earlier.at),
        })
    }

    /// Returns the most recent rating.
    pub fn last(&self) -> Option<RatedCard> {
        let cards = self.ratings.iter();
        let latest = cards.filter_map(|(card, ratings)| Some((card, *ratings.last()?)));
        let (card, (_, at, rating)) = latest.max_by_key(|(_, (position, ..))| *position)?;
        let card = card.clone();
        Some(RatedCard { card, at, rating })
    }

    fn write(&mut self, line: Line) -> Result<(), StateError> {
        let path = self.path();
        let _lock = StateDir(self.dir.clone()).lock()?;
        append(&RealDisk, &path, &[&line])
            .and_then(|_| RealDisk.sync(&path))
            .and_then(|()| RealDisk.sync_dir(atomic_write::parent_dir(&path)))
            .map_err(StateError::io("write", &path))?;
        self.insert(line);
        Ok(())
    }

    fn insert(&mut self, line: Line) {
        let ratings = self.ratings.entry(line.card).or_default();
        let replaced = line
            .replaces
            .and_then(|time| ratings.iter().rposition(|(_, at, _)| *at == time));
        match replaced {
            Some(index) => ratings[index].2 = line.rating,
            None => ratings.push((self.len, line.at, line.rating)),
        }
        self.len += 1;
    }
}

/// Sorts the lines by time, because their order in the file depends on which computer merged. A line with
/// an impossible time stays after the one before it, and a correction comes after its rating.
fn in_replay_order(lines: Vec<Line>, now: Timestamp) -> Vec<Line> {
    let mut timed_lines = Vec::new();
    let mut time = Timestamp::MIN;
    for line in lines {
        let at = line.replaces.map_or(line.at, |rated| rated.max(line.at));
        if at.duration_since(now) <= MAX_SKEW && time.duration_since(at) <= MAX_MERGE_DELAY {
            time = at;
        }
        timed_lines.push((time, line));
    }

    timed_lines.sort_by_key(|(time, _)| *time);
    timed_lines.into_iter().map(|(_, line)| line).collect()
}
