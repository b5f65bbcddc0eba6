//! A client's connection: reading commands and writing replies.

use std::io::{self, BufReader, BufWriter, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::time::Duration;

use crate::replication;
use crate::resp::{self, Reply};
use crate::server::Server;

/// Sends the buffered replies whenever it is about to wait for input. A pipeline's replies share a
/// system call, but never wait for an incomplete command.
struct FlushingReader<'a>(BufWriter<&'a TcpStream>);

impl Read for FlushingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.flush()?;
        self.0.get_mut().read(buffer)
    }
}

pub fn serve(server: &Server, stream: &TcpStream) -> io::Result<()> {
    // Replies are already batched, so Nagle's algorithm would only delay them.
    stream.set_nodelay(true)?;
    let mut input = BufReader::new(FlushingReader(BufWriter::new(stream)));
    let mut version = 2;
    loop {
        let request = resp::read_command(&mut input);
        let output = &mut input.get_mut().0;
        match request {
            Ok(request) => {
                let Some((name, args)) = request.split_first() else {
                    continue;
                };
                if name.eq_ignore_ascii_case(b"QUIT") {
                    Reply::Simple("OK").write(output, version)?;
                    output.flush()?;
                    return linger(stream);
                }
                if **name == *b"SYNC" && args.is_empty() && !server.read_only {
                    return replication::serve_replica(server, output);
                }
                let reply = server.execute(&mut version, name, args);
                reply.unwrap_or_else(Reply::Error).write(output, version)?;
            }
            Err(error) if error.kind() == ErrorKind::InvalidData => {
                Reply::Error(format!("ERR Protocol error: {error}")).write(output, version)?;
                output.flush()?;
                return linger(stream);
            }
            Err(error) => return Err(error),
        }
    }
}

/// Lets the client close the connection first. Closing a socket with unread input resets the
/// connection, which can discard the last replies.
fn linger(stream: &TcpStream) -> io::Result<()> {
    stream.shutdown(Shutdown::Write)?;
    stream.set_read_timeout(Some(Duration::from_secs(1)))?;
    io::copy(&mut stream.take(1 << 20), &mut io::sink())?;
    Ok(())
}
