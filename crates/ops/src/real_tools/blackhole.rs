//! A loopback endpoint that rejects every request. Tools get it as their proxy and as their cloud
//! endpoint, so a request fails at once instead of leaving the machine.

use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Clients don't retry a 403.
const RESPONSE: &[u8] =
    b"HTTP/1.1 403 Blocked by backlings\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

/// Listens until it is dropped.
pub(super) struct Blackhole {
    pub(super) address: SocketAddr,
    closed: Arc<AtomicBool>,
}

impl Blackhole {
    pub(super) fn start() -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;

        let closed = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&closed);
        backlings_base::sync::spawn("blackhole", move || {
            while let Ok((mut stream, _)) = listener.accept()
                && !stop.load(Ordering::SeqCst)
            {
                // The client's request fails whether or not it receives the response.
                let _ = stream.set_read_timeout(Some(Duration::from_secs(1)));
                let _ = stream.read(&mut [0; 8192]);
                let _ = stream.write_all(RESPONSE);
            }
        })?;

        Ok(Self { address, closed })
    }
}

impl Drop for Blackhole {
    fn drop(&mut self) {
        self.closed.store(true, Ordering::SeqCst);
        // Wakes the thread from `accept`.
        let _ = TcpStream::connect(self.address);
    }
}
