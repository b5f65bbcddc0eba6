//! A proxy that records, holds and fails Redis commands.

use std::io::{self, BufRead, BufReader, Read as _, Write as _};
use std::mem;
use std::sync::{Arc, Condvar, Mutex};

use http_tests::lock;
use http_tests::wire::redis::{self, encode};

use crate::hold::{Cut, Hold, Holds};
use crate::relay::{Link, Relay, parse_url};

/// Commands that only set up or check a connection. They are never recorded, held or rejected.
const HOUSEKEEPING: [&str; 5] = ["AUTH", "CLIENT", "HELLO", "PING", "SELECT"];

/// Replaces a rejected command, so that the error arrives in order with the other replies.
const REJECTION: [&str; 3] = [
    "EVAL",
    "return redis.error_reply('LOADING Redis is loading the dataset in memory')",
    "0",
];

/// A way in which Redis is unavailable.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fault {
    /// Open connections are closed, and so is every new one.
    Down,
    /// Connections are accepted, but commands wait until the fault ends.
    Unresponsive,
    /// Commands get an error reply, as they do while Redis loads a snapshot.
    Errors,
}

/// A proxy for one logical Redis database.
pub struct Proxy {
    url: String,
    relay: Relay,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    commands: Mutex<Vec<String>>,
    holds: Holds,
    fault: Mutex<Option<Fault>>,
    fault_changed: Condvar,
}

impl Proxy {
    /// Starts a proxy for the database at `url`.
    pub fn start(url: &str) -> Self {
        let shared = Arc::new(Shared::default());
        let for_links = shared.clone();
        let server = parse_url(url);
        let relay = Relay::start(server.address, move |link| {
            link.run(
                || for_links.forward_commands(link),
                || io::copy(&mut &link.server, &mut &link.client).map(drop),
            );
        });
        Self {
            url: server.via(relay.address()),
            relay,
            shared,
        }
    }

    /// Returns the URL that reaches the database through the proxy.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Returns the commands that were forwarded since the last call, with long arguments shortened.
    pub fn take_commands(&self) -> Vec<String> {
        mem::take(&mut lock(&self.shared.commands))
    }

    /// Holds the next command that `matches`, before the server receives it.
    pub fn hold_command(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Hold {
        self.shared.holds.add(matches)
    }

    /// Closes the connection that sends the next command that `matches`, before the server receives it.
    pub fn cut_command(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Cut {
        self.shared.holds.add_cut(matches)
    }

    /// Starts a fault, or ends the current one if `fault` is `None`.
    pub fn set_fault(&self, fault: Option<Fault>) {
        self.relay.set_down(fault == Some(Fault::Down));
        *lock(&self.shared.fault) = fault;
        self.shared.fault_changed.notify_all();
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.set_fault(Some(Fault::Down));
    }
}

impl Shared {
    fn forward_commands(&self, link: &Link) -> io::Result<()> {
        let mut client = BufReader::new(&link.client);
        loop {
            let command = read_command(&mut client)?;
            let is_unresponsive = |fault: &mut _| *fault == Some(Fault::Unresponsive);
            let fault = (self.fault_changed).wait_while(lock(&self.fault), is_unresponsive);
            let is_rejected = fault.is_ok_and(|fault| *fault == Some(Fault::Errors));
            let Some(name) = command.first() else {
                continue;
            };
            if !(HOUSEKEEPING.iter()).any(|it| name.eq_ignore_ascii_case(it.as_bytes())) {
                if is_rejected {
                    (&link.server).write_all(&encode(&REJECTION))?;
                    continue;
                }
                let summary = summarize(&command);
                self.holds.pass(&summary)?;
                lock(&self.commands).push(summary);
            }
            (&link.server).write_all(&encode(&command))?;
        }
    }
}

/// Deletes every key in the database at `url`.
pub fn flush(url: &str) {
    redis::flush(url).unwrap_or_else(|error| panic!("the tests can't use Redis: {error}"));
}

/// Returns the keys in the database at `url` that never expire, in order.
pub fn keys_without_expiry(url: &str) -> Vec<String> {
    let script = "local keys = {}
        for _, key in ipairs(redis.call('KEYS', '*')) do
            if redis.call('TTL', key) == -1 then table.insert(keys, key) end
        end
        table.sort(keys)
        return keys";
    evaluate(url, script)
}

/// Runs a Lua script that returns a list of strings.
fn evaluate(url: &str, script: &str) -> Vec<String> {
    let run = || -> io::Result<_> {
        let mut server = redis::connect(url)?;
        server
            .get_ref()
            .write_all(&encode(&["EVAL", script, "0"]))?;
        let header = read_line(&mut server)?;
        read_array(&mut server, &header)
    };
    let strings = run().unwrap_or_else(|error| panic!("the tests can't use Redis: {error}"));
    let strings = strings.iter().map(|it| String::from_utf8_lossy(it).into());
    strings.collect()
}

/// Reads an array of bulk strings, or an inline command.
fn read_command(reader: &mut impl BufRead) -> io::Result<Vec<Vec<u8>>> {
    let line = read_line(reader)?;
    if line.starts_with('*') {
        return read_array(reader, &line);
    }
    Ok(line.split_whitespace().map(Vec::from).collect())
}

fn read_array(reader: &mut impl BufRead, header: &str) -> io::Result<Vec<Vec<u8>>> {
    let length = |line: &str, prefix| {
        let length = line.strip_prefix(prefix).and_then(|it| it.parse().ok());
        length.ok_or_else(|| io::Error::other(line.to_string()))
    };
    let mut strings = Vec::new();
    for _ in 0..length(header, '*')? {
        let (length, mut string) = (length(&read_line(reader)?, '$')?, Vec::new());
        reader.take(length).read_to_end(&mut string)?;
        read_line(reader)?;
        strings.push(string);
    }
    Ok(strings)
}

fn read_line(reader: &mut impl BufRead) -> io::Result<String> {
    let mut line = String::new();
    if reader.read_line(&mut line)? == 0 {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(line.trim_end().into())
}

fn summarize(command: &[Vec<u8>]) -> String {
    const WIDTH: usize = 24;
    let shorten = |argument: &Vec<u8>| {
        let text = String::from_utf8_lossy(argument).replace(char::is_control, " ");
        match text.char_indices().nth(WIDTH) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    };
    command.iter().map(shorten).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_binary_safe_and_may_be_inline() {
        let set: [&[u8]; 3] = [b"SET", b"", b"a\r\n\xff"];
        let bytes = [&encode(&set)[..], b"GET key\r\n*1\r\n$4\r\nPI"].concat();
        let mut reader = &bytes[..];
        assert_eq!(read_command(&mut reader).unwrap(), set);
        assert_eq!(summarize(&read_command(&mut reader).unwrap()), "GET key");
        assert!(read_command(&mut reader).is_err());
    }
}
