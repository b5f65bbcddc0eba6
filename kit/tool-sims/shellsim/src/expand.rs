//! Word expansion: braces, parameters, substitutions, field splitting, globs and quote removal.

use std::mem::replace;

use crate::interpreter::Interpreter;
use crate::lexer::{enclosed, length_until, name};
use crate::{Result, among, arithmetic, failed, parameter, path, unsupported, utilities};

const MAX_WORD: usize = 1 << 20;

/// A part of an expanded word. Its origin decides which later steps apply to it.
enum Part {
    Quoted(String),
    Literal(char),
    /// The result of an unquoted expansion, which is split into fields.
    Expanded(String),
    /// The boundary between two elements of `"$@"`.
    Boundary,
}

#[derive(Clone, Copy, PartialEq)]
enum Quoting {
    None,
    Double,
    Heredoc,
}

fn join(parts: &[Part], quote: impl Fn(&str) -> String) -> String {
    let text = |part: &Part| match part {
        Part::Quoted(text) => quote(text),
        Part::Literal(c) => c.to_string(),
        Part::Expanded(text) => text.clone(),
        Part::Boundary => " ".into(),
    };
    parts.iter().map(text).collect()
}

fn escape_glob(text: &str) -> String {
    let escape = |c| ["*?[\\/".contains(c).then_some('\\'), Some(c)];
    text.chars().flat_map(escape).flatten().collect()
}

/// Expands `{a,b}` and `{1..3}`.
fn braces(word: &str) -> Result<Vec<String>> {
    let (before, rest) = word.split_at(length_until(word, |c| c == '{')?);
    let Some(Ok((inner, after))) = rest.strip_prefix('{').map(|rest| enclosed(rest, '}')) else {
        return Ok(vec![word.into()]);
    };
    let range = inner.split_once("..");
    let choices: Vec<String> = match range.map(|(a, b)| (a.parse::<u16>(), b.parse())) {
        Some((Ok(first), Ok(last))) => (first..=last).map(|n| n.to_string()).collect(),
        _ if inner.contains(',') => inner.split(',').map(String::from).collect(),
        _ => return Ok(vec![word.into()]),
    };
    let mut words = Vec::new();
    for choice in choices {
        words.extend(braces(&format!("{before}{choice}{after}"))?);
    }
    Ok(words)
}

impl Interpreter<'_> {
    /// Expands a word without splitting it.
    pub(crate) fn string(&mut self, word: &str) -> Result<String> {
        Ok(join(&self.parts(word, Quoting::None)?, str::to_string))
    }

    pub(crate) fn heredoc(&mut self, body: &str) -> Result<String> {
        Ok(join(&self.parts(body, Quoting::Heredoc)?, str::to_string))
    }

    /// Expands a word into a glob in which the quoted parts match literally.
    pub(crate) fn pattern(&mut self, word: &str) -> Result<String> {
        Ok(join(&self.parts(word, Quoting::None)?, escape_glob))
    }

    /// Expands a word into a regular expression in which the quoted parts match literally.
    pub(crate) fn regex(&mut self, word: &str) -> Result<String> {
        Ok(join(&self.parts(word, Quoting::None)?, regex::escape))
    }

    /// Expands each word into zero or more arguments.
    pub(crate) fn fields(&mut self, words: &[String]) -> Result<Vec<String>> {
        let separators = self.shell.get("IFS").unwrap_or(" \t\n".into());
        let mut parts = Vec::new();
        for word in words {
            for word in if self.shell.posix {
                vec![word.clone()]
            } else {
                braces(word)?
            } {
                for part in self.parts(&word, Quoting::None)? {
                    match part {
                        Part::Expanded(text) => parts.extend(text.chars().map(|c| {
                            if separators.contains(c) {
                                Part::Boundary
                            } else {
                                Part::Literal(c)
                            }
                        })),
                        other => parts.push(other),
                    }
                }
                parts.push(Part::Boundary);
            }
        }
        let fields = parts.split(|part| matches!(part, Part::Boundary));
        Ok(fields
            .filter(|field| !field.is_empty())
            .flat_map(|field| self.glob(field))
            .collect())
    }

    fn glob(&self, field: &[Part]) -> Vec<String> {
        let (text, dir) = (join(field, str::to_string), &self.shell.dir);
        let mut found = Vec::new();
        if path::is_pattern(&join(field, |_| String::new())) {
            found = self.host.glob(&path::join(dir, &text));
            found.retain(|each| {
                !path::name(each).starts_with('.') || path::name(&text).starts_with('.')
            });
        }
        if found.is_empty() {
            return vec![text];
        }
        let shorten = |each: &String| {
            let relative = path::below(dir, each).filter(|_| !text.starts_with('/'));
            relative.unwrap_or(each).to_string()
        };
        found.iter().map(shorten).collect()
    }

    fn parts(&mut self, word: &str, quoting: Quoting) -> Result<Vec<Part>> {
        let (mut parts, mut rest, unquoted) = (Vec::new(), word, quoting == Quoting::None);
        if unquoted
            && (word == "~" || word.starts_with("~/"))
            && let Some(home) = self.shell.get("HOME")
        {
            parts.push(Part::Quoted(home));
            rest = &word[1..];
        }
        while let Some(c) = rest.chars().next() {
            rest = &rest[c.len_utf8()..];
            match (c, rest.chars().next()) {
                ('\\', Some('\n')) => rest = &rest[1..],
                ('\\', Some(next))
                    if unquoted
                        || "$`\\".contains(next)
                        || next == '"' && quoting == Quoting::Double =>
                {
                    parts.push(Part::Quoted(next.into()));
                    rest = &rest[next.len_utf8()..];
                }
                ('\'', _) if unquoted => {
                    let text;
                    (text, rest) = rest.split_once('\'').unwrap_or((rest, ""));
                    parts.push(Part::Quoted(text.into()));
                }
                ('$', Some('\'')) if unquoted && !self.shell.posix => {
                    let text;
                    (text, rest) = rest[1..].split_once('\'').unwrap_or((rest, ""));
                    parts.push(Part::Quoted(utilities::unescape(text)));
                }
                ('"', _) if unquoted => {
                    let text;
                    (text, rest) = enclosed(rest, '"')?;
                    if text.is_empty() {
                        parts.push(Part::Quoted(String::new()));
                    }
                    parts.extend(self.parts(text, Quoting::Double)?);
                }
                ('$' | '`', _) => {
                    let values = self.expansion(c, &mut rest, unquoted)?;
                    for (at, value) in values.into_iter().enumerate() {
                        if value.len() > MAX_WORD {
                            return unsupported("values longer than 1 MiB", "Use a shorter value.");
                        }
                        parts.extend((at > 0).then_some(Part::Boundary));
                        parts.push(if unquoted {
                            Part::Expanded(value)
                        } else {
                            Part::Quoted(value)
                        });
                    }
                }
                _ if unquoted => parts.push(Part::Literal(c)),
                _ => parts.push(Part::Quoted(c.into())),
            }
        }
        Ok(parts)
    }

    /// Performs the expansion that follows a `$` or a backtick, and advances `rest` past it.
    fn expansion(&mut self, sign: char, rest: &mut &str, unquoted: bool) -> Result<Vec<String>> {
        let (text, inner) = (*rest, |closer| enclosed(&rest[1..], closer));
        let (values, after) = match text.chars().next() {
            _ if sign == '`' => {
                let (script, after) = enclosed(text, '`')?;
                (vec![self.substitute(script)?], after)
            }
            Some('(') => {
                let (script, after) = inner(')')?;
                let value = if text.starts_with("((") && script.ends_with(')') {
                    arithmetic::evaluate(&self.string(script)?, self.shell)?.to_string()
                } else {
                    self.substitute(script)?
                };
                (vec![value], after)
            }
            Some('{') => {
                let (inside, after) = inner('}')?;
                (self.parameter(inside, unquoted)?, after)
            }
            Some(c) if c.is_ascii_digit() || "?#!$@*".contains(c) => {
                (self.parameter(&text[..1], unquoted)?, &text[1..])
            }
            _ => match name(text) {
                ("", _) => (vec!["$".into()], text),
                (name, after) => (self.parameter(name, unquoted)?, after),
            },
        };
        *rest = after;
        Ok(values)
    }

    fn substitute(&mut self, script: &str) -> Result<String> {
        let script = match script.trim_start().strip_prefix('<') {
            Some(file) => format!("cat {file}"),
            None => script.into(),
        };
        let (outer, status) = (
            replace(&mut self.substituting, true),
            self.shell.state.status,
        );
        let output = self.capture(|this| {
            this.subshell(|this| {
                // Bash doesn't pass `set -e` on to a command substitution.
                this.shell.ignores_errors |= !this.shell.posix;
                this.source(&script)
            })
        })?;
        self.substitution_status = replace(&mut self.shell.state.status, status);
        self.substituting = outer;
        Ok(output.trim_end_matches('\n').into())
    }

    /// Expands the inside of `${…}`. Only `@` and arrays produce any number of values but one.
    fn parameter(&mut self, inside: &str, unquoted: bool) -> Result<Vec<String>> {
        if let Some(measured) = inside.strip_prefix('#').filter(|it| !it.is_empty()) {
            let values = self.parameter(measured, unquoted)?;
            let is_list = measured.contains('@');
            let length = if is_list {
                values.len()
            } else {
                values.concat().chars().count()
            };
            return Ok(vec![length.to_string()]);
        }
        if let Some(pointer) = inside.strip_prefix('!').filter(|it| !it.is_empty()) {
            let (pointer, rest) = name(pointer);
            let target = self.shell.get(pointer).filter(|it| name(it).1.is_empty());
            return self.parameter(&(target.unwrap_or_default() + rest), unquoted);
        }
        let (variable, mut rest) = match name(inside) {
            ("", _) if inside.starts_with(['?', '#', '!', '$', '@', '*']) => inside.split_at(1),
            other => other,
        };
        let mut value = self.shell.get(variable);
        let (mut list, mut index) = (self.shell.state.args.clone(), variable.to_string());
        if let Some((subscript, after)) = rest.strip_prefix('[').and_then(|it| it.split_once(']')) {
            if variable == "PIPESTATUS" {
                return unsupported("`PIPESTATUS`", "Use `set -o pipefail` instead.");
            }
            list = self
                .shell
                .state
                .arrays
                .get(variable)
                .cloned()
                .unwrap_or_default();
            (index, rest) = (self.string(subscript)?, after);
            if !among(&index, "@ *") {
                let at = arithmetic::evaluate(&index, self.shell)?;
                value = usize::try_from(at)
                    .ok()
                    .and_then(|at| list.get(at))
                    .cloned();
            }
        }
        if index == "@" && rest.is_empty() {
            return Ok(list);
        }
        if among(&index, "@ *") {
            value = Some(list.join(" "));
        }
        let is_portable = |operator: &str| !among(operator, ": / // , ,, ^ ^^");
        let (operator, operand) = match parameter::operator(rest) {
            _ if variable.is_empty() => {
                return failed(format!("sh: ${{{inside}}}: bad substitution"));
            }
            None if rest.is_empty() && value.is_none() && self.shell.state.nounset => {
                return failed(format!("sh: {variable}: unbound variable"));
            }
            None if rest.is_empty() => return Ok(vec![value.unwrap_or_default()]),
            None if rest.starts_with('@') && !self.shell.posix => {
                return unsupported(format!("`${{{inside}}}`"), "Use the variable without `@`.");
            }
            Some((operator, operand)) if !self.shell.posix || is_portable(operator) => {
                (operator, operand)
            }
            _ => return failed(format!("sh: ${{{inside}}}: bad substitution")),
        };
        let value = parameter::apply(variable, value, operator, || {
            if operator.starts_with(['#', '%', '/']) {
                self.pattern(operand)
            } else if unquoted || operand.starts_with('"') {
                self.string(operand)
            } else {
                self.heredoc(operand)
            }
        })?;
        if operator.ends_with('=') {
            self.shell.set(variable, value.clone());
        }
        Ok(vec![value])
    }
}
