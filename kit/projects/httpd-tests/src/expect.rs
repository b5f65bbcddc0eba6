//! Describes the response that a test expects, and compares one with it.

use tcp_tests::show;

use crate::Response;

/// How many matching bytes are shown before the first difference in a long body.
const CONTEXT_BYTES: usize = 16;

/// What a response must look like. Anything that isn't mentioned is up to the server.
#[derive(Clone, Debug, Default)]
pub struct Expect {
    statuses: Vec<u16>,
    body: Option<Vec<u8>>,
    content_type: Option<String>,
    headers: Vec<(String, String)>,
    allowed: Vec<String>,
    pub(crate) closes: Option<bool>,
    pub(crate) is_for_head: bool,
    about: Option<String>,
}

/// How a response differs from the expected one.
pub(crate) struct Mismatch {
    /// The part of the failure message that follows "expected". It doesn't quote the response.
    pub(crate) expected: String,
    pub(crate) details: Vec<(&'static str, String)>,
}

impl Expect {
    /// Expects a status.
    pub fn status(status: u16) -> Self {
        Self::default().or(status)
    }

    /// Expects status 200 with this body.
    pub fn ok(body: impl AsRef<[u8]>) -> Self {
        Self {
            body: Some(body.as_ref().into()),
            ..Self::status(200)
        }
    }

    /// Accepts another status too.
    pub fn or(mut self, status: u16) -> Self {
        self.statuses.push(status);
        self
    }

    /// Expects a header with exactly this value.
    pub fn header(mut self, name: &str, value: impl ToString) -> Self {
        self.headers.push((name.into(), value.to_string()));
        self
    }

    /// Expects a `Content-Type`, in any case and with any further parameters.
    pub fn content_type(mut self, value: &str) -> Self {
        self.content_type = Some(value.into());
        self
    }

    /// Expects an `Allow` header that lists `method`.
    pub fn allows(mut self, method: &str) -> Self {
        self.allowed.push(method.into());
        self
    }

    /// Expects `Connection: close`, and then the end of the stream.
    pub fn last(mut self) -> Self {
        self.closes = Some(true);
        self
    }

    /// Expects the response not to say `Connection: close`.
    pub fn not_last(mut self) -> Self {
        self.closes = Some(false);
        self
    }

    /// Expects the response to a `HEAD` request, which has no body.
    pub fn for_head(mut self) -> Self {
        self.is_for_head = true;
        self
    }

    /// Adds the circumstances to a failure message, as in "expected status 400 `about`".
    pub fn about(mut self, about: &str) -> Self {
        self.about = Some(about.into());
        self
    }

    /// Returns the part of a failure message that follows "expected", if no response arrives.
    pub(crate) fn describe(&self) -> String {
        self.with_about(&format!("a response with {}", self.describe_status()))
    }

    fn describe_status(&self) -> String {
        let statuses: Vec<_> = self.statuses.iter().map(u16::to_string).collect();
        format!("status {}", statuses.join(" or "))
    }

    fn with_about(&self, text: &str) -> String {
        match &self.about {
            Some(about) => format!("{text} {about}"),
            None => text.into(),
        }
    }

    pub(crate) fn compare(&self, response: &Response) -> Option<Mismatch> {
        if let Some(mismatch) = self.compare_head(response) {
            return Some(mismatch);
        }
        let body = self.body.as_ref().filter(|it| **it != response.body)?;
        Some(Mismatch {
            expected: self.with_about("a different body"),
            details: describe_bodies(body, &response.body),
        })
    }

    fn compare_head(&self, response: &Response) -> Option<Mismatch> {
        let mismatch = |summary: &str, expected: String, received: String| {
            let head = String::from_utf8_lossy(&response.head).trim_end().into();
            Some(Mismatch {
                expected: self.with_about(summary),
                details: vec![
                    ("Expected:", expected),
                    ("Received:", received),
                    ("Head:", head),
                ],
            })
        };
        let header = |name: &str, expected| {
            let summary = format!("a correct {name} header");
            mismatch(&summary, expected, response.describe_header(name))
        };

        if !self.statuses.contains(&response.status) {
            let received = format!(
                "status {}, with the body {}",
                response.status,
                show(&response.body)
            );
            return mismatch(&self.describe_status(), self.describe_status(), received);
        }
        for (name, value) in &self.headers {
            if response.header(name).as_ref() != Some(value) {
                return header(name, format!("{name}: {value}"));
            }
        }
        if let Some(value) = &self.content_type {
            let actual = response.header("Content-Type").unwrap_or_default();
            if !parameters(&actual).starts_with(&parameters(value)) {
                return header("Content-Type", format!("Content-Type: {value}"));
            }
        }
        let allowed = response.list("Allow");
        if let Some(method) = self.allowed.iter().find(|it| !allowed.contains(it)) {
            return header("Allow", format!("an Allow header that lists {method}"));
        }
        let options = response.list("Connection");
        let closes = options.iter().any(|it| it.eq_ignore_ascii_case("close"));
        let expected = match self.closes {
            Some(true) if !closes => "a response with Connection: close",
            Some(false) if closes => "a response without Connection: close",
            _ => return None,
        };
        mismatch(
            expected,
            expected.into(),
            response.describe_header("Connection"),
        )
    }
}

/// Splits a `Content-Type` into the media type and its parameters.
fn parameters(value: &str) -> Vec<String> {
    let parts = value.split(';');
    parts.map(|it| it.trim().to_ascii_lowercase()).collect()
}

fn describe_bodies(expected: &[u8], actual: &[u8]) -> Vec<(&'static str, String)> {
    let same = expected.iter().zip(actual).take_while(|(a, b)| a == b);
    let skipped = match same.count() {
        same if same > 2 * CONTEXT_BYTES => same - CONTEXT_BYTES,
        _ => 0,
    };
    // A Content-Length that is too small cuts off a correct body.
    let is_cut_off = expected.starts_with(actual);
    let describe = |body: &[u8]| {
        let text = show(&body[skipped..]);
        if is_cut_off {
            format!("Content-Length: {}, and the body {text}", body.len())
        } else {
            text
        }
    };

    let mut details = vec![
        ("Expected:", describe(expected)),
        ("Received:", describe(actual)),
    ];
    if skipped > 0 {
        let note = format!("(both without the first {skipped} bytes, which match)");
        details.push(("", note));
    }
    details
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compare(expect: Expect) -> Option<Mismatch> {
        let bytes = b"HTTP/1.1 200 OK\r\nContent-Type: Text/Plain;charset=UTF-8\r\n\
            Allow: GET,HEAD\r\nConnection: Close\r\nContent-Length: 2\r\n\r\nhi";
        let (response, _) = Response::parse(bytes, false).unwrap().unwrap();
        expect.compare(&response)
    }

    fn accepts(expect: Expect) -> bool {
        compare(expect).is_none()
    }

    #[test]
    fn a_mismatch_shows_the_header_that_is_wrong() {
        for (expect, received) in [
            (Expect::ok("hi").allows("POST"), "Allow: GET,HEAD"),
            (Expect::ok("hi").header("ETag", 1), "no ETag header"),
            (Expect::ok("hi!"), r#"Content-Length: 2, and the body "hi""#),
        ] {
            assert_eq!(compare(expect).unwrap().details[1].1, received);
        }
    }

    #[test]
    fn equivalent_spellings_are_accepted() {
        assert!(accepts(Expect::ok("hi").allows("HEAD").last()));
        assert!(accepts(Expect::status(404).or(200)));
        for value in ["text/plain", "text/plain; charset=utf-8"] {
            assert!(accepts(Expect::ok("hi").content_type(value)));
        }
    }

    #[test]
    fn each_difference_is_found() {
        assert!(!accepts(Expect::status(404)));
        assert!(!accepts(Expect::ok("h")));
        assert!(!accepts(Expect::ok("hi").header("Content-Length", 3)));
        assert!(!accepts(Expect::ok("hi").content_type("text/pl")));
        assert!(!accepts(Expect::ok("hi").allows("POST")));
        assert!(!accepts(Expect::ok("hi").not_last()));
    }
}
