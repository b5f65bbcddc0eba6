//! Update expressions. An operation on a missing or mistyped operand evaluates to JSON null, which
//! is an error only if the update is applied.

use super::attribute::{self, elements, is_set, split};
use super::expression::Expressions;
use super::path::Path;
use crate::Result;
use crate::input::{invalid, list};
use serde_json::{Value, json};

/// The changes that an update expression makes to one item.
#[derive(Default)]
pub(super) struct Update {
    pub(super) paths: Vec<Path>,
    /// The new value for each path, or `None` to remove it.
    values: Vec<Option<Value>>,
}

impl Update {
    pub(super) fn apply(&self, mut item: Value) -> Result {
        let changes = self.paths.iter().zip(&self.values);
        let (mut removals, mut stores): (Vec<_>, Vec<_>) =
            changes.partition(|(_, value)| value.is_none());
        // List indexes refer to the original item, so removals go from back to front.
        removals.sort_by(|a, b| b.0.cmp(a.0));
        stores.sort_by_key(|(path, _)| *path);
        for (path, value) in stores.into_iter().chain(removals) {
            let name = &path.attribute;
            if *value == Some(Value::Null) {
                return Err(invalid(format!(
                    "{name}: an operand is missing or has the wrong type"
                )));
            }
            path.write(&mut item, value.clone()).ok_or_else(|| {
                invalid(format!("{name}: the document path is invalid for update"))
            })?;
        }
        Ok(item)
    }
}

impl Expressions<'_> {
    /// Evaluates `UpdateExpression`. Every operand refers to the `old` item.
    pub(super) fn update(&mut self, old: &Value, key: &Value) -> Result<Update> {
        let (mut update, mut clauses) = (Update::default(), Vec::new());
        if !self.start("UpdateExpression")? {
            return Ok(update);
        }
        while !self.eat("") {
            let clause = self.token().to_ascii_uppercase();
            if !["SET", "REMOVE", "ADD", "DELETE"].contains(&clause.as_str()) {
                return Err(invalid(format!(
                    "expected SET, REMOVE, ADD or DELETE, got {clause:?}"
                )));
            }
            if clauses.contains(&clause) {
                return Err(invalid(format!("{clause} can be used only once")));
            }
            loop {
                let path = self.distinct_path(&update.paths)?;
                if key.get(&path.attribute).is_some() {
                    return Err(invalid(format!("{} is a key attribute", path.attribute)));
                }
                update.values.push(match clause.as_str() {
                    "SET" => Some(self.assignment(old)?),
                    "ADD" => Some(add(path.get(old), &self.placeholder()?)?),
                    "DELETE" => delete(path.get(old), &self.placeholder()?)?,
                    _ => None,
                });
                update.paths.push(path);
                if !self.eat(",") {
                    break;
                }
            }
            clauses.push(clause);
        }
        Ok(update)
    }

    fn assignment(&mut self, old: &Value) -> Result {
        self.expect("=")?;
        self.sum(old)
    }

    fn sum(&mut self, old: &Value) -> Result {
        let first = self.term(old)?;
        if self.eat("+") {
            compute(&first, &self.term(old)?, i128::checked_add)
        } else if self.eat("-") {
            compute(&first, &self.term(old)?, i128::checked_sub)
        } else {
            Ok(first)
        }
    }

    fn term(&mut self, old: &Value) -> Result {
        let value = if self.eat("(") {
            self.sum(old)?
        } else if self.eat_call("if_not_exists") {
            let existing = self.path()?.get(old).clone();
            self.expect(",")?;
            let default = self.term(old)?;
            if existing.is_null() {
                default
            } else {
                existing
            }
        } else if self.eat_call("list_append") {
            let front = self.term(old)?;
            self.expect(",")?;
            match (&front["L"], &self.term(old)?["L"]) {
                (Value::Array(front), Value::Array(back)) => {
                    json!({"L": ([front.as_slice(), back].concat())})
                }
                _ => Value::Null,
            }
        } else {
            return self.operand(old);
        };
        self.expect(")").map(|()| value)
    }
}

fn compute(a: &Value, b: &Value, operation: fn(i128, i128) -> Option<i128>) -> Result {
    Ok(match attribute::numbers(a, b)? {
        Some(operands) => json!({"N": operands.compute(operation)?}),
        None => Value::Null,
    })
}

/// Adds to a number, or adds elements to a set.
fn add(current: &Value, operand: &Value) -> Result {
    let kind = split(operand).0;
    if kind != "N" && !is_set(operand) {
        Err(invalid(format!(
            "ADD needs a number or a set, got {operand}"
        )))
    } else if current.is_null() {
        Ok(operand.clone())
    } else if is_set(current) && split(current).0 == kind {
        let union = [list(&current[kind]), &difference(operand, current)?].concat();
        Ok(json!({kind: union}))
    } else {
        compute(current, operand, i128::checked_add)
    }
}

/// Removes elements from a set. Returns `None` if none are left, because a set can't be empty.
fn delete(current: &Value, operand: &Value) -> Result<Option<Value>> {
    let kind = split(operand).0;
    if !is_set(operand) {
        return Err(invalid(format!("DELETE needs a set, got {operand}")));
    }
    if !current.is_null() && split(current).0 != kind {
        return Ok(Some(Value::Null));
    }
    let remaining = difference(current, operand)?;
    Ok((!remaining.is_empty()).then(|| json!({kind: remaining})))
}

/// Returns the untyped elements of the set `a` that aren't in `b`.
fn difference(a: &Value, b: &Value) -> Result<Vec<Value>> {
    let mut remaining = Vec::new();
    for element in elements(a) {
        if !attribute::contains(b, &element)? {
            remaining.push(split(&element).1.clone());
        }
    }
    Ok(remaining)
}
