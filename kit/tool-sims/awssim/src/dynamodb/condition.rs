//! Condition and filter expressions.

use super::attribute::{self, compare, equal};
use super::expression::Expressions;
use crate::Result;
use crate::input::invalid;
use serde_json::{Value, json};
use std::cmp::Ordering;

impl Expressions<'_> {
    /// Returns whether `item` satisfies the expression in `parameter`, or true if there is none.
    pub(super) fn condition(&mut self, parameter: &str, item: &Value) -> Result<bool> {
        if !self.start(parameter)? {
            return Ok(true);
        }
        let holds = self.disjunction(item)?;
        self.expect("").map(|()| holds)
    }

    fn disjunction(&mut self, item: &Value) -> Result<bool> {
        let mut any = false;
        loop {
            let mut all = self.predicate(item)?;
            while self.eat("AND") {
                all &= self.predicate(item)?;
            }
            any |= all;
            if !self.eat("OR") {
                return Ok(any);
            }
        }
    }

    fn predicate(&mut self, item: &Value) -> Result<bool> {
        let mut negated = false;
        while self.eat("NOT") {
            negated = !negated;
        }
        let holds = if self.eat("(") {
            self.disjunction(item)?
        } else if self.eat_call("attribute_exists") {
            !self.path()?.get(item).is_null()
        } else if self.eat_call("attribute_not_exists") {
            self.path()?.get(item).is_null()
        } else if self.eat_call("attribute_type") {
            let (value, kind) = self.two_operands(item)?;
            if !attribute::TYPES.iter().any(|name| kind["S"] == *name) {
                return Err(invalid(format!("{kind} is not an attribute type")));
            }
            kind["S"] == attribute::split(&value).0
        } else if self.eat_call("begins_with") {
            let (value, prefix) = self.two_operands(item)?;
            attribute::begins_with(&value, &prefix)
        } else if self.eat_call("contains") {
            let (value, part) = self.two_operands(item)?;
            attribute::contains(&value, &part)?
        } else {
            return Ok(self.comparison(item)? != negated);
        };
        self.expect(")").map(|()| holds != negated)
    }

    fn comparison(&mut self, item: &Value) -> Result<bool> {
        let left = self.comparand(item)?;
        let is = |right: Value, accepts: fn(Ordering) -> bool| {
            compare(&left, &right).map(|order| order.is_some_and(accepts))
        };
        match self.token().to_ascii_uppercase().as_str() {
            "=" => equal(&left, &self.comparand(item)?),
            "<>" => Ok(!equal(&left, &self.comparand(item)?)?),
            "<" => is(self.comparand(item)?, Ordering::is_lt),
            "<=" => is(self.comparand(item)?, Ordering::is_le),
            ">" => is(self.comparand(item)?, Ordering::is_gt),
            ">=" => is(self.comparand(item)?, Ordering::is_ge),
            "IN" => {
                self.expect("(")?;
                let mut candidates = vec![self.comparand(item)?];
                while self.eat(",") {
                    candidates.push(self.comparand(item)?);
                }
                self.expect(")")?;
                attribute::is_one_of(&left, &candidates)
            }
            "BETWEEN" => {
                let above = is(self.comparand(item)?, Ordering::is_ge)?;
                self.expect("AND")?;
                Ok(is(self.comparand(item)?, Ordering::is_le)? && above)
            }
            other => Err(invalid(format!("expected a comparison, got {other:?}"))),
        }
    }

    /// Parses an operand, or a call of `size` on one.
    fn comparand(&mut self, item: &Value) -> Result {
        if !self.eat_call("size") {
            return self.operand(item);
        }
        let size = attribute::size(&self.operand(item)?);
        self.expect(")")?;
        Ok(size.map_or(Value::Null, |size| json!({"N": size.to_string()})))
    }

    fn two_operands(&mut self, item: &Value) -> Result<(Value, Value)> {
        let first = self.operand(item)?;
        self.expect(",")?;
        Ok((first, self.comparand(item)?))
    }
}
