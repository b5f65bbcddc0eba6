//! Renders Markdown tables, wrapping cells when the page is too narrow.

use backlings_base::text;

use crate::style::{Style, Tone};
use crate::table::{shrink, side_by_side, widest_cells};

const GAP: &str = "  ";
/// Columns don't shrink below this width.
const MIN_WIDTH: usize = 6;

/// Renders rows of cells, header first, as lines of at most `columns` columns.
pub(super) fn lines(rows: &[Vec<String>], columns: usize, style: &Style) -> Vec<String> {
    let widths = widths(rows, columns);
    let mut lines = Vec::new();
    for (number, row) in rows.iter().enumerate() {
        let cells: Vec<Vec<String>> = row
            .iter()
            .zip(&widths)
            .map(|(cell, &width)| text::wrap(cell, width, "", ""))
            .collect();
        for line in side_by_side(&cells, &widths, GAP) {
            let shown = style.cut(&line, columns).into_owned();
            lines.push(match number {
                0 => style.paint(Tone::Dim, shown),
                _ => shown,
            });
        }
    }
    lines
}

/// Sizes each column to its widest cell, then shrinks the widest columns until the table fits.
/// Columns that can wrap without splitting a word shrink first.
fn widths(rows: &[Vec<String>], columns: usize) -> Vec<usize> {
    let longest_words: Vec<Vec<String>> = rows
        .iter()
        .map(|row| row.iter().map(|cell| longest_word(cell)).collect())
        .collect();
    let word_widths = widest_cells(&longest_words);

    shrink(widest_cells(rows), GAP.len(), columns, |column, width| {
        (width > MIN_WIDTH).then_some((width > word_widths[column], width))
    })
}

fn longest_word(cell: &str) -> String {
    text::words(cell)
        .map(str::trim_end)
        .max_by_key(|word| text::width(word))
        .unwrap_or_default()
        .to_string()
}
