//! A minimal Redis client.

use std::io::{self, BufRead, BufReader, ErrorKind, Write};
use std::net::TcpStream;
use std::time::Duration;

use crate::server_url::ServerUrl;

const TIMEOUT: Duration = Duration::from_secs(30);

/// Encodes a command as an array of bulk strings.
pub fn encode(command: &[impl AsRef<[u8]>]) -> Vec<u8> {
    let mut bytes = format!("*{}\r\n", command.len()).into_bytes();
    for string in command.iter().map(AsRef::as_ref) {
        bytes.extend(format!("${}\r\n", string.len()).bytes());
        bytes.extend(string);
        bytes.extend(b"\r\n");
    }
    bytes
}

/// Connects, authenticates, and selects the database at `url`.
pub fn connect(url: &str) -> io::Result<BufReader<TcpStream>> {
    let url = ServerUrl::parse(url).ok_or(ErrorKind::InvalidInput)?;
    let stream = TcpStream::connect_timeout(&url.address, TIMEOUT)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    let mut server = BufReader::new(stream);
    for (name, argument) in [("AUTH", &url.password), ("SELECT", &url.path)] {
        if !argument.is_empty() {
            execute(&mut server, &[name, argument])?;
        }
    }
    Ok(server)
}

/// Deletes every key in the database at `url`.
pub fn flush(url: &str) -> io::Result<()> {
    execute(&mut connect(url)?, &["FLUSHDB"])
}

fn execute(server: &mut BufReader<TcpStream>, command: &[&str]) -> io::Result<()> {
    server.get_mut().write_all(&encode(command))?;
    let reply = server.lines().next().ok_or(ErrorKind::UnexpectedEof)??;
    if reply == "+OK" {
        Ok(())
    } else {
        Err(io::Error::other(reply))
    }
}
