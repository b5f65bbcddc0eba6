//! The frames and field types of AMQP 0-9-1.

use std::io::{self, ErrorKind, Read};

use crate::event::Message;

/// The first bytes that a client sends.
pub(crate) const PROTOCOL_HEADER: &[u8; 8] = b"AMQP\0\0\x09\x01";

const METHOD_FRAME: u8 = 1;
const HEADER_FRAME: u8 = 2;
const BODY_FRAME: u8 = 3;
const FRAME_END: u8 = 0xce;

/// This is far more than any client negotiates.
const MAX_PAYLOAD: u32 = 16 << 20;

/// The payload that fits in the smallest frame size that a peer may ask for.
const BODY_CHUNK: usize = 4096 - 8;

const CONTENT_TYPE_FLAG: u16 = 1 << 15;
const CONTENT_ENCODING_FLAG: u16 = 1 << 14;
const HEADERS_FLAG: u16 = 1 << 13;
const DELIVERY_MODE_FLAG: u16 = 1 << 12;
const PERSISTENT: u8 = 2;

/// A class ID and a method ID.
pub(crate) type Method = (u16, u16);

pub(crate) const CONNECTION_START: Method = (10, 10);
pub(crate) const CONNECTION_START_OK: Method = (10, 11);
pub(crate) const CONNECTION_TUNE_OK: Method = (10, 31);
pub(crate) const CONNECTION_OPEN: Method = (10, 40);
pub(crate) const CONNECTION_CLOSE: Method = (10, 50);
pub(crate) const CHANNEL_OPEN: Method = (20, 10);
pub(crate) const CHANNEL_CLOSE: Method = (20, 40);
pub(crate) const CHANNEL_CLOSE_OK: Method = (20, 41);
pub(crate) const EXCHANGE_DECLARE: Method = (40, 10);
pub(crate) const EXCHANGE_DELETE: Method = (40, 20);
pub(crate) const QUEUE_DECLARE: Method = (50, 10);
pub(crate) const QUEUE_DELETE: Method = (50, 40);
pub(crate) const BASIC_PUBLISH: Method = (60, 40);
pub(crate) const BASIC_RETURN: Method = (60, 50);
pub(crate) const BASIC_DELIVER: Method = (60, 60);
pub(crate) const BASIC_GET: Method = (60, 70);
pub(crate) const BASIC_GET_OK: Method = (60, 71);
pub(crate) const BASIC_ACK: Method = (60, 80);
pub(crate) const BASIC_REJECT: Method = (60, 90);
pub(crate) const BASIC_NACK: Method = (60, 120);
pub(crate) const CONFIRM_SELECT: Method = (85, 10);

#[derive(Debug, PartialEq)]
pub(crate) struct Frame {
    kind: u8,
    pub(crate) channel: u16,
    payload: Vec<u8>,
}

impl Frame {
    pub(crate) fn method(channel: u16, (class, method): Method, arguments: Encoder) -> Self {
        let mut payload = Encoder::default().short(class).short(method).0;
        payload.extend(arguments.0);
        Self::new(METHOD_FRAME, channel, payload)
    }

    /// Returns the frames that publish `message` with the mandatory flag.
    pub(crate) fn publish(channel: u16, message: &Message) -> Vec<Self> {
        let arguments = Encoder::default().short(0).name(&message.exchange);
        let arguments = arguments.name(&message.routing_key).octet(1);
        let header = Encoder::default().short(BASIC_PUBLISH.0).short(0);
        let header = header.long_long(message.body.len() as u64);
        let mode = if message.is_persistent { PERSISTENT } else { 1 };
        let header = header.short(DELIVERY_MODE_FLAG).octet(mode);
        let mut frames = vec![
            Self::method(channel, BASIC_PUBLISH, arguments),
            Self::new(HEADER_FRAME, channel, header.0),
        ];
        let chunks = message.body.chunks(BODY_CHUNK);
        frames.extend(chunks.map(|chunk| Self::new(BODY_FRAME, channel, chunk.into())));
        frames
    }

    fn new(kind: u8, channel: u16, payload: Vec<u8>) -> Self {
        Self {
            kind,
            channel,
            payload,
        }
    }

    pub(crate) fn read(stream: &mut impl Read) -> io::Result<Self> {
        let mut head = [0; 7];
        stream.read_exact(&mut head)?;
        let mut head = Decoder(&head);
        let (kind, channel, size) = (head.octet()?, head.short()?, head.long()?);
        if size > MAX_PAYLOAD {
            return Err(ErrorKind::InvalidData.into());
        }
        let mut payload = vec![0; size as usize + 1];
        stream.read_exact(&mut payload)?;
        if payload.pop() != Some(FRAME_END) {
            return Err(ErrorKind::InvalidData.into());
        }
        Ok(Self::new(kind, channel, payload))
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        let frame = Encoder::default().octet(self.kind).short(self.channel);
        frame.blob(&self.payload).octet(FRAME_END).0
    }

    /// Returns the method and its arguments, if this is a method frame.
    pub(crate) fn as_method(&self) -> Option<(Method, Decoder<'_>)> {
        let mut fields = Decoder(&self.payload);
        let method = (fields.short().ok()?, fields.short().ok()?);
        (self.kind == METHOD_FRAME).then_some((method, fields))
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
        match frame.kind {
            HEADER_FRAME => self.read_header(Decoder(&frame.payload))?,
            BODY_FRAME => self.message.body.extend(&frame.payload),
            _ => return Err(ErrorKind::InvalidData.into()),
        }
        let received = self.message.body.len() as u64;
        Ok(self.size.is_some_and(|size| received >= size))
    }

    fn read_header(&mut self, mut header: Decoder) -> io::Result<()> {
        let _class_and_weight = header.long()?;
        self.size = Some(header.long_long()?);
        let flags = header.short()?;
        for flag in [CONTENT_TYPE_FLAG, CONTENT_ENCODING_FLAG] {
            if flags & flag != 0 {
                header.name()?;
            }
        }
        if flags & HEADERS_FLAG != 0 {
            header.blob()?;
        }
        let has_mode = flags & DELIVERY_MODE_FLAG != 0;
        self.message.is_persistent = has_mode && header.octet()? == PERSISTENT;
        Ok(())
    }
}

/// Writes fields. Consecutive bits share an octet, starting with the lowest.
#[derive(Default)]
pub(crate) struct Encoder(Vec<u8>);

impl Encoder {
    pub(crate) fn octet(self, value: u8) -> Self {
        self.raw(&[value])
    }

    pub(crate) fn short(self, value: u16) -> Self {
        self.raw(&value.to_be_bytes())
    }

    pub(crate) fn long(self, value: u32) -> Self {
        self.raw(&value.to_be_bytes())
    }

    pub(crate) fn long_long(self, value: u64) -> Self {
        self.raw(&value.to_be_bytes())
    }

    /// Writes a short string.
    pub(crate) fn name(self, name: &str) -> Self {
        let length = u8::try_from(name.len()).expect("a name has at most 255 bytes");
        self.octet(length).raw(name.as_bytes())
    }

    /// Writes a long string or an encoded table.
    pub(crate) fn blob(self, bytes: &[u8]) -> Self {
        let length = u32::try_from(bytes.len()).expect("a field is smaller than 4 GiB");
        self.long(length).raw(bytes)
    }

    fn raw(mut self, bytes: &[u8]) -> Self {
        self.0.extend(bytes);
        self
    }
}

/// Reads the fields that [`Encoder`] writes.
pub(crate) struct Decoder<'a>(&'a [u8]);

impl<'a> Decoder<'a> {
    pub(crate) fn octet(&mut self) -> io::Result<u8> {
        self.array().map(u8::from_be_bytes)
    }

    pub(crate) fn short(&mut self) -> io::Result<u16> {
        self.array().map(u16::from_be_bytes)
    }

    pub(crate) fn long(&mut self) -> io::Result<u32> {
        self.array().map(u32::from_be_bytes)
    }

    pub(crate) fn long_long(&mut self) -> io::Result<u64> {
        self.array().map(u64::from_be_bytes)
    }

    pub(crate) fn name(&mut self) -> io::Result<String> {
        let length = self.octet()?;
        Ok(String::from_utf8_lossy(self.take(length.into())?).into())
    }

    pub(crate) fn blob(&mut self) -> io::Result<&'a [u8]> {
        let length = self.long()?;
        self.take(length as usize)
    }

    fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.0.read_exact(&mut bytes)?;
        Ok(bytes)
    }

    fn take(&mut self, length: usize) -> io::Result<&'a [u8]> {
        let taken = self.0.split_off(..length);
        taken.ok_or(ErrorKind::UnexpectedEof.into())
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
        let flags = CONTENT_TYPE_FLAG | HEADERS_FLAG | DELIVERY_MODE_FLAG;
        for (mode, expected) in [(1, false), (2, true)] {
            let header = Encoder::default().long(0).long_long(0).short(flags);
            let header = header.name("text/plain").blob(b"\x01at\x02").octet(mode);
            let mut content = Content::start(&mut Decoder(b"\0\0")).unwrap();
            assert!(content.add(&Frame::new(HEADER_FRAME, 1, header.0)).unwrap());
            assert_eq!(content.message.is_persistent, expected);
        }
    }
}
