//! Rejects a query that would overflow the stack or take too long, before any of that work is done.

use super::Expr;
use super::scope::Scope;
use crate::cursor::Cursor;
use crate::error::{Result, unsupported};

const MAX_BYTES: usize = 32_000;
/// This also limits the depth of the syntax tree, which is parsed and evaluated recursively.
const MAX_OPERATORS: usize = 160;
/// Prometheus has the same limit on the points of a graph.
const MAX_STEPS: u64 = 11_000;
/// How often all subqueries together may evaluate their inner expressions.
const MAX_EVALUATIONS: u64 = 30_000;
/// How many steps all subqueries together may read, including those that are already evaluated.
const MAX_READS: u64 = 2_000_000;

/// Checks the text of a query.
pub(super) fn check_size(text: &str) -> Result<()> {
    if text.len() <= MAX_BYTES && count_operators(text) <= MAX_OPERATORS {
        return Ok(());
    }
    unsupported(
        "queries this large",
        &format!(
            "Move parts of the query into recording rules. The limits are {MAX_OPERATORS} operators \
             and parentheses, and {MAX_BYTES} bytes."
        ),
    )
}

/// Counts the operators and opening parentheses outside of strings and comments.
fn count_operators(text: &str) -> usize {
    let mut cursor = Cursor::of_query(text);
    let mut count = 0;
    while let Some(next) = cursor.rest().chars().next() {
        if cursor.at_quote() {
            // The parser stops at an invalid string too.
            if cursor.string().is_err() {
                break;
            }
            continue;
        }

        let word = cursor.word();
        let is_operator = if word.is_empty() {
            let is_equality = cursor.eat("==") || cursor.eat("!=");
            is_equality || cursor.eat(next.encode_utf8(&mut [0; 4])) && "(+-*/%^<>~".contains(next)
        } else {
            ["and", "or", "unless", "atan2"]
                .iter()
                .any(|it| it.eq_ignore_ascii_case(word))
        };
        count += usize::from(is_operator);
    }
    count
}

/// The times at which an expression is evaluated.
#[derive(Clone, Copy)]
struct Times {
    count: u64,
    /// The milliseconds from the first to the last.
    span: u64,
}

/// The work of a query's subqueries.
#[derive(Default)]
struct Work {
    evaluations: u64,
    reads: u64,
}

/// Checks the steps of all subqueries together, because nesting or graphing multiplies them.
pub(super) fn check_subqueries(expr: &Expr, scope: &Scope) -> Result<()> {
    let span = scope.period.end().saturating_sub(*scope.period.start());
    let times = Times {
        count: (span / scope.step).saturating_add(1),
        span,
    };
    Work::default().add(expr, times, scope)
}

impl Work {
    fn add(&mut self, expr: &Expr, times: Times, scope: &Scope) -> Result<()> {
        let Expr::Subquery(subquery) = expr else {
            let mut operands = expr.operands().into_iter();
            return operands.try_for_each(|operand| self.add(operand, times, scope));
        };

        let advice = "Use a longer step or a shorter range.";
        let step = subquery.step.unwrap_or(scope.step);
        let steps = subquery.range / step;
        if steps > MAX_STEPS {
            return unsupported(
                format!("subqueries with more than {MAX_STEPS} steps"),
                advice,
            );
        }

        // Ranges that overlap share their evaluations.
        let reads = times.count.saturating_mul(steps + 1);
        let span = times.span.saturating_add(subquery.range);
        let count = reads.min((span / step).saturating_add(1));
        self.reads = self.reads.saturating_add(reads);
        self.evaluations = self.evaluations.saturating_add(count);

        if self.evaluations > MAX_EVALUATIONS {
            let what =
                format!("subqueries with more than {MAX_EVALUATIONS} different steps in total");
            return unsupported(what, advice);
        }
        if self.reads > MAX_READS {
            let what = format!("subqueries that read more than {MAX_READS} steps in total");
            return unsupported(what, advice);
        }
        self.add(&subquery.inner, Times { count, span }, scope)
    }
}
