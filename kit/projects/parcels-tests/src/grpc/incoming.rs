//! A call that the service has made to one of the tests' servers.

use std::fmt::{self, Display, Formatter};
use std::net::SocketAddr;
use std::sync::Mutex;
use std::task::{Context, Waker};
use std::time::Duration;

use bytes::Bytes;
use h2::server::SendResponse;
use http::{HeaderMap, Response};
use subprocess::lock;

use super::runtime::Error;
use super::status::Code;
use super::{Rpc, wire};
use crate::report::note;

/// A unary call that waits for the test's reply. Dropping it resets its stream.
pub struct Incoming<R> {
    /// The decoded request.
    pub request: R,
    /// The caller's address, which identifies its connection.
    pub peer: SocketAddr,
    pub(super) headers: HeaderMap,
    pub(super) responder: Mutex<SendResponse<Bytes>>,
}

impl<R: Rpc> Incoming<R> {
    /// Returns a value from the call's metadata.
    pub fn metadata(&self, key: &str) -> Option<String> {
        wire::header(&self.headers, key)
    }

    /// Returns the time that the call had left when it was sent.
    pub fn timeout(&self) -> Option<Duration> {
        wire::parse_timeout(&self.metadata("grpc-timeout")?)
    }

    /// Returns whether the caller has canceled the call or disconnected.
    pub fn is_canceled(&self) -> bool {
        let mut context = Context::from_waker(Waker::noop());
        lock(&self.responder).poll_reset(&mut context).is_ready()
    }

    /// Ends the call with a response, unless the caller is gone.
    pub fn reply(&self, response: R::Response) {
        note(format!("{} returns {response}", R::method()));
        send_message(&mut lock(&self.responder), wire::frame(&response)).ok();
    }

    /// Ends the call with an error, unless the caller is gone.
    pub fn fail(&self, code: Code) {
        note(format!("{} returns {code}", R::method()));
        send_error(&mut lock(&self.responder), code, "a simulated failure").ok();
    }
}

impl<R: Rpc> Display for Incoming<R> {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", R::method(), self.request)?;
        if let Some(timeout) = self.timeout() {
            write!(formatter, ", timeout: {timeout:.1?}")?;
        }
        for key in ["x-request-id", "traceparent"] {
            if let Some(value) = self.metadata(key) {
                write!(formatter, ", {key}: {value}")?;
            }
        }
        Ok(())
    }
}

fn send_message(responder: &mut SendResponse<Bytes>, frame: Bytes) -> Result<(), Error> {
    let head = Response::builder()
        .header("content-type", wire::CONTENT_TYPE)
        .body(())?;
    let mut trailers = HeaderMap::new();
    trailers.insert("grpc-status", i32::from(Code::Ok).into());

    let mut stream = responder.send_response(head, false)?;
    stream.send_data(frame, false)?;
    stream.send_trailers(trailers)?;
    Ok(())
}

pub(super) fn send_error(
    responder: &mut SendResponse<Bytes>,
    code: Code,
    message: &str,
) -> Result<(), Error> {
    let trailers = Response::builder()
        .header("content-type", wire::CONTENT_TYPE)
        .header("grpc-status", i32::from(code))
        .header("grpc-message", message)
        .body(())?;
    responder.send_response(trailers, true)?;
    Ok(())
}
