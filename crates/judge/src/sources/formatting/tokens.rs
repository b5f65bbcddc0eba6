//! Splits source code into the tokens that a formatter leaves alone.

/// What a language's words and comments look like.
#[derive(Clone, Copy)]
pub(super) struct Syntax {
    /// The marker that starts a comment, which continues to the end of the line.
    pub(super) comment: &'static str,
    pub(super) is_word: fn(char) -> bool,
}

impl Syntax {
    /// Returns the syntax of a language whose words are identifiers and numbers.
    pub(super) fn with_comments(comment: &'static str) -> Self {
        let is_word = |it: char| it.is_alphanumeric() || it == '_';
        Self { comment, is_word }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Token {
    Word(String),
    Symbol(char),
    /// A string literal's delimiter and contents.
    Quoted(&'static str, String),
    Comment(String),
    /// The start of a line, with the width of its indentation.
    Indent(usize),
}

const QUOTES: [&str; 5] = ["\"\"\"", "'''", "\"", "'", "`"];
const BLANKS: [char; 2] = [' ', '\t'];

pub(super) fn tokenize(text: &str, syntax: Syntax) -> Vec<Token> {
    // This gives the first line an `Indent` token too.
    let text = format!("\n{text}");
    let mut tokens = Vec::new();
    let mut remaining = text.as_str();

    while let Some((token, after)) = next_token(remaining, syntax) {
        tokens.push(token);
        remaining = after.trim_start_matches(BLANKS);
    }
    tokens
}

/// Returns the token that `text` starts with, and the text after it.
fn next_token(text: &str, syntax: Syntax) -> Option<(Token, &str)> {
    let first = text.chars().next()?;

    if let Some(line) = text.strip_prefix('\n') {
        let after = line.trim_start_matches(BLANKS);
        return Some((Token::Indent(line.len() - after.len()), after));
    }
    if let Some(line) = text.strip_prefix(syntax.comment) {
        let (comment, after) = line.split_at(line.find('\n').unwrap_or(line.len()));
        return Some((Token::Comment(comment.trim().into()), after));
    }
    if let Some(quote) = QUOTES.into_iter().find(|it| text.starts_with(it))
        && let Some((contents, after)) = split_at_quote(&text[quote.len()..], quote)
    {
        return Some((Token::Quoted(quote, contents.into()), after));
    }
    if (syntax.is_word)(first) {
        let end = text.find(|it| !(syntax.is_word)(it));
        let (word, after) = text.split_at(end.unwrap_or(text.len()));
        return Some((Token::Word(word.into()), after));
    }
    Some((Token::Symbol(first), &text[first.len_utf8()..]))
}

/// Splits `text` around the first `quote` that isn't escaped.
fn split_at_quote<'t>(text: &'t str, quote: &str) -> Option<(&'t str, &'t str)> {
    let mut chars = text.char_indices();
    while let Some((at, next)) = chars.next() {
        if let Some(after) = text[at..].strip_prefix(quote) {
            return Some((&text[..at], after));
        }
        if next == '\\' {
            chars.next();
        }
    }
    None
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
