//! Explains why a query returns no data.

use std::collections::BTreeSet;

use super::scope::Scope;
use super::selector::Selector;
use super::{Expr, Type};
use crate::labels::{unnamed, value_of};
use crate::{Labels, NAME, Vector, show};

/// The most label names or values that a message lists.
const MAX_LISTED: usize = 8;

/// Finds the innermost part of an empty expression that has no result, and says why.
pub(super) fn why_empty(expr: &Expr, scope: &Scope) -> String {
    let operands = expr.operands();
    let samples: Vec<_> = operands.iter().map(|it| latest_result(it, scope)).collect();
    let is_absent = matches!(expr, Expr::Call(call) if call.name.starts_with("absent"));
    if is_absent {
        return "`absent` only has a result while its argument has none.".into();
    }
    let needed = match expr {
        Expr::Binary(binary) if binary.op == "unless" => 1,
        _ => operands.len(),
    };
    if let Some(empty) = samples[..needed].iter().position(Vec::is_empty) {
        return why_empty(operands[empty], scope);
    }
    match expr {
        Expr::Instant(selector) => unmatched(selector, scope).unwrap_or_else(|| {
            "The series exist, but they have no samples at this time. Check any `offset` or `@`."
                .into()
        }),
        Expr::Range(selector, _) => unmatched(selector, scope).unwrap_or_else(|| {
            "The series exist, but the range contains no samples. Use a longer range, and check \
             any `offset` or `@`."
                .into()
        }),
        Expr::Subquery(_) => "The subquery's range is shorter than its step.".into(),
        Expr::Call(call) if call.name == "histogram_quantile" => {
            "`histogram_quantile` needs the `le` label. Query a metric that ends in `_bucket`, and \
             keep the label when you aggregate, as in `sum by (le) (...)`."
                .into()
        }
        Expr::Call(call) if operands.iter().any(|it| it.kind() == Type::Range) => format!(
            "The range is too short: `{}` needs at least two samples. Use a range of at least four \
             scrape intervals.",
            call.name
        ),
        Expr::Binary(binary) => {
            let are_vectors = operands.iter().all(|it| it.kind() == Type::Instant);
            let (op, left, right) = (binary.op, &samples[0], &samples[1]);
            if op == "unless" {
                "`unless` removed every series.".into()
            } else if binary.filters() && (!are_vectors || binary.has_match(left, right)) {
                format!("Both sides have data, but the comparison `{op}` is never true.")
            } else if binary.has_match(left, right) {
                format!("The two sides of `{op}` never have data at the same time.")
            } else {
                format!(
                    "No series on the left of `{op}` has the same labels as one on the right. For \
                     example, the left has {} and the right has {}. Aggregate both sides by the \
                     same labels, or use `on` or `ignoring`.",
                    show(&unnamed(left[0].0.clone())),
                    show(&unnamed(right[0].0.clone())),
                )
            }
        }
        _ => "The query's input has data, but its other arguments exclude every series.".into(),
    }
}

/// Returns the series of an expression at the latest time at which it has any.
fn latest_result(expr: &Expr, scope: &Scope) -> Vector {
    let times: Vec<u64> = scope.period.clone().step_by(scope.step as usize).collect();
    let result = |at| match expr.kind() {
        Type::Range => {
            let windows = expr.windows(scope, at).ok()?.into_iter();
            Some(windows.map(|(labels, _)| (labels, 1.0)).collect())
        }
        _ => expr.eval(scope, at).ok(),
    };
    let mut results = times.into_iter().rev().filter_map(result);
    results
        .find(|it: &Vector| !it.is_empty())
        .unwrap_or_default()
}

/// Describes the first matcher that leaves no series, if there is one.
fn unmatched(selector: &Selector, scope: &Scope) -> Option<String> {
    let mut series: Vec<&Labels> = scope.store.series.keys().collect();
    for (index, matcher) in selector.matchers.iter().enumerate() {
        if series.iter().any(|labels| matcher.fits(labels)) {
            series.retain(|labels| matcher.fits(labels));
            continue;
        }
        let (name, value) = (matcher.name.as_str(), matcher.value.as_str());
        let values = series.iter().map(|labels| value_of(labels, name));
        let values: BTreeSet<_> = values.filter(|it| !it.is_empty()).collect();
        if name == NAME {
            let advice = suggestion(value, &values);
            return Some(format!("There is no metric named `{value}`.{advice}"));
        }
        let subject = if selector.matchers[..index].iter().any(|it| it.name != NAME) {
            "series that match the other labels"
        } else {
            "series"
        };
        if values.is_empty() {
            let names = series.iter().flat_map(|labels| labels.keys());
            let names: BTreeSet<_> = names.map(String::as_str).filter(|it| *it != NAME).collect();
            return Some(format!(
                "The {subject} have no label `{name}`.{} Their labels are: {}.",
                suggestion(name, &names),
                list(&names)
            ));
        }
        let advice = if matcher.regex.is_some() {
            " A regular expression must match the whole value."
        } else if value.contains(['|', '*']) || value.contains("..") {
            " To match a regular expression, use `=~`."
        } else {
            ""
        };
        return Some(format!(
            "None of the {subject} has `{matcher}`.{advice} The values of `{name}` are: {}.",
            list(&values)
        ));
    }
    None
}

/// Suggests the known name that is closest to a misspelled or incomplete one.
fn suggestion(typed: &str, known: &BTreeSet<&str>) -> String {
    let typed = typed.to_ascii_lowercase();
    let similar = known.iter().filter_map(|name| {
        let distance = strsim::osa_distance(&typed, name);
        let is_close = distance <= (typed.len() / 4).max(1) || name.contains(&typed);
        // A histogram's own name is not a series, and its buckets are usually what is wanted.
        let is_buckets = name.strip_suffix("_bucket") == Some(&typed);
        is_close.then_some((!is_buckets, distance, name))
    });
    let closest = similar.min();
    closest.map_or_else(String::new, |(.., name)| format!(" Did you mean `{name}`?"))
}

fn list(items: &BTreeSet<&str>) -> String {
    let listed: Vec<_> = items.iter().copied().take(MAX_LISTED).collect();
    match items.len() - listed.len() {
        _ if items.is_empty() => "none".into(),
        0 => listed.join(", "),
        more => format!("{} and {more} more", listed.join(", ")),
    }
}
