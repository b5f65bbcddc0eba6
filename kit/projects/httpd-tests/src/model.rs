//! Generates random requests, together with the responses that they must get.
//!
//! Each generator picks the response first and then encodes it in a request, so the model has no parser
//! that could share a bug with the server's.

use seeded::Rng;

use crate::{Expect, get, head};

/// Byte sequences that a careless parser takes for syntax when they appear in a body.
const LOOKALIKES: &[&[u8]] = &[
    b"\r\n",
    b"\r\n\r\n",
    b"0\r\n\r\n",
    b"\n",
    b"\0",
    b" ",
    b"\xc3\xa9",
    b"Content-Length: 1\r\n",
    b"Connection: close\r\n",
    b"GET / HTTP/1.1\r\nHost: a\r\n\r\n",
];

/// A request and the response that it must get.
pub type Exchange = (Vec<u8>, Expect);

/// Returns a `GET /echo/TEXT` request, perhaps with a query string.
pub fn echo_text(rng: &mut Rng) -> Exchange {
    let (mut target, mut text) = (String::from("/echo/"), Vec::new());
    for _ in 0..rng.below(rng.size().max(1) + 1) {
        let is_plain = rng.chance(0.6);
        let byte = match is_plain {
            true => *rng.pick(b"abeF025/+-_~:;=&@,"),
            false if rng.chance(0.5) => *rng.pick(b"%?/ +#"),
            false => rng.range(..),
        };
        text.push(byte);
        target += &if is_plain {
            char::from(byte).to_string()
        } else {
            random_case(rng, &format!("%{byte:02x}"))
        };
    }
    target += *rng.pick(&["", "", "?", "?a=%20", "?next=/b?c"]);
    (get(&target).into(), Expect::ok(text))
}

/// Returns a `GET /headers/NAME` request that has the header any number of times, among similar ones.
pub fn header_lookup(rng: &mut Rng) -> Exchange {
    let (mut lines, mut values) = (Vec::new(), Vec::new());
    for _ in 0..rng.range(0..=6) {
        let name = *rng.pick(&["x-tag", "x-tag", "x-tags", "x_tag", "tag"]);
        let value = *rng.pick(&["a", "B c", "d,e", "f: g", "\"h\"", "é", "i\t j"]);
        let [before, after] = [(); 2].map(|()| *rng.pick(&["", " ", "\t", " \t "]));
        lines.push(format!("{}:{before}{value}{after}", random_case(rng, name)));
        values.extend((name == "x-tag").then_some(value));
    }
    let start = format!("GET /headers/{}", random_case(rng, "x-tag"));
    let lines: Vec<_> = lines.iter().map(String::as_str).collect();
    let expect = if values.is_empty() {
        Expect::status(404)
    } else {
        Expect::ok(values.join(", "))
    };
    (head(&start, &lines).into(), expect)
}

/// Returns a `POST /echo` request with either kind of framing.
pub fn echo_body(rng: &mut Rng) -> Exchange {
    let (request, body) = with_body(rng, "POST /echo");
    let expect = Expect::ok(body).content_type("application/octet-stream");
    (request, expect)
}

/// Returns any request after which the connection stays open, including one whose body isn't needed.
pub fn any(rng: &mut Rng) -> Exchange {
    let (request, expect) = match rng.below(7) {
        0 => echo_text(rng),
        1 => header_lookup(rng),
        2 => (with_body(rng, "GET /echo/a").0, Expect::ok("a")),
        3 => (with_body(rng, "POST /nowhere").0, Expect::status(404)),
        4 => (with_body(rng, "PUT /echo").0, Expect::status(405)),
        _ => echo_body(rng),
    };
    (request, expect.not_last())
}

/// Returns a request and its decoded body.
fn with_body(rng: &mut Rng, start: &str) -> (Vec<u8>, Vec<u8>) {
    let count = rng.below(5);
    let parts = rng.vec(count, body_part);
    let body = parts.concat();
    let (header, encoded) = if rng.chance(0.5) {
        (format!("Content-Length: {}", body.len()), body.clone())
    } else {
        ("Transfer-Encoding: chunked".into(), encode(rng, &parts))
    };
    let head = head(start, &[&random_case(rng, &header)]);
    ([head.into_bytes(), encoded].concat(), body)
}

/// Returns at least one byte.
fn body_part(rng: &mut Rng) -> Vec<u8> {
    if rng.chance(0.5) {
        return rng.pick(LOOKALIKES).to_vec();
    }
    let length = 1 + rng.below(3 * rng.size().max(1));
    rng.bytes(length)
}

fn encode(rng: &mut Rng, chunks: &[Vec<u8>]) -> Vec<u8> {
    let size_line = |rng: &mut Rng, size: usize| {
        let zeros = *rng.pick(&["", "", "0", "000"]);
        let extension = *rng.pick(&["", "", ";a", ";a=1;b=\"c;d\""]);
        random_case(rng, &format!("{zeros}{size:x}{extension}\r\n")).into_bytes()
    };
    let mut bytes = Vec::new();
    for chunk in chunks {
        bytes.extend(size_line(rng, chunk.len()));
        bytes.extend(chunk);
        bytes.extend(b"\r\n");
    }
    bytes.extend(size_line(rng, 0));
    bytes.extend(b"X-Tag: trailer\r\n".repeat(rng.below(4)));
    bytes.extend(b"\r\n");
    bytes
}

fn random_case(rng: &mut Rng, text: &str) -> String {
    match rng.below(3) {
        0 => text.to_ascii_lowercase(),
        1 => text.to_ascii_uppercase(),
        _ => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use httparse::{EMPTY_HEADER, Request, parse_chunk_size};

    use super::*;

    #[test]
    fn another_parser_accepts_every_head() {
        seeded::cases(500, |rng| {
            let (request, mut headers) = (any(rng).0, [EMPTY_HEADER; 16]);
            let parsed = Request::new(&mut headers).parse(&request);
            assert!(parsed.unwrap().is_complete());
        });
    }

    #[test]
    fn another_parser_decodes_the_chunks() {
        seeded::cases(200, |rng| {
            let chunks = rng.vec(3, body_part);
            let encoded = encode(rng, &chunks);
            let mut rest = &encoded[..];
            for chunk in &chunks {
                let (start, size) = parse_chunk_size(rest).unwrap().unwrap();
                let (data, after) = rest[start..].split_at(size as usize);
                assert_eq!(data, chunk);
                rest = after.strip_prefix(b"\r\n").unwrap();
            }
            assert_eq!(parse_chunk_size(rest).unwrap().unwrap().1, 0);
            assert!(rest.ends_with(b"\r\n\r\n"));
        });
    }
}
