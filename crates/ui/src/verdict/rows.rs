//! Ranks the rows of a verdict, so that the least useful ones are cut first.

use backlings_base::text;

use super::wrapping::Format;
use crate::layout::{Group, Shown, select};
use crate::style::{Mark, Tone};

/// A longer failure is mostly a log, which mustn't crowd out the other failures.
const MAX_WANTED_ROWS: usize = 60;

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
    /// The test's name, and the call or the request that it made.
    Input,
    /// What helps to investigate: the learner's prints, the replay command and the rule.
    Lead,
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
    pub fn at(self, depth: usize) -> Rank {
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

/// How a row relates to the one above it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Link {
    /// It starts a passage, such as a message or a log. Only a gap inside a passage is marked.
    Starts,
    /// It continues the passage.
    Continues,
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
    /// The text up to the end of a sentence, for when the next row is hidden.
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
            _ => self.height(Tier::Lead).min(MAX_WANTED_ROWS),
        }
    }

    /// Returns whether nothing but spacing is lost in `height` rows.
    pub fn fits(&self, height: usize) -> bool {
        let mut rows = self.rows.iter().zip(select(&self.groups, height));
        rows.all(|(row, is_kept)| is_kept || row.rank.tier == Tier::Spacing)
    }

    /// Returns the most useful rows that fit in `height`. A gap is marked at the end of the row above
    /// it, so it takes no row of its own.
    pub fn lines(&self, height: usize, format: Format<'_>) -> Vec<String> {
        let is_kept = select(&self.groups, height);

        let mut lines = Vec::new();
        let mut is_first = true;
        for (index, row) in self.rows.iter().enumerate() {
            is_first |= row.link == Link::Starts;
            if !is_kept[index] {
                continue;
            }

            let text = match &row.as_first {
                Some(labeled) if is_first => labeled,
                _ => &row.text,
            };
            is_first = false;

            let next = self.rows.get(index + 1);
            let precedes_gap =
                next.is_some_and(|it| it.link != Link::Starts && !is_kept[index + 1]);
            lines.push(match &row.as_last {
                _ if !precedes_gap => text.clone(),
                Some(sentence_end) => sentence_end.clone(),
                None => with_gap_mark(text, format),
            });
        }
        lines
    }
}

fn with_gap_mark(row: &str, format: Format<'_>) -> String {
    let mark = format.style.mark(Mark::Cut);
    let marked = format!("{row} {}", format.style.paint(Tone::Dim, mark));
    if row.ends_with(mark) || text::width(&marked) > format.width {
        row.into()
    } else {
        marked
    }
}
