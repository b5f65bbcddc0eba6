//! gRPC's message framing and headers.

use std::time::Duration;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use h2::RecvStream;
use http::HeaderMap;
use prost::Message;

use super::runtime::Error;

pub(super) const CONTENT_TYPE: &str = "application/grpc";

/// A compression flag and a 32-bit length precede each message.
const PREFIX_BYTES: usize = 5;

pub(super) fn frame(message: &impl Message) -> Bytes {
    let payload = message.encode_to_vec();

    let mut frame = BytesMut::new();
    frame.put_u8(0);
    frame.put_u32(payload.len() as u32);
    frame.put_slice(&payload);
    frame.freeze()
}

/// Splits a body into messages.
pub(super) struct Reader {
    pub(super) body: RecvStream,
    buffer: BytesMut,
}

impl Reader {
    pub(super) fn new(body: RecvStream) -> Self {
        Self {
            body,
            buffer: BytesMut::new(),
        }
    }

    pub(super) async fn next(&mut self) -> Result<Option<Bytes>, Error> {
        if !self.fill(PREFIX_BYTES).await? {
            return Ok(None);
        }
        if self.buffer.get_u8() != 0 {
            return Err("a message is compressed, which the tests don't support".into());
        }

        let length = self.buffer.get_u32() as usize;
        if !self.fill(length).await? {
            return Err("a message is incomplete".into());
        }
        Ok(Some(self.buffer.split_to(length).freeze()))
    }

    /// Reads until the buffer has `length` bytes. Returns `false` if the body ends first.
    async fn fill(&mut self, length: usize) -> Result<bool, Error> {
        while self.buffer.len() < length {
            let Some(chunk) = self.body.data().await.transpose()? else {
                return Ok(false);
            };
            self.body.flow_control().release_capacity(chunk.len())?;
            self.buffer.put(chunk);
        }
        Ok(true)
    }
}

/// Returns a header's values, joined with commas.
pub(super) fn header(headers: &HeaderMap, name: &str) -> Option<String> {
    let values: Vec<_> = headers
        .get_all(name)
        .iter()
        .map(|value| String::from_utf8_lossy(value.as_bytes()))
        .collect();
    (!values.is_empty()).then(|| values.join(","))
}

/// Parses the value of `grpc-timeout`, such as `250m`.
pub(super) fn parse_timeout(text: &str) -> Option<Duration> {
    let (count, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let unit = match unit {
        "H" => Duration::from_hours(1),
        "M" => Duration::from_mins(1),
        "S" => Duration::from_secs(1),
        "m" => Duration::from_millis(1),
        "u" => Duration::from_micros(1),
        "n" => Duration::from_nanos(1),
        _ => return None,
    };
    unit.checked_mul(count.parse().ok()?)
}
