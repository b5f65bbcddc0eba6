/// An event parsed from a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Headers(Vec<Field>),
    Data(Vec<u8>),
    Trailers(Vec<Field>),
    /// (identifier, value) pairs in the order they were received.
    Settings(Vec<(u64, u64)>),
    CancelPush(u64),
    GoAway(u64),
    MaxPushId(u64),
}

/// A name and a value.
pub type Field = (Vec<u8>, Vec<u8>);

/// An error that closes the connection, or only this stream in the case of `RequestIncomplete`. The
/// codes are from RFC 9114, section 8.1, and RFC 9204, section 6.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum H3Error {
    ClosedCriticalStream = 0x0104,
    FrameUnexpected = 0x0105,
    FrameError = 0x0106,
    ExcessiveLoad = 0x0107,
    SettingsError = 0x0109,
    MissingSettings = 0x010a,
    RequestIncomplete = 0x010d,
    QpackDecompressionFailed = 0x0200,
}
use H3Error::*;
use loona_hpack::huffman::HuffmanDecoder;

/// The largest payload that is buffered until it is complete.
pub const MAX_KEPT: u64 = 16_384;

const DATA: u64 = 0;
const HEADERS: u64 = 1;
const CANCEL_PUSH: u64 = 3;
const SETTINGS: u64 = 4;
const PUSH_PROMISE: u64 = 5;
const GOAWAY: u64 = 7;
const MAX_PUSH_ID: u64 = 13;

/// These settings only exist in HTTP/2, and their identifiers are reserved in HTTP/3.
const HTTP2_SETTINGS: [u64; 4] = [2, 3, 4, 5];

/// The state of a stream, which determines what may come next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// A request stream before its HEADERS.
    Start,
    /// After HEADERS, expecting DATA or trailers.
    Body,
    /// After the trailers.
    Done,
    /// A control stream before its SETTINGS.
    ControlStart,
    /// After SETTINGS.
    Control,
}

/// Parses one stream from the peer.
pub struct H3Reader {
    stage: Stage,
    /// The current frame's type and the number of payload bytes remaining.
    frame: Option<(u64, u64)>,
    /// Between frames, the bytes of the next frame's type and length. Otherwise, the current
    /// frame's payload, if it is buffered.
    kept: Vec<u8>,
}

impl H3Reader {
    /// Creates a reader for a request stream.
    pub fn request() -> Self {
        Self::at(Stage::Start)
    }

    /// Creates a reader for a control stream, starting after its stream type.
    pub fn control() -> Self {
        Self::at(Stage::ControlStart)
    }

    fn at(stage: Stage) -> Self {
        Self {
            stage,
            frame: None,
            kept: Vec::new(),
        }
    }

    /// Checks whether a frame of this type and length is allowed here.
    fn check(&self, kind: u64, length: u64) -> Result<(), H3Error> {
        match (self.stage, kind) {
            (Stage::ControlStart, SETTINGS) => {}
            (Stage::ControlStart, _) => return Err(MissingSettings),
            (Stage::Control, CANCEL_PUSH | GOAWAY | MAX_PUSH_ID) => {}
            (Stage::Start | Stage::Body, HEADERS) => {}
            // DATA isn't buffered, so it may have any length.
            (Stage::Body, DATA) => return Ok(()),
            // Every type up to 9 is either defined in HTTP/3 or reserved because HTTP/2 used it, so
            // none of them may be skipped as unknown.
            (_, 0..=9 | MAX_PUSH_ID) => return Err(FrameUnexpected),
            // Skipping unknown types is what allows the protocol to be extended.
            _ => return Ok(()),
        }

        // The remaining frames are buffered, so reject a long one before its payload arrives.
        if length > MAX_KEPT {
            return Err(ExcessiveLoad);
        }
        Ok(())
    }

    /// Returns the event for a complete buffered frame, whose payload is in `kept`.
    fn complete(&mut self, kind: u64) -> Result<Event, H3Error> {
        let mut payload = &self.kept[..];
        if kind == HEADERS {
            let fields = read_fields(payload).ok_or(QpackDecompressionFailed)?;
            if self.stage == Stage::Start {
                self.stage = Stage::Body;
                return Ok(Event::Headers(fields));
            }
            self.stage = Stage::Done;
            return Ok(Event::Trailers(fields));
        }

        if kind == SETTINGS {
            self.stage = Stage::Control;
            let mut settings: Vec<(u64, u64)> = Vec::new();
            while !payload.is_empty() {
                let id = varint(&mut payload).ok_or(FrameError)?;
                let value = varint(&mut payload).ok_or(FrameError)?;
                let is_duplicate = settings.iter().any(|(other, _)| *other == id);
                if HTTP2_SETTINGS.contains(&id) || is_duplicate {
                    return Err(SettingsError);
                }
                settings.push((id, value));
            }
            return Ok(Event::Settings(settings));
        }

        // The other control frames contain exactly one integer.
        let id = varint(&mut payload).ok_or(FrameError)?;
        if !payload.is_empty() {
            return Err(FrameError);
        }
        Ok(match kind {
            CANCEL_PUSH => Event::CancelPush(id),
            GOAWAY => Event::GoAway(id),
            _ => Event::MaxPushId(id),
        })
    }

    /// Processes the next bytes of the stream and returns the resulting events.
    pub fn feed(&mut self, mut octets: &[u8]) -> Result<Vec<Event>, H3Error> {
        let mut events = Vec::new();
        while !octets.is_empty() {
            let (kind, left) = match self.frame {
                Some(frame) => frame,
                None => {
                    // The type and length can be split anywhere, so collect one byte at a time
                    // until both can be parsed.
                    self.kept.push(octets[0]);
                    octets = &octets[1..];
                    let mut head = &self.kept[..];
                    let (Some(kind), Some(length)) = (varint(&mut head), varint(&mut head)) else {
                        continue;
                    };
                    self.check(kind, length)?;
                    self.kept.clear();
                    (kind, length)
                }
            };

            // This also runs with no input left, which completes a frame with an empty payload.
            let (chunk, rest) = octets.split_at(octets.len().min(left as usize));
            let left = left - chunk.len() as u64;
            octets = rest;
            self.frame = (left > 0).then_some((kind, left));

            // Pass DATA on and skip unknown frames as they arrive, because they can be huge.
            match kind {
                DATA => events.push(Event::Data(chunk.to_vec())),
                HEADERS | CANCEL_PUSH | SETTINGS | GOAWAY | MAX_PUSH_ID => {
                    self.kept.extend(chunk);
                    if left == 0 {
                        let event = self.complete(kind)?;
                        self.kept.clear();
                        events.push(event);
                    }
                }
                _ => {}
            }
        }
        Ok(events)
    }

    /// Checks whether the peer may end the stream at this point.
    pub fn finish(&self) -> Result<(), H3Error> {
        match self.stage {
            Stage::ControlStart | Stage::Control => Err(ClosedCriticalStream),
            _ if self.frame.is_some() || !self.kept.is_empty() => Err(FrameError),
            Stage::Start => Err(RequestIncomplete),
            Stage::Body | Stage::Done => Ok(()),
        }
    }
}

/// Parses a field section (RFC 9204, section 4.5). It starts with two integers that have 8-bit and
/// 7-bit prefixes. The first is the Required Insert Count for the dynamic table, which must be 0.
/// The second is the base, with a sign bit above its prefix. With an insert count of 0, a sign bit
/// of 1 is invalid because the base would be negative, and the base's value is irrelevant. Each
/// field line then starts with a bit pattern, in which `n` is a flag for intermediaries.
///
/// ```text
/// 1 1 index(6)                       a field from the static table
/// 0 1 n 1 index(4), value(7)         a static table name and a literal value
/// 0 0 1 n name(3), value(7)          a literal name and a literal value
/// ```
///
/// `index(6)` is an integer with a 6-bit prefix. `name(3)` is a string whose first byte has the
/// Huffman flag above a 3-bit length prefix. All other patterns refer to the dynamic table.
fn read_fields(mut section: &[u8]) -> Option<Vec<Field>> {
    let section = &mut section;
    let required_insert_count = integer(section, 8)?;
    let base_is_negative = section.first()? & 0x80 != 0;
    let _base = integer(section, 7)?;
    // We offer no dynamic table, so a section can't depend on one.
    if required_insert_count != 0 || base_is_negative {
        return None;
    }

    let mut fields = Vec::new();
    while let Some(&first) = section.first() {
        let field = match first {
            // `11......`: a field from the static table.
            0xc0.. => {
                let (name, value) = static_entry(integer(section, 6)?)?;
                (name.into(), value.into())
            }
            // `01n1....`: a name from the static table, and a literal value.
            0x50..=0x5f | 0x70..=0x7f => {
                let (name, _) = static_entry(integer(section, 4)?)?;
                (name.into(), string(section, 7)?)
            }
            // `001n....`: a literal name and a literal value.
            0x20..=0x3f => (string(section, 3)?, string(section, 7)?),
            _ => return None,
        };
        fields.push(field);
    }
    Some(fields)
}

/// Given: reads a varint and advances the slice past it. If the varint is incomplete, returns
/// `None` and leaves the slice unchanged.
fn varint(octets: &mut &[u8]) -> Option<u64> {
    let first = *octets.first()?;
    let len = 1 << (first >> 6);
    let rest = octets.get(1..len)?;
    *octets = &octets[len..];
    let high = u64::from(first & 0x3f);
    Some(rest.iter().fold(high, |v, o| (v << 8) + u64::from(*o)))
}

/// Given: reads an integer with a `bits`-bit prefix (RFC 7541, section 5.1) and advances the slice
/// past it.
fn integer(octets: &mut &[u8], bits: u32) -> Option<u64> {
    let max = (1 << bits) - 1;
    let (&first, mut rest) = octets.split_first()?;
    let mut value = u64::from(first) & max;
    let mut shift = 0;
    let mut more = value == max;
    while more {
        let (&next, behind) = rest.split_first()?;
        rest = behind;
        value += u64::from(next & 0x7f) << shift;
        shift += 7;
        more = next & 0x80 != 0;
        if shift > 49 {
            return None;
        }
    }
    *octets = rest;
    Some(value)
}

/// Given: reads a string whose length has a `bits`-bit prefix. The bit above the prefix says
/// whether it is Huffman-coded.
fn string(octets: &mut &[u8], bits: u32) -> Option<Vec<u8>> {
    let huffman = octets.first()? >> bits & 1 == 1;
    let length = usize::try_from(integer(octets, bits)?).ok()?;
    let (string, rest) = octets.split_at_checked(length)?;
    *octets = rest;
    if huffman {
        HuffmanDecoder::new().decode(string).ok()
    } else {
        Some(string.to_vec())
    }
}

/// Given: returns an entry from QPACK's static table.
fn static_entry(index: u64) -> Option<(&'static str, &'static str)> {
    let index = usize::try_from(index).ok()?;
    STATIC_TABLE.split('|').nth(index)?.split_once('=')
}

/// Given: the static table from RFC 9204, appendix A, starting at index 0.
const STATIC_TABLE: &str = "\
    :authority=|:path=/|age=0|content-disposition=|content-length=0|cookie=|date=|etag=|\
    if-modified-since=|if-none-match=|last-modified=|link=|location=|referer=|set-cookie=|\
    :method=CONNECT|:method=DELETE|:method=GET|:method=HEAD|:method=OPTIONS|:method=POST|\
    :method=PUT|:scheme=http|:scheme=https|:status=103|:status=200|:status=304|:status=404|\
    :status=503|accept=*/*|accept=application/dns-message|accept-encoding=gzip, deflate, br|\
    accept-ranges=bytes|access-control-allow-headers=cache-control|\
    access-control-allow-headers=content-type|access-control-allow-origin=*|\
    cache-control=max-age=0|cache-control=max-age=2592000|cache-control=max-age=604800|\
    cache-control=no-cache|cache-control=no-store|cache-control=public, max-age=31536000|\
    content-encoding=br|content-encoding=gzip|content-type=application/dns-message|\
    content-type=application/javascript|content-type=application/json|\
    content-type=application/x-www-form-urlencoded|content-type=image/gif|\
    content-type=image/jpeg|content-type=image/png|content-type=text/css|\
    content-type=text/html; charset=utf-8|content-type=text/plain|\
    content-type=text/plain;charset=utf-8|range=bytes=0-|\
    strict-transport-security=max-age=31536000|\
    strict-transport-security=max-age=31536000; includesubdomains|\
    strict-transport-security=max-age=31536000; includesubdomains; preload|\
    vary=accept-encoding|vary=origin|x-content-type-options=nosniff|\
    x-xss-protection=1; mode=block|:status=100|:status=204|:status=206|:status=302|\
    :status=400|:status=403|:status=421|:status=425|:status=500|accept-language=|\
    access-control-allow-credentials=FALSE|access-control-allow-credentials=TRUE|\
    access-control-allow-headers=*|access-control-allow-methods=get|\
    access-control-allow-methods=get, post, options|access-control-allow-methods=options|\
    access-control-expose-headers=content-length|\
    access-control-request-headers=content-type|access-control-request-method=get|\
    access-control-request-method=post|alt-svc=clear|authorization=|\
    content-security-policy=script-src 'none'; object-src 'none'; base-uri 'none'|\
    early-data=1|expect-ct=|forwarded=|if-range=|origin=|purpose=prefetch|server=|\
    timing-allow-origin=*|upgrade-insecure-requests=1|user-agent=|x-forwarded-for=|\
    x-frame-options=deny|x-frame-options=sameorigin\
    ";

#[cfg(test)]
mod tests;
