use base64::{Engine, prelude::BASE64_STANDARD};
use sha1::{Digest, Sha1};

/// A parsed request head (the request line and headers).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    pub method: String,
    pub target: String,
    /// The HTTP minor version: 1 for HTTP/1.1.
    pub minor: u8,
    pub headers: Vec<(String, String)>,
}

impl Head {
    /// Returns the values of all headers with the given name.
    pub fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let fields = self.headers.iter();
        fields
            .filter(move |(field, _)| field.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.as_str())
    }
}

/// A response without a body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    pub status: u16,
    pub headers: Vec<(&'static str, String)>,
}

/// The constant that is appended to the key before hashing.
pub const GUID: &str = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/// The length of a key after Base64 decoding.
const KEY_LEN: usize = 16;

/// Returns the `Sec-WebSocket-Accept` value for a key.
pub fn accept_key(key: &str) -> String {
    // The key is hashed as it appears in the header, without decoding it.
    BASE64_STANDARD.encode(Sha1::digest(format!("{key}{GUID}")))
}

/// Returns the response to a request: `Ok` for a 101, `Err` for a rejection.
pub fn upgrade(head: &Head, protocols: &[&str]) -> Result<Response, Response> {
    let mut headers = vec![
        ("Upgrade", "websocket".to_string()),
        ("Connection", "Upgrade".to_string()),
    ];

    // This check comes first, because 426 Upgrade Required tells the client what to send instead.
    let is_version_13 = head.values("sec-websocket-version").eq(["13"]);
    if !has_token(head, "upgrade", "websocket") || !is_version_13 {
        headers.push(("Sec-WebSocket-Version", "13".to_string()));
        return Err(Response {
            status: 426,
            headers,
        });
    }

    let keys: Vec<&str> = head.values("sec-websocket-key").collect();
    let key = match keys.as_slice() {
        [key] if is_valid_key(key) => *key,
        _ => return Err(BAD_REQUEST),
    };
    if head.method != "GET" || head.minor != 1 || !has_token(head, "connection", "upgrade") {
        return Err(BAD_REQUEST);
    }

    headers.push(("Sec-WebSocket-Accept", accept_key(key)));

    // Search the client's list, because its order of preference decides.
    let is_supported = |name: &&str| protocols.contains(name);
    if let Some(protocol) = elements(head, "sec-websocket-protocol").find(is_supported) {
        headers.push(("Sec-WebSocket-Protocol", protocol.to_string()));
    }

    Ok(Response {
        status: 101,
        headers,
    })
}

const BAD_REQUEST: Response = Response {
    status: 400,
    headers: Vec::new(),
};

fn is_valid_key(key: &str) -> bool {
    let decoded = BASE64_STANDARD.decode(key);
    decoded.is_ok_and(|nonce| nonce.len() == KEY_LEN)
}

/// Returns the elements of a list, which may be split across several headers.
fn elements<'a>(head: &'a Head, name: &'a str) -> impl Iterator<Item = &'a str> {
    head.values(name)
        .flat_map(|value| value.split(','))
        .map(str::trim)
}

/// Returns whether a list contains a token, ignoring case.
fn has_token(head: &Head, name: &str, token: &str) -> bool {
    elements(head, name).any(|element| element.eq_ignore_ascii_case(token))
}

#[cfg(test)]
mod tests;
