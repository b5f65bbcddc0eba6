//! Describes a cluster that makes no progress: its timers, its nodes and their last messages.

use serde_json::Value;
use subprocess::report::section;

use super::report::WIDTH;
use super::timeline::{Step, names, shorten};
use super::{Simulation, Stage};
use crate::protocol::{Node, Role, name};

/// How many of the latest steps are searched for a request to a node that is stuck.
const RECENT_STEPS: usize = 200;

/// A message, and what its receiver sent back.
struct Exchange<'a> {
    sender: Node,
    request: String,
    /// The step that received the request.
    step: &'a Step,
    response: Option<String>,
}

impl Exchange<'_> {
    /// Message bodies are opaque, so `false` is the only sign of a rejection.
    fn looks_rejected(&self) -> bool {
        self.response
            .as_ref()
            .is_some_and(|it| it.contains("false"))
    }
}

impl Simulation {
    /// Names the nodes that have no timer, among those that can reach one of `stuck`.
    pub(super) fn describe_missing_timers(&self, stuck: &[Node]) -> String {
        let is_connected = |node| {
            stuck
                .iter()
                .any(|&to| !self.network.cut.contains(&(node, to)))
        };
        let mut nodes = self.nodes();
        nodes.retain(|&node| self.is_up(node) && is_connected(node) && !self.has_timer(node));
        if nodes.is_empty() || self.stage < Stage::Election {
            return String::new();
        }

        let line = format!(
            "{}: no `wake` is set, so no timer event will come",
            names(&nodes)
        );
        section("Timers:", &[line])
    }

    /// Returns whether a node has a `wake`. A leader's doesn't count if it is left over from its election.
    fn has_timer(&self, node: Node) -> bool {
        let member = &self.members[node];
        if member.wake.is_none() || member.role != Role::Leader {
            return member.wake.is_some();
        }

        let (_, victory) = self.leaders[&member.term];
        let mut steps = self.timeline.steps[victory..]
            .iter()
            .filter(|it| it.node == node);
        steps.any(|step| self.parse(&step.output).is_some_and(|it| it.wake.is_some()))
    }

    /// Lists the nodes, starting with those of `first` that are furthest behind. Nodes in the same state
    /// share a line.
    pub(super) fn describe_nodes(&self, first: &[Node]) -> String {
        if self.stage < Stage::Election {
            return String::new();
        }

        let mut nodes = self.nodes();
        nodes.sort_by_key(|&node| (!first.contains(&node), self.last_applied(node)));
        let states = nodes.into_iter().map(|node| (node, self.state(node)));
        section("Nodes:", &group_by_state(states))
    }

    fn state(&self, node: Node) -> String {
        let member = &self.members[node];
        let mut state = if self.is_up(node) {
            format!("{} in term {}", member.role, member.term)
        } else {
            format!("down, last in term {}", member.term)
        };

        if self.stage >= Stage::Replication && self.is_up(node) {
            state += &match member.last_applied {
                Some((index, _)) => format!(", has applied index {index}"),
                None => ", has applied nothing".into(),
            };
        }
        state
    }

    /// Shows the latest request that one of `stuck` rejected, or else responded to, or else ignored.
    pub(super) fn describe_last_exchange(&self, stuck: &[Node]) -> String {
        let recent = self.timeline.steps.iter().rev().take(RECENT_STEPS);
        let exchanges = recent
            .filter(|step| stuck.contains(&step.node))
            .filter_map(|step| self.exchange_at(step));
        let best = exchanges.min_by_key(|it| (!it.looks_rejected(), it.response.is_none()));
        let Some(exchange) = best else {
            return String::new();
        };

        let step = exchange.step;
        let (sender, receiver) = (name(exchange.sender), name(step.node));
        let request = format!("{sender} to {receiver}: {}", exchange.request);
        let response = match &exchange.response {
            Some(body) => format!("{receiver} to {sender}: {}", shorten(body, WIDTH)),
            None => format!("{receiver} sent nothing back"),
        };

        let sections = [
            section("Sent:", &[request]),
            section("Reply:", &[format!("{response} ({})", step.place())]),
            section("Output:", &Vec::from_iter(step.log.lines())),
        ];
        sections.concat()
    }

    /// Returns the message that a step received, unless its node leads and so mostly gets responses.
    fn exchange_at<'a>(&self, step: &'a Step) -> Option<Exchange<'a>> {
        let sender = self.timeline.steps[step.source?].node;
        let output = self.parse(&step.output)?;
        if output.role == Some(Role::Leader) {
            return None;
        }

        let input: Value = serde_json::from_str(&step.input).ok()?;
        let response = output.send.into_iter().find(|(to, _)| *to == sender);
        Some(Exchange {
            sender,
            request: summarize_body(&input["body"].to_string()),
            step,
            response: response.map(|(_, body)| body),
        })
    }
}

/// Formats a message's body for a report.
pub(super) fn summarize_body(body: &str) -> String {
    match serde_json::from_str(body) {
        Ok(body @ Value::Object(_)) => shorten(&summarize(&body), WIDTH),
        _ => shorten(body, WIDTH),
    }
}

/// Formats a message with only the length of each array, because log entries would hide its other fields.
fn summarize(message: &Value) -> String {
    match message {
        Value::Array(items) if !items.is_empty() => format!("[… {} in all]", items.len()),
        Value::Object(fields) => {
            let field = |(key, value)| format!("{key:?}:{}", summarize(value));
            format!("{{{}}}", Vec::from_iter(fields.iter().map(field)).join(","))
        }
        _ => message.to_string(),
    }
}

/// Returns a line for each state, in the order in which the states first appear.
fn group_by_state(states: impl Iterator<Item = (Node, String)>) -> Vec<String> {
    let mut groups: Vec<(Vec<Node>, String)> = Vec::new();
    for (node, state) in states {
        match groups.iter_mut().find(|(_, other)| *other == state) {
            Some((nodes, _)) => nodes.push(node),
            None => groups.push((vec![node], state)),
        }
    }

    let line = |(nodes, state): &(Vec<Node>, String)| format!("{}: {state}", names(nodes));
    groups.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_messages_entries_are_counted() {
        let message = serde_json::json!({"entries": [{"term": 1}, {"term": 2}], "prev_index": 7});
        assert_eq!(
            summarize(&message),
            r#"{"entries":[… 2 in all],"prev_index":7}"#
        );
    }

    #[test]
    fn nodes_in_the_same_state_share_a_line() {
        let states = [(3, "behind"), (0, "healthy"), (4, "behind"), (1, "healthy")];
        let states = states.map(|(node, state)| (node, state.to_string()));
        assert_eq!(
            group_by_state(states.into_iter()),
            ["n4, n5: behind", "n1, n2: healthy"]
        );
    }
}
