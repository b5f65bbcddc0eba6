//! The kubelet's HTTPS endpoint, from which the API server gets the output of `kubectl logs`.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;

use rustls::{ServerConfig, ServerConnection, StreamOwned};
use subprocess::lock;

use super::Records;
use super::fate::Fate;
use super::record::Record;
use crate::api::tls;
use crate::objects::name;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Reply {
    Log(String),
    /// The log of a running container, which `--follow` keeps waiting for.
    OpenLog(String),
    Error(String),
}

/// Starts the server on loopback, and returns its port.
pub(super) fn serve(records: Arc<Records>) -> u16 {
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("the tests can listen on loopback");
    let address = listener.local_addr().expect("a listener has an address");
    let config = tls::server();

    thread::spawn(move || {
        for socket in listener.incoming().flatten() {
            let (config, records) = (config.clone(), records.clone());
            thread::spawn(move || respond(socket, config, &records).ok());
        }
    });
    address.port()
}

fn respond(socket: TcpStream, config: Arc<ServerConfig>, records: &Records) -> io::Result<()> {
    let session = ServerConnection::new(config).map_err(io::Error::other)?;
    let mut stream = StreamOwned::new(session, socket);

    let lines = BufReader::new(&mut stream).lines().map_while(Result::ok);
    let head = Vec::from_iter(lines.take_while(|line| !line.is_empty()));
    let target = head.first().and_then(|line| line.split(' ').nth(1));
    let reply = reply(target.unwrap_or_default(), lock(records).values());

    let (status, body) = match &reply {
        Reply::Log(log) | Reply::OpenLog(log) => ("200 OK", log),
        Reply::Error(message) => ("400 Bad Request", message),
    };
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n{body}"
    )?;
    stream.flush()?;

    if matches!(reply, Reply::OpenLog(_)) {
        io::copy(&mut stream, &mut io::sink())?;
    }
    stream.conn.send_close_notify();
    stream.flush()
}

/// Answers a request for `/containerLogs/NAMESPACE/POD/CONTAINER`.
pub(super) fn reply<'r>(target: &str, mut records: impl Iterator<Item = &'r Record>) -> Reply {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let option = |name: &str| {
        let mut options = query.split('&').filter_map(|it| it.split_once('='));
        options
            .find(|(key, _)| *key == name)
            .map(|(_, value)| value)
    };
    let is_set = |name| option(name) == Some("true");

    let ["", "containerLogs", _, pod, container] = Vec::from_iter(path.split('/'))[..] else {
        return Reply::Error("the lab's nodes run no containers".into());
    };
    let subject = format!("container {container:?} in pod {pod:?}");
    let waiting = |why: &str| Reply::Error(format!("{subject} is waiting to start: {why}"));

    let Some(record) = records.find(|record| name(&record.pod) == pod) else {
        return waiting("ContainerCreating");
    };
    let found = record
        .containers()
        .find(|(spec, _)| spec["name"] == container);
    let (log, is_running) = match found.map(|(_, fate)| fate) {
        Some(Fate::Crashing { log, .. }) => (log, false),
        _ if is_set("previous") => {
            return Reply::Error(format!("previous terminated {subject} not found"));
        }
        Some(Fate::Running { log, .. }) => (log, true),
        Some(Fate::ImageNotFound) => return waiting("trying and failing to pull image"),
        Some(Fate::Misconfigured(_)) => return waiting("CreateContainerConfigError"),
        Some(Fate::Unmounted(_)) | None => return waiting("ContainerCreating"),
    };

    let tail = option("tailLines").and_then(|lines| lines.parse().ok());
    let skipped = log.len().saturating_sub(tail.unwrap_or(usize::MAX));
    let mut text = String::new();
    for line in &log[skipped..] {
        if is_set("timestamps") {
            text += &format!("{} ", record.time);
        }
        text += &format!("{line}\n");
    }

    if is_running && is_set("follow") {
        Reply::OpenLog(text)
    } else {
        Reply::Log(text)
    }
}
