use std::collections::HashMap;

/// Returns the indices of two amounts that add up to `target`.
pub fn two_sum(amounts: &[i64], target: i64) -> Option<(usize, usize)> {
    let mut seen = HashMap::new();

    for (j, &amount) in amounts.iter().enumerate() {
        let complement = target - amount;
        if let Some(&i) = seen.get(&complement) {
            return Some((i, j));
        }

        // Insert after the lookup, so that an amount can't match itself.
        seen.insert(amount, j);
    }

    None
}

#[cfg(test)]
mod tests;
