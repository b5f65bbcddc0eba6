//! Follows the frames of one connection, and recognizes what they do to messages and queues.

use std::collections::{BTreeMap, HashMap};
use std::io;

use crate::event::{Message, Step};
use crate::wire::{self, Content, Decoder, Frame, Method};

/// The side of the connection that sent a frame.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Sender {
    Client,
    Broker,
}

/// How much of a queue or an exchange survives a restart.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Durability {
    Transient,
    /// It survives, but its transient messages don't.
    Durable,
    /// A quorum queue stores every message, whatever its delivery mode.
    Quorum,
}

/// What a frame does.
#[derive(Debug, PartialEq)]
pub(crate) enum Effect {
    None,
    /// The frame is part of a message that isn't complete yet.
    Partial,
    Steps(Step, Vec<Message>),
    Queue(String, Durability),
    Exchange(String, Durability),
}

#[derive(Default)]
pub(crate) struct Session(HashMap<u16, Channel>);

#[derive(Default)]
struct Channel {
    /// The message that each side is in the middle of sending, and its delivery tag.
    arriving: HashMap<Sender, (u64, Content)>,
    /// The number of messages published since `confirm.select`, if that has been sent.
    published: Option<u64>,
    unconfirmed: BTreeMap<u64, Message>,
    unacknowledged: BTreeMap<u64, Message>,
}

impl Session {
    pub(crate) fn observe(&mut self, sender: Sender, frame: &Frame) -> io::Result<Effect> {
        let channel = self.0.entry(frame.channel).or_default();
        match (frame.as_method(), sender) {
            (Some((method, arguments)), Sender::Client) => channel.request(method, arguments),
            (Some((method, arguments)), Sender::Broker) => channel.response(method, arguments),
            (None, _) => channel.content(sender, frame),
        }
    }
}

impl Channel {
    fn request(&mut self, method: Method, mut arguments: Decoder) -> io::Result<Effect> {
        match method {
            wire::CHANNEL_OPEN => *self = Self::default(),
            wire::CONFIRM_SELECT => self.published = self.published.or(Some(0)),
            wire::QUEUE_DECLARE | wire::EXCHANGE_DECLARE => return declaration(method, arguments),
            wire::BASIC_PUBLISH => {
                arguments.short()?;
                let content = Content::start(&mut arguments)?;
                self.arriving.insert(Sender::Client, (0, content));
                return Ok(Effect::Partial);
            }
            wire::BASIC_ACK | wire::BASIC_NACK | wire::BASIC_REJECT => {
                let (tag, bits) = (arguments.long_long()?, arguments.octet()?);
                let (first, second) = (bits & 1 != 0, bits & 2 != 0);
                let negative = |requeue| if requeue { Step::Requeue } else { Step::Reject };
                let (step, multiple) = match method {
                    wire::BASIC_ACK => (Step::Ack, first),
                    wire::BASIC_NACK => (negative(second), first),
                    _ => (negative(first), false),
                };
                let messages = settle(&mut self.unacknowledged, tag, multiple);
                return Ok(Effect::Steps(step, messages));
            }
            _ => {}
        }
        Ok(Effect::None)
    }

    fn response(&mut self, method: Method, mut arguments: Decoder) -> io::Result<Effect> {
        match method {
            wire::BASIC_DELIVER | wire::BASIC_GET_OK => {
                if method == wire::BASIC_DELIVER {
                    let _consumer_tag = arguments.name()?;
                }
                let (tag, _redelivered) = (arguments.long_long()?, arguments.octet()?);
                let content = Content::start(&mut arguments)?;
                self.arriving.insert(Sender::Broker, (tag, content));
                Ok(Effect::Partial)
            }
            wire::BASIC_ACK | wire::BASIC_NACK => {
                let (tag, bits) = (arguments.long_long()?, arguments.octet()?);
                let messages = settle(&mut self.unconfirmed, tag, bits & 1 != 0);
                Ok(if method == wire::BASIC_ACK {
                    Effect::Steps(Step::Confirm, messages)
                } else {
                    Effect::None
                })
            }
            _ => Ok(Effect::None),
        }
    }

    fn content(&mut self, sender: Sender, frame: &Frame) -> io::Result<Effect> {
        // Heartbeats and the content of `basic.return` aren't tracked.
        let Some((tag, mut content)) = self.arriving.remove(&sender) else {
            return Ok(Effect::None);
        };
        if !content.add(frame)? {
            self.arriving.insert(sender, (tag, content));
            return Ok(Effect::Partial);
        }
        let message = content.message;
        if sender == Sender::Broker {
            self.unacknowledged.insert(tag, message.clone());
            return Ok(Effect::Steps(Step::Deliver, vec![message]));
        }
        if let Some(published) = &mut self.published {
            *published += 1;
            self.unconfirmed.insert(*published, message.clone());
        }
        Ok(Effect::Steps(Step::Publish, vec![message]))
    }
}

fn declaration(method: Method, mut arguments: Decoder) -> io::Result<Effect> {
    let (_reserved, name) = (arguments.short()?, arguments.name()?);
    if method == wire::EXCHANGE_DECLARE {
        let _type = arguments.name()?;
    }
    let (bits, table) = (arguments.octet()?, arguments.blob()?);
    let (is_passive, is_durable) = (bits & 1 != 0, bits & 2 != 0);
    let quorum = b"\x0cx-queue-typeS\0\0\0\x06quorum";
    let durability = if !is_durable {
        Durability::Transient
    } else if table.windows(quorum.len()).any(|field| field == quorum) {
        Durability::Quorum
    } else {
        Durability::Durable
    };
    Ok(
        if is_passive || name.is_empty() || name.starts_with("amq.") {
            Effect::None
        } else if method == wire::QUEUE_DECLARE {
            Effect::Queue(name, durability)
        } else {
            Effect::Exchange(name, durability)
        },
    )
}

/// Removes the messages that an acknowledgment covers. With `multiple`, tag 0 covers all of them.
fn settle(pending: &mut BTreeMap<u64, Message>, tag: u64, multiple: bool) -> Vec<Message> {
    let covers = |&it: &u64, _: &mut _| it == tag || (multiple && (it < tag || tag == 0));
    pending.extract_if(.., covers).map(|it| it.1).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::Encoder;

    fn message(length: usize) -> Message {
        Message {
            exchange: "shop".into(),
            routing_key: "order.placed".into(),
            body: vec![b'x'; length],
            is_persistent: true,
        }
    }

    fn send(session: &mut Session, sender: Sender, method: Method, arguments: Encoder) -> Effect {
        let frame = Frame::method(1, method, arguments);
        session.observe(sender, &frame).unwrap()
    }

    /// Observes `frames`, of which only the last may complete a message.
    fn complete(session: &mut Session, sender: Sender, frames: &[Frame]) -> Effect {
        let (last, others) = frames.split_last().unwrap();
        for frame in others {
            assert_eq!(session.observe(sender, frame).unwrap(), Effect::Partial);
        }
        session.observe(sender, last).unwrap()
    }

    #[test]
    fn one_confirm_can_cover_several_messages() {
        let session = &mut Session::default();
        let no_wait = Encoder::default().octet(0);
        send(session, Sender::Client, wire::CONFIRM_SELECT, no_wait);
        let messages = [0, 10_000, 1].map(message);
        for message in &messages {
            let effect = complete(session, Sender::Client, &Frame::publish(1, message));
            assert_eq!(effect, Effect::Steps(Step::Publish, vec![message.clone()]));
        }
        let up_to_second = Encoder::default().long_long(2).octet(1);
        assert_eq!(
            send(session, Sender::Broker, wire::BASIC_ACK, up_to_second),
            Effect::Steps(Step::Confirm, messages[..2].into())
        );
    }

    #[test]
    fn a_delivery_is_acknowledged_requeued_or_rejected() {
        let session = &mut Session::default();
        for (tag, method, bits, step) in [
            (1, wire::BASIC_ACK, 0, Step::Ack),
            (2, wire::BASIC_NACK, 1, Step::Reject),
            (3, wire::BASIC_NACK, 2, Step::Requeue),
            (4, wire::BASIC_REJECT, 0, Step::Reject),
            (5, wire::BASIC_REJECT, 1, Step::Requeue),
        ] {
            let mut frames = Frame::publish(1, &message(3));
            let deliver = Encoder::default().name("consumer").long_long(tag).octet(0);
            let deliver = deliver.name("shop").name("order.placed");
            frames[0] = Frame::method(1, wire::BASIC_DELIVER, deliver);
            let effect = complete(session, Sender::Broker, &frames);
            assert_eq!(effect, Effect::Steps(Step::Deliver, vec![message(3)]));
            let arguments = Encoder::default().long_long(tag).octet(bits);
            let effect = send(session, Sender::Client, method, arguments);
            assert_eq!(effect, Effect::Steps(step, vec![message(3)]));
        }
    }

    #[test]
    fn a_declaration_says_what_survives_a_restart() {
        let declare = |bits, table: &[u8]| {
            let arguments = Encoder::default().short(0).name("q").octet(bits);
            let (session, arguments) = (&mut Session::default(), arguments.blob(table));
            send(session, Sender::Client, wire::QUEUE_DECLARE, arguments)
        };
        let queue = |durability| Effect::Queue("q".into(), durability);
        assert_eq!(declare(0, b""), queue(Durability::Transient));
        assert_eq!(declare(2, b""), queue(Durability::Durable));
        let table = b"\x0cx-queue-typeS\0\0\0\x06quorum";
        assert_eq!(declare(2, table), queue(Durability::Quorum));
        assert_eq!(declare(1, b""), Effect::None);
    }
}
