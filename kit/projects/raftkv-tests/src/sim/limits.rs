//! Ends a run whose nodes flood the simulator.

use std::rc::Rc;

use subprocess::report::{flood, section};

use super::stall::summarize_body;
use super::{Message, Simulation};
use crate::protocol::{Node, name};

/// The limits of one run. A correct cluster stays far below them.
const MAX_EVENTS: usize = 100_000;
const MAX_IN_FLIGHT: usize = 5_000;
const MAX_OUTPUT_BYTES: usize = 200 << 20;

/// This many take two seconds on a healthy network.
const MAX_REPEATS: usize = 400;

const FLOOD: &str =
    "message flood: a node doesn't stop sending. Does every response trigger another message?";

/// What a message responds to.
pub(super) struct Trigger {
    body: Rc<str>,
    /// How many messages in a row have repeated their sender's previous one in this exchange.
    repeats: usize,
}

impl Message {
    /// Returns the trigger of a message that this one causes, unless that goes to a third node.
    ///
    /// A test that delivers messages by hand keeps timers from firing, so a repeat only counts if it
    /// `took_time`.
    pub(super) fn trigger_for(&self, to: Node, body: &str, took_time: bool) -> Option<Trigger> {
        let repeats = match &self.trigger {
            Some(earlier) if *earlier.body == *body => earlier.repeats + usize::from(took_time),
            _ => 0,
        };
        (to == self.from).then(|| Trigger {
            body: self.body.clone(),
            repeats,
        })
    }
}

impl Simulation {
    /// Fails if `message` is part of an exchange that goes around in circles.
    pub(super) fn check_repeats(&mut self, message: &Message) {
        let trigger = message.trigger.as_ref();
        let Some(trigger) = trigger.filter(|it| it.repeats >= MAX_REPEATS) else {
            return;
        };

        let (from, to) = (name(message.from), name(message.to));
        let rounds = MAX_REPEATS / 2;
        let detail =
            format!("{from} and {to} have exchanged these messages {rounds} times in a row");
        let sent = format!("{to} to {from}: {}", summarize_body(&trigger.body));
        let reply = format!("{from} to {to}: {}", summarize_body(&message.body));
        let evidence = vec![
            self.timeline.cite(message.step, &detail),
            section("Sent:", &[sent]).trim_end().into(),
            section("Reply:", &[reply]).trim_end().into(),
        ];
        self.fail_with(&flood(FLOOD), evidence);
    }

    pub(super) fn check_limits(&mut self) {
        let steps = &self.timeline.steps;
        let excess = if self.network.in_flight > MAX_IN_FLIGHT {
            format!("more than {MAX_IN_FLIGHT} messages are in flight")
        } else if steps.len() > MAX_EVENTS {
            format!("the run has had more than {MAX_EVENTS} events")
        } else if self.output_bytes > MAX_OUTPUT_BYTES {
            let mebibytes = MAX_OUTPUT_BYTES >> 20;
            format!("the nodes have written more than {mebibytes} MiB")
        } else {
            return;
        };

        let deliveries = steps.iter().filter(|step| step.source.is_some()).count();
        let guarantee = if self.network.in_flight + deliveries > steps.len() / 2 {
            flood(FLOOD)
        } else {
            "the nodes flood the simulator. Does a node ask for a `wake` every millisecond?".into()
        };
        self.fail_at_last_step(&guarantee, Some(excess));
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// Lets two nodes take turns sending `bodies`, and returns the repeats of the last message.
    fn repeats(bodies: &[&str], took_time: bool) -> usize {
        let mut last: Option<Message> = None;
        for (number, &body) in bodies.iter().enumerate() {
            let (from, to) = (number % 2, (number + 1) % 2);
            last = Some(Message {
                from,
                to,
                body: body.into(),
                trigger: last.and_then(|it| it.trigger_for(to, body, took_time)),
                knowledge: Rc::default(),
                step: number,
                loss_remark: Cell::new(None),
            });
        }
        last.unwrap().trigger.unwrap().repeats
    }

    #[test]
    fn only_an_exchange_without_progress_repeats() {
        assert_eq!(repeats(&["7", "no", "7", "no", "7"], true), 3);
        assert_eq!(repeats(&["7", "no", "6", "no", "5"], true), 0);
    }

    #[test]
    fn messages_that_are_delivered_by_hand_do_not_count() {
        assert_eq!(repeats(&["7", "no", "7", "no", "7"], false), 0);
    }
}
