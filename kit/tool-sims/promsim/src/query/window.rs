//! Functions over range vectors, such as `rate`.

use super::{aggregate, quantile};

/// The samples in a range, of which there is at least one. Times are in seconds from the start of
/// the range.
pub(super) struct Window {
    times: Vec<f64>,
    values: Vec<f64>,
    length: f64,
    /// The evaluation time, which differs from the end of the range if there is an `offset` or `@`.
    now: f64,
}

/// Looks up a range function by name.
pub(super) fn function(name: &str) -> Option<fn(&Window) -> Option<f64>> {
    Some(match name {
        "increase" => |w| w.increase(),
        "rate" => |w| Some(w.increase()? / w.length),
        "delta" => |w| w.stretched(w.values.last()? - w.values[0], f64::INFINITY),
        "irate" => |w| {
            let ([a, b], [from, to]) = (w.values.last_chunk()?, w.times.last_chunk()?);
            Some(growth((*a, *b)) / (to - from))
        },
        "idelta" => |w| w.values.last_chunk().map(|[a, b]| b - a),
        "deriv" => |w| Some(w.regression()?.0),
        "resets" => |w| Some(w.steps().filter(|(a, b)| b < a).count() as f64),
        "changes" => |w| {
            Some(
                w.steps()
                    .filter(|(a, b)| a != b && !(a.is_nan() && b.is_nan()))
                    .count() as f64,
            )
        },
        "last_over_time" => |w| w.values.last().copied(),
        "present_over_time" | "absent_over_time" => |_| Some(1.0),
        "sum_over_time" => |w| w.folded("sum"),
        "avg_over_time" => |w| w.folded("avg"),
        "min_over_time" => |w| w.folded("min"),
        "max_over_time" => |w| w.folded("max"),
        "count_over_time" => |w| w.folded("count"),
        "stddev_over_time" => |w| w.folded("stddev"),
        "stdvar_over_time" => |w| w.folded("stdvar"),
        _ => return None,
    })
}

fn growth((from, to): (f64, f64)) -> f64 {
    if to < from { to } else { to - from }
}

impl Window {
    pub(super) fn new(
        points: &[(u64, Option<f64>)],
        end: u64,
        range: u64,
        now: u64,
    ) -> Option<Self> {
        let (mut times, mut values) = (Vec::new(), Vec::new());
        for &(at, value) in points {
            if let Some(value) = value {
                times.push((range - (end - at)) as f64 / 1000.0);
                values.push(value);
            }
        }
        let length = range as f64 / 1000.0;
        (!values.is_empty()).then_some(Self {
            times,
            values,
            length,
            now: length + (now as f64 - end as f64) / 1000.0,
        })
    }

    pub(super) fn quantile(&self, q: f64) -> f64 {
        quantile::of_values(q, &self.values)
    }

    /// Predicts the value `seconds` after the evaluation time.
    pub(super) fn predict(&self, seconds: f64) -> Option<f64> {
        let (slope, current) = self.regression()?;
        Some(current + slope * seconds)
    }

    /// Returns the slope of the least-squares line, and its value at the evaluation time.
    fn regression(&self) -> Option<(f64, f64)> {
        let [first, _, ..] = self.values[..] else {
            return None;
        };
        if first.is_finite() && self.values.iter().all(|value| *value == first) {
            return Some((0.0, first));
        }
        let (time, value) = (aggregate::mean(&self.times), aggregate::mean(&self.values));
        let (mut covariance, mut variance) = (0.0, 0.0);
        for (x, y) in self.times.iter().zip(&self.values) {
            covariance += (x - time) * (y - value);
            variance += (x - time).powi(2);
        }
        let slope = covariance / variance;
        Some((slope, value + slope * (self.now - time)))
    }

    fn steps(&self) -> impl Iterator<Item = (f64, f64)> {
        self.values.windows(2).map(|pair| (pair[0], pair[1]))
    }

    fn folded(&self, name: &str) -> Option<f64> {
        Some(aggregate::fold(name)?(&self.values))
    }

    fn increase(&self) -> Option<f64> {
        let grown: f64 = self.steps().map(growth).sum();
        let first = self.values[0];
        let to_zero = if grown > 0.0 && first >= 0.0 {
            first / grown
        } else {
            f64::INFINITY
        };
        self.stretched(grown, to_zero)
    }

    /// Extrapolates a change to the whole range. Backward extrapolation is limited to `most_back`
    /// times the interval that the samples cover.
    fn stretched(&self, change: f64, most_back: f64) -> Option<f64> {
        let [first, .., last] = self.times[..] else {
            return None;
        };
        let covered = last - first;
        let step = covered / (self.times.len() - 1) as f64;
        let reach = |gap: f64| if gap < step * 1.1 { gap } else { step / 2.0 };
        let added = reach(first).min(covered * most_back) + reach(self.length - last);
        Some(change * (covered + added) / covered)
    }
}
