/// Returns the number of connected areas of land.
pub fn islands(map: &[Vec<u8>]) -> usize {
    let (rows, columns) = (map.len(), map.first().map_or(0, Vec::len));
    let is_land = |r: usize, c: usize| map[r][c] == 1;
    let mut visited = vec![vec![false; columns]; rows];
    let mut count = 0;
    for row in 0..rows {
        for column in 0..columns {
            if visited[row][column] || !is_land(row, column) {
                continue;
            }
            count += 1;
            // An iterative depth-first search (DFS) marks the whole island.
            visited[row][column] = true;
            let mut stack = vec![(row, column)];
            while let Some(cell) = stack.pop() {
                for (r, c) in beside(cell, rows, columns) {
                    if !visited[r][c] && is_land(r, c) {
                        visited[r][c] = true;
                        stack.push((r, c));
                    }
                }
            }
        }
    }
    count
}

/// Given: returns the neighbors above, below, left and right of a cell that are in bounds.
fn beside(
    (row, column): (usize, usize),
    rows: usize,
    columns: usize,
) -> impl Iterator<Item = (usize, usize)> {
    [
        (row.wrapping_sub(1), column),
        (row + 1, column),
        (row, column.wrapping_sub(1)),
        (row, column + 1),
    ]
    .into_iter()
    .filter(move |&(r, c)| r < rows && c < columns)
}

#[cfg(test)]
mod tests;
