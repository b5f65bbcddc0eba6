//! A text cursor shared by the PromQL and exposition format parsers.

use crate::error::{Result, invalid, unsupported};

pub(crate) const PLAIN_NAMES: &str = "Use only letters, digits and underscores in names.";

#[derive(Clone)]
pub(crate) struct Cursor<'a> {
    rest: &'a str,
    /// Whether the input is PromQL, which has comments, three kinds of quotes and more escapes than
    /// the exposition format.
    query: bool,
}

impl<'a> Cursor<'a> {
    pub(crate) fn of_line(rest: &'a str) -> Self {
        Self { rest, query: false }
    }

    pub(crate) fn of_query(rest: &'a str) -> Self {
        Self { rest, query: true }
    }

    /// Skips whitespace and comments and returns the remaining input.
    pub(crate) fn rest(&mut self) -> &'a str {
        loop {
            self.rest = match self.rest.as_bytes().first() {
                Some(b' ' | b'\t') => &self.rest[1..],
                Some(b'\r' | b'\n') if self.query => &self.rest[1..],
                Some(b'#') if self.query => self.rest.trim_start_matches(|c| c != '\n'),
                _ => return self.rest,
            };
        }
    }

    pub(crate) fn eat(&mut self, sign: &str) -> bool {
        let after = self.rest().strip_prefix(sign);
        self.rest = after.unwrap_or(self.rest);
        after.is_some()
    }

    pub(crate) fn keyword(&mut self, word: &str) -> bool {
        let found = self.clone().word().eq_ignore_ascii_case(word);
        if found {
            self.word();
        }
        found
    }

    pub(crate) fn expect(&mut self, sign: &str) -> Result<()> {
        if self.eat(sign) {
            return Ok(());
        }
        self.expected(&format!("`{sign}`"))
    }

    pub(crate) fn expected<T>(&mut self, what: &str) -> Result<T> {
        match self.rest().lines().next() {
            Some(line) => invalid(format!("expected {what}, got `{line:.30}`")),
            None => invalid(format!("expected {what}, got end of input")),
        }
    }

    pub(crate) fn take(&mut self, mut fits: impl FnMut(char) -> bool) -> &'a str {
        let rest = self.rest();
        let end = rest.find(|c| !fits(c)).unwrap_or(rest.len());
        self.rest = &rest[end..];
        &rest[..end]
    }

    /// Reads a metric or function name. Returns an empty string if there is none.
    pub(crate) fn word(&mut self) -> &'a str {
        if self.rest().starts_with(|c: char| c.is_ascii_digit()) {
            return "";
        }
        self.take(|c| c.is_ascii_alphanumeric() || c == '_' || c == ':')
    }

    pub(crate) fn label_name(&mut self) -> Result<String> {
        if self.at_quote() && self.query {
            return self.string();
        }
        if self.at_quote() {
            return unsupported("quoted names", PLAIN_NAMES);
        }
        let word = self.clone().word();
        if word.is_empty() || word.contains(':') {
            return self.expected("a label name");
        }
        Ok(self.word().into())
    }

    pub(crate) fn at_quote(&mut self) -> bool {
        self.rest().starts_with('"') || self.query && self.rest.starts_with(['\'', '`'])
    }

    pub(crate) fn string(&mut self) -> Result<String> {
        if !self.at_quote() {
            return self.expected("a quoted value");
        }
        let mut chars = self.rest.chars();
        let quote = chars.next();
        let mut text = String::new();
        while let Some(c) = chars.next() {
            if Some(c) == quote {
                self.rest = chars.as_str();
                return Ok(text);
            }
            if c != '\\' || quote == Some('`') {
                text.push(c);
                continue;
            }
            match chars.next() {
                Some('n') => text.push('\n'),
                Some(c) if c == '\\' || Some(c) == quote => text.push(c),
                Some(c) if self.query && "abfrtvxuU01234567".contains(c) => {
                    return unsupported(
                        format!("the escape sequence \\{c}"),
                        "Write the character itself.",
                    );
                }
                Some(c) => return invalid(format!("invalid escape sequence \\{c}")),
                None => break,
            }
        }
        invalid("unterminated quoted string")
    }

    /// Parses comma-separated items up to the closing delimiter. A trailing comma is allowed.
    pub(crate) fn list<T>(
        &mut self,
        close: &str,
        item: fn(&mut Self) -> Result<T>,
    ) -> Result<Vec<T>> {
        let mut items = Vec::new();
        while !self.eat(close) {
            items.push(item(self)?);
            if !self.eat(",") {
                self.expect(close)?;
                break;
            }
        }
        Ok(items)
    }
}
