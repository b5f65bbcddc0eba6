//! Runs the gateway for `backlings serve`, with backends that the learner can break.

use std::collections::BTreeMap;
use std::env;
use std::io::{self, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use fault_injection::server::Server;
use http_tests::wire::http::{read_any_request_head, read_body};
use serde_json::Value;
use subprocess::{Listener, Log, Port, Process, TempDir, describe_exit, lock};

use crate::backend::Backend;
use crate::config;
use crate::message::encode;

const BACKENDS: [&str; 3] = ["a", "b", "c"];
const OK: &str = "200 OK";
const UNAVAILABLE: &str = "503 Service Unavailable";

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Ok,
    Error,
    Slow,
    Hang,
    Unhealthy,
    Down,
}

const MODES: [(&str, Mode, &str); 6] = [
    ("ok", Mode::Ok, "responds with the request that it got"),
    (
        "error",
        Mode::Error,
        "responds with 503, but passes health checks",
    ),
    ("slow", Mode::Slow, "takes a second to respond"),
    (
        "hang",
        Mode::Hang,
        "never responds, but passes health checks",
    ),
    ("unhealthy", Mode::Unhealthy, "only fails health checks"),
    ("down", Mode::Down, "refuses connections"),
];

type Backends = BTreeMap<&'static str, (Backend, Arc<Mutex<Mode>>)>;

/// Runs the gateway and the backends `a`, `b` and `c` until it's stopped. `config` has the form that
/// [`Gateway::start`](crate::Gateway::start) takes, and the learner's `GATEWAY_CONFIG` replaces it.
pub fn serve(config: Value) {
    let port = env::var("BACKLINGS_PORT")
        .ok()
        .and_then(|it| it.parse().ok());
    let port: u16 = port.expect("BACKLINGS_PORT is not set. Run this with `backlings serve`.");
    let mut ports = Ports::next_to(port);
    let mut backends = Backends::new();
    for (name, offset) in BACKENDS.into_iter().zip(1..) {
        let mode = Arc::new(Mutex::new(Mode::Ok));
        let shared = mode.clone();
        let backend = Backend::start(ports.pick(offset), move |it| drop(echo(name, &shared, &it)));
        let backend = backend.expect("a backend can't listen on 127.0.0.1");
        println!("Backend {name} is at {}.", backend.address);
        backends.insert(name, (backend, mode));
    }
    let mut config = config::complete(config, |name| backends[name].0.address.to_string());
    let backends = Mutex::new(backends);
    let switch = Server::start(ports.pick(4), move |it| drop(set_mode(&backends, &it)));
    let switch = switch.expect("the backends' control port can't be opened on 127.0.0.1");
    print!(
        "To break one, run `curl -X PUT {}/a/down`. The modes are:\n{}",
        switch.address,
        modes()
    );

    let dir = TempDir::create();
    let own = env::var_os("GATEWAY_CONFIG")
        .filter(|it| !it.is_empty())
        .map(PathBuf::from);
    let path = own.unwrap_or_else(|| {
        if let Some(admin_port) = config.get_mut("admin_port") {
            *admin_port = ports.pick(5).into();
            println!("admin_port is {admin_port}.");
        }
        let path = dir.path().join("gateway.json");
        config::save(&config, &path);
        path
    });
    println!("GATEWAY_CONFIG is {}", path.display());
    let mut command = config::command(&path);
    command.env("PORT", port.to_string());
    let log = Log::new(Some(Listener::new(|line| println!("{line}"))));
    let process = Process::spawn(command, &log).unwrap_or_else(|message| panic!("{message}"));
    loop {
        if let Some(status) = process.wait(Duration::from_secs(60)) {
            panic!("the gateway {}", describe_exit(status));
        }
    }
}

/// Picks the ports other than the gateway's own.
struct Ports {
    gateway: u16,
    /// These keep other processes' tests from picking a port while nothing listens on it.
    reservations: Vec<Port>,
}

impl Ports {
    fn next_to(gateway: u16) -> Self {
        Self {
            gateway,
            reservations: Vec::new(),
        }
    }

    /// Prefers a port next to the gateway's, so that the learner's commands still work after a restart.
    fn pick(&mut self, offset: u16) -> u16 {
        let is_free = |port: &u16| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
        if let Some(port) = self.gateway.checked_add(offset).filter(is_free) {
            return port;
        }
        let reservation = Port::reserve();
        let port = reservation.number();
        self.reservations.push(reservation);
        port
    }
}

fn modes() -> String {
    MODES
        .map(|(name, _, about)| format!("  {name:10} {about}\n"))
        .concat()
}

/// Handles a call to a backend.
fn echo(name: &str, mode: &Mutex<Mode>, stream: &TcpStream) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let (method, target, headers) = read_any_request_head(&mut reader)?;
    let body = read_body(&mut reader, &headers)?;
    let mode = *lock(mode);
    if target == "/health" {
        return respond(
            stream,
            &method,
            if mode == Mode::Unhealthy {
                UNAVAILABLE
            } else {
                OK
            },
            "",
        );
    }
    let mut text = format!("backend {name} got {method} {target}\n");
    print!("{text}");
    text.extend(
        headers
            .iter()
            .map(|(name, value)| format!("  {name}: {value}\n")),
    );
    text.extend(body.map(|it| format!("  and a body of {} bytes\n", it.len())));
    match mode {
        Mode::Hang => return io::copy(&mut reader, &mut io::sink()).map(drop),
        Mode::Slow => thread::sleep(Duration::from_secs(1)),
        _ => {}
    }
    respond(
        stream,
        &method,
        if mode == Mode::Error { UNAVAILABLE } else { OK },
        &text,
    )
}

/// Handles `PUT /BACKEND/MODE`.
fn set_mode(backends: &Mutex<Backends>, stream: &TcpStream) -> io::Result<()> {
    let (method, target, _) = read_any_request_head(&mut BufReader::new(stream))?;
    let (name, mode) = target.trim_matches('/').split_once('/').unwrap_or_default();
    let mode = MODES
        .into_iter()
        .find(|(it, ..)| *it == mode && method == "PUT");
    let mut backends = lock(backends);
    let Some(((backend, current), (_, mode, about))) = backends.get_mut(name).zip(mode) else {
        let usage = format!(
            "Send PUT /BACKEND/MODE, where BACKEND is a, b or c. The modes are:\n{}",
            modes()
        );
        return respond(stream, &method, "400 Bad Request", &usage);
    };
    *lock(current) = mode;
    if mode == Mode::Down {
        backend.stop();
    } else if let Err(error) = backend.resume() {
        return respond(
            stream,
            &method,
            UNAVAILABLE,
            &format!("Backend {name} can't listen again: {error}\n"),
        );
    }
    respond(
        stream,
        &method,
        OK,
        &format!("Backend {name} now {about}.\n"),
    )
}

fn respond(mut stream: &TcpStream, method: &str, status: &str, text: &str) -> io::Result<()> {
    let length = text.len().to_string();
    let headers = [
        ("Content-Type", "text/plain; charset=utf-8"),
        ("Content-Length", &length),
        ("Connection", "close"),
    ];
    let body = if method == "HEAD" { "" } else { text };
    stream.write_all(&encode(
        &format!("HTTP/1.1 {status}"),
        &headers,
        body.as_bytes(),
    ))
}

#[cfg(test)]
mod tests {
    use std::net::UdpSocket;

    use super::*;

    #[test]
    fn the_replacement_for_a_busy_port_stays_reserved() {
        let busy = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let busy_port = busy.local_addr().unwrap().port();
        let mut ports = Ports::next_to(busy_port - 1);
        let port = ports.pick(1);
        assert_ne!(port, busy_port);
        // A `Port` holds the UDP port of the same number.
        assert!(UdpSocket::bind((Ipv4Addr::LOCALHOST, port)).is_err());
    }
}
