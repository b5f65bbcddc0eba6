//! Checks the secrets that callers present.

use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};

/// `==` stops at the first difference, so its timing would reveal how much of a guess is right.
/// Comparing hashes reveals nothing about the secret itself.
pub fn matches(secret: &[u8], guess: &[u8]) -> bool {
    Sha256::digest(secret) == Sha256::digest(guess)
}

/// Returns the HMAC-SHA256 of `body` in lowercase hex.
pub fn signature(secret: &str, body: &[u8]) -> String {
    let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes())
        .expect("HMAC accepts a key of any length");
    let bytes = mac.chain_update(body).finalize().into_bytes();
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
