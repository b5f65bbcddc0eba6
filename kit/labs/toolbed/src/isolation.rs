//! The environment that keeps a program away from the learner's accounts and from the network.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::sync::LazyLock;
use std::thread;

use subprocess::PATIENCE;

const REJECTION: &str =
    "HTTP/1.1 403 Labs have no network access\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

/// The URL of an HTTP proxy that rejects every request.
static BLACKHOLE: LazyLock<String> = LazyLock::new(|| {
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("the tests can listen on loopback");
    let address = listener.local_addr().expect("a listener has an address");
    thread::spawn(move || listener.incoming().flatten().for_each(reject));
    format!("http://{address}")
});

fn reject(mut client: TcpStream) {
    // Closing with an unread request would reset the connection, and the client would retry.
    client.set_read_timeout(Some(PATIENCE)).ok();
    let lines = BufReader::new(&client).lines().map_while(Result::ok);
    lines.take_while(|line| !line.is_empty()).for_each(drop);

    client.write_all(REJECTION.as_bytes()).ok();
}

/// Returns the variables that every tool and script gets.
pub(crate) fn variables() -> BTreeMap<String, String> {
    let blackhole = BLACKHOLE.as_str();
    let variables = [
        ("HTTP_PROXY", blackhole),
        ("HTTPS_PROXY", blackhole),
        ("http_proxy", blackhole),
        ("https_proxy", blackhole),
        // A script can still talk to the lab's own servers.
        ("no_proxy", "127.0.0.1"),
        ("AWS_ENDPOINT_URL", blackhole),
        ("AWS_ACCESS_KEY_ID", "test"),
        ("AWS_SECRET_ACCESS_KEY", "test"),
        ("AWS_EC2_METADATA_DISABLED", "true"),
        // Terraform's update check.
        ("CHECKPOINT_DISABLE", "1"),
    ];
    BTreeMap::from(variables.map(|(name, value)| (name.into(), value.into())))
}
