//! The server side of HTTP/1.1, for the fake services and the load balancer.

use std::io::{self, BufRead, Read};

use http_tests::wire::http::{read_body, read_request_head};

const MAX_HEAD_BYTES: u64 = 64 * 1024;
const MAX_BODY_BYTES: u64 = 16 * 1024 * 1024;

/// A request line and its headers.
#[derive(Clone, Debug)]
pub(crate) struct Head {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) headers: Vec<(String, String)>,
}

impl Head {
    pub(crate) fn read(reader: &mut impl BufRead) -> io::Result<Self> {
        let (method, path, headers) = read_request_head(&mut reader.take(MAX_HEAD_BYTES))?;
        Ok(Self {
            method,
            path,
            headers,
        })
    }

    /// Returns the values of the headers called `name`, which is case-insensitive.
    pub(crate) fn values(&self, name: &str) -> Vec<&str> {
        let headers = self.headers.iter();
        let named = headers.filter(|(key, _)| key.eq_ignore_ascii_case(name));
        named.map(|(_, value)| value.as_str()).collect()
    }

    /// Reads the body that follows this head.
    pub(crate) fn read_body(&self, reader: &mut impl BufRead) -> io::Result<Vec<u8>> {
        read_body(&mut reader.take(MAX_BODY_BYTES), &self.headers).map(Option::unwrap_or_default)
    }
}

/// Formats a JSON response after which the connection is closed. A redirect leads to `/moved`.
pub(crate) fn response(status: u16, body: &str) -> String {
    let length = body.len();
    let location = match status {
        301..=303 | 307 | 308 => "Location: /moved\r\n",
        _ => "",
    };
    format!(
        "HTTP/1.1 {status} \r\nContent-Type: application/json\r\nContent-Length: {length}\r\n\
         {location}Connection: close\r\n\r\n{body}"
    )
}

#[cfg(test)]
pub(crate) mod tests {
    use std::io::{self, Write};
    use std::net::{SocketAddr, TcpStream};

    /// Opens a connection and sends a POST request with `body`.
    pub(crate) fn post(address: SocketAddr, body: &str) -> TcpStream {
        let mut stream = TcpStream::connect(address).unwrap();
        let length = body.len();
        let request = format!("POST / HTTP/1.1\r\nContent-Length: {length}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).unwrap();
        stream
    }

    pub(crate) fn receive(stream: TcpStream) -> String {
        io::read_to_string(stream).unwrap()
    }
}
