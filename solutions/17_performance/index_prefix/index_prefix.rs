/// Returns the length of the index's usable prefix, according to the leftmost prefix rule.
pub fn useful(index: &[&str], equal: &[&str], range: &[&str]) -> usize {
    // Entries that are equal in the leading columns are adjacent, and sorted by the next column.
    let equality_columns = index
        .iter()
        .take_while(|column| equal.contains(column))
        .count();

    // A range on that next column still selects adjacent entries. It ends the prefix, because the
    // later columns are sorted only within each of its values.
    match index.get(equality_columns) {
        Some(column) if range.contains(column) => equality_columns + 1,
        _ => equality_columns,
    }
}

#[cfg(test)]
mod tests;
