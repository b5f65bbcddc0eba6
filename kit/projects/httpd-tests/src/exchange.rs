//! Sends requests, and reads and checks their responses.

use std::time::Instant;

use tcp_tests::{Client, Server, show};

use crate::{Expect, Response, get, timing};

/// Adds HTTP to a [`Client`].
pub trait Http {
    /// Reads the next response, and fails the test unless it matches.
    fn expect_response(&mut self, expect: &Expect) -> Response;

    /// Shuts down the sending side. The server must then close the connection without sending more.
    fn finish(&mut self);
}

impl Http for Client {
    #[track_caller]
    fn expect_response(&mut self, expect: &Expect) -> Response {
        let parse = |bytes: &[u8]| Response::parse(bytes, expect.is_for_head);
        let response = self.read_explained(&expect.describe(), parse, Response::faulty_part);
        if let Some(mismatch) = expect.compare(&response) {
            let message = format!("{} expected {}", self.name(), mismatch.expected);
            self.fail_with(&message, &mismatch.details);
        }
        if expect.closes == Some(true) {
            self.expect_end();
        }
        response
    }

    #[track_caller]
    fn finish(&mut self) {
        self.half_close();
        self.expect_end();
    }
}

/// Like [`check_on`], with a server that has no settings.
#[track_caller]
pub fn check(request: impl AsRef<[u8]>, expect: &Expect) -> Response {
    check_on(&Server::shared(), request, expect)
}

/// Sends `request` on a new connection, and checks the response and that nothing follows it. The server
/// may close the connection or wait for the client to, unless the response is [the last](Expect::last).
/// That one also needs a lingering close.
#[track_caller]
pub fn check_on(server: &Server, request: impl AsRef<[u8]>, expect: &Expect) -> Response {
    let start = Instant::now();
    let mut client = server.connect("the client");
    client.send(request);
    let response = client.expect_response(expect);
    if expect.closes == Some(true) {
        timing::expect_no_early_reset(&mut client, start);
    } else {
        client.finish();
    }
    response
}

/// Checks that `request` gets the last response, so that a valid request after it gets none.
#[track_caller]
pub fn check_rejected(request: impl AsRef<[u8]>, expect: Expect) {
    let stream = [request.as_ref(), get("/echo/smuggled").as_bytes()].concat();
    check(stream, &expect.last());
}

/// Sends the beginning of a request, and shuts down the sending side. The server must close the
/// connection, either without a response or after a 400.
#[track_caller]
pub fn check_unfinished(beginning: impl AsRef<[u8]>) {
    let server = Server::shared();
    let mut client = server.connect("the client");
    client.send(beginning);
    client.half_close();
    let received = client.read_to_end();
    if !received.is_empty() && !received.starts_with(b"HTTP/1.1 400 ") {
        client.fail_with(
            "the client expected status 400 or no response, because its request is incomplete",
            &[("Received:", show(received))],
        );
    }
}
