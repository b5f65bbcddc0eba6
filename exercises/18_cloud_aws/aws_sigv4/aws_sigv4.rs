//! # Sign requests with Signature Version 4
//!
//! Client and service must compute the same signature from a request, byte for byte. Write both sides of
//! AWS's Signature Version 4. `request.rs` and `key.rs` have the types and the helpers.
//!
//! 1. `encode` keeps ASCII letters, digits and `-._~`. Every other byte becomes `%XX` in uppercase.
//! 2. `canonical_request` joins six parts with `\n`: method, path, query, headers, `header_names` and the
//!    payload hash.
//! - The path for the service "s3" stays as it is. For other services, drop segments that are empty or `.`,
//!   let `..` remove the segment before it if there is one, and encode each segment once more. The result
//!   begins with `/`. It ends with `/` if the path does.
//! - The query is `name=value`, joined by `&`. Encode both, and then sort by name and by value.
//! - Each header is `name:value\n`, sorted by its lowercase name. Spaces around a value go, and a run of
//!   spaces inside becomes one. Values of the same name are joined by `,` in their original order.
//!   A value has no white space other than spaces.
//! 3. `signature` joins four lines with `\n`: `ALGORITHM`, the stamp, the scope joined by `/`, and the
//!    `sha256_hex` of the canonical request. It returns the `hex` of their HMAC under the signing key.
//! 4. `verify` returns the first of these errors that applies:
//! - `Malformed`: `Claim::read` gives `None`.
//! - `UnknownKey`: the claim's credential is not the signer's for the claim's stamp.
//! - `Unsigned`: `host` is missing or not signed, or a header that begins with `x-amz-` is not signed. The
//!   request's header names can be in any case.
//! - `WrongTime`: `now` is over 300 seconds before the claim's time, or over 300 seconds after it. For a
//!   presigned URL, `expires` replaces the second limit. An `expires` over 604,800 is always refused.
//! - `BadSignature`: a signed header is missing, or the signature is not what `sign` or `presign` gives.
//!   Headers that are not signed are ignored, because proxies add some.
//!
//! An example: `/a//b/../c%20d` becomes `/a/c%2520d`, except for S3. The query b=1, a=x y becomes
//! `a=x%20y&b=1`. The chapter works through a whole request.
//!
//! Before you write: the sender says which headers are signed. What if the service just believed it?
//!
//! How it is judged: each part of the canonical request, three signatures that AWS has published, and signed
//! requests that were changed on the way or come at the wrong time.

mod key;
mod request;

use key::{hex, hmac_sha256, signing_key};
use request::{ALGORITHM, Claim, Request, Signer, UNSIGNED_PAYLOAD, sha256_hex};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denied {
    Malformed,
    UnknownKey,
    Unsigned,
    WrongTime,
    BadSignature,
}

pub fn encode(text: &str) -> String {
    todo!("step 1: percent-encode the bytes")
}

/// Covers all headers and the whole query of `request`.
pub fn canonical_request(request: &Request, service: &str, payload_hash: &str) -> String {
    todo!("step 2: write the six parts in their canonical form")
}

pub fn signature(request: &Request, signer: &Signer, stamp: &str, payload_hash: &str) -> String {
    todo!("step 3: sign the four lines")
}

/// Given: signs a request in its headers.
pub fn sign(mut request: Request, signer: &Signer, stamp: &str) -> Request {
    request.headers.push(("X-Amz-Date".into(), stamp.into()));
    let value = format!(
        "{ALGORITHM} Credential={}, SignedHeaders={}, Signature={}",
        signer.credential(stamp),
        request.header_names(),
        signature(&request, signer, stamp, &sha256_hex(&request.body))
    );
    request.headers.push(("Authorization".into(), value));
    request
}

/// Given: signs a request to S3 in its query, which makes a presigned URL.
pub fn presign(mut request: Request, signer: &Signer, stamp: &str, expires: u64) -> Request {
    let fields = [
        ("X-Amz-Algorithm", ALGORITHM.into()),
        ("X-Amz-Credential", signer.credential(stamp)),
        ("X-Amz-Date", stamp.into()),
        ("X-Amz-Expires", expires.to_string()),
        ("X-Amz-SignedHeaders", request.header_names()),
    ];
    request
        .query
        .extend(fields.map(|(name, value)| (name.into(), value)));
    let value = signature(&request, signer, stamp, UNSIGNED_PAYLOAD);
    request.query.push(("X-Amz-Signature".into(), value));
    request
}

/// The service's side. `now` is in seconds since 1970.
pub fn verify(request: &Request, signer: &Signer, now: u64) -> Result<(), Denied> {
    todo!("step 4: check the claim, rebuild what was signed, and sign it again")
}

#[cfg(test)]
mod tests;
