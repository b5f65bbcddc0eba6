//! Finds the traces and log lines that a handover cites.

use serde_json::Value;

use super::{Findings, Recording, has_phrase};

/// The shortest prefix of a trace ID that is accepted. `backlings inspect` shows eight digits.
const SHORTEST_ID: usize = 6;
/// Later citations are ignored, so that pasting all of the evidence doesn't work.
const MAX_CITATIONS: usize = 3;

/// How good a citation is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Citation {
    NotFound,
    Unrelated,
    ShowsFault,
}

/// Rates the best citation in `text`. A log line without a trace ID needs its message and its time
/// in milliseconds, because either one could be guessed.
pub(super) fn check(text: &str, findings: &Findings, replay: &Recording) -> Citation {
    let is_recent = |second: i64| second >= findings.onset - super::TOLERANCE;
    let link = findings.linked_by.unwrap_or_default();
    let harmed = replay.traces.iter().filter(|it| (findings.is_harmed)(it));
    let linked = Vec::from_iter(harmed.filter_map(|it| it.attribute(link)));
    let shows_fault = |id: &str| {
        let mut traces = replay.traces.iter();
        let trace = traces.find(|it| it.spans().any(|span| span.id.starts_with(id)))?;
        let is_abnormal = (findings.is_harmed)(trace)
            || (findings.shows_fault)(trace)
            || trace.attribute(link).is_some_and(|it| linked.contains(&it));
        Some(is_abnormal && is_recent(trace.root().start.as_secs().cast_signed()))
    };
    let ids = text.split(|it: char| !it.is_alphanumeric());
    let ids =
        ids.filter(|it| it.len() >= SHORTEST_ID && it.chars().all(|it| it.is_ascii_hexdigit()));
    let mut cited = Vec::from_iter(ids.take(MAX_CITATIONS).filter_map(shows_fault));

    let times = text.split(|it: char| !it.is_ascii_digit() && !":.".contains(it));
    let times = times.map(|it| it.trim_matches([':', '.']));
    for time in times
        .filter(|it| it.len() == "14:00:00.000".len())
        .take(MAX_CITATIONS)
    {
        let stamp = format!("T{time}Z");
        for line in replay.logs.lines().filter(|it| it.contains(&stamp)) {
            let record: Value = serde_json::from_str(line).unwrap_or_default();
            if has_phrase(text, record["message"].as_str().unwrap_or_default()) {
                let is_listed = findings.log_lines.iter().any(|it| line.contains(it))
                    || linked.contains(&record[link].to_string().replace('"', ""));
                cited.push(is_listed && super::time::second(time).is_some_and(is_recent));
                cited.extend(record["trace_id"].as_str().and_then(shows_fault));
            }
        }
    }
    match cited.into_iter().max() {
        None => Citation::NotFound,
        Some(false) => Citation::Unrelated,
        Some(true) => Citation::ShowsFault,
    }
}
