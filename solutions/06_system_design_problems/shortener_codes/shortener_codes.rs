use std::ops::Range;

pub const DIGITS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const BASE: u64 = DIGITS.len() as u64;
/// Six bits can hold any base62 digit.
const BITS_PER_DIGIT: u32 = 6;
const MAX_ALIAS_LEN: usize = 32;

/// Given: the round function f for round `number`. Returns 64 well-mixed bits. Use as many as you
/// need.
pub fn round(key: u64, number: u64, half: u64) -> u64 {
    [number, half, 0].iter().fold(key, |state, part| {
        let state = (state ^ part)
            .wrapping_add(1)
            .wrapping_mul(0x9e37_79b9_7f4a_7c15);
        state ^ (state >> 32)
    })
}

pub struct Codes {
    pub key: u64,
    pub len: u32,
}

impl Codes {
    pub fn encode(&self, id: u64) -> String {
        // A hash could collide, but a permutation maps distinct IDs to distinct numbers.
        let number = self.permute(id, [0, 1, 2, 3]);

        let mut code = String::new();
        for place in (0..self.len).rev() {
            let digit = number / BASE.pow(place) % BASE;
            code.push(char::from(DIGITS[digit as usize]));
        }
        code
    }

    pub fn decode(&self, code: &str) -> Option<u64> {
        if code.len() != self.len as usize {
            return None;
        }

        let mut number = 0;
        for byte in code.bytes() {
            // `DIGITS` is in ASCII order, so a binary search works.
            let digit = DIGITS.binary_search(&byte).ok()?;
            number = number * BASE + digit as u64;
        }
        Some(self.permute(number, [3, 2, 1, 0]))
    }

    pub fn allows_alias(&self, alias: &str) -> bool {
        let has_valid_len = (1..=MAX_ALIAS_LEN).contains(&alias.len());
        let has_valid_chars = alias.bytes().all(|b| b == b'-' || DIGITS.contains(&b));

        // An alias that decodes to an ID would collide with that ID's code once it is issued.
        has_valid_len && has_valid_chars && self.decode(alias).is_none()
    }

    /// Runs a Feistel network with the given round numbers. The halves are swapped again at the
    /// end, so running the same rounds in reverse order inverts the permutation.
    fn permute(&self, mut number: u64, rounds: [u64; 4]) -> u64 {
        let code_count = BASE.pow(self.len);
        let half_bits = self.len * BITS_PER_DIGIT / 2;
        let mask = (1 << half_bits) - 1;

        // The result can be too large for a code, so permute it again until it fits (cycle
        // walking). Taking a remainder instead would cause collisions.
        loop {
            let mut left = number >> half_bits;
            let mut right = number & mask;
            for round_number in rounds {
                (left, right) = (right, left ^ (round(self.key, round_number, right) & mask));
            }

            number = (right << half_bits) | left;
            if number < code_count {
                return number;
            }
        }
    }
}

#[derive(Debug, PartialEq)]
pub struct Down;

/// The counter that all servers share.
pub trait Counter {
    /// Permanently reserves `count` consecutive IDs and returns the first one.
    fn reserve(&mut self, count: u64) -> Result<u64, Down>;
}

pub struct Allocator {
    block_len: u64,
    unused_ids: Range<u64>,
}

impl Allocator {
    /// Creates the allocator for a newly started server. `block_len` is at least 1.
    pub fn new(block_len: u64) -> Self {
        Self {
            block_len,
            unused_ids: 0..0,
        }
    }

    pub fn next_id(&mut self, counter: &mut dyn Counter) -> Result<u64, Down> {
        if let Some(id) = self.unused_ids.next() {
            return Ok(id);
        }

        // Reserving a whole block means that most IDs need no call to the shared counter.
        let first = counter.reserve(self.block_len)?;
        self.unused_ids = first + 1..first + self.block_len;
        Ok(first)
    }
}

#[cfg(test)]
mod tests;
