//! Collects a program's stdout and stderr.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read};
use std::ops::Range;
use std::panic::{AssertUnwindSafe, RefUnwindSafe};
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};
use std::{fmt, mem};

use crate::process_tree::ProcessTree;
use crate::{lock, poll, system};

/// Longer lines are split.
const MAX_LINE_BYTES: u64 = 64 * 1024;

/// The oldest lines are dropped to stay below this size.
const MAX_BYTES: usize = 4 * 1024 * 1024;

/// A program has finished logging once it has been idle and silent for this long.
const QUIET_TIME: Duration = Duration::from_millis(50);

/// A program in an infinite loop never becomes idle.
const MAX_WAIT: Duration = Duration::from_secs(1);

/// The last 4 MiB of a program's output, without color codes. Clones share their lines.
#[derive(Clone, Default)]
pub struct Log {
    lines: Arc<Mutex<Lines>>,
    bytes_written: Arc<AtomicU64>,
    /// The ID of the latest process that writes to it, or 0 before the first.
    writer: Arc<AtomicU32>,
    listener: Option<Listener>,
}

/// A function that is called with each new line.
#[derive(Clone)]
pub struct Listener(Arc<dyn Fn(&str) + Send + Sync + RefUnwindSafe>);

impl Listener {
    /// Wraps `listener`, which will run on the threads that read the output.
    pub fn new(listener: impl Fn(&str) + Send + Sync + 'static) -> Self {
        // A test's panic can't affect those threads.
        let listener = AssertUnwindSafe(listener);
        Self(Arc::new(move |line| (*listener)(line)))
    }
}

impl fmt::Debug for Listener {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Listener")
    }
}

#[derive(Default)]
struct Lines {
    lines: VecDeque<String>,
    bytes: usize,
    /// The number of lines that have ever arrived.
    count: usize,
    /// If this is set, new lines go here instead.
    diverted: Option<String>,
}

/// Adds up the bytes that are read from a pipe.
struct Counted<'a, R>(R, &'a AtomicU64);

impl<R: Read> Read for Counted<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(buffer)?;
        self.1.fetch_add(count as u64, Ordering::Relaxed);
        Ok(count)
    }
}

impl Log {
    /// Returns an empty log.
    pub fn new(listener: Option<Listener>) -> Self {
        Self {
            lines: Arc::default(),
            bytes_written: Arc::default(),
            writer: Arc::default(),
            listener,
        }
    }

    /// Reads `pipe` until it's closed, because a program blocks once an unread pipe is full.
    pub(crate) fn drain(&self, pipe: impl Read + Send + 'static) -> JoinHandle<()> {
        let log = self.clone();
        thread::spawn(move || {
            let mut pipe = BufReader::new(Counted(pipe, &log.bytes_written));
            loop {
                let mut line = Vec::new();
                let mut limited = pipe.by_ref().take(MAX_LINE_BYTES);
                if !matches!(limited.read_until(b'\n', &mut line), Ok(1..)) {
                    break;
                }
                let line = String::from_utf8_lossy(&line);
                log.push(without_colors(line.trim_end_matches(['\r', '\n'])));
            }
        })
    }

    pub(crate) fn set_writer(&self, pid: u32) {
        self.writer.store(pid, Ordering::Relaxed);
    }

    /// Waits until the program is idle or has exited, for up to a second. Call this before you report a
    /// failure, because a program often closes the connection first, and logs its error afterward.
    pub fn wait_until_idle(&self) {
        let pid = self.writer.load(Ordering::Relaxed);
        if pid == 0 {
            return;
        }

        let pids = ProcessTree::of(pid).pids();
        let mut bytes = self.bytes_written();
        let mut quiet_since = Instant::now();
        poll(MAX_WAIT, || {
            if system::has_runnable_thread(&pids) || self.bytes_written() != bytes {
                bytes = self.bytes_written();
                quiet_since = Instant::now();
            }
            (quiet_since.elapsed() >= QUIET_TIME).then_some(())
        });
    }

    /// Returns the lines that have arrived.
    pub fn lines(&self) -> Vec<String> {
        lock(&self.lines).lines.iter().cloned().collect()
    }

    /// Returns how much the program has written, including discarded lines and an unfinished one.
    pub fn bytes_written(&self) -> u64 {
        self.bytes_written.load(Ordering::Relaxed)
    }

    /// Returns the number that the next line will get. Discarding lines doesn't renumber the others.
    pub fn position(&self) -> usize {
        lock(&self.lines).count
    }

    /// Returns the lines with these numbers, unless they have been discarded.
    pub fn range(&self, numbers: Range<usize>) -> Vec<String> {
        let log = lock(&self.lines);
        let numbered = (log.count - log.lines.len()..).zip(&log.lines);
        let selected = numbered.filter(|(number, _)| numbers.contains(number));
        selected.map(|(_, line)| line.clone()).collect()
    }

    /// Discards the lines that have arrived.
    pub fn clear(&self) {
        let mut log = lock(&self.lines);
        log.lines.clear();
        log.bytes = 0;
    }

    /// Keeps new lines out of the log until [`Log::end_diversion`].
    pub(crate) fn divert(&self) {
        lock(&self.lines).diverted = Some(String::new());
    }

    pub(crate) fn take_diverted(&self) -> String {
        let mut log = lock(&self.lines);
        log.diverted.as_mut().map(mem::take).unwrap_or_default()
    }

    pub(crate) fn end_diversion(&self) {
        lock(&self.lines).diverted = None;
    }

    fn push(&self, line: String) {
        if let Some(listener) = &self.listener {
            listener.0(&line);
        }
        let size = |line: &String| line.len() + size_of::<String>();
        let mut log = lock(&self.lines);
        if let Some(diverted) = &mut log.diverted {
            if diverted.len() < MAX_BYTES {
                diverted.extend([&line, "\n"]);
            }
            return;
        }

        log.bytes += size(&line);
        log.lines.push_back(line);
        log.count += 1;
        while log.bytes > MAX_BYTES {
            log.bytes -= log.lines.pop_front().as_ref().map_or(0, size);
        }
    }
}

/// Removes ANSI control sequences.
fn without_colors(line: &str) -> String {
    let mut parts = line.split("\x1b[");
    let first = parts.next().unwrap_or_default();
    let is_final_byte = |c| ('@'..='~').contains(&c);
    let rest = parts.map(|part| part.split_once(is_final_byte).unwrap_or_default().1);
    [first].into_iter().chain(rest).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colors_and_line_endings_are_removed() {
        let log = Log::default();
        let output = b"\x1b[1;32mINFO\x1b[0m ready\r\nlast";
        log.drain(&output[..]).join().unwrap();
        assert_eq!(log.lines(), ["INFO ready", "last"]);
    }

    #[test]
    fn lines_keep_their_numbers_when_others_are_discarded() {
        let log = Log::default();
        log.drain(&b"0\n1\n"[..]).join().unwrap();
        log.clear();
        log.drain(&b"2\n3\n4\n"[..]).join().unwrap();
        assert_eq!(log.position(), 5);
        assert_eq!(log.range(1..4), ["2", "3"]);
    }

    #[test]
    fn a_flood_keeps_only_the_newest_output() {
        let log = Log::default();
        let flood = io::repeat(b'x').take(2 * MAX_BYTES as u64);
        log.drain(flood.chain(&b"last"[..])).join().unwrap();
        assert!(log.lines().concat().len() <= MAX_BYTES);
        assert_eq!(log.lines().last().unwrap(), "last");
    }
}
