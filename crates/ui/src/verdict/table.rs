//! Narrows the tables in a verdict, whose rows look like `expected: | 1 | Ann |`.

use backlings_base::text;

use super::wrapping::Format;
use crate::table::{shrink, side_by_side, widest_cells};

const SEPARATOR: &str = " | ";
/// Columns don't shrink below this width.
const MIN_WIDTH: usize = 3;
/// A heading is still recognizable at this width, so it shrinks before any value does.
const HEADING_WIDTH: usize = 8;

/// Splits a row into its label and its cells.
fn parse(line: &str) -> Option<(&str, Vec<String>)> {
    let (label, cells) = line.strip_suffix(" |")?.split_once("| ")?;
    let cells = cells.split(SEPARATOR).map(|it| it.trim_end().into());
    Some((label, cells.collect()))
}

/// Counts the lines that are rows of a table.
pub(super) fn count_rows(text: &str) -> usize {
    text.lines().filter_map(parse).count()
}

/// Returns whether two lines belong to the same table.
pub(super) fn continues(above: &str, below: &str) -> bool {
    parse(above).is_some() && parse(below).is_some_and(|(label, _)| label.trim().is_empty())
}

/// Returns the screen rows for each line of a table that is too wide, or `None` for anything else.
/// It loses its outer borders, and then its cells are shortened or, in the full view, wrapped. The
/// column `spared` shrinks last.
pub(super) fn fit(
    lines: &[String],
    spared: Option<usize>,
    format: Format<'_>,
) -> Option<Vec<Vec<String>>> {
    if lines.iter().all(|line| text::width(line) <= format.width) {
        return None;
    }

    let mut labels = Vec::new();
    let mut rows = Vec::new();
    for line in lines {
        let (label, cells) = parse(line)?;
        labels.push(label);
        rows.push(cells);
    }

    let label_width = text::width(labels[0]);
    let widths = column_widths(&rows, spared, format.width.saturating_sub(label_width));

    let mut rows_by_line = Vec::new();
    for (label, cells) in labels.into_iter().zip(rows) {
        let cells: Vec<Vec<String>> = cells
            .iter()
            .zip(&widths)
            .map(|(cell, &width)| fit_cell(cell, width, format))
            .collect();
        let cell_lines = side_by_side(&cells, &widths, SEPARATOR);
        let label_lines = vec![label.into()];
        rows_by_line.push(side_by_side(
            &[label_lines, cell_lines],
            &[label_width, 0],
            "",
        ));
    }
    Some(rows_by_line)
}

/// Narrows the columns to fit in `room`. The first row has the headings.
fn column_widths(rows: &[Vec<String>], spared: Option<usize>, room: usize) -> Vec<usize> {
    let value_widths = widest_cells(&rows[1..]);

    // A column that only its heading makes wide shrinks first, and then the widest one that isn't
    // spared.
    let shrink_priority = |column: usize, width: usize| {
        if width <= MIN_WIDTH {
            return None;
        }
        let is_wider_than_values = value_widths
            .get(column)
            .is_none_or(|&widest| width > widest);
        let has_slack = is_wider_than_values && width > HEADING_WIDTH;
        let is_spared = spared == Some(column);
        Some((has_slack, !is_spared, width))
    };
    shrink(widest_cells(rows), SEPARATOR.len(), room, shrink_priority)
}

fn fit_cell(cell: &str, width: usize, format: Format<'_>) -> Vec<String> {
    if format.brief {
        vec![format.style.cut(cell, width).into_owned()]
    } else {
        text::fold_at_spaces(cell, width)
    }
}
