/// Returns the maximum sum of offers with no two adjacent in the circle (House Robber II).
pub fn best_ring<N: Copy + Into<u64>>(offers: &[N]) -> u64 {
    match offers {
        [] => 0,
        [only] => (*only).into(),
        [all_but_last @ .., _] => best_row(all_but_last).max(best_row(&offers[1..])),
    }
}

fn best_row<N: Copy + Into<u64>>(offers: &[N]) -> u64 {
    let (mut without_last, mut best) = (0, 0);
    for &offer in offers {
        (without_last, best) = (best, best.max(without_last + offer.into()));
    }
    best
}

#[cfg(test)]
mod tests;
