use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

mod parser;
mod wake;
use parser::{BadRequest, Event, Head, RequestParser};

/// A fully received request.
pub struct Request {
    pub head: Head,
    pub body: Vec<u8>,
}

/// A handler's response.
pub struct Response {
    pub status: u16,
    pub headers: Vec<(String, String)>,
    pub body: Body,
}

/// The body of a response.
pub enum Body {
    Full(Vec<u8>),
    Chunks(Box<dyn Iterator<Item = Vec<u8>>>),
}

impl Response {
    /// Creates a response without headers.
    pub fn new(status: u16, body: impl Into<Vec<u8>>) -> Self {
        Self {
            status,
            headers: Vec::new(),
            body: Body::Full(body.into()),
        }
    }

    /// Adds a header to the response.
    #[must_use]
    pub fn header(mut self, name: &str, value: &str) -> Self {
        self.headers.push((name.to_string(), value.to_string()));
        self
    }

    /// Replaces the body with one that is produced incrementally.
    #[must_use]
    pub fn chunks(mut self, parts: impl Iterator<Item = Vec<u8>> + 'static) -> Self {
        self.body = Body::Chunks(Box::new(parts));
        self
    }
}

type Handler = Box<dyn Fn(&Request) -> Response + Send + Sync>;

/// Maps methods and paths to handlers.
#[derive(Default)]
pub struct Router {
    /// Keyed by path, then by method.
    routes: BTreeMap<String, BTreeMap<String, Handler>>,
}

impl Router {
    /// Adds a route to the router.
    #[must_use]
    pub fn route(
        mut self,
        method: &str,
        path: &str,
        handler: impl Fn(&Request) -> Response + Send + Sync + 'static,
    ) -> Self {
        let methods = self.routes.entry(path.to_string()).or_default();
        methods.insert(method.to_string(), Box::new(handler));
        self
    }

    /// Returns the matching handler, or an error response if there is none.
    fn find(&self, method: &str, path: &str) -> Result<&Handler, Response> {
        let Some(methods) = self.routes.get(path) else {
            return Err(Response::new(404, "no such path\n"));
        };

        // A GET route also handles HEAD, unless there is a HEAD route.
        let fallback = if method == "HEAD" { "GET" } else { method };
        if let Some(handler) = methods.get(method).or_else(|| methods.get(fallback)) {
            return Ok(handler);
        }

        let mut allowed: Vec<&str> = methods.keys().map(String::as_str).collect();
        if methods.contains_key("GET") && !methods.contains_key("HEAD") {
            allowed.push("HEAD");
            allowed.sort_unstable();
        }
        Err(Response::new(405, "no such method here\n").header("Allow", &allowed.join(", ")))
    }
}

/// A running server.
pub struct Server {
    addr: SocketAddr,
    shared: Arc<Shared>,
    accepting: JoinHandle<()>,
}

/// The state shared by all threads.
struct Shared {
    router: Router,
    max_body: u64,
    connections: Mutex<Connections>,
}

#[derive(Default)]
struct Connections {
    stopped: bool,
    next_id: u64,
    /// Each open connection, and whether it is currently handling a request.
    open: BTreeMap<u64, (TcpStream, bool)>,
}

impl Server {
    /// Starts serving on background threads. Request bodies are limited to `max_body` bytes.
    pub fn start(listener: TcpListener, router: Router, max_body: u64) -> Self {
        let addr = listener.local_addr().expect("a listener has an address");
        let shared = Arc::new(Shared {
            router,
            max_body,
            connections: Mutex::default(),
        });
        let thread_shared = shared.clone();
        let accepting = thread::spawn(move || accept(listener, &thread_shared));
        Self {
            addr,
            shared,
            accepting,
        }
    }

    /// Shuts down gracefully (rule 6).
    pub fn shutdown(self) {
        let mut connections = self.shared.connections();
        connections.stopped = true;
        for (stream, is_responding) in connections.open.values() {
            // A connection that is responding closes itself when its response is complete.
            if !is_responding {
                // The connection's thread is blocked in a read.
                wake::shutdown(stream, Shutdown::Both);
            }
        }
        drop(connections);

        // `accept` checks `stopped` whenever a client connects.
        drop(TcpStream::connect(self.addr));
        self.accepting.join().expect("accept does not panic");
    }
}

impl Shared {
    /// Given: locks the connection table.
    fn connections(&self) -> MutexGuard<'_, Connections> {
        self.connections
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Given: records whether a connection is handling a request. Returns `false` if the server is
    /// stopped.
    fn answering(&self, id: u64, answering: bool) -> bool {
        let mut connections = self.connections();
        if let Some((_, now)) = connections.open.get_mut(&id) {
            *now = answering;
        }
        !connections.stopped
    }
}

/// Given: accepts connections until the server is stopped, and serves each on its own thread.
fn accept(listener: TcpListener, shared: &Shared) {
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            let mut connections = shared.connections();
            if connections.stopped {
                break;
            }
            let Ok(other) = stream.try_clone() else {
                continue;
            };
            let id = connections.next_id;
            connections.next_id += 1;
            connections.open.insert(id, (other, false));
            drop(connections);
            scope.spawn(move || {
                // A handler that panics takes down only its own connection.
                catch_unwind(AssertUnwindSafe(|| serve(shared, id, &stream))).ok();
                linger(shared, id, &stream);
                stream.shutdown(Shutdown::Both).ok();
                shared.connections().open.remove(&id);
            });
        }
    });
}

/// Given: performs a lingering close, which shuts down our side and drains whatever the client
/// still sends. Closing a socket with unread data resets the connection, and the client may lose
/// the response (RFC 9112, 9.6).
fn linger(shared: &Shared, id: u64, stream: &TcpStream) {
    const MOST: u64 = 64 << 20;
    stream.shutdown(Shutdown::Write).ok();
    stream.set_read_timeout(Some(Duration::from_secs(5))).ok();
    // From here on, `shutdown` may close the connection.
    if shared.answering(id, false) {
        io::copy(&mut stream.take(MOST), &mut io::sink()).ok();
    }
}

/// Given: a connection and the parser that holds its input.
struct Requests<'a> {
    stream: &'a TcpStream,
    parser: RequestParser,
}

impl Requests<'_> {
    /// Returns the parser's next event or error, or `None` when the connection ends.
    fn next(&mut self) -> io::Result<Option<Result<Event, BadRequest>>> {
        let mut buffer = [0; 16 * 1024];
        loop {
            if let Some(event) = self.parser.next().transpose() {
                return Ok(Some(event));
            }
            match self.stream.read(&mut buffer) {
                Ok(0) => return Ok(None),
                Ok(n) => self.parser.feed(&buffer[..n]),
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
    }
}

/// Given: serves the requests on a connection one at a time.
fn serve(shared: &Shared, id: u64, stream: &TcpStream) {
    stream.set_nodelay(true).ok();
    let mut requests = Requests {
        stream,
        parser: RequestParser::new(shared.max_body),
    };
    while let Ok(true) = exchange(shared, id, &mut requests) {}
}

/// Reads one request and responds to it. Returns whether the connection can take another.
fn exchange(shared: &Shared, id: u64, requests: &mut Requests<'_>) -> io::Result<bool> {
    let mut stream = requests.stream;
    let mut head = None;
    let mut body = Vec::new();
    // Read the whole body even if no handler needs it, because the next request starts after it.
    loop {
        match requests.next()? {
            None => return Ok(false),
            Some(Err(bad)) => {
                // The start of the next request is unknown, so the connection must close.
                let response = Response::new(bad.status, format!("{}\n", reason(bad.status)));
                return write_response(&mut stream, response, Framing::last(head.as_ref()));
            }
            Some(Ok(Event::Head(new))) => {
                if expects_continue(&new) {
                    if let Err(refusal) = shared.router.find(&new.method, new.path()) {
                        // The client may or may not send the body, and we couldn't tell it apart
                        // from a new request.
                        return write_response(&mut stream, refusal, Framing::last(Some(&new)));
                    }
                    stream.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
                }
                head = Some(new);
            }
            Some(Ok(Event::Body(bytes))) => body.extend(bytes),
            Some(Ok(Event::Trailers(_))) => {}
            Some(Ok(Event::End)) => break,
        }
    }

    // Once the connection is marked as answering, `shutdown` lets this response finish.
    let (Some(head), true) = (head, shared.answering(id, true)) else {
        return Ok(false);
    };
    let mut framing = Framing {
        minor: head.minor,
        head_only: head.method == "HEAD",
        keep_alive: keeps_alive(&head),
    };
    let response = match shared.router.find(&head.method, head.path()) {
        Ok(handler) => handler(&Request { head, body }),
        Err(rejection) => rejection,
    };

    // If a shutdown began while the handler ran, this response announces the close.
    framing.keep_alive &= shared.answering(id, true);
    let stays_open = write_response(&mut stream, response, framing)?;
    Ok(shared.answering(id, false) && stays_open)
}

/// Returns whether the client may be waiting for 100 Continue before it sends the body.
fn expects_continue(head: &Head) -> bool {
    let mut expected = head.values("expect");
    head.minor == 1 && expected.any(|value| value.eq_ignore_ascii_case("100-continue"))
}

/// Returns whether the request allows the connection to stay open.
fn keeps_alive(head: &Head) -> bool {
    let has_option = |name: &str| {
        head.values("connection")
            .flat_map(|value| value.split(','))
            .any(|option| option.trim().eq_ignore_ascii_case(name))
    };
    // Connections are persistent by default only since HTTP/1.1.
    !has_option("close") && (head.minor == 1 || has_option("keep-alive"))
}

/// Describes how a response must be sent.
#[derive(Clone, Copy)]
struct Framing {
    /// The request's minor HTTP version.
    minor: u8,
    /// Whether the request method was HEAD.
    head_only: bool,
    keep_alive: bool,
}

impl Framing {
    /// Framing for the response to a request that wasn't fully read, possibly not even its head.
    fn last(head: Option<&Head>) -> Self {
        Self {
            minor: 1,
            head_only: head.is_some_and(|head| head.method == "HEAD"),
            keep_alive: false,
        }
    }
}

/// Writes a response. Returns whether the connection may stay open.
fn write_response(out: &mut impl Write, response: Response, framing: Framing) -> io::Result<bool> {
    // A line break in a value would let it inject headers or a whole response (response splitting).
    let is_unsafe = |(_, value): &(String, String)| value.contains(['\r', '\n', '\0']);
    let Response {
        status,
        headers,
        body,
    } = if response.headers.iter().any(is_unsafe) {
        Response::new(500, "invalid response header value\n")
    } else {
        response
    };

    // 204 No Content and 304 Not Modified never have a body.
    let has_body = status != 204 && status != 304;
    let chunked = matches!(body, Body::Chunks(_)) && framing.minor == 1;
    // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of a streamed body.
    let ends_at_close = matches!(body, Body::Chunks(_)) && framing.minor == 0 && has_body;
    let stays_open = framing.keep_alive && !ends_at_close;

    let mut head = format!(
        "HTTP/1.1 {status} {}\r\nDate: {}\r\n",
        reason(status),
        date()
    );
    // The server sets these itself, because a handler's values could contradict the actual framing.
    let is_reserved = |name: &str| {
        let fields = ["Connection", "Content-Length", "Date", "Transfer-Encoding"];
        fields.iter().any(|field| field.eq_ignore_ascii_case(name))
    };
    for (name, value) in headers.iter().filter(|(name, _)| !is_reserved(name)) {
        head += &format!("{name}: {value}\r\n");
    }

    match &body {
        Body::Full(bytes) if has_body => head += &format!("Content-Length: {}\r\n", bytes.len()),
        Body::Chunks(_) if has_body && chunked => head += "Transfer-Encoding: chunked\r\n",
        _ => {}
    }
    match (stays_open, framing.minor) {
        (false, _) => head += "Connection: close\r\n",
        (true, 0) => head += "Connection: keep-alive\r\n",
        (true, _) => {}
    }

    // The response to HEAD ends here, with the same headers as the response to GET.
    let mut bytes = (head + "\r\n").into_bytes();
    if !has_body || framing.head_only {
        out.write_all(&bytes)?;
        return Ok(stays_open);
    }

    match body {
        Body::Full(body) => {
            bytes.extend(body);
            out.write_all(&bytes)?;
        }
        Body::Chunks(parts) => {
            out.write_all(&bytes)?;
            // An empty chunk would end the body.
            for part in parts.filter(|part| !part.is_empty()) {
                if !chunked {
                    out.write_all(&part)?;
                    continue;
                }
                let mut chunk = format!("{:x}\r\n", part.len()).into_bytes();
                chunk.extend(part);
                chunk.extend(b"\r\n");
                out.write_all(&chunk)?;
            }
            if chunked {
                out.write_all(b"0\r\n\r\n")?;
            }
        }
    }
    Ok(stays_open)
}

/// Given: returns the reason phrase for a status code.
fn reason(status: u16) -> &'static str {
    match status {
        100 => "Continue",
        200 => "OK",
        201 => "Created",
        204 => "No Content",
        304 => "Not Modified",
        400 => "Bad Request",
        404 => "Not Found",
        405 => "Method Not Allowed",
        413 => "Content Too Large",
        414 => "URI Too Long",
        431 => "Request Header Fields Too Large",
        500 => "Internal Server Error",
        501 => "Not Implemented",
        505 => "HTTP Version Not Supported",
        _ => "Unknown",
    }
}

/// Given: returns the current time in the format of the `Date` header:
/// `Sun, 06 Nov 1994 08:49:37 GMT` (RFC 9110, 5.6.7).
fn date() -> String {
    const MONTHS: [(&str, u64); 12] = [
        ("Jan", 31),
        ("Feb", 28),
        ("Mar", 31),
        ("Apr", 30),
        ("May", 31),
        ("Jun", 30),
        ("Jul", 31),
        ("Aug", 31),
        ("Sep", 30),
        ("Oct", 31),
        ("Nov", 30),
        ("Dec", 31),
    ];
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    let now = since.map_or(0, |since| since.as_secs());
    // January 1, 1970 was a Thursday.
    let (mut day, mut year) = (now / 86_400, 1970);
    let weekday = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"][day as usize % 7];
    let leap = |year: u64| {
        let every = |n| year.is_multiple_of(n);
        u64::from(every(4) && (!every(100) || every(400)))
    };
    while day >= 365 + leap(year) {
        day -= 365 + leap(year);
        year += 1;
    }
    let mut month = "";
    for (name, days) in MONTHS {
        month = name;
        let days = days + if name == "Feb" { leap(year) } else { 0 };
        if day < days {
            break;
        }
        day -= days;
    }
    let (hour, minute, second) = (now / 3600 % 24, now / 60 % 60, now % 60);
    let day = day + 1;
    format!("{weekday}, {day:02} {month} {year} {hour:02}:{minute:02}:{second:02} GMT")
}

/// Given: runs your server until you press Ctrl-C.
#[test]
#[ignore = "runs until Ctrl-C"]
fn serve_until_stopped() {
    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let addr = listener.local_addr().expect("it is bound");
    println!("Open http://{addr}/ in a browser, or paste into another terminal:");
    println!("  curl -v http://{addr}/");
    println!("  curl -d hello http://{addr}/echo");
    println!(
        "  printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc 127.0.0.1 {}",
        addr.port()
    );
    let page = format!("<h1>It works</h1><pre>curl -d hello http://{addr}/echo</pre>\n");
    let router = Router::default()
        .route("GET", "/", move |_| {
            Response::new(200, page.as_str()).header("Content-Type", "text/html")
        })
        .route("POST", "/echo", |request| {
            Response::new(200, request.body.clone())
        });
    let _server = Server::start(listener, router, 1 << 20);
    loop {
        thread::park();
    }
}

#[cfg(test)]
mod tests;
