//! Reads the log and the stacks in the report of a stage's failure.

use std::collections::HashSet;

use backlings_judge::markers;
use backlings_judge::{CpuUse, Failure, Section, SectionKind, Trace, Wait};

use super::{LearnerCode, Output, migration, without_stacks};
use crate::project::Project;

/// How much of a log the details keep, once the error has been found.
const FIRST_LINES: usize = 15;
const LAST_LINES: usize = 35;
const MAX_LINE_BYTES: usize = 1000;

/// The errors of code that serves a client that has left without sending anything.
const MISSING_INPUT: [&str; 10] = [
    "EOF",
    "UnexpectedEof",
    "IncompleteReadError",
    "IndexError",
    "not enough values to unpack",
    "on a `None` value",
    "index out of bounds",
    "index out of range",
    "BrokenPipe",
    "ConnectionReset",
];

const OTHER_CONNECTION_NOTE: &str = "Note:     The logged error may come from a connection that sent nothing, \
    such as the readiness check.";

/// Fills in the failure's trace, and shortens its details to what a person would read.
pub(crate) fn interpret(failure: &mut Failure, project: &Project<'_>) {
    let code = LearnerCode::of_project(project);
    let report = Report {
        message: &failure.message,
        sections: failure.sections(),
        code: &code,
        is_rust: project.config.uses_cargo(),
    };

    let mut trace = report.trace();
    if let Some(trace) = &mut trace {
        migration::name_file(trace, &report.text(SectionKind::Log), &code);
    }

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

/// Fills in where the service is while a test waits for it.
pub(crate) fn interpret_wait(wait: &mut Wait, project: &Project<'_>) {
    let (Some(cpu), Some(stacks)) = (wait.cpu_use, wait.stacks.take()) else {
        return;
    };
    let code = LearnerCode::of_project(project);
    wait.trace = Output::new(&stacks, &code).hang(cpu);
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
        let stacks = Output::new(&self.text(SectionKind::Stacks), self.code);

        // With its stacks, Python also prints the exceptions of tasks that nothing has awaited.
        match log.error().or_else(|| stacks.error()) {
            Some(error) if self.may_be_from_readiness_check(&error) => {
                self.hang_of_its_own(&stacks).or(Some(error))
            }
            // A handler that has crashed often leaves its client waiting, so an error explains a hang.
            Some(error) => Some(error),
            None => self.hang(&stacks).or_else(|| self.fallback(&log)),
        }
    }

    /// A TCP server's log also covers the readiness check, which connects and sends nothing.
    fn may_be_from_readiness_check(&self, trace: &Trace) -> bool {
        let is_tcp_server = !self.text(SectionKind::Traffic).is_empty();
        let has_exited = !self.text(SectionKind::Process).is_empty();
        let lacks_input = MISSING_INPUT.iter().any(|it| trace.summary.contains(it));

        is_tcp_server && lacks_input && !has_exited
    }

    /// If the test's own client got a complete response, an error about missing input isn't about it.
    fn is_from_other_connection(&self, trace: &Trace) -> bool {
        let is_cut_short = [markers::CLOSED_CONNECTION, markers::ANY_TIMEOUT]
            .iter()
            .any(|phrase| self.message.contains(phrase));

        self.may_be_from_readiness_check(trace) && self.has_responded() && !is_cut_short
    }

    /// Returns the line at which the service hangs, unless a crashed handler could explain that. With
    /// several clients, one handler may have crashed while the others wait for input as usual.
    fn hang_of_its_own(&self, stacks: &Output<'_>) -> Option<Trace> {
        let cpu = self.cpu_use()?;
        let is_unexplained = stacks.is_stuck(cpu) || self.count_clients() == 1;
        if !is_unexplained {
            return None;
        }
        stacks.hang(cpu)
    }

    /// Counts the names in lines such as `ann sends "hi"`.
    fn count_clients(&self) -> usize {
        let traffic = self.text(SectionKind::Traffic);
        let events = traffic.lines().filter_map(|line| line.split_once(' '));
        let names = events.map(|(name, _)| name).filter(|name| *name != "The");
        names.collect::<HashSet<_>>().len()
    }

    fn has_responded(&self) -> bool {
        let has_status = self
            .text(SectionKind::Response)
            .starts_with(char::is_numeric);
        let actual = self.text(SectionKind::Actual);
        has_status || !actual.is_empty() && !actual.starts_with(markers::NOTHING_RECEIVED)
    }

    fn hang(&self, stacks: &Output<'_>) -> Option<Trace> {
        let cpu = self.cpu_use()?;
        if self.is_rust {
            return Some(without_stacks(cpu));
        }
        stacks.hang(cpu)
    }

    /// Returns `None` if the test didn't ask for the service's stacks.
    fn cpu_use(&self) -> Option<CpuUse> {
        self.text(SectionKind::Stacks).lines().next().map(cpu_use)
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

    use backlings_course::File;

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
    fn a_hang_takes_precedence_over_an_error_that_may_be_from_the_readiness_check() {
        const TWO_CLIENTS: &str = "ann connects\n          bob connects";
        let code = "line.split()[0]\nsock.recv(9)\nwith lock:";
        let files = [File::new("main.py", code)];

        for (traffic, error, waiting_line, blamed_line) in [
            ("ann connects", "IndexError", 2, 2),
            ("ann connects", "KeyError", 2, 1),
            (TWO_CLIENTS, "IndexError", 3, 3),
            (TWO_CLIENTS, "IndexError", 2, 1),
        ] {
            let details = format!(
                "Traffic:  {traffic}
Log:      Traceback (most recent call last):
            File \"/app/main.py\", line 1, in serve
          {error}: 0
Stacks:   The program is idle.
          Thread with a connection (most recent call first):
            File \"/app/main.py\", line {waiting_line} in serve"
            );
            let failure = Failure {
                details,
                ..Failure::default()
            };
            let report = Report {
                message: "the read timed out",
                sections: failure.sections(),
                code: &LearnerCode::new(Path::new("/app"), "app", &files),
                is_rust: false,
            };

            let frame = report.trace().unwrap().frame.unwrap();
            assert_eq!(frame.line, blamed_line, "{}", failure.details);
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
