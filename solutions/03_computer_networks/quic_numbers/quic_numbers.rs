/// Packet numbers are below 2^62.
const PACKET_NUMBER_LIMIT: u64 = 1 << 62;
const MAX_PACKET_NUMBER_OCTETS: usize = 4;
/// A varint's first byte has two bits for the length, followed by this many bits of the value.
const FIRST_OCTET_VALUE_BITS: u32 = 6;
const FIRST_OCTET_VALUE_MASK: u8 = 0b0011_1111;

/// The number doesn't fit in 62 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLarge;

/// Appends a number as a varint, using as few bytes as possible.
pub fn write_varint(value: u64, out: &mut Vec<u8>) -> Result<(), TooLarge> {
    // The two highest bits hold the length prefix, which leaves 6, 14, 30 or 62 bits for the value.
    if value < (1 << 6) {
        out.push(value as u8);
    } else if value < (1 << 14) {
        out.extend(((0b01_u16 << 14) | value as u16).to_be_bytes());
    } else if value < (1 << 30) {
        out.extend(((0b10_u32 << 30) | value as u32).to_be_bytes());
    } else if value < (1 << 62) {
        out.extend(((0b11_u64 << 62) | value).to_be_bytes());
    } else {
        return Err(TooLarge);
    }
    Ok(())
}

/// Returns the varint at the start of `octets` and its length, or `None` if it is incomplete.
pub fn read_varint(octets: &[u8]) -> Option<(u64, usize)> {
    let first = *octets.first()?;
    // The prefix is log2 of the length.
    let len = 1 << (first >> FIRST_OCTET_VALUE_BITS);
    let rest = octets.get(1..len)?;

    let mut value = u64::from(first & FIRST_OCTET_VALUE_MASK);
    for &octet in rest {
        value = (value << 8) | u64::from(octet);
    }
    Some((value, len))
}

/// Returns how many bytes of the packet number `full` the peer needs, or `None` if it needs more
/// than 4.
pub fn packet_number_len(full: u64, largest_acked: Option<u64>) -> Option<usize> {
    let distance = match largest_acked {
        Some(acked) => full - acked,
        None => full + 1,
    };

    // The peer looks half a window to either side of the number it expects, so the window must be
    // more than twice the distance.
    (1..=MAX_PACKET_NUMBER_OCTETS).find(|&octets| window_size(octets) > 2 * distance)
}

/// Returns how many different packet numbers fit in this many bytes.
fn window_size(octets: usize) -> u64 {
    1 << (8 * octets)
}

/// Reconstructs the packet number whose low `octets` bytes (1 to 4) are `truncated`. `largest` is
/// the largest number received so far.
pub fn packet_number(largest: Option<u64>, truncated: u64, octets: usize) -> u64 {
    let expected = largest.map_or(0, |largest| largest + 1);
    let window = window_size(octets);

    // Replace the low bytes of `expected`. The closest match is this candidate, or one window above
    // or below it.
    let candidate = expected / window * window + truncated;

    // A tie goes to the larger number, so only one of the two comparisons allows equality.
    let is_too_low = candidate + window / 2 <= expected;
    let is_too_high = candidate > expected + window / 2 || candidate >= PACKET_NUMBER_LIMIT;

    // Move only if the result is still a valid packet number.
    if is_too_low && candidate + window < PACKET_NUMBER_LIMIT {
        candidate + window
    } else if is_too_high && candidate >= window {
        candidate - window
    } else {
        candidate
    }
}

#[cfg(test)]
mod tests;
