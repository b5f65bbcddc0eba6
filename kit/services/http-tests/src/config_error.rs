//! Tells a service that reports an invalid variable from one that crashes on it.

use std::process::ExitStatus;

/// These start the message of an error that no program raises in order to reject its configuration.
const BUGS: [&str; 7] = [
    "NameError: ",
    "UnboundLocalError: ",
    "AttributeError: ",
    "ImportError: ",
    "ModuleNotFoundError: ",
    "ReferenceError: ",
    "panic: runtime error: ",
];

/// Checks the `status` and the `log` of a service that should have rejected `variable`. An uncaught
/// exception or a panic is good enough if its own message names the variable.
pub(crate) fn check(variable: &str, status: ExitStatus, log: &[String]) -> Result<(), String> {
    if status.success() {
        return Err("expected a nonzero exit status, got 0".into());
    }

    let is_bug = |line: &String| BUGS.iter().any(|bug| line.starts_with(bug));
    if log.iter().any(is_bug) {
        return Err(format!(
            "the service crashed, instead of exiting with a message about {variable}"
        ));
    }

    if !without_stack_frames(log).any(|line| mentions(line, variable)) {
        return Err(format!(
            "the service exited, but its error message doesn't mention {variable}"
        ));
    }
    Ok(())
}

/// Leaves out the names and the code that a stack trace quotes, which aren't the service's message.
fn without_stack_frames(log: &[String]) -> impl Iterator<Item = &str> {
    let mut is_in_traceback = false;
    let mut is_in_goroutine = false;

    log.iter().map(String::as_str).filter(move |line| {
        let is_indented = line.starts_with([' ', '\t']);
        if line.ends_with("Traceback (most recent call last):") || *line == "stack backtrace:" {
            is_in_traceback = true;
        } else if line.starts_with("goroutine ") && line.ends_with("]:") {
            is_in_goroutine = true;
        } else {
            is_in_traceback &= is_indented;
            is_in_goroutine &= !line.is_empty();
        }

        let is_location = line.starts_with("thread '") && line.ends_with(':');
        !(is_in_traceback || is_in_goroutine || is_location)
    })
}

/// Returns whether `line` names `variable`. Libraries such as pydantic-settings use lowercase.
fn mentions(line: &str, variable: &str) -> bool {
    let mut words = line.split(|c: char| !c.is_alphanumeric() && c != '_');
    line.contains(variable) || words.any(|word| word.eq_ignore_ascii_case(variable))
}

#[cfg(all(test, unix))]
mod tests {
    use std::os::unix::process::ExitStatusExt;

    use super::*;

    fn outcome(log: &str) -> Result<(), String> {
        let lines = Vec::from_iter(log.lines().map(String::from));
        check("PORT", ExitStatus::from_raw(1 << 8), &lines)
    }

    fn traceback(code: &str, error: &str) -> String {
        format!("Traceback (most recent call last):\n  File \"a.py\", line 1\n    {code}\n{error}")
    }

    #[test]
    fn a_message_that_names_the_variable_passes() {
        for log in [
            "port: not an integer",
            &traceback("raise ValueError(text)", "ValueError: PORT is invalid"),
            "thread 'main' panicked at src/main.rs:1:2:\nPORT is invalid",
            "panic: PORT is invalid\n\ngoroutine 1 [running]:\nmain.main()",
        ] {
            assert_eq!(outcome(log), Ok(()), "{log}");
        }
    }

    #[test]
    fn a_stack_trace_or_part_of_a_word_does_not_name_the_variable() {
        for log in [
            "import parse_port",
            &traceback("int(environ['PORT'])", "ValueError: invalid literal"),
            "thread 'main' panicked at src/port.rs:1:2:\nInvalidDigit",
            "InvalidDigit\nstack backtrace:\n   3: app::port",
            "panic: invalid syntax\n\ngoroutine 1 [running]:\nmain.port()\n\t/app/port.go:3",
        ] {
            assert!(outcome(log).unwrap_err().contains("mention"), "{log}");
        }
    }

    #[test]
    fn a_bug_is_a_crash_whatever_it_names() {
        for log in [
            &traceback("sys.exit('PORT')", "NameError: name 'sys' is not defined"),
            &traceback("print(port)", "NameError: name 'port' is not defined"),
            "PORT is invalid\npanic: runtime error: invalid memory address",
        ] {
            assert!(outcome(log).unwrap_err().contains("crashed"), "{log}");
        }
    }
}
