//! Prepares a broker for a test run.
//!
//! Kafka's own tools would start a JVM on every save, so this module sends the few requests that it
//! needs itself. Their formats are described at <https://kafka.apache.org/protocol>.

use std::io::{self, Cursor, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

use backlings_base::supervise::Cancel;

use crate::{EnvironmentError, JudgeError};

/// A broker that takes longer than this is replaced.
const TIMEOUT_MS: u32 = 30_000;
const TIMEOUT: Duration = Duration::from_millis(TIMEOUT_MS as u64);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

const NO_ERROR: i16 = 0;

struct Api {
    key: i16,
    version: i16,
}

const METADATA: Api = Api { key: 3, version: 1 };
const FIND_COORDINATOR: Api = Api {
    key: 10,
    version: 0,
};
const DESCRIBE_GROUPS: Api = Api {
    key: 15,
    version: 0,
};
const DELETE_TOPICS: Api = Api {
    key: 20,
    version: 1,
};
const SASL_HANDSHAKE: Api = Api {
    key: 17,
    version: 1,
};
const SASL_AUTHENTICATE: Api = Api {
    key: 36,
    version: 0,
};
const CREATE_ACLS: Api = Api {
    key: 30,
    version: 1,
};

/// The user that the node and backlings log in to the controller as.
pub(super) const SUPERUSER: &str = "backlings";

#[derive(Clone, Copy)]
enum Resource {
    Topic = 2,
    Group = 3,
    Cluster = 4,
    TransactionalId = 5,
}

#[derive(Clone, Copy)]
enum Operation {
    All = 2,
    Create = 5,
    Describe = 8,
    ClusterAction = 9,
    DescribeConfigs = 10,
    IdempotentWrite = 12,
}

/// What anyone may do. That excludes changing the ACLs or the broker's settings, which can open
/// ports and name files to read and programs to run.
const PERMISSIONS: [(Resource, Operation); 8] = [
    (Resource::Cluster, Operation::Create),
    (Resource::Cluster, Operation::Describe),
    (Resource::Cluster, Operation::DescribeConfigs),
    (Resource::Cluster, Operation::IdempotentWrite),
    // The broker sends a transaction's markers to itself, through the clients' port.
    (Resource::Cluster, Operation::ClusterAction),
    (Resource::Topic, Operation::All),
    (Resource::TransactionalId, Operation::All),
    // This comes last, so that a broker whose groups work has applied the others too.
    (Resource::Group, Operation::All),
];

/// Grants the [`PERMISSIONS`]. Until then, the broker rejects every client's requests.
pub(super) fn authorize_clients(
    controller_port: u16,
    password: &str,
    cancel: &Cancel,
) -> Result<(), JudgeError> {
    repeat_until_done("create Kafka's ACLs", cancel, || {
        let controller = log_in(controller_port, password)?;
        let mut response = send(&controller, &CREATE_ACLS, &acls()?)?;

        let _throttle_time = response.int32()?;
        let errors = response.array(|result| {
            let error = result.int16()?;
            let _message = result.string()?;
            Ok(error)
        })?;
        Ok(errors.iter().all(|error| *error == NO_ERROR))
    })
}

fn log_in(port: u16, password: &str) -> io::Result<TcpStream> {
    let stream = connect(port)?;
    send(&stream, &SASL_HANDSHAKE, &string("PLAIN")?)?;

    let login = format!("\0{SUPERUSER}\0{password}");
    let request = [&length(login.len())?, login.as_bytes()].concat();
    if send(&stream, &SASL_AUTHENTICATE, &request)?.int16()? != NO_ERROR {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    Ok(stream)
}

fn acls() -> io::Result<Vec<u8>> {
    const LITERAL_PATTERN: u8 = 3;
    const ALLOW: u8 = 3;

    let mut bytes = length(PERMISSIONS.len())?.to_vec();
    for (resource, operation) in PERMISSIONS {
        let name = match resource {
            Resource::Cluster => "kafka-cluster",
            Resource::Topic | Resource::Group | Resource::TransactionalId => "*",
        };
        let any_host = "*";

        bytes.push(resource as u8);
        bytes.extend(string(name)?);
        bytes.push(LITERAL_PATTERN);
        bytes.extend(string("User:ANONYMOUS")?);
        bytes.extend(string(any_host)?);
        bytes.extend([operation as u8, ALLOW]);
    }
    Ok(bytes)
}

/// Waits until consumers can join groups. A broker only sets up its group coordinator when the
/// first client asks for it, and that client would have to back off and retry.
pub(super) fn wait_for_coordinator(port: u16, cancel: &Cancel) -> Result<(), JudgeError> {
    // The offsets topic has a single partition, so any group stands for all of them.
    const GROUP: &str = "backlings";

    repeat_until_done("start Kafka's group coordinator", cancel, || {
        let mut coordinator = call(port, &FIND_COORDINATOR, &string(GROUP)?)?;
        if coordinator.int16()? != NO_ERROR {
            return Ok(false);
        }

        let mut groups = call(port, &DESCRIBE_GROUPS, &strings(&[GROUP.into()])?)?;
        let _count = groups.int32()?;
        Ok(groups.int16()? == NO_ERROR)
    })
}

/// Deletes every topic except Kafka's own. The broker then deletes their committed offsets.
pub(super) fn delete_all_topics(port: u16, cancel: &Cancel) -> Result<(), JudgeError> {
    repeat_until_done("delete Kafka's topics", cancel, || {
        let topics = list_topics(port)?;
        if topics.is_empty() {
            return Ok(true);
        }

        let mut request = strings(&topics)?;
        request.extend(TIMEOUT_MS.to_be_bytes());
        call(port, &DELETE_TOPICS, &request)?;
        Ok(false)
    })
}

fn repeat_until_done(
    action: &str,
    cancel: &Cancel,
    attempt: impl Fn() -> io::Result<bool>,
) -> Result<(), JudgeError> {
    let failure =
        |error: io::Error| EnvironmentError::new(format!("cannot {action}: {error}"), "try again");

    let deadline = Instant::now() + TIMEOUT;
    while !attempt().map_err(failure)? {
        if cancel.is_cancelled() {
            return Err(JudgeError::Cancelled);
        }
        if Instant::now() > deadline {
            return Err(failure(io::ErrorKind::TimedOut.into()).into());
        }
        thread::sleep(POLL_INTERVAL);
    }
    Ok(())
}

/// Returns the names of the topics that aren't internal.
fn list_topics(port: u16) -> io::Result<Vec<String>> {
    const ALL_TOPICS: i32 = -1;
    let mut response = call(port, &METADATA, &ALL_TOPICS.to_be_bytes())?;

    let _brokers = response.array(skip_broker)?;
    let _controller = response.int32()?;
    let topics = response.array(|topic| {
        let _error = topic.int16()?;
        let name = topic.string()?;
        let is_internal = topic.boolean()?;
        let _partitions = topic.array(skip_partition)?;
        Ok(if is_internal { None } else { Some(name) })
    })?;
    Ok(topics.into_iter().flatten().collect())
}

fn skip_broker(broker: &mut Response) -> io::Result<()> {
    let _id = broker.int32()?;
    let _host = broker.string()?;
    let _port = broker.int32()?;
    let _rack = broker.string()?;
    Ok(())
}

fn skip_partition(partition: &mut Response) -> io::Result<()> {
    let _error = partition.int16()?;
    let _index = partition.int32()?;
    let _leader = partition.int32()?;
    let _replicas = partition.array(Response::int32)?;
    let _in_sync_replicas = partition.array(Response::int32)?;
    Ok(())
}

/// Sends one request on a new connection, and returns the body of the response.
fn call(port: u16, api: &Api, body: &[u8]) -> io::Result<Response> {
    send(&connect(port)?, api, body)
}

fn connect(port: u16) -> io::Result<TcpStream> {
    let stream = TcpStream::connect_timeout(&(Ipv4Addr::LOCALHOST, port).into(), TIMEOUT)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    Ok(stream)
}

fn send(mut stream: &TcpStream, api: &Api, body: &[u8]) -> io::Result<Response> {
    const CORRELATION_ID: i32 = 0;
    const CLIENT_ID: &str = "backlings";

    let mut request = Vec::new();
    request.extend(api.key.to_be_bytes());
    request.extend(api.version.to_be_bytes());
    request.extend(CORRELATION_ID.to_be_bytes());
    request.extend(string(CLIENT_ID)?);
    request.extend(body);
    stream.write_all(&[&length(request.len())?, request.as_slice()].concat())?;

    let mut response_size = [0; 4];
    stream.read_exact(&mut response_size)?;
    let mut frame = stream.take(u32::from_be_bytes(response_size).into());
    let mut bytes = Vec::new();
    frame.read_to_end(&mut bytes)?;

    let mut response = Response(Cursor::new(bytes));
    let _correlation_id = response.int32()?;
    Ok(response)
}

/// Encodes the length of a request, an array or a byte sequence.
fn length(length: usize) -> io::Result<[u8; 4]> {
    let length = i32::try_from(length).map_err(io::Error::other)?;
    Ok(length.to_be_bytes())
}

fn string(text: &str) -> io::Result<Vec<u8>> {
    let length = i16::try_from(text.len()).map_err(io::Error::other)?;
    Ok([&length.to_be_bytes(), text.as_bytes()].concat())
}

fn strings(items: &[String]) -> io::Result<Vec<u8>> {
    let mut bytes = length(items.len())?.to_vec();
    for item in items {
        bytes.extend(string(item)?);
    }
    Ok(bytes)
}

/// Reads the fields of a response in order.
struct Response(Cursor<Vec<u8>>);

impl Response {
    fn bytes<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.0.read_exact(&mut bytes)?;
        Ok(bytes)
    }

    fn boolean(&mut self) -> io::Result<bool> {
        self.bytes().map(|[byte]| byte != 0)
    }

    fn int16(&mut self) -> io::Result<i16> {
        self.bytes().map(i16::from_be_bytes)
    }

    fn int32(&mut self) -> io::Result<i32> {
        self.bytes().map(i32::from_be_bytes)
    }

    /// Returns an empty string for null, whose length is -1.
    fn string(&mut self) -> io::Result<String> {
        let length = usize::try_from(self.int16()?).unwrap_or(0);
        let mut bytes = vec![0; length];
        self.0.read_exact(&mut bytes)?;
        String::from_utf8(bytes).map_err(io::Error::other)
    }

    fn array<T>(&mut self, item: fn(&mut Self) -> io::Result<T>) -> io::Result<Vec<T>> {
        let count = self.int32()?;
        (0..count).map(|_| item(self)).collect()
    }
}
