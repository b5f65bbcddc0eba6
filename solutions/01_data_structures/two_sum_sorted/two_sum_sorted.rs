/// Returns the indices of two invoices whose amounts add up to `target`. `invoices` must be sorted
/// by `amount`.
pub fn two_sum_sorted<T>(
    invoices: &[T],
    amount: impl Fn(&T) -> i64,
    target: i64,
) -> Option<(usize, usize)> {
    if invoices.is_empty() {
        return None;
    }

    let mut low = 0;
    let mut high = invoices.len() - 1;
    while low < high {
        let sum = amount(&invoices[low]) + amount(&invoices[high]);
        if sum == target {
            return Some((low, high));
        }

        if sum < target {
            // Too small even with the largest remaining amount, so `low` isn't in any pair.
            low += 1;
        } else {
            // Too large even with the smallest remaining amount, so `high` isn't in any pair.
            high -= 1;
        }
    }

    None
}

#[cfg(test)]
mod tests;
