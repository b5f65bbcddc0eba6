//! Lays out a failure's details: a stage's exchange, log and replay command, or a traceback.

use backlings_base::paths;
use backlings_base::text::and_list;
use backlings_diagnosis::{ExplainedFailure, RuleReference, Trace};
use backlings_judge::{Section, SectionKind};

use super::passages::{Passage, TRACEBACK, passages};
use super::rows::{Link, MAX_DISTANCE, Rank, Row, Tier, bind, demote_after, distant, join};
use super::wrapping::Format;
use super::{events, log, message};
use crate::sanitize;

/// The indentation of a section's text, which leaves room for its label.
const INDENT: &str = "              ";
/// Longer instructions for reproducing a failure would hide the exchange.
const SHORT_REPLAY_ROWS: usize = 4;

pub(super) fn rows(failure: &ExplainedFailure, format: Format<'_>) -> Vec<Row> {
    let sections = failure.sections();
    let passages = passages(&sections);
    let report = Report {
        trace: failure.trace.as_ref().filter(|it| !it.summary.is_empty()),
        difference: first_difference(&sections),
        has_finding: sections.iter().any(|it| it.is(SectionKind::Finding)),
        has_list: passages.iter().any(|it| matches!(it, Passage::List(_))),
        format,
    };

    let mut rows = Vec::new();
    for passage in &passages {
        rows.extend(match passage {
            Passage::Labeled(section) => report.labeled(section),
            Passage::List(section) => report.list(section),
            Passage::Replay { commands, remark } => report.replay(commands, remark),
            Passage::Pointer(text) => message::pointer_rows(&report.lines(text).concat(), format),
            Passage::Prose(text) => report.prose(text.trim_end()),
        });
    }

    if let Some(rules) = &failure.rules {
        let text = report.lines(&rule_reference(rules)).concat();
        rows.extend(format.rows(Tier::Pointer.at(1), &text));
    }
    rows
}

fn rule_reference(rules: &RuleReference) -> String {
    let noun = if rules.numbers.len() == 1 {
        "rule"
    } else {
        "rules"
    };
    let numbers = Vec::from_iter(rules.numbers.iter().map(u32::to_string));
    format!(
        "See {noun} {} in {}",
        and_list(&numbers),
        paths::shown(&rules.path)
    )
}

/// Counts the visible characters that the expected and the actual value start with in common.
fn first_difference(sections: &[Section]) -> usize {
    let [expected, actual] = [SectionKind::Expected, SectionKind::Actual].map(|kind| {
        let section = sections.iter().find(|section| section.is(kind));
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
    /// Whether a section has the part of the response that the check was about.
    has_finding: bool,
    /// Whether the test printed a timeline or another list of its own.
    has_list: bool,
    format: Format<'a>,
}

impl Report<'_> {
    /// Returns whether the learner already sees an error along with their line.
    fn is_explained(&self) -> bool {
        self.trace.is_some_and(Trace::is_located_error)
    }

    fn labeled(&self, section: &Section) -> Vec<Row> {
        let lines = Vec::from_iter(sanitize::lines(
            &section.lines.join("\n"),
            self.format.style,
        ));
        let mut rows = match section.facts.kind {
            SectionKind::Log => {
                log::rows(&lines, self.trace, self.is_explained(), INDENT, self.format)
            }
            // The response to the last thing that a client sent is shown separately.
            SectionKind::Traffic => self.events(&lines, section.facts.key_line.as_slice(), INDENT),
            SectionKind::Events => self.timeline(&lines, section.facts.key_line, INDENT),
            SectionKind::Finding => self.finding(&lines),
            _ => self.value(section, &lines),
        };

        let label = sanitize::one_line(section.label.trim_end(), self.format.style);
        let label = format!("{:1$}", format!("    {label}"), INDENT.len());
        self.format.label(&label, &mut rows);
        rows
    }

    /// Ranks the rows of a request, a response or another value by their distance from its start, or
    /// from the first difference.
    fn value(&self, section: &Section, lines: &[String]) -> Vec<Row> {
        let wrapped = lines.iter().flat_map(|it| self.format.indented(INDENT, it));
        let mut rows = Vec::from_iter(wrapped.map(|text| Row::new(Tier::Filler, text)));

        let is_compared = section.is(SectionKind::Expected) || section.is(SectionKind::Actual);
        let best_row = message::row_of(if is_compared { self.difference } else { 0 }, &rows);

        // The raw exchange gives way to what the test has made of it.
        let is_summarized = self.has_finding || self.has_list;
        let best_ranks: &[Rank] = match section.facts.kind {
            SectionKind::Request if is_summarized => &[Tier::Input.at(6), Tier::Lead.at(6)],
            SectionKind::Response | SectionKind::Process if is_summarized => &[Tier::Lead.at(7)],
            SectionKind::Request => &[Tier::Input.at(1), Tier::Input.at(2)],
            SectionKind::Aside | SectionKind::Stacks => &[Tier::Detail.at(3)],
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

    /// Prefers the start of each value that a check was about.
    fn finding(&self, lines: &[String]) -> Vec<Row> {
        let best = if self.is_explained() {
            Tier::Input.at(0)
        } else {
            Tier::Cause.at(1)
        };

        let mut rows = Vec::new();
        for line in lines {
            for (depth, text) in self.format.indented(INDENT, line).into_iter().enumerate() {
                let rank = match depth {
                    0 => best,
                    1 => Tier::Input.at(3),
                    _ => distant(depth),
                };
                rows.push(Row::new(rank, text));
            }
        }
        rows
    }

    fn events(&self, lines: &[String], keys: &[usize], indent: &str) -> Vec<Row> {
        events::rows(lines, keys, self.is_explained(), indent, self.format)
    }

    /// Prefers the last event, and the one at `key`.
    fn timeline(&self, lines: &[String], key: Option<usize>, indent: &str) -> Vec<Row> {
        let keys = Vec::from_iter(key.into_iter().chain(lines.len().checked_sub(1)));
        self.events(lines, &keys, indent)
    }

    /// Prefers the end of a list. Its heading is of no use without an entry.
    fn list(&self, section: &Section) -> Vec<Row> {
        let lines = Vec::from_iter(sanitize::lines(&section.to_string(), self.format.style));
        let Some((heading, entries)) = lines.split_first() else {
            return Vec::new();
        };

        let heading = format!("    {heading}");
        let mut rows = self.format.rows(Tier::Input.at(2), &heading);
        bind(&mut rows);
        let key = section.facts.key_line.and_then(|it| it.checked_sub(1));
        rows.extend(self.timeline(entries, key, "    "));
        join(&mut rows);
        rows
    }

    /// Keeps the commands together with their heading, but not with the remarks that follow them.
    fn replay(&self, commands: &str, remarks: &str) -> Vec<Row> {
        let mut rows = message::rows(&self.lines(commands), self.format);
        let rank = if rows.len() <= SHORT_REPLAY_ROWS {
            Tier::Pointer.into()
        } else {
            Tier::Detail.at(MAX_DISTANCE)
        };
        rows.iter_mut().for_each(|row| row.rank = rank);
        bind(&mut rows);

        let mut remarks = message::rows(&self.lines(remarks), self.format);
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
        let is_repeated = self.trace.is_some() && text.starts_with(TRACEBACK);
        let has_callers = text.matches("  File \"").count() > 1;
        if is_repeated && !has_callers && self.format.brief {
            return Vec::new();
        }

        let mut rows = message::rows(&self.lines(text), self.format);
        for row in &mut rows {
            row.rank = match row.rank.tier {
                _ if is_repeated => Tier::Extra.into(),
                _ if self.is_explained() => row.rank.max(Tier::Detail.into()),
                Tier::Cause if self.has_finding => Tier::Lead.at(6),
                Tier::Cause => Tier::Input.at(1),
                Tier::Input if !self.has_finding => Tier::Lead.at(6),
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
