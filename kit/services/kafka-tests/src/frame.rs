//! The length-prefixed frames that carry Kafka's requests and responses.

use std::io::{self, ErrorKind, Read, Write};

/// The broker's default for `socket.request.max.bytes`.
const MAX_FRAME_BYTES: usize = 100 * 1024 * 1024;

pub fn read_frame(mut stream: impl Read) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let length = u32::from_be_bytes(length) as usize;

    // Every header has at least a correlation ID.
    if !(4..=MAX_FRAME_BYTES).contains(&length) {
        return Err(ErrorKind::InvalidData.into());
    }

    let mut frame = vec![0; length];
    stream.read_exact(&mut frame)?;
    Ok(frame)
}

pub fn write_frame(mut stream: impl Write, frame: &[u8]) -> io::Result<()> {
    let length = (frame.len() as u32).to_be_bytes();
    stream.write_all(&[&length, frame].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_protocol_is_not_mistaken_for_a_huge_frame() {
        let error = read_frame(&b"GET / HTTP/1.1\r\n"[..]).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidData);
    }
}
