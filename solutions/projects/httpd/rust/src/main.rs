//! An HTTP/1.1 server.

mod body;
mod config;
mod connection;
mod error;
mod files;
mod headers;
mod percent;
mod request;
mod response;
mod routes;

use std::io;
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use config::Config;
use connection::Connection;
use error::Error;
use request::Request;
use response::Response;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let config = Arc::new(Config::from_env()?);
    let listener = TcpListener::bind((config.host.as_str(), config.port))?;
    println!("Listening on {}", listener.local_addr()?);
    loop {
        match listener.accept() {
            Ok((stream, _)) => {
                // An error means that the client has left, stayed idle or stopped reading.
                let config = Arc::clone(&config);
                thread::spawn(move || serve(stream, &config).ok());
            }
            Err(error) => {
                // If the process is out of file descriptors, retrying at once won't help.
                eprintln!("accept failed: {error}");
                thread::sleep(Duration::from_millis(100));
            }
        }
    }
}

fn serve(stream: TcpStream, config: &Config) -> io::Result<()> {
    // Otherwise, a small write waits until the one before it is acknowledged.
    stream.set_nodelay(true)?;
    stream.set_write_timeout(Some(config.idle_timeout))?;
    let mut connection = Connection::new(stream);
    while serve_request(&mut connection, config)? {}
    connection.linger()
}

/// Responds to one request, and returns whether the connection stays open.
fn serve_request(connection: &mut Connection, config: &Config) -> io::Result<bool> {
    let (response, keep_alive) = match Request::read(connection, config) {
        Ok(request) => {
            let mut response = routes::route(&request, config.document_root.as_deref());
            response.head_only = request.method == "HEAD";
            let keep_alive = request.keep_alive() && response.status != 400;
            (response, keep_alive)
        }
        // After a malformed request, there is no telling where the next one starts.
        Err(Error::Status(status)) => (Response::new(status), false),
        Err(Error::Io(error)) => return Err(error),
    };
    response.write(connection, keep_alive)?;
    Ok(keep_alive)
}
