/// Returns the side length of the largest square of ones.
pub fn largest_square<N: Copy + Into<u64>>(plan: &[Vec<N>]) -> usize {
    let columns = plan.first().map_or(0, Vec::len);

    // `sides[r + 1][c + 1]` is the side length of the largest square that ends at `plan[r][c]`.
    // The extra row and column of zeros spare the border a special case.
    let mut sides = vec![vec![0; columns + 1]; plan.len() + 1];
    let mut best = 0;

    for (r, row) in plan.iter().enumerate() {
        for (c, &cell) in row.iter().enumerate() {
            if is_free(cell) {
                let above = sides[r][c + 1];
                let left = sides[r + 1][c];
                let diagonal = sides[r][c];

                let side = 1 + usize::min(above, left).min(diagonal);
                sides[r + 1][c + 1] = side;
                best = best.max(side);
            }
        }
    }
    best
}

fn is_free(cell: impl Into<u64>) -> bool {
    cell.into() == 1
}

#[cfg(test)]
mod tests;
