//! Serves a project's web client, and forwards its API calls to the service.

use std::io::{self, BufReader, ErrorKind, Write};
use std::net::{Ipv4Addr, TcpStream};

use backlings_base::logging::LogError;
use backlings_course::File;
use backlings_course::project::serving::WebClient;

use super::http::{self, MAX_HEADERS, PLAIN_TEXT, Request};

/// How far the client's port is above the service's. A stage's own processes use the ports between.
const PORT_OFFSET: u16 = 10;

/// Lets the page load only its own files, and keeps its scripts from turning a string into HTML.
const PAGE_HEADERS: &str = "Content-Security-Policy: default-src 'none'; script-src 'self'; \
    style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; \
    frame-ancestors 'none'; require-trusted-types-for 'script'\r\n\
    X-Content-Type-Options: nosniff\r\nCache-Control: no-store\r\n";

/// Keeps a response from running as a page, whichever content type the service gave it.
const API_HEADERS: &str =
    "Content-Security-Policy: default-src 'none'; sandbox\r\nX-Content-Type-Options: nosniff\r\n";

/// Serves `files` until the process exits, and returns the port.
pub(super) fn start(files: Vec<File>, service_port: u16) -> io::Result<u16> {
    let listener = http::listen(service_port.checked_add(PORT_OFFSET))?;
    http::spawn(listener, move |request, client| {
        let path = request.target.split('?').next().unwrap_or_default();
        if path == "/api" || path.starts_with("/api/") {
            return forward(request, client, service_port);
        }

        let name = match path.trim_start_matches('/') {
            "" => WebClient::INDEX,
            name => name,
        };
        match files.iter().find(|file| file.name == name) {
            Some(file) if request.method == "GET" => {
                let headers = format!("Content-Type: {}\r\n{PAGE_HEADERS}", content_type(name));
                http::respond(client, "200 OK", &headers, &file.bytes)
            }
            _ => {
                let text = format!(
                    "This is the web client, which only forwards /api. Your service is at \
                     http://127.0.0.1:{service_port}.\n"
                );
                http::respond(client, "404 Not Found", PLAIN_TEXT, text.as_bytes())
            }
        }
    })
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        _ => "application/octet-stream",
    }
}

/// Relays a request to the service on `port`, or responds with a 502 if that fails.
fn forward(request: &Request<'_>, mut client: &TcpStream, port: u16) -> io::Result<()> {
    match call_service(request, port) {
        Ok((head, mut body)) => {
            client.write_all(&head)?;
            io::copy(&mut body, &mut client).map(drop)
        }
        Err(error) => {
            // Proxy-Status (RFC 9209) tells the client that this 502 isn't the service's own.
            let (code, problem) = match error.kind() {
                ErrorKind::ConnectionRefused => ("connection_refused", "isn't running"),
                ErrorKind::WouldBlock | ErrorKind::TimedOut => {
                    ("http_response_timeout", "didn't respond in time")
                }
                ErrorKind::InvalidData => ("http_protocol_error", "didn't send valid HTTP"),
                _ => ("connection_terminated", "closed the connection early"),
            };
            let headers = format!("{PLAIN_TEXT}Proxy-Status: backlings; error={code}\r\n");
            let text = format!("Your service {problem}.\n");
            http::respond(client, "502 Bad Gateway", &headers, text.as_bytes())
        }
    }
}

/// Returns the head of the response for the client, and the connection that has its body.
fn call_service(request: &Request<'_>, port: u16) -> io::Result<(Vec<u8>, BufReader<TcpStream>)> {
    let address = (Ipv4Addr::LOCALHOST, port).into();
    let mut service = TcpStream::connect_timeout(&address, http::TIMEOUT)?;
    http::set_timeouts(&service)?;

    let request_line = format!("{} {} HTTP/1.1\r\n", request.method, request.target);
    let request_head = forwarded_head(request_line, request.headers);
    // A service may reject a large body without reading it, and that response is still wanted.
    service
        .write_all(&[&request_head[..], &request.body].concat())
        .log_error("forwarding a request");

    let mut reader = BufReader::new(service);
    let response_head = http::read_head(&mut reader)?;
    let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
    let mut response = httparse::Response::new(&mut headers);
    if response.parse(&response_head).is_err() {
        return Err(ErrorKind::InvalidData.into());
    }
    let code = response.code.ok_or(ErrorKind::InvalidData)?;

    let reason = response.reason.unwrap_or_default();
    let first_lines = format!("HTTP/1.1 {code} {reason}\r\n{API_HEADERS}");
    Ok((forwarded_head(first_lines, response.headers), reader))
}

/// Appends `headers` to `start`, except for those that only apply to the connection they came from.
fn forwarded_head(start: String, headers: &[httparse::Header<'_>]) -> Vec<u8> {
    let mut head = start.into_bytes();
    for header in headers {
        let name = header.name.to_ascii_lowercase();
        if !["connection", "keep-alive", "expect"].contains(&name.as_str()) {
            head.extend([header.name.as_bytes(), b": ", header.value, b"\r\n"].concat());
        }
    }
    head.extend(b"Connection: close\r\n\r\n");
    head
}
