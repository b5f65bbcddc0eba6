mod stats;

use stats::{Verdict, Window, two_sided_p};

const MIN_REQUESTS: u64 = 5000;
const MIN_LATENCY_SAMPLES: usize = 100;
const MIN_STAGE_SECONDS: u64 = 300;
const ROLLED_BACK: u8 = 0;

/// Returns U and the two-sided p-value.
pub fn mann_whitney(a: &[f64], b: &[f64]) -> (f64, f64) {
    // Sort both samples together. The flag marks the values that came from `a`.
    let mut combined: Vec<_> = a
        .iter()
        .map(|&x| (x, true))
        .chain(b.iter().map(|&x| (x, false)))
        .collect();
    combined.sort_by(|x, y| x.0.total_cmp(&y.0));

    let mut u = 0.0;
    let mut tie_correction = 0.0;
    let mut b_below = 0.0;
    for group in combined.chunk_by(|x, y| x.0 == y.0) {
        let size = group.len() as f64;
        let from_a = group.iter().filter(|(_, is_a)| *is_a).count() as f64;
        let from_b = size - from_a;

        // Each value from `a` beats every smaller value from `b`, and a tie counts as half.
        u += from_a * (b_below + from_b / 2.0);
        b_below += from_b;
        tie_correction += size * size * size - size;
    }

    // If all values are equal, the variance is 0 and there is no evidence of a difference.
    if combined[0].0 == combined[combined.len() - 1].0 {
        return (u, 1.0);
    }

    // U is approximately normal around `pairs / 2`. The 0.5 is the continuity correction.
    let pairs = a.len() as f64 * b.len() as f64;
    let total = combined.len() as f64;
    let variance = pairs / 12.0 * (total + 1.0 - tie_correction / (total * (total - 1.0)));
    let z = ((u - pairs / 2.0).abs() - 0.5).max(0.0) / variance.sqrt();
    (u, two_sided_p(z))
}

pub fn judge(baseline: &Window, canary: &Window, alpha: f64) -> Verdict {
    let is_too_small = |window: &Window| {
        window.requests < MIN_REQUESTS || window.latencies.len() < MIN_LATENCY_SAMPLES
    };
    if is_too_small(baseline) || is_too_small(canary) {
        return Verdict::Inconclusive;
    }

    // Errors: a two-proportion z-test.
    let (m, n) = (canary.requests as f64, baseline.requests as f64);
    let difference = canary.errors as f64 / m - baseline.errors as f64 / n;
    let pooled_rate = (canary.errors + baseline.errors) as f64 / (m + n);
    let standard_error = (pooled_rate * (1.0 - pooled_rate) * (1.0 / m + 1.0 / n)).sqrt();
    let more_errors = difference > 0.0 && two_sided_p(difference / standard_error) < alpha;

    // Latency: a rank test, because a few outliers would dominate a comparison of means. The
    // p-value is two-sided, so U has to say which side is slower.
    let (u, p) = mann_whitney(&canary.latencies, &baseline.latencies);
    let pairs = canary.latencies.len() as f64 * baseline.latencies.len() as f64;
    let slower = u > pairs / 2.0 && p < alpha;

    if more_errors || slower {
        Verdict::Fail
    } else {
        Verdict::Pass
    }
}

/// The Bonferroni correction: eight tests (two metrics in four stages) share a false positive
/// budget of 2%.
const ALPHA: f64 = 0.02 / 8.0;

pub struct Rollout {
    /// The percentage of traffic that the canary receives.
    share: u8,
    stage_start: u64,
    /// The current stage's data for the baseline and for the canary.
    windows: [Window; 2],
}

impl Rollout {
    /// Starts the first stage. Times are in seconds and never decrease.
    pub fn new(now: u64) -> Self {
        Self {
            share: 1,
            stage_start: now,
            windows: Default::default(),
        }
    }

    /// Takes what both groups served since the last call, and returns the canary's new share.
    pub fn tick(&mut self, now: u64, baseline: &Window, canary: &Window) -> u8 {
        let next_share = match self.share {
            1 => 5,
            5 => 25,
            25 => 50,
            50 => 100,
            // A rollback and a full rollout are both final.
            _ => return self.share,
        };

        for (total, window) in self.windows.iter_mut().zip([baseline, canary]) {
            total.requests += window.requests;
            total.errors += window.errors;
            total.latencies.extend(&window.latencies);
        }

        // Run the tests once per stage. Peeking at every tick would multiply the false positives.
        if now - self.stage_start >= MIN_STAGE_SECONDS {
            let [baseline_total, canary_total] = &self.windows;
            match judge(baseline_total, canary_total, ALPHA) {
                Verdict::Inconclusive => {}
                Verdict::Fail => self.share = ROLLED_BACK,
                Verdict::Pass => {
                    *self = Self {
                        share: next_share,
                        ..Self::new(now)
                    }
                }
            }
        }
        self.share
    }
}

#[cfg(test)]
mod tests;
