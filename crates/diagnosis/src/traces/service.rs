//! Reads the log and the stacks in the report of a stage's failure.

use backlings_judge::{CpuUse, Failure, FailureKind, Section, SectionFacts, SectionKind, Wait};

use super::{LearnerCode, Output, migration, without_stacks};
use crate::project::Project;
use crate::{ExplainedFailure, Trace};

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

const OTHER_CONNECTION_NOTE: &str =
    "The logged error may come from a connection that sent nothing, such as the readiness check.";

/// Fills in the failure's trace, and shortens its details to what a person would read.
pub(crate) fn interpret(explained: &mut ExplainedFailure, project: &Project<'_>) {
    let code = LearnerCode::of_project(project);
    let report = Report::new(explained, &code, project.config.uses_cargo());

    let mut trace = report.trace();
    if let Some(trace) = &mut trace {
        migration::name_file(trace, &report.text(SectionKind::Log), &code);
    }

    let mut sections = Vec::from_iter(report.sections.iter().map(|it| report.shorten(it)));
    if let Some(found) = &trace
        && report.is_from_other_connection(found)
    {
        trace = None;
        let note = Section::new(SectionKind::Aside, "Note:     ", OTHER_CONNECTION_NOTE);
        sections.insert(0, note);
    }

    explained.failure.set_sections(&sections);
    explained.trace = trace;
}

/// Returns where the service is while a test waits for it.
pub(crate) fn of_wait(wait: &Wait, project: &Project<'_>) -> Option<Trace> {
    let code = LearnerCode::of_project(project);
    Output::new(wait.stacks.as_ref()?, &code).hang(wait.cpu_use?)
}

struct Report<'a> {
    failure: &'a Failure,
    sections: Vec<Section>,
    code: &'a LearnerCode<'a>,
    is_rust: bool,
}

impl<'a> Report<'a> {
    fn new(failure: &'a Failure, code: &'a LearnerCode<'a>, is_rust: bool) -> Self {
        Self {
            failure,
            sections: failure.sections(),
            code,
            is_rust,
        }
    }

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
        let is_tcp_server = self.has(SectionKind::Traffic, |_| true);
        let has_exited = self.has(SectionKind::Process, |_| true);
        let lacks_input = MISSING_INPUT.iter().any(|it| trace.summary.contains(it));

        is_tcp_server && lacks_input && !has_exited
    }

    /// If the test's own client got a complete response, an error about missing input isn't about it.
    fn is_from_other_connection(&self, trace: &Trace) -> bool {
        let is_cut_short =
            self.failure.is(FailureKind::ClosedConnection) || self.failure.is(FailureKind::Timeout);

        self.may_be_from_readiness_check(trace) && self.has_responded() && !is_cut_short
    }

    /// Returns the line at which the service hangs, unless a crashed handler could explain that. With
    /// several clients, one handler may have crashed while the others wait for input as usual.
    fn hang_of_its_own(&self, stacks: &Output<'_>) -> Option<Trace> {
        let cpu = self.cpu_use()?;
        let has_one_client = self.has(SectionKind::Traffic, |it| it.clients == Some(1));
        let is_unexplained = stacks.is_stuck(cpu) || has_one_client;
        if !is_unexplained {
            return None;
        }
        stacks.hang(cpu)
    }

    fn has_responded(&self) -> bool {
        self.has(SectionKind::Response, |it| it.status.is_some())
            || !self.text(SectionKind::Actual).is_empty()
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
        self.sections.iter().find_map(|it| it.facts.program)
    }

    /// Quotes the log only if the service broke down, because a healthy one logs errors too.
    fn fallback(&self, log: &Output<'_>) -> Option<Trace> {
        let has_crashed = self.failure.is(FailureKind::Crash)
            || self.has(SectionKind::Process, |it| {
                it.status.is_some_and(|code| code != 0)
            });
        if has_crashed
            || self.has(SectionKind::Response, |it| {
                matches!(it.status, Some(500..600))
            })
        {
            return log.logged_error().or_else(|| log.last_message());
        }

        if self.has_responded() {
            None
        } else {
            log.logged_error()
        }
    }

    /// Returns whether a section of this kind meets the condition.
    fn has(&self, kind: SectionKind, condition: impl Fn(&SectionFacts) -> bool) -> bool {
        let mut sections = self.sections.iter();
        sections.any(|section| section.is(kind) && condition(&section.facts))
    }

    fn text(&self, kind: SectionKind) -> String {
        let is_wanted = |section: &&Section| section.is(kind) && !section.facts.placeholder;
        let sections = self.sections.iter().filter(is_wanted);
        Vec::from_iter(sections.map(|section| section.lines.join("\n"))).join("\n")
    }

    fn shorten(&self, section: &Section) -> Section {
        let output = || Output::new(&section.lines.join("\n"), self.code);
        let lines = match (section.facts.kind, section.facts.program) {
            (SectionKind::Log, _) => output().without_library_frames(),
            (SectionKind::Stacks, Some(cpu)) => {
                [&section.lines[..1], &output().stack_summaries(cpu)].concat()
            }
            _ => return section.clone(),
        };

        Section {
            facts: section.facts,
            label: section.label.clone(),
            lines: both_ends(lines),
        }
    }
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

    const NO_INPUT: &str = "called `Option::unwrap()` on a `None` value";

    fn section(kind: SectionKind, text: &str) -> Section {
        Section::new(kind, "", text)
    }

    fn response(status: i32) -> Section {
        let mut response = section(SectionKind::Response, "{}");
        response.facts.status = Some(status);
        response
    }

    fn traffic(clients: usize) -> Section {
        let mut traffic = section(SectionKind::Traffic, "ann connects");
        traffic.facts.clients = Some(clients);
        traffic
    }

    fn idle(stacks: &str) -> Section {
        let text = format!("The program is idle.\n{stacks}");
        let mut idle = section(SectionKind::Stacks, &text);
        idle.facts.program = Some(CpuUse::Idle);
        idle
    }

    fn placeholder(kind: SectionKind) -> Section {
        let mut placeholder = section(kind, "nothing");
        placeholder.facts.placeholder = true;
        placeholder
    }

    fn log(text: &str) -> Section {
        section(SectionKind::Log, text)
    }

    fn panic_log(error: &str) -> Section {
        log(&format!("thread 'a' panicked at src/main.rs:1:2:\n{error}"))
    }

    fn failure(sections: &[Section]) -> Failure {
        let mut failure = Failure::default();
        failure.set_sections(sections);
        failure
    }

    fn summary(sections: &[Section]) -> Option<String> {
        let code = LearnerCode::new(Path::new("/app"), "app", &[]);
        let trace = Report::new(&failure(sections), &code, true).trace();
        trace.map(|trace| trace.summary)
    }

    #[test]
    fn an_ordinary_log_line_only_explains_a_service_that_broke_down() {
        let received = section(SectionKind::Actual, "a");
        let empty_log = placeholder(SectionKind::Log);

        let broken = summary(&[response(500), log("no table")]);
        assert_eq!(broken.unwrap(), "no table");
        assert_eq!(summary(&[response(500), empty_log]), None);
        assert_eq!(summary(&[response(404), log("error: no user")]), None);
        assert_eq!(summary(&[received, log("error: EOF")]), None);
    }

    #[test]
    fn an_error_about_missing_input_is_not_the_cause_of_a_complete_response() {
        let is_from_other = |sections: &[Section], error: &str, kind: Option<FailureKind>| {
            let mut failure = failure(&[sections, &[panic_log(error)]].concat());
            failure.facts.kinds.extend(kind);

            let code = LearnerCode::new(Path::new("/app"), "app", &[]);
            let report = Report::new(&failure, &code, true);
            report.is_from_other_connection(&report.trace().unwrap())
        };
        let answered = [traffic(1), section(SectionKind::Actual, "hi")];
        let silent = [traffic(1), placeholder(SectionKind::Actual)];
        let exited = [&answered[..], &[section(SectionKind::Process, "exited")]].concat();

        assert!(is_from_other(&answered, NO_INPUT, None));
        assert!(!is_from_other(&answered, "no such user", None));
        for kind in [FailureKind::ClosedConnection, FailureKind::Timeout] {
            assert!(!is_from_other(&answered, NO_INPUT, Some(kind)));
        }
        assert!(!is_from_other(&silent, NO_INPUT, None));
        assert!(!is_from_other(&exited, NO_INPUT, None));
        assert!(!is_from_other(&[response(500)], NO_INPUT, None));
    }

    #[test]
    fn a_hang_takes_precedence_over_an_error_that_may_be_from_the_readiness_check() {
        let code = "line.split()[0]\nsock.recv(9)\nwith lock:";
        let files = [File::new("main.py", code)];
        let code = LearnerCode::new(Path::new("/app"), "app", &files);

        for (clients, error, waiting_line, blamed_line) in [
            (1, "IndexError", 2, 2),
            (1, "KeyError", 2, 1),
            (2, "IndexError", 3, 3),
            (2, "IndexError", 2, 1),
        ] {
            let traceback = format!(
                "Traceback (most recent call last):
  File \"/app/main.py\", line 1, in serve
{error}: 0"
            );
            let stacks = format!(
                "Thread with a connection (most recent call first):
  File \"/app/main.py\", line {waiting_line} in serve"
            );
            let failure = failure(&[traffic(clients), log(&traceback), idle(&stacks)]);

            let trace = Report::new(&failure, &code, false).trace().unwrap();
            assert_eq!(
                trace.frame.unwrap().line,
                blamed_line,
                "{}",
                failure.details
            );
        }
    }

    #[test]
    fn a_panic_takes_precedence_over_a_hang() {
        assert!(summary(&[idle("")]).unwrap().contains("blocked"));
        assert_eq!(
            summary(&[panic_log("no name"), idle("")]).unwrap(),
            "panicked: no name"
        );
    }
}
