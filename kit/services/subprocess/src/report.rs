//! Writes a failure's message and the labeled sections of its report, and tells backlings about them.
//!
//! Nothing is wrapped or interpreted here, because backlings finds the error in a log and fits the
//! report to the screen.

use std::process::ExitStatus;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use test_events::{Facts, Kind, LABEL_WIDTH, Section, SectionKind};

use crate::describe_exit;

/// A line may have a whole stack trace in a JSON string.
const MAX_LINE_BYTES: usize = 16 * 1024;
const MAX_SECTION_BYTES: usize = 96 * 1024;
const MAX_LOG_LINES: usize = 400;

/// Puts `label` in front of the first line, and indents the others. A huge line or section loses its
/// middle. The label also decides what backlings takes the section for, if it's printed unchanged.
pub fn section(label: &str, lines: &[impl AsRef<str>]) -> String {
    section_with(label, lines, |section| section)
}

/// Like [`section`], with the details that `describe` adds.
pub fn section_with(
    label: &str,
    lines: &[impl AsRef<str>],
    describe: impl FnOnce(Section<'_>) -> Section<'_>,
) -> String {
    describe(Section::new(kind_of(label), label)).write(&both_ends(lines, usize::MAX))
}

/// Like [`section`], for a program's output, of which a few hundred lines are kept.
pub fn log_section(label: &str, lines: &[impl AsRef<str>]) -> String {
    Section::new(kind_of(label), label).write(&both_ends(lines, MAX_LOG_LINES))
}

/// Returns the section that says how the program called `name` has ended.
pub fn exit_section(name: &str, status: ExitStatus) -> String {
    let line = format!("{name} {}", describe_exit(status));
    section_with("Process:", &[line], |it| it.status(status.code()))
}

fn kind_of(label: &str) -> SectionKind {
    match label {
        "Request:" => SectionKind::Request,
        "Response:" => SectionKind::Response,
        "Traffic:" => SectionKind::Traffic,
        "Calls:" | "Events:" => SectionKind::Events,
        "Claims:" | "Compared:" | "Differs:" | "Value:" => SectionKind::Finding,
        "Expected:" => SectionKind::Expected,
        "Actual:" | "Received:" => SectionKind::Actual,
        "Process:" => SectionKind::Process,
        "Log:" | "Log tail:" => SectionKind::Log,
        "Stacks:" => SectionKind::Stacks,
        "Config:" | "Head:" | "In .env:" | "Note:" | "Output:" => SectionKind::Aside,
        _ => SectionKind::Other,
    }
}

/// Fails the test. A stage's tests word many messages themselves, and one that says "expected status "
/// is reported as a wrong status.
#[track_caller]
pub fn fail(message: &str) -> ! {
    if message.contains("expected status ") {
        Facts::about(message).kind(Kind::WrongStatus).report();
    }
    panic!("{message}")
}

/// Returns the message for a program that hasn't done anything in time, and ends the run, because the
/// other tests would only wait too. `problem` ends with a question, and `input` says what was tested.
pub fn timed_out(problem: &str, input: &str) -> String {
    let message = format!("timed out after {problem} While testing: {input}");
    let facts = Facts::about(&message).kind(Kind::Timeout);
    facts.input(input).ends_run().report();
    message
}

/// Returns the `message` about a program that floods the test, and ends the run, because the program
/// would flood the other tests too.
pub fn flood(message: &str) -> String {
    Facts::about(message).ends_run().report();
    message.into()
}

/// Prints a part of the report, before or after the test's panic. In the latter case, `heading`
/// follows the test's name.
pub fn print(heading: &str, text: &str) {
    if thread::panicking() {
        print_after_panic(heading, text);
    } else {
        print!("{text}");
    }
}

fn print_after_panic(heading: &str, text: &str) {
    // For backlings, a line that starts with "thread '" ends the panic message before it.
    let thread = thread::current();
    print!(
        "thread '{}' {heading}:\n{text}",
        thread.name().unwrap_or("test")
    );
}

/// Prints one report for a test, however many of its threads fail.
#[derive(Default)]
pub struct Once {
    failures: AtomicUsize,
}

impl Once {
    /// Prints the text that `write` returns, unless another failure came first.
    pub fn print(&self, write: impl FnOnce() -> String) {
        if self.failures.fetch_add(1, Ordering::Relaxed) > 0 {
            return;
        }

        let text = write();
        let has_another_thread_failed = self.failures.load(Ordering::Relaxed) > 1;
        if has_another_thread_failed || thread::panicking() {
            print_after_panic("got this far", &text);
        } else {
            print!("{text}");
        }
    }
}

/// Removes the middle of a text that is longer than `max_bytes`.
pub fn abbreviate(text: &str, max_bytes: usize) -> String {
    if text.len() <= max_bytes {
        return text.into();
    }

    let head = &text[..text.floor_char_boundary(max_bytes / 2)];
    let tail = &text[text.ceil_char_boundary(text.len() - max_bytes / 2)..];
    format!("{head}…{tail}")
}

/// Keeps both ends, because Go prints an error before its stack trace, and Python after it.
fn both_ends(lines: &[impl AsRef<str>], max_lines: usize) -> Vec<String> {
    let mut kept = half_section(lines.iter().take(max_lines / 2));
    let rest = &lines[kept.len()..];
    let tail = half_section(rest.iter().rev().take(max_lines / 2));
    if tail.len() < rest.len() {
        kept.push(format!("… ({} lines omitted)", rest.len() - tail.len()));
    }
    kept.extend(tail.into_iter().rev());
    kept
}

/// Returns as many of the first lines as fit in half a section, without control characters.
fn half_section(lines: impl Iterator<Item = impl AsRef<str>>) -> Vec<String> {
    let mut kept = Vec::new();
    let mut bytes = 0;
    for line in lines {
        let line = abbreviate(line.as_ref(), MAX_LINE_BYTES);
        bytes += LABEL_WIDTH + line.len();
        if bytes > MAX_SECTION_BYTES / 2 {
            break;
        }
        kept.push(line.replace(|it: char| it.is_control() && it != '\t', " "));
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_stays_whole() {
        let line = "word ".repeat(500);
        let expected = format!("Log:      {line}\n          \tnext\n");
        assert_eq!(log_section("Log:", &[&line, "\tnext"]), expected);
    }

    #[test]
    fn a_huge_log_keeps_both_ends() {
        for filler in [String::new(), "é".repeat(20_000)] {
            let lines = Vec::from_iter((0..1000).map(|it| format!("{it}<{filler}>{it}")));

            let text = log_section("Log:", &lines);

            assert!(text.starts_with("Log:      0<") && text.ends_with(">999\n"));
            assert!(text.len() <= MAX_SECTION_BYTES);
            assert!(text.lines().count() <= MAX_LOG_LINES + 1);
        }
    }
}
