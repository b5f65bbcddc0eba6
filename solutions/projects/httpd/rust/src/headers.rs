//! A request's headers. Their values are bytes, because they don't have to be UTF-8.

use crate::connection::Connection;
use crate::error::{BAD_REQUEST, Error};
use crate::request::{before, is_token};

/// Names and values, in the order in which they arrived.
#[derive(Default)]
pub struct Headers(Vec<(Vec<u8>, Vec<u8>)>);

impl Headers {
    /// Reads headers or trailers, and the empty line after them.
    pub fn read(connection: &mut Connection, mut limit: usize) -> Result<Self, Error> {
        let mut headers = Vec::new();
        loop {
            let line = connection.read_line(limit, 431)?;
            limit -= line.len() + 2;
            if line.is_empty() {
                return Ok(Self(headers));
            }
            let name = before(&line, b':');
            if name.len() == line.len() || !is_token(name) {
                return Err(BAD_REQUEST);
            }
            headers.push((name.to_vec(), trim(&line[name.len() + 1..]).to_vec()));
        }
    }

    pub fn values(&self, name: &str) -> impl Iterator<Item = &[u8]> {
        self.0
            .iter()
            .filter(|(other, _)| other.eq_ignore_ascii_case(name.as_bytes()))
            .map(|(_, value)| value.as_slice())
    }

    /// Returns a header's value. The values of a repeated header are joined with commas.
    pub fn get(&self, name: &str) -> Option<Vec<u8>> {
        let values: Vec<_> = self.values(name).collect();
        (!values.is_empty()).then(|| values.join(b", ".as_slice()))
    }

    /// Returns the items of a header whose value is a comma-separated list.
    pub fn list(&self, name: &str) -> impl Iterator<Item = &[u8]> {
        self.values(name)
            .flat_map(|value| value.split(|&byte| byte == b','))
            .map(trim)
    }
}

/// Removes spaces and tabs from both ends.
fn trim(mut bytes: &[u8]) -> &[u8] {
    while let [b' ' | b'\t', rest @ ..] | [rest @ .., b' ' | b'\t'] = bytes {
        bytes = rest;
    }
    bytes
}
