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
    let rows: Vec<Vec<String>> = rows
        .iter()
        .map(|row| row.iter().map(|text| cell(text, max_chars)).collect())
        .collect();

    let mut lines = Vec::new();
    for row in &rows {
        let mut line = String::new();
        for (column, text) in row.iter().enumerate() {
            let width = column_width(&rows, column);
            line += &format!("| {text:width$} ");
        }
        lines.push(line + "|");
    }
    lines
}

/// Puts a value on one line, and truncates it.
fn cell(text: &str, max_chars: usize) -> String {
    let text = text.replace(char::is_control, " ");
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text,
    }
}

fn column_width(rows: &[Vec<String>], column: usize) -> usize {
    let cells = rows.iter().filter_map(|row| row.get(column));
    cells.map(|text| text.chars().count()).max().unwrap_or(0)
}
