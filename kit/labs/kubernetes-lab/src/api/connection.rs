//! An HTTP/1.1 connection to the API server.

use std::io::{self, BufReader, Write};
use std::net::{Ipv4Addr, TcpStream};

use http_wire::{Headers, read_body, read_chunk, read_response_head};
use rustls::pki_types::ServerName;
use rustls::{ClientConnection, StreamOwned};

use super::tls;

pub(super) struct Connection(BufReader<StreamOwned<ClientConnection, TcpStream>>);

impl Connection {
    pub fn open(port: u16) -> io::Result<Self> {
        let socket = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        socket.set_nodelay(true)?;

        let server = ServerName::from(Ipv4Addr::LOCALHOST);
        let session =
            ClientConnection::new(tls::CLIENT.clone(), server).map_err(io::Error::other)?;
        Ok(Self(BufReader::new(StreamOwned::new(session, socket))))
    }

    /// Sends a whole request, and returns the response's status and headers.
    pub fn send(&mut self, request: &str) -> io::Result<(u16, Headers)> {
        self.0.get_mut().write_all(request.as_bytes())?;
        self.0.get_mut().flush()?;
        read_response_head(&mut self.0)
    }

    pub fn body(&mut self, headers: &Headers) -> io::Result<Vec<u8>> {
        read_body(&mut self.0, headers).map(Option::unwrap_or_default)
    }

    /// Waits for the next chunk of a body, and returns `false` at its end.
    pub fn skip_chunk(&mut self) -> io::Result<bool> {
        read_chunk(&mut self.0, &mut Vec::new())
    }
}
