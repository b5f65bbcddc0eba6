//! A reverse proxy on loopback that lets a function answer each request.

use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{io, thread};

use crate::{Request, Response};

pub(crate) struct Proxy {
    pub(crate) address: SocketAddr,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    was_used: AtomicBool,
    is_stopped: AtomicBool,
}

impl Proxy {
    pub(crate) fn start(
        service: SocketAddr,
        handler: impl Fn(&Request) -> io::Result<Response> + Send + Sync + 'static,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let proxy = Self {
            address: listener.local_addr()?,
            state: Arc::default(),
        };
        let (state, handler) = (proxy.state.clone(), Arc::new(handler));
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                if state.is_stopped.load(Ordering::SeqCst) {
                    break;
                }
                let (state, handler) = (state.clone(), handler.clone());
                // After an error, the client sees a closed connection, as it would without a proxy.
                thread::spawn(move || {
                    let request = Request::read(&client, service)?;
                    state.was_used.store(true, Ordering::SeqCst);
                    handler(&request)?.write(&client)
                });
            }
        });
        Ok(proxy)
    }

    pub(crate) fn was_used(&self) -> bool {
        self.state.was_used.load(Ordering::SeqCst)
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.state.is_stopped.store(true, Ordering::SeqCst);
        // This wakes the thread that accepts connections.
        TcpStream::connect(self.address).ok();
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};

    use super::*;

    /// Sends `request` to a service that replies with `reply`. Returns what each side received.
    fn exchange(request: &str, reply: &str) -> (Request, String) {
        let service = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = service.local_addr().unwrap();
        let proxy = Proxy::start(address, Request::send).unwrap();
        let mut client = TcpStream::connect(proxy.address).unwrap();
        client.write_all(request.as_bytes()).unwrap();
        // The service keeps this connection alive until the client has its response.
        let (mut connection, _) = service.accept().unwrap();
        let received = Request::read(&connection, address).unwrap();
        connection.write_all(reply.as_bytes()).unwrap();
        let mut response = String::new();
        client.read_to_string(&mut response).unwrap();
        (received, response)
    }

    #[test]
    fn chunked_bodies_pass_in_both_directions() {
        let chunks = "Transfer-Encoding: chunked\r\n\r\n1\r\n4\r\n1\r\n2\r\n0\r\n\r\n";
        let (request, response) = exchange(
            &format!("POST / HTTP/1.1\r\n{chunks}"),
            &format!("HTTP/1.1 201 Created\r\n{chunks}"),
        );
        assert_eq!(request.json(), 42);
        assert_eq!(
            response,
            "HTTP/1.1 201 \r\nConnection: close\r\nContent-Length: 2\r\n\r\n42"
        );
    }

    #[test]
    fn the_proxy_does_not_wait_for_the_body_of_a_response_that_has_none() {
        for (method, head) in [("HEAD", "200 \r\nContent-Length: 9"), ("DELETE", "204 ")] {
            let (_, response) = exchange(
                &format!("{method} / HTTP/1.1\r\n\r\n"),
                &format!("HTTP/1.1 {head}\r\n\r\n"),
            );
            assert_eq!(
                response,
                format!("HTTP/1.1 {head}\r\nConnection: close\r\n\r\n")
            );
        }
    }
}
