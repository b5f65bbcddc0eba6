use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
pub struct Sample {
    /// In milliseconds, like `start` and `end`.
    pub at: u64,
    /// Finite and non-negative.
    pub value: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    /// Label values are never empty.
    pub labels: BTreeMap<String, String>,
    pub value: f64,
}

/// Sample timestamps are strictly increasing, and `start < end`.
pub fn increase(samples: &[Sample], start: u64, end: u64) -> Option<f64> {
    let from = samples.partition_point(|sample| sample.at <= start);
    let to = samples.partition_point(|sample| sample.at <= end);
    let inside = &samples[from..to];
    let [first, .., last] = inside else {
        return None;
    };

    // A counter only decreases when it is reset, so it has grown from 0 to the new value.
    let steps = inside.windows(2).map(|pair| (pair[0].value, pair[1].value));
    let growth: f64 = steps.map(|(a, b)| if b < a { b } else { b - a }).sum();

    let covered = (last.at - first.at) as f64;
    let step = covered / (inside.len() - 1) as f64;

    // Extrapolate to the edges of the window. A gap that is clearly longer than a step means that
    // the series began or ended inside the window, so assume only half a step.
    let extend = |gap: f64| if gap >= 1.1 * step { step / 2.0 } else { gap };
    let mut left = extend((first.at - start) as f64);
    let right = extend((end - last.at) as f64);
    if growth > 0.0 {
        // Extrapolating any further back would make the counter negative.
        left = left.min(covered * first.value / growth);
    }
    Some(growth * (covered + left + right) / covered)
}

pub fn rate(samples: &[Sample], start: u64, end: u64) -> Option<f64> {
    Some(increase(samples, start, end)? / ((end - start) as f64 / 1000.0))
}

/// Requires `0 < q <= 1`. Each bucket is `(bound, count)`, and buckets can be in any order. Bounds
/// are positive and distinct. Counts are cumulative and can be fractional.
pub fn histogram_quantile(q: f64, buckets: &[(f64, f64)]) -> f64 {
    let mut buckets = buckets.to_vec();
    buckets.sort_by(|a, b| a.0.total_cmp(&b.0));
    let Some((f64::INFINITY, total)) = buckets.pop() else {
        return f64::NAN;
    };
    if buckets.is_empty() || total == 0.0 {
        return f64::NAN;
    }

    // Only the counts are known, so assume that the values are spread evenly within a bucket.
    let rank = q * total;
    let (mut lower, mut below) = (0.0, 0.0);
    for (upper, count) in buckets {
        if count >= rank {
            return lower + (upper - lower) * (rank - below) / (count - below);
        }
        (lower, below) = (upper, count);
    }

    // The rank is in the `+Inf` bucket, which has no upper bound to interpolate to.
    lower
}

/// PromQL's `sum by (labels) (series)`.
pub fn sum_by(series: &[Series], labels: &[&str]) -> Vec<Series> {
    let mut sums = BTreeMap::new();
    for member in series {
        let mut kept = member.labels.clone();
        kept.retain(|name, _| labels.contains(&name.as_str()));
        *sums.entry(kept).or_insert(0.0) += member.value;
    }
    sums.into_iter()
        .map(|(labels, value)| Series { labels, value })
        .collect()
}

/// Each series is one bucket. Its `le` label holds the bound, which `parse::<f64>()` can parse,
/// including `+Inf`. All servers use the same bounds and format them the same way.
pub fn overall_quantile(q: f64, series: &[Series]) -> f64 {
    // Quantiles can't be averaged. Add up the buckets first, and then compute a single quantile.
    let bucket = |sum: &Series| Some((sum.labels.get("le")?.parse().ok()?, sum.value));
    let buckets: Vec<_> = sum_by(series, &["le"]).iter().filter_map(bucket).collect();
    histogram_quantile(q, &buckets)
}

#[cfg(test)]
mod tests;
