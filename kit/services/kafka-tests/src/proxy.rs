//! A proxy that poses as the broker, so that a test can take the broker away from one program.
//!
//! A Kafka client uses its configured address only to ask where the brokers are. It would bypass a
//! plain TCP proxy after that, so this one puts its own port into the broker's responses.

use std::collections::HashMap;
use std::io::{self, ErrorKind};
use std::mem;
use std::net::SocketAddr;
use std::sync::{Arc, Condvar, Mutex, OnceLock};

use fault_injection::relay::{Link, Relay};
use fault_injection::tcp;
use kafka_protocol::messages::{ApiKey, ResponseHeader};
use kafka_protocol::protocol::{Decodable, decode_request_header_from_buffer};
use subprocess::lock;

use crate::broker::Broker;
use crate::frame::{read_frame, write_frame};
use crate::request::Request;

/// A proxy on a loopback port. Dropping it closes all of its connections.
pub struct Proxy {
    /// Clients connect to this layer, which causes the outages and forwards to the relay.
    network: tcp::Proxy,
    _relay: Relay,
    shared: Arc<Shared>,
}

struct Shared {
    broker: SocketAddr,
    advertised_port: OnceLock<u16>,
    state: Mutex<State>,
    resumed: Condvar,
}

#[derive(Default)]
struct State {
    requests: Vec<Request>,
    holds_writes: bool,
    loses_next_ack: bool,
}

/// The API keys of a connection's requests that have no response yet, by correlation ID.
type InFlight = Mutex<HashMap<i32, ApiKey>>;

impl Proxy {
    /// Starts a proxy for `broker`.
    pub fn start(broker: Broker) -> Self {
        let shared = Arc::new(Shared {
            broker: broker.address,
            advertised_port: OnceLock::new(),
            state: Mutex::default(),
            resumed: Condvar::new(),
        });

        let forwarder = shared.clone();
        let relay = Relay::start(broker.address, move |link| {
            let in_flight = InFlight::default();
            link.run(
                || forwarder.forward_requests(link, &in_flight),
                || forwarder.forward_responses(link, &in_flight),
            );
        });

        let network = tcp::Proxy::start(relay.address());
        shared
            .advertised_port
            .get_or_init(|| network.address().port());
        Self {
            network,
            _relay: relay,
            shared,
        }
    }

    /// Returns the address that clients use as their bootstrap server.
    pub fn address(&self) -> SocketAddr {
        self.network.address()
    }

    /// Returns whether a client has ever connected.
    pub fn has_had_client(&self) -> bool {
        self.network.accepted() > 0
    }

    /// Returns the requests so far, including those that are being held.
    pub fn requests(&self) -> Vec<Request> {
        lock(&self.shared.state).requests.clone()
    }

    /// Returns the number of Produce requests so far.
    pub fn writes(&self) -> usize {
        let requests = self.requests().into_iter();
        requests
            .filter(|it| matches!(it, Request::Produce { .. }))
            .count()
    }

    /// Closes all connections and refuses new ones, like a broker that is down.
    pub fn refuse(&self) {
        self.network.refuse();
    }

    /// Stops forwarding but keeps the connections open, like a network partition.
    pub fn stall(&self) {
        self.network.stall();
    }

    /// Pauses each connection at its next Produce request, before the broker sees it.
    pub fn hold_writes(&self) {
        lock(&self.shared.state).holds_writes = true;
    }

    /// Ends [`Proxy::refuse`], [`Proxy::stall`] and [`Proxy::hold_writes`].
    pub fn resume(&self) {
        self.shared.release_writes();
        self.network.resume();
    }

    /// Lets the broker store the next write, but closes the connection instead of forwarding the
    /// acknowledgment.
    pub fn lose_next_ack(&self) {
        lock(&self.shared.state).loses_next_ack = true;
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.shared.release_writes();
    }
}

impl Shared {
    fn release_writes(&self) {
        lock(&self.state).holds_writes = false;
        self.resumed.notify_all();
    }

    fn forward_requests(&self, link: &Link, in_flight: &InFlight) -> io::Result<()> {
        loop {
            let frame = read_frame(&link.client)?;

            // A type of request that is newer than kafka-protocol is only forwarded.
            let mut rest = frame.as_slice();
            if let Ok(header) = decode_request_header_from_buffer(&mut rest)
                && let Ok(api_key) = ApiKey::try_from(header.request_api_key)
            {
                lock(in_flight).insert(header.correlation_id, api_key);
                lock(&self.state)
                    .requests
                    .extend(Request::decode(&header, rest));
                if api_key == ApiKey::Produce {
                    drop(
                        self.resumed
                            .wait_while(lock(&self.state), |it| it.holds_writes),
                    );
                }
            }

            write_frame(&link.server, &frame)?;
        }
    }

    fn forward_responses(&self, link: &Link, in_flight: &InFlight) -> io::Result<()> {
        loop {
            let mut frame = read_frame(&link.server)?;
            let header =
                ResponseHeader::decode(&mut frame.as_slice(), 0).map_err(io::Error::other)?;
            let api_key = lock(in_flight).remove(&header.correlation_id);

            if api_key == Some(ApiKey::Produce) && mem::take(&mut lock(&self.state).loses_next_ack)
            {
                return Err(ErrorKind::ConnectionAborted.into());
            }
            // Records can contain any bytes, and must arrive unchanged.
            if api_key != Some(ApiKey::Fetch) {
                replace_port(&mut frame, self.broker, *self.advertised_port.wait());
            }

            write_frame(&link.client, &frame)?;
        }
    }
}

/// In every type and version of response, a broker's host is directly followed by its 32-bit port.
/// Searching for that pair therefore also works with versions that are newer than kafka-protocol.
fn replace_port(response: &mut [u8], broker: SocketAddr, port: u16) {
    let host = broker.ip().to_string();
    let endpoint = |port: u16| [host.as_bytes(), &i32::from(port).to_be_bytes()].concat();
    let old = endpoint(broker.port());
    let new = endpoint(port);

    for start in 0..response.len() {
        if response[start..].starts_with(&old) {
            response[start..start + new.len()].copy_from_slice(&new);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, TcpListener, TcpStream};
    use std::time::Duration;

    use kafka_protocol::messages::{
        FetchRequest, FindCoordinatorRequest, FindCoordinatorResponse, ProduceRequest,
    };
    use kafka_protocol::protocol::{self, Encodable};

    use super::*;
    use crate::broker::encode_request;

    /// Returns a proxy, a client's connection to it, and the broker's end of that connection.
    fn connect() -> (Proxy, TcpStream, TcpStream) {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let proxy = Proxy::start(Broker {
            address: listener.local_addr().unwrap(),
        });
        let client = TcpStream::connect(proxy.address()).unwrap();
        let (broker, _) = listener.accept().unwrap();
        for stream in [&client, &broker] {
            stream
                .set_read_timeout(Some(Duration::from_secs(60)))
                .unwrap();
        }
        (proxy, client, broker)
    }

    fn response_with(address: SocketAddr) -> Vec<u8> {
        let response = FindCoordinatorResponse::default()
            .with_host("127.0.0.1".into())
            .with_port(address.port().into());

        let mut frame = Vec::new();
        ResponseHeader::default().encode(&mut frame, 1).unwrap();
        response.encode(&mut frame, 3).unwrap();
        frame
    }

    /// Sends a request, to which the broker responds with its own address.
    fn exchange<R: protocol::Request>(
        client: &TcpStream,
        broker: &TcpStream,
        request: &R,
    ) -> io::Result<Vec<u8>> {
        let request = encode_request(request, R::VERSIONS.max).unwrap();
        write_frame(client, &request).unwrap();
        assert_eq!(read_frame(broker).unwrap(), request);

        write_frame(broker, &response_with(broker.local_addr().unwrap())).unwrap();
        read_frame(client)
    }

    #[test]
    fn the_proxy_advertises_itself_but_leaves_records_alone() {
        let (proxy, client, broker) = connect();

        let coordinator = exchange(&client, &broker, &FindCoordinatorRequest::default()).unwrap();
        let records = exchange(&client, &broker, &FetchRequest::default()).unwrap();

        assert_eq!(coordinator, response_with(proxy.address()));
        assert_eq!(records, response_with(broker.local_addr().unwrap()));
    }

    #[test]
    fn only_the_response_to_a_write_is_lost() {
        let (proxy, client, broker) = connect();

        proxy.lose_next_ack();

        assert!(exchange(&client, &broker, &FetchRequest::default()).is_ok());
        assert!(exchange(&client, &broker, &ProduceRequest::default().with_acks(-1)).is_err());
        assert_eq!(proxy.requests(), [Request::Produce { acks: -1 }]);
    }
}
