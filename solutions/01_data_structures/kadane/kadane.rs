use std::ops::Range;

/// Returns the range and the sum of the contiguous subarray with the largest sum.
pub fn max_sum_run(values: Vec<i64>) -> Option<(Range<usize>, i64)> {
    if values.is_empty() {
        return None;
    }

    let mut best_range = 0..1;
    let mut best_sum = values[0];
    // The start and sum of the best subarray that ends at the current value.
    let mut start = 0;
    let mut sum = 0;

    for (i, &value) in values.iter().enumerate() {
        // A prefix with a negative sum only drags down what follows, so start over.
        if sum < 0 {
            start = i;
            sum = 0;
        }
        sum += value;

        if sum > best_sum {
            best_range = start..i + 1;
            best_sum = sum;
        }
    }

    Some((best_range, best_sum))
}

#[cfg(test)]
mod tests;
