//! A service that runs as a test of this binary, so that no other program is needed.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::{env, process};

#[test]
#[ignore = "started by the scenarios"]
fn serve() {
    extern "C" fn exit_cleanly(_signal: libc::c_int) {
        // SAFETY: `_exit` is async-signal-safe.
        unsafe { libc::_exit(0) }
    }
    // SAFETY: The handler has the required signature, and only calls `_exit`.
    unsafe {
        libc::signal(
            libc::SIGTERM,
            exit_cleanly as *const () as libc::sighandler_t,
        )
    };
    let port: u16 = env::var("PORT").unwrap().parse().expect("PORT is invalid");
    let mut writes = 0;
    for stream in TcpListener::bind(("127.0.0.1", port)).unwrap().incoming() {
        let mut stream = stream.unwrap();
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        let head: String = lines.take_while(|line| !line.is_empty()).collect();
        println!("{head}");
        writes += usize::from(head.starts_with("POST"));
        let status = match head.split(' ').nth(1) {
            Some("/crash") => process::exit(3),
            Some("/error") => 500,
            _ => 200,
        };
        write!(stream, "HTTP/1.0 {status} \r\n\r\n{writes}").ok();
    }
}
