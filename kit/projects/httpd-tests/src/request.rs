//! Builds the bytes of valid requests.

use seeded::Rng;

/// A prime, so that [`binary`] data doesn't repeat in step with anyone's buffers.
const PERIOD: usize = 4099;

/// Returns an HTTP/1.1 head with a `Host` header. `start` is the method and the target.
///
/// ```
/// let head = httpd_tests::head("GET /", &["Accept: */*"]);
/// assert_eq!(head, "GET / HTTP/1.1\r\nHost: a\r\nAccept: */*\r\n\r\n");
/// ```
pub fn head(start: &str, headers: &[&str]) -> String {
    let headers: String = headers.iter().map(|it| format!("{it}\r\n")).collect();
    format!("{start} HTTP/1.1\r\nHost: a\r\n{headers}\r\n")
}

/// Returns a `GET` request.
pub fn get(target: &str) -> String {
    head(&format!("GET {target}"), &[])
}

/// Returns a `POST /echo` request with a `Content-Length`.
pub fn post(headers: &[&str], body: impl AsRef<[u8]>) -> Vec<u8> {
    let length = format!("Content-Length: {}", body.as_ref().len());
    let head = head("POST /echo", &[headers, &[&length]].concat());
    [head.as_bytes(), body.as_ref()].concat()
}

/// Returns a chunked `POST /echo` request. `encoded` follows the head as it is.
pub fn post_chunked(encoded: impl AsRef<[u8]>) -> Vec<u8> {
    let head = head("POST /echo", &["Transfer-Encoding: chunked"]);
    [head.as_bytes(), encoded.as_ref()].concat()
}

/// Encodes `body` in chunks of `size` bytes, including the last chunk and the empty line.
///
/// ```
/// assert_eq!(httpd_tests::chunked(b"abc", 2), b"2\r\nab\r\n1\r\nc\r\n0\r\n\r\n");
/// ```
pub fn chunked(body: &[u8], size: usize) -> Vec<u8> {
    let encode = |data: &[u8]| [format!("{:x}\r\n", data.len()).as_bytes(), data, b"\r\n"].concat();
    let chunks: Vec<_> = body.chunks(size).chain([&[][..]]).map(encode).collect();
    chunks.concat()
}

/// Returns `length` bytes that aren't text, and that are the same in every run.
pub fn binary(length: usize) -> Vec<u8> {
    let block = Rng::new(length as u64).bytes(PERIOD);
    let mut bytes = block.repeat(length.div_ceil(PERIOD));
    bytes.truncate(length);
    bytes
}
