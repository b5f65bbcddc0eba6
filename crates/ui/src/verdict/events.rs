//! Ranks a timeline, a call log or a connection's traffic, whose end matters most.

use backlings_base::text::indentation;
use backlings_judge::markers::{CLIENT_SENDS, INJECTED_FAULT};

use super::rows::{Link, Rank, Row, Tier, demote_after, distant, ranked};
use super::wrapping::Format;

/// How many of the latest events come before the learner's prints.
const INPUT_EVENTS: usize = 3;
/// How many come before the commands that reproduce the failure.
const LEAD_EVENTS: usize = 8;
/// The rank of an event that is shown even if the learner already sees an error and their line.
const KEY_EVENT: Rank = Tier::Input.at(1);

/// Returns the index of the last thing that a client sent. Its response is shown separately.
pub(super) fn last_sent(events: &[String]) -> Option<usize> {
    events.iter().rposition(|it| it.contains(CLIENT_SENDS))
}

/// Prefers the event at `key`, the latest injected fault, and then the latest events.
pub(super) fn rows(
    events: &[String],
    key: Option<usize>,
    is_explained: bool,
    indent: &str,
    format: Format<'_>,
) -> Vec<Row> {
    let is_fault = |event: &String| event.trim_start().starts_with(INJECTED_FAULT);
    let fault = events.iter().rposition(is_fault);

    let mut rows = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let is_key = [key, fault].contains(&Some(index));
        let rank = match events.len() - 1 - index {
            _ if is_key => KEY_EVENT,
            age if is_explained => distant(age),
            age @ ..INPUT_EVENTS => Tier::Input.at(3 + age),
            age @ ..LEAD_EVENTS => Tier::Lead.at(age),
            age => distant(age),
        };

        let mut event_rows = ranked(rank, format.indented(indent, event));
        if is_key {
            demote_after(1, Tier::Lead, &mut event_rows);
            demote_after(2, Tier::Detail, &mut event_rows);
        } else {
            demote_after(1, Tier::Detail, &mut event_rows);
        }
        demote_after(3, Tier::Filler, &mut event_rows);

        if index > 0 && continues(&events[index - 1], event) {
            event_rows[0].link = Link::Bound;
        }
        rows.extend(event_rows);
    }
    rows
}

/// Returns whether a line continues the sentence of the event above it.
fn continues(above: &str, line: &str) -> bool {
    indentation(line) > indentation(above) && line.trim_start().starts_with(char::is_lowercase)
}
