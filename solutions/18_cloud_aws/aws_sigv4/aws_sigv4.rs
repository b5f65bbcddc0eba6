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
    let encode_byte = |byte: u8| {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) {
            char::from(byte).to_string()
        } else {
            format!("%{byte:02X}")
        }
    };
    text.bytes().map(encode_byte).collect()
}

/// Includes all headers and the entire query of `request`.
pub fn canonical_request(request: &Request, service: &str, payload_hash: &str) -> String {
    // An S3 key may contain `//` or `..`, so normalizing the path would name a different object.
    let path = if service == "s3" {
        request.path.clone()
    } else {
        canonical_path(&request.path)
    };

    // Client and server have to arrive at the same bytes, so order and spacing are normalized.
    // Encoding changes the order, so it comes before sorting.
    let mut query: Vec<_> = request
        .query
        .iter()
        .map(|(name, value)| [encode(name), encode(value)])
        .collect();
    query.sort();
    let query: Vec<_> = query.iter().map(|pair| pair.join("=")).collect();

    let mut headers = BTreeMap::<_, Vec<_>>::new();
    for (name, value) in &request.headers {
        let words: Vec<_> = value.split_ascii_whitespace().collect();
        headers
            .entry(name.to_ascii_lowercase())
            .or_default()
            .push(words.join(" "));
    }
    let lines = headers
        .iter()
        .map(|(name, values)| format!("{name}:{}\n", values.join(",")));

    [
        request.method.clone(),
        path,
        query.join("&"),
        lines.collect(),
        request.header_names(),
        payload_hash.into(),
    ]
    .join("\n")
}

fn canonical_path(path: &str) -> String {
    let mut segments = Vec::new();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => _ = segments.pop(),
            // The path is already percent-encoded, and SigV4 requires encoding it again.
            name => segments.push(encode(name)),
        }
    }
    if path.ends_with('/') {
        segments.push(String::new());
    }
    format!("/{}", segments.join("/"))
}

pub fn signature(request: &Request, signer: &Signer, stamp: &str, payload_hash: &str) -> String {
    let scope = signer.scope(stamp);
    let hash = sha256_hex(canonical_request(request, signer.service, payload_hash).as_bytes());
    let string_to_sign = [ALGORITHM, stamp, &scope.join("/"), &hash].join("\n");

    // The key is derived for one day, region and service, which limits the damage if it leaks.
    let key = signing_key(signer.secret, &scope);
    hex(&hmac_sha256(&key, string_to_sign.as_bytes()))
}

/// Given: signs a request using its headers.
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

/// Given: signs an S3 request using its query string, producing a presigned URL.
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

/// The server side. `now` is a Unix timestamp in seconds.
pub fn verify(request: &Request, signer: &Signer, now: u64) -> Result<(), Denied> {
    const MAX_SKEW: u64 = 300;
    const WEEK: u64 = 604_800;

    let claim = Claim::read(request).ok_or(Denied::Malformed)?;
    if claim.credential != signer.credential(claim.stamp) {
        return Err(Denied::UnknownKey);
    }

    // The sender chooses which headers are signed, so insist on those that affect what a request
    // does. Otherwise, an attacker could add them or change the host.
    let is_signed = |name: &str| {
        claim
            .signed_headers
            .iter()
            .any(|signed| signed.eq_ignore_ascii_case(name))
    };
    let names = request.header_names();
    let has_host = names.split(';').any(|name| name == "host") && is_signed("host");
    let is_unsigned_amz = |name: &str| name.starts_with("x-amz-") && !is_signed(name);
    if !has_host || names.split(';').any(is_unsigned_amz) {
        return Err(Denied::Unsigned);
    }

    // The time limit keeps a captured request from being replayed later.
    let valid_for = claim.expires.unwrap_or(MAX_SKEW);
    if valid_for > WEEK
        || claim.time.saturating_sub(now) > MAX_SKEW
        || now.saturating_sub(claim.time) > valid_for
    {
        return Err(Denied::WrongTime);
    }

    // Rebuild what the client signed, without the headers that proxies have added since.
    let mut signed = request.clone();
    signed.headers.retain(|(name, _)| is_signed(name));
    let payload_hash = if claim.expires.is_some() {
        // A presigned URL's signature can't cover itself, and it doesn't cover the body.
        signed.query.retain(|(name, _)| name != "X-Amz-Signature");
        UNSIGNED_PAYLOAD.into()
    } else {
        sha256_hex(&request.body)
    };
    let has_all = signed.header_names() == claim.signed_headers.join(";");
    if !has_all || !claim.has_signature(&signature(&signed, signer, claim.stamp, &payload_hash)) {
        return Err(Denied::BadSignature);
    }
    Ok(())
}

#[cfg(test)]
mod tests;
