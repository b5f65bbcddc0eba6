//! Quote removal and variable expansion. Dockerfiles and Compose files share a subset of the
//! shell's variable syntax.

use shellsim::lexer::{length_until, name};
use shellsim::parameter;

use crate::error::{Result, refused};

pub(crate) use shellsim::Vars;

const OPERATORS: &str = ":- - :+ + :? ? # ## % %% / //";

/// Splits a string into words, keeping their quotes.
pub(crate) fn split(mut text: &str) -> Result<Vec<&str>> {
    let mut words = Vec::new();
    while !text.trim().is_empty() {
        text = text.trim_start();
        let (word, rest) = text.split_at(length_until(text, char::is_whitespace)?);
        words.push(word);
        text = rest;
    }
    Ok(words)
}

/// Removes quotes and expands variables.
pub(crate) fn expand(word: &str, vars: &Vars) -> Result<String> {
    let (mut out, mut quote, mut chars) = (String::new(), None, word.chars());
    while let Some(c) = chars.next() {
        match (quote, c) {
            (Some(open), _) if open == c => quote = None,
            (Some('\''), _) => out.push(c),
            (None, '"' | '\'') => quote = Some(c),
            (_, '\\') if quote.is_none() || chars.as_str().starts_with(['"', '$', '\\']) => {
                out.extend(chars.next())
            }
            (_, '$') => {
                let (value, rest) = variable(chars.as_str(), vars)?;
                out += &value;
                chars = rest.chars();
            }
            _ => out.push(c),
        }
    }
    Ok(out)
}

/// Expands variables without removing quotes. `dollar` is the escape sequence for a literal `$`.
pub(crate) fn interpolate(text: &str, dollar: &str, vars: &Vars) -> Result<String> {
    let (mut out, mut text) = (String::new(), text);
    while let Some(c) = text.chars().next() {
        let (value, rest) = match text.strip_prefix(dollar) {
            Some(rest) => ("$".into(), rest),
            None if c == '$' => variable(&text[1..], vars)?,
            None => (c.into(), &text[c.len_utf8()..]),
        };
        out += &value;
        text = rest;
    }
    Ok(out)
}

/// Expands the variable that follows a `$`. Returns its value and the rest of the string.
fn variable<'t>(text: &'t str, vars: &Vars) -> Result<(String, &'t str)> {
    if !text.starts_with('{') {
        return Ok(match name(text) {
            ("", rest) => ("$".into(), rest),
            (name, rest) => (vars.get(name).cloned().unwrap_or_default(), rest),
        });
    }
    let mut depth = 0;
    let end = text.find(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        depth == 0
    });
    let Some(end) = end else {
        return refused(format!("invalid interpolation format: ${text} has no }}"));
    };
    let (name, how) = name(&text[1..end]);
    let value = vars.get(name).cloned();
    let value = match parameter::operator(how) {
        None if how.is_empty() => value.unwrap_or_default(),
        Some((operator, operand)) if shellsim::among(operator, OPERATORS) => {
            parameter::apply(name, value, operator, || {
                Ok(interpolate(operand, "$$", vars)?)
            })?
        }
        _ => return refused(format!("invalid interpolation format: ${}", &text[..=end])),
    };
    Ok((value, &text[end + 1..]))
}
