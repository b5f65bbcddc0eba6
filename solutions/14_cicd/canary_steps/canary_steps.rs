pub mod pairs;

#[derive(Debug, Clone, Copy)]
pub struct Request {
    pub millis: u32,
    pub failed: bool,
}

const ROLLED_BACK: u32 = 0;
const PROMOTED: u32 = 100;
/// The percentages of traffic that a healthy canary goes through.
const SHARES: [u32; 5] = [1, 5, 25, 50, PROMOTED];
/// The canary's error rate may exceed the baseline's by this many percentage points.
const ERROR_MARGIN_POINTS: usize = 2;

pub struct Canary {
    min_requests: usize,
    share: u32,
    /// The requests that each group has served at the current share.
    baseline: Vec<Request>,
    canary: Vec<Request>,
}

impl Canary {
    /// `least` is at least 1.
    pub fn new(least: usize) -> Self {
        Self {
            min_requests: least,
            share: SHARES[0],
            baseline: Vec::new(),
            canary: Vec::new(),
        }
    }

    /// Returns the percentage of traffic that the canary should now receive.
    pub fn observe(&mut self, baseline: &[Request], canary: &[Request]) -> u32 {
        if matches!(self.share, ROLLED_BACK | PROMOTED) {
            return self.share;
        }

        self.baseline.extend(baseline);
        self.canary.extend(canary);

        let baseline_latencies = latencies(&self.baseline);
        let canary_latencies = latencies(&self.canary);
        let verdict = pairs::verdict(&baseline_latencies, &canary_latencies, self.min_requests);

        self.share = match verdict {
            // Too few requests prove nothing either way, so keep collecting.
            pairs::Verdict::Wait => return self.share,
            pairs::Verdict::Good if !fails_more(&self.baseline, &self.canary) => {
                next_share(self.share)
            }
            _ => ROLLED_BACK,
        };

        // Start over, because the good results so far would dilute a problem that only appears
        // under more traffic.
        self.baseline.clear();
        self.canary.clear();
        self.share
    }
}

fn next_share(current: u32) -> u32 {
    let next = SHARES.into_iter().find(|&share| share > current);
    next.unwrap_or(PROMOTED)
}

fn latencies(requests: &[Request]) -> Vec<u32> {
    requests.iter().map(|request| request.millis).collect()
}

/// Returns whether the canary's error rate exceeds the baseline's by more than the margin.
fn fails_more(baseline: &[Request], canary: &[Request]) -> bool {
    let failed = |requests: &[Request]| requests.iter().filter(|request| request.failed).count();

    // Both percentages are multiplied by both request counts, so that nothing is rounded.
    let canary_rate = 100 * failed(canary) * baseline.len();
    let baseline_rate = 100 * failed(baseline) * canary.len();
    let margin = ERROR_MARGIN_POINTS * baseline.len() * canary.len();
    canary_rate > baseline_rate + margin
}

#[cfg(test)]
mod tests;
