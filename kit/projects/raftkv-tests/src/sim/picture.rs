//! Draws a failed run as a space-time diagram, in one self-contained HTML page.

use serde_json::{Value, json};

use super::Simulation;
use super::report::Failure;
use super::timeline::{Step, shorten};
use crate::protocol::Node;

const PAGE: &str = include_str!("picture.html");

/// How many events the page has up to the violation, and after it.
const EVENTS_BEFORE: usize = 800;
const EVENTS_AFTER: usize = 30;

/// Longer inputs, outputs and logs lose their middle.
const MAX_CHARS: usize = 2_000;
const LABEL_CHARS: usize = 160;

/// The faults that are in effect at an event.
#[derive(Default)]
pub(super) struct Conditions {
    cut: Vec<(Node, Node)>,
    down: Vec<Node>,
    stalled: Vec<Node>,
}

impl Simulation {
    pub(super) fn conditions(&self) -> Conditions {
        let mut stalled = self.nodes();
        stalled.retain(|&node| !self.members[node].clock.is_running());
        Conditions {
            cut: self.network.cut.iter().copied().collect(),
            down: self.nodes_that_are_down(),
            stalled,
        }
    }

    /// Returns the page, with about `max_bytes` of events at most.
    pub(super) fn picture(&self, failure: &Failure, max_bytes: usize) -> String {
        let steps = &self.timeline.steps;
        let violation = failure.step.saturating_sub(1);
        let end = steps.len().min(violation + 1 + EVENTS_AFTER);
        let (mut events, mut size) = (Vec::new(), 0);
        for number in (violation.saturating_sub(EVENTS_BEFORE)..end).rev() {
            if size > max_bytes && number < violation {
                break;
            }
            size += steps[number].size().min(3 * MAX_CHARS);
            events.push(self.describe_step(&steps[number]));
        }
        events.reverse();
        let first = end - events.len();
        let state_before = |node| {
            let step = steps[..first].iter().rfind(|it| it.node == node)?;
            Some(self.describe_step(step))
        };
        let lost = self
            .messages
            .iter()
            .filter(|it| (first..end).contains(&it.step) && it.loss_remark.get().is_some());
        let notes = self
            .timeline
            .notes
            .iter()
            .filter(|it| (first..=end).contains(&it.after));
        embed(&json!({
            "guarantee": failure.guarantee,
            "evidence": failure.evidence,
            "schedule": self.timeline.schedule(failure.step),
            "seed": self.rng.seed().to_string(),
            "violation": violation,
            "first": first,
            "total": steps.len(),
            "before": Value::from_iter(self.nodes().into_iter().map(state_before)),
            "events": events,
            "lost": Value::from_iter(lost.map(|it| json!([it.step, it.to]))),
            "notes": Value::from_iter(notes.map(|it| json!([it.after, it.time, it.text]))),
        }))
    }

    fn describe_step(&self, step: &Step) -> Value {
        let output = self.parse(&step.output).unwrap_or_default();
        let mut effects = Vec::new();
        effects.extend((!output.store.is_empty()).then(|| "stores".into()));
        effects.extend(
            output
                .applied
                .last()
                .map(|(index, _)| format!("applies through {index}")),
        );
        effects.extend(
            output
                .reply
                .first()
                .map(|(id, _)| format!("replies to {id}")),
        );
        json!({
            "time": step.time,
            "node": step.node,
            "place": step.place(),
            "isRestart": step.life > 1 && step.line == 1,
            "term": output.term,
            "role": output.role.map(|role| role.to_string()),
            "source": step.source.map(|source| [source, self.timeline.steps[source].node]),
            "label": shorten(&label(&step.input), LABEL_CHARS),
            "effects": effects,
            "input": shorten(&step.input, MAX_CHARS),
            "output": shorten(&step.output, MAX_CHARS),
            "log": shorten(step.log.trim_end(), MAX_CHARS),
            "remarks": step.remarks,
            "cut": step.conditions.cut,
            "down": step.conditions.down,
            "stalled": step.conditions.stalled,
        })
    }
}

/// Summarizes an event's line.
fn label(input: &str) -> String {
    let event: Value = serde_json::from_str(input).unwrap_or_default();
    let text = |field: &str| event[field].as_str().unwrap_or_default();
    match (text("type"), &event["body"]) {
        ("request", _) => format!(
            "{}#{} {} {} {}",
            text("client"),
            event["seq"],
            text("op"),
            text("key"),
            text("value")
        ),
        ("message", Value::Object(fields)) => {
            // A string usually names the type of the message, and a list is its bulk.
            let mut fields = Vec::from_iter(fields);
            fields.sort_by_key(|(_, it)| (!it.is_string(), it.is_array() || it.is_object()));
            let fields = fields.iter().map(|(key, value)| format!("{key}={value}"));
            Vec::from_iter(fields).join(" ")
        }
        ("message", body) => body.to_string(),
        (kind, _) => kind.into(),
    }
}

/// Puts `run` in the page. Without `<`, no text of the learner's can end its script element.
fn embed(run: &Value) -> String {
    PAGE.replacen("RUN_AS_JSON", &run.to_string().replace('<', "\\u003c"), 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_line_adds_no_markup() {
        let page = embed(&json!({ "log": "</script><!-- <b>bold</b>" }));
        assert!(page.contains("bold"));
        assert_eq!(page.matches('<').count(), PAGE.matches('<').count());
    }
}
