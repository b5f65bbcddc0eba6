/// Returns the area of the largest rectangle under the bars.
pub fn largest_rectangle(heights: &[u64]) -> u64 {
    // A monotonic stack with the start and height of each rectangle that can still grow, in order
    // of increasing height.
    let mut stack: Vec<(usize, u64)> = Vec::new();
    let mut best = 0;
    for i in 0..=heights.len() {
        // A sentinel bar of height 0 closes all remaining rectangles.
        let height = if i < heights.len() { heights[i] } else { 0 };
        let mut start = i;
        while let Some(&(top_start, top_height)) = stack.last()
            && top_height >= height
        {
            stack.pop();
            best = best.max(top_height * (i - top_start) as u64);
            start = top_start;
        }
        stack.push((start, height));
    }
    best
}

#[cfg(test)]
mod tests;
