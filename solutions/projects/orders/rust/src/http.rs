//! A minimal HTTP/1.1 client for the simulator and the bank. You don't need to edit this file.

use std::cell::RefCell;
use std::collections::HashMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;

use crate::Result;

thread_local! {
    static IDLE: RefCell<HashMap<String, BufReader<TcpStream>>> = RefCell::default();
}

pub struct Response {
    pub status: u16,
    /// The names are lowercase.
    pub headers: HashMap<String, String>,
    pub body: String,
}

/// Sends a request once, without a timeout. Any status is `Ok`.
pub fn send(method: &str, url: &str, headers: &[(&str, &str)], body: &str) -> Result<Response> {
    let rest = url
        .strip_prefix("http://")
        .ok_or("expected an http:// URL")?;
    let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
    let mut request = format!("{method} /{path} HTTP/1.1\r\nHost: {host}\r\n");
    for (name, value) in headers {
        request += &format!("{name}: {value}\r\n");
    }
    request += &format!("Content-Length: {}\r\n\r\n{body}", body.len());

    let mut connection = match IDLE.with_borrow_mut(|idle| idle.remove(host)) {
        Some(connection) => connection,
        None => BufReader::new(TcpStream::connect(host)?),
    };
    connection.get_mut().write_all(request.as_bytes())?;
    let response = read_response(&mut connection)?;
    IDLE.with_borrow_mut(|idle| idle.insert(host.into(), connection));
    Ok(response)
}

fn read_response(connection: &mut BufReader<TcpStream>) -> Result<Response> {
    let mut lines = connection.lines();
    let mut line = || -> Result<String> { Ok(lines.next().ok_or("the connection was closed")??) };
    let status = line()?.split(' ').nth(1).unwrap_or_default().parse()?;
    let mut headers = HashMap::new();
    while let Some((name, value)) = line()?.split_once(':') {
        headers.insert(name.to_lowercase(), value.trim().to_string());
    }
    let length = headers.get("content-length").ok_or("no Content-Length")?;
    let mut body = vec![0; length.parse()?];
    connection.read_exact(&mut body)?;
    Ok(Response {
        status,
        headers,
        body: String::from_utf8(body)?,
    })
}
