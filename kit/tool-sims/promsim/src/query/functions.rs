//! Function calls: type checking and evaluation.

use sim_common::yaml::among;

use super::scope::Scope;
use super::window::{self, Window};
use super::{Expr, Type, aggregate, math, number, quantile, relabel};
use crate::Vector;
use crate::error::{Result, invalid, unsupported};
use crate::labels::unnamed;

/// The functions and aggregations of Prometheus 2 and 3 that the simulator doesn't implement.
const UNSUPPORTED: &str = "acos acosh asin asinh atan atanh cos cosh day_of_month \
    day_of_year days_in_month deg double_exponential_smoothing first_over_time histogram_avg \
    histogram_count histogram_fraction histogram_quantiles histogram_stddev histogram_stdvar \
    histogram_sum holt_winters info limit_ratio limitk mad_over_time month pi rad sin sinh \
    sort_by_label sort_by_label_desc tan tanh ts_of_first_over_time ts_of_last_over_time \
    ts_of_max_over_time ts_of_min_over_time year";

#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) name: String,
    pub(super) args: Vec<Expr>,
}

impl Call {
    /// Type-checks a call. The arguments are parsed only if the function is supported.
    pub(super) fn checked(name: &str, args: impl FnOnce() -> Result<Vec<Expr>>) -> Result<Expr> {
        let takes: &[Type] = match name {
            "time" => &[],
            "vector" => &[Type::Scalar],
            "scalar" | "absent" | "sort" | "sort_desc" | "timestamp" => &[Type::Instant],
            "clamp_min" | "clamp_max" => &[Type::Instant, Type::Scalar],
            "clamp" => &[Type::Instant, Type::Scalar, Type::Scalar],
            "round" => &[Type::Instant, Type::Scalar],
            "label_replace" => &[
                Type::Instant,
                Type::Text,
                Type::Text,
                Type::Text,
                Type::Text,
            ],
            "label_join" => &[Type::Instant, Type::Text, Type::Text],
            "histogram_quantile" => &[Type::Scalar, Type::Instant],
            "quantile_over_time" => &[Type::Scalar, Type::Range],
            "predict_linear" => &[Type::Range, Type::Scalar],
            _ if math::function(name).or(math::clock(name)).is_some() => &[Type::Instant],
            _ if window::function(name).is_some() => &[Type::Range],
            _ if among(name, UNSUPPORTED) => {
                return unsupported(
                    format!("the function `{name}`"),
                    "Use functions such as `rate`, `increase`, `histogram_quantile` and `avg_over_time`.",
                );
            }
            _ => return invalid(format!("unknown function `{name}`")),
        };
        let (mut args, mut takes) = (args()?, takes.to_vec());
        match name {
            "round" if args.len() == 1 => args.push(Expr::Number(1.0)),
            "label_join" => takes.resize(args.len().max(takes.len()), Type::Text),
            _ if args.is_empty() && math::clock(name).is_some() => takes.clear(),
            _ => {}
        }
        check_arguments(name, &args, &takes)?;
        Ok(Expr::Call(Self {
            name: name.into(),
            args,
        }))
    }

    pub(super) fn kind(&self) -> Type {
        match self.name.as_str() {
            "time" | "scalar" => Type::Scalar,
            _ => Type::Instant,
        }
    }

    pub(super) fn sorts(&self) -> bool {
        matches!(self.name.as_str(), "sort" | "sort_desc")
    }

    pub(super) fn eval(&self, scope: &Scope, at: u64) -> Result<Vector> {
        let now = at as f64 / 1000.0;
        let arg = |i: usize| self.args[i].eval(scope, at);
        let over_time = |i: usize, function: &dyn Fn(&Window) -> Option<f64>| -> Result<Vector> {
            let windows = self.args[i].windows(scope, at)?.into_iter();
            let values = windows.filter_map(|(labels, window)| Some((labels, function(&window)?)));
            Ok(values.collect())
        };
        Ok(match self.name.as_str() {
            "time" => number(now),
            "vector" => arg(0)?,
            "scalar" => match arg(0)?[..] {
                [(_, value)] => number(value),
                _ => number(f64::NAN),
            },
            "sort" => aggregate::sorted(arg(0)?, false),
            "sort_desc" => aggregate::sorted(arg(0)?, true),
            "timestamp" => match &self.args[0] {
                Expr::Instant(selector) => {
                    let times = selector.instant(scope, at, |time, _| time as f64);
                    each(times, &|time| time / 1000.0)
                }
                _ => each(arg(0)?, &|_| now),
            },
            "clamp_min" => clamped(arg(0)?, arg(1)?[0].1, f64::max),
            "clamp_max" => clamped(arg(0)?, arg(1)?[0].1, f64::min),
            "clamp" => match (arg(1)?[0].1, arg(2)?[0].1) {
                (min, max) if min > max => Vec::new(),
                (min, max) => clamped(clamped(arg(0)?, min, f64::max), max, f64::min),
            },
            "round" => {
                let scale = 1.0 / arg(1)?[0].1;
                each(arg(0)?, &|value| (value * scale + 0.5).floor() / scale)
            }
            "label_replace" => relabel::replace(arg(0)?, [1, 2, 3, 4].map(|i| self.text(i)))?,
            "label_join" => {
                let sources: Vec<_> = (3..self.args.len()).map(|i| self.text(i)).collect();
                relabel::join(arg(0)?, self.text(1), self.text(2), &sources)?
            }
            "histogram_quantile" => quantile::of_each(arg(0)?[0].1, arg(1)?),
            "absent" => self.absent(&arg(0)?),
            "quantile_over_time" => {
                let q = arg(0)?[0].1;
                each(
                    over_time(1, &|window| Some(window.quantile(q)))?,
                    &|value| value,
                )
            }
            "predict_linear" => {
                let seconds = arg(1)?[0].1;
                each(over_time(0, &|window| window.predict(seconds))?, &|value| {
                    value
                })
            }
            name => match (
                window::function(name),
                math::function(name).or(math::clock(name)),
            ) {
                (Some(function), _) => {
                    let result = over_time(0, &function)?;
                    match name {
                        "absent_over_time" => self.absent(&result),
                        "last_over_time" => result,
                        _ => each(result, &|value| value),
                    }
                }
                (_, Some(function)) if self.args.is_empty() => number(function(now)),
                (_, Some(function)) => each(arg(0)?, &function),
                (None, None) => unreachable!("the name was checked during parsing"),
            },
        })
    }

    fn text(&self, index: usize) -> &str {
        match &self.args[index] {
            Expr::Text(text) => text,
            _ => unreachable!("the argument types were checked during parsing"),
        }
    }

    fn absent(&self, found: &Vector) -> Vector {
        match &self.args[0] {
            _ if !found.is_empty() => Vec::new(),
            Expr::Instant(selector) | Expr::Range(selector, _) => {
                vec![(selector.fixed_labels(), 1.0)]
            }
            _ => number(1.0),
        }
    }
}

/// Checks the number and the types of the arguments of a function or an aggregation.
pub(super) fn check_arguments(name: &str, args: &[Expr], takes: &[Type]) -> Result<()> {
    if args.len() != takes.len() {
        return invalid(format!(
            "{name}: expected {} argument(s), got {}",
            takes.len(),
            args.len()
        ));
    }
    args.iter()
        .zip(takes)
        .try_for_each(|(arg, kind)| arg.must_be(*kind, name))
}

/// Applies `change` to each value and drops the metric name.
fn each(vector: Vector, change: &dyn Fn(f64) -> f64) -> Vector {
    vector
        .into_iter()
        .map(|(labels, value)| (unnamed(labels), change(value)))
        .collect()
}

fn clamped(vector: Vector, limit: f64, choose: fn(f64, f64) -> f64) -> Vector {
    each(vector, &|value| {
        if value.is_nan() || limit.is_nan() {
            f64::NAN
        } else {
            choose(value, limit)
        }
    })
}
