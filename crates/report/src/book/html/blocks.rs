//! Renders code blocks, figures and tables with the classes that make them fit a phone's screen.

use std::fmt::Write as _;

use backlings_course::Figure;
use backlings_ui::html::escape;
use pulldown_cmark::{Alignment, CodeBlockKind};

/// The number of characters that fit in a table row on a phone.
const PHONE_COLUMNS: usize = 44;

/// A table cell, as markup and as plain text.
pub(super) struct Cell {
    pub(super) html: String,
    pub(super) text: String,
}

/// Renders a code block. Code may wrap, but a block with the class `diagram` must not.
pub(super) fn code(kind: &CodeBlockKind<'_>, text: &str) -> String {
    if let Some(found) = Figure::of(kind) {
        return figure(&found, text);
    }
    let language = match kind {
        CodeBlockKind::Fenced(info) => info.split([' ', '\t', ',']).next().unwrap_or_default(),
        CodeBlockKind::Indented => "",
    };
    match language {
        "" | "text" if text.lines().any(is_drawn) => diagram(text) + "\n",
        "" | "text" => format!("<pre><code>{}</code></pre>\n", escape(text)),
        _ => highlighted(language, text),
    }
}

/// Renders code that the website highlights.
pub(crate) fn highlighted(language: &str, text: &str) -> String {
    let language = escape(language);
    let text = escape(text);
    format!("<pre><code class=\"language-{language}\">{text}</code></pre>\n")
}

fn diagram(text: &str) -> String {
    format!("<pre class=\"diagram\"><code>{}</code></pre>", escape(text))
}

/// Renders a figure as text. On the website, `kit/book` finds this markup and draws the figure.
fn figure(figure: &Figure<'_>, text: &str) -> String {
    let plot = figure
        .plot
        .map(|name| format!(" data-plot=\"{}\"", escape(name)));
    format!(
        "<figure{}>{}<figcaption>{}</figcaption></figure>\n",
        plot.unwrap_or_default(),
        diagram(text),
        escape(figure.caption)
    )
}

/// Returns whether a line has aligned columns, arrows or lines. An aligned comment doesn't count.
fn is_drawn(line: &str) -> bool {
    let line = line.split(" # ").next().unwrap_or_default().trim();
    let is_box_drawing = |each: char| ('\u{2500}'..='\u{25ff}').contains(&each);
    ["  ", "---", "-->", "<--"]
        .iter()
        .any(|mark| line.contains(mark))
        || line.starts_with(['|', '^', '+', '\\'])
        || line.contains(is_box_drawing)
}

/// Renders a table whose first row is the header. A table that can't fit on a phone gets the class
/// `wide`, and its cells get labels, so that the style sheet can show each row as a list.
pub(super) fn table(alignments: &[Alignment], rows: &[Vec<Cell>]) -> String {
    let Some((header, body)) = rows.split_first() else {
        return String::new();
    };

    let min_width = |column: usize| {
        let longest_word = rows
            .iter()
            .filter_map(|row| row.get(column))
            .flat_map(|cell| cell.text.split_whitespace())
            .map(|word| word.chars().count())
            .max();
        longest_word.unwrap_or(0) + 2
    };
    let is_wide = (0..header.len()).map(min_width).sum::<usize>() > PHONE_COLUMNS;

    let align = |column: usize| match alignments.get(column) {
        Some(Alignment::Center) => " class=\"align-center\"",
        Some(Alignment::Right) => " class=\"align-right\"",
        _ => "",
    };

    let mut html = String::from(if is_wide {
        "<table class=\"wide\">"
    } else {
        "<table>"
    });
    html.push_str("<thead><tr>");
    // Writing to a string cannot fail.
    for (column, cell) in header.iter().enumerate() {
        let _ = write!(html, "<th{}>{}</th>", align(column), cell.html);
    }
    html.push_str("</tr></thead><tbody>\n");

    for row in body {
        html.push_str("<tr>");
        for (column, (cell, title)) in row.iter().zip(header).enumerate() {
            let label = if is_wide && !title.text.is_empty() {
                format!(" data-label=\"{}\"", escape(&title.text))
            } else {
                String::new()
            };
            let _ = write!(html, "<td{}{label}>{}</td>", align(column), cell.html);
        }
        html.push_str("</tr>\n");
    }
    html + "</tbody></table>\n"
}
