//! Finds the traces and log lines that a handover cites.

use serde_json::Value;

use super::prose::{has_phrase, words};
use super::{Findings, IsSymptom, Recording};

/// The shortest prefix of a trace ID that is accepted. `backlings inspect` shows eight digits.
const SHORTEST_ID: usize = 6;
/// A log message of this many words is too long to guess, so it can be cited without its time.
const SHORTEST_MESSAGE: usize = 6;
/// Later citations are ignored, so that pasting all of the evidence doesn't work.
const MAX_CITATIONS: usize = 3;
/// How many words that look like IDs are looked up to find those citations.
const MAX_LOOKUPS: usize = 100;

/// How good a citation is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Citation {
    NotFound,
    Unrelated,
    /// It shows the harm, but nothing of how the fault causes it.
    Symptom,
    ShowsFault,
}

/// Says so if [`check`] may not read all of `text`.
pub(super) fn remark(text: &str) -> Option<String> {
    (ids(text).count().max(times(text).count()) > MAX_CITATIONS)
        .then(|| format!("Only the first {MAX_CITATIONS} citations in `evidence` count."))
}

fn ids(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    words.filter(|it| it.len() >= SHORTEST_ID && it.chars().all(|it| it.is_ascii_hexdigit()))
}

fn times(text: &str) -> impl Iterator<Item = &str> {
    let times = text.split(|it: char| !it.is_ascii_digit() && !":.".contains(it));
    let times = times.map(|it| it.trim_matches([':', '.']));
    times.filter(|it| it.len() == "14:00:00.000".len())
}

/// Rates the best citation in `text`. A short log line without a trace ID needs its message and its
/// time in milliseconds, because either one could be guessed.
pub(super) fn check(
    text: &str,
    findings: &Findings,
    is_symptom: IsSymptom,
    replay: &Recording,
) -> Citation {
    let is_recent = |second: i64| second >= findings.onset - super::TOLERANCE;
    let link = findings.linked_by.unwrap_or_default();
    let harmed = replay.traces.iter().filter(|it| (findings.is_harmed)(it));
    let linked = Vec::from_iter(harmed.filter_map(|it| it.attribute(link)));
    let rate = |id: &str| {
        let mut traces = replay.traces.iter();
        let trace = traces.find(|it| it.spans().any(|span| span.id.starts_with(id)))?;
        let is_abnormal = (findings.is_harmed)(trace)
            || (findings.shows_fault)(trace)
            || trace.attribute(link).is_some_and(|it| linked.contains(&it));
        Some(
            if !is_abnormal || !is_recent(trace.root().start.as_secs().cast_signed()) {
                Citation::Unrelated
            } else if is_symptom(trace, &replay.traces) {
                Citation::Symptom
            } else {
                Citation::ShowsFault
            },
        )
    };
    let traces = ids(text).take(MAX_LOOKUPS).filter_map(rate);
    let mut cited = Vec::from_iter(traces.take(MAX_CITATIONS));

    let stamps = Vec::from_iter(times(text).take(MAX_CITATIONS).map(|it| format!("T{it}Z")));
    let written = words(text);
    let may_be_message = stamps.is_empty() && written.len() >= SHORTEST_MESSAGE;
    let has_stamp = |line: &str| stamps.iter().any(|it| line.contains(it));
    for line in replay
        .logs
        .lines()
        .filter(|it| may_be_message || has_stamp(it))
    {
        let record: Value = serde_json::from_str(line).unwrap_or_default();
        let message = record["message"].as_str().unwrap_or_default();
        if written == words(message) || has_stamp(line) && has_phrase(text, message) {
            let of_trace = record["trace_id"].as_str().and_then(rate);
            let is_listed = findings.log_lines.iter().any(|it| line.contains(it))
                || of_trace != Some(Citation::Symptom)
                    && linked.contains(&record[link].to_string().replace('"', ""));
            let second = record["timestamp"]
                .as_str()
                .and_then(|it| super::time::second(it).ok());
            cited.push(if is_listed && second.is_some_and(is_recent) {
                Citation::ShowsFault
            } else {
                of_trace.unwrap_or(Citation::Unrelated)
            });
        }
    }
    cited.into_iter().max().unwrap_or(Citation::NotFound)
}
