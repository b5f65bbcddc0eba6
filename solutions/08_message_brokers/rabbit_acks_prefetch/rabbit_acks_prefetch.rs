use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;

const UNLIMITED_PREFETCH: usize = 0;
const ALL_TAGS: RangeInclusive<u64> = 0..=u64::MAX;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub consumer: u32,
    pub tag: u64,
    pub body: String,
    pub redelivered: bool,
}

/// An ack, a nack with requeue, or a nack without requeue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Ack,
    Requeue,
    Discard,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Error {
    /// RabbitMQ's error 406, `PRECONDITION_FAILED`.
    UnknownTag,
    Closed,
}

struct Message {
    /// Its position in publishing order, which it keeps after a requeue.
    position: u64,
    body: String,
    delivered: bool,
}

struct Consumer {
    id: u32,
    channel: u32,
    prefetch: usize,
    unacked: usize,
}

#[derive(Default)]
struct Channel {
    closed: bool,
    last_tag: u64,
    /// Maps each delivery tag to its consumer and message.
    outstanding: BTreeMap<u64, (u32, Message)>,
}

#[derive(Default)]
pub struct Queue {
    /// The tests clear this after each call.
    pub sent: Vec<Delivery>,
    published: u64,
    /// The messages that are waiting for delivery, by position.
    ready: BTreeMap<u64, Message>,
    /// In round-robin order, with the next one at the front.
    consumers: VecDeque<Consumer>,
    channels: BTreeMap<u32, Channel>,
}

impl Queue {
    pub fn publish(&mut self, body: &str) {
        self.published += 1;
        let position = self.published;
        self.ready.insert(
            position,
            Message {
                position,
                body: body.into(),
                delivered: false,
            },
        );
        self.dispatch();
    }

    /// Adds a consumer. Every `id` is unique.
    pub fn consume(&mut self, channel: u32, id: u32, prefetch: usize) -> Result<(), Error> {
        if self.channels.entry(channel).or_default().closed {
            return Err(Error::Closed);
        }

        self.consumers.push_back(Consumer {
            id,
            channel,
            prefetch,
            unacked: 0,
        });
        self.dispatch();
        Ok(())
    }

    pub fn settle(
        &mut self,
        channel: u32,
        tag: u64,
        multiple: bool,
        verdict: Verdict,
    ) -> Result<(), Error> {
        let state = self.channels.entry(channel).or_default();
        if state.closed {
            return Err(Error::Closed);
        }

        // An unknown tag usually means a double ack. It closes the channel, which requeues
        // everything that the channel holds.
        let tags = match (tag, multiple) {
            (0, true) => ALL_TAGS,
            _ if !state.outstanding.contains_key(&tag) => {
                self.close(channel);
                return Err(Error::UnknownTag);
            }
            (_, true) => 0..=tag,
            (_, false) => tag..=tag,
        };

        self.release(channel, tags, verdict);
        // Settling frees prefetch capacity, and may have requeued messages.
        self.dispatch();
        Ok(())
    }

    pub fn close(&mut self, channel: u32) {
        self.channels.entry(channel).or_default().closed = true;
        self.consumers
            .retain(|consumer| consumer.channel != channel);

        // Nobody knows whether these messages were processed, so they are delivered again.
        self.release(channel, ALL_TAGS, Verdict::Requeue);
        self.dispatch();
    }

    /// Settles a channel's outstanding deliveries in a range of tags.
    fn release(&mut self, channel: u32, tags: RangeInclusive<u64>, verdict: Verdict) {
        let outstanding = &mut self.channels.entry(channel).or_default().outstanding;
        let tags: Vec<u64> = outstanding.range(tags).map(|(&tag, _)| tag).collect();
        for (consumer_id, message) in tags.iter().filter_map(|tag| outstanding.remove(tag)) {
            if let Some(consumer) = self.consumers.iter_mut().find(|c| c.id == consumer_id) {
                consumer.unacked -= 1;
            }
            if verdict == Verdict::Requeue {
                // The old position puts the message ahead of those that were published later.
                self.ready.insert(message.position, message);
            }
        }
    }

    /// Delivers ready messages for as long as some consumer has room.
    fn dispatch(&mut self) {
        let has_room = |c: &Consumer| c.prefetch == UNLIMITED_PREFETCH || c.unacked < c.prefetch;
        while let Some(index) = self.consumers.iter().position(has_room)
            && let Some((_, mut message)) = self.ready.pop_first()
            && let Some(mut consumer) = self.consumers.remove(index)
        {
            // Tags are numbered per channel, and a redelivery gets a new one.
            let channel = self.channels.entry(consumer.channel).or_default();
            channel.last_tag += 1;
            self.sent.push(Delivery {
                consumer: consumer.id,
                tag: channel.last_tag,
                body: message.body.clone(),
                redelivered: message.delivered,
            });

            // Keep the message until it is settled, because the consumer may crash.
            message.delivered = true;
            channel
                .outstanding
                .insert(channel.last_tag, (consumer.id, message));
            consumer.unacked += 1;
            self.consumers.push_back(consumer);
        }
    }
}

#[cfg(test)]
mod tests;
