use rustls::{ServerConfig, ServerConnection};
use std::collections::BTreeSet;
use std::io::{self, Cursor, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

mod wake;

/// A site's name, TLS configuration and upstream address.
pub struct Site {
    pub name: String,
    pub config: Arc<ServerConfig>,
    pub upstream: SocketAddr,
}

/// A TLS-terminating front end for a set of sites.
pub struct Terminator {
    sites: Vec<Site>,
}

/// A record that contains the fatal alert unrecognized_name (112).
const UNRECOGNIZED_NAME: [u8; 7] = [21, 3, 3, 0, 2, 2, 112];
/// The most plaintext that one TLS record can hold.
const BUFFER_LEN: usize = 16_384;

impl Terminator {
    /// Creates a front end for the given sites.
    pub fn new(sites: Vec<Site>) -> Self {
        Self { sites }
    }

    /// Serves a client until both directions have ended.
    pub fn handle(&self, client: TcpStream) -> io::Result<()> {
        let (mut client, hello) = read_hello(client)?;
        let Some(site) = self.site(&hello) else {
            client.write_all(&UNRECOGNIZED_NAME)?;
            return Err(invalid("no such site"));
        };
        let tls = handshake(&mut client, site)?;
        let upstream = TcpStream::connect(site.upstream)?;
        pump(tls, client, upstream)
    }

    /// Returns the site that a ClientHello requests.
    fn site(&self, hello: &ClientHello) -> Option<&Site> {
        let name = hello.sni.as_deref()?;
        let has_name = |site: &&Site| site.name.eq_ignore_ascii_case(name);
        self.sites.iter().find(has_name)
    }
}

/// Reads until the ClientHello is complete. The returned `Peeked` replays the bytes that were read.
fn read_hello(mut stream: TcpStream) -> io::Result<(Peeked, ClientHello)> {
    // The ClientHello may arrive in several reads. Keep its bytes, because rustls needs them too.
    let mut ahead = Vec::new();
    let mut buf = [0; 4096];
    loop {
        let found = peek_client_hello(&ahead).map_err(|NotTls| invalid("not a TLS connection"))?;
        if let Some(hello) = found {
            let ahead = Cursor::new(ahead);
            return Ok((Peeked { ahead, stream }, hello));
        }

        match stream.read(&mut buf)? {
            0 => return Err(io::ErrorKind::UnexpectedEof.into()),
            n => ahead.extend_from_slice(&buf[..n]),
        }
    }
}

/// Performs the handshake. On failure, sends rustls's alert to the client.
fn handshake(client: &mut Peeked, site: &Site) -> io::Result<ServerConnection> {
    let mut tls = ServerConnection::new(Arc::clone(&site.config)).map_err(io::Error::other)?;
    while tls.is_handshaking() {
        // rustls sends the alert itself if the client's input is invalid.
        tls.complete_io(client)?;
    }

    // Session tickets may still be waiting to be sent.
    while tls.wants_write() {
        tls.write_tls(client)?;
    }
    Ok(tls)
}

/// Forwards plaintext in both directions until both have ended.
fn pump(tls: ServerConnection, client: Peeked, upstream: TcpStream) -> io::Result<()> {
    let to_client = client.stream.try_clone()?;
    let from_upstream = upstream.try_clone()?;
    let tls = Mutex::new(tls);
    thread::scope(|scope| {
        let answers = scope.spawn(|| downstream(&tls, from_upstream, to_client));
        let asked = upstream_from(&tls, client, upstream);
        let answered = answers.join().expect("no thread panics");
        asked.and(answered)
    })
}

/// Forwards data from the client to the upstream until the client sends close_notify.
fn upstream_from(
    tls: &Mutex<ServerConnection>,
    mut client: Peeked,
    mut upstream: TcpStream,
) -> io::Result<()> {
    let mut buf = [0; BUFFER_LEN];
    let mut plaintext = Vec::new();
    loop {
        // Drain first, because data may have arrived with the last handshake message.
        let closed = drain_plaintext(&mut tls.lock().expect("no thread panics"), &mut plaintext);
        upstream.write_all(&plaintext)?;
        plaintext.clear();
        if closed? {
            // Half-close, so that the upstream can still send its response.
            return upstream.shutdown(Shutdown::Write);
        }

        // Read without the lock, which the other direction needs. EOF without close_notify means
        // that the data was truncated.
        let read = match client.read(&mut buf) {
            Ok(0) => Err(io::ErrorKind::UnexpectedEof.into()),
            read => read,
        };
        let fed = read.and_then(|n| {
            let mut tls = tls.lock().expect("no thread panics");
            feed(&mut tls, &buf[..n], &mut plaintext, &client.stream)
        });
        if let Err(error) = fed {
            // `abort` looks like EOF to `downstream`, which must not send close_notify for it.
            wake::shutdown(&client.stream, Shutdown::Both);

            // A normal close would make the upstream treat partial data as complete.
            abort(upstream);
            return Err(error);
        }
    }
}

/// Feeds the client's bytes to rustls and drains the plaintext along the way, because rustls
/// buffers only a limited amount.
fn feed(
    tls: &mut ServerConnection,
    mut bytes: &[u8],
    plaintext: &mut Vec<u8>,
    mut client: &TcpStream,
) -> io::Result<()> {
    while !bytes.is_empty() {
        tls.read_tls(&mut bytes)?;
        let processed = tls.process_new_packets();
        // Send any pending alert or TLS-level reply.
        while tls.wants_write() {
            tls.write_tls(&mut client)?;
        }
        processed.map_err(io::Error::other)?;
        if drain_plaintext(tls, plaintext)? {
            // rustls accepts no data after close_notify.
            break;
        }
    }
    Ok(())
}

/// Drains the plaintext that rustls has buffered. Returns whether the client has closed its
/// direction.
fn drain_plaintext(tls: &mut ServerConnection, plaintext: &mut Vec<u8>) -> io::Result<bool> {
    match tls.reader().read_to_end(plaintext) {
        Ok(_) => Ok(true),
        Err(error) if error.kind() == io::ErrorKind::WouldBlock => Ok(false),
        Err(error) => Err(error),
    }
}

/// Forwards data from the upstream to the client until the upstream reaches EOF.
fn downstream(
    tls: &Mutex<ServerConnection>,
    mut upstream: TcpStream,
    mut client: TcpStream,
) -> io::Result<()> {
    let mut buf = [0; BUFFER_LEN];
    loop {
        let n = upstream.read(&mut buf).inspect_err(|_| {
            // Don't send close_notify, or the client would take a truncated response as complete.
            wake::shutdown(&client, Shutdown::Both);
        })?;

        // EOF from the upstream becomes close_notify, which tells the client that nothing is
        // missing.
        let mut tls = tls.lock().expect("no thread panics");
        match n {
            0 => tls.send_close_notify(),
            n => tls.writer().write_all(&buf[..n])?,
        }
        while tls.wants_write() {
            tls.write_tls(&mut client)?;
        }

        // Half-close, because the client may still be sending.
        if n == 0 {
            return client.shutdown(Shutdown::Write);
        }
    }
}

/// Given: resets a connection so that the peer gets an error instead of EOF. A thread reading from
/// a clone of the stream wakes up immediately, and the peer gets the error when the last clone is
/// dropped.
fn abort(stream: TcpStream) {
    // With a linger time of zero, closing the socket resets the connection.
    let _ = socket2::SockRef::from(&stream).set_linger(Some(std::time::Duration::ZERO));
    wake::shutdown(&stream, Shutdown::Read);
}

/// Given: returns an error for invalid input.
fn invalid(what: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, what)
}

/// Given: a connection whose first bytes have already been read. Reading from it replays those
/// bytes first.
struct Peeked {
    ahead: Cursor<Vec<u8>>,
    stream: TcpStream,
}

impl Read for Peeked {
    fn read(&mut self, buf: &mut [u8]) -> io::Result<usize> {
        match self.ahead.read(buf)? {
            0 => self.stream.read(buf),
            n => Ok(n),
        }
    }
}

impl Write for Peeked {
    fn write(&mut self, buf: &[u8]) -> io::Result<usize> {
        self.stream.write(buf)
    }

    fn write_vectored(&mut self, bufs: &[io::IoSlice<'_>]) -> io::Result<usize> {
        self.stream.write_vectored(bufs)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}

/// What a client requests in its first message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientHello {
    /// The server name, in lowercase.
    pub sni: Option<String>,
    /// The protocols the client supports, in order of preference, such as `h2` and `http/1.1`.
    pub alpn: Vec<Vec<u8>>,
}

/// The input is not the start of a ClientHello.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NotTls;

/// The record type for handshake messages.
const HANDSHAKE: u8 = 22;
/// The handshake message type of a ClientHello.
const CLIENT_HELLO: u8 = 1;
/// The maximum length of a record's content.
const MAX_RECORD: usize = 16_384;
/// The maximum message length that we accept.
const MAX_MESSAGE: usize = 65_536;
/// The numbers of the two extensions.
const SERVER_NAME: u16 = 0;
const ALPN: u16 = 16;

/// Given, from the previous exercise: classifies the input as a complete ClientHello, an incomplete
/// one (`None`) or something else.
pub fn peek_client_hello(bytes: &[u8]) -> Result<Option<ClientHello>, NotTls> {
    match message(bytes)? {
        Some(body) => client_hello(Reader(&body)).map(Some),
        None => Ok(None),
    }
}

/// Reassembles the body of the first message from its records. Returns `None` if it is incomplete.
fn message(bytes: &[u8]) -> Result<Option<Vec<u8>>, NotTls> {
    let mut message = Vec::new();
    let mut rest = bytes;
    loop {
        if rest.first().is_some_and(|&kind| kind != HANDSHAKE)
            || rest.get(1).is_some_and(|&major| major != 3)
        {
            return Err(NotTls);
        }
        let Some((&[_, _, _, high, low], behind)) = rest.split_first_chunk::<5>() else {
            return Ok(None);
        };
        let len = usize::from(u16::from_be_bytes([high, low]));
        if len == 0 || len > MAX_RECORD {
            return Err(NotTls);
        }
        let there = len.min(behind.len());
        message.extend_from_slice(&behind[..there]);
        // Check even if the record is incomplete, because its first bytes may be enough to decide.
        if let Some(body) = whole(&message)? {
            return Ok(Some(body));
        }
        if there < len {
            return Ok(None);
        }
        rest = &behind[len..];
    }
}

/// Returns the body of a message once it is complete.
fn whole(message: &[u8]) -> Result<Option<Vec<u8>>, NotTls> {
    if message.first().is_some_and(|&kind| kind != CLIENT_HELLO) {
        return Err(NotTls);
    }
    let Some((&[_, high, middle, low], body)) = message.split_first_chunk::<4>() else {
        return Ok(None);
    };
    let len = u32::from_be_bytes([0, high, middle, low]) as usize;
    if len > MAX_MESSAGE {
        return Err(NotTls);
    }
    Ok(body.get(..len).map(<[u8]>::to_vec))
}

/// Parses the body of a ClientHello.
fn client_hello(mut body: Reader<'_>) -> Result<ClientHello, NotTls> {
    let mut hello = ClientHello {
        sni: None,
        alpn: Vec::new(),
    };
    body.take(2 + 32)?;
    body.counted(1)?;
    body.counted(2)?;
    body.counted(1)?;
    if body.is_empty() {
        return Ok(hello);
    }
    let mut extensions = body.counted(2)?;
    if !body.is_empty() {
        return Err(NotTls);
    }
    let mut seen = BTreeSet::new();
    while !extensions.is_empty() {
        let number = extensions.number(2)?;
        let content = extensions.counted(2)?;
        if !seen.insert(number) {
            return Err(NotTls);
        }
        if number == usize::from(SERVER_NAME) {
            hello.sni = server_name(content)?;
        } else if number == usize::from(ALPN) {
            hello.alpn = protocols(content)?;
        }
    }
    Ok(hello)
}

/// Returns the hostname in a server_name extension, if there is one.
fn server_name(mut content: Reader<'_>) -> Result<Option<String>, NotTls> {
    let mut list = content.counted(2)?;
    if !content.is_empty() {
        return Err(NotTls);
    }
    let mut found = None;
    while !list.is_empty() {
        let kind = list.number(1)?;
        let Reader(name) = list.counted(2)?;
        if kind != 0 {
            continue;
        }
        if name.is_empty() || !name.is_ascii() {
            return Err(NotTls);
        }
        let name = String::from_utf8_lossy(name).to_ascii_lowercase();
        if found.replace(name).is_some() {
            return Err(NotTls);
        }
    }
    Ok(found)
}

/// Returns the protocols in an ALPN extension.
fn protocols(mut content: Reader<'_>) -> Result<Vec<Vec<u8>>, NotTls> {
    let mut list = content.counted(2)?;
    if !content.is_empty() {
        return Err(NotTls);
    }
    let mut found = Vec::new();
    while !list.is_empty() {
        let Reader(protocol) = list.counted(1)?;
        if protocol.is_empty() {
            return Err(NotTls);
        }
        found.push(protocol.to_vec());
    }
    Ok(found)
}

/// A cursor over a byte slice. Reading past the end returns `NotTls`.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Reads the next `n` bytes.
    fn take(&mut self, n: usize) -> Result<&'a [u8], NotTls> {
        let (front, rest) = self.0.split_at_checked(n).ok_or(NotTls)?;
        self.0 = rest;
        Ok(front)
    }

    /// Reads an `n`-byte big-endian number.
    fn number(&mut self, n: usize) -> Result<usize, NotTls> {
        let bytes = self.take(n)?;
        Ok(bytes
            .iter()
            .fold(0, |so_far, &byte| so_far << 8 | usize::from(byte)))
    }

    /// Reads a field that has an `n`-byte length prefix.
    fn counted(&mut self, n: usize) -> Result<Reader<'a>, NotTls> {
        let len = self.number(n)?;
        Ok(Reader(self.take(len)?))
    }
}

/// Given: runs your terminator with two sites until you press Ctrl-C.
#[test]
#[ignore = "runs until Ctrl-C"]
fn serve_until_stopped() {
    use std::net::TcpListener;

    let listen =
        |port: &str| TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let site = |name: &'static str| {
        let own = rcgen::generate_simple_self_signed([name.to_string()]).expect("a certificate");
        let key = rustls::pki_types::PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into());
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .expect("the provider supports these versions")
            .with_no_client_auth()
            .with_single_cert(vec![own.cert.der().clone()], key)
            .expect("the key matches the certificate");
        let upstream = listen("0");
        let addr = upstream.local_addr().expect("it is bound");
        thread::spawn(move || {
            for mut client in upstream.incoming().flatten() {
                // Respond to any request with one page, then close the connection.
                let _ = client.read(&mut [0; 4096]);
                let page = format!("HTTP/1.0 200 OK\r\n\r\nThis is {name}, in plain text.\n");
                let _ = client.write_all(page.as_bytes());
            }
        });
        Site {
            name: name.to_string(),
            config: Arc::new(config),
            upstream: addr,
        }
    };
    let terminator = Arc::new(Terminator::new(vec![site("a.example"), site("b.example")]));
    let front = listen(&std::env::var("BACKLINGS_PORT").unwrap_or("0".into()));
    let addr = front.local_addr().expect("it is bound");
    println!("The sites are a.example and b.example. Paste into another terminal:");
    println!("  curl -k --connect-to ::{addr} https://a.example/");
    println!("  curl -k --connect-to ::{addr} https://nobody.example/");
    println!("  openssl s_client -connect {addr} -servername b.example   # then type a line");
    for client in front.incoming().flatten() {
        let terminator = Arc::clone(&terminator);
        thread::spawn(move || println!("connection finished: {:?}", terminator.handle(client)));
    }
}

#[cfg(test)]
mod tests;
