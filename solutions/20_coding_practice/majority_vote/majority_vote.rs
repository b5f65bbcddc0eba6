/// Returns the element that makes up more than half of the slice.
pub fn majority(items: &[i64]) -> Option<i64> {
    // Different elements cancel out in pairs, and a majority outlasts all the others together.
    let mut candidate = 0;
    let mut lead = 0;
    for &item in items {
        if lead == 0 {
            candidate = item;
            lead = 1;
        } else if item == candidate {
            lead += 1;
        } else {
            lead -= 1;
        }
    }

    // Some element is left even if there is no majority, so count its votes.
    let votes = items.iter().filter(|&&item| item == candidate).count();
    if votes > items.len() / 2 {
        Some(candidate)
    } else {
        None
    }
}

#[cfg(test)]
mod tests;
