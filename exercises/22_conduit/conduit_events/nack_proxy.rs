//! Turns a publisher's first confirm into `basic.nack`, with which a broker refuses a message.

use std::io::{self, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use http_tests::ServerUrl;

const METHOD_FRAME: u8 = 1;

// The class and method IDs. Both methods' arguments have the same layout.
const BASIC_ACK: [u8; 4] = [0, 60, 0, 80];
const BASIC_NACK: [u8; 4] = [0, 60, 0, 120];

/// It listens until the test binary exits.
pub struct NackProxy {
    pub url: String,
    has_nacked: Arc<AtomicBool>,
}

impl NackProxy {
    pub fn start(broker_url: &str) -> Self {
        let broker = ServerUrl::parse(broker_url).expect("the broker's URL is valid");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a loopback port is free");
        let url = broker.via(listener.local_addr().expect("the listener is bound"));
        let has_nacked = Arc::new(AtomicBool::new(false));
        let flag = has_nacked.clone();
        thread::spawn(move || {
            for client in listener.incoming().map_while(Result::ok) {
                let flag = flag.clone();
                thread::spawn(move || relay(&client, broker.address, &flag));
            }
        });
        Self { url, has_nacked }
    }

    pub fn has_nacked(&self) -> bool {
        self.has_nacked.load(Ordering::SeqCst)
    }
}

fn relay(client: &TcpStream, broker: SocketAddr, has_nacked: &AtomicBool) -> io::Result<()> {
    let server = TcpStream::connect(broker)?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    thread::scope(|scope| {
        scope.spawn(|| {
            io::copy(&mut &*client, &mut &server).ok();
            server.shutdown(Shutdown::Both)
        });
        while forward_frame(&server, client, has_nacked).is_ok() {}
        client.shutdown(Shutdown::Both)
    })
}

fn forward_frame(
    mut server: &TcpStream,
    mut client: &TcpStream,
    has_nacked: &AtomicBool,
) -> io::Result<()> {
    let mut header = [0; 7];
    server.read_exact(&mut header)?;
    let [kind, _, _, size @ ..] = header;
    // An end marker follows the payload.
    let mut rest = vec![0; u32::from_be_bytes(size) as usize + 1];
    server.read_exact(&mut rest)?;
    let is_confirm = kind == METHOD_FRAME && rest.starts_with(&BASIC_ACK);
    if is_confirm && !has_nacked.swap(true, Ordering::SeqCst) {
        rest[..4].copy_from_slice(&BASIC_NACK);
    }
    client.write_all(&[&header[..], &rest].concat())
}
