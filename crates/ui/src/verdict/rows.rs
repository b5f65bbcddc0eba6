//! Ranks the rows of an error or a failure, so that the least useful ones are cut first.

use backlings_base::text;

use crate::style::{Mark, Style, Tone};

/// Rows with a lower rank are kept longer.
pub(super) type Rank = usize;

/// The test's name, the labels and the first difference, or the line that doesn't compile.
pub(super) const ESSENTIAL: Rank = 0;
/// The start of a message, which has the input, and the error in a server's log. A message's other
/// rows rank by their distance from a useful row.
pub(super) const LEAD: Rank = 1;
/// Where the failure happened in the learner's code.
pub(super) const LOCATION: Rank = 2;
/// A traceback, a stage's traffic or the compiler's notes.
pub(super) const DETAIL: Rank = 3;
/// The last lines of a test's output, and the rest of what even a very long failure asks room for.
pub(super) const EXTRA: Rank = 4;
/// Where a test failed, which says less than anything about the cause.
pub(super) const TEST_LOCATION: Rank = 5;
/// Earlier output, which only gets the rows that no failure needs.
pub(super) const FILLER: Rank = usize::MAX / 2;

/// A longer failure is mostly a log, which mustn't crowd out the other failures.
const MAX_WANTED_ROWS: usize = 60;

/// One row of the screen.
pub(super) struct Row {
    pub text: String,
    pub rank: Rank,
    /// Whether it continues the previous row, such as a command, which is incomplete without it.
    pub continues: bool,
}

/// Gives the same rank to all rows.
pub(super) fn ranked(rank: Rank, rows: impl IntoIterator<Item = String>) -> Vec<Row> {
    let mut continues = false;
    let row = |text: String| Row {
        continues: std::mem::replace(&mut continues, text.ends_with('\\')),
        text,
        rank,
    };
    rows.into_iter().map(row).collect()
}

/// The rows of one block, in the order in which they are kept.
pub(super) struct Ranking {
    rows: Vec<Row>,
    order: Vec<usize>,
}

impl Ranking {
    pub fn new(rows: impl IntoIterator<Item = Row>) -> Self {
        let mut rows: Vec<Row> = rows.into_iter().collect();
        for command in rows.chunk_by_mut(|_, next| next.continues) {
            let is_essential = command.iter().any(|row| row.rank == ESSENTIAL);
            let rank = if is_essential {
                ESSENTIAL
            } else {
                command[0].rank
            };
            command.iter_mut().for_each(|row| row.rank = rank);
        }

        let mut order: Vec<usize> = (0..rows.len()).collect();
        order.sort_by_key(|&index| rows[index].rank);
        Self { rows, order }
    }

    pub fn full_height(&self) -> usize {
        self.rows.len()
    }

    /// Returns the height that shows every row up to `rank`.
    pub fn height(&self, rank: Rank) -> usize {
        let count = self.rows.iter().filter(|row| row.rank <= rank).count();
        self.layout(count).len()
    }

    /// Returns the height that the block gets before the next one gets any.
    pub fn wanted_height(&self) -> usize {
        match self.height(FILLER - 1) {
            whole @ ..=MAX_WANTED_ROWS => whole,
            _ => self.height(TEST_LOCATION).min(MAX_WANTED_ROWS),
        }
    }

    /// Returns the most useful rows that fit in `height`, with a marker in each gap between them.
    pub fn lines(&self, height: usize, style: &Style) -> Vec<String> {
        let layout = self
            .counts(height)
            .map(|count| self.layout(count))
            .find(|layout| layout.len() <= height);

        let marker = format!("    {} (lines omitted)", style.mark(Mark::Cut));
        let line = |row: Option<&Row>| match row {
            Some(row) => row.text.clone(),
            None => style.paint(Tone::Dim, &marker),
        };
        layout.into_iter().flatten().map(line).collect()
    }

    /// Like [`Self::lines`], but saves rows by marking a gap at the end of the row above it.
    pub fn tight_lines(&self, height: usize, width: usize, style: &Style) -> Vec<String> {
        let count = self.counts(height).next().unwrap_or(0);
        let mut kept = self.order[..count].to_vec();
        kept.sort_unstable();

        let mut lines = Vec::new();
        for (position, &index) in kept.iter().enumerate() {
            let row = &self.rows[index].text;
            let marked = format!("{row} {}", style.paint(Tone::Dim, style.mark(Mark::Cut)));
            let precedes_gap = kept.get(position + 1).is_some_and(|&next| next > index + 1);
            if precedes_gap && text::width(&marked) <= width {
                lines.push(marked);
            } else {
                lines.push(row.clone());
            }
        }
        lines
    }

    /// Returns how many rows can be kept without splitting a command, from `most` down to zero.
    fn counts(&self, most: usize) -> impl Iterator<Item = usize> {
        let ends_a_command = |&count: &usize| {
            self.order
                .get(count)
                .is_none_or(|&next| !self.rows[next].continues)
        };
        (0..=most.min(self.rows.len())).rev().filter(ends_a_command)
    }

    /// Lays out the `count` most useful rows. `None` is a gap, which is never a single row.
    fn layout(&self, count: usize) -> Vec<Option<&Row>> {
        let mut kept = self.order[..count].to_vec();
        kept.sort_unstable();

        let mut layout = Vec::new();
        let mut next = 0;
        for index in kept {
            match index - next {
                0 => {}
                1 => layout.push(Some(&self.rows[next])),
                _ => layout.push(None),
            }
            layout.push(Some(&self.rows[index]));
            next = index + 1;
        }
        layout
    }
}
