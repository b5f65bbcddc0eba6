//! Reads HTTP/1.1 messages. To limit a message's size, wrap the reader with [`Read::take`].
//!
//! An error of the kind [`ErrorKind::InvalidData`] contains the text that isn't valid HTTP.

use std::io::{self, BufRead, ErrorKind, Read};

/// How much of a response a client should read, so that an endless one can't exhaust memory.
pub const MAX_RESPONSE_BYTES: u64 = 16 * 1024 * 1024;

const MAX_HEADERS: usize = 100;

/// The names and values of a message's headers.
pub type Headers = Vec<(String, String)>;

/// Reads a request's method, target and headers.
pub fn read_request_head(reader: &mut impl BufRead) -> io::Result<(String, String, Headers)> {
    read_lines_until(reader, |bytes| {
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        let mut request = httparse::Request::new(&mut headers);
        if request.parse(bytes)?.is_partial() {
            return Ok(None);
        }

        let method = request.method.unwrap_or_default().into();
        let target = request.path.unwrap_or_default().into();
        Ok(Some((method, target, owned(request.headers))))
    })
}

/// Like [`read_request_head`], but accepts any request line, so that a proxy can leave it to the
/// server to reject one.
pub fn read_any_request_head(reader: &mut impl BufRead) -> io::Result<(String, String, Headers)> {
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
pub fn read_body(
    reader: &mut impl BufRead,
    headers: &[(String, String)],
) -> io::Result<Option<Vec<u8>>> {
    let mut body = Vec::new();
    let encoding = header(headers, "Transfer-Encoding");
    if encoding.is_some_and(|encoding| encoding.eq_ignore_ascii_case("chunked")) {
        while read_chunk(reader, &mut body)? {}
    } else if let Some(length) = header(headers, "Content-Length") {
        let error = |_| invalid(&format!("Content-Length: {length}"));
        read_exactly(reader, length.parse().map_err(error)?, &mut body)?;
    } else {
        return Ok(None);
    }
    Ok(Some(body))
}

/// Appends the next chunk of a chunked body to `body`. Returns `false` at the body's end.
pub fn read_chunk(reader: &mut impl BufRead, body: &mut Vec<u8>) -> io::Result<bool> {
    let mut line = Vec::new();
    reader.read_until(b'\n', &mut line)?;
    let size = match httparse::parse_chunk_size(&line) {
        Ok(httparse::Status::Complete((_, size))) => size,
        Ok(httparse::Status::Partial) => return Err(ErrorKind::UnexpectedEof.into()),
        Err(_) => return Err(invalid(&String::from_utf8_lossy(&line))),
    };

    if size == 0 {
        // The trailers end with an empty line.
        while reader.skip_until(b'\n')? > b"\r\n".len() {}
        return Ok(false);
    }
    read_exactly(reader, size, body)?;
    reader.skip_until(b'\n')?;
    Ok(true)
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

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a request's body, and whatever follows it.
    fn body_and_rest(request: &str) -> io::Result<(Vec<u8>, &[u8])> {
        let mut reader = request.as_bytes();
        let (_, _, headers) = read_request_head(&mut reader)?;
        let body = read_body(&mut reader, &headers)?;
        Ok((body.unwrap_or_default(), reader))
    }

    #[test]
    fn a_body_has_a_length_or_is_chunked() {
        for rest in [
            "content-length: 5\r\n\r\nhello",
            "Transfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n",
            "Transfer-Encoding: chunked\r\n\r\n5;a=b\r\nhello\r\n0\r\nDigest: c\r\n\r\n",
        ] {
            let request = format!("POST / HTTP/1.1\r\n{rest}next");
            let expected = (b"hello".to_vec(), &b"next"[..]);
            assert_eq!(body_and_rest(&request).unwrap(), expected, "{request}");
        }
    }

    #[test]
    fn a_truncated_request_is_an_error() {
        assert!(body_and_rest("POST / HTTP/1.1\r\nContent-Le").is_err());
        assert!(body_and_rest("POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nhe").is_err());
    }

    #[test]
    fn only_a_proxy_accepts_an_invalid_request_line() {
        let request = b"GET /a b\r\nHost: c\r\n\r\n";
        assert!(read_request_head(&mut &request[..]).is_err());

        let (_, target, headers) = read_any_request_head(&mut &request[..]).unwrap();
        assert_eq!(target, "/a");
        assert_eq!(header(&headers, "host"), Some("c"));
    }
}
