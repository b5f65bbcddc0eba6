//! Finds the end of a request's body (RFC 9112, sections 6 and 7).

use crate::connection::Connection;
use crate::error::{BAD_REQUEST, Error};
use crate::headers::Headers;
use crate::request::{MAX_HEAD_BYTES, Request, before};

enum Framing {
    Length(u64),
    Chunked,
}

pub fn read_body(
    connection: &mut Connection,
    request: &Request,
    limit: u64,
) -> Result<Vec<u8>, Error> {
    let framing = framing(request)?;
    if matches!(framing, Framing::Length(length) if length > limit) {
        return Err(Error::Status(413));
    }
    let expect = request.headers.get("Expect").unwrap_or_default();
    if expect.eq_ignore_ascii_case(b"100-continue") && !request.is_http_1_0 {
        connection.write(b"HTTP/1.1 100 Continue\r\n\r\n")?;
    }
    let mut body = Vec::new();
    match framing {
        Framing::Length(length) => connection.read_exactly(length, &mut body)?,
        Framing::Chunked => read_chunks(connection, &mut body, limit)?,
    }
    Ok(body)
}

fn framing(request: &Request) -> Result<Framing, Error> {
    // A repeated header's values are joined with commas, so they are invalid here.
    let encoding = request.headers.get("Transfer-Encoding");
    let length = request.headers.get("Content-Length");
    match (encoding, length) {
        (Some(_), Some(_)) => Err(BAD_REQUEST),
        (Some(_), _) if request.is_http_1_0 => Err(BAD_REQUEST),
        (Some(encoding), _) if encoding.eq_ignore_ascii_case(b"chunked") => Ok(Framing::Chunked),
        (Some(_), _) => Err(BAD_REQUEST),
        (None, Some(length)) => parse_size(&length, 10).map(Framing::Length),
        (None, None) => Ok(Framing::Length(0)),
    }
}

fn read_chunks(connection: &mut Connection, body: &mut Vec<u8>, limit: u64) -> Result<(), Error> {
    loop {
        let line = connection.read_line(MAX_HEAD_BYTES, 400)?;
        let size = parse_size(without_extensions(&line), 16)?;
        if size == 0 {
            // Discard the trailers.
            Headers::read(connection, MAX_HEAD_BYTES)?;
            return Ok(());
        }
        // Adding the size to the total could overflow.
        if size > limit - body.len() as u64 {
            return Err(Error::Status(413));
        }
        connection.read_exactly(size, body)?;
        connection.read_crlf()?;
    }
}

fn parse_size(digits: &[u8], radix: u32) -> Result<u64, Error> {
    // `from_str_radix` would accept a plus sign.
    if digits.starts_with(b"+") {
        return Err(BAD_REQUEST);
    }
    u64::from_str_radix(&String::from_utf8_lossy(digits), radix).map_err(|_| BAD_REQUEST)
}

fn without_extensions(line: &[u8]) -> &[u8] {
    let mut size = before(line, b';');
    if size.len() < line.len() {
        // Spaces and tabs may precede an extension (RFC 9112, section 7.1.1).
        while let [rest @ .., b' ' | b'\t'] = size {
            size = rest;
        }
    }
    size
}
