//! Checks the syntax of a Go template in an alert's label or annotation, as Prometheus does when it
//! loads a rule file.

use crate::error::{Result, invalid};

/// Go's built-in functions and constants, followed by the functions that Prometheus 3 adds.
const NAMES: &str = "and call eq false ge gt html index js le len lt ne nil not or print printf \
    println slice true urlquery \
    args externalURL first graphLink humanize humanize1024 humanizeDuration humanizePercentage \
    humanizeTimestamp label match now parseDuration pathPrefix query reReplaceAll safeHtml \
    sortByLabel stripDomain stripPort strvalue tableLink title toDuration toLower toTime toUpper \
    urlQueryEscape value";
const PREDEFINED: [&str; 5] = ["$", "$labels", "$externalLabels", "$externalURL", "$value"];

pub(super) fn check(mut text: &str) -> Result<()> {
    let mut variables = PREDEFINED.to_vec();
    // For each open block, the number of variables that were in scope before it.
    let mut blocks = Vec::new();
    while let Some((_, rest)) = text.split_once("{{") {
        let tokens;
        (tokens, text) = action(rest)?;
        match tokens[..] {
            [comment] if comment.starts_with("/*") => {}
            ["end"] => match blocks.pop() {
                Some(outer) => variables.truncate(outer),
                None => return invalid("unexpected {{end}}"),
            },
            [word @ ("else" | "break" | "continue"), ..] if blocks.is_empty() => {
                return invalid(format!("unexpected {{{{{word}}}}}"));
            }
            ["else" | "break" | "continue"] => {}
            ["if" | "range" | "with" | "define" | "block", ref rest @ ..] => {
                blocks.push(variables.len());
                pipeline(rest, &mut variables)?;
            }
            ["else", "if" | "with", ref rest @ ..] | ["template", ref rest @ ..] | ref rest => {
                pipeline(rest, &mut variables)?;
            }
        }
    }
    if !blocks.is_empty() {
        return invalid("unexpected EOF: a block has no {{ end }}");
    }
    Ok(())
}

/// Splits the action that follows a `{{` into tokens, and returns them with the text after it.
fn action(text: &str) -> Result<(Vec<&str>, &str)> {
    let after_marker = text.strip_prefix('-');
    let mut text = after_marker
        .filter(|rest| rest.starts_with(char::is_whitespace))
        .unwrap_or(text);
    let mut tokens = Vec::new();
    loop {
        text = text.trim_start();
        if let Some(rest) = text.strip_prefix("}}").or(text.strip_prefix("-}}")) {
            return Ok((tokens, rest));
        }
        let token;
        (token, text) = text.split_at(token_length(text)?);
        tokens.push(token);
    }
}

fn token_length(text: &str) -> Result<usize> {
    let word = |signs: &str| {
        let end = text[1..].find(|c: char| !c.is_alphanumeric() && !signs.contains(c));
        end.map_or(text.len(), |end| end + 1)
    };
    let length = match text.chars().next() {
        None => return invalid("unclosed action: a `{{` has no matching `}}`"),
        Some('/') if text.starts_with("/*") => match text.find("*/") {
            Some(end) => return Ok(end + 2),
            None => return invalid("unclosed comment"),
        },
        Some(quote @ ('"' | '\'' | '`')) => return quoted_length(text, quote),
        Some(':') if text.starts_with(":=") => return Ok(2),
        Some('|' | '(' | ')' | ',' | '=') => return Ok(1),
        Some('+' | '-' | '0'..='9') => word("_.+-"),
        Some(c) if c.is_ascii_alphabetic() || "$._".contains(c) => word("_."),
        Some(c) => return invalid(format!("unexpected \"{c}\" in operand")),
    };
    let (token, rest) = text.split_at(length);
    if matches!(token, "+" | "-") {
        return invalid(format!("illegal number syntax: \"{token}\""));
    }
    match rest.chars().next() {
        Some(c) if !c.is_whitespace() && !"|(),:=}".contains(c) => {
            invalid(format!("bad character '{c}' after `{token}`"))
        }
        _ => Ok(length),
    }
}

fn quoted_length(text: &str, quote: char) -> Result<usize> {
    let mut chars = text.char_indices().skip(1);
    while let Some((at, c)) = chars.next() {
        if c == '\\' && quote != '`' {
            chars.next();
        } else if c == quote {
            let inside = &text[1..at];
            if quote == '\'' && inside.chars().count() != 1 && !inside.starts_with('\\') {
                return invalid("malformed character constant: strings need double quotes");
            }
            return Ok(at + 1);
        }
    }
    invalid("unterminated quoted string")
}

/// Checks a pipeline's names and parentheses, and adds the variables that it declares.
fn pipeline<'a>(mut tokens: &[&'a str], variables: &mut Vec<&'a str>) -> Result<()> {
    if let [first, ":=", rest @ ..] | [first, ",", _, ":=", rest @ ..] = tokens {
        variables.push(first);
        if tokens[1] == "," {
            variables.push(tokens[2]);
        }
        tokens = rest;
    }
    if tokens.is_empty() {
        return invalid("missing value for command");
    }
    let mut depth = 0;
    for token in tokens {
        let name = token.split('.').next().unwrap_or_default();
        depth += i32::from(*token == "(") - i32::from(*token == ")");
        if depth < 0 {
            return invalid("unexpected right paren");
        }
        if name.starts_with('$') && !variables.contains(&name) {
            return invalid(format!("undefined variable \"{name}\""));
        }
        if name.starts_with(char::is_alphabetic) && !NAMES.split(' ').any(|known| known == name) {
            return invalid(format!("function \"{name}\" not defined"));
        }
    }
    if depth > 0 {
        return invalid("unclosed left paren");
    }
    Ok(())
}
