/// Returns row `n` of Pascal's triangle.
pub fn pascal_row(n: usize) -> Vec<u64> {
    let mut row = vec![1];
    for _ in 0..n {
        // Each row depends only on the previous one, so the earlier rows aren't kept.
        let mut next = vec![1; row.len() + 1];
        for i in 1..row.len() {
            next[i] = row[i - 1] + row[i];
        }
        row = next;
    }

    row
}

#[cfg(test)]
mod tests;
