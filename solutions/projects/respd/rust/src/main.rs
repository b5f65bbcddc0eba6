//! respd, a Redis-compatible cache with a thread for each connection.

mod aof;
mod cluster;
mod commands;
mod config;
mod connection;
mod records;
mod replication;
mod resp;
mod server;
mod store;

use std::convert::Infallible;
use std::error::Error;
use std::net::TcpListener;
use std::process::ExitCode;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use config::Config;
use server::Server;

fn main() -> ExitCode {
    let Err(error) = run();
    eprintln!("respd: {error}");
    ExitCode::FAILURE
}

fn run() -> Result<Infallible, Box<dyn Error>> {
    let config = Config::from_env()?;
    let server = Arc::new(Server::new(&config)?);
    thread::spawn({
        let server = Arc::clone(&server);
        move || server.expire_periodically()
    });
    if let Some(primary) = config.primary {
        let server = Arc::clone(&server);
        thread::spawn(move || replication::follow(&server, primary));
    }

    let listener = TcpListener::bind(config.address)?;
    println!("listening on {}", config.address);
    loop {
        let started = listener.accept().and_then(|(stream, _)| {
            let server = Arc::clone(&server);
            // An I/O error only means that this client is gone, so nobody waits for the result.
            thread::Builder::new().spawn(move || connection::serve(&server, &stream))
        });
        if let Err(error) = started {
            // The process may be out of file descriptors or threads until a client leaves.
            eprintln!("can't accept a connection: {error}");
            thread::sleep(Duration::from_millis(100));
        }
    }
}
