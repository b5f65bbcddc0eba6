//! Quantiles of plain values and of classic histograms.

use std::collections::BTreeMap;

use crate::labels::unnamed;
use crate::{Labels, Vector};

/// Interpolates between the two values nearest to a quantile. There must be at least one value.
pub(super) fn of_values(q: f64, values: &[f64]) -> f64 {
    if !(0.0..=1.0).contains(&q) {
        return q * f64::INFINITY;
    }
    let mut values = values.to_vec();
    values.sort_by(|a, b| b.is_nan().cmp(&a.is_nan()).then(a.total_cmp(b)));
    let rank = q * (values.len() - 1) as f64;
    let (lower, weight) = (rank as usize, rank.fract());
    values[lower] * (1.0 - weight) + values[(lower + 1).min(values.len() - 1)] * weight
}

/// Computes the quantile of each histogram. Series that differ only in `le` form one histogram, and
/// series without `le` are ignored.
pub(super) fn of_each(q: f64, series: Vector) -> Vector {
    let mut histograms = BTreeMap::<Labels, Vec<(f64, f64)>>::new();
    for (mut labels, count) in series {
        if let Some(bound) = labels.remove("le").and_then(|le| le.parse().ok()) {
            histograms.entry(labels).or_default().push((bound, count));
        }
    }
    histograms
        .into_iter()
        .map(|(labels, buckets)| (unnamed(labels), quantile(q, &tidied(buckets))))
        .collect()
}

/// Sorts and deduplicates the buckets, makes their counts monotonic, and removes differences caused
/// by rounding.
fn tidied(mut buckets: Vec<(f64, f64)>) -> Vec<(f64, f64)> {
    buckets.sort_by(|a, b| a.0.total_cmp(&b.0));
    let mut highest = 0.0;
    let merged = buckets.chunk_by(|a, b| a.0 == b.0).map(|same| {
        let count: f64 = same.iter().map(|bucket| bucket.1).sum();
        if count.is_nan() || count - highest > 1e-12 * (count + highest) {
            highest = count;
        }
        (same[0].0, highest)
    });
    merged.collect()
}

fn quantile(q: f64, buckets: &[(f64, f64)]) -> f64 {
    if !(0.0..=1.0).contains(&q) {
        return q * f64::INFINITY;
    }
    let [.., _, (f64::INFINITY, total)] = *buckets else {
        return f64::NAN;
    };
    if total == 0.0 {
        return f64::NAN;
    }
    let rank = q * total;
    let (mut lower, mut below) = (0.0, 0.0);
    for (i, &(upper, count)) in buckets[..buckets.len() - 1].iter().enumerate() {
        if count >= rank {
            if i == 0 && upper <= 0.0 {
                return upper;
            }
            return lower + (upper - lower) * ((rank - below) / (count - below));
        }
        (lower, below) = (upper, count);
    }
    lower
}
