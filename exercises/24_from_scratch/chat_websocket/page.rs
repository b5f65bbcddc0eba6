//! Runs your server along with a web server for the chat page.

use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::{env, thread};

const PAGE: &str = include_str!("chat.html");

pub fn serve() {
    let port: u16 = env::var("BACKLINGS_PORT").unwrap().parse().unwrap();
    let ws_port = env::var("WS_PORT").unwrap_or_else(|_| {
        let address = listen(port.saturating_add(1)).local_addr().unwrap();
        address.port().to_string()
    });
    let listener = listen(port.saturating_add(2));
    let origin = format!("http://{}", listener.local_addr().unwrap());
    println!("The chat page is at {origin}. Open it in a browser.");

    let mut server = subprocess::start_command();
    server
        .env("PORT", port.to_string())
        .env("WS_PORT", &ws_port);
    server.env("WS_ORIGIN", env::var("WS_ORIGIN").unwrap_or(origin));
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let page = PAGE.replace("WS_PORT", &ws_port);
            thread::spawn(move || respond(&stream, &page));
        }
    });
    let status = server.status().expect("can't start the server");
    assert!(status.success(), "the server ended with {status}");
}

/// Prefers `port`, so that the page's address survives a restart.
fn listen(port: u16) -> TcpListener {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    bind(port).or_else(|_| bind(0)).unwrap()
}

fn respond(mut stream: &TcpStream, page: &str) {
    let request = BufReader::new(stream).lines().map_while(Result::ok);
    request.take_while(|line| !line.is_empty()).for_each(drop);
    write!(
        stream,
        "HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n{page}"
    )
    .ok();
}
