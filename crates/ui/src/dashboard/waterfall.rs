//! Draws one trace as a waterfall, with a bar for each span.

use std::collections::HashMap;
use std::iter::successors;

use backlings_base::text;
use backlings_ops::evidence::{Span, TRACES, Text, Trace, Unit};
use serde_json::Value;

use super::units;
use crate::{Mark, Style, Tone};

/// The shortest run of similar siblings that is collapsed into one row.
const MIN_RUN: usize = 4;
/// The most siblings in a pattern that repeats, such as an attempt and its backoff.
const MAX_PERIOD: usize = 4;
const MAX_ROWS: usize = 200;
const MAX_ATTRIBUTES: usize = 20;
/// Deeper spans aren't indented any further.
const MAX_INDENT: usize = 8;
const UNFINISHED: &str = "unfinished";

/// Formats a span's duration.
pub(super) fn duration(milliseconds: Option<f64>) -> String {
    milliseconds.map_or(UNFINISHED.into(), |it| {
        units::format(it / 1e3, Unit::Seconds)
    })
}

/// A span, or similar siblings that repeat. It is never empty.
struct Row<'a>(Vec<&'a Span>);

impl Row<'_> {
    /// Returns when the last span ended, or `None` if the spans never did.
    fn end(&self) -> Option<f64> {
        let mut ends = self.0.iter().map(|it| Some(it.start_ms + it.duration_ms?));
        ends.try_fold(f64::MIN, |latest, end| Some(latest.max(end?)))
    }

    /// Formats the time from the first span's start to the last one's end.
    fn took(&self) -> String {
        duration(self.end().map(|end| end - self.0[0].start_ms))
    }

    fn bar(&self, length: usize, style: &Style) -> String {
        let (mark, tone) = match (self.end(), self.0[0].error) {
            (None, _) => (Mark::Empty, Tone::Warn),
            (_, true) => (Mark::Full, Tone::Bad),
            (_, false) => (Mark::Full, Tone::Info),
        };
        style.paint(tone, style.mark(mark).repeat(length))
    }

    /// Renders the lines below the bar.
    fn notes(&self, label_width: usize, width: usize, style: &Style) -> Vec<String> {
        let mut notes = Vec::new();
        // Repeat a truncated name in full, because it may be an SQL statement.
        if text::width(&self.label(usize::MAX, style)) > label_width {
            notes.push(self.0[0].name.to_string());
        }
        notes.push(self.details());

        let indent = self.indent() + "    ";
        notes
            .iter()
            .filter(|note| !note.is_empty())
            .flat_map(|note| text::wrap(note, width, &indent, &indent))
            .map(|line| style.paint(Tone::Dim, line))
            .collect()
    }

    fn indent(&self) -> String {
        "  ".repeat(self.0[0].depth.min(MAX_INDENT))
    }

    /// Returns the name in at most `width` columns, without truncating the count or the error mark.
    fn label(&self, width: usize, style: &Style) -> String {
        let mut suffix = String::new();
        if self.0.len() > 1 {
            let times = if style.unicode() { '×' } else { 'x' };
            let count = style.strong(Tone::Warn, format!("{times}{}", self.0.len()));
            suffix += &format!(" {count}");
        }
        if self.0[0].error {
            suffix += &format!(" {}", style.paint(Tone::Bad, "error"));
        }
        let name = self.indent() + &self.0[0].name;
        let room = width.saturating_sub(text::width(&suffix));
        format!("{}{suffix}", style.cut(&name, room))
    }

    /// Describes the first span's attributes, and how long each span of a run took.
    fn details(&self) -> String {
        let attributes = self.0[0].attributes.iter().take(MAX_ATTRIBUTES);
        let attributes = attributes.map(|(key, value)| format!("{key}={}", scalar(value)));
        let attributes = attributes.collect::<Vec<_>>().join(" ");
        let total: Option<f64> = self.0.iter().map(|span| span.duration_ms).sum();
        match total {
            Some(total) if self.0.len() > 1 => {
                let mean = duration(Some(total / self.0.len() as f64));
                let first = if attributes.is_empty() {
                    ""
                } else {
                    "; first: "
                };
                format!("{mean} each on average{first}{attributes}")
            }
            _ => attributes,
        }
    }
}

fn scalar(value: &Value) -> Text {
    match value.as_str() {
        Some(word) if !word.contains(' ') => word.to_string().into(),
        _ => value.to_string().into(),
    }
}

/// Renders a trace in at most `width` columns.
pub fn lines(trace: &Trace, width: usize, style: &Style) -> Vec<String> {
    let root = trace.root();
    let spans = trace.spans();

    let id = style.paint(Tone::Strong, trace.id());
    let count = text::count(spans.len(), "span");
    let title = format!("Trace {id}: {count}, started at {}", root.start);
    let mut lines = text::wrap(&title, width, "", "  ");
    lines.push(String::new());

    let (rows, omitted) = rows(spans);
    lines.extend(chart(trace, &rows, width, style));

    if omitted > 0 {
        let note = format!("and {} in {TRACES}", text::count(omitted, "more span"));
        lines.extend(text::wrap(&note, width, "", ""));
    }
    lines
}

/// Renders the time axis and, for each row, its name, its duration and its bar.
fn chart(trace: &Trace, rows: &[Row<'_>], width: usize, style: &Style) -> Vec<String> {
    let (start_ms, length_ms) = extent(trace);

    // The names get at most three fifths of what the durations and the two gaps leave.
    let took_width = rows.iter().map(|row| row.took().len()).max().unwrap_or(0);
    let room = width.saturating_sub(took_width + 4);
    let label_widths = rows.iter().map(|row| text::width(&row.label(width, style)));
    let label_width = label_widths.max().unwrap_or(0).min(room * 3 / 5);
    let bar_width = (room - label_width).max(1);

    let axis = format!(
        "0{}",
        text::pad_left(&duration(Some(length_ms)), bar_width - 1)
    );
    let axis = text::pad_left(&style.paint(Tone::Dim, axis), width);
    let mut lines = vec![style.cut(&axis, width).into_owned()];

    let column_at = |time: f64| ((time - start_ms) / length_ms * bar_width as f64).round() as usize;
    for row in rows {
        // Every bar fills at least one column, and an unfinished one reaches the right edge.
        let bar_start = column_at(row.0[0].start_ms).min(bar_width - 1);
        let bar_end = match row.end() {
            Some(end_ms) => column_at(end_ms).clamp(bar_start + 1, bar_width),
            None => bar_width,
        };

        let label = text::pad(&row.label(label_width, style), label_width);
        let took = row.took();
        let indent = " ".repeat(bar_start);
        let bar = row.bar(bar_end - bar_start, style);
        lines.push(format!("{label}  {took:>took_width$}  {indent}{bar}"));
        lines.extend(row.notes(label_width, width, style));
    }
    lines
}

/// Returns when a trace's earliest span starts, and the time from then until its last one ends.
fn extent(trace: &Trace) -> (f64, f64) {
    let mut start_ms = trace.root().start_ms;
    for span in trace.spans() {
        start_ms = start_ms.min(span.start_ms);
    }

    let mut end_ms = start_ms;
    for span in trace.spans() {
        end_ms = end_ms.max(span.start_ms + span.duration_ms.unwrap_or(0.0));
    }
    (start_ms, end_ms - start_ms)
}

/// Collapses siblings that repeat, alone or in a pattern, keeping only the descendants of the first of
/// each kind. Also returns the number of spans that didn't fit.
fn rows(spans: &[Span]) -> (Vec<Row<'_>>, usize) {
    let mut rows = Vec::new();
    let mut is_in_a_row = vec![false; spans.len()];
    // For each span of a pattern's first round, that span and its repetitions.
    let mut runs = HashMap::<usize, Vec<&Span>>::new();

    for index in 0..spans.len() {
        if is_in_a_row[index] || rows.len() == MAX_ROWS {
            continue;
        }

        if !runs.contains_key(&index) {
            let (period, siblings) = pattern(spans, index);
            for (position, &sibling) in siblings.iter().enumerate() {
                let first_of_kind = siblings[position % period];
                runs.entry(first_of_kind).or_default().push(&spans[sibling]);

                // The first one's row stands for a repetition and its descendants.
                if sibling != first_of_kind {
                    let subtree_end = sibling + subtree(spans, sibling).len();
                    is_in_a_row[sibling..subtree_end].fill(true);
                }
            }
        }

        is_in_a_row[index] = true;
        if let Some(run) = runs.remove(&index) {
            rows.push(Row(run));
        }
    }

    let omitted = is_in_a_row.iter().filter(|&&is_shown| !is_shown).count();
    (rows, omitted)
}

fn subtree(spans: &[Span], at: usize) -> &[Span] {
    let below = spans[at + 1..].iter();
    &spans[at..=at + below.take_while(|it| it.depth > spans[at].depth).count()]
}

/// Finds the shortest pattern that repeats from a span on. Returns the number of siblings in the
/// pattern, and the indices of all the siblings that follow it. Without one, that is just the span.
fn pattern(spans: &[Span], first: usize) -> (usize, Vec<usize>) {
    // The spans are in depth-first order, so a span's next sibling follows its subtree.
    let next_sibling = |&index: &usize| {
        let next = index + subtree(spans, index).len();
        let is_sibling = spans.get(next)?.depth == spans[first].depth;
        is_sibling.then_some(next)
    };
    let siblings = successors(Some(first), next_sibling);

    for period in 1..=MAX_PERIOD {
        // The pattern lasts for as long as each sibling resembles the one a period later.
        let later_siblings = siblings.clone().skip(period);
        let repetitions = siblings
            .clone()
            .zip(later_siblings)
            .take_while(|&(earlier, later)| {
                similar_trees(subtree(spans, earlier), subtree(spans, later))
            })
            .count();
        let length = period + repetitions;

        // The last attempt has no backoff, so the third round may be incomplete.
        let min_length = MIN_RUN.max(2 * period + 1);
        if length >= min_length {
            return (period, siblings.take(length).collect());
        }
    }
    (1, vec![first])
}

fn similar_trees(a: &[Span], b: &[Span]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| similar(a, b))
}

/// Whether two spans are the same operation with the same outcome. Their attributes may differ in
/// numbers, such as IDs.
fn similar(a: &Span, b: &Span) -> bool {
    let words = |span: &Span| -> String {
        let values = span.attributes.values().filter_map(Value::as_str);
        let characters = values.flat_map(str::chars);
        characters.filter(|it| !it.is_ascii_digit()).collect()
    };
    let outcome = |span: &Span| (span.error, span.duration_ms.is_some());
    (a.depth, &a.name, outcome(a)) == (b.depth, &b.name, outcome(b)) && words(a) == words(b)
}
