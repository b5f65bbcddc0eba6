//! A listener that can be stopped and started again on the same port.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::sync::Arc;

use fault_injection::server::Server;
use subprocess::{PATIENCE, poll};

pub(crate) struct Backend {
    pub(crate) address: SocketAddr,
    handle: Arc<dyn Fn(TcpStream) + Send + Sync>,
    server: Option<Server>,
}

impl Backend {
    pub(crate) fn start(
        port: u16,
        handle: impl Fn(TcpStream) + Send + Sync + 'static,
    ) -> io::Result<Self> {
        let address = (Ipv4Addr::LOCALHOST, port).into();
        let mut backend = Self {
            address,
            handle: Arc::new(handle),
            server: None,
        };
        backend.resume()?;
        Ok(backend)
    }

    pub(crate) fn resume(&mut self) -> io::Result<()> {
        if self.server.is_none() {
            let handle = self.handle.clone();
            self.server = Some(Server::start(self.address.port(), move |stream| {
                handle(stream)
            })?);
        }
        Ok(())
    }

    /// Refuses new connections. The open ones stay open.
    pub(crate) fn stop(&mut self) {
        if self.server.take().is_some() {
            // A process that another test has just forked keeps the listener open until it calls exec.
            poll(PATIENCE, || TcpStream::connect(self.address).err());
        }
    }
}
