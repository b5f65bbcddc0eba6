//! API keys.

use std::collections::HashMap;

use hyper::header::{AUTHORIZATION, HeaderMap};

pub const USER_ID: &str = "x-user-id";

/// Replaces the key in `headers` with its user's ID, and returns that ID.
pub fn authenticate<'a>(
    headers: &mut HeaderMap,
    api_keys: &'a HashMap<String, String>,
) -> Option<&'a str> {
    let value = headers.remove(AUTHORIZATION)?;
    let (scheme, key) = value.to_str().ok()?.split_once(' ')?;
    if !scheme.eq_ignore_ascii_case("bearer") {
        return None;
    }
    let user = api_keys.get(key.trim())?;
    headers.insert(USER_ID, user.parse().ok()?);
    Some(user)
}
