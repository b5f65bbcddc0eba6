//! PromQL queries and their evaluation.

mod aggregate;
mod binary;
pub(crate) mod duration;
mod explain;
mod functions;
mod limits;
mod math;
mod parse;
mod pattern;
mod quantile;
mod relabel;
mod scope;
mod selector;
mod shift;
mod subquery;
mod window;

use std::ops::RangeInclusive;

use crate::error::{Result, invalid};
use crate::labels::distinct;
use crate::{Labels, NAME, Store, Vector};
use scope::Scope;
use window::Window;

/// A query that has been parsed and type-checked.
#[derive(Clone, Debug)]
pub struct Query(Expr);

impl Query {
    /// Parses a query that evaluates to a scalar or an instant vector.
    pub fn parse(text: &str) -> Result<Self> {
        parse::whole(text).map(Self)
    }

    /// Evaluates the query at a point in time and sorts the result by labels, unless the query
    /// sorts it by value. A scalar is returned as a series with no labels.
    pub fn eval(&self, store: &Store, at: u64) -> Result<Vector> {
        let scope = Scope::instant(store, at);
        limits::check_subqueries(&self.0, &scope)?;
        self.0.eval(&scope, at)
    }

    /// Evaluates the query at every `step` of a period, as a graph does. The step is also the default
    /// resolution of subqueries. Panics if it is 0.
    pub fn eval_range(
        &self,
        store: &Store,
        period: RangeInclusive<u64>,
        step: u64,
    ) -> Result<Vec<Vector>> {
        let scope = Scope::range(store, period.clone(), step);
        limits::check_subqueries(&self.0, &scope)?;
        let times = period.step_by(step as usize);
        times.map(|at| self.0.eval(&scope, at)).collect()
    }

    /// Explains why [`Self::eval_range`] returned no series for the same arguments.
    pub fn why_empty(&self, store: &Store, period: RangeInclusive<u64>, step: u64) -> String {
        let scope = Scope::range(store, period, step);
        match limits::check_subqueries(&self.0, &scope) {
            Ok(()) => explain::why_empty(&self.0, &scope),
            Err(error) => error.to_string(),
        }
    }

    /// Returns whether the query reads a range of samples from a series with this metric name.
    pub(crate) fn reads_history(&self, metric: &str) -> bool {
        self.0.reads_history(metric, false)
    }

    /// Whether the query orders its result by value, with `sort`, `sort_desc`, `topk` or `bottomk`.
    pub fn is_sorted(&self) -> bool {
        match &self.0 {
            Expr::Call(call) => call.sorts(),
            Expr::Aggregate(aggregate) => aggregate.sorts(),
            _ => false,
        }
    }
}

#[derive(Clone, Debug)]
enum Expr {
    Number(f64),
    /// A string, which can only be a function's argument.
    Text(String),
    Instant(selector::Selector),
    Range(selector::Selector, u64),
    Subquery(Box<subquery::Subquery>),
    Call(functions::Call),
    Aggregate(Box<aggregate::Aggregate>),
    Binary(Box<binary::Binary>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Type {
    Scalar,
    Text,
    Instant,
    Range,
}

impl Type {
    fn name(self) -> &'static str {
        match self {
            Self::Scalar => "a scalar",
            Self::Text => "a string",
            Self::Instant => "an instant vector (one value per series)",
            Self::Range => "a range vector (such as x[5m])",
        }
    }
}

impl Expr {
    fn kind(&self) -> Type {
        match self {
            Self::Number(_) => Type::Scalar,
            Self::Text(_) => Type::Text,
            Self::Instant(_) | Self::Aggregate(_) => Type::Instant,
            Self::Range(..) | Self::Subquery(_) => Type::Range,
            Self::Call(call) => call.kind(),
            Self::Binary(binary) => binary.kind(),
        }
    }

    fn must_be(&self, kind: Type, place: &str) -> Result<()> {
        if self.kind() == kind {
            return Ok(());
        }
        invalid(format!(
            "{place}: expected {}, got {}",
            kind.name(),
            self.kind().name()
        ))
    }

    fn must_not_be_range(&self, place: &str) -> Result<()> {
        if self.kind() == Type::Scalar {
            return Ok(());
        }
        self.must_be(Type::Instant, place)
    }

    /// Returns the expressions whose series this one is computed from.
    fn operands(&self) -> Vec<&Self> {
        match self {
            Self::Number(_) | Self::Text(_) | Self::Instant(_) | Self::Range(..) => Vec::new(),
            Self::Subquery(subquery) => vec![&subquery.inner],
            Self::Call(call) => call
                .args
                .iter()
                .filter(|it| it.kind() != Type::Text)
                .collect(),
            Self::Aggregate(aggregate) => vec![&aggregate.inner],
            Self::Binary(binary) => vec![&binary.left, &binary.right],
        }
    }

    fn reads_history(&self, metric: &str, in_range: bool) -> bool {
        let in_range = in_range || self.kind() == Type::Range;
        if let Self::Instant(selector) | Self::Range(selector, _) = self {
            let mut matchers = selector.matchers.iter();
            return in_range && matchers.any(|it| it.name == NAME && it.value == metric);
        }
        self.operands()
            .iter()
            .any(|operand| operand.reads_history(metric, in_range))
    }

    fn eval(&self, scope: &Scope, at: u64) -> Result<Vector> {
        match self {
            Self::Number(value) => Ok(number(*value)),
            Self::Instant(selector) => Ok(selector.instant(scope, at, |_, value| value)),
            Self::Range(..) | Self::Subquery(_) | Self::Text(_) => {
                unreachable!("range vectors and strings are read by the function that takes them")
            }
            Self::Call(call) if call.sorts() => call.eval(scope, at),
            Self::Call(call) => distinct(call.eval(scope, at)?),
            Self::Aggregate(aggregate) => aggregate.eval(scope, at),
            Self::Binary(binary) => distinct(binary.eval(scope, at)?),
        }
    }

    /// Evaluates a range vector.
    fn windows(&self, scope: &Scope, at: u64) -> Result<Vec<(Labels, Window)>> {
        match self {
            Self::Range(selector, range) => Ok(selector.windows(scope, at, *range)),
            Self::Subquery(subquery) => subquery.windows(scope, at),
            _ => unreachable!("the argument types were checked during parsing"),
        }
    }
}

fn number(value: f64) -> Vector {
    vec![(Labels::new(), value)]
}
