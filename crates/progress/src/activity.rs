//! Statistics derived from the history: time, attempts, hints and passes, per exercise and per day.
//!
//! Working time is the time between consecutive events of any kind, such as a save, a hint or the
//! start of watch mode. Gaps longer than [`PAUSE`] are ignored, so leaving a terminal open doesn't
//! count as work.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::mem;
use std::path::Path;

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};
use serde::{Deserialize, Serialize};

use super::change::Key;
use super::files::atomic_write::{self, log_unless_missing, replace_without_sync};
use super::files::disk::{Disk, RealDisk};
use super::history::order::{self, Frontier};
use super::history::record::Details;
use super::history::{self, Entry, Event, Line};
use super::part_number::PartNumber;
use super::state::Names;

/// A gap between events that is longer than this counts as a break.
const PAUSE: SignedDuration = SignedDuration::from_mins(20);

/// The cache's format version. A cache with any other version is rebuilt.
const VERSION: u32 = 6;

/// Statistics derived from the history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Activity {
    /// Statistics for each exercise that appears in the history.
    pub exercises: BTreeMap<String, Effort>,
    /// Statistics for each day with activity.
    pub days: BTreeMap<Date, Day>,
    /// The time of the latest event.
    last: Option<Timestamp>,
    /// The time of the latest event that doesn't depend on how often the editor saves, such as a
    /// pass, a hint or the start of watch mode.
    last_milestone: Option<Timestamp>,
    /// The unfinished rounds that each fresh start has discarded, keyed by its operation's ID.
    discarded: BTreeMap<String, BTreeMap<String, Round>>,
}

/// The effort spent on one exercise.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Effort {
    /// Working time in seconds.
    pub seconds: u64,
    /// The number of attempts across all rounds, including the passing ones.
    pub attempts: u32,
    /// The number of hints shown.
    pub hints: u32,
    /// The number of hints that the learner has unlocked, which a review or a reset may hide again.
    unlocked: u32,
    /// The time of the first pass.
    pub first_pass: Option<Timestamp>,
    /// The completed rounds, in order.
    pub rounds: Vec<Round>,
    /// The round in progress, or `None` after a pass.
    open: Option<Round>,
    /// The round that an undo has canceled, and that a redo continues.
    canceled: Option<Round>,
    /// The time of the latest attempt.
    pub last: Option<Timestamp>,
    /// Whether the learner has tested code of their own that they haven't reset since.
    pub has_own_code: bool,
}

/// One round of work on an exercise, starting from the stub and ending with a pass.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Round {
    /// The time of the pass.
    pub at: Timestamp,
    /// When the learner came to the exercise, which is the last milestone before their first attempt.
    pub began: Option<Timestamp>,
    /// The number of attempts, including the passing one.
    pub attempts: u32,
    /// The number of hints shown during the round.
    pub hints: u32,
    /// Whether the learner viewed the solution, or took a stage's reference, before passing. Seeing the
    /// solutions to more than half of the parts counts too.
    pub solution: bool,
    /// The parts whose own solutions the learner viewed or took.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub seen_parts: BTreeSet<PartNumber>,
}

impl Round {
    fn see_part(&mut self, part: PartNumber) {
        self.seen_parts.insert(part);
        self.solution |= self.seen_parts.len() > part.of / 2;
    }
}

/// Statistics for one day.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Day {
    /// Working time in seconds.
    pub seconds: u64,
    /// The number of verdicts.
    pub judged: u32,
    /// The number of rounds completed.
    pub passed: u32,
}

impl Activity {
    /// Returns the total working time in seconds.
    pub fn seconds(&self) -> u64 {
        self.exercises.values().map(|effort| effort.seconds).sum()
    }

    /// Returns the total number of attempts.
    pub fn attempts(&self) -> u64 {
        self.exercises
            .values()
            .map(|effort| u64::from(effort.attempts))
            .sum()
    }

    /// Returns the total number of hints shown.
    pub fn hints(&self) -> u64 {
        self.exercises
            .values()
            .map(|effort| u64::from(effort.hints))
            .sum()
    }

    /// Returns the current streak of consecutive active days. The streak still counts if there has
    /// been no activity yet today.
    pub fn streak(&self, today: Date) -> u32 {
        let is_active = |day: &Date| self.days.contains_key(day);
        let earlier = today.series(-1.day()).skip(1).take_while(is_active);
        earlier.count() as u32 + u32::from(is_active(&today))
    }

    /// Returns the longest streak of consecutive active days.
    pub fn longest_streak(&self) -> u32 {
        let days: Vec<Date> = self.days.keys().copied().collect();
        let streaks = days.chunk_by(|day, next| day.tomorrow().ok() == Some(*next));
        streaks.map(|days| days.len() as u32).max().unwrap_or(0)
    }

    /// Returns the last day with activity, up to `today`.
    pub fn last_active_day(&self, today: Date) -> Option<Date> {
        self.days.range(..=today).next_back().map(|(day, _)| *day)
    }

    /// Adds a line of the history.
    fn add(&mut self, line: &Line<'_>, zone: &TimeZone, names: &Names) {
        let entry = line.entry.with_current_name(names);
        if !entry.event.is_empty()
            && let Some(details) = line.details_with(&["operation", "undoes", "changes"])
        {
            self.follow_hints(&details, names);
            self.follow_redo(&entry, &details);
            self.follow_fresh_start(&details);
        }

        if !entry.exercise.is_empty() {
            self.apply(&entry, zone);
        }

        if entry.is_part_solution()
            && let Some(part) = line.details().and_then(|details| details.shown_part)
            && let Some(effort) = self.exercises.get_mut(&*entry.exercise)
            && let Some(round) = &mut effort.open
        {
            round.see_part(part);
        }
    }

    /// Follows a record that hides hints again, or undoes that.
    fn follow_hints(&mut self, details: &Details, names: &Names) {
        for change in details
            .changes
            .iter()
            .filter(|change| change.key == Key::Hints)
        {
            let name = names.get(&change.name).unwrap_or(&change.name);
            if let Some(effort) = self.exercises.get_mut(name) {
                effort.unlocked = u32::deserialize(&change.to).unwrap_or(0);
            }
        }
    }

    /// Continues the round of a review or a reset that is redone, with the help that it has had.
    fn follow_redo(&mut self, entry: &Entry<'_>, details: &Details) {
        if details.operation.as_ref().is_some_and(|it| it.is_redo)
            && (entry.is(Event::Review) || entry.is(Event::Reopen))
            && let Some(effort) = self.exercises.get_mut(&*entry.exercise)
            && effort.open.is_none()
        {
            effort.open = effort.canceled.take();
        }
    }

    /// Begins every unfinished round anew when the learner starts the course over. If they undo that,
    /// the hints and solutions that they had seen count again.
    fn follow_fresh_start(&mut self, details: &Details) {
        if let Some(operation) = details.fresh_start()
            && !self.discarded.contains_key(&operation.id)
        {
            let mut rounds = BTreeMap::new();
            for (name, effort) in &mut self.exercises {
                if let Some(round) = &mut effort.open {
                    rounds.insert(name.clone(), mem::take(round));
                }
            }
            self.discarded.insert(operation.id.clone(), rounds);
        }

        for (name, earlier) in self.discarded.remove(&details.undoes).unwrap_or_default() {
            let effort = self.exercises.get_mut(&name);
            if let Some(round) = effort.and_then(|effort| effort.open.as_mut()) {
                round.began = earlier.began.or(round.began);
                round.attempts += earlier.attempts;
                round.hints = round.hints.max(earlier.hints);
                round.solution |= earlier.solution;
                for part in earlier.seen_parts {
                    round.see_part(part);
                }
            }
        }
    }

    /// Adds an entry to the statistics of its exercise and its day.
    fn apply(&mut self, entry: &Entry<'_>, zone: &TimeZone) {
        let Some(at) = entry.time() else { return };
        let seconds = self.working_seconds_until(at);
        self.last = Some(at);

        let name = entry.exercise.to_string();
        let effort = self.exercises.entry(name).or_default();
        let completes_round = effort.apply(entry, at, self.last_milestone);
        effort.seconds += seconds;

        let is_verdict = entry.event.is_empty();
        if completes_round || !is_verdict {
            self.last_milestone = Some(at);
        }

        if is_verdict || seconds > 0 {
            let day = self.days.entry(zone.to_datetime(at).date()).or_default();
            day.seconds += seconds;
            day.judged += u32::from(is_verdict);
            day.passed += u32::from(completes_round);
        }
    }

    /// Returns the time since the latest event, or 0 if that was a break or the clock was set back.
    fn working_seconds_until(&self, at: Timestamp) -> u64 {
        let Some(last) = self.last else { return 0 };
        let gap = at.duration_since(last);
        if gap > PAUSE {
            return 0;
        }
        u64::try_from(gap.as_secs()).unwrap_or(0)
    }
}

impl Effort {
    /// Returns the number of rounds completed after the first pass.
    pub fn repetitions(&self) -> usize {
        self.rounds.len().saturating_sub(1)
    }

    /// Returns the round in progress, if there is one.
    pub fn open_round(&self) -> Option<&Round> {
        self.open.as_ref()
    }

    /// Applies a history entry and returns whether it completed a round.
    fn apply(&mut self, entry: &Entry<'_>, at: Timestamp, milestone: Option<Timestamp>) -> bool {
        let is_verdict = entry.event.is_empty();
        let restores_own_code = entry.is(Event::Restore) && self.attempts > 0;
        if entry.is(Event::Reset) {
            self.has_own_code = false;
        } else if is_verdict || restores_own_code {
            self.has_own_code = true;
        }

        let starts_round =
            entry.is(Event::Review) || entry.is(Event::Reset) || entry.is(Event::Reopen);
        if starts_round {
            self.open.get_or_insert_default();
            return false;
        }
        if entry.restored_pass().is_some() {
            // Restoring a passing result cancels the round that the reset started.
            self.canceled = self.open.take();
            return false;
        }

        // Any event starts the first round.
        if self.rounds.is_empty() {
            self.open.get_or_insert_default();
        }
        if is_verdict {
            return self.count_attempt(entry, at, milestone);
        }

        self.count_help(entry);
        false
    }

    /// Counts the hints or the solution that an entry reveals.
    fn count_help(&mut self, entry: &Entry<'_>) {
        if entry.is(Event::Hint) {
            let hints_shown = entry.shown.unwrap_or(0);
            if let Some(round) = &mut self.open {
                if round.hints == 0 {
                    // Another computer may have unlocked this hint in a round of its own.
                    self.unlocked = self.unlocked.min(hints_shown.saturating_sub(1));
                }
                round.hints += hints_shown.saturating_sub(self.unlocked);
            }
            self.unlocked = self.unlocked.max(hints_shown);
            self.hints = self.hints.max(hints_shown);
        }

        let reveals_solution = entry.is(Event::Solution) || entry.is(Event::Take);
        if reveals_solution
            && !entry.is_part_solution()
            && let Some(round) = &mut self.open
        {
            round.solution = true;
        }
    }

    /// Counts a verdict toward the round in progress, and returns whether it completed that round.
    fn count_attempt(
        &mut self,
        entry: &Entry<'_>,
        at: Timestamp,
        milestone: Option<Timestamp>,
    ) -> bool {
        let Some(round) = &mut self.open else {
            return false;
        };

        if round.attempts == 0 {
            round.began = milestone;
        }
        self.last = Some(at);
        self.attempts = self.attempts.saturating_add(1);
        round.attempts = round.attempts.saturating_add(1);

        if !entry.passed() {
            return false;
        }
        let round = mem::take(round);
        self.open = None;
        self.canceled = None;
        self.rounds.push(Round { at, ..round });
        self.first_pass.get_or_insert(at);
        true
    }
}

/// The cached statistics for a prefix of the history.
#[derive(Serialize, Deserialize)]
struct Cache {
    version: u32,
    zone: String,
    names: Names,
    /// The length of that prefix in bytes.
    bytes: u64,
    /// The last bytes of the prefix, used to detect that the history was replaced.
    tail: String,
    frontier: Frontier,
    activity: Activity,
}

impl Cache {
    fn load(path: &Path) -> Option<Self> {
        let bytes = log_unless_missing(std::fs::read(path), "reading", path)?;
        serde_json::from_slice(&bytes).log_error("parsing the activity cache")
    }

    fn save(&self, dir: &Path) -> io::Result<()> {
        let bytes = serde_json::to_vec(self)?;
        fs_util::create_dir_all(dir)?;
        replace_without_sync(&RealDisk, &dir.join(CACHE_FILE), &bytes)
    }
}

const CACHE_FILE: &str = "activity.json";

/// Removes the cached statistics, after entries were inserted into the history.
pub(super) fn discard_cache(disk: &dyn Disk, cache_dir: &Path) {
    log::debug!("discarding the activity cache, because the history was replayed");
    atomic_write::discard(disk, &cache_dir.join(CACHE_FILE));
}

/// Computes the statistics and caches them. Only the entries added since the last call are read.
pub(super) fn read(
    disk: &dyn Disk,
    path: &Path,
    cache_dir: &Path,
    zone: &TimeZone,
    names: &Names,
) -> io::Result<Activity> {
    let history_bytes = history::length(disk, path)?;
    let zone_name = zone_key(zone);

    let cached = match Cache::load(&cache_dir.join(CACHE_FILE)) {
        None => Err("there is no readable cache"),
        Some(cache) if cache.version != VERSION => Err("its format has changed"),
        Some(cache) if cache.zone != zone_name => Err("the time zone has changed"),
        Some(cache) if cache.names != *names => Err("exercises were renamed"),
        Some(cache) if cache.bytes > history_bytes => Err("the history has become shorter"),
        Some(cache) => match tail(disk, path, cache.bytes) {
            Ok(tail) if tail == cache.tail => Ok(cache),
            _ => Err("the history was replaced"),
        },
    };
    let (cached_bytes, mut frontier, mut activity) = match cached {
        Ok(cache) => {
            log::debug!(
                "activity cache hit for {} of {history_bytes} bytes",
                cache.bytes
            );
            (cache.bytes, cache.frontier, cache.activity)
        }
        Err(reason) => {
            log::debug!("activity cache miss: {reason}");
            (0, Frontier::default(), Activity::default())
        }
    };
    if cached_bytes == history_bytes {
        return Ok(activity);
    }

    let replay_from = |start, frontier: &mut Frontier, activity: &mut Activity| {
        order::resume(disk, path, start..history_bytes, frontier, |line| {
            activity.add(line, zone, names)
        })
    };
    if !replay_from(cached_bytes, &mut frontier, &mut activity)? {
        log::debug!("replaying the activity, because new lines belong before the cached ones");
        (frontier, activity) = Default::default();
        replay_from(0, &mut frontier, &mut activity)?;
    }

    let Ok(tail) = tail(disk, path, history_bytes) else {
        // The last line is torn or still being written, so there is no safe offset to resume from.
        log::debug!("not caching the activity: the history's last line is incomplete");
        return Ok(activity);
    };
    let cache = Cache {
        version: VERSION,
        zone: zone_name,
        names: names.clone(),
        bytes: history_bytes,
        tail,
        frontier,
        activity,
    };
    // The cache is only an optimization, so a failure to write it is harmless.
    cache
        .save(cache_dir)
        .log_error("writing the activity cache");
    Ok(cache.activity)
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

#[cfg(test)]
#[path = "tests/activity.rs"]
mod tests;
