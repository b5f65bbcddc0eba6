//! The listener behind every proxy and fake.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};

/// Handles each connection on a thread of its own, and stops listening on drop.
pub struct Server {
    /// Where it listens.
    pub address: SocketAddr,
    is_stopped: Arc<AtomicBool>,
    acceptor: Option<JoinHandle<()>>,
}

impl Server {
    /// Listens on the loopback `port`, or on a free one if that is 0.
    pub fn start(
        port: u16,
        handle: impl Fn(TcpStream) + Send + Sync + 'static,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
        let address = listener.local_addr()?;
        let is_stopped = Arc::new(AtomicBool::new(false));
        let (handle, stop) = (Arc::new(handle), is_stopped.clone());
        let acceptor = thread::spawn(move || {
            let connections = listener.incoming();
            let connections = connections.take_while(|_| !stop.load(Ordering::SeqCst));
            for stream in connections.flatten() {
                stream.set_nodelay(true).ok();
                let handle = handle.clone();
                thread::spawn(move || handle(stream));
            }
        });
        Ok(Self {
            address,
            is_stopped,
            acceptor: Some(acceptor),
        })
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.is_stopped.store(true, Ordering::SeqCst);
        // Only a connection wakes a thread that is blocked in `accept`.
        if let (Ok(_), Some(acceptor)) = (TcpStream::connect(self.address), self.acceptor.take()) {
            acceptor.join().ok();
        }
    }
}
