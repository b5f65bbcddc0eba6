//! Chooses the response to a request.

use std::path::Path;

use crate::files::serve_file;
use crate::percent::percent_decode;
use crate::request::Request;
use crate::response::Response;

pub fn route(request: &Request, document_root: Option<&Path>) -> Response {
    let method = request.method.as_str();
    if let Some(rest) = request.path.strip_prefix(b"/echo/") {
        handle(method, &["GET", "HEAD"], || echo_path(rest))
    } else if request.path == b"/echo" {
        handle(method, &["POST"], || echo_body(request))
    } else if let Some(name) = request.path.strip_prefix(b"/headers/") {
        handle(method, &["GET", "HEAD"], || echo_header(request, name))
    } else if let Some(root) = document_root {
        serve_file(request, root)
    } else if request.path == b"/" {
        handle(method, &["GET", "HEAD"], || text("Hello, world!\n"))
    } else {
        Response::new(404)
    }
}

/// Calls the handler if the method is one of the allowed ones.
pub fn handle(method: &str, allowed: &[&str], handler: impl FnOnce() -> Response) -> Response {
    if allowed.contains(&method) {
        handler()
    } else {
        Response::new(405).header("Allow", allowed.join(", "))
    }
}

fn echo_path(encoded: &[u8]) -> Response {
    percent_decode(encoded).map_or(Response::new(400), text)
}

fn echo_body(request: &Request) -> Response {
    let content_type = request.headers.get("Content-Type");
    let content_type = content_type.unwrap_or_else(|| "application/octet-stream".into());
    Response::new(200)
        .header("Content-Type", content_type)
        .body(request.body.clone())
}

fn echo_header(request: &Request, name: &[u8]) -> Response {
    let value = request.headers.get(&String::from_utf8_lossy(name));
    value.map_or(Response::new(404), text)
}

fn text(body: impl Into<Vec<u8>>) -> Response {
    Response::new(200)
        .header("Content-Type", "text/plain; charset=utf-8")
        .body(body)
}
