/// Returns the lowest `width` bits in reverse order. `width` is at most 64.
pub fn reverse_low(x: u64, width: u32) -> u64 {
    let mut reversed = 0;
    for i in 0..width {
        let bit = (x >> i) & 1;
        // Each new bit pushes the earlier ones up, so bit 0 ends up on top.
        reversed = (reversed << 1) | bit;
    }
    reversed
}

#[cfg(test)]
mod tests;
