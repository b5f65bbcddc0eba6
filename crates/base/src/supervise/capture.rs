//! Captures output of any length in a fixed amount of memory.

use std::collections::VecDeque;

/// The retained part of an output stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Captured {
    /// The start of the output, or all of it if nothing was dropped.
    pub head: Vec<u8>,
    /// The end of the output, if the middle was dropped.
    pub tail: Vec<u8>,
    /// The number of bytes dropped between `head` and `tail`.
    pub dropped: u64,
}

/// Retains the start and the end of a stream.
#[derive(Debug)]
pub(super) struct HeadTailBuffer {
    head: Vec<u8>,
    head_limit: usize,
    tail: VecDeque<u8>,
    tail_limit: usize,
    dropped: u64,
}

impl HeadTailBuffer {
    /// Creates a buffer that retains `limit` bytes: half from the start and half from the end.
    pub(super) fn new(limit: usize) -> Self {
        let head_limit = limit.div_ceil(2);
        Self {
            head: Vec::new(),
            head_limit,
            tail: VecDeque::new(),
            tail_limit: limit - head_limit,
            dropped: 0,
        }
    }

    pub(super) fn push(&mut self, chunk: &[u8]) {
        let (start, rest) = chunk.split_at(chunk.len().min(self.head_limit - self.head.len()));
        self.head.extend_from_slice(start);

        let skipped = rest.len().saturating_sub(self.tail_limit);
        let excess = (self.tail.len() + rest.len() - skipped).saturating_sub(self.tail_limit);
        self.tail.drain(..excess);
        self.tail.extend(&rest[skipped..]);
        self.dropped += (skipped + excess) as u64;
    }

    pub(super) fn finish(mut self) -> Captured {
        let mut tail = Vec::from(self.tail);
        if self.dropped == 0 {
            self.head.append(&mut tail);
        }
        Captured {
            head: self.head,
            tail,
            dropped: self.dropped,
        }
    }
}

impl Captured {
    /// Returns the output as text. Invalid UTF-8 becomes `\u{FFFD}`, and a separate line reports
    /// how many bytes were dropped from the middle.
    pub fn text(&self) -> String {
        if self.dropped == 0 {
            return String::from_utf8_lossy(&self.head).into_owned();
        }

        // If the gap splits a character, drop the whole character.
        let head = &self.head[..complete_len(&self.head)];
        let tail = &self.tail[first_char_start(&self.tail)..];
        let partial_bytes = (self.head.len() - head.len()) + (self.tail.len() - tail.len());
        let cut = self.dropped + partial_bytes as u64;

        let mut text = String::from_utf8_lossy(head).into_owned();
        if !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        text.push_str(&format!("… {cut} bytes cut …\n"));
        text.push_str(&String::from_utf8_lossy(tail));
        text
    }
}

/// Returns the length of `bytes` without a trailing incomplete UTF-8 character.
fn complete_len(bytes: &[u8]) -> usize {
    let window = bytes.len().saturating_sub(3);
    for (back, &byte) in bytes[window..].iter().rev().enumerate() {
        let needed = match byte {
            0xC0..=0xDF => 2,
            0xE0..=0xEF => 3,
            0xF0..=0xF7 => 4,
            0x80..=0xBF => continue,
            _ => break,
        };
        if needed > back + 1 {
            return bytes.len() - back - 1;
        }
        break;
    }
    bytes.len()
}

/// Returns the offset of the first complete UTF-8 character in `bytes`.
fn first_char_start(bytes: &[u8]) -> usize {
    bytes
        .iter()
        .take(3)
        .take_while(|&&byte| byte & 0xC0 == 0x80)
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kept(limit: usize, chunks: &[&[u8]]) -> Captured {
        let mut buffer = HeadTailBuffer::new(limit);
        for chunk in chunks {
            buffer.push(chunk);
        }
        buffer.finish()
    }

    fn captured(head: &[u8], tail: &[u8], dropped: u64) -> Captured {
        Captured {
            head: head.to_vec(),
            tail: tail.to_vec(),
            dropped,
        }
    }

    #[test]
    fn output_within_the_limit_stays_in_the_head() {
        assert_eq!(
            kept(10, &[b"0123", b"456789"]),
            captured(b"0123456789", b"", 0)
        );
    }

    #[test]
    fn one_extra_byte_drops_one_byte_from_the_middle() {
        assert_eq!(
            kept(10, &[b"0123456789", b"x"]),
            captured(b"01234", b"6789x", 1)
        );
    }

    #[test]
    fn chunk_size_does_not_affect_the_result() {
        let all: Vec<u8> = (0..=255).collect();
        let whole = kept(11, &[&all]);
        assert_eq!(
            whole,
            captured(&[0, 1, 2, 3, 4, 5], &[251, 252, 253, 254, 255], 245)
        );
        for size in 1..=all.len() {
            assert_eq!(
                kept(11, &all.chunks(size).collect::<Vec<_>>()),
                whole,
                "in chunks of {size}"
            );
        }
    }

    #[test]
    fn limits_of_zero_and_one_byte_are_enforced() {
        assert_eq!(kept(0, &[b"abc", b"d"]), captured(b"", b"", 4));
        assert_eq!(kept(1, &[b"abc", b"d"]), captured(b"a", b"", 3));
    }

    #[test]
    fn memory_stays_within_the_limit() {
        let mut buffer = HeadTailBuffer::new(1000);
        for _ in 0..1000 {
            buffer.push(&[7; 4096]);
        }
        assert!(buffer.head.capacity() + buffer.tail.capacity() <= 4 * 1000);
    }

    #[test]
    fn text_reports_dropped_bytes_on_a_separate_line() {
        assert_eq!(
            captured(b"one\ntw", b"ine\nten\n", 17).text(),
            "one\ntw\n… 17 bytes cut …\nine\nten\n"
        );
        assert_eq!(
            captured(b"one\n", b"ten", 17).text(),
            "one\n… 17 bytes cut …\nten"
        );
        assert_eq!(captured(b"", b"", 17).text(), "… 17 bytes cut …\n");
    }

    #[test]
    fn untruncated_text_is_unchanged() {
        assert_eq!(captured("né\n".as_bytes(), b"", 0).text(), "né\n");
        assert_eq!(captured(b"a\xffb", b"", 0).text(), "a\u{FFFD}b");
    }

    #[test]
    fn a_split_character_is_dropped_entirely() {
        let crab = "🦀".as_bytes();
        for split in 1..4 {
            let (head, tail) = (&crab[..split], &crab[split..]);
            assert_eq!(
                captured(head, b"b", 10).text(),
                format!("… {} bytes cut …\nb", 10 + split)
            );
            assert_eq!(
                captured(b"a", tail, 10).text(),
                format!("a\n… {} bytes cut …\n", 14 - split)
            );
        }
        assert_eq!(
            captured("a🦀".as_bytes(), "🦀b".as_bytes(), 1).text(),
            "a🦀\n… 1 bytes cut …\n🦀b"
        );
        assert_eq!(
            captured("é".as_bytes(), "é".as_bytes(), 1).text(),
            "é\n… 1 bytes cut …\né"
        );
    }

    #[test]
    fn invalid_utf8_next_to_the_gap_stays_visible() {
        assert_eq!(
            captured(b"a\xff", b"\xffb", 1).text(),
            "a\u{FFFD}\n… 1 bytes cut …\n\u{FFFD}b"
        );
    }
}
