//! The formulas of FSRS 5, with its default weights and a desired retention of 90%.

use super::rating::Rating;

const W: [f64; 17] = [
    0.4072, 1.1829, 3.1262, 15.4722, 7.2102, 0.5316, 1.0651, 0.0234, 1.616, 0.1544, 1.0824, 1.9813,
    0.0953, 0.2975, 2.2042, 0.2407, 2.9466,
];

/// How well something is remembered.
#[derive(Clone, Copy)]
pub(crate) struct Memory {
    /// From 1 to 10.
    difficulty: f64,
    /// The number of days until the probability of recall falls to 90%.
    stability: f64,
}

impl Memory {
    /// Applies a review that came `days` after the last one. Returns the days until the next.
    pub(crate) fn review(memory: &mut Option<Self>, days: f64, rating: Rating) -> i64 {
        let outcomes = [Rating::Again, Rating::Hard, Rating::Good, Rating::Easy]
            .map(|rating| memory.map_or(Self::new(rating), |it| it.after(days, rating)));
        *memory = Some(outcomes[rating as usize]);
        let mut intervals = outcomes.map(|it| it.stability.round().clamp(1.0, 36_500.0));
        // A better rating always gets a longer interval.
        intervals[0] = intervals[0].min(intervals[1]);
        for index in 1..intervals.len() {
            intervals[index] = intervals[index].max(intervals[index - 1] + 1.0);
        }
        intervals[rating as usize] as i64
    }

    fn new(rating: Rating) -> Self {
        Self {
            difficulty: W[4] - (W[5] * f64::from(rating as u8)).exp() + 1.0,
            stability: W[rating as usize],
        }
    }

    fn after(self, days: f64, rating: Rating) -> Self {
        let d = self.difficulty;
        let s = self.stability;
        let forgotten = 1.0 - (1.0 + 19.0 / 81.0 * days / s).powf(-0.5);
        let growth = W[8].exp() * (11.0 - d) * s.powf(-W[9]) * (forgotten * W[10]).exp_m1();
        let lapse = W[11] * d.powf(-W[12]) * ((s + 1.0).powf(W[13]) - 1.0);

        let (d, stability) = match rating {
            // Without the cap, forgetting a long-overdue item would increase its stability.
            Rating::Again => (d + 2.0 * W[6], (lapse * (forgotten * W[14]).exp()).min(s)),
            Rating::Hard => (d + W[6], s * (1.0 + growth * W[15])),
            Rating::Good => (d, s * (1.0 + growth)),
            Rating::Easy => (d - W[6], s * (1.0 + growth * W[16])),
        };

        let reverted = W[7] * Self::new(Rating::Easy).difficulty + (1.0 - W[7]) * d;
        Self {
            difficulty: reverted.clamp(1.0, 10.0),
            stability,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Rating::*;

    /// The expected intervals come from `rs-fsrs` 1.2.1, which earlier releases used.
    #[test]
    fn intervals_match_the_reference_implementation() {
        let mut memory = None;
        let days = [0.0, 3.0, 12.0, 20.0, 90.0, 0.0, 2.0, 6.0];
        let ratings = [Good, Good, Hard, Easy, Again, Again, Good, Easy];
        let intervals = std::array::from_fn(|n| Memory::review(&mut memory, days[n], ratings[n]));
        assert_eq!(intervals, [3, 11, 18, 120, 6, 1, 3, 19]);
    }

    #[test]
    fn forgetting_never_lengthens_the_interval() {
        for first in [Again, Hard, Good, Easy] {
            for days in [0.0, 1.0, 30.0, 120.0, 180.0, 3650.0] {
                let mut memory = None;
                let before = Memory::review(&mut memory, 0.0, first);
                let after = Memory::review(&mut memory, days, Again);
                assert!(after <= before, "{first:?}, forgotten after {days} days");
            }
        }
    }
}
