//! Reads and writes AMQP 0-9-1 with `amq-protocol`.

use std::io::{self, ErrorKind, Read};

use amq_protocol::frame::parsing::{parse_frame_type, parse_raw_frame};
use amq_protocol::frame::{
    AMQPContentHeader, AMQPFrame, AMQPFrameType, FRAME_HEADER_SIZE, FRAME_OVERHEAD, ParserResult,
    SerializeFn, frame_len, gen_frame, parse_frame,
};
use amq_protocol::protocol::{
    AMQPClass, basic, channel, confirm, connection, exchange, parse_class, queue,
};
use amq_protocol::types::{generation, parsing};

use crate::event::Message;

/// The first bytes that a client sends.
pub(crate) const PROTOCOL_HEADER: &[u8; 8] = b"AMQP\0\0\x09\x01";

/// This is far more than any client negotiates.
const MAX_FRAME: u64 = 16 << 20;

/// The payload that fits in the smallest frame size that a peer may ask for.
const BODY_CHUNK: usize = 4096 - FRAME_OVERHEAD;

const TRANSIENT: u8 = 1;
const PERSISTENT: u8 = 2;

/// A class ID and a method ID.
pub(crate) type Method = (u16, u16);

pub(crate) const CONNECTION_START: Method = (connection::CLASS_ID, connection::Start::METHOD_ID);
pub(crate) const CONNECTION_START_OK: Method =
    (connection::CLASS_ID, connection::StartOk::METHOD_ID);
pub(crate) const CONNECTION_TUNE_OK: Method = (connection::CLASS_ID, connection::TuneOk::METHOD_ID);
pub(crate) const CONNECTION_OPEN: Method = (connection::CLASS_ID, connection::Open::METHOD_ID);
pub(crate) const CONNECTION_CLOSE: Method = (connection::CLASS_ID, connection::Close::METHOD_ID);
pub(crate) const CHANNEL_OPEN: Method = (channel::CLASS_ID, channel::Open::METHOD_ID);
pub(crate) const CHANNEL_CLOSE: Method = (channel::CLASS_ID, channel::Close::METHOD_ID);
pub(crate) const CHANNEL_CLOSE_OK: Method = (channel::CLASS_ID, channel::CloseOk::METHOD_ID);
pub(crate) const EXCHANGE_DECLARE: Method = (exchange::CLASS_ID, exchange::Declare::METHOD_ID);
pub(crate) const EXCHANGE_DELETE: Method = (exchange::CLASS_ID, exchange::Delete::METHOD_ID);
pub(crate) const QUEUE_DECLARE: Method = (queue::CLASS_ID, queue::Declare::METHOD_ID);
pub(crate) const QUEUE_DELETE: Method = (queue::CLASS_ID, queue::Delete::METHOD_ID);
pub(crate) const BASIC_PUBLISH: Method = (basic::CLASS_ID, basic::Publish::METHOD_ID);
pub(crate) const BASIC_RETURN: Method = (basic::CLASS_ID, basic::Return::METHOD_ID);
pub(crate) const BASIC_DELIVER: Method = (basic::CLASS_ID, basic::Deliver::METHOD_ID);
pub(crate) const BASIC_GET: Method = (basic::CLASS_ID, basic::Get::METHOD_ID);
pub(crate) const BASIC_GET_OK: Method = (basic::CLASS_ID, basic::GetOk::METHOD_ID);
pub(crate) const BASIC_ACK: Method = (basic::CLASS_ID, basic::Ack::METHOD_ID);
pub(crate) const BASIC_REJECT: Method = (basic::CLASS_ID, basic::Reject::METHOD_ID);
pub(crate) const BASIC_NACK: Method = (basic::CLASS_ID, basic::Nack::METHOD_ID);
pub(crate) const CONFIRM_SELECT: Method = (confirm::CLASS_ID, confirm::Select::METHOD_ID);

/// A frame keeps its original bytes, so that the proxy forwards it unchanged.
#[derive(Debug, PartialEq)]
pub(crate) struct Frame {
    pub(crate) channel: u16,
    bytes: Vec<u8>,
}

impl Frame {
    pub(crate) fn method(channel: u16, (class, method): Method, arguments: Encoder) -> Self {
        let mut payload = Encoder::default().short(class).short(method).0;
        payload.extend(arguments.0);

        let (_, method) = parse_class(&payload[..]).expect("the arguments match the method");
        Self::new(&AMQPFrame::Method(channel, method))
    }

    /// Returns the frames that publish `message` with the mandatory flag.
    pub(crate) fn publish(channel: u16, message: &Message) -> Vec<Self> {
        let method = basic::AMQPMethod::Publish(basic::Publish {
            exchange: message.exchange.as_str().into(),
            routing_key: message.routing_key.as_str().into(),
            mandatory: true,
            immediate: false,
        });
        let mode = if message.is_persistent {
            PERSISTENT
        } else {
            TRANSIENT
        };
        let header = AMQPContentHeader {
            class_id: basic::CLASS_ID,
            body_size: message.body.len() as u64,
            properties: basic::AMQPProperties::default().with_delivery_mode(mode),
        };

        let mut frames = vec![
            AMQPFrame::Method(channel, AMQPClass::Basic(method)),
            AMQPFrame::Header(channel, header),
        ];
        let chunks = message.body.chunks(BODY_CHUNK);
        frames.extend(chunks.map(|chunk| AMQPFrame::Body(channel, chunk.into())));
        frames.iter().map(Self::new).collect()
    }

    fn new(frame: &AMQPFrame) -> Self {
        Self {
            channel: frame.channel_id(),
            bytes: Encoder::default().write(gen_frame(frame)).0,
        }
    }

    pub(crate) fn read(stream: &mut impl Read) -> io::Result<Self> {
        let mut bytes = vec![0; FRAME_HEADER_SIZE];
        stream.read_exact(&mut bytes)?;
        let length = match frame_len(&bytes[..]) {
            Ok(length) if length <= MAX_FRAME => length as usize,
            _ => return Err(ErrorKind::InvalidData.into()),
        };
        bytes.resize(length, 0);
        stream.read_exact(&mut bytes[FRAME_HEADER_SIZE..])?;

        let mut fields = Decoder(&bytes);
        let kind = fields.read(parse_frame_type)?;
        let channel = fields.read(parse_raw_frame(kind))?.channel_id;
        Ok(Self { channel, bytes })
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        self.bytes.clone()
    }

    /// Returns the method and its arguments, if this is a method frame.
    pub(crate) fn as_method(&self) -> Option<(Method, Decoder<'_>)> {
        if Decoder(&self.bytes).read(parse_frame_type).ok()? != AMQPFrameType::Method {
            return None;
        }

        let mut fields = Decoder(&self.bytes[FRAME_HEADER_SIZE..]);
        let method = (fields.short().ok()?, fields.short().ok()?);
        Some((method, fields))
    }
}

/// A message whose header and body frames are still arriving.
pub(crate) struct Content {
    pub(crate) message: Message,
    size: Option<u64>,
}

impl Content {
    /// Starts a message from its exchange and routing key, which are adjacent in every method.
    pub(crate) fn start(arguments: &mut Decoder) -> io::Result<Self> {
        let message = Message {
            exchange: arguments.name()?,
            routing_key: arguments.name()?,
            ..Message::default()
        };
        Ok(Self {
            message,
            size: None,
        })
    }

    /// Adds the next frame of the channel, and returns whether the message is complete.
    pub(crate) fn add(&mut self, frame: &Frame) -> io::Result<bool> {
        match Decoder(&frame.bytes).read(parse_frame)? {
            AMQPFrame::Header(_, header) => {
                self.size = Some(header.body_size);
                self.message.is_persistent = *header.properties.delivery_mode() == Some(PERSISTENT);
            }
            AMQPFrame::Body(_, chunk) => self.message.body.extend(chunk),
            _ => return Err(ErrorKind::InvalidData.into()),
        }
        let received = self.message.body.len() as u64;
        Ok(self.size.is_some_and(|size| received >= size))
    }
}

/// Writes fields. Consecutive bits share an octet, starting with the lowest.
#[derive(Default)]
pub(crate) struct Encoder(Vec<u8>);

impl Encoder {
    pub(crate) fn octet(self, value: u8) -> Self {
        self.write(generation::gen_short_short_uint(value))
    }

    pub(crate) fn short(self, value: u16) -> Self {
        self.write(generation::gen_short_uint(value))
    }

    pub(crate) fn long(self, value: u32) -> Self {
        self.write(generation::gen_long_uint(value))
    }

    pub(crate) fn long_long(self, value: u64) -> Self {
        self.write(generation::gen_long_long_uint(value))
    }

    /// Writes a short string.
    pub(crate) fn name(self, name: &str) -> Self {
        self.write(generation::gen_short_string(name))
    }

    /// Writes a long string or an encoded table.
    pub(crate) fn blob(self, bytes: &[u8]) -> Self {
        self.write(generation::gen_long_string(bytes))
    }

    fn write(self, serialize: impl SerializeFn<Vec<u8>>) -> Self {
        let written = serialize(self.0.into()).expect("the value is valid in AMQP");
        Self(written.write)
    }
}

/// Reads the fields that [`Encoder`] writes.
pub(crate) struct Decoder<'a>(&'a [u8]);

impl<'a> Decoder<'a> {
    pub(crate) fn octet(&mut self) -> io::Result<u8> {
        self.read(parsing::parse_short_short_uint)
    }

    pub(crate) fn short(&mut self) -> io::Result<u16> {
        self.read(parsing::parse_short_uint)
    }

    pub(crate) fn long(&mut self) -> io::Result<u32> {
        self.read(parsing::parse_long_uint)
    }

    pub(crate) fn long_long(&mut self) -> io::Result<u64> {
        self.read(parsing::parse_long_long_uint)
    }

    pub(crate) fn name(&mut self) -> io::Result<String> {
        self.read(parsing::parse_short_string).map(String::from)
    }

    pub(crate) fn blob(&mut self) -> io::Result<Vec<u8>> {
        Ok(self.read(parsing::parse_long_string)?.as_bytes().into())
    }

    fn read<T>(
        &mut self,
        parse: impl FnOnce(&'a [u8]) -> ParserResult<&'a [u8], T>,
    ) -> io::Result<T> {
        let (rest, value) = parse(self.0).map_err(|_| ErrorKind::InvalidData)?;
        self.0 = rest;
        Ok(value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_frame_has_the_layout_of_the_specification() {
        let bytes = b"\x01\0\x02\0\0\0\x05\0\x14\0\x0a\0\xce";
        let frame = Frame::method(2, CHANNEL_OPEN, Encoder::default().name(""));
        assert_eq!(frame.bytes(), bytes);
        assert_eq!(Frame::read(&mut &bytes[..]).unwrap(), frame);
        assert!(Frame::read(&mut &bytes[..12]).is_err());
        assert!(Frame::read(&mut &b"GET / HTTP/1.1\r\n"[..]).is_err());
    }

    #[test]
    fn the_delivery_mode_is_found_after_other_properties() {
        for (mode, expected) in [(TRANSIENT, false), (PERSISTENT, true)] {
            let properties = basic::AMQPProperties::default()
                .with_content_type("text/plain".into())
                .with_delivery_mode(mode);
            let header = AMQPContentHeader {
                class_id: basic::CLASS_ID,
                body_size: 0,
                properties,
            };

            let mut content = Content::start(&mut Decoder(b"\0\0")).unwrap();
            assert!(
                content
                    .add(&Frame::new(&AMQPFrame::Header(1, header)))
                    .unwrap()
            );
            assert_eq!(content.message.is_persistent, expected);
        }
    }
}
