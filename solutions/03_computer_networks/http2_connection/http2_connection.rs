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

/// The initial size of every window.
pub const INITIAL_WINDOW: i64 = 65_535;
/// How much the client may send across all streams. We raise the connection window to this at
/// startup.
pub const CONNECTION_WINDOW: i64 = 131_070;
/// The maximum size of a window.
pub const MAX_WINDOW: i64 = (1 << 31) - 1;
/// The highest bit of a window increment is reserved.
const INCREMENT_MASK: u32 = 0x7fff_ffff;
/// The valid values of the MAX_FRAME_SIZE setting.
const FRAME_SIZES: std::ops::Range<u32> = 1 << 14..1 << 24;

const DATA: u8 = 0;
const HEADERS: u8 = 1;
const PRIORITY: u8 = 2;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PUSH_PROMISE: u8 = 5;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const WINDOW_UPDATE: u8 = 8;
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
    FlowControlError = 3,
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
struct Stream {
    /// The client has sent END_STREAM.
    ended: bool,
    /// We have sent END_STREAM.
    answered: bool,
    /// How many bytes we may send. This can be negative.
    send_window: i64,
    /// How many bytes the client may send.
    recv_window: i64,
    /// The unsent part of the response body.
    body: Vec<u8>,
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
    /// How many bytes we may send across all streams.
    send_window: i64,
    /// How many bytes the client may send across all streams.
    recv_window: i64,
    /// The send window for a new stream: the client's INITIAL_WINDOW_SIZE.
    initial_window: i64,
    /// The client's MAX_FRAME_SIZE.
    max_frame: usize,
    /// The stream that most recently sent DATA.
    turn: u32,
}

impl Conn {
    /// Creates a connection. Its first output is our SETTINGS frame, with the concurrent stream
    /// limit, and a WINDOW_UPDATE that enlarges the connection window.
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
            send_window: INITIAL_WINDOW,
            recv_window: CONNECTION_WINDOW,
            initial_window: INITIAL_WINDOW,
            max_frame: MAX_FRAME,
            turn: 0,
        };
        conn.decoder.set_max_allowed_table_size(4096);
        conn.send(SETTINGS, 0, 0, &[0, 3, 0, 0, 0, MAX_STREAMS as u8]);
        let more = (CONNECTION_WINDOW - INITIAL_WINDOW) as u32;
        conn.send(WINDOW_UPDATE, 0, 0, &more.to_be_bytes());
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

    /// Sends a response. Does nothing if the stream is closed.
    pub fn respond(&mut self, stream: u32, headers: &[Header], body: Vec<u8>) {
        let Some(state) = self.streams.get_mut(&stream) else {
            return;
        };
        let end = body.is_empty();
        state.body = body;
        let block = self.block(headers);
        let flags = if end { END_STREAM } else { 0 };
        self.send(HEADERS, END_HEADERS | flags, stream, &block);
        self.resets = self.resets.saturating_sub(1);
        if end {
            self.end(stream, |stream| &mut stream.answered);
        }
        self.flush();
    }

    /// Reports that the application has consumed this many bytes of a stream's data.
    pub fn release(&mut self, stream: u32, octets: usize) {
        // A WINDOW_UPDATE with an increment of 0 is a protocol error.
        if octets == 0 {
            return;
        }

        // Always credit the connection, even for a closed stream, or its window would shrink for
        // good.
        let increment = (octets as u32).to_be_bytes();
        self.recv_window += octets as i64;
        self.send(WINDOW_UPDATE, 0, 0, &increment);

        let open = self.streams.get_mut(&stream).filter(|state| !state.ended);
        if let Some(state) = open {
            state.recv_window += octets as i64;
            self.send(WINDOW_UPDATE, 0, stream, &increment);
        }
    }

    /// Sends as much of the pending bodies as the windows allow, round-robin.
    fn flush(&mut self) {
        while self.send_window > 0 {
            // Round-robin: continue after the stream that sent last, and wrap around.
            let ready =
                |(_, state): &(&u32, &Stream)| !state.body.is_empty() && state.send_window > 0;
            let next = self.streams.range(self.turn + 1..).find(ready);
            let Some((&id, _)) = next.or_else(|| self.streams.iter().find(ready)) else {
                return;
            };
            let Some(state) = self.streams.get_mut(&id) else {
                return;
            };

            // The connection's window, the stream's window and the frame size all limit a frame.
            let window = self.send_window.min(state.send_window) as usize;
            let length = state.body.len().min(window).min(self.max_frame);
            let data: Vec<u8> = state.body.drain(..length).collect();
            state.send_window -= length as i64;
            self.send_window -= length as i64;
            self.turn = id;

            if state.body.is_empty() {
                self.send(DATA, END_STREAM, id, &data);
                self.end(id, |stream| &mut stream.answered);
            } else {
                self.send(DATA, 0, id, &data);
            }
        }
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
            let there = self.input.len().min(PREFACE.len());
            if self.input[..there] != PREFACE[..there] {
                return Err(ProtocolError);
            }
            if there < PREFACE.len() {
                return Ok(());
            }
            self.input.drain(..there);
            self.greeted = true;
        }
        while let Some(head) = self.input.first_chunk::<9>() {
            let [a, b, c, kind, flags, stream @ ..] = *head;
            let length = u32::from_be_bytes([0, a, b, c]) as usize;
            if length > MAX_FRAME {
                return Err(FrameSizeError);
            }
            if self.input.len() < 9 + length {
                break;
            }
            let payload = self.input[9..9 + length].to_vec();
            self.input.drain(..9 + length);
            let stream = u32::from_be_bytes(stream) & 0x7fff_ffff;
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
        let continued = match &self.block {
            Some(block) => frame.kind == CONTINUATION && frame.stream == block.stream,
            None => frame.kind != CONTINUATION,
        };
        let placed = match frame.kind {
            DATA | HEADERS | PRIORITY | RST_STREAM | CONTINUATION => frame.stream != 0,
            SETTINGS | PING | GOAWAY => frame.stream == 0,
            kind => kind != PUSH_PROMISE,
        };
        if !continued || !placed {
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
            WINDOW_UPDATE => self.window_update(&frame),
            _ => Ok(()),
        }
    }

    /// Appends a fragment, possibly the last one, to the header block.
    fn fragment(&mut self, part: &[u8], flags: u8, events: &mut Vec<Event>) -> Result<(), Code> {
        let Some(block) = &mut self.block else {
            return Err(ProtocolError);
        };
        block.octets.extend(part);
        if block.octets.len() > MAX_BLOCK {
            return Err(EnhanceYourCalm);
        }
        if flags & END_HEADERS == 0 {
            return Ok(());
        }
        let Block {
            stream,
            end,
            ref octets,
        } = *block;
        let decoded = self.decoder.decode(octets);
        let headers = decoded.map_err(|_| CompressionError)?;
        self.block = None;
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
                        send_window: self.initial_window,
                        recv_window: INITIAL_WINDOW,
                        body: Vec::new(),
                    };
                    self.streams.insert(stream, state);
                    events.push(Event::Request {
                        stream,
                        headers,
                        end,
                    });
                }
            }
            None if self.reset.contains(&stream) => {}
            None => return Err(StreamClosed),
        }
        Ok(())
    }

    fn data(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        let stream = frame.stream;
        let octets = frame.payload.len();
        let data = unpadded(frame)?.to_vec();
        let end = frame.flags & END_STREAM != 0;

        // The whole payload counts against the windows, including its padding.
        self.recv_window -= octets as i64;
        if self.recv_window < 0 {
            return Err(FlowControlError);
        }

        // The application never releases bytes that it doesn't see, so release them here.
        match self.streams.get_mut(&stream) {
            Some(state) if state.ended => {
                self.reset(stream, StreamClosed);
                self.release(stream, octets);
            }
            Some(state) if state.recv_window < octets as i64 => {
                self.reset(stream, FlowControlError);
                self.release(stream, octets);
            }
            Some(state) => {
                state.recv_window -= octets as i64;
                let padding = octets - data.len();
                events.push(Event::Data { stream, data, end });
                if end {
                    self.end(stream, |stream| &mut stream.ended);
                }
                self.release(stream, padding);
            }
            // The stream was never opened.
            None if stream > self.last || stream.is_multiple_of(2) => return Err(ProtocolError),
            // The client may have sent this frame before it received our RST_STREAM.
            None if self.reset.contains(&stream) => self.release(stream, octets),
            None => return Err(StreamClosed),
        }
        Ok(())
    }

    fn window_update(&mut self, frame: &Frame) -> Result<(), Code> {
        let increment: [u8; 4] = frame.payload[..].try_into().map_err(|_| FrameSizeError)?;
        let increment = i64::from(u32::from_be_bytes(increment) & INCREMENT_MASK);

        // Stream 0 stands for the connection.
        let stream = frame.stream;
        let window = match self.streams.get_mut(&stream) {
            Some(state) => &mut state.send_window,
            None if stream == 0 => &mut self.send_window,
            None if stream > self.last || stream.is_multiple_of(2) => return Err(ProtocolError),
            // An update may still be in flight when its stream closes.
            None => return Ok(()),
        };

        *window += increment;
        let code = match increment {
            0 => ProtocolError,
            _ if *window > MAX_WINDOW => FlowControlError,
            _ => {
                // Data may have been waiting for this room.
                self.flush();
                return Ok(());
            }
        };

        // An error in the connection's window is fatal, but one in a stream's window resets only
        // that stream.
        if stream == 0 {
            return Err(code);
        }
        self.reset(stream, code);
        Ok(())
    }

    /// Applies a new INITIAL_WINDOW_SIZE from the client.
    fn initial_window(&mut self, size: u32) -> Result<(), Code> {
        // Apply the difference, because open streams have used part of their windows. A window may
        // become negative, and the connection's window is not affected.
        let difference = i64::from(size) - self.initial_window;
        self.initial_window = i64::from(size);
        for state in self.streams.values_mut() {
            state.send_window += difference;
        }

        let windows = self.streams.values().map(|state| state.send_window);
        if windows
            .chain([self.initial_window])
            .any(|window| window > MAX_WINDOW)
        {
            return Err(FlowControlError);
        }

        self.flush();
        Ok(())
    }

    fn rst_stream(&mut self, frame: &Frame, events: &mut Vec<Event>) -> Result<(), Code> {
        let stream = frame.stream;
        if frame.payload.len() != 4 {
            return Err(FrameSizeError);
        }
        if stream > self.last || stream.is_multiple_of(2) {
            return Err(ProtocolError);
        }
        if self.streams.remove(&stream).is_some() {
            events.push(Event::Reset { stream });
        }
        self.resets += 1;
        if self.resets > MAX_RESETS {
            return Err(EnhanceYourCalm);
        }
        Ok(())
    }

    fn settings(&mut self, frame: &Frame) -> Result<(), Code> {
        let ack = frame.flags & ACK != 0;
        if !frame.payload.len().is_multiple_of(6) || ack && !frame.payload.is_empty() {
            return Err(FrameSizeError);
        }
        self.settled = true;
        for setting in frame.payload.chunks(6) {
            let &[high, low, a, b, c, d] = setting else {
                continue;
            };
            let value = u32::from_be_bytes([a, b, c, d]);
            match u16::from_be_bytes([high, low]) {
                1 => self.table_size(value),
                4 => self.initial_window(value)?,
                5 => self.max_frame(value)?,
                _ => {}
            }
        }
        if !ack {
            self.send(SETTINGS, ACK, 0, &[]);
        }
        Ok(())
    }

    /// Applies a new MAX_FRAME_SIZE from the client.
    fn max_frame(&mut self, size: u32) -> Result<(), Code> {
        if !FRAME_SIZES.contains(&size) {
            return Err(ProtocolError);
        }
        self.max_frame = size as usize;
        Ok(())
    }

    fn ping(&mut self, frame: &Frame) -> Result<(), Code> {
        if frame.payload.len() != 8 {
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
        payload = payload.get(5..).ok_or(FrameSizeError)?;
    }
    let length = payload.len().checked_sub(padding).ok_or(ProtocolError)?;
    Ok(&payload[..length])
}

/// Given: runs your server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    use std::io::{Read, Write};
    use std::net::{TcpListener, TcpStream};

    /// Responds to a request for /N with N bytes, and echoes the body of any other request.
    fn serve(mut client: TcpStream) -> std::io::Result<()> {
        let mut conn = Conn::new();
        let mut bodies: BTreeMap<u32, Vec<u8>> = BTreeMap::new();
        let mut buffer = [0; 16_384];
        loop {
            client.write_all(&conn.take_output())?;
            let n = client.read(&mut buffer)?;
            let Ok(events) = conn.recv(&buffer[..n]) else {
                return client.write_all(&conn.take_output());
            };
            if n == 0 {
                return Ok(());
            }
            for event in events {
                let (stream, end) = match event {
                    Event::Request {
                        stream,
                        headers,
                        end,
                    } => {
                        let path = headers.iter().find(|(name, _)| name == b":path");
                        let path = String::from_utf8_lossy(path.map_or(b"/", |(_, path)| path));
                        let octets = path[1..].parse::<usize>().unwrap_or(0);
                        bodies.insert(stream, vec![b'x'; octets.min(1 << 24)]);
                        (stream, end)
                    }
                    Event::Data { stream, data, end } => {
                        conn.release(stream, data.len());
                        bodies.entry(stream).or_default().extend(data);
                        (stream, end)
                    }
                    Event::Trailers { stream, .. } => (stream, true),
                    Event::Reset { stream } => {
                        bodies.remove(&stream);
                        continue;
                    }
                };
                if end {
                    let status = (b":status".to_vec(), b"200".to_vec());
                    let kind = (b"content-type".to_vec(), b"text/plain".to_vec());
                    let body = bodies.remove(&stream).unwrap_or_default();
                    conn.respond(stream, &[status, kind], body);
                }
            }
        }
    }

    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let addr = listener.local_addr().expect("the listener is bound");
    println!("HTTP/2 without TLS. Paste into another terminal:");
    println!("  curl -v --http2-prior-knowledge -d hello http://{addr}/echo");
    println!("  curl --http2-prior-knowledge http://{addr}/1000000 | wc -c");
    println!("  nghttp -nv http://{addr}/100000   # shows each frame (package nghttp2-client)");
    for client in listener.incoming().flatten() {
        std::thread::spawn(|| serve(client));
    }
}

#[cfg(test)]
mod tests;
