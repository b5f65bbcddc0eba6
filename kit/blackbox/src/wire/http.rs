//! The framing of HTTP/1.1 bodies.

use std::io::{self, BufRead, ErrorKind, Read};

/// Returns the first header called `name`, which is case-insensitive.
pub fn header<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    let found = headers
        .iter()
        .find(|(key, _)| key.eq_ignore_ascii_case(name));
    found.map(|(_, value)| value.as_str())
}

/// Reads the body that `headers` announce, or returns `None` if they don't announce one.
///
/// An error of the kind [`ErrorKind::InvalidData`] contains the text that isn't valid HTTP.
pub fn read_body(
    reader: &mut impl BufRead,
    headers: &[(String, String)],
) -> io::Result<Option<Vec<u8>>> {
    let mut body = Vec::new();
    let encoding = header(headers, "Transfer-Encoding");
    if encoding.is_some_and(|encoding| encoding.eq_ignore_ascii_case("chunked")) {
        read_chunks(reader, &mut body)?;
    } else if let Some(length) = header(headers, "Content-Length") {
        let error = |_| invalid(&format!("Content-Length: {length}"));
        read_exactly(reader, length.parse().map_err(error)?, &mut body)?;
    } else {
        return Ok(None);
    }
    Ok(Some(body))
}

fn read_chunks(reader: &mut impl BufRead, body: &mut Vec<u8>) -> io::Result<()> {
    loop {
        let mut line = Vec::new();
        reader.read_until(b'\n', &mut line)?;
        let size = match httparse::parse_chunk_size(&line) {
            Ok(httparse::Status::Complete((_, size))) => size,
            Ok(httparse::Status::Partial) => return Err(ErrorKind::UnexpectedEof.into()),
            Err(_) => return Err(invalid(&String::from_utf8_lossy(&line))),
        };
        read_exactly(reader, size, body)?;
        reader.skip_until(b'\n')?;
        if size == 0 {
            return Ok(());
        }
    }
}

fn read_exactly(reader: &mut impl Read, length: u64, body: &mut Vec<u8>) -> io::Result<()> {
    if reader.take(length).read_to_end(body)? as u64 == length {
        Ok(())
    } else {
        Err(ErrorKind::UnexpectedEof.into())
    }
}

fn invalid(text: &str) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, text)
}
