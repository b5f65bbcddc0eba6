/// Returns the edit distance (Levenshtein distance): the minimum number of insertions, deletions
/// and replacements that turn `a` into `b`.
pub fn edits(a: &str, b: &str, same: &dyn Fn(char, char) -> bool) -> usize {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();

    // `table[i][j]` is the distance from the first `i` chars of `a` to the first `j` of `b`.
    let mut table = vec![vec![0; b.len() + 1]; a.len() + 1];
    for i in 0..=a.len() {
        for j in 0..=b.len() {
            if i == 0 || j == 0 {
                // One prefix is empty, so each char of the other takes one edit.
                table[i][j] = i + j;
            } else if same(a[i - 1], b[j - 1]) {
                table[i][j] = table[i - 1][j - 1];
            } else {
                let replace = table[i - 1][j - 1];
                let delete = table[i - 1][j];
                let insert = table[i][j - 1];
                table[i][j] = 1 + replace.min(delete).min(insert);
            }
        }
    }
    table[a.len()][b.len()]
}

#[cfg(test)]
mod tests;
