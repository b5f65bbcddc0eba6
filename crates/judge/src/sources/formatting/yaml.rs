//! Reduces YAML to what Prettier and yamlfmt leave alone.

use backlings_base::syntax::Syntax;
use backlings_base::syntax::Token::{Quoted, Symbol, Word};

use super::tokens::{Line, drop_trailing_commas, logical_lines, normalize_indents, tokenize};

pub(super) fn normalize(text: &str) -> Vec<Line> {
    let mut lines = logical_lines(tokenize(text, Syntax::YAML));
    remove_document_marker(&mut lines);
    let mut lines = join_wrapped_values(lines);

    for line in &mut lines {
        // A list belongs to the key above it even if it isn't indented.
        if line.code.first() == Some(&Word("-".into())) {
            line.indent += 1;
        }
        drop_trailing_commas(&mut line.code);
        prefer_double_quotes(line);
    }

    normalize_indents(&mut lines);
    lines
}

/// Removes the optional `---` before the first document.
fn remove_document_marker(lines: &mut Vec<Line>) {
    if let Some(first) = lines.iter().position(|line| !line.code.is_empty())
        && lines[first].code == [Word("---".into())]
        && lines[first].comments.is_empty()
    {
        lines.remove(first);
    }
}

/// A formatter moves a long value in brackets or quotes to the line below its key. This moves it back.
fn join_wrapped_values(lines: Vec<Line>) -> Vec<Line> {
    let mut joined_lines: Vec<Line> = Vec::new();
    for line in lines {
        let is_value = matches!(line.code[..], [Symbol('[' | '{'), ..] | [Quoted(..)]);
        match joined_lines.last_mut() {
            Some(key) if is_value && line.indent > key.indent => {
                key.code.extend(line.code);
                key.comments.extend(line.comments);
            }
            _ => joined_lines.push(line),
        }
    }
    joined_lines
}

fn prefer_double_quotes(line: &mut Line) {
    for token in &mut line.code {
        // The quotes matter to an escape sequence, and to a variable in a shell command.
        if let Quoted(quote @ "'", contents) = token
            && !contents.contains(['\\', '$'])
        {
            *quote = "\"";
        }
    }
}
