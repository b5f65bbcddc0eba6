use std::collections::HashMap;
use std::ops::{BitOr, BitXor};

use sha2::{Digest, Sha256};

const BLOCK: usize = 64;
const TOLERANCE: u64 = 300;
const INNER_PAD: u8 = 0x36;
const OUTER_PAD: u8 = 0x5c;

/// The accepted messages. Maps a 32-byte message identifier of your choice to a timestamp.
pub type Seen = HashMap<[u8; 32], u64>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reject {
    Malformed,
    BadSignature,
    Stale,
    Replayed,
}

/// A byte that supports only `a ^ b`, `a | b`, `B::ZERO` and `a.is_zero()`. `u8` implements it.
pub trait Byte: Copy + BitXor<Output = Self> + BitOr<Output = Self> {
    const ZERO: Self;
    fn is_zero(self) -> bool;
}

impl Byte for u8 {
    const ZERO: Self = 0;
    fn is_zero(self) -> bool {
        self == 0
    }
}

/// Given, and called by the tests.
pub fn sha256(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}

/// Given, and called by the tests: returns two lowercase hex digits per byte.
pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// `hmac(sha256, key, message)` is HMAC-SHA-256.
pub fn hmac(hash: fn(&[u8]) -> [u8; 32], key: &[u8], message: &[u8]) -> [u8; 32] {
    let key = if key.len() > BLOCK { &hash(key) } else { key };
    let mut block = [0; BLOCK];
    block[..key.len()].copy_from_slice(key);

    // The outer hash prevents length extension attacks, to which `hash(key, message)` is open.
    let keyed_hash = |pad: u8, text: &[u8]| hash(&[&block.map(|byte| byte ^ pad), text].concat());
    keyed_hash(OUTER_PAD, &keyed_hash(INNER_PAD, message))
}

pub fn ct_eq<B: Byte>(a: &[B], b: &[B]) -> bool {
    // Combine the differences without branching. Stopping at the first one would let an attacker
    // find the signature byte by byte, by timing the responses.
    let differences = a.iter().zip(b).map(|(a, b)| *a ^ *b);
    a.len() == b.len() && differences.fold(B::ZERO, B::bitor).is_zero()
}

pub fn verify(
    secrets: &[&[u8]],
    header: &str,
    body: &[u8],
    now: u64,
    seen: &mut Seen,
) -> Result<(), Reject> {
    let (timestamp, signatures) = parse(header).ok_or(Reject::Malformed)?;
    let time: u64 = timestamp.parse().map_err(|_| Reject::Malformed)?;

    // The signature covers the timestamp, so an attacker can't make an old message look recent.
    let signed = [timestamp.as_bytes(), b".", body].concat();
    let is_genuine = secrets.iter().any(|secret| {
        let expected = hex(&hmac(sha256, secret, &signed));
        signatures
            .iter()
            .any(|given| ct_eq(given.as_bytes(), expected.as_bytes()))
    });
    if !is_genuine {
        return Err(Reject::BadSignature);
    }

    let is_recent = |time: u64| time.abs_diff(now) <= TOLERANCE;
    if !is_recent(time) {
        return Err(Reject::Stale);
    }

    // A stale message is rejected above, so it needn't be remembered. Identify a message by its
    // signed payload, because an attacker can change the rest of the header.
    seen.retain(|_, time| is_recent(*time));
    match seen.insert(sha256(&signed), time) {
        Some(_) => Err(Reject::Replayed),
        None => Ok(()),
    }
}

/// Returns the timestamp exactly as written, and the signatures.
fn parse(header: &str) -> Option<(&str, Vec<&str>)> {
    let (mut times, mut signatures) = (Vec::new(), Vec::new());
    for part in header.split(',') {
        match part.split_once('=')? {
            ("t", time) => times.push(time),
            ("v1", signature) => signatures.push(signature),
            _ => {}
        }
    }
    (times.len() == 1 && !signatures.is_empty()).then(|| (times[0], signatures))
}

#[cfg(test)]
mod tests;
