/// Returns the edit distance (Levenshtein distance): the minimum number of insertions, deletions
/// and replacements that turn `a` into `b`.
pub fn edits(a: &str, b: &str, same: &dyn Fn(char, char) -> bool) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for x in a.chars() {
        let mut diagonal = row[0];
        row[0] += 1;
        for (j, &y) in b.iter().enumerate() {
            let replace = diagonal + usize::from(!same(x, y));
            let (delete, insert) = (row[j + 1] + 1, row[j] + 1);
            diagonal = row[j + 1];
            row[j + 1] = replace.min(delete).min(insert);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests;
