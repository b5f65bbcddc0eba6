//! Finds the error in the server's log that a stage's failure quotes.

use std::ops::Range;

use backlings_judge::markers::{LOG_LABEL, LOG_TAIL_LABEL, RESPONSE_LABEL};

/// The labels under which the kit quotes a log. Its other lines are indented.
const LABELS: [&str; 2] = [LOG_LABEL, LOG_TAIL_LABEL];

/// A line with one of these words, in any case, reports an error.
const ERROR_WORDS: [&str; 5] = ["error", "exception", "panic", "fatal", "failed"];

/// The kit wraps the log, so a line at least this long probably continues on the next one.
const WRAPPED_LENGTH: usize = 66;

/// Returns the lines of a failure's details in which the server says what went wrong.
pub(super) fn error_lines(details: &[&str]) -> Option<Range<usize>> {
    let is_label = |line: &&str| LABELS.iter().any(|label| line.starts_with(label));
    let start = details.iter().position(is_label)?;
    let rest = details[start + 1..].iter();
    let end = start + 1 + rest.take_while(|line| line.starts_with(' ')).count();

    let server_error = format!("{RESPONSE_LABEL} 5");
    // A stack trace quotes the code that raised the error before the error itself.
    let first = match (start..end).rfind(|&index| reports_error(details[index])) {
        Some(index) => index,
        None if details.iter().any(|it| it.starts_with(&server_error)) => start,
        None => return None,
    };

    let line = details[first];
    let continues = line.ends_with(':') || line.chars().count() >= WRAPPED_LENGTH;
    let length = if continues { 2 } else { 1 };
    Some(first..end.min(first + length))
}

fn reports_error(line: &str) -> bool {
    let line = line.to_lowercase();
    ERROR_WORDS.iter().any(|word| line.contains(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(details: &str) -> Option<String> {
        let lines = Vec::from_iter(details.lines());
        let found = error_lines(&lines)?;
        Some(backlings_base::text::one_line(&lines[found].join(" ")))
    }

    #[test]
    fn finds_the_error_in_each_languages_log() {
        let python = "Log: Traceback:\n   raise KeyError(id)\n KeyError: 7\n GET / 500\nAn error?";
        assert_eq!(error(python).unwrap(), "KeyError: 7");

        let rust =
            "Log: up\n thread 'a' panicked at src/a.rs:1:2:\n no such table\n note: run with";
        assert_eq!(
            error(rust).unwrap(),
            "thread 'a' panicked at src/a.rs:1:2: no such table"
        );

        let go = "Log tail: panic: nil map\n goroutine 1 [running]:\n main.go:12";
        assert_eq!(error(go).unwrap(), "Log tail: panic: nil map");
    }

    #[test]
    fn a_log_without_an_error_only_explains_a_server_error() {
        let log = "Log: no such table: articles";
        assert_eq!(error(&format!("Response: 500\n{log}")).unwrap(), log);
        assert_eq!(error("Response: 404 error\nLog: listening"), None);
        assert_eq!(error("Response: 500"), None);
    }
}
