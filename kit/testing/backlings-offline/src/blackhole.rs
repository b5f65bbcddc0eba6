//! A loopback endpoint that rejects every request. Tools get it as their proxy and as their cloud
//! endpoint, so a request fails at once instead of leaving the machine.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

const READ_TIMEOUT: Duration = Duration::from_secs(1);

/// Listens until it is dropped.
pub struct Blackhole {
    address: SocketAddr,
    closed: Arc<AtomicBool>,
}

impl Blackhole {
    /// Starts to listen. Its responses have `reason` as their status text, which tools quote.
    pub fn start(reason: &'static str) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;

        let closed = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&closed);
        thread::Builder::new().spawn(move || {
            while let Ok((client, _)) = listener.accept()
                && !stop.load(Ordering::SeqCst)
            {
                // The client's request fails whether or not it receives the response.
                let _ = reject(client, reason);
            }
        })?;

        Ok(Self { address, closed })
    }

    /// Returns the address that it listens on.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the environment variables that send a tool's requests here.
    pub fn variables(&self) -> [(&'static str, String); 9] {
        let url = format!("http://{}", self.address);
        [
            ("HTTP_PROXY", url.clone()),
            ("HTTPS_PROXY", url.clone()),
            ("http_proxy", url.clone()),
            ("https_proxy", url.clone()),
            ("AWS_ENDPOINT_URL", url),
            ("AWS_ACCESS_KEY_ID", "test".into()),
            ("AWS_SECRET_ACCESS_KEY", "test".into()),
            ("AWS_EC2_METADATA_DISABLED", "true".into()),
            // Terraform's update check.
            ("CHECKPOINT_DISABLE", "1".into()),
        ]
    }
}

fn reject(mut client: TcpStream, reason: &str) -> io::Result<()> {
    // Closing with an unread request would reset the connection, and the client would retry.
    client.set_read_timeout(Some(READ_TIMEOUT))?;
    let lines = BufReader::new(&client).lines().map_while(Result::ok);
    lines.take_while(|line| !line.is_empty()).for_each(drop);

    // Clients don't retry a 403.
    let response =
        format!("HTTP/1.1 403 {reason}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    client.write_all(response.as_bytes())
}

impl Drop for Blackhole {
    fn drop(&mut self) {
        self.closed.store(true, Ordering::SeqCst);
        // Wakes the thread from `accept`.
        let _ = TcpStream::connect(self.address);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_with_a_long_head_is_rejected_with_the_reason() {
        let blackhole = Blackhole::start("Offline").unwrap();
        let mut client = TcpStream::connect(blackhole.address()).unwrap();

        let request = format!("GET / HTTP/1.1\r\nCookie: {}\r\n\r\n", "a".repeat(20_000));
        client.write_all(request.as_bytes()).unwrap();

        let response = io::read_to_string(client).unwrap();
        assert!(
            response.starts_with("HTTP/1.1 403 Offline\r\n"),
            "{response}"
        );
    }
}
