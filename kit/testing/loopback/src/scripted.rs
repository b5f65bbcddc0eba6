//! An in-memory stream that simulates partial reads and short writes.

use std::collections::VecDeque;
use std::fmt;
use std::io::{self, ErrorKind, Read, Write};

/// The number of calls without progress that indicates an infinite loop.
const MOST_CALLS: usize = 1_000;

/// One way to split bytes into chunks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The chunks, in order. None is empty.
    pub pieces: Vec<Vec<u8>>,
    how: String,
}

/// Describes the split, for example `"split after 3 of 10 bytes"`.
impl fmt::Display for Cut {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.how)
    }
}

/// Returns the ways that bytes can arrive: all at once, one at a time, and split in two at every
/// offset.
pub fn cuts(bytes: &[u8]) -> Vec<Cut> {
    let cut = |how: String, pieces: Vec<&[u8]>| Cut {
        how,
        pieces: pieces
            .into_iter()
            .filter(|piece| !piece.is_empty())
            .map(<[u8]>::to_vec)
            .collect(),
    };
    let len = bytes.len();
    let mut all = vec![
        cut("in one chunk".into(), vec![bytes]),
        cut("byte by byte".into(), bytes.chunks(1).collect()),
    ];
    all.extend((1..len).map(|at| {
        let (head, tail) = bytes.split_at(at);
        cut(format!("split after {at} of {len} bytes"), vec![head, tail])
    }));
    all
}

/// Calls `check` with a stream and a description for each way that `bytes` can arrive, with and
/// without interruptions.
pub fn each_cut(bytes: &[u8], mut check: impl FnMut(Scripted, &str)) {
    for cut in cuts(bytes) {
        check(Scripted::new(cut.pieces.clone()), &cut.how);
    }
    let single = bytes.chunks(1).map(<[u8]>::to_vec);
    let stream = Scripted::new(single).interrupted();
    check(
        stream,
        "byte by byte, with ErrorKind::Interrupted before each byte",
    );
}

/// A stream that returns the given chunks from reads and accepts a few bytes per write. After the
/// last chunk, it returns EOF or an error.
#[derive(Debug)]
pub struct Scripted {
    pieces: VecDeque<Vec<u8>>,
    then: Option<ErrorKind>,
    accepts: Vec<usize>,
    interrupts: bool,
    interrupted: bool,
    reads: usize,
    writes: usize,
    idle: usize,
    written: Vec<u8>,
    flushed: usize,
}

impl Scripted {
    /// Creates a stream that returns one chunk per read, if the buffer is large enough, and accepts
    /// every write in full.
    pub fn new(pieces: impl IntoIterator<Item = Vec<u8>>) -> Self {
        Self {
            pieces: pieces
                .into_iter()
                .filter(|piece| !piece.is_empty())
                .collect(),
            then: None,
            accepts: Vec::new(),
            interrupts: false,
            interrupted: false,
            reads: 0,
            writes: 0,
            idle: 0,
            written: Vec::new(),
            flushed: 0,
        }
    }

    /// Creates a stream with nothing to read, whose writes accept each of these byte counts in
    /// turn. A count of 0 signals that the stream accepts no more data.
    pub fn accepting(counts: &[usize]) -> Self {
        Self {
            accepts: counts.to_vec(),
            ..Self::new([])
        }
    }

    /// Makes the stream return [`ErrorKind::Interrupted`] before every read and write.
    #[must_use]
    pub fn interrupted(self) -> Self {
        Self {
            interrupts: true,
            ..self
        }
    }

    /// Makes the stream return an error instead of EOF. Writes fail once the counts passed to
    /// [`accepting`](Self::accepting) are used up.
    #[must_use]
    pub fn then_fails(self, kind: ErrorKind) -> Self {
        Self {
            then: Some(kind),
            ..self
        }
    }

    /// Returns the number of `read` calls that returned data, EOF or the final error.
    pub fn reads(&self) -> usize {
        self.reads
    }

    /// Returns the number of `write` calls that accepted data.
    pub fn writes(&self) -> usize {
        self.writes
    }

    /// Returns everything written so far.
    pub fn written(&self) -> &[u8] {
        &self.written
    }

    /// Returns the number of bytes written as of the last flush.
    pub fn flushed(&self) -> usize {
        self.flushed
    }

    /// Returns the bytes that have not been read yet.
    pub fn unread(&self) -> Vec<u8> {
        self.pieces.iter().flatten().copied().collect()
    }

    fn interruption(&mut self) -> io::Result<()> {
        self.interrupted = self.interrupts && !self.interrupted;
        if self.interrupted {
            Err(ErrorKind::Interrupted.into())
        } else {
            Ok(())
        }
    }

    /// Counts a call that made no progress, and panics if there are too many.
    fn no_use(&mut self, what: &str) {
        self.idle += 1;
        assert!(
            self.idle < MOST_CALLS,
            "{what} {MOST_CALLS} times. Is there an infinite loop?"
        );
    }
}

impl Read for Scripted {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.interruption()?;
        self.reads += 1;
        let Some(piece) = self.pieces.front_mut() else {
            self.no_use("read was called at EOF");
            return self.then.map_or(Ok(0), |kind| Err(kind.into()));
        };
        let n = piece.len().min(buffer.len());
        buffer[..n].copy_from_slice(&piece[..n]);
        if n == piece.len() {
            self.pieces.pop_front();
        } else {
            piece.drain(..n);
        }
        if n == 0 {
            self.no_use("read was called with an empty buffer");
        }
        Ok(n)
    }
}

impl Write for Scripted {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.interruption()?;
        let n = match (self.accepts.as_slice(), self.then) {
            ([], _) => bytes.len(),
            (counts, Some(kind)) => match counts.get(self.writes) {
                Some(count) => *count,
                None => {
                    self.no_use("write was called after an error");
                    return Err(kind.into());
                }
            },
            (counts, None) => counts[self.writes % counts.len()],
        };
        let n = n.min(bytes.len());
        if n == 0 {
            self.no_use("write made no progress");
        }
        self.writes += 1;
        self.written.extend_from_slice(&bytes[..n]);
        Ok(n)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.flushed = self.written.len();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::panic::catch_unwind;

    #[test]
    fn every_split_yields_the_same_bytes() {
        let mut seen = Vec::new();
        each_cut(b"abc", |mut stream, how| {
            let mut all = Vec::new();
            stream.read_to_end(&mut all).unwrap();
            assert_eq!(all, b"abc", "{how}");
            assert!(stream.unread().is_empty());
            seen.push(how.to_string());
        });
        assert_eq!(
            seen[2..4],
            ["split after 1 of 3 bytes", "split after 2 of 3 bytes"]
        );
        assert_eq!(seen.len(), 5);
        assert_eq!(cuts(b"abc")[2].pieces, [&b"a"[..], &b"bc"[..]]);
        assert_eq!(cuts(b"").len(), 2);
    }

    #[test]
    fn catches_treating_one_read_as_one_message() {
        let mut caught = 0;
        each_cut(b"four", |mut stream, _| {
            let mut buffer = [0; 4];
            caught += usize::from(!matches!(stream.read(&mut buffer), Ok(4)));
        });
        // Every case fails except the single chunk.
        assert_eq!(caught, 5);
    }

    #[test]
    fn catches_a_write_whose_count_is_ignored() {
        let mut stream = Scripted::accepting(&[1, 3]).interrupted();
        let first = stream.write(b"hello").unwrap_err();
        assert_eq!(first.kind(), ErrorKind::Interrupted);
        assert_eq!(stream.write(b"hello").unwrap(), 1);
        assert_ne!(stream.written(), b"hello");
        stream.write_all(b"ello").unwrap();
        stream.flush().unwrap();
        assert_eq!((stream.written(), stream.flushed()), (&b"hello"[..], 5));
        assert_eq!(stream.writes(), 3);
    }

    #[test]
    fn a_stream_can_end_with_an_error() {
        let mut stream = Scripted::new([b"ab".to_vec()]).then_fails(ErrorKind::ConnectionReset);
        assert_eq!(stream.read(&mut [0]).unwrap(), 1);
        assert_eq!(stream.read(&mut [0; 9]).unwrap(), 1);
        let end = stream.read(&mut [0]).unwrap_err();
        assert_eq!(end.kind(), ErrorKind::ConnectionReset);
        assert_eq!(stream.reads(), 3);
        let mut stream = Scripted::accepting(&[1]).then_fails(ErrorKind::BrokenPipe);
        assert!(stream.write_all(b"ab").is_err());
        assert_eq!(stream.written(), b"a");
    }

    #[test]
    fn catches_infinite_loops() {
        let reads = catch_unwind(|| {
            let mut stream = Scripted::new([]);
            while stream.read(&mut [0]).is_ok() {}
        });
        assert!(reads.is_err());
        let writes = catch_unwind(|| {
            let mut stream = Scripted::accepting(&[0]);
            while stream.write(b"x").is_ok() {}
        });
        assert!(writes.is_err());
    }
}
