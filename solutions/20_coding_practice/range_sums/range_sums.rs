use std::ops::Range;

/// Answers range sum queries over a list of numbers.
pub struct RangeSums {
    /// `prefix[i]` is the sum of the first `i` numbers, from none of them to all of them.
    prefix: Vec<i64>,
}

impl RangeSums {
    /// Precomputes the data needed to answer queries.
    pub fn new(xs: &[i64]) -> Self {
        let mut prefix = vec![0];
        let mut sum = 0;
        for x in xs {
            sum += x;
            prefix.push(sum);
        }
        Self { prefix }
    }

    /// Returns the sum of the numbers in a range, or `None` if the range is invalid.
    pub fn sum(&self, range: Range<usize>) -> Option<i64> {
        if range.start > range.end || range.end >= self.prefix.len() {
            return None;
        }

        // The numbers before the start are part of both prefix sums, so they cancel out.
        Some(self.prefix[range.end] - self.prefix[range.start])
    }
}

#[cfg(test)]
mod tests;
