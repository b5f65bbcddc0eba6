/// Returns the largest sum of `k` consecutive numbers.
pub fn best_window_sum(xs: &[i32], k: usize) -> Option<i64> {
    if k == 0 || k > xs.len() {
        return None;
    }

    let mut sum: i64 = xs[..k].iter().map(|&x| i64::from(x)).sum();
    let mut best = sum;
    for i in k..xs.len() {
        // When the window moves by one, `xs[i]` enters it and `xs[i - k]` leaves.
        sum += i64::from(xs[i] - xs[i - k]);
        best = best.max(sum);
    }

    Some(best)
}

#[cfg(test)]
mod tests;
