//! Lays out a failure's details: a stage's exchange, log and replay command, or a traceback.

use backlings_base::text;
use backlings_judge::markers::{ASIDE_LABELS, CLIENT_SENDS, REPRODUCTION_REMARK};
use backlings_judge::{Failure, Section, SectionKind, Trace, TraceKind};

use super::rows::{Link, Rank, Row, Tier, bind, demote_after, ranked};
use super::wrapping::Format;
use super::{message, output};
use crate::sanitize;

/// The indentation of a section's text, which leaves room for its label.
const INDENT: &str = "              ";
/// A row that is further than this from its section's most useful one is part of a long body.
const MAX_DISTANCE: usize = 8;
/// Longer instructions for reproducing a failure would hide the exchange.
const SHORT_REPLAY_ROWS: usize = 4;
/// Starts the line that the `diagnosis` crate adds to name the rules that a test checks.
const RULE_REFERENCE: &str = "See rule";

pub(super) fn rows(failure: &Failure, format: Format<'_>) -> Vec<Row> {
    let sections = failure.sections();
    let report = Report {
        trace: failure.trace.as_deref().filter(|it| !it.summary.is_empty()),
        difference: first_difference(&sections),
        format,
    };
    if sections.iter().all(|it| it.kind == SectionKind::Other) {
        return report.prose(failure.details.trim_end());
    }

    let mut rows = Vec::new();
    for run in sections.chunk_by(continues_text) {
        let first = &run[0];
        if !first.label.is_empty() {
            rows.extend(report.labeled(first));
            continue;
        }

        let text = Vec::from_iter(run.iter().map(Section::to_string)).join("\n");
        if first.kind == SectionKind::Reproduction {
            rows.extend(report.replay(&text));
        } else if text.starts_with(RULE_REFERENCE) {
            rows.extend(format.rows(Tier::Lead.at(2), &report.lines(&text).concat()));
        } else {
            rows.extend(report.prose(&text));
        }
    }
    rows
}

/// Returns whether two sections without labels are one text, such as a heading and its commands.
fn continues_text(above: &Section<'_>, below: &Section<'_>) -> bool {
    above.label.is_empty()
        && below.label.is_empty()
        && below.kind == SectionKind::Other
        && !below.lines[0].starts_with(RULE_REFERENCE)
}

/// Counts the visible characters that the expected and the actual value start with in common.
fn first_difference(sections: &[Section<'_>]) -> usize {
    let [expected, actual] = [SectionKind::Expected, SectionKind::Actual].map(|kind| {
        let section = sections.iter().find(|section| section.kind == kind);
        section.map_or(Vec::new(), |it| message::visible(&it.lines.concat()))
    });
    let pairs = expected.iter().zip(&actual);
    pairs.take_while(|(one, other)| one == other).count()
}

struct Report<'a> {
    /// The error or the hang that is shown above the details.
    trace: Option<&'a Trace>,
    /// The result of [`first_difference`].
    difference: usize,
    format: Format<'a>,
}

impl Report<'_> {
    /// Returns whether the learner already sees an error along with their line.
    fn is_explained(&self) -> bool {
        self.trace
            .is_some_and(|trace| trace.kind == TraceKind::Error && trace.frame.is_some())
    }

    fn labeled(&self, section: &Section<'_>) -> Vec<Row> {
        let lines = Vec::from_iter(sanitize::lines(
            &section.lines.join("\n"),
            self.format.style,
        ));
        let mut rows = match section.kind {
            SectionKind::Log => self.log(&lines),
            SectionKind::Traffic => self.traffic(&lines),
            _ => self.value(section, &lines),
        };

        let label = sanitize::one_line(section.label, self.format.style);
        let label = format!("{:1$}", format!("    {label}"), INDENT.len());
        self.format.label(&label, &mut rows);
        rows
    }

    /// Ranks the rows of a request, a response or another value by their distance from its start, or
    /// from the first difference.
    fn value(&self, section: &Section<'_>, lines: &[String]) -> Vec<Row> {
        let wrapped = lines.iter().flat_map(|it| self.format.indented(INDENT, it));
        let mut rows = Vec::from_iter(wrapped.map(|text| Row::new(Tier::Filler, text)));

        let is_compared = matches!(section.kind, SectionKind::Expected | SectionKind::Actual);
        let best_row = message::row_of(if is_compared { self.difference } else { 0 }, &rows);

        let best_ranks: &[Rank] = match section.kind {
            SectionKind::Request => &[Tier::Input.at(1), Tier::Input.at(2)],
            _ if ASIDE_LABELS.contains(&section.label) => &[Tier::Detail.at(3)],
            // The error in the log may be unrelated to a wrong value, so both are shown.
            _ if self.is_explained() && is_compared => &[Tier::Input.at(0)],
            _ if self.is_explained() => &[Tier::Detail.at(0)],
            _ if is_compared => &[Tier::Cause.at(1), Tier::Input.at(1), Tier::Input.at(3)],
            _ => &[Tier::Input.at(0), Tier::Input.at(2), Tier::Lead.at(3)],
        };
        for (index, row) in rows.iter_mut().enumerate() {
            let distance = index.abs_diff(best_row);
            let fallback = distant(distance).max(best_ranks[0]);
            row.rank = best_ranks.get(distance).copied().unwrap_or(fallback);
        }
        rows
    }

    /// Prefers the latest events, and above all the last thing that a client sent.
    fn traffic(&self, events: &[String]) -> Vec<Row> {
        let last_sent = events
            .iter()
            .rposition(|event| event.contains(CLIENT_SENDS));

        let mut rows = Vec::new();
        for (index, event) in events.iter().enumerate() {
            let rank = match events.len() - 1 - index {
                _ if Some(index) == last_sent => Tier::Input.at(1),
                age @ ..3 if !self.is_explained() => Tier::Input.at(3 + age),
                age => distant(age),
            };
            let mut event_rows = ranked(rank, self.format.indented(INDENT, event));
            demote_after(1, Tier::Detail, &mut event_rows);
            demote_after(3, Tier::Filler, &mut event_rows);
            rows.extend(event_rows);
        }
        rows
    }

    /// Prefers the latest of the learner's prints. A stack trace mostly repeats what is shown above.
    fn log(&self, lines: &[String]) -> Vec<Row> {
        let trace_start = self.trace_start(lines).unwrap_or(lines.len());
        let prints = (0..trace_start).rev().filter(|&it| !is_routine(&lines[it]));
        let latest_prints = Vec::from_iter(prints.take(2));

        let mut rows = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            let age = lines.len() - 1 - index;
            let rank = match latest_prints.iter().position(|&it| it == index) {
                Some(position) => Tier::Lead.at(position),
                None if self.is_explained() => distant(age).max(Tier::Extra.at(age)),
                None => distant(age + 1),
            };
            rows.extend(output::line_rows(line, INDENT, rank, self.format));
        }
        rows
    }

    /// Returns the first line that has the error or introduces an indented frame.
    fn trace_start(&self, lines: &[String]) -> Option<usize> {
        let error = self.trace?.summary.lines().next()?;
        let error = error.split_once(": ").map_or(error, |(_, text)| text);
        (0..lines.len()).find(|&index| {
            let line = &lines[index];
            let has_frames = lines.get(index + 1).is_some_and(|it| it.starts_with(' '));
            line.contains(error) || line.ends_with(':') || has_frames
        })
    }

    /// Keeps the commands together with their heading, but not with the remarks that follow them.
    fn replay(&self, text: &str) -> Vec<Row> {
        let commands_end = text.find(REPRODUCTION_REMARK).unwrap_or(text.len());
        let (commands, remarks) = text.split_at(commands_end);
        let mut rows = message::rows(&self.lines(commands), self.format);
        let rank = if rows.len() <= SHORT_REPLAY_ROWS {
            Tier::Lead.at(1)
        } else {
            Tier::Detail.at(MAX_DISTANCE)
        };
        rows.iter_mut().for_each(|row| row.rank = rank);
        bind(&mut rows);

        let mut remarks = message::rows(&self.lines(remarks.trim_start()), self.format);
        demote_after(0, Tier::Extra, &mut remarks);
        bind(&mut remarks);
        if let Some((command, remark)) = rows.last_mut().zip(remarks.first_mut()) {
            // A mark after the command would be copied along with it.
            command.as_last = Some(command.text.clone());
            remark.link = Link::Depends;
        }

        rows.extend(remarks);
        rows
    }

    /// Ranks a traceback or another text like a message, but below the failure's own.
    fn prose(&self, text: &str) -> Vec<Row> {
        let is_repeated = self.trace.is_some() && text.starts_with("Traceback ");
        let has_callers = text.matches("  File \"").count() > 1;
        if is_repeated && !has_callers && self.format.brief {
            return Vec::new();
        }

        let mut rows = message::rows(&self.lines(text), self.format);
        for row in &mut rows {
            row.rank = match row.rank.tier {
                _ if is_repeated => Tier::Extra.into(),
                Tier::Cause if !self.is_explained() => Tier::Input.at(1),
                _ => row.rank.max(Tier::Detail.into()),
            };
        }
        rows
    }

    fn lines(&self, text: &str) -> Vec<String> {
        let lines = sanitize::lines(text, self.format.style);
        lines.map(|line| format!("    {line}")).collect()
    }
}

/// Ranks a row by its distance from the most useful one in its section.
fn distant(distance: usize) -> Rank {
    match distance {
        ..4 => Tier::Detail.at(distance),
        4..=MAX_DISTANCE => Tier::Extra.at(distance),
        _ => Tier::Filler.at(distance),
    }
}

/// Returns whether a line looks like a server's own logging, which has a time of day or announces
/// the address, as opposed to a debugging print.
fn is_routine(line: &str) -> bool {
    let is_time = |it: &[u8]| matches!(it, [b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'5']);
    line.trim().is_empty()
        || text::has_word(line, "listening")
        || line.as_bytes().windows(5).any(is_time)
}
