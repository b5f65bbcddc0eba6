use std::collections::{BTreeMap, BTreeSet};

/// The reason why no order of the letters can explain the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderError {
    /// A word is directly followed by a shorter word that is its prefix.
    Prefix,
    /// The constraints on the letters contradict each other.
    Cycle,
}

/// Returns an order of the letters under which the words are sorted.
pub fn alien_order(words: &[&str]) -> Result<Vec<char>, OrderError> {
    let mut in_degree: BTreeMap<char, usize> = BTreeMap::new();
    for letter in words.iter().flat_map(|word| word.chars()) {
        in_degree.insert(letter, 0);
    }
    let mut successors: BTreeMap<char, BTreeSet<char>> = BTreeMap::new();
    for pair in words.windows(2) {
        let mut differences = pair[0].chars().zip(pair[1].chars()).filter(|(a, b)| a != b);
        if let Some((a, b)) = differences.next() {
            if successors.entry(a).or_default().insert(b) {
                *in_degree.entry(b).or_default() += 1;
            }
        } else if pair[0].len() > pair[1].len() {
            return Err(OrderError::Prefix);
        }
    }
    let mut ready: BTreeSet<char> = in_degree
        .keys()
        .copied()
        .filter(|c| in_degree[c] == 0)
        .collect();
    let mut order = Vec::new();
    while let Some(letter) = ready.pop_first() {
        order.push(letter);
        for next in successors.remove(&letter).unwrap_or_default() {
            let degree = in_degree.entry(next).or_default();
            *degree -= 1;
            if *degree == 0 {
                ready.insert(next);
            }
        }
    }
    if order.len() < in_degree.len() {
        return Err(OrderError::Cycle);
    }
    Ok(order)
}

#[cfg(test)]
mod tests;
