//! Lists the slowest traces, the failed ones and typical ones.

use std::collections::HashMap;

use backlings_base::text;
use backlings_ops::evidence::Trace;

use super::waterfall::duration;
use crate::table::{Column, Table};
use crate::{Style, Tone};

/// How many traces each list shows.
pub const LISTED: usize = 10;

/// How many traces with the same name each list shows.
const LISTED_PER_NAME: usize = 3;

/// Picks the traces to show, so that one endpoint doesn't crowd out the others.
fn sample<'a>(traces: &[&'a Trace]) -> Vec<&'a Trace> {
    let mut seen: HashMap<&str, usize> = HashMap::new();
    let has_room = |trace: &&'a Trace| {
        let count = seen.entry(&trace.root().name).or_default();
        *count += 1;
        *count <= LISTED_PER_NAME
    };
    let varied = traces.iter().copied().filter(has_room);
    varied.take(LISTED).collect()
}

/// Lists the slowest, the failed and the typical traces.
pub fn lines(traces: &[Trace], width: usize, style: &Style) -> Vec<String> {
    let id_length = unique_prefix_length(traces);
    let titled_table = |title: String, traces: &[&Trace]| {
        let mut lines = Vec::new();
        for line in text::wrap(&title, width, "", "") {
            lines.push(style.paint(Tone::Strong, line));
        }
        lines.extend(table(&sample(traces), id_length, width, style));
        lines
    };

    let total = text::count(traces.len(), "trace");
    let slowest = Trace::slowest_first(traces);
    let mut lines = titled_table(format!("Slowest of {total}"), &slowest);
    lines.push(String::new());

    let failed: Vec<&Trace> = traces.iter().filter(|trace| trace.failed()).collect();
    let with_errors = text::count(failed.len(), "trace") + " with errors";
    lines.extend(match failed.len() {
        0 => text::wrap("No trace has an error.", width, "", ""),
        1..=LISTED_PER_NAME => titled_table(with_errors, &failed),
        _ => titled_table(format!("Earliest of {with_errors}"), &failed),
    });

    let typical = Trace::typical(traces);
    if !typical.is_empty() {
        lines.push(String::new());
        lines.extend(titled_table("Typical successful traces".into(), &typical));
    }
    lines
}

fn table(traces: &[&Trace], id_length: usize, width: usize, style: &Style) -> Vec<String> {
    // On a narrow terminal, the name matters more than the start time and the number of spans.
    const WIDE: usize = 66;
    let mut wide = Table::new([
        ("trace", Column::Left),
        ("start", Column::Left),
        ("duration", Column::Right),
        ("spans", Column::Right),
        ("status", Column::Left),
        ("name", Column::Flexible),
    ]);
    let mut narrow = Table::new([
        ("trace", Column::Left),
        ("duration", Column::Right),
        ("status", Column::Left),
        ("name", Column::Flexible),
    ]);

    for trace in traces {
        let root = trace.root();
        let id = style.paint(
            Tone::Info,
            String::from_iter(trace.id().chars().take(id_length)),
        );
        let start = match root.start.parse::<jiff::Timestamp>() {
            Ok(time) => time.strftime("%H:%M:%S").to_string(),
            Err(_) => "?".into(),
        };
        let status = match (trace.failed(), trace.is_open()) {
            (true, true) => style.paint(Tone::Bad, "error, open"),
            (true, false) => style.paint(Tone::Bad, "error"),
            (false, true) => style.paint(Tone::Warn, "open"),
            (false, false) => "ok".into(),
        };
        let took = duration(root.duration_ms);
        let name = root.name.to_string();

        narrow.row([id.clone(), took.clone(), status.clone(), name.clone()]);
        let spans = trace.spans().len().to_string();
        wide.row([id, start, took, spans, status, name]);
    }

    let table = if width >= WIDE { wide } else { narrow };
    table.lines(Some(width), style)
}

/// Returns how many characters it takes to tell all trace IDs apart, and at least eight.
fn unique_prefix_length(traces: &[Trace]) -> usize {
    let mut ids: Vec<&str> = traces.iter().map(Trace::id).collect();
    ids.sort_unstable();
    let needed = |pair: &[&str]| {
        let characters = pair[0].chars().zip(pair[1].chars());
        characters.take_while(|(a, b)| a == b).count() + 1
    };
    ids.windows(2).map(needed).fold(8, usize::max)
}
