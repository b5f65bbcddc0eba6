use hmac::{Hmac, KeyInit, Mac};
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};
use subtle::ConstantTimeEq;

const ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const STEP: u64 = 30;
const FAILURES_TO_LOCK: u32 = 5;
const FIRST_LOCKOUT_SECONDS: u64 = 60;
const DIGITS: u32 = 6;

#[derive(Clone, Copy, Debug)]
pub enum Alg {
    Sha1,
    Sha256,
    Sha512,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Denied {
    Wrong,
    Locked,
}

/// Given: returns the HMAC of a message, which is 20, 32 or 64 bytes long.
fn mac(alg: Alg, key: &[u8], message: &[u8]) -> Vec<u8> {
    fn with<M: Mac + KeyInit>(key: &[u8], message: &[u8]) -> Vec<u8> {
        let mac = M::new_from_slice(key).expect("HMAC takes any key");
        mac.chain_update(message).finalize().into_bytes().to_vec()
    }
    match alg {
        Alg::Sha1 => with::<Hmac<Sha1>>(key, message),
        Alg::Sha256 => with::<Hmac<Sha256>>(key, message),
        Alg::Sha512 => with::<Hmac<Sha512>>(key, message),
    }
}

/// Given, and called by the tests: returns the hash that is stored for a recovery code. A fast hash
/// is enough for long, random codes.
pub fn fingerprint(code: &str) -> [u8; 32] {
    Sha256::digest(code).into()
}

/// Given: compares two codes in constant time.
fn same(a: &str, b: &str) -> bool {
    a.as_bytes().ct_eq(b.as_bytes()).into()
}

/// Given: returns the URI for the QR code that transfers the key to an authenticator app.
pub fn provisioning_uri(user: u64, key: &[u8]) -> String {
    format!(
        "otpauth://totp/Notes:{user}?secret={}&issuer=Notes",
        base32(key)
    )
}

pub fn hotp(key: &[u8], counter: u64, alg: Alg, digits: u32) -> String {
    let mac = mac(alg, key, &counter.to_be_bytes());

    // Dynamic truncation: the low 4 bits of the last byte choose an offset. Clearing the top bit
    // there makes the number the same in signed and unsigned arithmetic.
    let at = usize::from(mac[mac.len() - 1] & 0x0f);
    let number = u32::from_be_bytes([mac[at] & 0x7f, mac[at + 1], mac[at + 2], mac[at + 3]]);
    // A code keeps its leading zeros.
    format!("{:01$}", number % 10u32.pow(digits), digits as usize)
}

pub fn totp(key: &[u8], time: u64, alg: Alg, digits: u32) -> String {
    hotp(key, time / STEP, alg, digits)
}

pub fn base32(bytes: &[u8]) -> String {
    let mut bits = Vec::new();
    for byte in bytes {
        bits.extend((0..8).rev().map(|shift| (byte >> shift) & 1));
    }

    // Pad the last group with zero bits.
    bits.resize(bits.len().next_multiple_of(5), 0);

    let mut text = String::new();
    for group in bits.chunks(5) {
        let mut index = 0;
        for &bit in group {
            index = index * 2 + usize::from(bit);
        }
        text.push(char::from(ALPHABET[index]));
    }
    text
}

/// The server's state for one account, regardless of which device the attempts come from.
#[derive(Default)]
pub struct SecondFactor {
    key: Vec<u8>,
    recovery: Vec<[u8; 32]>,
    first_unused_step: u64,
    failures: u32,
    locked_until: u64,
}

impl SecondFactor {
    /// Given: takes the key and the fingerprints of some distinct recovery codes.
    pub fn new(key: &[u8], recovery: &[[u8; 32]]) -> Self {
        let mut factor = Self::default();
        factor.key.extend(key);
        factor.recovery.extend(recovery);
        factor
    }

    pub fn verify(&mut self, code: &str, now: u64) -> Result<(), Denied> {
        self.check_unlocked(now)?;

        // Allow one step of clock drift in each direction, but never a step that has been used, so
        // that an intercepted code can't be replayed. If two steps happen to have the same code,
        // `rfind` picks the later one, which uses up both.
        let step = now / STEP;
        let first = step.saturating_sub(1).max(self.first_unused_step);
        let is_match = |step: &u64| same(code, &hotp(&self.key, *step, Alg::Sha1, DIGITS));
        let found = (first..=step + 1).rfind(is_match);
        if let Some(used) = found {
            self.first_unused_step = used + 1;
        }
        self.record_attempt(found.is_some(), now)
    }

    pub fn recover(&mut self, code: &str, now: u64) -> Result<(), Denied> {
        self.check_unlocked(now)?;

        // A recovery code works only once, so a match removes it.
        let (typed, before) = (fingerprint(code), self.recovery.len());
        self.recovery.retain(|stored| *stored != typed);
        self.record_attempt(self.recovery.len() < before, now)
    }

    fn check_unlocked(&self, now: u64) -> Result<(), Denied> {
        if now < self.locked_until {
            return Err(Denied::Locked);
        }
        Ok(())
    }

    fn record_attempt(&mut self, succeeded: bool, now: u64) -> Result<(), Denied> {
        if succeeded {
            self.failures = 0;
            return Ok(());
        }

        // There are only a million codes, so the lockout doubles to make guessing hopeless.
        self.failures += 1;
        if let Some(doublings) = self.failures.checked_sub(FAILURES_TO_LOCK) {
            let factor = 2u64.saturating_pow(doublings);
            self.locked_until = now.saturating_add(factor.saturating_mul(FIRST_LOCKOUT_SECONDS));
        }
        Err(Denied::Wrong)
    }
}

#[cfg(test)]
mod tests;
