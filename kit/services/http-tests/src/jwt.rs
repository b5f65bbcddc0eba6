//! Decodes a JSON Web Token (JWT) for a failure's report, without verifying it.

use crate::Value;

const BASE64URL: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Returns the claims and the header of `text`, if it is a JWT.
pub(crate) fn describe(text: &str) -> Option<String> {
    let [header, claims, _signature] = text.split('.').collect::<Vec<_>>()[..] else {
        return None;
    };
    let (header, claims) = (decode(header)?, decode(claims)?);
    Some(format!("{claims} with the header {header}"))
}

fn decode(part: &str) -> Option<Value> {
    let mut bytes = Vec::new();
    let mut buffer = 0_usize;
    let mut bits = 0;
    for character in part.trim_end_matches('=').bytes() {
        buffer = buffer << 6 | BASE64URL.iter().position(|&it| it == character)?;
        bits += 6;
        if bits >= 8 {
            bits -= 8;
            bytes.push((buffer >> bits) as u8);
            buffer &= (1 << bits) - 1;
        }
    }
    serde_json::from_slice(&bytes).ok()
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) const TOKEN: &str = "eyJhbGciOiJIUzI1NiJ9.eyJleHAiOjg2NDAwfQ.c2lnbmF0dXJl";

    #[test]
    fn only_a_jwt_is_decoded() {
        assert_eq!(
            describe(TOKEN).unwrap(),
            r#"{"exp":86400} with the header {"alg":"HS256"}"#
        );
        for text in ["", "..", "ann.example.com", "é.é.é", "c2lnbmF0dXJl"] {
            assert_eq!(describe(text), None, "{text}");
        }
    }
}
