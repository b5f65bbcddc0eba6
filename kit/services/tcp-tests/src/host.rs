//! Checks which address the server listens on.

use std::net::{Ipv4Addr, TcpStream};
use std::time::Duration;

use subprocess::{Log, Probe, Process, describe_exit, report, start_command};

/// Starts the server with `HOST` set to a loopback address, or unset for `None`. Checks that it listens
/// on that address or the default one, and on no other, and that it survives its first connection.
#[track_caller]
pub fn expect_host(host: Option<Ipv4Addr>) {
    let mut command = start_command();
    match host {
        Some(host) => command.env("HOST", host.to_string()),
        None => command.env_remove("HOST"),
    };
    let log = Log::default();
    let process = Process::spawn(command, &log).unwrap_or_else(|message| panic!("{message}"));
    let address = process.address();
    let ready = process.wait_until_ready(|| match TcpStream::connect(address) {
        Ok(_) => Probe::<()>::Ready,
        Err(_) => Probe::NotYet,
    });
    let setting = host.map_or("without HOST".into(), |it| format!("with HOST={it}"));
    if let Err(reason) = ready {
        print!("{}", report::log_section("Log:", &log.lines()));
        let message = reason.message("startup", |()| String::new());
        panic!("{setting}: {message}");
    }

    log.wait_until_idle();
    if let Some(status) = process.wait(Duration::ZERO) {
        print!("{}", report::log_section("Log:", &log.lines()));
        let exit = describe_exit(status);
        panic!("the server {exit} after a client connected and left without sending anything");
    }

    for listener in process.listeners().unwrap_or_default() {
        if listener.port() == address.port() && listener.ip() != address.ip() {
            println!("It listens on {listener}.");
            panic!("{setting}, the server must only listen on {}", address.ip());
        }
    }
}
