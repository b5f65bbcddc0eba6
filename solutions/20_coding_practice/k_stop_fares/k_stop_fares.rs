/// Returns the price of the cheapest trip with at most `max_stops` stops.
pub fn cheapest(
    airports: usize,
    flights: &[(usize, usize, u32)],
    from: usize,
    to: usize,
    max_stops: usize,
) -> Option<u64> {
    let mut prices = vec![None; airports];
    prices[from] = Some(0);
    for _ in 0..=max_stops {
        // Read only the previous round's prices, so that a round adds at most one flight.
        let before = prices.clone();
        for &(a, b, price) in flights {
            let Some(so_far) = before[a] else { continue };
            let total = so_far + u64::from(price);
            if prices[b].is_none_or(|known| total < known) {
                prices[b] = Some(total);
            }
        }
        if prices == before {
            break;
        }
    }
    prices[to]
}

#[cfg(test)]
mod tests;
