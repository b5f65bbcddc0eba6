//! One call to one backend.

use std::net::SocketAddr;

use http_body_util::BodyExt;
use hyper::StatusCode;
use hyper::body::Body;
use hyper::client::conn::http1;
use hyper::header::{HeaderValue, TRANSFER_ENCODING};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};

use crate::server::{Request, Response, empty};

/// Why an attempt has no response.
pub enum Failure {
    Refused,
    Broken,
    TimedOut,
    /// The client didn't finish its upload.
    Abandoned,
}

impl Failure {
    /// Returns the response that replaces the backend's, or an error if the client is at fault.
    pub fn into_response(self) -> Result<Response, StatusCode> {
        match self {
            Self::Refused | Self::Broken => Ok(empty(StatusCode::BAD_GATEWAY)),
            Self::TimedOut => Ok(empty(StatusCode::GATEWAY_TIMEOUT)),
            Self::Abandoned => Err(StatusCode::BAD_REQUEST),
        }
    }
}

impl From<hyper::Error> for Failure {
    fn from(error: hyper::Error) -> Self {
        // hyper counts an error in the body that it was given as a user error.
        if error.is_user() {
            Self::Abandoned
        } else {
            Self::Broken
        }
    }
}

/// Waits for the head of the response. Dropping the response closes the connection.
pub async fn send(
    request: Request,
    address: SocketAddr,
    deadline: Instant,
) -> Result<Response, Failure> {
    let result = timeout_at(deadline, exchange(request, address)).await;
    result.unwrap_or(Err(Failure::TimedOut))
}

async fn exchange(mut request: Request, address: SocketAddr) -> Result<Response, Failure> {
    if request.body().size_hint().exact().is_none() {
        let chunked = HeaderValue::from_static("chunked");
        request.headers_mut().insert(TRANSFER_ENCODING, chunked);
    }
    let stream = TcpStream::connect(address)
        .await
        .map_err(|_| Failure::Refused)?;
    stream.set_nodelay(true).ok();
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
    // A timeout drops the set, which aborts the task even in the middle of an upload.
    let mut task = JoinSet::new();
    task.spawn(connection);
    let response = sender.send_request(request).await?;
    task.detach_all();
    Ok(response.map(BodyExt::boxed))
}
