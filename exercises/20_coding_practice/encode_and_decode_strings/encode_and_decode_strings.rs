//! # Encode and Decode Strings
//!
//! A message queue accepts one string per message, but you need to send a list of strings. Design a
//! format, and implement `encode` and `decode`.
//!
//! 1. `decode(&encode(parts))` returns the original list. The strings may be empty and may contain
//!    any character. The list may be empty too.
//! 2. The encoded string holds all of the information. Don't keep any state between calls.
//! 3. If `encode` could not have produced the input, `decode` returns `None`. It never panics,
//!    because messages can be truncated or corrupted.
//! 4. Both functions take time proportional to the size of the data.
//!
//! Unlike the well-known problem, this version must also detect an invalid message.
//!
//! Example: `[]`, `[""]`, `["a,b"]` and `["a", "b"]` need four different encodings.
//!
//! How it's tested: the tests accept any format. They cover round trips of examples and random
//! lists, as well as truncated, corrupted and random messages, for which `decode` must return
//! either `None` or a list that encodes to exactly that message. The time for 64,000 strings is
//! compared with the time for a short list.

/// Encodes a list of strings as one string.
pub fn encode(parts: &[&str]) -> String {
    todo!("step 1: choose a format and write the strings in it")
}

/// Returns the list that `message` encodes, or `None` if `encode` could not have produced it.
pub fn decode(message: &str) -> Option<Vec<String>> {
    todo!("step 2: read the strings back, and reject invalid input")
}

#[cfg(test)]
mod tests;
