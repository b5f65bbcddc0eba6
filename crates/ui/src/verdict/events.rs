//! Ranks a timeline, a call log or a connection's traffic, whose end matters most.

use backlings_base::text::indentation;

use super::rows::{Link, Rank, Row, Tier, demote_after, distant, ranked};
use super::wrapping::Format;

/// How many of the latest events come before the learner's prints.
const INPUT_EVENTS: usize = 3;
/// How many come before the commands that reproduce the failure.
const LEAD_EVENTS: usize = 8;
/// The rank of an event that is shown even if the learner already sees an error and their line.
const KEY_EVENT: Rank = Tier::Input.at(1);

/// Prefers the events whose indexes are in `keys`, and then the latest ones.
pub(super) fn rows(
    events: &[String],
    keys: &[usize],
    is_explained: bool,
    indent: &str,
    format: Format<'_>,
) -> Vec<Row> {
    let mut rows = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let is_key = keys.contains(&index);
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
