//! Serves one unary method on a loopback port.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use h2::RecvStream;
use h2::server::SendResponse;
use http::Request;
use rustls::ServerConfig;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::{AbortHandle, JoinSet};
use tokio_rustls::TlsAcceptor;

use super::incoming::{Incoming, send_error};
use super::runtime::{self, Error, Transport};
use super::status::Code;
use super::{Rpc, wire};

type Handler<R> = Arc<dyn Fn(Incoming<R>) + Send + Sync>;

/// A server, which closes its connections on drop.
pub(crate) struct Server {
    pub(crate) address: SocketAddr,
    task: AbortHandle,
}

impl Server {
    /// Listens on `port`, or on any port if that is 0. The handler must not block.
    pub(crate) fn start<R: Rpc>(
        port: u16,
        tls: Option<ServerConfig>,
        handler: impl Fn(Incoming<R>) + Send + Sync + 'static,
    ) -> Self {
        let listener = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .expect("the tests can't listen on 127.0.0.1");
        let address = listener.local_addr().expect("the listener is bound");

        let acceptor = tls.map(|config| TlsAcceptor::from(Arc::new(config)));
        let task = runtime::spawn(accept(listener, acceptor, Arc::new(handler)));
        Self { address, task }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn accept<R: Rpc>(
    listener: std::net::TcpListener,
    tls: Option<TlsAcceptor>,
    handler: Handler<R>,
) -> Result<(), Error> {
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;

    let mut connections = JoinSet::new();
    loop {
        let (socket, _) = listener.accept().await?;
        connections.spawn(serve_connection(socket, tls.clone(), handler.clone()));
    }
}

async fn serve_connection<R: Rpc>(
    socket: TcpStream,
    tls: Option<TlsAcceptor>,
    handler: Handler<R>,
) -> Result<(), Error> {
    let peer = socket.peer_addr()?;
    socket.set_nodelay(true)?;
    let transport: Box<dyn Transport> = match tls {
        Some(acceptor) => Box::new(acceptor.accept(socket).await?),
        None => Box::new(socket),
    };

    let mut connection = h2::server::handshake(transport).await?;
    while let Some((request, responder)) = connection.accept().await.transpose()? {
        runtime::spawn(serve_call(request, responder, peer, handler.clone()));
    }
    Ok(())
}

async fn serve_call<R: Rpc>(
    request: Request<RecvStream>,
    mut responder: SendResponse<Bytes>,
    peer: SocketAddr,
    handler: Handler<R>,
) -> Result<(), Error> {
    let (head, body) = request.into_parts();
    if head.uri.path() != R::PATH {
        let message = format!("this server only has {}", R::PATH);
        return send_error(&mut responder, Code::Unimplemented, &message);
    }

    let request = match read_request(body).await {
        Ok(request) => request,
        Err(error) => return send_error(&mut responder, Code::Internal, &error.to_string()),
    };
    handler(Incoming {
        request,
        peer,
        headers: head.headers,
        responder: Mutex::new(responder),
    });
    Ok(())
}

async fn read_request<R: Rpc>(body: RecvStream) -> Result<R, Error> {
    let mut reader = wire::Reader::new(body);
    let message = reader.next().await?.ok_or("the call has no message")?;
    if reader.next().await?.is_some() {
        return Err("the call has several messages".into());
    }
    Ok(R::decode(message)?)
}
