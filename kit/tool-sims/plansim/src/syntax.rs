//! Parses HCL. Newlines are allowed inside brackets and `for` expressions, but `hcl_edit` rejects
//! some of them, so they are removed first.

use crate::error::{Kind, Result};
use hcl_edit::parser::parse_body;
use hcl_edit::structure::Body;
use learner_files::{Place, line_at};
use sim_common::note;
use std::collections::BTreeSet;

/// The file that a body was parsed from.
pub(crate) struct Source {
    /// Its first line, if it is the learner's.
    file: Option<Place>,
    /// The text that the body's offsets refer to.
    parsed: String,
}

impl Source {
    pub(crate) fn place_at(&self, offset: usize) -> Option<Place> {
        Some(self.file.as_ref()?.on_line(line_at(&self.parsed, offset)))
    }
}

pub(crate) fn parse(path: &str, original: &str) -> Result<(Body, Source)> {
    let text = original.replace("\r\n", "\n") + "\n";
    let joined = join_lines(&text);
    let (body, parsed) = match parse_body(&text) {
        Ok(body) => (body, text),
        Err(first) => {
            let body = parse_body(&joined).map_err(|second| {
                let error = std::cmp::max_by_key(second, first, |error| error.location().line());
                let line = error.location().line();
                Kind::Invalid
                    .error(format!("{}\n{}", error.message(), error.line()))
                    .on(Place::in_text(original, line))
                    .at(format!("{path}, line {line}"))
            })?;
            (body, joined.clone())
        }
    };
    note_duplicate_keys(path, &joined);

    let file = Place::in_text(original, 1);
    Ok((body, Source { file, parsed }))
}

/// An object keeps only the last value of a key, and the parser doesn't say that there were others.
fn note_duplicate_keys(path: &str, mut rest: &str) {
    let (mut open, mut key) = (Vec::<(Inside, BTreeSet<String>)>::new(), String::new());
    while !rest.is_empty() {
        let inside = open.last().map_or(Inside::Brackets, |(inside, _)| *inside);
        let (token, after) = rest.split_at(token_length(rest, inside));
        rest = after;
        let mut enter = |inside| open.push((inside, BTreeSet::new()));
        match (inside, token) {
            (Inside::Quotes, "${" | "%{") => enter(Inside::Brackets),
            (Inside::Quotes, "\"") => drop(open.pop()),
            (Inside::Quotes, _) => key += token,
            (_, ")" | "]" | "}") => {
                open.pop();
                // What follows belongs to a value, or to a key that is computed.
                key.push('=');
            }
            (_, "\"") => enter(Inside::Quotes),
            (_, "(" | "[") => enter(Inside::Brackets),
            (_, "{") => {
                enter(Inside::Braces);
                key.clear();
            }
            (Inside::Braces, "\n" | ",") => key.clear(),
            (Inside::Braces, "=" | ":") if !key.contains('=') && !key.is_empty() => {
                if open
                    .last_mut()
                    .is_some_and(|(_, keys)| !keys.insert(key.clone()))
                {
                    note::ignored(format!(
                        "all but the last value of the duplicate key `{key}` in {path}"
                    ));
                }
                key.push('=');
            }
            _ => key += token.trim(),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Inside {
    Braces,
    Brackets,
    Quotes,
}

/// Strips comments and moves each insignificant newline to the next significant one, so that later
/// line numbers are unchanged.
fn join_lines(mut rest: &str) -> String {
    let (mut out, mut open, mut owed) = (String::new(), Vec::new(), 0);
    while !rest.is_empty() {
        let inside = open.last().copied().unwrap_or(Inside::Braces);
        let (mut token, after) = rest.split_at(token_length(rest, inside));
        rest = after;
        match (inside, token) {
            (Inside::Quotes, "${" | "%{") => open.push(Inside::Brackets),
            (Inside::Quotes, "\"") | (Inside::Braces | Inside::Brackets, ")" | "]" | "}") => {
                open.pop();
            }
            (Inside::Quotes, _) => {}
            (_, "\"") => open.push(Inside::Quotes),
            (_, "(" | "[") => open.push(Inside::Brackets),
            (_, "{") => open.push(Inside::Braces),
            (_, "for") if out.trim_end().ends_with('{') => {
                open.pop();
                open.push(Inside::Brackets);
            }
            (Inside::Braces, "\n") => out += &"\n".repeat(std::mem::take(&mut owed)),
            _ if ["\n", "#", "//", "/*"]
                .iter()
                .any(|start| token.starts_with(start)) =>
            {
                owed += token.matches('\n').count();
                token = " ";
            }
            _ => {}
        }
        out += token;
    }
    out
}

fn token_length(text: &str, inside: Inside) -> usize {
    let one = text.chars().next().map_or(0, char::len_utf8);
    if inside == Inside::Quotes {
        return ["\\\\", "\\\"", "$${", "%%{", "${", "%{"]
            .iter()
            .find(|start| text.starts_with(**start))
            .map_or(one, |start| start.len());
    }
    let line = || text.lines().next().unwrap_or_default();
    match text.as_bytes() {
        [b'#', ..] | [b'/', b'/', ..] => line().len().max(one),
        [b'/', b'*', ..] => text.find("*/").map_or(one, |end| end + 2),
        [b'<', b'<', ..] => {
            let (delimiter, mut length) = (line().trim_start_matches(['<', '-']), 0);
            for line in text.split_inclusive('\n') {
                length += line.len();
                if line.trim() == delimiter {
                    break;
                }
            }
            length
        }
        _ => text
            .find(|c: char| !c.is_alphanumeric() && c != '_' && c != '-')
            .unwrap_or(text.len())
            .max(one),
    }
}
