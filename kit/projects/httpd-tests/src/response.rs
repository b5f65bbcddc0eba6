//! Parses a response.

use httparse::{EMPTY_HEADER, Status};
use tcp_tests::{Parsed, show};

const MAX_HEADERS: usize = 64;

/// A response from the learner's server.
#[derive(Debug)]
pub struct Response {
    pub(crate) status: u16,
    /// The names are in lowercase.
    headers: Vec<(String, String)>,
    /// The head as it arrived.
    pub(crate) head: Vec<u8>,
    pub(crate) body: Vec<u8>,
}

impl Response {
    /// Returns a header's value. The values of a repeated header are joined with commas.
    pub fn header(&self, name: &str) -> Option<String> {
        let headers = self.headers.iter();
        let matching = headers.filter(|(it, _)| it.eq_ignore_ascii_case(name));
        let values: Vec<&str> = matching.map(|(_, value)| value.as_str()).collect();
        (!values.is_empty()).then(|| values.join(", "))
    }

    /// Describes a header for a report, whether or not the response has it.
    pub(crate) fn describe_header(&self, name: &str) -> String {
        match self.header(name) {
            Some(value) => format!("{name}: {value}"),
            None => format!("no {name} header"),
        }
    }

    /// Describes the part of `bytes` that keeps them from being a whole response.
    pub(crate) fn faulty_part(bytes: &[u8]) -> Option<String> {
        let (response, body_start) = match Self::parse_head(bytes) {
            Ok(Some(head)) => head,
            Ok(None) if bytes.is_empty() => return None,
            Ok(None) => {
                return Some(r#"a head that doesn't end with an empty line ("\r\n\r\n")"#.into());
            }
            Err(_) => return Self::malformed_line(bytes),
        };

        if response.header("Transfer-Encoding").is_some() {
            return Some(response.describe_header("Transfer-Encoding"));
        }
        let length = response.describe_header("Content-Length");
        Some(format!(
            "{length}, and a {}-byte body",
            bytes.len() - body_start
        ))
    }

    fn malformed_line(bytes: &[u8]) -> Option<String> {
        let mut end = 0;
        for (number, line) in (1..).zip(bytes.split_inclusive(|byte| *byte == b'\n')) {
            end += line.len();
            if !line.ends_with(b"\r\n") || Self::parse_head(&bytes[..end]).is_err() {
                return Some(format!("{} as line {number} of the head", show(line)));
            }
        }
        None
    }

    /// Returns the elements of a header that is a comma-separated list.
    pub(crate) fn list(&self, name: &str) -> Vec<String> {
        let value = self.header(name).unwrap_or_default();
        value.split(',').map(|it| it.trim().into()).collect()
    }

    /// Parses the response at the start of `bytes`, as a client does (RFC 9112, section 6.3).
    pub(crate) fn parse(bytes: &[u8], is_for_head: bool) -> Parsed<Self> {
        let Some((mut response, start)) = Self::parse_head(bytes)? else {
            return Ok(None);
        };
        if matches!(response.status, 100..200 | 304) {
            return Ok(Some((response, start)));
        }
        let length = response.content_length()?;
        let end = start.saturating_add(if is_for_head { 0 } else { length });
        Ok(bytes.get(start..end).map(|body| {
            response.body = body.into();
            (response, end)
        }))
    }

    fn parse_head(bytes: &[u8]) -> Parsed<Self> {
        // httparse would skip empty lines, which are left over from a response that was too long.
        if bytes.iter().zip(b"HTTP/1.1 ").any(|(a, b)| a != b) {
            return Err("the next bytes don't start with \"HTTP/1.1 \"".into());
        }
        let mut headers = [EMPTY_HEADER; MAX_HEADERS];
        let mut parsed = httparse::Response::new(&mut headers);
        let length = match parsed.parse(bytes) {
            Ok(Status::Complete(length)) => length,
            Ok(Status::Partial) => return Ok(None),
            Err(error) => return Err(format!("the response's head is malformed: {error}")),
        };
        let head = &bytes[..length];
        if head.windows(2).any(|it| it[0] != b'\r' && it[1] == b'\n') {
            return Err("a line of the response's head ends with LF instead of CRLF".into());
        }
        let pair = |header: &httparse::Header| {
            let value = String::from_utf8_lossy(header.value);
            (header.name.to_ascii_lowercase(), value.into_owned())
        };
        let response = Self {
            status: parsed.code.unwrap_or_default(),
            headers: parsed.headers.iter().map(pair).collect(),
            head: head.into(),
            body: Vec::new(),
        };
        Ok(Some((response, length)))
    }

    fn content_length(&self) -> Result<usize, &'static str> {
        if self.header("Transfer-Encoding").is_some() {
            return Err("the response has Transfer-Encoding instead of only Content-Length");
        }
        let length = self.header("Content-Length");
        let length = length.ok_or("the response has no Content-Length")?;
        length
            .parse()
            .map_err(|_| "the response's Content-Length isn't a single number")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OK: &[u8] = b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nhi";

    fn used(bytes: &[u8], is_for_head: bool) -> Option<usize> {
        Response::parse(bytes, is_for_head).unwrap().map(|it| it.1)
    }

    #[test]
    fn a_response_ends_after_its_content_length() {
        assert!((0..OK.len()).all(|end| used(&OK[..end], false).is_none()));
        assert_eq!(used(&OK.repeat(2), false), Some(OK.len()));
    }

    #[test]
    fn some_responses_have_no_body() {
        assert_eq!(used(OK, true), Some(OK.len() - 2));
        for head in [
            "HTTP/1.1 100 Continue\r\n\r\n",
            "HTTP/1.1 304 Not Modified\r\nContent-Length: 2\r\n\r\n",
        ] {
            assert_eq!(used(head.as_bytes(), false), Some(head.len()));
        }
    }

    #[test]
    fn the_faulty_part_of_a_response_is_named() {
        for (rest, expected) in [
            ("A: b\r\nDate 1\r\n\r\n", r#""Date 1\r\n" as line 3"#),
            ("A: b\n\r\n", r#""A: b\n" as line 2"#),
            (
                "Content-Length: 3\r\n\r\nhi",
                "Length: 3, and a 2-byte body",
            ),
            ("Content-Length: 0\r\n", "empty line"),
        ] {
            let response = format!("HTTP/1.1 200 OK\r\n{rest}");
            let part = Response::faulty_part(response.as_bytes()).unwrap();
            assert!(part.contains(expected), "{part}");
        }
    }

    #[test]
    fn malformed_responses_are_rejected() {
        for response in [
            "\r\nHTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
            "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n",
            "HTTP/1.1 200 OK\nContent-Length: 0\r\n\r\n",
            "HTTP/1.1 200 OK\r\n\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nContent-Length: 0\r\n\r\n",
        ] {
            let parsed = Response::parse(response.as_bytes(), false);
            assert!(parsed.is_err(), "{response:?}");
        }
    }
}
