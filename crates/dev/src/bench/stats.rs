//! Percentiles of benchmark samples.

use std::time::Duration;

/// The samples of one measurement.
#[derive(Clone, Debug, Default)]
pub(super) struct Samples(Vec<f64>);

impl Samples {
    pub(super) fn push(&mut self, sample: f64) {
        self.0.push(sample);
    }

    pub(super) fn push_time(&mut self, time: Duration) {
        self.0.push(millis(time));
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns the median. For an even number of samples, this is the lower of the middle two.
    pub(super) fn median(&self) -> f64 {
        self.percentile(50)
    }

    pub(super) fn p90(&self) -> f64 {
        self.percentile(90)
    }

    pub(super) fn p95(&self) -> f64 {
        self.percentile(95)
    }

    /// Returns a percentile by the nearest-rank method.
    pub(super) fn percentile(&self, percent: usize) -> f64 {
        let mut sorted = self.0.clone();
        sorted.sort_by(f64::total_cmp);
        let rank = (sorted.len() * percent).div_ceil(100).max(1);
        sorted.get(rank - 1).copied().unwrap_or(f64::NAN)
    }
}

impl FromIterator<f64> for Samples {
    fn from_iter<I: IntoIterator<Item = f64>>(samples: I) -> Self {
        Self(samples.into_iter().collect())
    }
}

pub(super) fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_the_nearest_rank_method() {
        let mut samples = Samples::default();
        for number in (1..=20).rev() {
            samples.push(f64::from(number));
        }
        assert_eq!((samples.median(), samples.p95()), (10.0, 19.0));
        samples.push(100.0);
        assert_eq!((samples.median(), samples.p95()), (11.0, 20.0));
        assert!(Samples::default().median().is_nan());
    }
}
