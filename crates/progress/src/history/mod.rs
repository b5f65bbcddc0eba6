//! `history.jsonl`, an append-only log with one JSON object per line. It has every verdict and every
//! change to the progress.

mod apply;
pub(crate) mod graph;
pub(crate) mod id;
mod lines;
pub(crate) mod operation;
pub(crate) mod order;
pub(crate) mod record;
pub(crate) mod saved_code;

use std::borrow::Cow;
use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Read};
use std::path::Path;
use std::time::Duration;

use backlings_course::{Exercise, VerdictName};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::file_io::atomic_write;
use crate::file_io::disk::Disk;
use crate::format_1;
use crate::model::Names;
use crate::model::done::Done;
use id::{ID_LENGTH, id_of};
use lines::Lines;
pub(crate) use lines::Unreadable;
use record::{Details, Record};

/// The number of bytes that [`tail`] returns.
const TAIL_BYTES: u64 = 120;

/// A history event other than a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// A hint was shown.
    Hint,
    /// The exercise was reset to its stub.
    Reset,
    /// A snapshot was restored.
    Restore,
    /// A course update changed the exercise's files.
    Update,
    /// The solution was shown before a pass.
    Solution,
    /// A stage's reference was copied into the learner's project.
    Take,
    /// A completed exercise was marked as pending again.
    Reopen,
    /// A completed exercise was reset for a review.
    Review,
    /// Watch mode started on the exercise.
    Open,
    /// The learner's own work in a project now begins at this stage.
    Join,
    /// A stage or a ticket passed its own tests and began to wait. This isn't a verdict, so it isn't an attempt.
    OwnTestsPassed,
}

impl Event {
    /// Returns the name stored in the file.
    pub fn name(self) -> &'static str {
        match self {
            Self::Hint => "hint",
            Self::Reset => "reset",
            Self::Restore => "restore",
            Self::Update => "update",
            Self::Solution => "solution",
            Self::Take => "take",
            Self::Reopen => "reopen",
            Self::Review => "review",
            Self::Open => "open",
            Self::Join => "join",
            Self::OwnTestsPassed => "own_tests_passed",
        }
    }
}

/// One line of the history. Absent string fields are empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Entry<'a> {
    /// The time in RFC 3339 format. [`Self::time`] parses it.
    #[serde(borrow)]
    pub at: Cow<'a, str>,
    /// The exercise's name.
    #[serde(borrow)]
    pub exercise: Cow<'a, str>,
    /// The name of an [`Event`], possibly one from a newer release. Empty for verdicts.
    // Not an `Option<Cow>`, because serde would then allocate a `String` for every line.
    #[serde(borrow, default, skip_serializing_if = "str::is_empty")]
    pub event: Cow<'a, str>,
    /// The verdict's name, such as "passed" or "tests_failed".
    #[serde(borrow, default, skip_serializing_if = "str::is_empty")]
    pub verdict: Cow<'a, str>,
    /// The compile time in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compile_ms: Option<u64>,
    /// The test run time in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub run_ms: Option<u64>,
    /// The hash of the judged files, in hexadecimal.
    #[serde(borrow, default, skip_serializing_if = "str::is_empty")]
    pub hash: Cow<'a, str>,
    /// For an exercise with parts that didn't pass, the number of leading parts of its original
    /// division that did.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parts: Option<usize>,
    /// Takes the place of `parts` if the exercise has been subdivided. It doesn't say which division it
    /// counts, so it only serves to score a mock interview.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subdivided_parts: Option<usize>,
    /// For [`Event::Hint`], the number of hints shown so far. For [`Event::Solution`] and
    /// [`Event::Take`], the number of parts shown, unless it was the whole solution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shown: Option<u32>,
    /// For [`Event::Restore`], the time of the pass that was restored along with the snapshot, if
    /// any. `hash` then identifies the files that passed.
    #[serde(borrow, default, skip_serializing_if = "str::is_empty")]
    pub passed_at: Cow<'a, str>,
}

impl<'a> Entry<'a> {
    /// Creates an entry for a verdict.
    pub fn judged(
        at: Timestamp,
        exercise: &'a str,
        verdict: &'a str,
        compile: Duration,
        run: Duration,
        hash: &'a str,
    ) -> Self {
        let millis = |time: Duration| u64::try_from(time.as_millis()).unwrap_or(u64::MAX);
        Self {
            verdict: verdict.into(),
            compile_ms: Some(millis(compile)),
            run_ms: Some(millis(run)),
            hash: hash.into(),
            ..Self::new(at, exercise)
        }
    }

    /// Creates an entry for an event.
    pub fn event(at: Timestamp, exercise: &'a str, event: Event) -> Self {
        Self {
            event: event.name().into(),
            ..Self::new(at, exercise)
        }
    }

    /// Creates an entry for a restored snapshot and the pass that was restored with it.
    pub fn restored(at: Timestamp, exercise: &'a str, done: Option<&'a Done>) -> Self {
        Self {
            hash: done.map_or("", |done| &done.hash).into(),
            passed_at: done
                .map_or(String::new(), |done| done.at.to_string())
                .into(),
            ..Self::event(at, exercise, Event::Restore)
        }
    }

    /// Notes how many leading parts of the exercise have passed.
    pub fn set_passed_parts(&mut self, exercise: &Exercise, passed: Option<usize>) {
        if exercise.former_parts.is_empty() {
            self.parts = passed;
        } else {
            self.subdivided_parts = passed;
        }
    }

    /// Returns a copy that uses the exercise's current name.
    pub fn with_current_name<'n>(&'n self, names: &'n Names) -> Entry<'n> {
        let mut entry = self.clone();
        if let Some(name) = names.get(&*self.exercise) {
            entry.exercise = name.into();
        }
        entry
    }

    /// Returns a copy that owns its text.
    fn to_static(&self) -> Entry<'static> {
        let own = |text: &str| Cow::Owned(text.to_string());
        Entry {
            at: own(&self.at),
            exercise: own(&self.exercise),
            event: own(&self.event),
            verdict: own(&self.verdict),
            compile_ms: self.compile_ms,
            run_ms: self.run_ms,
            hash: own(&self.hash),
            parts: self.parts,
            subdivided_parts: self.subdivided_parts,
            shown: self.shown,
            passed_at: own(&self.passed_at),
        }
    }

    fn new(at: Timestamp, exercise: &'a str) -> Self {
        Self {
            at: at.to_string().into(),
            exercise: exercise.into(),
            ..Self::default()
        }
    }

    /// Returns the entry's time, or `None` if `at` is malformed.
    pub fn time(&self) -> Option<Timestamp> {
        self.at.parse().ok()
    }

    /// Returns whether this is a passing verdict.
    pub fn passed(&self) -> bool {
        self.event.is_empty() && VerdictName::Passed.is(&self.verdict)
    }

    /// Returns whether this entry records `event`.
    pub fn is(&self, event: Event) -> bool {
        self.event == event.name()
    }

    /// Returns whether the learner saw or took the solution to just one part.
    pub fn is_part_solution(&self) -> bool {
        self.shown.is_some() && (self.is(Event::Solution) || self.is(Event::Take))
    }

    /// Returns the pass, if this is a passing verdict.
    pub(super) fn pass(&self) -> Option<Done> {
        if !self.passed() {
            return None;
        }
        Some(Done::new(self.time()?, &self.hash))
    }

    /// Returns the pass that was restored along with a snapshot, if any.
    pub(super) fn restored_pass(&self) -> Option<Done> {
        let at = self.passed_at.parse().ok()?;
        self.is(Event::Restore).then(|| Done::new(at, &self.hash))
    }

    /// Returns the pass that the entry records, whether it is new or restored.
    pub(super) fn any_pass(&self) -> Option<Done> {
        self.pass().or_else(|| self.restored_pass())
    }

    /// Returns whether the entry changes which exercises are done.
    pub(super) fn affects_progress(&self) -> bool {
        let restores_pass = self.is(Event::Restore) && !self.passed_at.is_empty();
        self.passed() || self.is(Event::Reopen) || self.is(Event::Review) || restores_pass
    }

    /// Returns whether applying the entry can change the progress at all. A failed attempt can't,
    /// unless it counts passed parts.
    pub(super) fn may_change_progress(&self) -> bool {
        self.affects_progress()
            || self.is(Event::Hint)
            || self.is(Event::Reset)
            || self.parts.is_some()
    }
}

/// A line as it is read from the file.
pub(crate) struct Line<'a> {
    pub(crate) entry: Entry<'a>,
    text: &'a str,
    /// Where the line starts in the file.
    pub(crate) offset: u64,
}

impl Line<'_> {
    /// Returns the whole record, unless it only counts toward the statistics.
    pub(crate) fn record(&self) -> Option<Record> {
        if self.sole_link().is_some() {
            return None;
        }

        let details = self.details().or_else(|| self.implied_details())?;
        (!details.id.is_empty()).then(|| Record {
            entry: self.entry.to_static(),
            details,
        })
    }

    pub(crate) fn details(&self) -> Option<Details> {
        if !has_details(self.text) {
            return None;
        }
        let mut details: Details = serde_json::from_str(self.text).ok()?;
        details
            .changes
            .iter_mut()
            .for_each(format_1::convert_change);
        details.after.is_some().then_some(details)
    }

    /// Returns the details if the line seems to have any of these keys. That is much faster to find out
    /// than parsing it.
    pub(crate) fn details_with(&self, keys: &[&str]) -> Option<Details> {
        let has_key = keys.iter().any(|key| self.text.contains(key));
        has_key.then(|| self.details())?
    }

    /// Returns the ID that the line builds on, if it has no other details. Most lines are like that, and
    /// their ends say so without being parsed.
    pub(crate) fn sole_link(&self) -> Option<&str> {
        let rest = self.text.strip_suffix("\"}")?;
        let (rest, id) = rest.split_at_checked(rest.len().checked_sub(ID_LENGTH)?)?;
        rest.ends_with(",\"after\":\"").then_some(id)
    }

    /// Gives a line of an earlier release an ID, if it may change the progress.
    fn implied_details(&self) -> Option<Details> {
        self.entry.may_change_progress().then(|| Details {
            id: id_of(self.text.as_bytes()),
            ..Details::default()
        })
    }
}

/// Appends entries in a single write and returns the new file length. If a crash left a torn last line,
/// that line is terminated first so that it can't corrupt them.
pub(super) fn append(disk: &dyn Disk, path: &Path, entries: &[impl Serialize]) -> io::Result<u64> {
    let len = length(disk, path)?;
    let mut text = String::new();
    if len > 0 && !ends_line(disk, path, len)? {
        text.push('\n');
    }
    for entry in entries {
        text += &serde_json::to_string(entry)?;
        text.push('\n');
    }

    disk.append(path, text.as_bytes())?;
    Ok(len + text.len() as u64)
}

/// Returns the bytes just before offset `end`. They change if Git or a sync program inserts lines.
pub(super) fn tail(disk: &dyn Disk, path: &Path, end: u64) -> io::Result<Vec<u8>> {
    bytes_before(disk, path, end, TAIL_BYTES)
}

fn bytes_before(disk: &dyn Disk, path: &Path, end: u64, count: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if end > 0 {
        let start = end.saturating_sub(count);
        let reader = disk.reader(path, start)?;
        reader.take(end - start).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

/// Returns the file's length, or 0 if there is no such file.
pub(super) fn length(disk: &dyn Disk, path: &Path) -> io::Result<u64> {
    let file = atomic_write::find(disk, path)?.filter(|stat| !stat.folder);
    Ok(file.map_or(0, |stat| stat.len))
}

/// Calls `each` for every line starting at byte offset `from`, or at the beginning if no line starts
/// there.
pub(super) fn read_from(
    disk: &dyn Disk,
    path: &Path,
    from: u64,
    each: impl FnMut(&Line<'_>),
) -> io::Result<Unreadable> {
    let len = length(disk, path)?;
    if len == 0 || from == len {
        return Ok(Unreadable::default());
    }
    let continues = from > 0 && from < len && ends_line(disk, path, from)?;
    let start = if continues { from } else { 0 };
    read(disk.reader(path, start)?, start, each)
}

/// Returns the record whose line starts at `offset`, if there is one.
pub(super) fn record_at(disk: &dyn Disk, path: &Path, offset: u64) -> io::Result<Option<Record>> {
    let mut lines = Lines::new(disk.reader(path, offset)?, offset);
    let line = lines
        .next_text()?
        .and_then(|(offset, text)| parse(text, offset));
    Ok(line.as_ref().and_then(Line::record))
}

/// Returns whether the byte before offset `at` is a newline.
fn ends_line(disk: &dyn Disk, path: &Path, at: u64) -> io::Result<bool> {
    let mut byte = [0];
    disk.reader(path, at - 1)?.read_exact(&mut byte)?;
    Ok(byte == *b"\n")
}

/// Calls `each` for every valid line, and counts the others. `source` begins at the offset `start`.
fn read(source: impl Read, start: u64, mut each: impl FnMut(&Line<'_>)) -> io::Result<Unreadable> {
    let mut malformed = 0;
    let mut unreadable = read_distinct(source, start, |offset, text| match parse(text, offset) {
        Some(line) => each(&line),
        None => malformed += 1,
    })?;
    unreadable.malformed += malformed;
    Ok(unreadable)
}

/// Calls `each` with the offset and the text of every line that may be an entry, and counts the others.
fn read_distinct(
    source: impl Read,
    start: u64,
    mut each: impl FnMut(u64, &str),
) -> io::Result<Unreadable> {
    // Git repeats lines if two computers have each merged the other's work.
    let mut seen_hashes = HashSet::new();
    let hasher = RandomState::new();

    let mut lines = Lines::new(source, start);
    while let Some((offset, text)) = lines.next_text()? {
        let is_repeated = has_details(text) && !seen_hashes.insert(hasher.hash_one(text));
        if !is_repeated {
            each(offset, text);
        }
    }
    Ok(lines.unreadable)
}

/// Returns whether a line seems to have [`Details`]. Most readers don't need to parse them.
fn has_details(text: &str) -> bool {
    text.contains("\"after\"")
}

fn parse(text: &str, offset: u64) -> Option<Line<'_>> {
    let entry = serde_json::from_str(text).ok()?;
    Some(Line {
        entry,
        text,
        offset,
    })
}

#[cfg(test)]
mod tests {

    use super::lines::MAX_LINE_BYTES;
    use super::*;
    use crate::file_io::disk::RealDisk;

    fn entry(number: i64) -> Entry<'static> {
        let at = Timestamp::from_second(number).unwrap();
        let time = Duration::from_micros(1999);
        Entry::judged(at, "two_sum", "passed", time, time, "ab")
    }

    fn seen(path: &Path, from: u64) -> (Vec<i64>, usize) {
        let mut times = Vec::new();
        let skipped = read_from(&RealDisk, path, from, |line| {
            times.push(line.entry.time().unwrap().as_second());
        });
        (times, skipped.unwrap().malformed)
    }

    #[test]
    fn entries_serialize_in_the_documented_format() {
        let line = serde_json::to_string(&entry(0)).unwrap();
        assert_eq!(
            line,
            r#"{"at":"1970-01-01T00:00:00Z","exercise":"two_sum","verdict":"passed","compile_ms":1,"run_ms":1,"hash":"ab"}"#
        );
        let event = Entry::event(Timestamp::UNIX_EPOCH, "a", Event::Reset);
        assert_eq!(
            serde_json::to_string(&event).unwrap(),
            r#"{"at":"1970-01-01T00:00:00Z","exercise":"a","event":"reset"}"#
        );
    }

    #[test]
    fn torn_line_does_not_affect_other_entries() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("h");
        append(&RealDisk, &path, &[entry(1)]).unwrap();
        let whole = std::fs::read(&path).unwrap();
        for cut in 1..whole.len() {
            std::fs::write(&path, [&whole[..], &whole[..cut]].concat()).unwrap();
            // A last line that only lacks its newline is still a complete entry.
            let complete = cut == whole.len() - 1;
            let torn = usize::from(!complete);
            assert_eq!(seen(&path, 0).1, torn);
            let len = append(&RealDisk, &path, &[entry(2)]).unwrap();
            assert_eq!(len, std::fs::metadata(&path).unwrap().len());
            let expected = if complete { vec![1, 1, 2] } else { vec![1, 2] };
            assert_eq!(seen(&path, 0), (expected, torn));
        }
    }

    #[test]
    fn reading_resumes_at_an_offset() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("h");
        assert_eq!(seen(&path, 0), (vec![], 0));
        let first = append(&RealDisk, &path, &[entry(1)]).unwrap();
        let second = append(&RealDisk, &path, &[entry(2)]).unwrap();
        assert_eq!(seen(&path, 0).0, [1, 2]);
        assert_eq!(seen(&path, first).0, [2]);
        assert_eq!(seen(&path, second).0, Vec::<i64>::new());
        // No line starts at these offsets, so the file must have been replaced.
        assert_eq!(seen(&path, first + 1).0, [1, 2]);
        assert_eq!(seen(&path, second + 1).0, [1, 2]);
    }

    #[test]
    fn malformed_lines_are_skipped_and_counted() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("h");
        append(&RealDisk, &path, &[entry(1)]).unwrap();
        let mut bytes = std::fs::read(&path).unwrap();
        bytes.extend(b"\r\n\n{\"at\":1}\n[]\n\xff\xfe\n\0\0\0\n{\"at\":\"x\",\"exercise\":");
        bytes.push(b'\n');
        bytes.extend(vec![b'x'; 3 * MAX_LINE_BYTES]);
        bytes.push(b'\n');
        bytes.extend(serde_json::to_vec(&entry(2)).unwrap());
        bytes.extend(b"\r\n");
        bytes.extend(vec![b'y'; MAX_LINE_BYTES]);
        std::fs::write(&path, bytes).unwrap();
        assert_eq!(seen(&path, 0), (vec![1, 2], 7));
    }

    #[test]
    fn line_of_exactly_the_maximum_length_is_read() {
        let mut line = serde_json::to_vec(&entry(1)).unwrap();
        line.resize(MAX_LINE_BYTES - 1, b' ');
        line.push(b'\n');
        let mut count = 0;
        let twice = [line.clone(), line].concat();
        assert_eq!(read(&twice[..], 0, |_| count += 1).unwrap().malformed, 0);
        assert_eq!(count, 2);
    }

    #[test]
    fn escaped_names_and_unknown_events_are_parsed() {
        let line = r#"{"at":"x","exercise":"a\"b\u00e9","event":"teleport","more":[1]}"#;
        let entry: Entry<'_> = serde_json::from_str(line).unwrap();
        assert_eq!(entry.exercise, "a\"bé");
        assert!(!entry.affects_progress() && entry.time().is_none());
    }

    #[test]
    fn arbitrary_bytes_never_panic() {
        seeded::cases(256, |rng| {
            let bytes = rng.bytes(rng.size());
            read(&bytes[..], 0, |_| {}).unwrap();
        });
    }
}
