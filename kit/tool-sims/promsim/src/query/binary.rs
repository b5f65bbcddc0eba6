//! Binary operators and vector matching.

use std::collections::{BTreeMap, BTreeSet};

use super::aggregate::Grouping;
use super::scope::Scope;
use super::{Expr, Type};
use crate::error::{Result, invalid};
use crate::labels::unnamed;
use crate::{Labels, Vector, show};

pub(super) const COMPARISONS: [&str; 6] = ["==", "!=", "<=", ">=", "<", ">"];
const SETS: [&str; 3] = ["and", "or", "unless"];

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Side {
    Left,
    Right,
}

/// The modifiers that can follow an operator: `bool on (job) group_left (team)`.
#[derive(Clone, Debug, Default)]
pub(super) struct Matching {
    pub(super) as_bool: bool,
    pub(super) by: Option<Grouping>,
    pub(super) many: Option<Side>,
    pub(super) copied: Vec<String>,
}

#[derive(Clone, Debug)]
pub(super) struct Binary {
    pub(super) op: &'static str,
    matching: Matching,
    pub(super) left: Expr,
    pub(super) right: Expr,
}

impl Binary {
    pub(super) fn checked(
        op: &'static str,
        matching: Matching,
        left: Expr,
        right: Expr,
    ) -> Result<Expr> {
        let place = format!("operand of `{op}`");
        for side in [&left, &right] {
            side.must_not_be_range(&place)?;
            if SETS.contains(&op) || matching.by.as_ref().is_some_and(|by| !by.names.is_empty()) {
                side.must_be(Type::Instant, &place)?;
            }
        }
        if matching.as_bool && !COMPARISONS.contains(&op) {
            return invalid("`bool` can only follow a comparison");
        }
        if matching.many.is_some() && SETS.contains(&op) {
            return invalid(format!("`{op}` does not allow group_left or group_right"));
        }
        let binary = Self {
            op,
            matching,
            left,
            right,
        };
        if binary.filters() && binary.kind() == Type::Scalar {
            return invalid("a comparison between two scalars requires `bool`");
        }
        Ok(Expr::Binary(Box::new(binary)))
    }

    pub(super) fn kind(&self) -> Type {
        match self.left.kind() {
            Type::Scalar => self.right.kind(),
            kind => kind,
        }
    }

    pub(super) fn eval(&self, scope: &Scope, at: u64) -> Result<Vector> {
        let (left, right) = (self.left.eval(scope, at)?, self.right.eval(scope, at)?);
        let by = self.matching.by.clone().unwrap_or_default();
        Ok(match (self.left.kind(), self.right.kind()) {
            (_, Type::Scalar) => left
                .into_iter()
                .filter_map(|(labels, a)| self.result(labels, a, right[0].1, a))
                .collect(),
            (Type::Scalar, _) => right
                .into_iter()
                .filter_map(|(labels, b)| self.result(labels, left[0].1, b, b))
                .collect(),
            _ if self.op == "or" => [with_partner(right, &left, &by, false), left].concat(),
            _ if SETS.contains(&self.op) => with_partner(left, &right, &by, self.op == "and"),
            _ if left.is_empty() || right.is_empty() => Vec::new(),
            _ => self.paired(left, right, &by)?,
        })
    }

    /// Whether any series on the left has a match on the right.
    pub(super) fn has_match(&self, left: &Vector, right: &Vector) -> bool {
        let by = self.matching.by.clone().unwrap_or_default();
        !with_partner(left.clone(), right, &by, true).is_empty()
    }

    pub(super) fn filters(&self) -> bool {
        COMPARISONS.contains(&self.op) && !self.matching.as_bool
    }

    /// Applies the operator to two values. A true comparison returns `kept`.
    fn result(&self, labels: Labels, a: f64, b: f64, kept: f64) -> Option<(Labels, f64)> {
        let value = match self.op {
            "+" => a + b,
            "-" => a - b,
            "*" => a * b,
            "/" => a / b,
            "%" => a % b,
            "^" => a.powf(b),
            "atan2" => a.atan2(b),
            "==" => f64::from(a == b),
            "!=" => f64::from(a != b),
            "<=" => f64::from(a <= b),
            ">=" => f64::from(a >= b),
            "<" => f64::from(a < b),
            ">" => f64::from(a > b),
            op => unreachable!("`{op}` is not an arithmetic or comparison operator"),
        };
        if self.filters() {
            return (value == 1.0).then_some((labels, kept));
        }
        Some((unnamed(labels), value))
    }

    fn paired(&self, left: Vector, right: Vector, by: &Grouping) -> Result<Vector> {
        let ambiguous = |key: &Labels| {
            invalid(format!(
                "multiple series on one side of `{}` match {}",
                self.op,
                show(key)
            ))
        };
        let swapped = self.matching.many == Some(Side::Right);
        let (many, one) = if swapped {
            (right, left)
        } else {
            (left, right)
        };
        let mut partners = BTreeMap::new();
        for series in &one {
            if partners.insert(by.key(&series.0), series).is_some() {
                return ambiguous(&by.key(&series.0));
            }
        }
        let (mut results, mut used) = (Vec::new(), BTreeSet::new());
        for (labels, value) in many {
            let key = by.key(&labels);
            let Some((partner, other)) = partners.get(&key) else {
                continue;
            };
            let (a, b) = if swapped {
                (*other, value)
            } else {
                (value, *other)
            };
            if self.matching.many.is_none() && !used.insert(key.clone()) {
                return ambiguous(&key);
            }
            results.extend(self.result(self.joined(labels, partner, by), a, b, a));
        }
        Ok(results)
    }

    fn joined(&self, mut labels: Labels, partner: &Labels, by: &Grouping) -> Labels {
        if self.matching.many.is_none() {
            labels.retain(|name, _| by.names.contains(name) == by.keep);
        }
        for name in &self.matching.copied {
            match partner.get(name) {
                Some(value) => labels.insert(name.clone(), value.clone()),
                None => labels.remove(name),
            };
        }
        labels
    }
}

/// Keeps the series that have a match in `others` or, if `wanted` is false, those that don't.
fn with_partner(mut series: Vector, others: &Vector, by: &Grouping, wanted: bool) -> Vector {
    let keys: BTreeSet<_> = others.iter().map(|other| by.key(&other.0)).collect();
    series.retain(|(labels, _)| keys.contains(&by.key(labels)) == wanted);
    series
}
