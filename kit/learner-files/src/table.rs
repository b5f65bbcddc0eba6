//! Formats tables for notes and failure messages.

const MAX_CELL_CHARS: usize = 60;
/// A table with one column, such as a query plan, has room for more.
const MAX_SINGLE_CELL_CHARS: usize = 160;

/// Returns one line for each row, as in `| 1 | Ann |`, with the columns aligned. backlings keeps
/// such lines together when it shortens a verdict.
pub fn table(rows: &[Vec<String>]) -> Vec<String> {
    let max_chars = match rows.first().map(Vec::len) {
        Some(1) => MAX_SINGLE_CELL_CHARS,
        _ => MAX_CELL_CHARS,
    };
    let cell = |text: &String| {
        let text = text.replace(char::is_control, " ");
        match text.char_indices().nth(max_chars) {
            Some((end, _)) => format!("{}...", &text[..end]),
            None => text,
        }
    };
    let rows = Vec::from_iter(rows.iter().map(|row| Vec::from_iter(row.iter().map(cell))));
    let padded = |(column, text): (usize, &String)| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        let width = cells.map(|it| it.chars().count()).max().unwrap_or(0);
        format!("| {text:width$} ")
    };
    let line = |row: &Vec<String>| String::from_iter(row.iter().enumerate().map(padded)) + "|";
    rows.iter().map(line).collect()
}
