use std::cmp::Ordering;

/// Returns the indices of two invoices whose amounts add up to `target`. `invoices` must be sorted
/// by `amount`.
pub fn two_sum_sorted<T>(
    invoices: &[T],
    amount: impl Fn(&T) -> i64,
    target: i64,
) -> Option<(usize, usize)> {
    let mut low = 0;
    // `len() - 1` would underflow for an empty slice.
    let mut high = invoices.len().saturating_sub(1);

    while low < high {
        let sum = amount(&invoices[low]) + amount(&invoices[high]);
        match sum.cmp(&target) {
            Ordering::Equal => return Some((low, high)),
            // Too small even with the largest remaining amount, so `low` isn't in any pair.
            Ordering::Less => low += 1,
            // Too large even with the smallest remaining amount, so `high` isn't in any pair.
            Ordering::Greater => high -= 1,
        }
    }

    None
}

#[cfg(test)]
mod tests;
