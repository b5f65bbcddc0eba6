use std::collections::HashMap;
use std::sync::LazyLock;

/// The input is not a valid encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed;

/// Set in a continuation byte if another one follows.
const MORE: u8 = 0x80;
/// The number of value bits in a continuation byte.
const GROUP_BITS: u32 = 7;
const MAX_CONTINUATION_BYTES: u32 = 5;
/// The flag that marks a string as Huffman-coded.
const HUFFMAN: u8 = 0x80;
/// A string that isn't Huffman-coded has no flag.
const RAW: u8 = 0;
/// The width of the prefix of a string's length.
const LENGTH_PREFIX_BITS: u32 = 7;

/// Appends an integer with a `bits`-bit prefix (1 to 8) and `flags` in the higher bits.
pub fn write_integer(value: u32, bits: u32, flags: u8, out: &mut Vec<u8>) {
    let max = (1 << bits) - 1;
    if value < max {
        out.push(flags | value as u8);
        return;
    }

    // A prefix of all ones means that the remainder follows, least significant group first.
    out.push(flags | max as u8);
    let mut rest = value - max;
    while rest >= 1 << GROUP_BITS {
        out.push(MORE | rest as u8);
        rest >>= GROUP_BITS;
    }
    out.push(rest as u8);
}

/// Reads an integer with a `bits`-bit prefix, ignoring the flags.
pub fn read_integer(octets: &mut &[u8], bits: u32) -> Result<u32, Malformed> {
    let max = (1 << bits) - 1;
    let (&first, mut rest) = octets.split_first().ok_or(Malformed)?;
    let mut value = u64::from(first) & max;

    let mut shift = 0;
    let mut more = value == max;
    while more {
        // Limit the length as well as the value, because groups of zeros could go on forever.
        if shift == MAX_CONTINUATION_BYTES * GROUP_BITS {
            return Err(Malformed);
        }
        let (&group, tail) = rest.split_first().ok_or(Malformed)?;
        value += u64::from(group & !MORE) << shift;
        shift += GROUP_BITS;
        more = group & MORE != 0;
        rest = tail;
    }

    let value = u32::try_from(value).map_err(|_| Malformed)?;
    *octets = rest;
    Ok(value)
}

/// Huffman-encodes a string.
pub fn huffman_encode(string: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    // The lowest `pending` bits of `bits` haven't been written yet.
    let (mut bits, mut pending) = (0_u64, 0);
    for &octet in string {
        let (code, len) = CODES[usize::from(octet)];
        bits = (bits << len) | u64::from(code);
        pending += len;
        while pending >= 8 {
            pending -= 8;
            out.push((bits >> pending) as u8);
        }
    }

    // Pad the last byte with ones. They are the start of EOS, so they never decode to a byte.
    if pending > 0 {
        out.push((bits << (8 - pending)) as u8 | (0xff >> pending));
    }
    out
}

/// Decodes a Huffman-coded string.
pub fn huffman_decode(octets: &[u8]) -> Result<Vec<u8>, Malformed> {
    let mut out = Vec::new();
    let (mut code, mut len) = (0, 0);
    for octet in octets {
        for bit in (0..8).rev() {
            code = (code << 1) | u32::from(octet >> bit & 1);
            len += 1;
            // No code is a prefix of another, so the first match is the only one.
            if let Some(symbol) = SYMBOLS.get(&(code, len)) {
                out.push(*symbol);
                (code, len) = (0, 0);
            }
        }
    }

    // The leftover bits must be padding: less than a byte, and all ones.
    let is_padding = len < 8 && code == (1 << len) - 1;
    if is_padding { Ok(out) } else { Err(Malformed) }
}

/// Maps each (code, length) to its byte. EOS is left out, so input that contains it never matches.
static SYMBOLS: LazyLock<HashMap<(u32, u32), u8>> = LazyLock::new(|| {
    (0..=255)
        .map(|octet| (CODES[usize::from(octet)], octet))
        .collect()
});

/// Appends a string, Huffman-coded if that is shorter.
pub fn write_string(string: &[u8], out: &mut Vec<u8>) {
    let coded = huffman_encode(string);
    if coded.len() < string.len() {
        write_integer(coded.len() as u32, LENGTH_PREFIX_BITS, HUFFMAN, out);
        out.extend(coded);
    } else {
        write_integer(string.len() as u32, LENGTH_PREFIX_BITS, RAW, out);
        out.extend(string);
    }
}

/// Reads a string.
pub fn read_string(octets: &mut &[u8]) -> Result<Vec<u8>, Malformed> {
    let first = *octets.first().ok_or(Malformed)?;
    let is_huffman = first & HUFFMAN != 0;
    let mut rest = *octets;
    let length = read_integer(&mut rest, LENGTH_PREFIX_BITS)? as usize;
    let (string, rest) = rest.split_at_checked(length).ok_or(Malformed)?;
    *octets = rest;

    if is_huffman {
        huffman_decode(string)
    } else {
        Ok(string.to_vec())
    }
}

/// Given: the Huffman code for each byte and for EOS (256), as (bits, length). No code is a prefix
/// of another.
pub static CODES: [(u32, u32); 257] = codes();

/// Builds a canonical Huffman code from the code lengths. Codes are assigned in order of length,
/// then by byte value. Each code is the previous one plus one, with zeros appended if it's longer.
const fn codes() -> [(u32, u32); 257] {
    let mut codes = [(0, 0); 257];
    let (mut next, mut len) = (0, 0);
    while len < 30 {
        len += 1;
        next <<= 1;
        let mut symbol = 0;
        while symbol < codes.len() {
            if LENGTHS[symbol] as u32 == len {
                codes[symbol] = (next, len);
                next += 1;
            }
            symbol += 1;
        }
    }
    codes
}

/// The length in bits of each code in RFC 7541, appendix B.
#[rustfmt::skip]
const LENGTHS: [u8; 257] = [
    13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28,
    28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 28, 6, 10, 10, 12, 13, 6, 8, 11,
    10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5, 6, 6, 6, 6, 6, 6, 6, 7, 8,
    15, 6, 12, 10, 13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7,
    7, 7, 7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6, 15, 5, 6, 5,
    6, 5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6, 7, 6, 5, 5, 6, 7, 7,
    7, 7, 7, 15, 11, 14, 13, 28, 20, 22, 20, 20, 22, 22, 22, 23, 22, 23, 23, 23,
    23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24,
    22, 21, 20, 22, 22, 23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21,
    23, 22, 23, 23, 20, 22, 22, 22, 23, 22, 22, 23, 26, 26, 20, 19, 22, 23, 22, 25,
    26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27, 27, 26, 27, 24, 21, 21, 26, 26,
    28, 27, 27, 27, 20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25, 24, 24, 26, 23,
    26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27, 27, 27, 27, 26, 30,
];

#[cfg(test)]
mod tests;
