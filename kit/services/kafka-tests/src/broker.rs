//! Sends requests to the lab's broker.

use std::env;
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use anyhow::Result;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request};
use subprocess::poll_for;

use crate::frame::{read_frame, write_frame};

/// A JVM that has just started on a busy machine can take many seconds to respond.
pub(crate) const TIMEOUT_MS: i32 = 30_000;
const TIMEOUT: Duration = Duration::from_millis(TIMEOUT_MS as u64);

/// The only node of a Kafka cluster.
#[derive(Clone, Copy)]
pub struct Broker {
    pub(crate) address: SocketAddr,
}

impl Broker {
    /// Returns the broker in `BACKLINGS_KAFKA_URL`.
    pub fn from_env() -> Self {
        let url = env::var("BACKLINGS_KAFKA_URL")
            .expect("BACKLINGS_KAFKA_URL is not set. Run these tests with `backlings run`.");
        let address = url.strip_prefix("kafka://").and_then(|it| it.parse().ok());
        let address = address.expect("BACKLINGS_KAFKA_URL must look like kafka://127.0.0.1:9092");
        Self { address }
    }

    /// Returns the address that the broker listens on and advertises.
    pub fn address(self) -> SocketAddr {
        self.address
    }

    /// Sends a request, and retries it while a new topic or group isn't ready yet.
    pub(crate) fn call<R: Request>(
        self,
        request: &R,
        version: i16,
        error_code: impl Fn(&R::Response) -> i16,
    ) -> Result<R::Response> {
        let stream = TcpStream::connect(self.address)?;
        stream.set_read_timeout(Some(TIMEOUT))?;

        let attempt = || -> Result<R::Response> {
            let response = exchange(&stream, request, version)?;
            match ResponseError::try_from_code(error_code(&response)) {
                Some(error) => Err(error.into()),
                None => Ok(response),
            }
        };

        let result = poll_for("a response from Kafka", TIMEOUT, || match attempt() {
            Err(error)
                if error
                    .downcast_ref()
                    .is_some_and(ResponseError::is_retriable) =>
            {
                None
            }
            result => Some(result),
        });
        result.unwrap_or_else(attempt)
    }
}

pub(crate) fn encode_request<R: Request>(request: &R, version: i16) -> Result<Vec<u8>> {
    let header = RequestHeader::default()
        .with_request_api_key(R::KEY)
        .with_request_api_version(version);

    let mut frame = Vec::new();
    header.encode(&mut frame, R::header_version(version))?;
    request.encode(&mut frame, version)?;
    Ok(frame)
}

fn exchange<R: Request>(stream: &TcpStream, request: &R, version: i16) -> Result<R::Response> {
    write_frame(stream, &encode_request(request, version)?)?;

    let frame = read_frame(stream)?;
    let mut rest = frame.as_slice();
    ResponseHeader::decode(&mut rest, R::Response::header_version(version))?;
    R::Response::decode(&mut rest, version)
}

pub(crate) fn expect_success<T>(action: &str, result: Result<T>) -> T {
    result.unwrap_or_else(|error| {
        panic!(
            "the tests couldn't {action}: {error}\n\
             This is a problem with the Kafka server, not with your code. Run the tests again."
        )
    })
}
