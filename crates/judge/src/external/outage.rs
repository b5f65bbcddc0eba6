//! Explains why a third-party program ended or didn't start. That is never the learner's failure.

use backlings_base::text::mentions_any;

use crate::EnvironmentError;

const SHOWN_LINES: usize = 5;

/// A line that contains one of these words, in any case, describes a problem.
const ERROR_WORDS: [&str; 4] = ["error", "fatal", "panic", "fail"];

/// Go prints the cause of a crash before these lines, and only stack frames after them.
const GO_STACK_HEADINGS: [&str; 2] = ["goroutine ", "runtime stack:"];

/// Returns the error for a program that got SIGKILL, whose log can't say why.
pub(crate) fn killed(name: &str) -> EnvironmentError {
    EnvironmentError::new(
        format!("{name} was killed, probably because this machine ran out of memory"),
        "Close other programs, and try again.",
    )
}

/// Returns the error for any other `problem`, such as "Redis didn't start".
pub(crate) fn failed(problem: &str, log: &str) -> EnvironmentError {
    let what = match cause(log) {
        lines if lines.is_empty() => problem.into(),
        lines => format!("{problem}. Its log says:\n{}", lines.join("\n")),
    };
    let help = "Try again. If this keeps happening, run `backlings doctor`.";
    EnvironmentError::new(what, help)
}

/// Returns the last lines of a log that aren't stack frames, from the first error among them.
pub(crate) fn cause(log: &str) -> Vec<&str> {
    let starts_go_stack = |line: &str| GO_STACK_HEADINGS.iter().any(|it| line.starts_with(it));
    let before_stack = log.lines().take_while(|line| !starts_go_stack(line));
    let messages = Vec::from_iter(before_stack.filter(|line| is_message(line)));

    let end = &messages[messages.len().saturating_sub(SHOWN_LINES)..];
    let first_error = end.iter().position(|line| mentions_any(line, &ERROR_WORDS));
    end[first_error.unwrap_or(0)..].to_vec()
}

/// Python and Java indent their stack frames.
fn is_message(line: &str) -> bool {
    line.starts_with(|first: char| !first.is_whitespace())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cause_of_a_go_panic_is_before_its_stack() {
        let log = "level=info msg=Starting\nlevel=error err=\"not a directory\"\npanic: no query log\n\n\
                   goroutine 1 [running]:\nmain.main()\n\tmain.go:613 +0x6a93\n";
        let expected = ["level=error err=\"not a directory\"", "panic: no query log"];
        assert_eq!(cause(log), expected);
    }

    #[test]
    fn the_cause_of_a_python_exception_is_after_its_stack() {
        let log = "Traceback (most recent call last):\n  File \"server.py\", line 4\n    import flask\n\
                   ModuleNotFoundError: No module named 'flask'\n";
        assert_eq!(cause(log), ["ModuleNotFoundError: No module named 'flask'"]);
    }

    #[test]
    fn a_log_without_a_recent_error_is_shown_from_its_end() {
        assert_eq!(cause("error\n1\n2\n\n3\n4\n5"), ["1", "2", "3", "4", "5"]);
        assert_eq!(failed("it stopped", "\n").what, "it stopped");
    }
}
