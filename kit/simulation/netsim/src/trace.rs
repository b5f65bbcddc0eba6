//! The event trace that is printed when a simulation fails.

use std::fmt;
use std::time::Duration;

/// The number of lines printed from the start and the end of a long trace.
const HEAD: usize = 10;
const TAIL: usize = 60;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Trace(Vec<Line>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Line {
    at: Duration,
    is_fault: bool,
    text: String,
}

impl Trace {
    pub fn push(&mut self, at: Duration, is_fault: bool, text: String) {
        self.0.push(Line { at, is_fault, text });
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the first pair of lines that differ between two traces.
    pub fn difference(&self, other: &Trace) -> Option<(String, String)> {
        let end = || String::from("(end of trace)");
        let line = |line: Option<&Line>| line.map_or_else(end, Line::to_string);
        (0..self.0.len().max(other.0.len()))
            .map(|i| (self.0.get(i), other.0.get(i)))
            .find(|(a, b)| a != b)
            .map(|(a, b)| (line(a), line(b)))
    }
}

/// Prints the trace. A long trace is reduced to its start, its end and the faults in between.
impl fmt::Display for Trace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tail = self.0.len().saturating_sub(TAIL);
        let mut left_out = 0;
        for (i, line) in self.0.iter().enumerate() {
            if i >= HEAD && i < tail && !line.is_fault {
                left_out += 1;
                continue;
            }
            if left_out > 0 {
                writeln!(f, "{:>14}   ({left_out} lines omitted)", "...")?;
                left_out = 0;
            }
            writeln!(f, "{line}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = if self.is_fault { '!' } else { ' ' };
        write!(f, "{:>14} {mark} {}", format!("{:?}", self.at), self.text)
    }
}
