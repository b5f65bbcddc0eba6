//! Tells a build that is stuck in a loop from one that is slow, by its output.
//!
//! A build may take many minutes, but it then names new files or packages, or prints nothing.

use std::collections::HashSet;
use std::time::{Duration, Instant};

/// How long a build may keep repeating itself.
const LIMIT: Duration = Duration::from_secs(45);
/// The limit once it has repeated [`FLOOD_BYTES`], which is more than a progress meter prints.
const FLOOD_LIMIT: Duration = Duration::from_secs(15);
const FLOOD_BYTES: usize = 1 << 20;

/// A build that is silent for this long has stopped repeating itself.
const PAUSE: Duration = Duration::from_secs(6);

/// These bound the time and the memory that a flood takes.
const SAMPLE_BYTES: usize = 1024;
const MAX_WORD_CHARS: usize = 24;
const MAX_WORDS: usize = 100_000;

/// Follows a command's output since it last had a new word. Numbers don't count as words.
pub(crate) struct Repetition {
    words: HashSet<String>,
    since: Instant,
    bytes: usize,
    last_output: Instant,
}

impl Repetition {
    pub(crate) fn new(now: Instant) -> Self {
        Self {
            words: HashSet::new(),
            since: now,
            bytes: 0,
            last_output: now,
        }
    }

    /// Adds a chunk of output, and returns whether the command is stuck in a loop.
    pub(crate) fn push(&mut self, chunk: &[u8], now: Instant) -> bool {
        let text = String::from_utf8_lossy(&chunk[..chunk.len().min(SAMPLE_BYTES)]).to_lowercase();
        let known = self.words.len();
        if known < MAX_WORDS {
            let words = text.split(|c: char| !c.is_alphabetic());
            self.words
                .extend(words.map(|word| word.chars().take(MAX_WORD_CHARS).collect()));
        }
        if self.words.len() > known || now - self.last_output >= PAUSE {
            (self.since, self.bytes) = (now, 0);
        }
        self.last_output = now;
        self.bytes += chunk.len();
        if self.bytes >= FLOOD_BYTES {
            return now - self.since >= FLOOD_LIMIT;
        }
        !shows_progress(&text) && now - self.since >= LIMIT
    }
}

/// Recognizes a percentage, a counter such as `[3/52]`, a download, dots or a spinner.
fn shows_progress(text: &str) -> bool {
    let is_counter = |word: &str| {
        let (done, total) = word.split_once('/').unwrap_or_default();
        done.parse::<u32>().is_ok() && total.parse::<u32>().is_ok()
    };
    text.split(|it: char| !it.is_ascii_digit() && it != '/')
        .any(is_counter)
        || text.contains('%')
        || text.contains("download")
        || !text.trim().is_empty() && !text.contains(char::is_alphanumeric)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns when a build is stopped that prints `line(second)` once every `interval` seconds.
    fn stopped_after(interval: usize, line: fn(u64) -> String) -> Option<u64> {
        let start = Instant::now();
        let mut repetition = Repetition::new(start);
        (0..200).step_by(interval).find(|&second| {
            repetition.push(line(second).as_bytes(), start + Duration::from_secs(second))
        })
    }

    #[test]
    fn a_loop_is_stopped_at_any_speed() {
        assert_eq!(stopped_after(1, |_| "2027/01/04 waiting".into()), Some(45));
        assert_eq!(stopped_after(5, |it| format!("attempt {it}\n")), Some(45));
        assert_eq!(stopped_after(1, |_| "100%\n".repeat(50_000)), Some(15));
    }

    #[test]
    fn a_slow_build_continues() {
        let crates = |it| format!("Compiling {}\n", char::from(b'a' + (it / 10) as u8));
        assert_eq!(stopped_after(1, crates), None);
        assert_eq!(stopped_after(1, |it| format!("[{it}/200] module\n")), None);
        assert_eq!(stopped_after(1, |_| ".".into()), None);
        assert_eq!(stopped_after(1, |it| format!("downloaded {it}\n")), None);
        assert_eq!(stopped_after(10, |_| "still linking\n".into()), None);
    }
}
