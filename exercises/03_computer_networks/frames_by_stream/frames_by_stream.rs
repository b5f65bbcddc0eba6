//! # Demultiplex HTTP/2 frames by stream ID
//!
//! A browser has requested a large image and a small style sheet over one HTTP/2 connection. The
//! server splits both bodies into frames and interleaves them. The style sheet should be usable as
//! soon as it's complete.
//!
//! Implement `collect`, which returns the completed bodies, each with its stream ID.
//!
//! 1. A body is the concatenation of all frames on its stream, in arrival order. Any frame may be
//!    empty.
//! 2. A frame with `end` set completes its body and may also carry data. A body without such a
//!    frame is omitted.
//! 3. Bodies are returned in the order in which they were completed.
//!
//! A stream ID can be as large as 2^31 - 1. No frame arrives after the end of its stream.
//!
//! Example: the frames (1, "ab"), (3, "x"), (5, "?"), (3, "y", end) and (1, "c", end) produce (3,
//! "xy") followed by (1, "abc").
//!
//! How it's tested: the tests use examples for each rule, as well as up to ten random bodies that
//! are split into frames and interleaved.

use std::collections::HashMap;

/// A chunk of a body.
#[derive(Clone, Debug)]
pub struct Frame {
    pub stream: u32,
    pub data: Vec<u8>,
    pub end: bool,
}

/// Demultiplexes the frames, and returns the completed bodies in order of completion.
pub fn collect(frames: &[Frame]) -> Vec<(u32, Vec<u8>)> {
    todo!("step 1: buffer each stream's bytes until the stream ends")
}

#[cfg(test)]
mod tests;
