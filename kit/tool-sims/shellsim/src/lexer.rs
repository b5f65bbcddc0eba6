//! Finds the ends of words and variable names.

use crate::{Result, failed};

/// Returns the length of the text before the first character that satisfies `stop` and is outside
/// all quotes and substitutions.
pub fn length_until(text: &str, stop: impl Fn(char) -> bool) -> Result<usize> {
    scan(text, Vec::new(), stop)
}

/// Like `length_until`, but starts inside the quotes or brackets that `closers` end.
fn scan(text: &str, mut closers: Vec<char>, stop: impl Fn(char) -> bool) -> Result<usize> {
    let mut chars = text.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        match (closers.last().copied(), c) {
            (Some(closer), _) if closer == c => {
                closers.pop();
            }
            (Some('\''), _) | (Some('"'), '\'') => {}
            (None, _) if stop(c) => return Ok(at),
            (_, '\\') => {
                chars.next();
            }
            (_, '"' | '\'' | '`') => closers.push(c),
            (None | Some(')'), '(') => closers.push(')'),
            (_, '$') => match chars.next_if(|(_, next)| matches!(next, '{' | '(')) {
                Some((_, '{')) => closers.push('}'),
                Some(_) => closers.push(')'),
                None => {}
            },
            _ => {}
        }
    }
    match closers.pop() {
        Some(closer) => failed(format!(
            "syntax error: unexpected end while looking for the matching {closer}"
        )),
        None => Ok(text.len()),
    }
}

/// Splits the text that follows an opening quote or bracket into the parts before and after `closer`.
pub(crate) fn enclosed(text: &str, closer: char) -> Result<(&str, &str)> {
    let end = scan(text, vec![closer], |_| true)?;
    Ok((&text[..end - 1], &text[end..]))
}

/// Splits a leading variable name from the rest of the string.
pub fn name(text: &str) -> (&str, &str) {
    text.split_at(
        text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
            .unwrap_or(text.len()),
    )
}

/// Splits `NAME=VALUE` or `NAME+=VALUE` into the name, whether it appends, and the value.
pub(crate) fn assignment(word: &str) -> Option<(&str, bool, &str)> {
    let (name, rest) = name(word);
    let value = rest.strip_prefix('=').or(rest.strip_prefix("+="))?;
    name.starts_with(|c: char| !c.is_ascii_digit())
        .then_some((name, rest.starts_with('+'), value))
}
