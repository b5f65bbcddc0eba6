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
    let (labels, rows): (Vec<_>, Vec<_>) =
        lines.iter().map(|it| parse(it)).collect::<Option<_>>()?;

    let margin = text::width(labels[0]);
    let value_widths = widest_cells(&rows[1..]);
    let shrink_priority = |column, width| {
        let has_slack = width > HEADING_WIDTH && Some(&width) > value_widths.get(column);
        (width > MIN_WIDTH).then_some((has_slack, Some(column) != spared, width))
    };
    let room = format.width.saturating_sub(margin);
    let widths = shrink(widest_cells(&rows), SEPARATOR.len(), room, shrink_priority);

    let mut fitted = Vec::new();
    for (label, cells) in labels.into_iter().zip(rows) {
        let cells: Vec<Vec<String>> = cells
            .iter()
            .zip(&widths)
            .map(|(cell, &width)| fit_cell(cell, width, format))
            .collect();
        let row = side_by_side(&cells, &widths, SEPARATOR);
        fitted.push(side_by_side(&[vec![label.into()], row], &[margin, 0], ""));
    }
    Some(fitted)
}

fn fit_cell(cell: &str, width: usize, format: Format<'_>) -> Vec<String> {
    if format.brief {
        vec![format.style.cut(cell, width).into_owned()]
    } else {
        text::fold_at_spaces(cell, width)
    }
}
