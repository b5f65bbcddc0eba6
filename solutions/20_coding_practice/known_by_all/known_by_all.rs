/// Returns the only person who could be the celebrity, or `None` if there are no people.
fn candidate(n: usize, knows: &mut impl FnMut(usize, usize) -> bool) -> Option<usize> {
    if n == 0 {
        return None;
    }
    let mut candidate = 0;
    for other in 1..n {
        // Each query eliminates one of the two people.
        if knows(candidate, other) {
            candidate = other;
        }
    }
    Some(candidate)
}

/// Returns the celebrity: the person who is known by everyone else and knows no one else.
pub fn known_by_all(n: usize, mut knows: impl FnMut(usize, usize) -> bool) -> Option<usize> {
    let candidate = candidate(n, &mut knows)?;
    for other in 0..n {
        if other == candidate {
            continue;
        }
        if !knows(other, candidate) || knows(candidate, other) {
            return None;
        }
    }
    Some(candidate)
}

#[cfg(test)]
mod tests;
