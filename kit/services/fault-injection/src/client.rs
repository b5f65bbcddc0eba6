//! An HTTP client for a server other than the service under test, such as a gateway in front of it.
//! It never fails a test, so the caller decides which program is at fault.

use std::net::SocketAddr;

use http_tests::{PATIENCE, Wait};
use minreq::Method;
use serde_json::Value;

/// A response's status and body, or the reason that there was none.
pub type Outcome = Result<(u16, String), String>;

/// Sends `GET path` on a new connection.
pub fn get(address: SocketAddr, path: &str, headers: &[(&str, &str)]) -> Outcome {
    let _wait = Wait::begin(format_args!("a response to GET {path}"), PATIENCE);
    send(request(Method::Get, address, path, headers))
}

/// Sends `POST path` with a JSON body on a new connection.
pub fn post(address: SocketAddr, path: &str, headers: &[(&str, &str)], body: &Value) -> Outcome {
    let _wait = Wait::begin(format_args!("a response to POST {path}"), PATIENCE);
    let request = request(Method::Post, address, path, headers)
        .with_header("Content-Type", "application/json")
        .with_body(body.to_string());
    send(request)
}

fn request(
    method: Method,
    address: SocketAddr,
    path: &str,
    headers: &[(&str, &str)],
) -> minreq::Request {
    minreq::Request::new(method, format!("http://{address}{path}"))
        .with_headers(headers.iter().copied())
        .with_header("Connection", "close")
        .with_follow_redirects(false)
        .with_timeout(PATIENCE.as_secs())
}

fn send(request: minreq::Request) -> Outcome {
    let response = request.send().map_err(|error| error.to_string())?;
    let body = String::from_utf8_lossy(response.as_bytes());
    Ok((response.status_code, body.into()))
}
