use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    Rejected,
    Expired,
    MaxLength,
}

/// An entry in the `x-death` header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Death {
    pub queue: String,
    pub reason: Reason,
    pub count: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub id: u64,
    pub ttl: Option<u64>,
    pub deaths: Vec<Death>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub message: Message,
    pub deadline: Option<u64>,
}

#[derive(Clone, Debug)]
pub struct Queue {
    pub ttl: Option<u64>,
    pub max_length: Option<usize>,
    pub dead_letters: Option<String>,
    pub entries: VecDeque<Entry>,
}

/// The tests create and inspect the queues. They act as consumers by popping entries from the head.
pub struct Broker {
    pub queues: BTreeMap<String, Queue>,
}

impl Broker {
    pub fn publish(&mut self, queue: &str, message: Message, now: u64) {
        let Some(target) = self.queues.get_mut(queue) else {
            return;
        };

        // The shorter TTL applies. `Option::min` wouldn't do, because it prefers `None`.
        let ttl = [target.ttl, message.ttl].into_iter().flatten().min();
        target.entries.push_back(Entry {
            message,
            deadline: ttl.map(|ttl| now + ttl),
        });

        // Look the queue up again each time, because dead-lettering can publish to any queue.
        while let Some(target) = self.queues.get_mut(queue)
            && let Some(max_length) = target.max_length
            && target.entries.len() > max_length
            && let Some(head) = target.entries.pop_front()
        {
            self.dead_letter(queue, head.message, Reason::MaxLength, now);
        }
    }

    pub fn tick(&mut self, now: u64) {
        let names: Vec<String> = self.queues.keys().cloned().collect();
        let is_expired = |entry: &Entry| entry.deadline.is_some_and(|deadline| deadline <= now);

        // As in RabbitMQ, only the head can expire, so it holds up expired messages behind it.
        for name in names {
            while let Some(queue) = self.queues.get_mut(&name)
                && queue.entries.front().is_some_and(is_expired)
                && let Some(head) = queue.entries.pop_front()
            {
                self.dead_letter(&name, head.message, Reason::Expired, now);
            }
        }
    }

    /// `entry` was taken from `queue`.
    pub fn reject(&mut self, queue: &str, entry: Entry, requeue: bool, now: u64) {
        if !requeue {
            self.dead_letter(queue, entry.message, Reason::Rejected, now);
        } else if let Some(source) = self.queues.get_mut(queue) {
            source.entries.push_front(entry);
        }
    }

    /// `entry` was taken from `queue`.
    pub fn failed(&mut self, queue: &str, entry: Entry, most: u32, parking: &str, now: u64) {
        // Count only this queue's rejections. A retry also expires in the delay queue, which isn't
        // another attempt.
        let is_rejection =
            |death: &&Death| death.queue == queue && death.reason == Reason::Rejected;
        let rejections = entry.message.deaths.iter().find(is_rejection);
        let attempts = rejections.map_or(0, |death| death.count) + 1;

        if attempts >= most {
            self.publish(parking, entry.message, now);
        } else {
            self.dead_letter(queue, entry.message, Reason::Rejected, now);
        }
    }

    /// Records why a message left `queue`, and publishes it to that queue's dead-letter queue.
    fn dead_letter(&mut self, queue: &str, mut message: Message, reason: Reason, now: u64) {
        let Some(target) = self.queues[queue].dead_letters.clone() else {
            return;
        };

        // Clear the message's own TTL, or it would expire again in every queue that it is moved to.
        message.ttl = None;

        // Move this queue's entry to the front, so that `deaths` is ordered newest first.
        let deaths = &mut message.deaths;
        let existing = deaths
            .iter()
            .position(|death| death.queue == queue && death.reason == reason);
        let count = existing.map_or(0, |index| deaths.remove(index).count) + 1;
        deaths.insert(
            0,
            Death {
                queue: queue.into(),
                reason,
                count,
            },
        );

        // A cycle without a rejection involves no consumer, so it could go on forever. One with a
        // rejection is a deliberate retry.
        let is_automatic_cycle = deaths
            .iter()
            .take_while(|death| death.reason != Reason::Rejected)
            .any(|death| death.queue == target);
        if !is_automatic_cycle {
            self.publish(&target, message, now);
        }
    }
}

#[cfg(test)]
mod tests;
