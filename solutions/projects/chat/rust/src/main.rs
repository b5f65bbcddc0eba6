//! A chat server with two threads for each connection.

mod outbox;
mod room;
mod session;

use std::error::Error;
use std::net::TcpListener;
use std::sync::Arc;
use std::time::Duration;
use std::{env, thread};

use room::Room;

fn main() -> Result<(), Box<dyn Error>> {
    let host = setting("HOST", "127.0.0.1");
    let port: u16 = setting("PORT", "8080").parse()?;
    let max_outbox_bytes: usize = setting("MAX_OUTBOX_BYTES", "1048576").parse()?;
    let room = Arc::new(Room::default());

    let listener = TcpListener::bind((host, port))?;
    println!("listening on {}", listener.local_addr()?);
    loop {
        match listener.accept() {
            Ok((stream, _)) => {
                let room = Arc::clone(&room);
                thread::spawn(move || session::serve(stream, &room, max_outbox_bytes));
            }
            Err(error) => {
                // The usual cause is a lack of file descriptors, which takes time to pass.
                eprintln!("can't accept a connection: {error}");
                thread::sleep(Duration::from_millis(100));
            }
        }
    }
}

fn setting(name: &str, default: &str) -> String {
    env::var(name).unwrap_or_else(|_| default.to_string())
}
