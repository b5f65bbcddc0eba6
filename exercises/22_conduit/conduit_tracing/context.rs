//! Finds a request's IDs in responses, log lines and outgoing calls.

use fault_injection::fake::{Call, Fake};
use http_tests::{Request, Response, Service, Value};

pub const TRACE_ID: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
pub const PARENT_ID: &str = "00f067aa0ba902b7";

/// The IDs that belong to one request.
pub struct Context {
    pub request_id: String,
    pub trace_id: String,
    /// `None` if the service started the trace.
    pub flags: Option<u8>,
}

impl Context {
    /// Returns IDs that differ for each `number`. The trace ID starts with zeros.
    pub fn numbered(number: usize) -> Self {
        Self {
            request_id: format!(
                "{:X<1$}",
                format!("gw-{number}"),
                if number == 3 { 64 } else { 0 }
            ),
            trace_id: format!("{:04x}{}", number + 1, &TRACE_ID[4..]),
            flags: Some([1, 0, 3, 2, 0x0b][number % 5]),
        }
    }

    /// Returns the IDs that the service generated for a request.
    #[track_caller]
    pub fn generated(service: &Service, response: &Response) -> Self {
        Self {
            request_id: request_id(response).into(),
            trace_id: logged_trace_id(service, response),
            flags: None,
        }
    }

    pub fn add_to<'a>(&self, request: Request<'a>) -> Request<'a> {
        let flags = self.flags.unwrap_or(0);
        // Some OpenTelemetry releases reject these flags in version 00.
        let version = if flags > 2 { "01" } else { "00" };
        let traceparent = format!("{version}-{}-{PARENT_ID}-{flags:02x}", self.trace_id);
        request
            .header("X-Request-Id", &self.request_id)
            .header("traceparent", &traceparent)
    }

    /// Returns what is wrong with the headers of a call that this request caused.
    fn mismatch(&self, call: &Call) -> Option<&'static str> {
        let (request_ids, traceparents) =
            (call.headers("X-Request-Id"), call.headers("traceparent"));
        let ([request_id], [traceparent]) = (&request_ids[..], &traceparents[..]) else {
            return Some("expected one X-Request-Id header and one traceparent header");
        };
        let ["00", trace_id, parent_id, flags] = traceparent.split('-').collect::<Vec<_>>()[..]
        else {
            return Some("expected a traceparent with version 00 and four fields");
        };
        let is_sampled = || u8::from_str_radix(flags, 16).unwrap_or(0) & 1;
        Some(
            if !(is_id(trace_id, 32) && is_id(parent_id, 16) && is_hex(flags, 2)) {
                "the traceparent is not valid"
            } else if *request_id != self.request_id {
                "the X-Request-Id is not that of the request that posted the comment"
            } else if trace_id != self.trace_id {
                "the trace ID is not that of the request that posted the comment"
            } else if parent_id == PARENT_ID {
                "expected a new parent ID, got the one that the client sent"
            } else if self.flags.is_some_and(|flags| flags & 1 != is_sampled()) {
                "the sampled flag is not the one that the client sent"
            } else {
                return None;
            },
        )
    }

    /// Waits for `attempts` calls about `comment`, and checks their headers.
    #[track_caller]
    pub fn expect_calls(
        &self,
        service: &Service,
        (name, fake): (&str, &Fake),
        comment: &str,
        attempts: usize,
    ) {
        let calls = fake.wait_for(|calls| {
            let calls = calls.iter().filter(|call| call.body.contains(comment));
            Some(Vec::from_iter(calls.cloned())).filter(|calls| calls.len() >= attempts)
        });
        let Some(calls) = calls else {
            service.fail(&format!("a call to the {name} service never arrived"));
        };
        for (index, call) in calls.iter().enumerate() {
            let Some(problem) = self.mismatch(call) else {
                continue;
            };
            println!("The request that posted {comment:?} had:");
            println!("  request ID:   {}", self.request_id);
            println!("  trace ID:     {}", self.trace_id);
            if let Some(flags) = self.flags {
                println!("  parent ID:    {PARENT_ID}, flags {flags:02x}");
            }
            println!("Attempt {} at the {name} service had:", index + 1);
            for header in ["X-Request-Id", "traceparent"] {
                let value = call.header(header).unwrap_or("(missing)");
                println!("  {:13} {value}", format!("{header}:"));
            }
            let what = if index == 0 { "call" } else { "retry" };
            service.fail(&format!("a {what} to the {name} service: {problem}"));
        }
    }
}

fn is_hex(text: &str, digits: usize) -> bool {
    text.len() == digits && text.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'))
}

fn is_id(text: &str, digits: usize) -> bool {
    is_hex(text, digits) && text.chars().any(|c| c != '0')
}

/// Returns every value of the field `name`, at the top level or in a nested object.
pub fn values<'a>(json: &'a Value, name: &str) -> Vec<&'a Value> {
    let Some(object) = json.as_object() else {
        return Vec::new();
    };
    let nested = object.values().flat_map(|value| values(value, name));
    object.get(name).into_iter().chain(nested).collect()
}

/// Parses `line` if it's JSON with this `request_id`.
pub fn entry(line: &str, id: &str) -> Option<Value> {
    let json = line
        .contains(id)
        .then(|| serde_json::from_str(line).ok())??;
    let has_id = values(&json, "request_id").iter().any(|value| *value == id);
    has_id.then_some(json)
}

#[track_caller]
pub fn request_id(response: &Response) -> &str {
    let id = response.header("X-Request-Id").unwrap_or_default();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let is_valid = (1..=64).contains(&id.len()) && id.chars().all(is_allowed);
    response.expect(is_valid, "expected a valid X-Request-Id in the response");
    id
}

#[track_caller]
pub fn request_line(service: &Service, response: &Response) -> Value {
    let id = request_id(response);
    let parse = |line: &str| entry(line, id).filter(|json| !values(json, "duration_ms").is_empty());
    let line = service.wait_for_log(|line| parse(line).is_some());
    line.and_then(|line| parse(&line)).unwrap_or_else(|| {
        response.fail("expected a request line with the response's X-Request-Id")
    })
}

#[track_caller]
pub fn logged_trace_id(service: &Service, response: &Response) -> String {
    let line = request_line(service, response);
    match values(&line, "trace_id").first().map(|id| id.as_str()) {
        Some(Some(id)) if is_id(id, 32) => id.into(),
        Some(_) => response
            .fail("expected the logged trace_id to be 32 lowercase hex digits, not all zeros"),
        None => response.fail("expected the request line to have the field trace_id"),
    }
}
