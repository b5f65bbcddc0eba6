//! # Decode String
//!
//! A test tool lets users write long payloads compactly: `2[ab3[c]]` stands for `abcccabccc`. The
//! input is untrusted, and a few bytes can describe terabytes of output. Implement `decode_string`.
//!
//! 1. `count[content]` stands for the decoded content, repeated `count` times. The count is written
//!    in ASCII digits, and is between 0 and 10⁹. The content may be empty, and groups may be
//!    nested. All other characters stand for themselves.
//! 2. Return `Err(Syntax)` if the brackets aren't balanced, if a `[` has no count, or if a count
//!    isn't followed by `[`.
//! 3. Return `Err(TooLong)` if the decoded string would be longer than `max_len` bytes. Only the
//!    final result matters, so `0[999[a]]` is never too long. If the input also has a syntax error,
//!    you may return either error.
//! 4. Never build a string that is longer than `max_len`.
//!
//! Unlike the well-known problem, this version validates its input and limits the size of the
//! output.
//!
//! Example: `x2[y]0[z]` decodes to `xyy` if `max_len` is at least 3.
//!
//! How it's tested: the tests cover examples; all strings of up to six characters from `2`, `0`,
//! `[`, `]` and `a`, and random nested groups, checked against a simple model; peak memory for huge
//! counts; and deep nesting.

/// The reason that a string can't be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeError {
    Syntax,
    TooLong,
}

/// Expands every `count[content]` in `encoded`, producing at most `max_len` bytes.
pub fn decode_string(encoded: &str, max_len: usize) -> Result<String, DecodeError> {
    todo!("step 1: expand the groups, and check the syntax and the length")
}

#[cfg(test)]
mod tests;
