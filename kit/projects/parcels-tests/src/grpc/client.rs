//! Sends calls over one connection.

use std::net::SocketAddr;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use bytes::Bytes;
use h2::client::{ResponseFuture, SendRequest};
use http::Request;
use rustls::ClientConfig;
use tokio::net::TcpStream;
use tokio::sync::OnceCell;
use tokio::task::AbortHandle;
use tokio_rustls::TlsConnector;

use super::call::Call;
use super::runtime::{self, Error, Transport};
use super::{Rpc, wire};
use crate::report::note;

/// This is much larger than a stream's window, so that a paused call doesn't hold up the others.
const CONNECTION_WINDOW_BYTES: u32 = 16 << 20;

/// A gRPC client. It connects on its first call and never reconnects. Clones share the connection.
#[derive(Clone)]
pub struct Client {
    address: SocketAddr,
    tls: Option<Arc<ClientConfig>>,
    /// How a report refers to the client's certificate.
    identity: Option<String>,
    metadata: Vec<(String, String)>,
    connection: Arc<OnceCell<Connection>>,
}

struct Connection {
    sender: SendRequest<Bytes>,
    task: AbortHandle,
}

impl Client {
    pub(crate) fn new(address: SocketAddr) -> Self {
        Self {
            address,
            tls: None,
            identity: None,
            metadata: Vec::new(),
            connection: Arc::default(),
        }
    }

    pub(crate) fn secure(address: SocketAddr, tls: ClientConfig, identity: &str) -> Self {
        Self {
            tls: Some(Arc::new(tls)),
            identity: Some(identity.into()),
            ..Self::new(address)
        }
    }

    /// Returns a client with the same settings and a connection of its own.
    pub fn with_new_connection(&self) -> Self {
        Self {
            connection: Arc::default(),
            ..self.clone()
        }
    }

    /// Returns a client that adds this metadata to its calls.
    pub fn with_metadata(&self, key: &str, value: &str) -> Self {
        let mut client = self.clone();
        client.metadata.push((key.into(), value.into()));
        client
    }

    /// Returns a client whose calls have a deadline. Enforcing it is left to the server.
    pub fn with_timeout(&self, timeout: Duration) -> Self {
        self.with_metadata("grpc-timeout", &format!("{}m", timeout.as_millis()))
    }

    /// Starts a call, without waiting for it.
    pub fn send<R: Rpc>(&self, request: R) -> Call<R> {
        let call = self.send_paused(request);
        call.resume();
        call
    }

    /// Starts a call whose response isn't read until [`Call::resume`].
    pub fn send_paused<R: Rpc>(&self, request: R) -> Call<R> {
        self.start(R::PATH, R::method(), request)
    }

    /// Like [`Client::send`], to another method than the request's own, such as `/a.Service/Method`.
    pub fn send_to<R: Rpc>(&self, path: &str, request: R) -> Call<R> {
        let call = self.start(path, path, request);
        call.resume();
        call
    }

    fn start<R: Rpc>(&self, path: &str, name: &str, request: R) -> Call<R> {
        let mut description = format!("{name} {request}");
        for (key, value) in &self.metadata {
            description += &match wire::parse_timeout(value) {
                Some(timeout) if key == "grpc-timeout" => format!(", timeout: {timeout:?}"),
                _ => format!(", {key}: {value}"),
            };
        }
        if let Some(identity) = &self.identity {
            description += &format!(" with {identity}");
        }

        let opening = self.clone().open(path.into(), wire::frame(&request));
        Call::start(&description, opening)
    }

    /// Closes the connection without ending its calls first.
    pub fn disconnect(&self) {
        note("The client disconnects.");
        if let Some(connection) = self.connection.get() {
            connection.task.abort();
        }
    }

    /// Returns whether the server has sent GOAWAY or closed the connection.
    pub(crate) fn is_turned_away(&self) -> bool {
        let Some(connection) = self.connection.get() else {
            return false;
        };

        let mut context = Context::from_waker(Waker::noop());
        matches!(
            connection.sender.clone().poll_ready(&mut context),
            Poll::Ready(Err(_))
        )
    }

    async fn open(self, path: String, body: Bytes) -> Result<ResponseFuture, Error> {
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        let mut request = Request::post(format!("{scheme}://{}{path}", self.address))
            .header("content-type", wire::CONTENT_TYPE)
            .header("te", "trailers");
        for (key, value) in &self.metadata {
            request = request.header(key, value);
        }

        let connection = self.connection.get_or_try_init(|| self.connect()).await?;
        let mut sender = connection.sender.clone().ready().await?;
        let (response, mut stream) = sender.send_request(request.body(())?, false)?;
        stream.send_data(body, true)?;
        Ok(response)
    }

    async fn connect(&self) -> Result<Connection, Error> {
        let socket = TcpStream::connect(self.address).await?;
        socket.set_nodelay(true)?;

        let transport: Box<dyn Transport> = match &self.tls {
            Some(config) => {
                let connector = TlsConnector::from(config.clone());
                let handshake = connector.connect(self.address.ip().into(), socket).await;
                Box::new(handshake.map_err(|error| format!("the TLS handshake failed: {error}"))?)
            }
            None => Box::new(socket),
        };

        let (sender, driver) = h2::client::Builder::new()
            .initial_connection_window_size(CONNECTION_WINDOW_BYTES)
            .handshake(transport)
            .await?;
        Ok(Connection {
            sender,
            task: runtime::spawn(driver),
        })
    }
}
