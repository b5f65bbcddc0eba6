/// Returns a station from which the van can complete the circuit.
pub fn starting_station(fuel: &[u64], cost: &[u64]) -> Option<usize> {
    let (mut start, mut tank, mut total) = (0, 0, 0);
    for (i, (&fuel, &cost)) in fuel.iter().zip(cost).enumerate() {
        let gain = fuel as i64 - cost as i64;
        total += gain;
        tank += gain;
        // Any start from `start` to `i` would get here with no more fuel than this.
        if tank < 0 {
            start = i + 1;
            tank = 0;
        }
    }
    (total >= 0).then_some(start)
}

#[cfg(test)]
mod tests;
