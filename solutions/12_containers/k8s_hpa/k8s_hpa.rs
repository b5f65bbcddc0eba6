/// A timestamp or duration in seconds.
pub type Secs = u64;

/// The metric reading for one pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// The pod is ready and uses this percentage of its request (0 to 1,000).
    Percent(u32),
    /// The pod is still starting and uses this percentage to do so.
    NotReady(u32),
    /// No reading is available.
    Missing,
}

#[derive(Clone, Debug)]
pub struct Metric {
    /// The target average, in percent (1 to 100).
    pub target: u32,
    /// One reading per current pod (1 to 1,000 pods).
    pub readings: Vec<Reading>,
}

/// At most `pods` pods in `period` seconds.
#[derive(Clone, Copy, Debug)]
pub struct Policy {
    pub pods: u32,
    pub period: Secs,
}

#[derive(Clone, Copy, Debug)]
pub struct HpaSpec {
    pub min: u32,
    pub max: u32,
    /// The stabilization window. It may be 0.
    pub window: Secs,
    pub up: Policy,
    pub down: Policy,
}

/// An average within this percentage of the target causes no scaling.
const TOLERANCE_PERCENT: u32 = 10;

/// Returns the number of pods that this metric calls for.
pub fn recommend(metric: &Metric) -> u32 {
    let current = metric.readings.len() as u32;
    let (mut sum, mut count, mut missing) = (0, 0, 0);
    for reading in &metric.readings {
        match reading {
            Reading::Percent(percent) => {
                sum += percent;
                count += 1;
            }
            // A starting pod's usage says nothing about the load.
            Reading::NotReady(_) => {}
            Reading::Missing => missing += 1,
        }
    }

    // Comparing sums instead of averages avoids division. With no readings, both are 0.
    let direction = u32::cmp(&sum, &(count * metric.target));
    if direction.is_eq() {
        return current;
    }

    // Assume whatever argues against the change. Before scaling up, the pods without a usable
    // reading count as idle. Before scaling down, the missing ones count as 100% busy.
    if direction.is_gt() {
        count = current;
    } else {
        sum += 100 * missing;
        count += missing;
    }

    // Don't scale for a small deviation, or if those assumptions have reversed the direction.
    let target_sum = count * metric.target;
    let within_tolerance = sum.abs_diff(target_sum) * 100 <= target_sum * TOLERANCE_PERCENT;
    if within_tolerance || sum.cmp(&target_sum) != direction {
        return current;
    }
    sum.div_ceil(metric.target)
}

/// Timestamped values.
#[derive(Default)]
struct History(Vec<(Secs, u32)>);

impl History {
    fn record(&mut self, now: Secs, value: u32) {
        self.0.push((now, value));
    }

    /// Returns the values that are less than `span` old and discards the rest.
    fn recent(&mut self, now: Secs, span: Secs) -> impl Iterator<Item = u32> {
        self.0.retain(|&(at, _)| now - at < span);
        self.0.iter().map(|&(_, value)| value)
    }
}

pub struct Hpa {
    spec: HpaSpec,
    recommended: History,
    added: History,
    removed: History,
}

impl Hpa {
    pub fn new(spec: HpaSpec) -> Self {
        Self {
            spec,
            recommended: History::default(),
            added: History::default(),
            removed: History::default(),
        }
    }

    /// Returns the number of pods to run as of `now`. There is at least one metric.
    pub fn desired(&mut self, now: Secs, current: u32, metrics: &[Metric]) -> u32 {
        let spec = self.spec;
        let recommendation = metrics.iter().map(recommend).max().unwrap_or(current);

        // Scale up at once, but scale down only as far as the whole stabilization window agrees, so
        // that a brief lull doesn't remove pods.
        let window = self.recommended.recent(now, spec.window);
        let scale_down_floor = window.max().unwrap_or(0).min(current);
        let goal = recommendation.max(scale_down_floor);

        // The policy limits all the calls in a period together, so subtract what they have used.
        let added: u32 = self.added.recent(now, spec.up.period).sum();
        let removed: u32 = self.removed.recent(now, spec.down.period).sum();
        let upper_limit = current.saturating_add(spec.up.pods - added);
        let lower_limit = current.saturating_sub(spec.down.pods - removed);
        let result = goal
            .clamp(lower_limit, upper_limit)
            .clamp(spec.min, spec.max);

        // Record the recommendation, not the result, which the limits may have changed.
        self.recommended.record(now, recommendation);
        self.added.record(now, result.saturating_sub(current));
        self.removed.record(now, current.saturating_sub(result));
        result
    }
}

#[cfg(test)]
mod tests;
