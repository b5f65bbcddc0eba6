//! Classifies a line of a service's log by its words.

use backlings_base::text::{has_word, mentions_any};

use super::structured;

/// The words with which loggers and people mark an error, in lowercase.
const ERROR_WORDS: [&str; 5] = ["error", "exception", "panic", "fatal", "failed"];
/// The words that mark a problem too, but are too weak to name a failure's cause.
const WARNING_WORDS: [&str; 3] = ["warn", "warning", "err"];

/// Lines that say nothing about the cause: progress, access logs, and Gunicorn's reports of a worker's
/// exit.
const ROUTINE: [&str; 10] = [
    "[info]",
    " http/1.1\" ",
    "status=",
    "\"status\":",
    "status code: 5",
    "exit status ",
    "] worker (pid:",
    "] shutting down: master",
    "] reason: ",
    "gunicorn.errors.haltserver",
];

/// Returns whether a line mentions an error, even inside a name such as `KeyError`.
pub(super) fn is_error(line: &str) -> bool {
    mentions_any(line, &ERROR_WORDS)
}

/// Returns whether a line has a whole word that marks a warning or an error.
pub fn is_problem(line: &str) -> bool {
    let line = console::strip_ansi_codes(line).to_lowercase();
    let mut words = ERROR_WORDS.iter().chain(&WARNING_WORDS);
    words.any(|word| has_word(&line, word))
}

pub(super) fn is_routine(line: &str) -> bool {
    mentions_any(line, &ROUTINE) && !structured::has_error(line)
}

pub fn announces_address(line: &str) -> bool {
    mentions_any(line, &["listening", "running on "])
}

/// Returns whether a line looks like a debugging print, as opposed to a server's own logging, which
/// has a time of day or announces the address.
pub fn is_print(line: &str) -> bool {
    let is_time = |it: &[u8]| matches!(it, [b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'5']);
    let has_time = line.as_bytes().windows(5).any(is_time);
    !line.trim().is_empty() && !has_time && !announces_address(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_problem_needs_a_whole_word_but_an_error_can_be_part_of_a_name() {
        for line in ["Unhandled exception", "panic: no rows", "WARN pool is full"] {
            assert!(is_problem(line), "{line}");
        }

        assert!(is_error("KeyError: 'user'"));
        assert!(!is_problem("saved 3 terraces"));
        assert!(!is_error("WARN pool is full"));
    }

    #[test]
    fn a_server_that_announces_its_address_is_not_printing_to_debug() {
        for line in ["Listening on :8080", " * Running on http://127.0.0.1:5000"] {
            assert!(announces_address(line), "{line}");
            assert!(!is_print(line), "{line}");
        }

        assert!(is_print("user = None"));
    }
}
