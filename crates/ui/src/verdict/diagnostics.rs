//! Renders and ranks a compiler message, without the long paths into the standard library.

use backlings_judge::{Diagnostic, Location};

use super::rows::{Link, Rank, Row, Tier, bind, demote_after};
use super::snippet;
use super::wrapping::Format;
use crate::sanitize;
use crate::style::Style;

/// How many rows of a title, a label or a suggestion keep their rank. Types can fill many more.
const MAX_ROWS: usize = 3;
/// The compiler's suggestion is more specific than the course's advice.
const SUGGESTION: Rank = Tier::Location.at(2);

/// The part of a message that a line is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    /// The error's text, up to its location.
    Title,
    /// What follows `at FILE:LINE` in Python and Go: the code without a number, and any advice.
    Quote,
    /// rustc's numbered source lines, with their labels.
    Snippet,
    /// rustc's most useful `help:`, with the code that it suggests.
    Suggestion,
    /// A `= note:` or a `= help:` below the snippet.
    Footnote,
    /// A further `note:` or `help:`.
    Appendix,
}

/// Wraps and ranks the message.
pub(super) fn rows(diagnostic: &Diagnostic, format: Format<'_>) -> Vec<Row> {
    let mut reader = Reader {
        location: diagnostic.location.as_ref(),
        is_in_own_file: true,
        part: Part::Title,
        rows_in_part: 0,
        has_suggestion: false,
        has_import: unstyled(&diagnostic.rendered).lines().any(suggests_import),
        format,
    };

    let mut rows: Vec<Row> = Vec::new();
    // The rows that name a file other than the one above them.
    let mut file_changes = Vec::new();
    let mut file = reader.location.map(|it| it.path.clone());
    for mut group in snippet::fit(lines(diagnostic, format.style), format) {
        if let Some(location) = reader.location {
            complete_path(&mut group[0], location);
        }

        let text = unstyled(&group[0]);
        if let Some(printed) = named_location(&text) {
            group[0] = format.location_line(&group[0], printed);

            let path = Some(Location::from(printed).path);
            reader.is_in_own_file = path.as_ref() == reader.location.map(|it| &it.path);
            if path != file {
                file_changes.push(rows.len());
                file = path;
            }
        }
        rows.extend(reader.read(&text, &group));
    }
    keep_file_names(&file_changes, &mut rows);

    // A build tool's output has no location, and usually ends with the reason.
    if reader.part == Part::Title {
        for row in rows.iter_mut().rev().take(MAX_ROWS) {
            row.rank = row.rank.min(Tier::Input.into());
        }
    }
    rows
}

/// Ranks a suspicious warning for a place below a failure, where its title and location are enough.
pub(super) fn rows_below_failure(warning: &Diagnostic, tier: Tier, format: Format<'_>) -> Vec<Row> {
    let mut rows = rows(warning, format);
    let title_rows = rows.iter().take_while(|row| row.rank.tier == Tier::Cause);
    let title_rows = title_rows.count();

    let (title, rest) = rows.split_at_mut(title_rows);
    for row in title.iter_mut() {
        row.rank = tier.into();
    }
    bind(title);

    if let [location, snippet @ ..] = rest {
        location.rank = tier.at(3);
        location.link = Link::Depends;
        for row in snippet.iter_mut() {
            row.rank = Tier::Extra.into();
        }
        bind(snippet);
    }
    if let Some(last) = title.last_mut() {
        last.as_last = Some(last.text.clone());
    }
    rows
}

/// Returns the `FILE:LINE` of a line that only says where the following code is.
fn named_location(text: &str) -> Option<&str> {
    let labels = ["--> ", "::: ", "at ", "used at "];
    labels.iter().find_map(|label| text.strip_prefix(label))
}

/// Keeps each of the rows that name a file for as long as any row that is quoted from it.
fn keep_file_names(file_changes: &[usize], rows: &mut [Row]) {
    let mut end = rows.len();
    for &start in file_changes.iter().rev() {
        let ranks = rows[start..end].iter().map(|row| row.rank);
        rows[start].rank = ranks.fold(rows[start].rank, Rank::min);
        end = start;
    }
}

/// In a project, rustc's paths start at the package. If `line` points to the file of `location` in that
/// way, this gives it the whole path.
fn complete_path(line: &mut String, location: &Location) {
    if let Some(printed) = named_location(&unstyled(line))
        && let in_package = Location::from(printed).path
        && location.path.ends_with(&format!("/{in_package}"))
    {
        *line = line.replacen(&in_package, &location.path, 1);
    }
}

/// Follows a message from one part to the next.
struct Reader<'a> {
    /// The error's location.
    location: Option<&'a Location>,
    /// Whether the latest file that the message has named is the location's.
    is_in_own_file: bool,
    part: Part,
    rows_in_part: usize,
    has_suggestion: bool,
    /// Whether rustc suggests an import. That is the fix, even if a similar name is suggested first.
    has_import: bool,
    format: Format<'a>,
}

impl Reader<'_> {
    /// Ranks a line, whose unstyled form is `text`, along with the lines that annotate it.
    fn read(&mut self, text: &str, group: &[String]) -> Vec<Row> {
        if is_empty_gutter(text) && group.len() == 1 {
            return self.format.rows(Tier::Spacing, &group[0]);
        }
        if let Some(part) = self.part_started_by(text) {
            self.part = part;
            self.rows_in_part = 0;
            self.has_suggestion |= part == Part::Suggestion;
        }

        let rank = self.rank(text, group);
        let is_location = named_location(text).is_some();
        let mut rows = self.format.rows(rank, &group[0]);
        if matches!(self.part, Part::Suggestion | Part::Footnote) && rows.len() <= MAX_ROWS {
            bind(&mut rows);
        }
        // The second line of a note has the type that was found.
        if self.part == Part::Footnote && text.starts_with("found ") {
            rows[0].link = Link::Bound;
        }
        demote_after(MAX_ROWS, Tier::Detail, &mut rows);

        if !is_location && !is_removal(text) {
            self.rows_in_part += rows.len();
        }
        rows.extend(self.annotations(&group[1..], rank));
        rows
    }

    fn part_started_by(&self, text: &str) -> Option<Part> {
        let is_before_notes = matches!(self.part, Part::Title | Part::Quote);
        // A list of the types that do or don't implement a trait doesn't say what to do, nor does a
        // suggestion that wouldn't compile.
        let is_aside = text.contains("the following other types")
            || text.starts_with("help: the trait `")
            || text.contains("trait bound could be satisfied");

        let is_best_help = text.starts_with("help: ") && suggests_import(text) == self.has_import;
        if is_best_help && !self.has_suggestion && !is_aside {
            Some(Part::Suggestion)
        } else if is_aside
            || ["help: ", "note: ", "used at "]
                .iter()
                .any(|it| text.starts_with(it))
        {
            Some(Part::Appendix)
        } else if text.starts_with("= ") && matches!(self.part, Part::Snippet | Part::Footnote) {
            Some(Part::Footnote)
        } else if is_before_notes && text.starts_with("--> ") {
            Some(Part::Snippet)
        } else if is_before_notes && text.starts_with("at ") && self.is_own_location(text) {
            Some(Part::Quote)
        } else {
            None
        }
    }

    fn is_own_location(&self, text: &str) -> bool {
        let named = named_location(text).map(Location::from);
        let both = named.as_ref().zip(self.location);
        both.is_some_and(|(named, own)| named.path == own.path && named.line == own.line)
    }

    fn rank(&self, text: &str, group: &[String]) -> Rank {
        let depth = self.rows_in_part;
        match self.part {
            Part::Appendix => Tier::Detail.at(MAX_ROWS),
            Part::Title | Part::Snippet if self.is_own_location(text) => Tier::Location.into(),
            Part::Snippet => self.rank_in_snippet(text, group),
            _ if depth > MAX_ROWS => Tier::Detail.at(depth),
            Part::Title => Tier::Cause.at(depth),
            Part::Quote if depth == 0 => Tier::Location.into(),
            Part::Quote => SUGGESTION,
            Part::Suggestion if is_removal(text) => Tier::Input.into(),
            Part::Suggestion if text.starts_with("--> ") => Tier::Detail.into(),
            Part::Suggestion => SUGGESTION,
            Part::Footnote if text.starts_with("= help: ") => Tier::Input.at(usize::MAX),
            Part::Footnote => Tier::Lead.into(),
        }
    }

    /// Ranks a source line by its annotations. rustc marks the error itself with `^`.
    fn rank_in_snippet(&self, text: &str, group: &[String]) -> Rank {
        let reported = match self.location {
            Some(location) if self.is_in_own_file => location.line,
            _ => None,
        };
        let number = text
            .split_once(" |")
            .and_then(|it| it.0.trim().parse().ok());
        let distance = reported.zip(number).map(|(one, other)| one.abs_diff(other));
        let annotations = unstyled(&group[1..].concat());

        if distance == Some(0) {
            Tier::Location.into()
        } else if annotations.contains('^') && self.is_in_own_file {
            Tier::Location.at(1)
        } else if annotations.contains("help: ") && !self.has_import {
            SUGGESTION
        } else if annotations.contains(char::is_alphabetic) {
            Tier::Input.at(distance.unwrap_or(0))
        } else {
            Tier::Detail.into()
        }
    }

    /// Ranks the rows below a source line of this `rank`. Their words matter more than their marks.
    fn annotations(&self, lines: &[String], rank: Rank) -> Vec<Row> {
        let mut rows = Vec::new();
        let mut labels = 0;
        for line in lines {
            let text = unstyled(line);
            let has_only_marks = text.chars().all(|it| snippet::MARKS.contains(&it));
            labels += usize::from(!has_only_marks);

            let best = if has_only_marks {
                tier_of_marks(&text)
            } else if labels > MAX_ROWS && !text.contains("help: ") {
                Tier::Input
            } else {
                Tier::Location
            };
            rows.extend(self.format.rows(rank.max(best.into()), line));
        }

        // A source line that is only there for its labels is shown with all of them or not at all.
        if rank.tier == Tier::Input && self.format.brief {
            rows.retain(|row| row.rank.tier != Tier::Spacing);
            rows.iter_mut().for_each(|row| row.link = Link::Bound);
        }
        rows
    }
}

/// Ranks an annotation that has no words.
fn tier_of_marks(text: &str) -> Tier {
    if is_empty_gutter(text) {
        Tier::Spacing
    } else if text.contains('^') {
        Tier::Input
    } else {
        Tier::Detail
    }
}

fn suggests_import(text: &str) -> bool {
    text.starts_with("help: ") && text.contains(" import")
}

fn unstyled(line: &str) -> String {
    console::strip_ansi_codes(line).trim().into()
}

fn is_empty_gutter(text: &str) -> bool {
    text.chars().all(|it| matches!(it, '|' | '.' | ' '))
}

/// Returns whether a suggestion removes this line, as in `12 - old()`.
fn is_removal(text: &str) -> bool {
    text.trim_start_matches(|it: char| it.is_ascii_digit())
        .starts_with(" - ")
}

fn lines<'a>(diagnostic: &'a Diagnostic, style: &'a Style) -> impl Iterator<Item = String> + 'a {
    let mut lines = sanitize::lines(diagnostic.rendered.trim_end(), style).peekable();
    std::iter::from_fn(move || {
        loop {
            let line = lines.next()?;
            // Without the path, "method defined here" would point at nothing.
            let is_only_a_label = line.contains(" defined here")
                && lines.peek().is_some_and(|next| is_missing_source(next));
            if !is_only_a_label && !is_missing_source(&line) {
                return Some(line);
            }
        }
    })
}

/// Returns whether the line points to a file that only exists on the machine that built rustc.
fn is_missing_source(line: &str) -> bool {
    let line = console::strip_ansi_codes(line);
    let line = line.trim_start();
    line.starts_with("--> /rustc/") || line.starts_with("::: /rustc/")
}
