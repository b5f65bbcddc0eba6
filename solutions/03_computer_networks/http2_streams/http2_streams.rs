use loona_hpack::encoder::encode_integer_into;
use std::collections::{BTreeMap, BTreeSet};

/// The connection preface, which a client sends first.
pub const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// The maximum payload size, in bytes.
pub const MAX_FRAME: usize = 16_384;
/// The maximum header block size, in bytes.
pub const MAX_BLOCK: usize = 65_536;
/// The maximum number of concurrent streams.
pub const MAX_STREAMS: usize = 100;
/// The maximum number of resets that aren't offset by responses.
pub const MAX_RESETS: u32 = 100;

const DATA: u8 = 0;
const HEADERS: u8 = 1;
const PRIORITY: u8 = 2;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PUSH_PROMISE: u8 = 5;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const CONTINUATION: u8 = 9;

const END_STREAM: u8 = 0x1;
const ACK: u8 = 0x1;
const END_HEADERS: u8 = 0x4;
const PADDED: u8 = 0x8;
const PRIORITY_FLAG: u8 = 0x20;

const FRAME_HEADER_LEN: usize = 9;
const PRIORITY_LEN: usize = 5;
const RST_STREAM_LEN: usize = 4;
const SETTING_LEN: usize = 6;
const PING_LEN: usize = 8;

/// The highest bit of a stream ID is reserved.
const STREAM_ID_MASK: u32 = 0x7fff_ffff;
const HEADER_TABLE_SIZE: u16 = 1;

/// Error codes (RFC 9113, section 7).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub enum Code {
    ProtocolError = 1,
    StreamClosed = 5,
    FrameSizeError = 6,
    RefusedStream = 7,
    CompressionError = 9,
    EnhanceYourCalm = 11,
}
use Code::*;

/// A name and a value.
pub type Header = (Vec<u8>, Vec<u8>);

/// An event received from the client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Request {
        stream: u32,
        headers: Vec<Header>,
        end: bool,
    },
    Data {
        stream: u32,
        data: Vec<u8>,
        end: bool,
    },
    /// Trailers, which end a request.
    Trailers { stream: u32, headers: Vec<Header> },
    /// The client canceled a request.
    Reset { stream: u32 },
}

/// A received frame.
struct Frame {
    kind: u8,
    flags: u8,
    stream: u32,
    payload: Vec<u8>,
}

/// A stream that is open in at least one direction.
#[derive(Default)]
struct Stream {
    /// The client has sent END_STREAM.
    ended: bool,
    /// We have sent END_STREAM.
    answered: bool,
}

/// A partially received header block.
struct Block {
    stream: u32,
    end: bool,
    octets: Vec<u8>,
}

/// The server side of a connection.
pub struct Conn {
    input: Vec<u8>,
    output: Vec<u8>,
    /// Whether the preface has been received.
    greeted: bool,
    /// Whether the client's first SETTINGS frame has been received.
    settled: bool,
    /// `decode(&octets)` returns the headers in a block, or an error.
    decoder: loona_hpack::Decoder<'static>,
    encoder: loona_hpack::Encoder<'static>,
    /// The smallest and the latest size of the encoder's table, if it has changed since the last
    /// block.
    tables: Option<(usize, usize)>,
    streams: BTreeMap<u32, Stream>,
    /// The highest stream ID that the client has opened.
    last: u32,
    /// The streams that we have reset.
    reset: BTreeSet<u32>,
    block: Option<Block>,
    /// The number of resets that haven't been offset by responses.
    resets: u32,
}

impl Conn {
    /// Creates a connection. Its first output is our SETTINGS frame, with the concurrent stream
    /// limit.
    pub fn new() -> Self {
        let mut conn = Self {
            input: Vec::new(),
            output: Vec::new(),
            greeted: false,
            settled: false,
            decoder: loona_hpack::Decoder::new(),
            encoder: loona_hpack::Encoder::new(),
            tables: None,
            streams: BTreeMap::new(),
            last: 0,
            reset: BTreeSet::new(),
            block: None,
            resets: 0,
        };
        conn.decoder.set_max_allowed_table_size(4096);
        conn.send(SETTINGS, 0, 0, &[0, 3, 0, 0, 0, MAX_STREAMS as u8]);
        conn
    }

    /// Processes bytes from the client and returns the resulting events.
    pub fn recv(&mut self, octets: &[u8]) -> Result<Vec<Event>, Code> {
        self.input.extend(octets);
        let mut events = Vec::new();
        let result = self.read(&mut events);
        if let Err(code) = result {
            let payload = [self.last.to_be_bytes(), (code as u32).to_be_bytes()].concat();
            self.send(GOAWAY, 0, 0, &payload);
        }
        result.map(|()| events)
    }

    /// Takes the bytes that are waiting to be sent to the client.
    pub fn take_output(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.output)
    }

    /// Sends a headers-only response. Does nothing if the stream is closed.
    pub fn respond(&mut self, stream: u32, headers: &[Header]) {
        if !self.streams.contains_key(&stream) {
            return;
        }
        let block = self.block(headers);
        self.send(HEADERS, END_HEADERS | END_STREAM, stream, &block);
        self.resets = self.resets.saturating_sub(1);
        self.end(stream, |stream| &mut stream.answered);
    }

    /// Resets a stream with an error code.
    pub fn reset(&mut self, stream: u32, code: Code) {
        self.send(RST_STREAM, 0, stream, &(code as u32).to_be_bytes());
        self.streams.remove(&stream);
        self.reset.insert(stream);
    }

    /// Given: applies the client's HEADER_TABLE_SIZE to our encoder. The next header block
    /// announces the change.
    fn table_size(&mut self, most: u32) {
        let size = most.min(4096) as usize;
        let smallest = self.tables.map_or(size, |(smallest, _)| size.min(smallest));
        self.tables = Some((smallest, size));
        self.encoder.set_max_table_size(size);
    }

    /// Given: encodes headers as a block. After a table resize, the block starts with the smallest
    /// size since the last block, followed by the current size (RFC 7541, section 4.2).
    fn block(&mut self, headers: &[Header]) -> Vec<u8> {
        let mut block = Vec::new();
        if let Some((smallest, size)) = self.tables.take() {
            for size in [smallest, size] {
                let update = encode_integer_into(size, 5, 0x20, &mut block);
                update.expect("writing to a Vec cannot fail");
            }
        }
        let headers = headers.iter().map(|(name, value)| (&name[..], &value[..]));
        block.extend(self.encoder.encode(headers));
        block
    }

    /// Given: appends a frame to the output.
    fn send(&mut self, kind: u8, flags: u8, stream: u32, payload: &[u8]) {
        self.output
            .extend(&(payload.len() as u32).to_be_bytes()[1..]);
        self.output.extend([kind, flags]);
        self.output.extend(stream.to_be_bytes());
        self.output.extend(payload);
    }

    /// Given: marks one direction of a stream as ended, and removes the stream once both have
    /// ended.
    fn end(&mut self, stream: u32, direction: fn(&mut Stream) -> &mut bool) {
        if let Some(state) = self.streams.get_mut(&stream) {
            *direction(state) = true;
            if state.ended && state.answered {
                self.streams.remove(&stream);
            }
        }
    }

    /// Reads the preface and then every complete frame.
    fn read(&mut self, events: &mut Vec<Event>) -> Result<(), Code> {
        if !self.greeted {
            let received = self.input.len().min(PREFACE.len());
            if self.input[..received] != PREFACE[..received] {
                return Err(ProtocolError);
            }
            if received < PREFACE.len() {
                return Ok(());
            }
            self.input.drain(..received);
            self.greeted = true;
        }

        while let Some(head) = self.input.first_chunk::<FRAME_HEADER_LEN>() {
            let [a, b, c, kind, flags, stream @ ..] = *head;
            let length = u32::from_be_bytes([0, a, b, c]) as usize;
            // Check the length first, so that we never wait for an oversized payload.
            if length > MAX_FRAME {
                return Err(FrameSizeError);
            }
            if self.input.len() < FRAME_HEADER_LEN + length {
                break;
            }

            let payload = self.input[FRAME_HEADER_LEN..FRAME_HEADER_LEN + length].to_vec();
            self.input.drain(..FRAME_HEADER_LEN + length);
            let stream = u32::from_be_bytes(stream) & STREAM_ID_MASK;
            let frame = Frame {
                kind,
                flags,
                stream,
                payload,
            };
            self.frame(frame, events)?;
        }
        Ok(())
    }

    /// Checks that a frame is allowed here, then dispatches on its type.
    fn frame(&mut self, frame: Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        if !self.settled && (frame.kind != SETTINGS || frame.flags & ACK != 0) {
            return Err(ProtocolError);
        }

        // All streams share one HPACK table, so no other frame may interrupt a header block.
        let in_sequence = match &self.block {
            Some(block) => frame.kind == CONTINUATION && frame.stream == block.stream,
            None => frame.kind != CONTINUATION,
        };
        let allowed_on_stream = match frame.kind {
            DATA | HEADERS | PRIORITY | RST_STREAM | CONTINUATION => frame.stream != 0,
            SETTINGS | PING | GOAWAY => frame.stream == 0,
            kind => kind != PUSH_PROMISE,
        };
        if !in_sequence || !allowed_on_stream {
            return Err(ProtocolError);
        }

        match frame.kind {
            DATA => self.data(&frame, events),
            HEADERS => {
                self.block = Some(Block {
                    stream: frame.stream,
                    end: frame.flags & END_STREAM != 0,
                    octets: Vec::new(),
                });
                self.fragment(unpadded(&frame)?, frame.flags, events)
            }
            CONTINUATION => self.fragment(&frame.payload, frame.flags, events),
            RST_STREAM => self.rst_stream(&frame, events),
            SETTINGS => self.settings(&frame),
            PING => self.ping(&frame),
            // Ignoring unknown frame types is what allows the protocol to be extended.
            _ => Ok(()),
        }
    }

    /// Appends a fragment, possibly the last one, to the header block.
    fn fragment(&mut self, part: &[u8], flags: u8, events: &mut Vec<Event>) -> Result<(), Code> {
        let Some(block) = &mut self.block else {
            return Err(ProtocolError);
        };
        block.octets.extend(part);
        // Without this limit, a CONTINUATION flood would exhaust our memory.
        if block.octets.len() > MAX_BLOCK {
            return Err(EnhanceYourCalm);
        }
        if flags & END_HEADERS == 0 {
            return Ok(());
        }

        // Decode the block even if its stream is rejected, or the HPACK tables would diverge.
        let Block {
            stream,
            end,
            ref octets,
        } = *block;
        let decoded = self.decoder.decode(octets);
        let headers = decoded.map_err(|_| CompressionError)?;
        self.block = None;

        // `self.reset` is a stream error, while `Err` closes the whole connection.
        match self.streams.get(&stream) {
            Some(state) if state.ended => self.reset(stream, StreamClosed),
            Some(_) if end => {
                events.push(Event::Trailers { stream, headers });
                self.end(stream, |stream| &mut stream.ended);
            }
            Some(_) => self.reset(stream, ProtocolError),
            None if stream.is_multiple_of(2) => return Err(ProtocolError),
            None if stream > self.last => {
                self.last = stream;
                if self.streams.len() == MAX_STREAMS {
                    self.reset(stream, RefusedStream);
                } else {
                    let state = Stream {
                        ended: end,
                        answered: false,
                    };
                    self.streams.insert(stream, state);
                    events.push(Event::Request {
                        stream,
                        headers,
                        end,
                    });
                }
            }
            // The client may have sent this frame before it received our RST_STREAM.
            None if self.reset.contains(&stream) => {}
            None => return Err(StreamClosed),
        }
        Ok(())
    }

    /// Returns whether a stream hasn't been opened yet. Even IDs are for server push, which we
    /// never use.
    fn is_idle(&self, stream: u32) -> bool {
        stream > self.last || stream.is_multiple_of(2)
    }

    fn data(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        let stream = frame.stream;
        let data = unpadded(frame)?.to_vec();
        let end = frame.flags & END_STREAM != 0;

        match self.streams.get(&stream) {
            Some(state) if state.ended => self.reset(stream, StreamClosed),
            Some(_) => {
                events.push(Event::Data { stream, data, end });
                if end {
                    self.end(stream, |stream| &mut stream.ended);
                }
            }
            None if self.is_idle(stream) => return Err(ProtocolError),
            None if self.reset.contains(&stream) => {}
            None => return Err(StreamClosed),
        }
        Ok(())
    }

    fn rst_stream(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        let stream = frame.stream;
        if frame.payload.len() != RST_STREAM_LEN {
            return Err(FrameSizeError);
        }
        if self.is_idle(stream) {
            return Err(ProtocolError);
        }

        if self.streams.remove(&stream).is_some() {
            events.push(Event::Reset { stream });
        }

        // A reset stream no longer counts toward `MAX_STREAMS`, so a client could start unlimited
        // work by opening and canceling streams (the Rapid Reset attack).
        self.resets += 1;
        if self.resets > MAX_RESETS {
            return Err(EnhanceYourCalm);
        }
        Ok(())
    }

    fn settings(&mut self, frame: &Frame) -> Result<(), Code> {
        let ack = frame.flags & ACK != 0;
        if !frame.payload.len().is_multiple_of(SETTING_LEN) || (ack && !frame.payload.is_empty()) {
            return Err(FrameSizeError);
        }

        self.settled = true;
        for setting in frame.payload.chunks(SETTING_LEN) {
            if let &[high, low, a, b, c, d] = setting
                && u16::from_be_bytes([high, low]) == HEADER_TABLE_SIZE
            {
                self.table_size(u32::from_be_bytes([a, b, c, d]));
            }
        }

        if !ack {
            self.send(SETTINGS, ACK, 0, &[]);
        }
        Ok(())
    }

    fn ping(&mut self, frame: &Frame) -> Result<(), Code> {
        if frame.payload.len() != PING_LEN {
            return Err(FrameSizeError);
        }
        if frame.flags & ACK == 0 {
            self.send(PING, ACK, 0, &frame.payload);
        }
        Ok(())
    }
}

impl Default for Conn {
    fn default() -> Self {
        Self::new()
    }
}

/// Returns the payload of a DATA or HEADERS frame without its padding and priority fields.
fn unpadded(frame: &Frame) -> Result<&[u8], Code> {
    let mut payload = &frame.payload[..];
    let mut padding = 0;
    if frame.flags & PADDED != 0 {
        let (first, rest) = payload.split_first().ok_or(FrameSizeError)?;
        (padding, payload) = (usize::from(*first), rest);
    }
    if frame.kind == HEADERS && frame.flags & PRIORITY_FLAG != 0 {
        payload = payload.get(PRIORITY_LEN..).ok_or(FrameSizeError)?;
    }

    let length = payload.len().checked_sub(padding).ok_or(ProtocolError)?;
    Ok(&payload[..length])
}

#[cfg(test)]
mod tests;
