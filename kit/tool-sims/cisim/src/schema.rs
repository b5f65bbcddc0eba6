//! Checks the keys and value types of a file against a table.
//!
//! Each definition starts at the beginning of a line, as `name: key=type key=type` for a mapping or
//! `name = type` for an alias. A key that ends in `!` is required, and null matches every type.
//!
//! | Type | Matches |
//! | --- | --- |
//! | `a\|b` | `a` or `b` |
//! | `[a]`, `{a}` | A list of `a`, or a mapping from any key to `a` |
//! | `'x,y'` | One of these words |
//! | `any`, `scalar`, `string`, `bool`, `int`, `number` | That kind of value |
//! | `expr`, `var` | A string that contains `${{` or `$` |
//! | `duration`, `cron`, `regex` | A string in that format |

use crate::error::Result;
use sim_common::yaml::{Node, Value, among, text};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

const UNITS: &str = "s sec secs second seconds m min mins minute minutes h hr hrs hour hours d dy \
    day days w wk wks week weeks mo mos month months y yr yrs year years and with plus \
    a an one two three four five six seven eight nine ten";

/// Checks a value against the type `root`, which `table` defines.
pub(crate) fn check(table: &str, root: &str, node: &Node) -> Result<()> {
    let table = table.replace("\n ", " ");
    let definitions = table.lines().filter_map(|line| line.split_once(' '));
    Schema(definitions.collect()).check(root, node)
}

/// Maps `name:` to a mapping's fields, and `name` to `= type`.
struct Schema<'t>(BTreeMap<&'t str, &'t str>);

impl<'t> Schema<'t> {
    fn check(&self, types: &'t str, node: &Node) -> Result<()> {
        let types = self.alternatives(types);
        if node.value.is_null() || types.contains(&"any") {
            return Ok(());
        }
        for each in &types {
            let inner = &each[1..each.len() - 1];
            match (node.value, self.fields(each)) {
                _ if node.tag().is_some() => {}
                (Value::Object(_), Some(fields)) => return self.mapping(fields, node),
                (Value::Object(_), _) if each.starts_with('{') => {
                    let entries = node.entries()?;
                    return entries.iter().try_for_each(|(_, it)| self.check(inner, it));
                }
                (Value::Array(_), _) if each.starts_with('[') => {
                    return node
                        .items()?
                        .iter()
                        .try_for_each(|it| self.check(inner, it));
                }
                (Value::Object(_) | Value::Array(_), _) => {}
                (value, _) if is_scalar_of(each, value) => return Ok(()),
                _ => {}
            }
        }
        let names: Vec<_> = types.into_iter().map(describe).collect();
        let mut expected = names.join(" or ");
        if node.value.is_object() && expected.starts_with("a string") {
            expected += " (quote it if it contains `: `)";
        }
        Err(node.must_be(&expected).into())
    }

    fn alternatives(&self, types: &'t str) -> Vec<&'t str> {
        let resolve = |name| match self.0.get(name) {
            Some(alias) => self.alternatives(alias.trim_start_matches("= ")),
            None => vec![name],
        };
        types.split('|').flat_map(resolve).collect()
    }

    fn fields(&self, name: &str) -> Option<&'t str> {
        self.0.get(&*format!("{name}:")).copied()
    }

    fn mapping(&self, fields: &'t str, node: &Node) -> Result<()> {
        let fields = fields
            .split_whitespace()
            .filter_map(|it| it.split_once('='));
        let keys = fields.clone().map(|(key, _)| key.trim_end_matches('!'));
        node.keys(&keys.collect::<Vec<_>>().join(" "))?;
        for (key, types) in fields {
            match key.strip_suffix('!') {
                Some(key) => self.check(types, &node.required(key)?)?,
                None => self.check(types, &node.at(key))?,
            }
        }
        Ok(())
    }
}

fn is_scalar_of(name: &str, value: &Value) -> bool {
    let string = value.as_str().unwrap_or_default();
    match name {
        "scalar" => true,
        "string" => value.is_string(),
        "bool" => value.is_boolean(),
        "int" => value.is_u64(),
        "number" => value.as_f64().is_some_and(|number| number > 0.0),
        "expr" => string.contains("${{"),
        "var" => string.contains('$'),
        "regex" => string.len() > 2 && string.starts_with('/') && string.ends_with('/'),
        "cron" => is_cron(string),
        "duration" => {
            let lowercase = string.to_lowercase();
            let mut words = lowercase.split(|sign: char| !sign.is_alphabetic());
            !string.is_empty() && words.all(|word| word.is_empty() || among(word, UNITS))
        }
        _ if name.starts_with('\'') => name
            .trim_matches('\'')
            .split(',')
            .any(|it| it == text(value)),
        _ => false,
    }
}

fn is_cron(expression: &str) -> bool {
    const RANGES: [RangeInclusive<u32>; 5] = [0..=59, 0..=23, 1..=31, 1..=12, 0..=7];

    let fields = Vec::from_iter(expression.split_whitespace());
    let is_in_range = |(field, range): (&&str, RangeInclusive<u32>)| {
        let without_steps = field.split(',').filter_map(|part| part.split('/').next());
        let bounds = without_steps.flat_map(|part| part.split('-'));
        let mut numbers = bounds.filter_map(|bound| bound.parse().ok());
        numbers.all(|number| range.contains(&number))
    };
    fields.len() == RANGES.len() && fields.iter().zip(RANGES).all(is_in_range)
}

fn describe(name: &str) -> String {
    match name {
        "scalar" | "string" => "a string",
        "bool" => "true or false",
        "int" => "an integer",
        "number" => "a positive number",
        "expr" => "an expression",
        "var" => "a variable",
        "regex" => "a regular expression between slashes",
        "cron" => "a cron expression (minute, hour, day, month and weekday)",
        "duration" => "a duration such as `1h 30m`",
        _ if name.starts_with('\'') => {
            return format!("`{}`", name.trim_matches('\'').replace(',', "`, `"));
        }
        _ if name.starts_with('[') => "a list",
        _ => "a mapping",
    }
    .into()
}
