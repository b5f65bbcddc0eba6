//! A request, and what it should return and change.

use http_tests::{Request, Response, Value};

/// A request, and the status that it gets when nothing goes wrong.
pub struct Case<'a> {
    pub request: Request<'a>,
    pub status: u16,
    /// A part of the response's body.
    pub(super) body: Option<Value>,
    /// A read, and a part of what it returns once the write has been applied.
    pub(super) effect: Option<(Request<'a>, Value)>,
}

impl<'a> Case<'a> {
    pub(super) fn new(request: Request<'a>, status: u16) -> Self {
        Self {
            request,
            status,
            body: None,
            effect: None,
        }
    }

    pub(super) fn returning(mut self, body: Value) -> Self {
        self.body = Some(body);
        self
    }

    pub(super) fn changing(mut self, read: Request<'a>, body: Value) -> Self {
        self.effect = Some((read, body));
        self
    }

    /// Sends the request and checks its status.
    #[track_caller]
    pub fn send(&self, about: &str) -> Response {
        self.request
            .clone()
            .about(about)
            .send()
            .expect_status(self.status)
    }
}
