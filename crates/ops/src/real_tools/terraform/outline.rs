//! Lists the blocks and attributes of an HCL file without parsing its expressions. The file must
//! already have passed Terraform's own syntax check.

use std::ops::Range;

/// A block or an attribute.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Item<'a> {
    /// The index of the enclosing block.
    pub(super) parent: Option<usize>,
    /// The block's type or the attribute's name.
    pub(super) name: &'a str,
    pub(super) kind: Kind<'a>,
    /// The bytes of a whole block, or of an attribute's name.
    pub(super) span: Range<usize>,
}

/// Strings are returned as written, so their escapes and interpolations are not resolved.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Kind<'a> {
    /// A block and its labels.
    Block(Vec<&'a str>),
    /// An attribute and its value, if that is a single quoted string.
    Attribute(Option<&'a str>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Token<'a> {
    Word(&'a str),
    Quoted(&'a str),
    Open,
    Close,
    Equals,
    Newline,
    Other,
}

/// Returns the items in source order, or `None` if the structure is unclear.
pub(super) fn outline(text: &str) -> Option<Vec<Item<'_>>> {
    let mut tokens = tokens(text)?.into_iter().peekable();
    let mut items: Vec<Item<'_>> = Vec::new();
    let mut parent: Option<usize> = None;
    while let Some((token, span)) = tokens.next() {
        let name = match token {
            Token::Newline => continue,
            Token::Word(name) => name,
            Token::Close => {
                let block = &mut items[parent?];
                block.span.end = span.end;
                parent = block.parent;
                continue;
            }
            _ => return None,
        };
        let kind = if tokens.next_if(|it| it.0 == Token::Equals).is_some() {
            let (mut value, mut depth) = (Vec::new(), 0);
            while let Some((token, _)) =
                tokens.next_if(|it| depth > 0 || !matches!(it.0, Token::Newline | Token::Close))
            {
                depth += i32::from(token == Token::Open) - i32::from(token == Token::Close);
                value.push(token);
            }
            Kind::Attribute(match value[..] {
                [Token::Quoted(text)] => Some(text),
                _ => None,
            })
        } else {
            let mut labels = Vec::new();
            loop {
                match tokens.next()?.0 {
                    Token::Word(label) | Token::Quoted(label) => labels.push(label),
                    Token::Open => break Kind::Block(labels),
                    _ => return None,
                }
            }
        };
        let opened = matches!(kind, Kind::Block(_)).then_some(items.len());
        items.push(Item {
            parent,
            name,
            kind,
            span,
        });
        parent = opened.or(parent);
    }
    parent.is_none().then_some(items)
}

/// What the scanner is inside of, other than the file's own structure.
#[derive(Clone, Copy)]
enum Mode<'a> {
    /// A quoted string that starts at this offset.
    Quoted(usize),
    /// A heredoc with this delimiter.
    Heredoc(&'a str),
    /// An interpolation, or a bracket inside one.
    Interpolation,
}

/// Splits `text` into tokens. A string or a heredoc is one token, including its interpolations.
fn tokens(text: &str) -> Option<Vec<(Token<'_>, Range<usize>)>> {
    // Whether these are escapes depends on how the run of signs is split.
    if text.contains("$$${") || text.contains("%%%{") {
        return None;
    }
    let is_word = |it: char| it.is_ascii_alphanumeric() || "_-".contains(it) || !it.is_ascii();
    let (mut tokens, mut modes) = (Vec::new(), Vec::new());
    let mut at = text.len() - text.trim_start_matches('\u{feff}').len();
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        let line = || rest.find('\n').map_or(rest, |end| &rest[..end]);
        let starts = |options: [&str; 2]| options.iter().any(|it| rest.starts_with(it));
        let (mut token, mut length) = (None, first.len_utf8());
        match modes.last().copied() {
            Some(Mode::Heredoc(end)) if text[..at].ends_with('\n') && line().trim() == end => {
                modes.pop();
                (token, length) = (Some(Token::Other), line().len());
            }
            Some(Mode::Quoted(start)) if first == '"' => {
                modes.pop();
                token = Some(Token::Quoted(&text[start..at]));
            }
            Some(Mode::Quoted(_)) if starts(["\\\\", "\\\""]) => length = 2,
            Some(Mode::Quoted(_) | Mode::Heredoc(_)) => {
                if starts(["$${", "%%{"]) {
                    length = 3;
                } else if starts(["${", "%{"]) {
                    modes.push(Mode::Interpolation);
                    length = 2;
                }
            }
            _ if starts(["#", "//"]) => length = line().len(),
            _ if rest.starts_with("/*") => length = rest[2..].find("*/")? + 4,
            _ if rest.starts_with("<<") => {
                modes.push(Mode::Heredoc(line()[2..].trim_start_matches('-').trim()));
                length = line().len();
            }
            _ if first == '"' => modes.push(Mode::Quoted(at + 1)),
            Some(Mode::Interpolation) => match first {
                '{' => modes.push(Mode::Interpolation),
                '}' => modes.truncate(modes.len() - 1),
                _ => {}
            },
            None if is_word(first) => {
                length = rest.find(|it| !is_word(it)).unwrap_or(rest.len());
                token = Some(Token::Word(&rest[..length]));
            }
            None => {
                token = match first {
                    ' ' | '\t' | '\r' => None,
                    '\n' => Some(Token::Newline),
                    '{' | '(' | '[' => Some(Token::Open),
                    '}' | ')' | ']' => Some(Token::Close),
                    '=' => Some(Token::Equals),
                    _ => Some(Token::Other),
                };
            }
        }
        if modes.is_empty() {
            tokens.extend(token.map(|token| (token, at..at + length)));
        }
        at += length;
    }
    modes.is_empty().then_some(tokens)
}
