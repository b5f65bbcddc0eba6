//! Evaluates `${{ … }}` expressions.

use super::mistakes;
use crate::Simulation;
use crate::error::{Result, invalid, unsupported};
use crate::lexer::{between, binary, split};
use serde_json::Value;
use sim_common::yaml::{among, entries, text};

pub(super) const STATUS_FUNCTIONS: &str = "success failure always cancelled";

/// The data that an expression can access.
#[derive(Clone)]
pub(super) struct Scope<'a> {
    pub(super) scenario: &'a Simulation,
    /// The contexts that are available at this point in the file.
    pub(super) contexts: Value,
    pub(super) success: bool,
    pub(super) failure: bool,
    pub(super) checked_out: bool,
    /// The ID of the job, or an empty string at the top level.
    pub(super) job: String,
    /// The IDs of the `run` steps so far.
    pub(super) script_ids: Vec<String>,
    /// Whether the value could affect a test.
    pub(super) decides_tests: bool,
    /// Whether only the syntax is being checked, in which case every context is null.
    pub(super) validating: bool,
    /// While validating, which of the status functions and `hashfiles` are available.
    pub(super) special_functions: String,
}

impl<'a> Scope<'a> {
    pub(super) fn new(scenario: &'a Simulation, contexts: Value) -> Self {
        Self {
            scenario,
            contexts,
            success: true,
            failure: false,
            checked_out: false,
            job: String::new(),
            script_ids: Vec::new(),
            decides_tests: true,
            validating: false,
            special_functions: String::new(),
        }
    }

    /// Evaluates an `if` condition. Without a status function, `success() &&` is implied.
    pub(super) fn condition(&self, condition: &Value) -> Result<bool> {
        let source = text(condition);
        if source.is_empty() {
            return Ok(self.success);
        }
        let value = if source.contains("${{") {
            mistakes::check_condition(&source);
            self.fill(condition)?
        } else {
            self.evaluate(&source)?
        };
        let explicit = ["success(", "failure(", "always(", "cancelled("]
            .iter()
            .any(|name| source.to_lowercase().contains(name));
        Ok(truthy(&value) && (explicit || self.success))
    }

    pub(super) fn text(&self, value: &Value) -> Result<String> {
        Ok(text(&self.fill(value)?))
    }

    /// Substitutes all expressions. A string that consists of a single expression keeps that
    /// expression's type.
    pub(super) fn fill(&self, value: &Value) -> Result<Value> {
        let mut rest = match value {
            Value::String(source) => source.as_str(),
            Value::Array(items) => return items.iter().map(|item| self.fill(item)).collect(),
            Value::Object(map) => {
                return map
                    .iter()
                    .map(|(key, item)| Ok((key.clone(), self.fill(item)?)))
                    .collect();
            }
            _ => return Ok(value.clone()),
        };
        let mut filled = String::new();
        while let Some((before, inside)) = rest.split_once("${{") {
            let source = split(inside, &["}}"])[0].1;
            let Some(after) = inside.get(source.len() + 2..) else {
                return invalid(format!("unclosed expression in {value}"));
            };
            let result = self.evaluate(source)?;
            filled.push_str(before);
            if filled.is_empty() && after.is_empty() {
                return Ok(result);
            }
            filled.push_str(&text(&result));
            rest = after;
        }
        Ok((filled + rest).into())
    }

    fn evaluate(&self, source: &str) -> Result<Value> {
        let source = source.trim();
        let levels: [&[&str]; 4] = [&["||"], &["&&"], &["==", "!="], &["<=", ">=", "<", ">"]];
        if let Some((left, operator, right)) = levels.iter().find_map(|level| binary(source, level))
        {
            mistakes::check_comparison(left.trim(), operator, right.trim());
            let a = self.evaluate(left)?;
            if !self.validating && operator == if truthy(&a) { "||" } else { "&&" } {
                return Ok(a);
            }
            let b = self.evaluate(right)?;
            let order = if a.is_string() && b.is_string() {
                Some(lower(&a).cmp(&lower(&b)))
            } else {
                number(&a).partial_cmp(&number(&b))
            };
            return Ok(match operator {
                "||" | "&&" => b,
                "!=" => order.is_none_or(|order| order.is_ne()).into(),
                _ => order
                    .is_some_and(|order| {
                        operator.contains(['<', '=', '>'][(order as i8 + 1) as usize])
                    })
                    .into(),
            });
        }
        if let Some(rest) = source.strip_prefix('!') {
            return Ok((!truthy(&self.evaluate(rest)?)).into());
        }
        if let Some(inner) = between(source, "'", "'") {
            return Ok(inner.replace("''", "'").into());
        }
        if source.starts_with('"') {
            return invalid(format!(
                "strings in an expression must use single quotes: {source}"
            ));
        }
        match serde_json::from_str(source) {
            Ok(literal @ (Value::Null | Value::Bool(_) | Value::Number(_))) => Ok(literal),
            _ => self.look_up(source),
        }
    }

    /// Evaluates a context, a call or a parenthesized expression, and the `.name` and `[index]`
    /// parts after it.
    fn look_up(&self, source: &str) -> Result<Value> {
        let is_name = |name: &str| {
            !name.is_empty()
                && name
                    .chars()
                    .all(|sign| sign.is_alphanumeric() || "_-*".contains(sign))
        };
        let malformed = || invalid(format!("`{source}` is not a valid expression"));
        let (head, mut rest) = source.split_at(split(source, &[".", "["])[0].1.len());
        let value = match head.strip_suffix(')').and_then(|call| call.split_once('(')) {
            Some(("", inner)) => self.evaluate(inner)?,
            Some((name, arguments)) => {
                let arguments = split(arguments, &[","])
                    .into_iter()
                    .filter(|(_, each)| !each.trim().is_empty());
                let arguments: Result<Vec<_>> =
                    arguments.map(|(_, each)| self.evaluate(each)).collect();
                self.call(name.trim(), &arguments?)?
            }
            None if !is_name(head) => return malformed(),
            None => match self.contexts.get(head.to_lowercase()) {
                Some(context) => context.clone(),
                None => {
                    return invalid(format!(
                        "`{source}`: the `{head}` context is not available here"
                    ));
                }
            },
        };
        let mut path = Vec::new();
        while !rest.is_empty() {
            let inside = rest.get(1..).unwrap_or_default();
            let name = split(inside, &[".", "["])[0].1;
            if rest.starts_with('.') && is_name(name) {
                path.push(name.into());
                rest = &inside[name.len()..];
            } else if let Some(index) = bracketed(rest) {
                path.push(if index == "*" {
                    index.into()
                } else {
                    text(&self.evaluate(index)?)
                });
                rest = &inside[index.len() + 1..];
            } else {
                return malformed();
            }
        }
        if !self.validating {
            mistakes::check_reference(self, source, &head.to_lowercase(), &value, &path);
        }

        // The parts of the payload that are simulated only have their most common properties.
        let is_partial =
            head == "github" && path.len() > 2 && path[0] == "event" && path[1] != "inputs";
        match descend(&value, &path) {
            None if is_partial && descend(&value, &path[..2]).is_some() => unsupported(
                format!("the property `{source}`"),
                "Use a more common property, such as `github.ref`, `github.sha` or `github.event_name`.",
            ),
            value => Ok(value.unwrap_or_default()),
        }
    }

    fn call(&self, name: &str, arguments: &[Value]) -> Result<Value> {
        let lowercase = name.to_lowercase();
        if self.validating && !among(&lowercase, &self.special_functions) {
            if among(&lowercase, STATUS_FUNCTIONS) {
                return invalid(format!("`{name}()` is only available in `if`"));
            }
            if lowercase == "hashfiles" {
                return invalid("`hashFiles` is only available in steps");
            }
        }

        Ok(match (lowercase.as_str(), arguments) {
            ("success", []) => self.success.into(),
            ("failure", []) => self.failure.into(),
            ("always", []) => true.into(),
            ("cancelled", []) => false.into(),
            ("contains", [Value::Array(items), item]) => {
                items.iter().any(|each| lower(each) == lower(item)).into()
            }
            ("contains", [a, b]) => lower(a).contains(&lower(b)).into(),
            ("startswith", [a, b]) => lower(a).starts_with(&lower(b)).into(),
            ("endswith", [a, b]) => lower(a).ends_with(&lower(b)).into(),
            ("format", [pattern, values @ ..]) => values
                .iter()
                .enumerate()
                .fold(text(pattern), |all, (at, value)| {
                    all.replace(&format!("{{{at}}}"), &text(value))
                })
                .into(),
            ("join", [items, separator @ ..]) if separator.len() < 2 => {
                let separator = separator.first().map_or(",".into(), text);
                sim_common::yaml::texts(items).join(&separator).into()
            }
            ("case", [pairs @ .., default]) if !pairs.is_empty() && pairs.len() % 2 == 0 => {
                let chosen = pairs.chunks(2).find(|pair| truthy(&pair[0]));
                chosen.map_or(default, |pair| &pair[1]).clone()
            }
            ("fromjson", [_]) if self.validating => Value::Null,
            ("tojson", [value]) => value.to_string().into(),
            ("fromjson", [value]) => {
                return serde_json::from_str(&text(value)).or_else(|_| {
                    if text(value).is_empty() {
                        let rewrite = "If it comes from a step that the simulator skips, write the value out instead.";
                        return unsupported("`fromJSON` with an empty argument", rewrite);
                    }
                    invalid(format!("{value} is not valid JSON"))
                });
            }
            ("hashfiles", _) if self.validating => "".into(),
            ("hashfiles", patterns) => self.hash_files(patterns).into(),
            _ => {
                return invalid(format!(
                    "there is no function `{name}` that takes {} arguments",
                    arguments.len()
                ));
            }
        })
    }

    fn hash_files(&self, patterns: &[Value]) -> String {
        let patterns = Vec::from_iter(patterns.iter().map(text));
        let hash = self.scenario.hash_files(&patterns);
        if hash.is_empty() || !self.checked_out {
            mistakes::warn_about_empty_hash(self, &patterns);
            return String::new();
        }
        hash
    }
}

/// Returns the text between a leading `[` and the matching `]`.
fn bracketed(source: &str) -> Option<&str> {
    let inside = source.strip_prefix('[')?;
    let mut ends = inside.match_indices(']').map(|(at, _)| &inside[..at]);
    ends.find(|index| index.matches('[').count() == index.matches(']').count())
}

pub(super) fn descend(value: &Value, path: &[String]) -> Option<Value> {
    let Some((first, rest)) = path.split_first().filter(|_| !value.is_null()) else {
        return Some(value.clone());
    };
    let items = value.as_array().into_iter().flatten().enumerate();
    let items = items.map(|(index, item)| (index.to_string(), item));
    let mut children = items.chain(entries(value).map(|(key, item)| (key.clone(), item)));
    if first == "*" {
        return Some(children.filter_map(|(_, it)| descend(it, rest)).collect());
    }
    descend(
        children.find(|(key, _)| key.eq_ignore_ascii_case(first))?.1,
        rest,
    )
}

fn lower(value: &Value) -> String {
    text(value).to_lowercase()
}

fn truthy(value: &Value) -> bool {
    value
        .as_str()
        .map_or(number(value) != 0.0, |text| !text.is_empty())
}

fn number(value: &Value) -> f64 {
    match value {
        Value::Bool(yes) => f64::from(*yes),
        _ if text(value).is_empty() => 0.0,
        _ => text(value).parse().unwrap_or(f64::NAN),
    }
}
