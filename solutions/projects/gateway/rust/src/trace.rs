//! W3C Trace Context.

use hyper::HeaderMap;

pub struct Trace {
    id: u128,
    flags: u8,
}

impl Trace {
    /// Returns the request's trace, or else a new one.
    pub fn join(headers: &mut HeaderMap) -> Self {
        if let [value] = Vec::from_iter(headers.get_all("traceparent"))[..]
            && let Some(trace) = value.to_str().ok().and_then(Self::parse)
        {
            return trace;
        }
        headers.remove("tracestate");
        Self {
            id: fastrand::u128(1..),
            flags: 1,
        }
    }

    /// Sets `traceparent`, with a new parent ID.
    pub fn start_span(&self, headers: &mut HeaderMap) {
        let value = self.format(fastrand::u64(1..));
        headers.insert("traceparent", value.parse().expect("the value is ASCII"));
    }

    fn parse(value: &str) -> Option<Self> {
        let mut fields = value.split('-').skip(1);
        let id = u128::from_str_radix(fields.next()?, 16).ok()?;
        let parent = u64::from_str_radix(fields.next()?, 16).ok()?;
        let flags = u8::from_str_radix(fields.next()?, 16).ok()?;
        let trace = Self { id, flags };
        // Formatting it again checks the version, the lengths and the case.
        (id != 0 && parent != 0 && trace.format(parent) == value).then_some(trace)
    }

    fn format(&self, parent: u64) -> String {
        format!("00-{:032x}-{parent:016x}-{:02x}", self.id, self.flags)
    }
}
