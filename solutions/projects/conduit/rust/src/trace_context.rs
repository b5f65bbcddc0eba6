//! The IDs that tie together everything that one request causes, in this service and in others.
//!
//! `traceparent` is specified at <https://www.w3.org/TR/trace-context/>.

use axum::http::HeaderMap;
use reqwest::RequestBuilder;
use uuid::Uuid;

/// Functions get this as an argument, so concurrent requests can't mix up their IDs.
#[derive(Clone)]
pub struct TraceContext {
    pub request_id: String,
    pub trace_id: String,
    sampled: bool,
}

impl TraceContext {
    /// Clients choose these values, and they end up in logs and headers. Each one that is missing
    /// or invalid is replaced with a new ID.
    pub fn new(request_id: Option<&str>, traceparent: Option<&str>) -> Self {
        let request_id = match request_id {
            Some(id) if is_request_id(id) => id.to_string(),
            _ => Uuid::new_v4().to_string(),
        };
        let (trace_id, sampled) = traceparent
            .and_then(parse_traceparent)
            .unwrap_or_else(|| (random_hex(), true));
        Self {
            request_id,
            trace_id,
            sampled,
        }
    }

    pub fn from_headers(headers: &HeaderMap) -> Self {
        let get = |name| headers.get(name)?.to_str().ok();
        Self::new(get("x-request-id"), get("traceparent"))
    }

    /// Each call is a span of its own, so it gets a new parent ID.
    pub fn traceparent(&self) -> String {
        let parent_id = &random_hex()[16..];
        format!(
            "00-{}-{parent_id}-{:02x}",
            self.trace_id,
            u8::from(self.sampled)
        )
    }

    /// Adds the headers that pass this context on to another service.
    pub fn propagate(&self, request: RequestBuilder) -> RequestBuilder {
        request
            .header("x-request-id", &self.request_id)
            .header("traceparent", self.traceparent())
    }
}

fn is_request_id(text: &str) -> bool {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
    (1..=64).contains(&text.len()) && text.chars().all(allowed)
}

/// Returns the trace ID and the sampled flag.
fn parse_traceparent(header: &str) -> Option<(String, bool)> {
    let mut parts = header.split('-');
    let mut next_hex = |digits| parts.next().filter(|part| is_hex(part, digits));
    let version = next_hex(2)?;
    let trace_id = next_hex(32)?;
    let parent_id = next_hex(16)?;
    let flags = u8::from_str_radix(next_hex(2)?, 16).ok()?;

    // Later versions may add fields, but version 00 ends here.
    if version == "ff" || (version == "00" && parts.next().is_some()) {
        return None;
    }
    if is_zero(trace_id) || is_zero(parent_id) {
        return None;
    }
    Some((trace_id.to_string(), flags & 1 == 1))
}

fn is_hex(text: &str, digits: usize) -> bool {
    text.len() == digits && text.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'))
}

fn is_zero(id: &str) -> bool {
    id.chars().all(|c| c == '0')
}

/// Returns 32 lowercase hex digits.
fn random_hex() -> String {
    Uuid::new_v4().simple().to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRACE_ID: &str = "4bf92f3577b34da6a3ce929d0e0e4736";

    #[test]
    fn a_call_continues_the_trace_with_a_new_parent_id() {
        let incoming = format!("00-{TRACE_ID}-00f067aa0ba902b7-00");
        let outgoing = TraceContext::new(None, Some(&incoming)).traceparent();
        assert_ne!(outgoing, incoming);
        assert_eq!(
            parse_traceparent(&outgoing),
            Some((TRACE_ID.to_string(), false))
        );
    }

    #[test]
    fn only_later_versions_may_have_more_fields() {
        let header = |version| format!("{version}-{TRACE_ID}-00f067aa0ba902b7-01-more");
        assert!(parse_traceparent(&header("00")).is_none());
        assert!(parse_traceparent(&header("01")).is_some());
        assert!(parse_traceparent(&header("ff")).is_none());
    }
}
