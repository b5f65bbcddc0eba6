/// Returns the minimum total cost of reaching the top.
pub fn cheapest_climb(costs: &[u32]) -> u64 {
    let top = costs.len();

    // `cheapest[i]` is the minimum cost of reaching stair `i`, not counting that stair itself.
    // You can start on stair 0 or stair 1, so reaching those is free.
    let mut cheapest = vec![0; top + 1];
    for i in 2..=top {
        let from_one_below = cheapest[i - 1] + u64::from(costs[i - 1]);
        let from_two_below = cheapest[i - 2] + u64::from(costs[i - 2]);
        cheapest[i] = from_one_below.min(from_two_below);
    }

    cheapest[top]
}

#[cfg(test)]
mod tests;
