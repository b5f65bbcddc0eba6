//! Reduces YAML to what Prettier and yamlfmt leave alone.

use super::tokens::Token::{Quoted, Symbol, Word};
use super::tokens::{
    Line, Syntax, drop_trailing_commas, logical_lines, normalize_indents, tokenize,
};

const SYNTAX: Syntax = Syntax {
    comment: "#",
    is_word: |it| !" \t\n[]{},".contains(it),
};

pub(super) fn normalize(text: &str) -> Vec<Line> {
    let mut lines = logical_lines(tokenize(text, SYNTAX));
    if let Some(first) = lines.iter().position(|line| !line.code.is_empty())
        && lines[first].code == [Word("---".into())]
        && lines[first].comments.is_empty()
    {
        lines.remove(first);
    }

    // A long value in brackets or quotes moves to the line below its key.
    lines.dedup_by(|value, key| {
        let has_moved = value.indent > key.indent
            && matches!(value.code[..], [Symbol('[' | '{'), ..] | [Quoted(..)]);
        if has_moved {
            key.code.append(&mut value.code);
            key.comments.append(&mut value.comments);
        }
        has_moved
    });

    for line in &mut lines {
        // A list belongs to the key above it even if it isn't indented.
        line.indent += usize::from(line.code.first() == Some(&Word("-".into())));
        drop_trailing_commas(&mut line.code);
        for token in &mut line.code {
            // The quotes matter to an escape sequence, and to a variable in a shell command.
            if let Quoted(quote @ "'", contents) = token
                && !contents.contains(['\\', '$'])
            {
                *quote = "\"";
            }
        }
    }

    normalize_indents(&mut lines);
    lines
}
