//! Hashes a failure message without the parts that vary between runs. The hash distinguishes known
//! mistakes that fail the same tests.

mod older_records;

pub use older_records::align;
pub(super) use older_records::hashes;

use backlings_course::ContentHash;

use super::markers::{CASE_LINE, GROWS_TOO_FAST, TRANSCRIPT};

/// Returns a short hash of the normalized message. Expected and actual values are included, because
/// the same mistake produces the same values.
pub fn hash(message: &str) -> String {
    let end = message.find(TRANSCRIPT).unwrap_or(message.len());
    hash_with_transcript(&message[..end])
}

/// Returns the hash that releases up to 0.10 recorded.
fn hash_with_transcript(message: &str) -> String {
    // Use the hash's trailing digits, because the end of the message barely affects the leading
    // ones.
    const KEPT: usize = 12;
    let hash = ContentHash::of([("", normalize(message).as_bytes())]).to_string();
    hash[hash.len() - KEPT..].to_string()
}

/// Replaces addresses, ports, thread IDs, temporary paths and durations with `_`, and drops the
/// lines that the kit adds and its measurements of growth.
fn normalize(message: &str) -> String {
    if message.contains(GROWS_TOO_FAST) {
        return GROWS_TOO_FAST.into();
    }

    let lines = message.lines().filter(|line| !line.starts_with(CASE_LINE));
    let words: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
    let words = words.iter().enumerate().map(|(index, word)| {
        // Ignore punctuation around the value.
        let value = word.trim_matches(|c: char| !c.is_alphanumeric() && c != '/');
        let next = words.get(index + 1).copied().unwrap_or_default();
        if varies(value) || (is_number(value) && is_unit(next)) {
            word.replace(value, "_")
        } else {
            (*word).to_string()
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

fn varies(value: &str) -> bool {
    let hosts = ["127.0.0.1:", "localhost:", "::1]:"];
    let has_port = |host: &&str| {
        let port = value.split_once(*host).map(|(_, port)| port);
        port.is_some_and(|port| port.starts_with(|first: char| first.is_ascii_digit()))
    };
    let unit = value.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    value.starts_with("0x")
        || value.starts_with("ThreadId(")
        || value.starts_with("/tmp/")
        || value.contains("/job-")
        || hosts.iter().any(has_port)
        || (unit.len() < value.len() && is_unit(unit))
}

fn is_number(value: &str) -> bool {
    value.parse::<f64>().is_ok()
}

/// Returns whether `word` is a unit of time.
fn is_unit(word: &str) -> bool {
    let word = word.trim_end_matches(|c: char| !c.is_alphanumeric());
    ["ns", "µs", "us", "ms", "s", "seconds", "milliseconds"].contains(&word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_values_that_vary_between_runs() {
        for (one, other) in [
            (
                "connect to 127.0.0.1:40001: refused",
                "connect to 127.0.0.1:51234: refused",
            ),
            ("no answer after 1.01s", "no answer after 998ms"),
            (
                "timed out after 1.8 s of CPU time",
                "timed out after 1.7 s of CPU time",
            ),
            (
                "thread ThreadId(7) holds 0x7f00aa",
                "thread ThreadId(12) holds 0x55ee01",
            ),
            ("open \"/tmp/a1/wal\": gone", "open \"/tmp/b2/wal\": gone"),
            (
                "left: 1\nthis was case 3 of 9; run it",
                "left: 1\nthis was case 5 of 9; run it",
            ),
            (
                "open /w/.backlings/cache/tmp/job-0a/wal: gone",
                "open /v/cache/tmp/job-1b/wal: gone",
            ),
            (
                "The time grows too fast.\n62 values: 0.2 ms\n8,000 values: over 250 ms",
                "The time grows too fast.\n1,000 values: 2 ms\n64,000 values: over 1,280 ms",
            ),
            ("a  b", "a b\n"),
        ] {
            assert_eq!(normalize(one), normalize(other));
            assert_eq!(hash(one), hash(other));
        }
    }

    #[test]
    fn ignores_a_connections_transcript() {
        let failure = |what, time| {
            hash(&format!(
                "ann: {what}\n  transcript for ann (> sent, < received):\n    < {time}"
            ))
        };
        assert_eq!(
            failure("no body", "09:10:46"),
            failure("no body", "09:10:49")
        );
        assert_ne!(
            failure("no body", "09:10:46"),
            failure("no header", "09:10:46")
        );
    }

    #[test]
    fn preserves_expected_and_actual_values() {
        for (one, other) in [
            ("left: 1\nright: 2", "left: 1\nright: 3"),
            (
                "`amount` was called 40 times",
                "`amount` was called 39 times",
            ),
            ("key \"ab\" is lost", "key \"cd\" is lost"),
            ("GET /a", "GET /b"),
        ] {
            assert_ne!(hash(one), hash(other), "{one}");
        }
        assert_eq!(hash("").len(), 12);
    }
}
