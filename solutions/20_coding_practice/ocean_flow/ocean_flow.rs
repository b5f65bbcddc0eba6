/// Returns the cells from which water reaches both oceans.
pub fn reaches_both(heights: &[Vec<u32>]) -> Vec<(usize, usize)> {
    let (rows, columns) = (heights.len(), heights.first().map_or(0, Vec::len));
    let (mut top_left, mut bottom_right) = (Vec::new(), Vec::new());
    for r in 0..rows {
        for c in 0..columns {
            if r == 0 || c == 0 {
                top_left.push((r, c));
            }
            if r == rows - 1 || c == columns - 1 {
                bottom_right.push((r, c));
            }
        }
    }
    let first = search_uphill(heights, top_left);
    let second = search_uphill(heights, bottom_right);
    let mut both = Vec::new();
    for r in 0..rows {
        for c in 0..columns {
            if first[r][c] && second[r][c] {
                both.push((r, c));
            }
        }
    }
    both
}

/// Marks the cells that drain to `coast`, using a multi-source depth-first search (DFS).
fn search_uphill(heights: &[Vec<u32>], coast: Vec<(usize, usize)>) -> Vec<Vec<bool>> {
    let (rows, columns) = (heights.len(), heights.first().map_or(0, Vec::len));
    let mut visited = vec![vec![false; columns]; rows];
    let mut stack = coast;
    while let Some((r, c)) = stack.pop() {
        if visited[r][c] {
            continue;
        }
        visited[r][c] = true;
        let height = heights[r][c];
        for (y, x) in beside((r, c), rows, columns) {
            if heights[y][x] >= height {
                stack.push((y, x));
            }
        }
    }
    visited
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
