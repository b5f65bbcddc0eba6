//! Ranks the rows of a verdict, so that the least useful ones are cut first.
//!
//! Evidence is whole, absent or marked as cut, and the decisive piece, such as the values that differ,
//! is kept longest. An input table is never cut. The screen and the keys `f` and `o` share the order of
//! `diagnosis::failure_order`.

use backlings_base::text::{self, count};
use console::strip_ansi_codes;

use super::wrapping::Format;
use crate::layout::{Group, Shown, select};
use crate::style::{Mark, Tone};

/// A longer failure is mostly a log, which mustn't crowd out the other failures.
const MAX_WANTED_ROWS: usize = 60;
/// A row that is further than this from its passage's most useful one is part of a long body.
pub(super) const MAX_DISTANCE: usize = 8;

/// What a row tells the learner, from the most important to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tier {
    Headline,
    /// What went wrong.
    Cause,
    /// The learner's file, line and code.
    Location,
    /// How to fix it.
    Remedy,
    /// The test's name, the call or the request that it made, and the last things that happened.
    Input,
    /// What helps to investigate: the learner's prints, and earlier events.
    Lead,
    /// Where to look next: a seed, a command that reproduces the failure, or the rule.
    Pointer,
    /// The rest of a message, an exchange or a compiler's notes.
    Detail,
    /// Blank rows and empty gutters.
    Spacing,
    /// What adds little to the rows above, such as the location in the tests.
    Extra,
    /// The bulk of long output, which only gets the rows that no failure needs.
    Filler,
}

impl Tier {
    /// Ranks a row in this tier, after those with a lower `depth`.
    pub const fn at(self, depth: usize) -> Rank {
        Rank { tier: self, depth }
    }
}

/// Rows with a lower rank are kept longer. Among equals, the upper ones are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub tier: Tier,
    depth: usize,
}

impl From<Tier> for Rank {
    fn from(tier: Tier) -> Self {
        tier.at(0)
    }
}

/// Ranks a row by its distance from the most useful one in its passage.
pub(super) fn distant(distance: usize) -> Rank {
    match distance {
        ..4 => Tier::Detail.at(distance),
        4..=MAX_DISTANCE => Tier::Extra.at(distance),
        _ => Tier::Filler.at(distance),
    }
}

/// How a row relates to the one above it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    /// It starts a passage, such as a message or a log. Only a gap inside a passage is marked.
    Starts,
    /// It continues the passage.
    Continues,
    /// It continues a table, whose hidden rows are counted.
    InTable,
    /// It is only shown if the row above is.
    Depends,
    /// Neither row is shown without the other, as in a command or a sentence.
    Bound,
}

/// One row of the screen.
pub(super) struct Row {
    pub text: String,
    pub rank: Rank,
    pub link: Link,
    /// The text with its passage's label, for when the earlier rows are hidden.
    pub as_first: Option<String>,
    /// The text for when the next row is hidden, if a mark can't follow it. A sentence simply ends.
    pub as_last: Option<String>,
}

impl Row {
    pub fn new(rank: impl Into<Rank>, text: String) -> Self {
        Self {
            text,
            rank: rank.into(),
            link: Link::Starts,
            as_first: None,
            as_last: None,
        }
    }
}

/// Makes a passage whose rows have the same rank.
pub(super) fn ranked(rank: impl Into<Rank>, texts: impl IntoIterator<Item = String>) -> Vec<Row> {
    let rank = rank.into();
    let mut rows: Vec<Row> = Vec::new();
    for text in texts {
        let mut row = Row::new(rank, text);
        row.link = match rows.last() {
            None => Link::Starts,
            Some(above) if above.text.ends_with('\\') => Link::Bound,
            Some(_) => Link::Continues,
        };
        rows.push(row);
    }
    rows
}

/// Makes one passage of several.
pub(super) fn join(rows: &mut [Row]) {
    for row in rows.iter_mut().skip(1) {
        if row.link == Link::Starts {
            row.link = Link::Continues;
        }
    }
}

/// Makes the rows appear together or not at all.
pub(super) fn bind(rows: &mut [Row]) {
    for row in rows.iter_mut().skip(1) {
        row.link = Link::Bound;
    }
}

/// Moves the rows after the first `count` down to `tier`, so that a long text can't take them all.
pub(super) fn demote_after(count: usize, tier: Tier, rows: &mut [Row]) {
    for (depth, row) in rows.iter_mut().enumerate().skip(count) {
        row.rank = row.rank.max(tier.at(depth));
    }
}

/// Rows, and the order in which they are kept.
pub(super) struct Ranking {
    rows: Vec<Row>,
    /// The runs of rows that are bound together, from the most important one.
    groups: Vec<Group<Rank>>,
}

impl Ranking {
    pub fn new(rows: Vec<Row>) -> Self {
        let mut groups: Vec<Group<Rank>> = Vec::new();
        for (index, row) in rows.iter().enumerate() {
            match groups.last_mut() {
                Some(group) if row.link == Link::Bound => {
                    group.rank = row.rank.min(group.rank);
                    group.rows.end += 1;
                }
                _ => groups.push(Group {
                    rank: row.rank,
                    rows: index..index + 1,
                    shown: match row.link {
                        Link::Depends => Shown::WithRowAbove,
                        _ => Shown::IfItFits,
                    },
                }),
            }
        }

        groups.sort_by_key(|group| group.rank);
        Self { rows, groups }
    }

    /// Returns the height that shows every row up to `tier`.
    pub fn height(&self, tier: Tier) -> usize {
        let groups = self.groups.iter().filter(|group| group.rank.tier <= tier);
        groups.map(|group| group.rows.len()).sum()
    }

    /// Returns the height that these rows get before the next block gets any.
    pub fn wanted_height(&self) -> usize {
        match self.height(Tier::Extra) {
            whole @ ..=MAX_WANTED_ROWS => whole,
            _ => self.height(Tier::Pointer).min(MAX_WANTED_ROWS),
        }
    }

    /// Returns whether nothing but spacing is lost in `height` rows.
    pub fn fits(&self, height: usize) -> bool {
        let mut rows = self.rows.iter().zip(select(&self.groups, height));
        rows.all(|(row, is_kept)| is_kept || row.rank.tier == Tier::Spacing)
    }

    /// Returns the most useful rows that fit in `height`.
    pub fn lines(&self, height: usize, format: Format<'_>) -> Vec<String> {
        // Counting a table's hidden rows takes a row, for which something else has to make room.
        let mut attempts = (0..=height).rev().map(|room| self.render(room, format));
        attempts
            .find(|lines| lines.len() <= height)
            .unwrap_or_default()
    }

    /// Renders the `room` most useful rows, and marks every gap in a passage. Outside a table, the
    /// mark follows the row above the gap or, failing that, precedes the row below it.
    fn render(&self, room: usize, format: Format<'_>) -> Vec<String> {
        let mut is_kept = select(&self.groups, room);

        let mut lines = Vec::new();
        let mut is_first = true;
        let mut is_gap_marked = true;
        for (index, row) in self.rows.iter().enumerate() {
            if row.link == Link::Starts {
                is_first = true;
            }
            if !is_kept[index] {
                continue;
            }

            let follows_gap = row.link != Link::Starts && index > 0 && !is_kept[index - 1];
            let mut text = match &row.as_first {
                Some(labeled) if is_first => labeled.clone(),
                _ if follows_gap && (is_first || !is_gap_marked) => {
                    marked_before(&row.text, format)
                }
                _ => row.text.clone(),
            };
            is_first = false;

            let hidden_rows = self.hidden_table_rows(index + 1, &is_kept);
            if hidden_rows > 1 {
                lines.push(text);
                lines.push(table_gap(&self.rows[index + 1].text, hidden_rows, format));
                is_gap_marked = true;
                continue;
            }
            if hidden_rows == 1 {
                // The row takes no more room than its count.
                is_kept[index + 1] = true;
            }

            is_gap_marked = false;
            let next = self.rows.get(index + 1);
            if next.is_some_and(|it| it.link != Link::Starts && !is_kept[index + 1]) {
                if let Some(last) = &row.as_last {
                    text.clone_from(last);
                } else if let Some(marked) = marked_after(&text, format) {
                    text = marked;
                    is_gap_marked = true;
                } else if row.rank.tier > Tier::Cause && !self.resumes(index + 1, &is_kept) {
                    // No row below can carry the mark, so it replaces the end of this one.
                    let overlong = format!("{text} {}", format.style.mark(Mark::Cut));
                    text = format.style.cut(&overlong, format.width).into_owned();
                }
            }
            lines.push(text);
        }
        lines
    }

    /// Returns whether a passage shows any of its rows from the one at `start` on.
    fn resumes(&self, start: usize, is_kept: &[bool]) -> bool {
        (start..self.rows.len())
            .take_while(|&index| self.rows[index].link != Link::Starts)
            .any(|index| is_kept[index])
    }

    /// Counts the consecutive rows of a table that are hidden, from the one at `start`.
    fn hidden_table_rows(&self, start: usize, is_kept: &[bool]) -> usize {
        let is_hidden = |&index: &usize| self.rows[index].link == Link::InTable && !is_kept[index];
        (start..self.rows.len()).take_while(is_hidden).count()
    }
}

/// Appends the mark of a gap, if it fits.
fn marked_after(row: &str, format: Format<'_>) -> Option<String> {
    let mark = format.style.mark(Mark::Cut);
    if row.ends_with(mark) {
        return Some(row.into());
    }

    let marked = format!("{row} {}", format.style.paint(Tone::Dim, mark));
    (text::width(&marked) <= format.width).then_some(marked)
}

/// Puts the mark of a gap at the end of a row's indentation, if there is enough.
fn marked_before(row: &str, format: Format<'_>) -> String {
    let mark = format.style.mark(Mark::Cut);
    let content = row.trim_start_matches(' ');
    let indent = row.len() - content.len();

    match indent.checked_sub(text::width(mark) + 1) {
        Some(rest) => {
            let mark = format.style.paint(Tone::Dim, mark);
            format!("{:rest$}{mark} {content}", "")
        }
        None => row.into(),
    }
}

/// Returns the row that replaces `hidden` rows of a table, of which `first` is one.
fn table_gap(first: &str, hidden: usize, format: Format<'_>) -> String {
    let indent = text::indentation(&strip_ansi_codes(first));

    let mark = format.style.mark(Mark::Cut);
    let gap = format!("{mark} {}", count(hidden, "more row"));
    format!("{:indent$}{}", "", format.style.paint(Tone::Dim, gap))
}
