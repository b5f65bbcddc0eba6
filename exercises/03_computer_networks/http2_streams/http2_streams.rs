//! # HTTP/2: frames and streams
//!
//! An HTTP/2 connection carries a hundred requests at once: frames of all of them come in any
//! order, and each belongs to a stream with a state of its own. Most attacks of the last years
//! aimed here: streams opened and reset at once, headers without end.
//!
//! Write the receiving side of a server, without input and output: `recv` takes octets and gives
//! events; what must be sent back waits for `take_output`. A connection error is `Err`, behind
//! GOAWAY. A stream error is a RST_STREAM frame (`reset`), and the connection goes on.
//!
//! 1. First comes `PREFACE`, then frames, the first of them SETTINGS without ACK; otherwise it is a
//!    `ProtocolError`. A frame has 9 octets in front (length 24 bits, type 8, flags 8, stream 32,
//!    highest bit ignored) and at most `MAX_FRAME` behind them, else it is a `FrameSizeError`.
//!    DATA, HEADERS, PRIORITY, RST_STREAM and CONTINUATION belong to a stream, SETTINGS, PING and
//!    GOAWAY to stream 0, PUSH_PROMISE to no client: `ProtocolError`. GOAWAY, PRIORITY,
//!    WINDOW_UPDATE and unknown types are ignored; nobody has to look at their payload.
//! 2. HEADERS without END_HEADERS are followed by CONTINUATION frames of the same stream and
//!    nothing else, until one has END_HEADERS, the only flag they know (`ProtocolError`). A block
//!    of more than `MAX_BLOCK` octets is `EnhanceYourCalm`. Every block is decoded, whatever
//!    becomes of its stream: the HPACK table must follow. What cannot be decoded is a
//!    `CompressionError`.
//! 3. Padding is no data: with PADDED the payload of DATA and HEADERS starts with the number of
//!    octets to take off its end; with PRIORITY_FLAG there are 5 octets more in front of a header
//!    block. Padding that does not fit is a `ProtocolError`.
//! 4. HEADERS open a stream of an odd number larger than all before (even: `ProtocolError`), or are
//!    trailers, which must end the stream (stream error `ProtocolError`). More than `MAX_STREAMS`
//!    open ones: `RefusedStream`, a stream error. DATA and HEADERS after END_STREAM are a stream
//!    error `StreamClosed`. On an even number, or one larger than all before, DATA and RST_STREAM
//!    are a `ProtocolError`. On a stream that is gone, DATA and HEADERS are ignored if we reset or
//!    refused it, since they may have been on their way; otherwise they are an error
//!    `StreamClosed`, of the stream or of the connection (RFC 9113, sections 5.1 and 6.1).
//!    HEADERS on an odd number that was skipped are a connection error, with any code.
//! 5. SETTINGS (not 6 octets each: `FrameSizeError`) and PING (not 8 octets: `FrameSizeError`) are
//!    answered with the flag ACK, PING with the same octets; an ACK never is. One of SETTINGS with
//!    a payload is a `FrameSizeError`. A setting is an identifier (2 octets) and a value (4). Only
//!    that of HEADER_TABLE_SIZE (1) matters here: pass it to `table_size`.
//! 6. RST_STREAM (not 4 octets: `FrameSizeError`) closes the stream, if it is not gone. More than
//!    `MAX_RESETS` of them, on whatever stream, without answers in between that make up for it, are
//!    `EnhanceYourCalm`.
//!
//! An example: `0 0 0 4 0 0 0 0 0` are empty SETTINGS, answered by `0 0 0 4 1 0 0 0 0`.
//!
//! How it is judged: scripts of frames for each rule, cut at each octet; the frames that come back;
//! 1,000 streams that are opened and reset; 1,000 damaged scripts; and the client of the crate h2
//! with 100 requests at once.

use loona_hpack::encoder::encode_integer_into;
use std::collections::{BTreeMap, BTreeSet};

/// What a client begins with.
pub const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// The most octets of a payload.
pub const MAX_FRAME: usize = 16_384;
/// The most octets of a header block.
pub const MAX_BLOCK: usize = 65_536;
/// The most streams that are open at one time.
pub const MAX_STREAMS: usize = 100;
/// The most resets without answers.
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

/// What a client said.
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
    /// The end of a request.
    Trailers { stream: u32, headers: Vec<Header> },
    /// The client has cancelled a request.
    Reset { stream: u32 },
}

/// A frame as it came.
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

/// A header block of which more is to come.
struct Block {
    stream: u32,
    end: bool,
    octets: Vec<u8>,
}

/// A connection of a server.
pub struct Conn {
    input: Vec<u8>,
    output: Vec<u8>,
    /// The preface has come.
    greeted: bool,
    /// The client's first SETTINGS have come.
    settled: bool,
    /// `decode(&octets)` gives the headers of a block, or an error.
    decoder: loona_hpack::Decoder<'static>,
    encoder: loona_hpack::Encoder<'static>,
    /// The smallest and the last size of the encoder's table, if it has changed since the last block.
    tables: Option<(usize, usize)>,
    streams: BTreeMap<u32, Stream>,
    /// The largest stream that the client has opened.
    last: u32,
    /// The streams that we have reset.
    reset: BTreeSet<u32>,
    block: Option<Block>,
    /// How many resets the client has not made up for.
    resets: u32,
}

impl Conn {
    /// A new connection. Our SETTINGS, with the limit of streams, are its first output.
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

    /// Takes what came from the client, and gives the events in it.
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

    /// Takes what is to be sent to the client.
    pub fn take_output(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.output)
    }

    /// Answers a request with headers alone. If its stream is gone, nothing happens.
    pub fn respond(&mut self, stream: u32, headers: &[Header]) {
        if !self.streams.contains_key(&stream) {
            return;
        }
        let block = self.block(headers);
        self.send(HEADERS, END_HEADERS | END_STREAM, stream, &block);
        self.resets = self.resets.saturating_sub(1);
        self.end(stream, |stream| &mut stream.answered);
    }

    /// Ends a stream with an error.
    pub fn reset(&mut self, stream: u32, code: Code) {
        self.send(RST_STREAM, 0, stream, &(code as u32).to_be_bytes());
        self.streams.remove(&stream);
        self.reset.insert(stream);
    }

    /// Given: the client's HEADER_TABLE_SIZE. Our encoder keeps to it, and the next header block says so.
    fn table_size(&mut self, most: u32) {
        let size = most.min(4096) as usize;
        let smallest = self.tables.map_or(size, |(smallest, _)| size.min(smallest));
        self.tables = Some((smallest, size));
        self.encoder.set_max_table_size(size);
    }

    /// Given: headers as a block. Behind a change of the table it begins with the smallest size that
    /// the table had since the last block, and the size that it has now (RFC 7541, section 4.2).
    fn block(&mut self, headers: &[Header]) -> Vec<u8> {
        let mut block = Vec::new();
        if let Some((smallest, size)) = self.tables.take() {
            for size in [smallest, size] {
                let update = encode_integer_into(size, 5, 0x20, &mut block);
                update.expect("a vector takes everything");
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

    /// Given: notes that one direction of a stream has ended; without the other one it is gone.
    fn end(&mut self, stream: u32, direction: fn(&mut Stream) -> &mut bool) {
        if let Some(state) = self.streams.get_mut(&stream) {
            *direction(state) = true;
            if state.ended && state.answered {
                self.streams.remove(&stream);
            }
        }
    }

    /// Reads the preface, and then every frame that is complete.
    fn read(&mut self, events: &mut Vec<Event>) -> Result<(), Code> {
        todo!("step 1: the preface, as far as it is there; then frames with `frame`")
    }

    /// Takes a frame: may it stand here? Then by its type.
    fn frame(&mut self, frame: Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        todo!("step 2: SETTINGS first; an open header block; stream or stream 0; then each type")
    }

    /// Adds a part to the header block, which may be the last one.
    fn fragment(&mut self, part: &[u8], flags: u8, events: &mut Vec<Event>) -> Result<(), Code> {
        todo!("step 3: collect; at the end decode, and then open a stream, end one, or refuse")
    }

    fn data(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        todo!("step 4: by the state of the stream")
    }

    fn rst_stream(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        todo!("step 5: the stream is gone; how many were there lately?")
    }

    fn settings(&mut self, frame: &Frame) -> Result<(), Code> {
        todo!("step 6: check the length, and acknowledge what is no acknowledgement")
    }

    fn ping(&mut self, frame: &Frame) -> Result<(), Code> {
        todo!("step 7: as for SETTINGS, with the same octets")
    }
}

impl Default for Conn {
    fn default() -> Self {
        Self::new()
    }
}

/// The payload of DATA or HEADERS without padding and priority.
fn unpadded(frame: &Frame) -> Result<&[u8], Code> {
    todo!("step 8: what is in front, what is at the end, and does it fit?")
}

#[cfg(test)]
mod tests;
