/// Recolors the region that contains the given cell.
pub fn fill(image: &mut [Vec<u8>], row: usize, col: usize, color: u8) {
    let old = image[row][col];

    // The new color marks a cell as visited, which only works if it differs from the old one.
    if old != color {
        paint(image, row, col, old, color);
    }
}

/// Runs a depth-first search (DFS) through the cells that still have the old color.
fn paint(image: &mut [Vec<u8>], row: usize, col: usize, old: u8, new: u8) {
    if image[row][col] != old {
        return;
    }
    image[row][col] = new;

    if row > 0 {
        paint(image, row - 1, col, old, new);
    }
    if row + 1 < image.len() {
        paint(image, row + 1, col, old, new);
    }
    if col > 0 {
        paint(image, row, col - 1, old, new);
    }
    if col + 1 < image[row].len() {
        paint(image, row, col + 1, old, new);
    }
}

#[cfg(test)]
mod tests;
