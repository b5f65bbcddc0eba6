//! Splits source code into the tokens and lines that a formatter leaves alone.

use backlings_base::syntax::{Syntax, Token};

/// Returns the tokens of `text`. A formatter may indent the lines of a block comment, so those count
/// as code. It may also change a string's quotes, so every kind of quote counts.
pub(super) fn tokenize(text: &str, language: Syntax) -> Vec<Token> {
    let syntax = Syntax {
        line_comment: language.line_comment,
        is_word: language.is_word,
        ..Syntax::SCRIPT
    };
    syntax.tokenize(text)
}

/// Removes the commas that a formatter adds when it puts a closing bracket on its own line.
pub(super) fn drop_trailing_commas(tokens: &mut Vec<Token>) {
    tokens.dedup_by(|next, previous| {
        let is_trailing =
            *previous == Token::Symbol(',') && matches!(next, Token::Symbol(')' | ']' | '}'));
        if is_trailing {
            previous.clone_from(next);
        }
        is_trailing
    });
}

/// A line of code, including the lines that continue it inside brackets.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Line {
    pub(super) indent: usize,
    pub(super) code: Vec<Token>,
    pub(super) comments: Vec<String>,
}

/// Groups tokens into lines, and leaves out the blank ones.
pub(super) fn logical_lines(tokens: Vec<Token>) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut line = Line::default();
    let mut bracket_depth = 0_usize;

    for token in tokens {
        match token {
            Token::Symbol('(' | '[' | '{') => bracket_depth += 1,
            Token::Symbol(')' | ']' | '}') => bracket_depth = bracket_depth.saturating_sub(1),
            _ => {}
        }

        match token {
            Token::Indent(indent) if bracket_depth == 0 => {
                lines.push(line);
                line = Line {
                    indent,
                    ..Line::default()
                };
            }
            Token::Indent(_) => {}
            Token::Comment(comment) => line.comments.push(comment),
            code => line.code.push(code),
        }
    }

    lines.push(line);
    lines.retain(|line| !line.code.is_empty() || !line.comments.is_empty());
    lines
}

/// Replaces each indentation with its nesting depth, which doesn't depend on the width of an indent.
pub(super) fn normalize_indents(lines: &mut [Line]) {
    let mut indents = Vec::new();
    for line in lines {
        let indent = std::mem::take(&mut line.indent);
        if !line.code.is_empty() {
            indents.truncate(indents.partition_point(|outer| *outer < indent));
            line.indent = indents.len();
            indents.push(indent);
        }
    }
}
