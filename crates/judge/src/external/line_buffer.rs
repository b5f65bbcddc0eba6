//! Splits streamed output into lines of bounded length.

use backlings_base::supervise::Stream;

/// How many bytes to retain at each end of a long line.
const KEEP: usize = 256 << 10;

/// Assembles chunks of output into lines.
#[derive(Default)]
pub struct LineBuffer {
    head: Vec<u8>,
    tail: std::collections::VecDeque<u8>,
    dropped: usize,
}

/// A line without its newline.
pub struct Line {
    /// The whole line, or its start if it was too long.
    pub head: Vec<u8>,
    /// The end of a line that was too long.
    pub(crate) tail: Vec<u8>,
    /// The number of bytes dropped between `head` and `tail`.
    pub(crate) dropped: usize,
}

impl LineBuffer {
    /// Appends a chunk and calls `each` for every line that it completes.
    pub fn push(&mut self, mut bytes: &[u8], each: &mut dyn FnMut(Line)) {
        while let Some(end) = bytes.iter().position(|&byte| byte == b'\n') {
            self.extend(&bytes[..end]);
            each(self.take());
            bytes = &bytes[end + 1..];
        }
        self.extend(bytes);
    }

    /// Returns the final, unterminated line, if there is one.
    pub fn finish(&mut self) -> Option<Line> {
        (!self.head.is_empty()).then(|| self.take())
    }

    fn extend(&mut self, bytes: &[u8]) {
        let room = KEEP.saturating_sub(self.head.len()).min(bytes.len());
        let (first, rest) = bytes.split_at(room);
        self.head.extend_from_slice(first);
        let rest = if rest.len() > KEEP {
            self.dropped += rest.len() - KEEP + self.tail.len();
            self.tail.clear();
            &rest[rest.len() - KEEP..]
        } else {
            rest
        };
        self.tail.extend(rest);
        let over = self.tail.len().saturating_sub(KEEP);
        self.tail.drain(..over);
        self.dropped += over;
    }

    fn take(&mut self) -> Line {
        let mut head = std::mem::take(&mut self.head);
        let mut tail = Vec::from(std::mem::take(&mut self.tail));
        let dropped = std::mem::take(&mut self.dropped);
        if dropped == 0 {
            head.append(&mut tail);
        }
        Line {
            head,
            tail,
            dropped,
        }
    }
}

/// Passes a program's output to `each`, line by line. `run` must send that output to its argument.
pub fn by_line<T>(
    mut each: impl FnMut(Stream, &str),
    run: impl FnOnce(&mut dyn FnMut(Stream, &[u8])) -> T,
) -> T {
    let mut buffers = [LineBuffer::default(), LineBuffer::default()];
    let mut forward = |stream, line: Line| each(stream, &String::from_utf8_lossy(&line.head));
    let result = run(&mut |stream, bytes| {
        buffers[stream as usize].push(bytes, &mut |line| forward(stream, line));
    });
    for stream in [Stream::Out, Stream::Err] {
        if let Some(line) = buffers[stream as usize].finish() {
            forward(stream, line);
        }
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(chunks: &[&[u8]]) -> Vec<Line> {
        let mut all = Vec::new();
        let mut lines = LineBuffer::default();
        for chunk in chunks {
            lines.push(chunk, &mut |line| all.push(line));
        }
        all.extend(lines.finish());
        all
    }

    #[test]
    fn joins_chunks_into_lines() {
        let found: Vec<Vec<u8>> = lines(&[b"one\ntw", b"o", b"\n\nrest"])
            .into_iter()
            .map(|line| line.head)
            .collect();
        assert_eq!(
            found,
            [
                b"one".to_vec(),
                b"two".to_vec(),
                b"".to_vec(),
                b"rest".to_vec()
            ]
        );
    }

    #[test]
    fn a_long_line_keeps_both_ends() {
        let chunk: Vec<u8> = (0..10_000u32)
            .flat_map(|n| n.to_le_bytes())
            .map(|byte| byte | 0x20)
            .collect();
        let mut whole = Vec::new();
        let mut chunks = Vec::new();
        for _ in 0..100 {
            whole.extend_from_slice(&chunk);
            chunks.push(chunk.as_slice());
        }
        let found = lines(&chunks);
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].head, whole[..KEEP]);
        assert_eq!(found[0].tail, whole[whole.len() - KEEP..]);
        assert_eq!(found[0].dropped, whole.len() - 2 * KEEP);
    }

    #[test]
    fn a_line_exactly_at_the_limit_is_not_truncated() {
        let whole = vec![b'x'; 2 * KEEP];
        let found = lines(&[&whole]);
        assert_eq!((found[0].head.len(), found[0].dropped), (2 * KEEP, 0));
    }
}
