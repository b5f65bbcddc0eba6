//! Sets up hyper's HTTP server, with one task per connection.

use std::convert::Infallible;
use std::net::IpAddr;
use std::time::Duration;

use http_body_util::combinators::BoxBody;
use http_body_util::{BodyExt, Full};
use hyper::StatusCode;
use hyper::body::{Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use tokio::net::TcpListener;

/// A body that is either streamed or in memory.
pub type Body = BoxBody<Bytes, hyper::Error>;
pub type Request = hyper::Request<Body>;
pub type Response = hyper::Response<Body>;

pub fn full(bytes: impl Into<Bytes>) -> Body {
    Full::new(bytes.into())
        .map_err(|never| match never {})
        .boxed()
}

/// Returns a response without a body.
pub fn empty(status: StatusCode) -> Response {
    let mut response = Response::new(full(""));
    *response.status_mut() = status;
    response
}

/// Keeps `guard` alive until the response's body has been sent or discarded.
pub fn hold(response: Response, guard: impl Send + Sync + 'static) -> Response {
    let owner = move |error| {
        let _captured = &guard;
        error
    };
    response.map(|body| body.map_err(owner).boxed())
}

/// Calls `handle` for each request. If the client disconnects, its future is dropped.
pub async fn serve<H, F>(listener: TcpListener, handle: H)
where
    H: Fn(Request, IpAddr) -> F + Copy + Send + 'static,
    F: Future<Output = Response> + Send + 'static,
{
    loop {
        let (stream, client) = match listener.accept().await {
            Ok(accepted) => accepted,
            Err(error) => {
                eprintln!("can't accept a connection: {error}");
                tokio::time::sleep(Duration::from_millis(100)).await;
                continue;
            }
        };
        stream.set_nodelay(true).ok();
        let service = service_fn(move |request: hyper::Request<Incoming>| {
            let response = handle(request.map(BodyExt::boxed), client.ip());
            async { Ok::<_, Infallible>(response.await) }
        });
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}
