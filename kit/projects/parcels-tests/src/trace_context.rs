//! The `traceparent` header of W3C Trace Context.

use std::fmt::{self, Display, Formatter};
use std::hash::{BuildHasher, RandomState};

use crate::grpc::Client;

/// What a caller says about its trace. It displays as a `traceparent`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceContext {
    /// 32 hexadecimal digits.
    pub trace_id: String,
    /// The caller's span, as 16 hexadecimal digits.
    pub span_id: String,
    /// Whether the trace is being recorded.
    pub is_sampled: bool,
}

impl TraceContext {
    /// Returns the context of a new, sampled trace.
    pub fn random() -> Self {
        Self {
            trace_id: random_id() + &random_id(),
            span_id: random_id(),
            is_sampled: true,
        }
    }

    /// Parses a `traceparent`.
    pub fn parse(header: &str) -> Option<Self> {
        let fields: Vec<&str> = header.split('-').collect();
        let ["00", trace_id, span_id, flags] = fields[..] else {
            return None;
        };
        if trace_id.len() != 32 || span_id.len() != 16 {
            return None;
        }

        let flags = u8::from_str_radix(flags, 16).ok()?;
        Some(Self {
            trace_id: trace_id.into(),
            span_id: span_id.into(),
            is_sampled: flags & 1 == 1,
        })
    }
}

impl Display for TraceContext {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        let flags = u8::from(self.is_sampled);
        write!(
            formatter,
            "00-{}-{}-{flags:02x}",
            self.trace_id, self.span_id
        )
    }
}

impl Client {
    /// Returns a client whose calls belong to a trace.
    pub fn with_trace(&self, context: &TraceContext) -> Self {
        self.with_metadata("traceparent", &context.to_string())
    }
}

pub(crate) fn random_id() -> String {
    format!("{:016x}", RandomState::new().hash_one(0))
}
