//! Reads the log and the stacks in the report of a stage's failure.

use backlings_judge::markers;
use backlings_judge::{Failure, Section, SectionKind, Trace};

use super::{CpuUse, LearnerCode, Output, without_stacks};
use crate::project::Project;

/// How much of a log the details keep, once the error has been found.
const FIRST_LINES: usize = 15;
const LAST_LINES: usize = 35;
const MAX_LINE_BYTES: usize = 1000;

/// The errors of code that parses a request from a connection that has sent nothing.
const MISSING_INPUT: [&str; 8] = [
    "EOF",
    "UnexpectedEof",
    "IncompleteReadError",
    "IndexError",
    "not enough values to unpack",
    "on a `None` value",
    "index out of bounds",
    "index out of range",
];

const OTHER_CONNECTION_NOTE: &str = "Note:     The logged error may come from a connection that sent nothing, \
    such as the readiness check.";

/// Fills in the failure's trace, and shortens its details to what a person would read.
pub(crate) fn interpret(failure: &mut Failure, project: &Project<'_>) {
    let code = LearnerCode::new(&project.dir, &project.shown_dir, project.files);
    let report = Report {
        message: &failure.message,
        sections: failure.sections(),
        code: &code,
        is_rust: project.config.uses_cargo(),
    };

    let mut trace = report.trace();
    let mut details = report.shortened();
    if let Some(found) = &trace
        && report.is_from_other_connection(found)
    {
        trace = None;
        details = format!("{OTHER_CONNECTION_NOTE}\n{details}");
    }

    failure.details = details;
    failure.trace = trace.map(Box::new);
}

struct Report<'a> {
    message: &'a str,
    sections: Vec<Section<'a>>,
    code: &'a LearnerCode<'a>,
    is_rust: bool,
}

impl Report<'_> {
    fn trace(&self) -> Option<Trace> {
        let log = Output::new(&self.text(SectionKind::Log), self.code);

        // A handler that has crashed often leaves its client waiting, so an error explains a hang.
        log.error()
            .or_else(|| self.hang())
            .or_else(|| self.fallback(&log))
    }

    /// A TCP server's log also covers the readiness check, which connects and sends nothing. If the
    /// test's own client got a complete response, an error about missing input isn't about that client.
    fn is_from_other_connection(&self, trace: &Trace) -> bool {
        let is_tcp_server = !self.text(SectionKind::Traffic).is_empty();
        let has_exited = !self.text(SectionKind::Process).is_empty();
        let is_cut_short = [markers::CLOSED_CONNECTION, markers::ANY_TIMEOUT]
            .iter()
            .any(|phrase| self.message.contains(phrase));
        let lacks_input = MISSING_INPUT.iter().any(|it| trace.summary.contains(it));

        is_tcp_server && lacks_input && self.has_responded() && !has_exited && !is_cut_short
    }

    fn has_responded(&self) -> bool {
        let has_status = self
            .text(SectionKind::Response)
            .starts_with(char::is_numeric);
        let actual = self.text(SectionKind::Actual);
        has_status || !actual.is_empty() && !actual.starts_with(markers::NOTHING_RECEIVED)
    }

    fn hang(&self) -> Option<Trace> {
        let text = self.text(SectionKind::Stacks);
        let cpu = cpu_use(text.lines().next()?);
        if self.is_rust {
            return Some(without_stacks(cpu));
        }

        // Python also prints the exceptions of tasks that nothing has awaited.
        let stacks = Output::new(&text, self.code);
        stacks.error().or_else(|| stacks.hang(cpu))
    }

    /// Quotes the log only if the service broke down, because a healthy one logs errors too.
    fn fallback(&self, log: &Output<'_>) -> Option<Trace> {
        let response = self.text(SectionKind::Response);
        let process = self.text(SectionKind::Process);
        let has_crashed = [self.message, &process].into_iter().any(reports_crash);
        if has_crashed || response.starts_with('5') {
            return log.logged_error().or_else(|| log.last_message());
        }

        if self.has_responded() {
            None
        } else {
            log.logged_error()
        }
    }

    fn text(&self, kind: SectionKind) -> String {
        let sections = self.sections.iter().filter(|section| section.kind == kind);
        Vec::from_iter(sections.map(|section| section.lines.join("\n"))).join("\n")
    }

    fn shortened(&self) -> String {
        Vec::from_iter(self.sections.iter().map(|it| self.shorten(it))).join("\n")
    }

    fn shorten(&self, section: &Section<'_>) -> String {
        let output = || Output::new(&section.lines.join("\n"), self.code);
        let lines = match section.kind {
            SectionKind::Log => output().without_library_frames(),
            SectionKind::Stacks => {
                let state = section.lines[0];
                [vec![state.into()], output().stack_summaries(cpu_use(state))].concat()
            }
            _ => return section.to_string(),
        };

        let lines = both_ends(lines);
        let shortened = Section {
            lines: lines.iter().map(String::as_str).collect(),
            ..*section
        };
        shortened.to_string()
    }
}

fn cpu_use(state: &str) -> CpuUse {
    if state == markers::BUSY_PROGRAM {
        CpuUse::Busy
    } else {
        CpuUse::Idle
    }
}

fn reports_crash(text: &str) -> bool {
    text.split_once(markers::EXIT_STATUS)
        .is_some_and(|(_, status)| !status.starts_with('0'))
}

/// Removes the middle of a long log, and of each long line.
fn both_ends(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > FIRST_LINES + LAST_LINES {
        lines.splice(FIRST_LINES..lines.len() - LAST_LINES, ["…".into()]);
    }

    for line in lines.iter_mut().filter(|line| line.len() > MAX_LINE_BYTES) {
        let start = line.floor_char_boundary(MAX_LINE_BYTES / 2);
        let end = line.ceil_char_boundary(line.len() - MAX_LINE_BYTES / 2);
        line.replace_range(start..end, "…");
    }
    lines
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    fn summary(details: &str) -> Option<String> {
        let failure = Failure {
            details: details.into(),
            ..Failure::default()
        };
        let report = Report {
            message: "",
            sections: failure.sections(),
            code: &LearnerCode::new(Path::new("/app"), "app", &[]),
            is_rust: true,
        };
        report.trace().map(|trace| trace.summary)
    }

    #[test]
    fn an_ordinary_log_line_only_explains_a_service_that_broke_down() {
        assert_eq!(
            summary("Response: 500\nLog:      no table").unwrap(),
            "no table"
        );
        assert_eq!(summary("Response: 404\nLog:      error: no user"), None);
        assert_eq!(summary("Received: \"a\"\nLog:      error: EOF"), None);
    }

    #[test]
    fn an_error_about_missing_input_is_not_the_cause_of_a_complete_response() {
        const ANSWERED: &str = "Traffic:  a connects\nReceived: hi";
        const NO_INPUT: &str = "called `Option::unwrap()` on a `None` value";

        for (message, details, error, is_from_other) in [
            ("a different body", ANSWERED, NO_INPUT, true),
            ("a different body", ANSWERED, "no such user", false),
            (
                "the server closed the connection",
                ANSWERED,
                NO_INPUT,
                false,
            ),
            ("the read timed out", ANSWERED, NO_INPUT, false),
            (
                "",
                "Traffic:  a connects\nReceived: nothing",
                NO_INPUT,
                false,
            ),
            (
                "",
                &format!("{ANSWERED}\nProcess:  exited"),
                NO_INPUT,
                false,
            ),
            ("", "Response: 500", NO_INPUT, false),
        ] {
            let failure = Failure {
                details: format!(
                    "{details}\nLog:      thread 'a' panicked at src/main.rs:1:2:\n          {error}"
                ),
                ..Failure::default()
            };
            let report = Report {
                message,
                sections: failure.sections(),
                code: &LearnerCode::new(Path::new("/app"), "app", &[]),
                is_rust: true,
            };

            let found = report.is_from_other_connection(&report.trace().unwrap());
            assert_eq!(found, is_from_other, "{message}: {}", failure.details);
        }
    }

    #[test]
    fn a_panic_takes_precedence_over_a_hang() {
        let hang = "Stacks:   The program is idle.";
        let panic = "Log:      thread 'a' panicked at src/main.rs:1:2:\n          no name";

        assert!(summary(hang).unwrap().contains("blocked"));
        assert_eq!(
            summary(&format!("{panic}\n{hang}")).unwrap(),
            "panicked: no name"
        );
    }
}
