/// Returns the length of the longest common subsequence.
pub fn longest_shared<T: PartialEq>(a: &[T], b: &[T]) -> usize {
    // `table[i][j]` is the result for the first `i` elements of `a` and the first `j` of `b`.
    let mut table = vec![vec![0; b.len() + 1]; a.len() + 1];

    for i in 1..=a.len() {
        for j in 1..=b.len() {
            if a[i - 1] == b[j - 1] {
                table[i][j] = table[i - 1][j - 1] + 1;
            } else {
                // At least one of the two last elements is unused.
                table[i][j] = usize::max(table[i - 1][j], table[i][j - 1]);
            }
        }
    }
    table[a.len()][b.len()]
}

#[cfg(test)]
mod tests;
