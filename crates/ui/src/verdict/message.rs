//! Lays out a failure's message around the first difference between its expected and actual results.

use std::cmp::Reverse;
use std::ops::Range;

use backlings_base::text::{self, shell};
use backlings_judge::markers;
use console::strip_ansi_codes;

use super::rows::{Link, Row, Tier, bind, join, ranked};
use super::table;
use super::wrapping::Format;

/// The usual labels of a comparison, whether it comes from an assertion macro, the kit or a test's own text.
const EXPECTED: [&str; 6] = [
    "Expected:",
    "expected:",
    "expected",
    "want:",
    "want",
    "right:",
];
const ACTUAL: [&str; 6] = ["Actual:", "Received:", "actual:", "got:", "got", "left:"];

/// How many rows of a message may come before the learner's line and the remedy.
const CAUSE_ROWS: usize = 4;
/// How many more may come before the learner's prints.
const INPUT_ROWS: usize = 3;
/// The rows after that many more are the bulk of a long value or scenario.
const DETAIL_ROWS: usize = 16;

/// Where a character is in a message. Spaces aren't counted, so wrapping doesn't move it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    line: usize,
    offset: usize,
}

/// Wraps and ranks the lines of a message, which may have tables and shell commands.
pub(super) fn rows(lines: &[String], format: Format<'_>) -> Vec<Row> {
    rows_around(&comparison(lines).unwrap_or_default(), lines, format)
}

/// Like [`rows`], for a result that a simulator couldn't judge, which matters less than the advice above it.
pub(super) fn limitation_rows(lines: &[String], format: Format<'_>) -> Vec<Row> {
    rows_around(&[], lines, format)
}

/// The `essentials` are the labels of the expected and actual results and, last, their first difference.
fn rows_around(essentials: &[Position], lines: &[String], format: Format<'_>) -> Vec<Row> {
    let differing_column = essentials
        .last()
        .map(|&difference| column_of(difference, lines));

    let rows_by_line = wrap(lines, differing_column, format);
    let input_lines = essentials.first().map_or(0, |label| label.line);
    let input_rows = rows_by_line[..input_lines].iter().map(Vec::len).sum();

    let mut rows = Vec::new();
    for (line_number, mut line_rows) in rows_by_line.into_iter().enumerate() {
        for essential in essentials.iter().filter(|it| it.line == line_number) {
            let index = row_of(essential.offset, &line_rows);
            line_rows[index].rank = Tier::Cause.into();
        }
        rows.extend(line_rows);
    }

    join(&mut rows);
    rank_by_distance(&mut rows, input_rows);
    keep_with_introductions(&mut rows);
    rank_tables(&mut rows, input_rows);
    rows
}

/// Returns whether a line only names the case that failed, so that it can be reproduced.
pub(super) fn is_pointer(line: &str) -> bool {
    line.trim_start().starts_with(markers::CASE_LINE)
}

/// Wraps such a line, which is of no use unless it is whole.
pub(super) fn pointer_rows(line: &str, format: Format<'_>) -> Vec<Row> {
    let mut rows = format.rows(Tier::Pointer, line);
    bind(&mut rows);
    rows
}

/// Returns the rows of each line, wrapped as a table, a shell command or prose. In a table,
/// `spared_column` shrinks last.
fn wrap(lines: &[String], spared_column: Option<usize>, format: Format<'_>) -> Vec<Vec<Row>> {
    let mut rows_by_line = Vec::new();
    let mut script = shell::Script::default();

    // A chunk is a whole table or any other single line.
    for chunk in lines.chunk_by(|above, below| table::continues(above, below)) {
        let continues_command = script.continues();
        // A sentence can also begin with a program's name.
        let is_sentence = rows_by_line.is_empty() || chunk[0].ends_with('.');
        let starts_command = !is_sentence && shell::is_command(&chunk[0]);

        let wrapped_lines = if let Some(table) = table::fit(chunk, spared_column, format) {
            table
        } else if starts_command || continues_command {
            chunk
                .iter()
                .map(|line| script.fold(line, format.width))
                .collect()
        } else {
            chunk
                .iter()
                .map(|line| text::fold_hanging(line, format.width))
                .collect()
        };

        let is_table = chunk.len() > 1;
        for (index, wrapped_line) in wrapped_lines.into_iter().enumerate() {
            let mut rows = ranked(Tier::Extra, wrapped_line);
            for row in &mut rows {
                if is_table {
                    // A mark after a table's row would read as more columns.
                    row.as_last = Some(row.text.clone());
                }
                if is_table && index > 0 {
                    row.link = Link::InTable;
                } else if continues_command {
                    row.link = Link::Bound;
                }
            }
            rows_by_line.push(rows);
        }
    }
    rows_by_line
}

/// Returns the index of the table column that a position is in.
fn column_of(position: Position, lines: &[String]) -> usize {
    let borders = visible(&lines[position.line])
        .into_iter()
        .take(position.offset)
        .filter(|&character| character == '|')
        .count();
    borders.saturating_sub(1)
}

/// Keeps a row that ends in a colon together with the indented row that it introduces.
fn keep_with_introductions(rows: &mut [Row]) {
    for index in 1..rows.len() {
        if let [above, row] = &mut rows[index - 1..=index]
            && above.text.ends_with(':')
            && text::indentation(&row.text) > text::indentation(&above.text)
        {
            row.link = Link::Bound;
        }
    }
}

/// Keeps each table's heading for as long as any of its rows. A table among the first `input_rows` is
/// whole or absent, because the expected result only follows from all of its rows.
fn rank_tables(rows: &mut [Row], input_rows: usize) {
    let mut tables = tables(rows);
    // The test has shrunk its input, so the table that has kept the most rows says the most.
    tables.sort_by_key(|table| Reverse(table.len()));

    for (position, table) in tables.into_iter().enumerate() {
        let is_input = table.start < input_rows;
        let (table, rest) = rows[table.start..].split_at_mut(table.len());
        if is_input {
            let rank = Tier::Input.at(position.min(1));
            table.iter_mut().for_each(|row| row.rank = rank);
            bind(table);
        } else if let Some(best) = table.iter().map(|row| row.rank).min() {
            table[0].rank = best;
        }

        // The test may have left out rows too, and then says so in parentheses.
        if let Some(footnote) = rest.first_mut()
            && footnote.text.trim_start().starts_with('(')
        {
            footnote.rank = table[0].rank;
            if is_input {
                footnote.link = Link::Bound;
            }
        }
    }
}

/// Returns the rows of each table, from its heading on.
fn tables(rows: &[Row]) -> Vec<Range<usize>> {
    let mut tables = Vec::new();
    let mut start = 0;
    for run in rows.chunk_by(|_, below| below.link == Link::InTable) {
        if run.len() > 1 {
            tables.push(start..start + run.len());
        }
        start += run.len();
    }
    tables
}

/// Returns the index of the row of a wrapped line that has the character at `offset`.
pub(super) fn row_of(offset: usize, line: &[Row]) -> usize {
    let mut end = 0;
    let found = line.iter().position(|row| {
        end += visible(&row.text).len();
        offset < end
    });
    found.unwrap_or(line.len().saturating_sub(1))
}

/// Prefers the rows near the start, near the comparison, and near the end, where the cause or the
/// fix usually is. The first `input_rows` precede the comparison, so they describe the test's input.
fn rank_by_distance(rows: &mut [Row], input_rows: usize) {
    let (mut anchors, mut others): (Vec<usize>, Vec<usize>) =
        (0..rows.len()).partition(|&index| rows[index].rank.tier == Tier::Cause);
    let mut cause_rows = anchors.len();
    anchors.push(rows.len());
    others.sort_by_key(|&index| {
        // The steps just before a comparison explain it better than the first ones do.
        let from_start = if index < input_rows { 4 * index } else { index };
        let distances = anchors.iter().map(|it| it.abs_diff(index));
        distances.fold(from_start, usize::min)
    });

    let mut depth = 0;
    for index in others {
        if index >= input_rows && cause_rows < CAUSE_ROWS {
            rows[index].rank = Tier::Cause.at(cause_rows);
            cause_rows += 1;
            continue;
        }

        let tier = match depth {
            ..INPUT_ROWS => Tier::Input,
            INPUT_ROWS..DETAIL_ROWS => Tier::Detail,
            _ => Tier::Extra,
        };
        rows[index].rank = tier.at(depth);
        depth += 1;
    }
}

/// Returns the characters that wrapping preserves.
pub(super) fn visible(line: &str) -> Vec<char> {
    strip_ansi_codes(line)
        .chars()
        .filter(|it| !it.is_whitespace())
        .collect()
}

/// Returns the two labels, followed by the first difference in each result.
fn comparison(lines: &[String]) -> Option<Vec<Position>> {
    let mut labels = [label(lines, &EXPECTED)?, label(lines, &ACTUAL)?];
    labels.sort();
    let [first_label, second_label] = labels;

    let mut second_result = characters_after(second_label, lines);
    for (position, character) in characters_after(first_label, lines) {
        let other_position = match second_result.next() {
            Some((_, other)) if other == character => continue,
            Some((other_position, _)) => other_position,
            // Where one result is a prefix of the other, the difference is whatever follows it.
            None => second_label,
        };
        return Some(vec![first_label, second_label, position, other_position]);
    }
    None
}

/// Returns the visible characters from just after `start` to the end of the message.
fn characters_after(start: Position, lines: &[String]) -> impl Iterator<Item = (Position, char)> {
    lines
        .iter()
        .enumerate()
        .skip(start.line)
        .flat_map(|(line, text)| {
            let characters = visible(text).into_iter().enumerate();
            characters.map(move |(offset, character)| (Position { line, offset }, character))
        })
        .skip_while(move |(position, _)| *position <= start)
}

/// Finds the last character of a label. The same word may also appear in a sentence or a value, so
/// one that begins a line or ends in a colon is preferred.
fn label(lines: &[String], labels: &[&str]) -> Option<Position> {
    let mut found = Vec::new();
    for (line, text) in lines.iter().enumerate() {
        let mut end = 0;
        for (index, word) in strip_ansi_codes(text).split_whitespace().enumerate() {
            end += word.chars().count();
            if labels.contains(&word) {
                let offset = end - 1;
                let penalty = (index > 0, !word.ends_with(':'));
                found.push((penalty, Position { line, offset }));
            }
        }
    }
    found.into_iter().min().map(|(_, position)| position)
}
