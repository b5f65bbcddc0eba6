//! An HTTP/1.1 connection to the API server.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpStream};

use rustls::pki_types::ServerName;
use rustls::{ClientConnection, StreamOwned};

use super::tls;

pub(super) struct Connection(BufReader<StreamOwned<ClientConnection, TcpStream>>);

/// The start of a response.
pub(super) struct Head {
    pub status: u16,
    /// The body's length, unless it is chunked.
    length: Option<usize>,
}

impl Connection {
    pub fn open(port: u16) -> io::Result<Self> {
        let socket = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        socket.set_nodelay(true)?;

        let server = ServerName::from(Ipv4Addr::LOCALHOST);
        let session =
            ClientConnection::new(tls::CLIENT.clone(), server).map_err(io::Error::other)?;
        Ok(Self(BufReader::new(StreamOwned::new(session, socket))))
    }

    /// Sends a whole request, and reads the response up to its body.
    pub fn send(&mut self, request: &str) -> io::Result<Head> {
        self.0.get_mut().write_all(request.as_bytes())?;
        self.0.get_mut().flush()?;

        let status_line = self.line()?;
        let status = status_line.split(' ').nth(1).unwrap_or_default();
        let mut head = Head {
            status: status.parse().map_err(io::Error::other)?,
            length: None,
        };

        loop {
            let line = self.line()?;
            match line.split_once(": ") {
                Some(("Content-Length", length)) => head.length = length.parse().ok(),
                Some(_) => {}
                None => return Ok(head),
            }
        }
    }

    pub fn body(&mut self, head: &Head) -> io::Result<Vec<u8>> {
        if let Some(length) = head.length {
            return self.bytes(length);
        }

        let mut body = Vec::new();
        while let Some(chunk) = self.chunk()? {
            body.extend(chunk);
        }
        Ok(body)
    }

    /// Returns the next chunk of a body, or `None` at its end.
    pub fn chunk(&mut self) -> io::Result<Option<Vec<u8>>> {
        let length = usize::from_str_radix(&self.line()?, 16).map_err(io::Error::other)?;
        let chunk = self.bytes(length)?;
        self.line()?;
        Ok((length > 0).then_some(chunk))
    }

    fn bytes(&mut self, length: usize) -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; length];
        self.0.read_exact(&mut bytes)?;
        Ok(bytes)
    }

    fn line(&mut self) -> io::Result<String> {
        let mut line = String::new();
        if self.0.read_line(&mut line)? == 0 {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        Ok(line.trim_end().into())
    }
}
