//! Writes a response to a connection.

use std::fs::File;
use std::io::{self, Read, Write};

use crate::connection::Connection;

const BLOCK_SIZE: u64 = 64 * 1024;

enum Body {
    Bytes(Vec<u8>),
    File { file: File, size: u64 },
}

pub struct Response {
    pub status: u16,
    headers: Vec<(&'static str, Vec<u8>)>,
    body: Body,
    pub head_only: bool,
}

impl Response {
    pub fn new(status: u16) -> Self {
        Self {
            status,
            headers: Vec::new(),
            body: Body::Bytes(Vec::new()),
            head_only: false,
        }
    }

    pub fn header(mut self, name: &'static str, value: impl Into<Vec<u8>>) -> Self {
        self.headers.push((name, value.into()));
        self
    }

    pub fn body(mut self, body: impl Into<Vec<u8>>) -> Self {
        self.body = Body::Bytes(body.into());
        self
    }

    pub fn file(mut self, file: File, size: u64) -> Self {
        self.body = Body::File { file, size };
        self
    }

    pub fn write(self, connection: &mut Connection, keep_alive: bool) -> io::Result<()> {
        let mut out = Vec::new();
        write!(out, "HTTP/1.1 {} {}\r\n", self.status, reason(self.status))?;
        for (name, value) in &self.headers {
            write!(out, "{name}: ")?;
            out.extend(value);
            out.extend(b"\r\n");
        }
        let length = match &self.body {
            Body::Bytes(bytes) => bytes.len() as u64,
            Body::File { size, .. } => *size,
        };
        if self.status != 304 {
            write!(out, "Content-Length: {length}\r\n")?;
        }
        if !keep_alive {
            out.extend(b"Connection: close\r\n");
        }
        out.extend(b"\r\n");
        match self.body {
            _ if self.head_only => connection.write(&out),
            Body::Bytes(bytes) => {
                out.extend(bytes);
                connection.write(&out)
            }
            Body::File { file, size } => {
                connection.write(&out)?;
                write_file(connection, file, size)
            }
        }
    }
}

/// Sends exactly the declared size, even if the file has grown since. If it has shrunk, the
/// error closes the connection, which tells the client that bytes are missing.
fn write_file(connection: &mut Connection, mut file: File, mut left: u64) -> io::Result<()> {
    let mut block = Vec::new();
    while left > 0 {
        block.resize(left.min(BLOCK_SIZE) as usize, 0);
        file.read_exact(&mut block)?;
        connection.write(&block)?;
        left -= block.len() as u64;
    }
    Ok(())
}

fn reason(status: u16) -> &'static str {
    match status {
        200 => "OK",
        304 => "Not Modified",
        400 => "Bad Request",
        404 => "Not Found",
        405 => "Method Not Allowed",
        408 => "Request Timeout",
        413 => "Content Too Large",
        414 => "URI Too Long",
        431 => "Request Header Fields Too Large",
        505 => "HTTP Version Not Supported",
        _ => "",
    }
}
