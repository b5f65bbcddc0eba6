//! Renders and ranks a compiler message, without the long paths into the standard library.

use backlings_judge::Diagnostic;

use super::rows::{Link, Rank, Row, Tier, bind, demote_after};
use super::snippet;
use super::wrapping::Format;
use crate::sanitize;
use crate::style::Style;

/// How many rows of a title, a label or a suggestion keep their rank. Types can fill many more.
const MAX_ROWS: usize = 3;

/// The part of a message that a line is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    /// The error's text, up to its location.
    Title,
    /// What follows `at FILE:LINE` in Python and Go: the code without a number, and any advice.
    Quote,
    /// rustc's numbered source lines, with their labels.
    Snippet,
    /// rustc's first `help:`, with the code that it suggests.
    Suggestion,
    /// A `= note:` or a `= help:` below the snippet.
    Footnote,
    /// A further `note:` or `help:`.
    Appendix,
}

/// Wraps and ranks the message.
pub(super) fn rows(diagnostic: &Diagnostic, format: Format<'_>) -> Vec<Row> {
    let printed_location = diagnostic.location.as_ref().map(ToString::to_string);
    let location = printed_location.as_deref();
    let mut reader = Reader {
        location,
        reported_line: diagnostic.location.as_ref().and_then(|it| it.line),
        part: Part::Title,
        rows_in_part: 0,
        has_suggestion: false,
        format,
    };

    let mut rows = Vec::new();
    for mut group in snippet::wrap(lines(diagnostic, format.style), format.width) {
        if let Some(location) = location {
            complete_path(&mut group[0], location);
        }

        let text = unstyled(&group[0]);
        let own_location = location.filter(|location| text.ends_with(location));
        if let Some(location) = text.strip_prefix("--> ").or(own_location) {
            group[0] = format.location_line(&group[0], location);
        }
        rows.extend(reader.read(&text, &group));
    }

    // A build tool's output has no location, and usually ends with the reason.
    if reader.part == Part::Title {
        for row in rows.iter_mut().rev().take(MAX_ROWS) {
            row.rank = row.rank.min(Tier::Input.into());
        }
    }
    rows
}

/// Ranks a suspicious warning for a place below a failure, where its title and location are enough.
pub(super) fn rows_below_failure(warning: &Diagnostic, format: Format<'_>) -> Vec<Row> {
    let mut rows = rows(warning, format);
    let title_rows = rows.iter().take_while(|row| row.rank.tier == Tier::Cause);
    let title_rows = title_rows.count();

    let (title, rest) = rows.split_at_mut(title_rows);
    for row in title.iter_mut() {
        row.rank = Tier::Input.into();
    }
    bind(title);

    if let [location, snippet @ ..] = rest {
        location.rank = Tier::Input.at(3);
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

/// In a project, rustc's paths start at the package. If `line` points to `location` in that way, this
/// gives it the whole path.
fn complete_path(line: &mut String, location: &str) {
    if let Some(in_package) = unstyled(line).strip_prefix("--> ")
        && location.ends_with(&format!("/{in_package}"))
    {
        *line = line.replacen(in_package, location, 1);
    }
}

/// Follows a message from one part to the next.
struct Reader<'a> {
    /// The error's location, as the message prints it.
    location: Option<&'a str>,
    reported_line: Option<usize>,
    part: Part,
    rows_in_part: usize,
    has_suggestion: bool,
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
        let is_location = text.starts_with("--> ") || text.starts_with("at ");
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
        // A list of the types that implement a trait doesn't say what to do, and neither does a
        // suggestion that wouldn't compile.
        let is_aside = text.contains("the following other types")
            || text.contains("trait bound could be satisfied");

        if text.starts_with("help: ") && !self.has_suggestion && !is_aside {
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
        self.location.is_some_and(|it| text.ends_with(it))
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
            Part::Quote => Tier::Remedy.at(1),
            Part::Suggestion if is_removal(text) => Tier::Input.into(),
            Part::Suggestion if text.starts_with("--> ") => Tier::Detail.into(),
            Part::Suggestion => Tier::Remedy.at(1),
            Part::Footnote if text.starts_with("= help: ") => Tier::Input.at(usize::MAX),
            Part::Footnote => Tier::Lead.into(),
        }
    }

    /// Ranks a source line by its annotations. rustc marks the error itself with `^`.
    fn rank_in_snippet(&self, text: &str, group: &[String]) -> Rank {
        let reported = self.reported_line;
        let number = text
            .split_once(" |")
            .and_then(|it| it.0.trim().parse().ok());
        let distance = reported.zip(number).map(|(one, other)| one.abs_diff(other));
        let annotations = unstyled(&group[1..].concat());

        if distance == Some(0) {
            Tier::Location.into()
        } else if annotations.contains('^') {
            Tier::Location.at(1)
        } else if annotations.contains("help: ") {
            Tier::Remedy.at(1)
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
