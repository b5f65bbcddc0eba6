//! Runs the server for `backlings serve`.

use std::env;
use std::time::Duration;

use subprocess::{Listener, Log, Process, TempDir, describe_exit, start_command};

use crate::site;

/// Runs the server until it's stopped. Unless `DOCUMENT_ROOT` is set, it serves a copy of the tests' site.
pub fn serve() {
    let port = env::var("BACKLINGS_PORT");
    let port = port.expect("BACKLINGS_PORT is not set. Run this with `backlings serve`.");
    let dir = TempDir::create();
    let root = env::var_os("DOCUMENT_ROOT").filter(|it| !it.is_empty());
    let root = root.unwrap_or_else(|| site::create(dir.path()).into());
    println!("DOCUMENT_ROOT is {}", root.display());
    let mut command = start_command();
    command.env("PORT", port).env("DOCUMENT_ROOT", root);
    let log = Log::new(Some(Listener::new(|line| println!("{line}"))));
    let process = Process::spawn(command, &log).unwrap_or_else(|message| panic!("{message}"));
    loop {
        if let Some(status) = process.wait(Duration::from_secs(60)) {
            panic!("the server {}", describe_exit(status));
        }
    }
}
