//! Text tables with aligned columns, some of which can be truncated to fit the terminal.

use std::borrow::Cow;

use backlings_base::text;

use super::style::{Style, Tone};

/// How a column is aligned and sized.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// Left-aligned, and as wide as its widest cell.
    Left,
    /// Right-aligned, for numbers.
    Right,
    /// Left-aligned, and truncated if the table is too wide.
    Flexible,
}

/// A header and rows of cells.
#[derive(Clone, Debug)]
pub struct Table {
    columns: Vec<Column>,
    /// The header, followed by the rows.
    rows: Vec<Vec<String>>,
}

const GAP: usize = 2;
/// Flexible columns don't shrink below this width.
const MIN_WIDTH: usize = 8;

impl Table {
    /// Creates an empty table with the given columns.
    pub fn new<const N: usize>(columns: [(&str, Column); N]) -> Self {
        Self {
            columns: columns.iter().map(|(_, column)| *column).collect(),
            rows: vec![columns.map(|(name, _)| name.to_string()).into()],
        }
    }

    /// Adds a row. Missing cells are left empty, and extra cells are dropped.
    pub fn row<const N: usize>(&mut self, cells: [String; N]) {
        let mut cells: Vec<String> = cells.into();
        cells.resize(self.columns.len(), String::new());
        self.rows.push(cells);
    }

    /// Whether the table has no rows.
    pub fn is_empty(&self) -> bool {
        self.rows.len() == 1
    }

    /// Renders the table, header first. If `width` is `None`, nothing is truncated.
    pub fn lines(&self, width: Option<usize>, style: &Style) -> Vec<String> {
        let widths = self.widths(width);
        let head = Vec::from_iter(self.rows[0].iter().map(|name| style.paint(Tone::Dim, name)));
        std::iter::once(&head)
            .chain(&self.rows[1..])
            .map(|cells| {
                let line = self.line(cells, &widths, style);
                width.map_or(line.clone(), |width| style.cut(&line, width).into_owned())
            })
            .collect()
    }

    fn widths(&self, width: Option<usize>) -> Vec<usize> {
        shrink(
            widest_cells(self.rows.iter()),
            GAP,
            width.unwrap_or(usize::MAX),
            |column, width| {
                (self.columns[column] == Column::Flexible && width > MIN_WIDTH).then_some(width)
            },
        )
    }

    fn line(&self, cells: &[String], widths: &[usize], style: &Style) -> String {
        let mut line = String::new();
        for (index, cell) in cells.iter().enumerate() {
            let room = widths[index];
            let mut cell = Cow::from(cell);
            let mut width = text::width(&cell);
            if width > room {
                cell = style.cut(&cells[index], room);
                width = text::width(&cell);
            }

            let padding = room.saturating_sub(width);
            let (before, after) = match self.columns[index] {
                Column::Right => (padding, GAP),
                Column::Left | Column::Flexible => (0, padding + GAP),
            };
            line += &format!("{:before$}{cell}{:after$}", "", "");
        }
        line.trim_end().into()
    }
}

/// Returns the width of each column's widest cell.
pub(crate) fn widest_cells<'r>(rows: impl IntoIterator<Item = &'r Vec<String>>) -> Vec<usize> {
    let mut widths = Vec::new();
    for row in rows {
        widths.resize(widths.len().max(row.len()), 0);
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = text::width(cell).max(*width);
        }
    }
    widths
}

/// Narrows columns until they fit in `room`. `key` takes a column's index and width. The column
/// with the greatest key shrinks next, and one without a key doesn't shrink.
pub(crate) fn shrink<K: Ord>(
    mut widths: Vec<usize>,
    gap: usize,
    room: usize,
    key: impl Fn(usize, usize) -> Option<K>,
) -> Vec<usize> {
    while widths.iter().sum::<usize>() + gap * widths.len().saturating_sub(1) > room {
        let keys =
            (0..widths.len()).filter_map(|column| Some((key(column, widths[column])?, column)));
        let Some((_, column)) = keys.max() else { break };
        widths[column] -= 1;
    }
    widths
}

/// Puts cells of one or more lines next to each other.
pub(crate) fn side_by_side(cells: &[Vec<String>], widths: &[usize], gap: &str) -> Vec<String> {
    let height = cells.iter().map(Vec::len).max().unwrap_or(0);

    let mut lines = Vec::new();
    for index in 0..height {
        let padded: Vec<String> = cells
            .iter()
            .zip(widths)
            .map(|(cell, &width)| text::pad(cell.get(index).map_or("", String::as_str), width))
            .collect();
        lines.push(padded.join(gap).trim_end().into());
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table() -> Table {
        let mut table = Table::new([
            ("NAME", Column::Left),
            ("TITLE", Column::Flexible),
            ("MIN", Column::Right),
        ]);
        table.row([
            "two_sum".into(),
            "Two numbers that add up".into(),
            "15".into(),
        ]);
        table.row(["lru".into(), "Ein 漢字 cache".into(), "120".into()]);
        table
    }

    #[test]
    fn columns_are_aligned() {
        let lines = table().lines(None, &Style::plain());
        assert_eq!(
            lines,
            [
                "NAME     TITLE                    MIN",
                "two_sum  Two numbers that add up   15",
                "lru      Ein 漢字 cache           120",
            ]
        );
    }

    #[test]
    fn the_flexible_column_shrinks() {
        let lines = table().lines(Some(26), &Style::plain());
        assert_eq!(lines[1], "two_sum  Two numbers…   15");
        for width in 1..60 {
            for line in table().lines(Some(width), &Style::plain()) {
                assert!(text::width(&line) <= width, "{width}: {line}");
            }
        }
    }

    #[test]
    fn a_plain_table_has_no_escapes_or_trailing_spaces() {
        let mut table = Table::new([("A", Column::Left), ("B", Column::Left)]);
        assert!(table.is_empty());
        table.row(["x".into()]);
        assert_eq!(table.lines(None, &Style::plain()), ["A  B", "x"]);
    }
}
