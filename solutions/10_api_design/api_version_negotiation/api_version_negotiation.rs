pub mod orders;

use axum::http::{HeaderMap, HeaderValue};
use orders::{Order, OrderV1, Status, Version};

/// When version 1 was deprecated, as a Unix timestamp (RFC 9745).
const DEPRECATION: &str = "@1767225600";
/// When version 1 will stop responding, as an HTTP date (RFC 8594).
const SUNSET: &str = "Thu, 01 Jul 2027 00:00:00 GMT";
const LINK: &str = "</docs/migrate-to-v2>; rel=\"deprecation\"";

/// Returns the digits of a first path segment such as `v2`.
fn path_version(path: &str) -> Option<&str> {
    let digits = path.split('/').nth(1)?.strip_prefix('v')?;
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then_some(digits)
}

/// Returns the `q` value that an `Accept` header gives to a version, or 0 if no range matches it.
fn weight(accept: &str, version: Version) -> f64 {
    let weight_of = |wanted: &str| {
        accept.split(',').find_map(|range| {
            let mut parts = range.split(';').map(str::trim);
            if parts.next() != Some(wanted) {
                return None;
            }
            let q = parts.find_map(|part| part.strip_prefix("q=")?.parse().ok());
            Some(q.unwrap_or(1.0))
        })
    };

    // The most specific range decides, even if a wildcard has a higher weight.
    [version.media_type(), "application/*", "*/*"]
        .into_iter()
        .find_map(weight_of)
        .unwrap_or(0.0)
}

/// `path` starts with a slash. `None` becomes a 406 response.
pub fn negotiate(path: &str, accept: Option<&str>) -> Option<Version> {
    match path_version(path) {
        Some("1") => return Some(Version::V1),
        Some("2") => return Some(Version::V2),
        // Guessing a version could send the client a format that it can't parse.
        Some(_) => return None,
        None => {}
    }

    let accept = accept.unwrap_or("*/*").to_ascii_lowercase();
    let (v1, v2) = (weight(&accept, Version::V1), weight(&accept, Version::V2));
    // A tie goes to version 1, so that old clients that send `*/*` keep working.
    if v2 > v1 {
        Some(Version::V2)
    } else {
        (v1 > 0.0).then_some(Version::V1)
    }
}

pub fn to_v1(order: &Order) -> OrderV1 {
    let name = match order.family_name.as_str() {
        "" => order.given_name.clone(),
        family => format!("{} {family}", order.given_name),
    };
    let status = match order.status {
        // Version 1 clients don't know `Backordered`, and might fail to parse it.
        Status::Open | Status::Backordered => Status::Open,
        Status::Shipped => Status::Shipped,
    };
    OrderV1 {
        name,
        amount: order.amount.cents,
        status,
    }
}

pub fn apply_v1(order: &mut Order, body: OrderV1) {
    // Version 1 is a lossy view, so apply only what the client changed. Writing everything back
    // would split the name differently, or turn a backordered order into an open one.
    let current = to_v1(order);
    if body.name != current.name {
        let (given, family) = body.name.rsplit_once(' ').unwrap_or((&body.name, ""));
        (order.given_name, order.family_name) = (given.into(), family.into());
    }
    if body.status != current.status {
        order.status = body.status;
    }
    order.amount.cents = body.amount;
}

/// `version` is the result of `negotiate`.
pub fn add_headers(headers: &mut HeaderMap, path: &str, version: Option<Version>) {
    // Without `Vary`, a shared cache could serve one version to a client of the other. Unlike
    // `insert`, `append` keeps the values that the handler has set.
    if path_version(path).is_none() {
        headers.append("vary", HeaderValue::from_static("Accept"));
    }

    if version == Some(Version::V1) {
        headers.insert("deprecation", HeaderValue::from_static(DEPRECATION));
        headers.insert("sunset", HeaderValue::from_static(SUNSET));
        headers.append("link", HeaderValue::from_static(LINK));
    }
}

#[cfg(test)]
mod tests;
