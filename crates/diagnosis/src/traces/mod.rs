//! Finds the error or the hang in a program's output, and the learner's innermost stack frame.
//!
//! Each runtime's file parses that runtime's formats. All of them see every log, because a project
//! doesn't have to say which language it is in.
//!
//! The kit quotes a service's log and stacks unchanged, and only `ui::verdict` fits them to the screen.

mod error;
pub(crate) mod exercise;
mod go;
mod hang;
mod learner_code;
pub mod log_line;
mod migration;
mod node;
mod plain;
mod python;
mod rust;
pub(crate) mod service;
mod structured;
#[cfg(test)]
mod tests;

use backlings_judge::CpuUse;

pub(crate) use hang::without_stacks;
use learner_code::LearnerCode;

use crate::Trace;

/// How much is read at each end of the output.
const KEPT_BYTES: usize = 128 << 10;

/// What a program printed, with the stack traces from its structured log on lines of their own.
pub(crate) struct Output<'a> {
    text: String,
    code: &'a LearnerCode<'a>,
}

impl<'a> Output<'a> {
    pub(crate) fn new(text: &str, code: &'a LearnerCode<'a>) -> Self {
        let (head, rest) = text.split_at(text.floor_char_boundary(KEPT_BYTES));
        let tail = &rest[rest.ceil_char_boundary(rest.len().saturating_sub(KEPT_BYTES))..];
        let ends = [head, tail].concat();

        let lines = ends.lines().map(|line| structured::unfold(line, is_frame));
        Self {
            text: Vec::from_iter(lines).join("\n"),
            code,
        }
    }

    /// Returns the exception, panic or warning that best explains a failure.
    pub(crate) fn error(&self) -> Option<Trace> {
        let lines = self.lines();

        let mut errors = python::errors(&lines, self.code);
        errors.extend(go::errors(&lines, self.code));
        errors.extend(rust::errors(&lines, self.code));
        errors.extend(node::errors(&lines, self.code));
        error::most_relevant(errors)
    }

    /// Returns a recent line that reads like an error, for output without a stack trace.
    pub(crate) fn logged_error(&self) -> Option<Trace> {
        plain::logged_error(&self.lines(), self.code)
    }

    /// Returns the last message, for a program that is known to have failed.
    pub(crate) fn last_message(&self) -> Option<Trace> {
        plain::last_message(&self.lines(), self.code)
    }

    /// Returns where a service waits or loops, given the stacks of all its threads.
    pub(crate) fn hang(&self, cpu: CpuUse) -> Option<Trace> {
        hang::most_suspect(&self.stacks(cpu), cpu, self.code)
    }

    /// Returns whether a thread loops, or waits for something other than input or a timer.
    pub(crate) fn is_stuck(&self, cpu: CpuUse) -> bool {
        let stacks = self.stacks(cpu);
        stacks.iter().any(|it| it.is_stuck() && it.is_suspect(cpu))
    }

    /// Returns the lines without the frames of libraries, and with short paths.
    pub(crate) fn without_library_frames(&self) -> Vec<String> {
        let lines = python::without_library_frames(&self.lines(), self.code);
        let lines = go::without_library_frames(&lines, self.code);
        let mut lines = rust::without_library_frames(&lines, self.code);
        lines.retain(|line| !line.trim().is_empty() && !node::is_library_frame(line, self.code));

        let shorten = |line| self.code.shorten_paths(line).replace('\t', "  ");
        lines.into_iter().map(shorten).collect()
    }

    /// Returns the learner's frames in each distinct stack, innermost first, one stack to a line.
    pub(crate) fn stack_summaries(&self, cpu: CpuUse) -> Vec<String> {
        hang::summaries(&self.stacks(cpu))
    }

    fn stacks(&self, cpu: CpuUse) -> Vec<hang::Stack<'a>> {
        let lines = self.lines();

        let mut stacks = python::stacks(&lines, self.code, cpu);
        stacks.extend(go::stacks(&lines, self.code));
        stacks
    }

    fn lines(&self) -> Vec<&str> {
        self.text.lines().collect()
    }
}

fn is_frame(line: &str) -> bool {
    python::is_frame(line) || go::is_location(line) || node::is_frame(line) || rust::is_panic(line)
}
