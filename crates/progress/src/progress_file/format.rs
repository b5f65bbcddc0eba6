//! Serializes and parses `progress.toml`. The parser detects truncation and salvages as much as it
//! can from a corrupted file.

use backlings_base::encoding::{decode, decode_lossy};
use serde::Serialize;
use serde::de::DeserializeOwned;
use toml::Spanned;
use toml::de::{DeTable, DeValue, ValueDeserializer};

use crate::format_1::{self, LanguageKeys};
use crate::history::id::id_of;
use crate::model::Progress;
use crate::model::done::Done;

/// The format version that is written, and the newest one that can be read.
const VERSION: i64 = 2;

/// In format 1, this came before the version. Because the version is now above it, Git merges that line
/// without a conflict and keeps it at the top, where release 0.18 finds it and leaves the file alone.
const HEADER: &str = "# Your progress in this workspace. Maintained by backlings.";

/// The end marker. Without it, a file truncated between two entries would still be valid TOML.
const LAST_LINE: &str = "# end of progress";

/// Begins the comment with the checksums of the text above it and of the history.
const CHECKSUMS: &str = "# checksums: ";

const HISTORY_BYTES: &str = "history_bytes = ";

/// The contents of a progress file.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stored {
    pub progress: Progress,
    /// The number of history bytes that the progress reflects.
    pub history_bytes: u64,
    /// The ID of the history's last record when the file was written.
    pub history_head: Option<String>,
    /// The [`checksum`] of the last of those bytes, or `None` if the file has been edited since.
    pub history_checksum: Option<String>,
    /// Whether the file has an earlier format. The next write converts it.
    pub is_outdated: bool,
    /// Whether its passed parts lag behind `history_bytes`, which is only possible in format 1.
    pub are_parts_stale: bool,
}

impl Stored {
    /// Returns whether the file differs from what backlings wrote.
    pub fn is_edited(&self) -> bool {
        self.history_checksum.is_none()
    }
}

/// The result of parsing a progress file.
#[derive(Debug)]
pub enum Parsed {
    /// The file is valid.
    Good(Stored),
    /// The file has a newer format. Contains its version and the data that could be read.
    Newer(i64, Progress),
    /// The file is corrupted. Contains the reason and the data that could be salvaged.
    Damaged(String, Stored),
}

#[derive(Serialize)]
struct Document<'a> {
    #[serde(flatten)]
    progress: &'a Progress,
    history_bytes: u64,
    history_head: Option<&'a str>,
}

/// Renders the contents of `progress.toml`.
pub fn render(stored: &Stored) -> Result<String, toml::ser::Error> {
    let document = Document {
        progress: &stored.progress,
        history_bytes: stored.history_bytes,
        history_head: stored.history_head.as_deref(),
    };

    let body = toml::to_string(&document)?;
    let mut text = format!("format_version = {VERSION}\n{HEADER}\n{body}\n");
    if let Some(of_history) = &stored.history_checksum {
        let of_text = checksum(text.as_bytes());
        text += &format!("{CHECKSUMS}{of_text} {of_history}\n");
    }
    Ok(format!("{text}{LAST_LINE}\n"))
}

pub fn checksum(bytes: &[u8]) -> String {
    id_of(bytes)
}

/// Returns the history's checksum, if the text is exactly as it was rendered.
fn history_checksum(text: &str) -> Option<String> {
    let text = text.strip_suffix('\n')?.strip_suffix(LAST_LINE)?;
    let (above, checksums) = text.rsplit_once(CHECKSUMS)?;
    let (of_text, of_history) = checksums.trim_end().split_once(' ')?;
    (checksum(above.as_bytes()) == of_text).then(|| of_history.into())
}

/// Returns whether `lines` come from several versions of the file. They may still be valid TOML.
pub fn is_merged(lines: &[&str]) -> bool {
    count(lines, CHECKSUMS) > 1 || count(lines, HISTORY_BYTES) > 1
}

/// Returns whether each version that Git merged into `lines` has checksums, so that the history has its changes.
pub fn has_checksum_of_each_side(lines: &[&str]) -> bool {
    count(lines, CHECKSUMS) >= count(lines, HISTORY_BYTES).max(2)
}

fn count(lines: &[&str], start: &str) -> usize {
    lines.iter().filter(|line| line.starts_with(start)).count()
}

/// Returns the header of the table that a key belongs to, where the key alone tells.
pub fn home_of(key: &str) -> Option<&'static str> {
    match key {
        "format_version"
        | "track"
        | "roadmap"
        | "roadmap_revision"
        | "current"
        | "return_to"
        | "warm_up"
        | "first_project"
        | "project_first"
        | "other_project_first"
        | "skipped"
        | "bypassed"
        | "read"
        | "history_bytes"
        | "parts_history_bytes"
        | "subdivisions_history_bytes"
        | "history_head" => Some(""),
        "order" | "implied" | "problems" | "project" | "rust_exercises" | "go_exercises"
        | "go_problems" => Some("[languages]"),
        _ => None,
    }
}

/// Returns whether the text is valid TOML and has the end marker.
pub fn is_complete(text: &str) -> bool {
    has_last_line(text) && DeTable::parse(text).is_ok()
}

fn has_last_line(text: &str) -> bool {
    text.lines().rev().any(|line| line.trim() == LAST_LINE)
}

/// Parses a progress file. This never fails: in the worst case, it returns [`Parsed::Damaged`] with
/// no data.
pub fn parse(bytes: &[u8]) -> Parsed {
    let mut parser = Parser::default();
    let text = &decode(bytes).unwrap_or_else(|_| {
        parser.report("it is not valid UTF-8");
        decode_lossy(bytes)
    });
    let (table, errors) = DeTable::parse_recoverable(text);

    if text.trim().is_empty() {
        parser.report("it is empty");
    } else if !has_last_line(text) {
        parser.report("it is truncated");
    }
    if let Some(error) = errors.first() {
        let line = line_number(text, error.span().map_or(0, |span| span.start));
        parser.report(&format!("line {line}: {}", error.message().trim()));
    }

    let has_valid_syntax = errors.is_empty();
    parser.parse_document(table.into_inner());
    parser.finish(has_valid_syntax, history_checksum(text))
}

/// Returns the number of the line that contains the byte at `offset`, starting at 1.
fn line_number(text: &str, offset: usize) -> usize {
    let before = text.as_bytes().get(..offset).unwrap_or_default();
    before.iter().filter(|byte| **byte == b'\n').count() + 1
}

#[derive(Default)]
struct Parser {
    version: Option<i64>,
    history_bytes: u64,
    history_head: Option<String>,
    progress: Progress,
    problem: Option<String>,
}

impl Parser {
    /// Records a problem. Only the first one is reported.
    fn report(&mut self, what: &str) {
        self.problem.get_or_insert_with(|| what.to_string());
    }

    /// Reads the top-level keys into the progress. Unknown keys are preserved.
    fn parse_document(&mut self, table: DeTable<'_>) {
        for (key, value) in table {
            let key = key.into_inner();
            match key.as_ref() {
                "format_version" => self.version = self.parse_value(&key, value),
                "track" => self.progress.course = self.parse_name(&key, value),
                "roadmap" => self.progress.selected_roadmap = self.parse_name(&key, value),
                "roadmap_revision" => {
                    self.progress.roadmap_revision = self.parse_value(&key, value)
                }
                "kept_places" => self.progress.kept_places = self.parse_value(&key, value),
                "current" => self.progress.current = self.parse_value(&key, value),
                "return_to" => self.progress.return_to = self.parse_value(&key, value),
                "history_bytes" => self.history_bytes = self.parse_value(&key, value),
                "history_head" => self.history_head = self.parse_value(&key, value),
                "parts" => self.progress.parts = self.parse_value(&key, value),
                "plan" => self.progress.plan = self.parse_value(&key, value),
                "interview_plan" => self.progress.interview_plan = self.parse_value(&key, value),
                "warm_up" => self.progress.warm_up = self.parse_value(&key, value),
                "first_project" => self.progress.first_project = self.parse_value(&key, value),
                "skipped" => self.progress.skipped = self.parse_value(&key, value),
                "bypassed" => self.progress.bypassed = self.parse_value(&key, value),
                "read" => self.progress.read = self.parse_value(&key, value),
                "placement" => self.progress.placement = self.parse_value(&key, value),
                "languages" => {
                    let keys: LanguageKeys = self.parse_value(&key, value);
                    self.progress.languages = keys.into_languages();
                }
                "capacity_sheets" => self.progress.capacity_sheets = self.parse_value(&key, value),
                "queued_reviews" => self.progress.queued_reviews = self.parse_value(&key, value),
                "done" => self.for_each_entry(&key, value, Self::parse_pass),
                "review" => self.for_each_entry(&key, value, |parser, name, value| {
                    if let Some(since) = parser.parse_time(value) {
                        parser.progress.review.insert(name, since);
                    }
                }),
                "waiting" => self.for_each_entry(&key, value, |parser, name, value| {
                    // Release 0.15 preserved whatever lines Git had merged into this table.
                    if let DeValue::String(hash) = value.as_ref() {
                        parser.progress.waiting.insert(name, hash.to_string());
                    }
                }),
                "hints" => self.for_each_entry(&key, value, |parser, name, value| {
                    if let Some(shown) = parser.parse_value(&name, value) {
                        parser.progress.hints.insert(name, shown);
                    }
                }),
                _ => {
                    if let Some(value) = self.parse_value(&key, value) {
                        self.progress.other.insert(key.into_owned(), value);
                    }
                }
            }
        }
    }

    /// Reads the pass of the exercise `name`. An incomplete one is reported and left out.
    fn parse_pass(&mut self, name: String, value: Spanned<DeValue<'_>>) {
        let mut done = Done::default();
        let mut at = None;
        let mut hash = None;
        self.for_each_entry(&name, value, |parser, key, value| match key.as_str() {
            "at" => at = parser.parse_time(value),
            "hash" => hash = parser.parse_value(&key, value),
            _ => {
                if let Some(value) = parser.parse_value(&key, value) {
                    done.other.insert(key, value);
                }
            }
        });

        if let (Some(at), Some(hash)) = (at, hash) {
            done.at = at;
            done.hash = hash;
            self.progress.done.insert(name, done);
        } else {
            self.report(&format!("`{name}` is missing its timestamp or hash"));
        }
    }

    fn for_each_entry<'i>(
        &mut self,
        name: &str,
        value: Spanned<DeValue<'i>>,
        mut entry: impl FnMut(&mut Self, String, Spanned<DeValue<'i>>),
    ) {
        let DeValue::Table(table) = value.into_inner() else {
            return self.report(&format!("`{name}` is not a table"));
        };
        for (key, value) in table {
            entry(self, key.into_inner().into_owned(), value);
        }
    }

    /// Parses a name, which is stored as an empty string if it is unset.
    fn parse_name(&mut self, key: &str, value: Spanned<DeValue<'_>>) -> Option<String> {
        let name: String = self.parse_value(key, value);
        (!name.is_empty()).then_some(name)
    }

    /// Parses a timestamp from a string or a native TOML datetime.
    fn parse_time(&mut self, value: Spanned<DeValue<'_>>) -> Option<jiff::Timestamp> {
        let time = match value.as_ref() {
            DeValue::String(text) => text.parse().ok(),
            DeValue::Datetime(time) => time.to_string().parse().ok(),
            _ => None,
        };
        if time.is_none() {
            self.report("`at` is not a valid timestamp");
        }
        time
    }

    /// Reports an invalid value, and returns the default instead.
    fn parse_value<T: DeserializeOwned + Default>(
        &mut self,
        key: &str,
        value: Spanned<DeValue<'_>>,
    ) -> T {
        let read = T::deserialize(ValueDeserializer::from(value));
        if let Err(error) = &read {
            self.report(&format!("`{key}`: {}", error.message()));
        }
        read.unwrap_or_default()
    }

    /// Classifies the file by its format version and the problem that was reported, if any.
    fn finish(mut self, has_valid_syntax: bool, history_checksum: Option<String>) -> Parsed {
        format_1::convert_progress(&mut self.progress);
        let offsets_differ = format_1::take_parts_offsets(&mut self.progress, self.history_bytes);

        match self.version {
            Some(version) if version > VERSION => return Parsed::Newer(version, self.progress),
            Some(1..=VERSION) => {}
            _ => self.report("`format_version` is missing or invalid"),
        }

        let is_outdated = self.version != Some(VERSION);
        let mut stored = Stored {
            progress: self.progress,
            history_bytes: self.history_bytes,
            history_head: self.history_head,
            history_checksum,
            is_outdated,
            are_parts_stale: is_outdated && offsets_differ,
        };
        let Some(problem) = self.problem else {
            return Parsed::Good(stored);
        };

        let progress = &mut stored.progress;
        // Discard keys and names that may be artifacts of the corruption.
        if !has_valid_syntax {
            progress.other.clear();
        }
        let is_mangled = |text: &str| text.contains(char::REPLACEMENT_CHARACTER);
        progress
            .done
            .retain(|name, done| !is_mangled(name) && !is_mangled(&done.hash));
        progress.hints.retain(|name, _| !is_mangled(name));
        progress.parts.retain(|name, _| !is_mangled(name));
        progress.review.retain(|name, _| !is_mangled(name));
        progress.skipped.retain(|name| !is_mangled(name));
        Parsed::Damaged(problem, stored)
    }
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::model::{FirstProject, Schedule};

    fn sample() -> Progress {
        let mut progress = Progress {
            course: Some("official".into()),
            selected_roadmap: Some("junior".into()),
            ..Progress::default()
        };
        progress.set_current("two_sum");
        let at = "2025-11-22T12:41:00.5Z".parse().unwrap();
        progress.pass("two_sum", at, "0123");
        progress.pass("odd \"name\".x", at, "4567");
        progress.show_hint("two_sum");
        progress.plan = Some(Schedule {
            earliest_due: None,
            start: jiff::civil::date(2026, 1, 5),
            hours: Some(8),
            extra_minutes: Some(30),
            days_off: "sun".parse().unwrap(),
        });
        progress.begin_review("two_sum", at);
        progress.warm_up = true;
        progress.first_project = Some(FirstProject::Named("chat".into()));
        progress.set_skipped("kadane", true);
        progress.bypassed.insert("chat_echo".into());
        progress.placement.insert("sql".into(), vec![true, false]);
        progress
    }

    fn render(progress: &Progress) -> Result<String, toml::ser::Error> {
        super::render(&Stored {
            progress: progress.clone(),
            history_bytes: 77,
            ..Stored::default()
        })
    }

    fn good(bytes: &[u8]) -> Progress {
        match parse(bytes) {
            Parsed::Good(stored) => stored.progress,
            other => panic!("{other:?}"),
        }
    }

    fn damaged(bytes: &[u8]) -> (String, Progress) {
        match parse(bytes) {
            Parsed::Damaged(why, stored) => (why, stored.progress),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn progress_round_trips() {
        let text = render(&sample()).unwrap();
        assert_eq!(good(text.as_bytes()), sample());
        assert_eq!(good(text.replace('\n', "\r\n").as_bytes()), sample());
        assert_eq!(good(format!("\u{feff}{text}").as_bytes()), sample());
        assert_eq!(good(text.trim_end().as_bytes()), sample());
        assert!(text.contains("\n[done.two_sum]\nat = \"2025-11-22T12:41:00.5Z\"\n"));
    }

    #[test]
    fn the_main_project_takes_precedence_over_another_one() {
        let text = render(&sample()).unwrap();
        let both = text.replace("warm_up =", "project_first = true\nwarm_up =");
        let progress = good(both.as_bytes());
        assert_eq!(progress.first_project, Some(FirstProject::Main));
        assert!(
            render(&progress)
                .unwrap()
                .contains("\nfirst_project = \"main\"\n")
        );
    }

    #[test]
    fn empty_progress_round_trips() {
        let text = render(&Progress::default()).unwrap();
        assert!(text.contains("\ntrack = \"\"\nroadmap = \"\"\n"), "{text}");
        assert_eq!(good(text.as_bytes()), Progress::default());
    }

    #[test]
    fn truncation_at_any_offset_is_detected() {
        let text = render(&sample()).unwrap();
        for len in 0..text.len() - 1 {
            let (why, salvage) = damaged(&text.as_bytes()[..len]);
            assert!(!why.is_empty());
            assert!(salvage.done.len() <= 2);
        }
        assert_eq!(damaged(b"").0, "it is empty");
    }

    #[test]
    fn complete_entries_are_salvaged_from_a_truncated_file() {
        let text = render(&sample()).unwrap();
        let second = text.find("[done.two_sum]").unwrap();
        let (_, salvage) = damaged(&text.as_bytes()[..second + 20]);
        assert!(salvage.is_done("odd \"name\".x") && !salvage.is_done("two_sum"));
        assert_eq!(salvage.roadmap(), "junior");
    }

    #[test]
    fn unknown_keys_and_names_are_preserved() {
        let text = render(&sample()).unwrap();
        let text = text
            .replace(
                "track = ",
                "theme = \"dark\"\nlist = [1, { a = 2 }]\ntrack = ",
            )
            .replace(
                "[done.two_sum]\n",
                "[done.two_sum]\nmood = \"happy\"\ntimes = { best = 1.5 }\n",
            )
            + "[done.from_another_track]\nat = 2024-01-02T03:04:05+02:00\nhash = 'ff'\n[badge.x]\ny = 1\n[[log]]\nz = 1\n";
        let first = good(text.as_bytes());
        let again = render(&first).unwrap();
        assert_eq!(good(again.as_bytes()), first);
        for kept in [
            "theme",
            "mood",
            "best",
            "from_another_track",
            "badge",
            "log",
            "list",
        ] {
            assert!(again.contains(kept), "{kept} was lost:\n{again}");
        }
        let at = first.done["from_another_track"].at;
        assert_eq!(at.to_string(), "2024-01-02T01:04:05Z");
    }

    #[test]
    fn newer_format_is_distinguished_from_corruption() {
        let text = render(&sample())
            .unwrap()
            .replace("format_version = 2", "format_version = 300");
        assert!(
            matches!(parse(text.as_bytes()), Parsed::Newer(300, seen) if seen.is_done("two_sum"))
        );
        for wrong in ["0", "-1", "\"1\"", "1.0"] {
            let text = text.replace("= 300", &format!("= {wrong}"));
            damaged(text.as_bytes());
        }
        damaged(text.replace("format_version = 300\n", "").as_bytes());
    }

    #[test]
    fn invalid_values_are_reported_and_the_rest_is_salvaged() {
        let text = render(&sample()).unwrap();
        for (from, to) in [
            ("at = \"2025", "at = \"yesterday 2025"),
            ("hash = \"0123\"", "hash = 123"),
            ("[hints]", "[hints]\nother = -1"),
            ("[hints]", "[hints]\nother = 5000000000"),
            ("history_bytes = 77", "history_bytes = -77"),
            ("roadmap = \"junior\"", "roadmap = []"),
        ] {
            let broken = text.replacen(from, to, 1);
            assert_ne!(broken, text);
            let (_, salvage) = damaged(broken.as_bytes());
            assert!(!salvage.done.is_empty(), "{to}");
            assert_eq!(salvage.hints_shown("two_sum"), 1, "{to}");
        }
    }

    #[test]
    fn corrupted_names_are_discarded() {
        let mut bytes = render(&sample()).unwrap().into_bytes();
        let at = String::from_utf8_lossy(&bytes)
            .find("[done.two_sum]")
            .unwrap();
        bytes[at + 8] = 0xff;
        let (why, salvage) = damaged(&bytes);
        assert_eq!(why, "it is not valid UTF-8");
        assert_eq!(salvage.done.keys().collect::<Vec<_>>(), ["odd \"name\".x"]);
    }

    #[test]
    fn arbitrary_bytes_never_panic() {
        seeded::cases(256, |rng| {
            parse(&rng.bytes(rng.size()));
        });
    }

    #[test]
    fn mutated_files_never_panic() {
        let intact = render(&sample()).unwrap().into_bytes();

        seeded::cases(256, |rng| {
            let mut bytes = intact.clone();
            for _ in 0..rng.range(1..8) {
                let at = rng.below(bytes.len());
                bytes[at] = rng.range(..);
            }
            parse(&bytes);
        });
    }

    /// Returns a string that is likely to need quoting or escaping in TOML.
    fn awkward_string(rng: &mut seeded::Rng) -> String {
        const SPECIAL: [char; 12] = [
            '"', '\'', '\\', '.', '#', '=', '[', ']', ' ', '\t', '\n', '\u{feff}',
        ];

        let length = rng.below(32);
        let characters = rng.vec(length, |rng| match rng.below(3) {
            0 => *rng.pick(&SPECIAL),
            1 => char::from(rng.range::<u8>(..)),
            _ => char::from_u32(rng.range(..=u32::from(char::MAX))).unwrap_or('?'),
        });
        String::from_iter(characters)
    }

    #[test]
    fn arbitrary_progress_round_trips() {
        seeded::cases(256, |rng| {
            let mut progress = Progress::default();
            for _ in 0..rng.below(5) {
                let name = awkward_string(rng);
                let text = awkward_string(rng);
                let number: u32 = rng.range(..);
                let time = jiff::Timestamp::from_second(i64::from(number)).unwrap();

                progress.pass(&name, time, &text);
                progress.hints.insert(name, number);
                progress.current = Some(text);
            }

            assert_eq!(good(render(&progress).unwrap().as_bytes()), progress);
        });
    }
}
