//! Aggregation operators, such as `sum by (job) (x)`.

use std::collections::BTreeMap;

use super::scope::Scope;
use super::{Expr, Type, quantile};
use crate::error::{Result, invalid};
use crate::{Labels, NAME, Vector};

type Fold = fn(&[f64]) -> f64;

pub(super) fn fold(name: &str) -> Option<Fold> {
    Some(match name {
        "sum" => |values| values.iter().sum(),
        "avg" => mean,
        "stdvar" => variance,
        "stddev" => |values| variance(values).sqrt(),
        "min" => |values| values.iter().copied().fold(f64::NAN, f64::min),
        "max" => |values| values.iter().copied().fold(f64::NAN, f64::max),
        "count" => |values| values.len() as f64,
        "group" => |_| 1.0,
        _ => return None,
    })
}

pub(super) fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

fn variance(values: &[f64]) -> f64 {
    let mean = mean(values);
    values
        .iter()
        .map(|value| (value - mean).powi(2))
        .sum::<f64>()
        / values.len() as f64
}

/// Sorts series by value. NaN comes last in either direction.
pub(super) fn sorted(mut series: Vector, descending: bool) -> Vector {
    let key = |value: f64| if descending { -value } else { value };
    series
        .sort_by(|(_, a), (_, b)| (a.is_nan().cmp(&b.is_nan())).then(key(*a).total_cmp(&key(*b))));
    series
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Operator {
    Fold(Fold),
    Top,
    Bottom,
    Quantile,
    CountValues,
}

impl Operator {
    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "topk" => Self::Top,
            "bottomk" => Self::Bottom,
            "quantile" => Self::Quantile,
            "count_values" => Self::CountValues,
            _ => Self::Fold(fold(name)?),
        })
    }

    /// Returns the type of the argument that comes before the series, if there is one.
    fn parameter(self) -> Option<Type> {
        match self {
            Self::Fold(_) => None,
            Self::Top | Self::Bottom | Self::Quantile => Some(Type::Scalar),
            Self::CountValues => Some(Type::Text),
        }
    }
}

/// A grouping clause. `by` and `on` keep the listed labels. `without` and `ignoring` drop them,
/// along with the metric name.
#[derive(Clone, Debug, Default)]
pub(super) struct Grouping {
    pub(super) keep: bool,
    pub(super) names: Vec<String>,
}

impl Grouping {
    pub(super) fn key(&self, labels: &Labels) -> Labels {
        let kept = labels.iter().filter(|(name, _)| {
            self.names.contains(name) == self.keep && (self.keep || *name != NAME)
        });
        kept.map(|(name, value)| (name.clone(), value.clone()))
            .collect()
    }
}

#[derive(Clone, Debug)]
pub(super) struct Aggregate {
    operator: Operator,
    by: Option<Grouping>,
    parameter: Option<Expr>,
    pub(super) inner: Expr,
}

impl Aggregate {
    pub(super) fn checked(
        name: &str,
        operator: Operator,
        by: Option<Grouping>,
        mut args: Vec<Expr>,
    ) -> Result<Expr> {
        let takes: Vec<_> = operator
            .parameter()
            .into_iter()
            .chain([Type::Instant])
            .collect();
        super::functions::check_arguments(name, &args, &takes)?;
        if matches!(&args[0], Expr::Text(label) if label.is_empty()) {
            return invalid(format!("{name}: the label name is empty"));
        }
        Ok(Expr::Aggregate(Box::new(Self {
            operator,
            by,
            inner: args.remove(takes.len() - 1),
            parameter: args.pop(),
        })))
    }

    pub(super) fn sorts(&self) -> bool {
        matches!(self.operator, Operator::Top | Operator::Bottom)
    }

    pub(super) fn eval(&self, scope: &Scope, at: u64) -> Result<Vector> {
        let (mut number, mut value_label) = (f64::NAN, None);
        match &self.parameter {
            Some(Expr::Text(label)) => value_label = Some(label),
            Some(scalar) => number = scalar.eval(scope, at)?[0].1,
            None => {}
        }
        if self.sorts() && number.is_nan() {
            return invalid("the number of series to select is NaN");
        }
        let mut groups = BTreeMap::<Labels, Vector>::new();
        for (labels, value) in self.inner.eval(scope, at)? {
            let mut key = self
                .by
                .as_ref()
                .map(|by| by.key(&labels))
                .unwrap_or_default();
            if let Some(label) = value_label {
                key.insert(label.clone(), label_value(value));
            }
            groups.entry(key).or_default().push((labels, value));
        }
        let mut result = Vec::new();
        for (key, series) in groups {
            let values: Vec<f64> = series.iter().map(|it| it.1).collect();
            match self.operator {
                Operator::Fold(fold) => result.push((key, fold(&values))),
                Operator::Quantile => result.push((key, quantile::of_values(number, &values))),
                Operator::CountValues => result.push((key, values.len() as f64)),
                Operator::Top | Operator::Bottom => {
                    let ranked = sorted(series, matches!(self.operator, Operator::Top));
                    result.extend(ranked.into_iter().take(number as usize));
                }
            }
        }
        Ok(result)
    }
}

fn label_value(value: f64) -> String {
    match value {
        f64::INFINITY => "+Inf".into(),
        f64::NEG_INFINITY => "-Inf".into(),
        _ => value.to_string(),
    }
}
