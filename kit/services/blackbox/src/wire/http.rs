//! The framing of HTTP/1.1 messages.

use std::io::{self, BufRead, ErrorKind, Read};

/// How much of a response a client should read, so that an endless one can't exhaust memory.
pub const MAX_RESPONSE_BYTES: u64 = 16 * 1024 * 1024;

const MAX_HEADERS: usize = 100;

/// The names and values of a message's headers.
pub type Headers = Vec<(String, String)>;

/// Reads a request's method, target and headers. It accepts any request line, so that a proxy can
/// leave it to the server to reject one.
pub fn read_request_head(reader: &mut impl BufRead) -> io::Result<(String, String, Headers)> {
    let mut line = String::new();
    reader.read_line(&mut line)?;
    let mut words = line.split_whitespace();
    let [method, target] = [(); 2].map(|()| words.next().unwrap_or_default().to_string());
    let headers = read_lines_until(reader, |bytes| {
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        Ok(match httparse::parse_headers(bytes, &mut headers)? {
            httparse::Status::Complete((_, headers)) => Some(owned(headers)),
            httparse::Status::Partial => None,
        })
    })?;
    Ok((method, target, headers))
}

/// Reads a response's status and headers.
///
/// An error of the kind [`ErrorKind::InvalidData`] contains the text that isn't valid HTTP.
pub fn read_response_head(reader: &mut impl BufRead) -> io::Result<(u16, Headers)> {
    read_lines_until(reader, |bytes| {
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        let mut response = httparse::Response::new(&mut headers);
        let is_complete = response.parse(bytes)?.is_complete();
        Ok(is_complete.then(|| (response.code.unwrap_or_default(), owned(response.headers))))
    })
}

/// Reads one line at a time, until `parse` returns a value for all of them.
fn read_lines_until<T>(
    reader: &mut impl BufRead,
    parse: impl Fn(&[u8]) -> Result<Option<T>, httparse::Error>,
) -> io::Result<T> {
    let mut bytes = Vec::new();
    while reader.read_until(b'\n', &mut bytes)? > 0 {
        if let Some(parsed) = parse(&bytes).map_err(|_| invalid(&trimmed(&bytes)))? {
            return Ok(parsed);
        }
    }
    Err(ErrorKind::UnexpectedEof.into())
}

fn owned(headers: &[httparse::Header<'_>]) -> Headers {
    let pair = |it: &httparse::Header<'_>| (it.name.into(), trimmed(it.value));
    headers.iter().map(pair).collect()
}

fn trimmed(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim().into()
}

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
