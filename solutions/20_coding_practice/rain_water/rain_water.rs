/// Returns the amount of water trapped between the bars.
pub fn trapped(heights: &[u64]) -> u64 {
    // The bars in `left..right` haven't been processed yet.
    let (mut left, mut right) = (0, heights.len());
    // The tallest bar seen so far from each end.
    let (mut left_max, mut right_max) = (0, 0);
    let mut water = 0;
    while left < right {
        // The lower wall sets the water level on its side, whatever lies in between.
        if left_max <= right_max {
            let height = heights[left];
            left_max = height.max(left_max);
            water += left_max - height;
            left += 1;
        } else {
            right -= 1;
            let height = heights[right];
            right_max = height.max(right_max);
            water += right_max - height;
        }
    }
    water
}

#[cfg(test)]
mod tests;
