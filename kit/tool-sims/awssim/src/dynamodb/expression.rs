//! The syntax that all expressions share: tokens, placeholders and paths. Expressions are evaluated
//! as they are parsed.

use super::attribute;
use super::path::{Path, Segment};
use super::reserved_words::is_reserved;
use crate::Result;
use crate::input::{entries, invalid, text};
use serde_json::Value;

const NAMES: &str = "ExpressionAttributeNames";
const VALUES: &str = "ExpressionAttributeValues";

/// Evaluates the expressions of one request.
pub(super) struct Expressions<'a> {
    input: &'a Value,
    rest: &'a str,
    used: Vec<&'a str>,
}

impl<'a> Expressions<'a> {
    pub(super) fn new(input: &'a Value) -> Result<Self> {
        for map in [NAMES, VALUES] {
            if !input[map].is_null() && entries(&input[map]).next().is_none() {
                return Err(invalid(format!("{map} must not be empty")));
            }
        }
        entries(&input[VALUES]).try_for_each(|(_, value)| attribute::validate(value))?;
        Ok(Self {
            input,
            rest: "",
            used: Vec::new(),
        })
    }

    /// Starts parsing the expression in `parameter`. Returns `false` if there is none.
    pub(super) fn start(&mut self, parameter: &str) -> Result<bool> {
        if self.input[parameter].is_null() {
            return Ok(false);
        }
        self.rest = text(self.input, parameter)?;
        if self.rest.len() > 4_096 || self.rest.matches('(').count() > 300 {
            return Err(invalid(format!("{parameter} is too long")));
        }
        if self.rest.trim().is_empty() {
            return Err(invalid(format!("{parameter} must not be empty")));
        }
        Ok(true)
    }

    /// Returns the paths in `ProjectionExpression`, if there is one.
    pub(super) fn projection(&mut self) -> Result<Option<Vec<Path>>> {
        if !self.start("ProjectionExpression")? {
            return Ok(None);
        }
        let mut paths = Vec::new();
        while paths.is_empty() || self.eat(",") {
            paths.push(self.distinct_path(&paths)?);
        }
        self.expect("").map(|()| Some(paths))
    }

    pub(super) fn check_all_used(&self) -> Result<()> {
        let mut given = entries(&self.input[NAMES]).chain(entries(&self.input[VALUES]));
        let unused = given.find(|(name, _)| !self.used.contains(&name.as_str()));
        unused.map_or(Ok(()), |(name, _)| {
            Err(invalid(format!("{name} is unused in expressions")))
        })
    }

    /// Parses a value placeholder, or a path into `item`.
    pub(super) fn operand(&mut self, item: &Value) -> Result {
        if self.rest.trim_start().starts_with(':') {
            self.placeholder()
        } else {
            Ok(self.path()?.get(item).clone())
        }
    }

    pub(super) fn placeholder(&mut self) -> Result {
        let token = self.token();
        self.used.push(token);
        let value = self.input[VALUES].get(token).cloned();
        value.ok_or_else(|| invalid(format!("{token} is not in {VALUES}")))
    }

    pub(super) fn path(&mut self) -> Result<Path> {
        let (attribute, mut nested) = (self.name()?, Vec::new());
        loop {
            if self.eat(".") {
                nested.push(Segment::Key(self.name()?));
            } else if self.eat("[") {
                let token = self.token();
                let index = token.parse::<u32>();
                let index = index.map_err(|_| invalid(format!("{token:?} is not a list index")))?;
                nested.push(Segment::Index(index as usize));
                self.expect("]")?;
            } else {
                return Ok(Path { attribute, nested });
            }
        }
    }

    /// Parses a path that must not overlap any of the `earlier` ones.
    pub(super) fn distinct_path(&mut self, earlier: &[Path]) -> Result<Path> {
        let path = self.path()?;
        if earlier.iter().any(|other| other.overlaps(&path)) {
            Err(invalid(format!(
                "two document paths overlap in {}",
                path.attribute
            )))
        } else {
            Ok(path)
        }
    }

    fn name(&mut self) -> Result<String> {
        let token = self.token();
        if token.starts_with('#') {
            self.used.push(token);
            text(&self.input[NAMES], token).map(String::from)
        } else if !token.starts_with(|c: char| c.is_ascii_alphabetic()) {
            Err(invalid(format!(
                "expected a name or a placeholder, got {token:?}"
            )))
        } else if self.eat("(") {
            Err(invalid(format!("{token} is not a valid function here")))
        } else if is_reserved(token) {
            Err(invalid(format!("{token} is a reserved word: use {NAMES}")))
        } else {
            Ok(token.into())
        }
    }

    /// Consumes `name(`. Unlike keywords, function names are case-sensitive.
    pub(super) fn eat_call(&mut self, name: &str) -> bool {
        self.attempt(|parser| parser.token() == name && parser.token() == "(")
    }

    pub(super) fn eat(&mut self, token: &str) -> bool {
        self.attempt(|parser| parser.token().eq_ignore_ascii_case(token))
    }

    pub(super) fn expect(&mut self, token: &str) -> Result<()> {
        self.eat(token)
            .then_some(())
            .ok_or_else(|| invalid(format!("syntax error at {:?}", self.rest)))
    }

    /// Backtracks unless `parse` returns true.
    fn attempt(&mut self, parse: impl FnOnce(&mut Self) -> bool) -> bool {
        let before = self.rest;
        let found = parse(self);
        if !found {
            self.rest = before;
        }
        found
    }

    /// Returns the next token, or an empty string at the end of the input.
    pub(super) fn token(&mut self) -> &'a str {
        let rest = self.rest.trim_start();
        let length = match rest
            .bytes()
            .take_while(|b| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'#' | b':'))
            .count()
        {
            0 if matches!(rest.get(..2), Some("<=" | ">=" | "<>")) => 2,
            0 => rest.chars().next().map_or(0, char::len_utf8),
            word => word,
        };
        self.rest = &rest[length..];
        &rest[..length]
    }
}
