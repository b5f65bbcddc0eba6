//! A proxy that records the statements that reach PostgreSQL, and can pause or cut them.
//!
//! ```no_run
//! use std::time::Duration;
//! use fault_injection::postgres::Proxy;
//!
//! let proxy = Proxy::start("postgres://postgres:secret@127.0.0.1:5432/shop");
//! // Start the service with `proxy.url()`, and then:
//! let hold = proxy.hold_commit_response();
//! // Send a write from another thread, and then:
//! assert!(hold.wait(Duration::from_secs(10)));
//! hold.cut(); // The write is committed, but the service never finds out.
//! ```
//!
//! The proxy understands the simple and the extended query protocol, including pipelines. It declines
//! TLS, as a server without a certificate does. For an outage, use [`crate::tcp::Proxy`].

mod plan;
mod session;
mod sql;
mod startup;
mod sweep;

use std::io::{self, BufReader, Write as _};
use std::mem;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use http_tests::lock;
use http_tests::wire::postgres::Message;

pub use plan::{LOG_PLANS, Plan, SIMULATE_LARGE_TABLES, Scan};
use session::{Event, Session};
use sql::WritingFunctions;
pub use sql::{is_housekeeping, is_write};
pub use sweep::Round;

pub use crate::hold::Cut;
use crate::hold::{Hold, Holds};
use crate::relay::{Link, Relay, parse_url};

/// One execution of a statement that succeeded.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Statement {
    /// The SQL, on one line and without comments. Statements that were sent in one string all have
    /// that whole string.
    pub sql: String,
    /// The number of rows that the server returned.
    pub rows: usize,
}

/// A proxy for one PostgreSQL database.
pub struct Proxy {
    url: String,
    server_url: String,
    relay: Relay,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    statements: Mutex<Vec<Statement>>,
    plans: Mutex<Vec<Plan>>,
    functions: Mutex<WritingFunctions>,
    before_statement: Holds,
    before_response: Holds,
    after_commit: Holds,
}

impl Proxy {
    /// Starts a proxy for the database at `url`.
    pub fn start(url: &str) -> Self {
        let shared = Arc::new(Shared::default());
        let for_links = shared.clone();
        let server = parse_url(url);
        let relay = Relay::start(server.address, move |link| {
            let session = Mutex::default();
            link.run(
                || for_links.forward_requests(link, &session),
                || for_links.forward_responses(link, &session),
            );
        });
        Self {
            url: server.via(relay.address()),
            server_url: url.into(),
            relay,
            shared,
        }
    }

    /// Returns the URL that reaches the database through the proxy.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        self.relay.address()
    }

    /// Returns the statements that have completed since the last call. A statement is recorded
    /// before the client receives its result.
    pub fn take_statements(&self) -> Vec<Statement> {
        mem::take(&mut lock(&self.shared.statements))
    }

    /// Returns the plans that have arrived since the last call, including those of triggers. The
    /// database needs [`LOG_PLANS`]. The client never sees them.
    pub fn take_plans(&self) -> Vec<Plan> {
        mem::take(&mut lock(&self.shared.plans))
    }

    /// Holds the next statement whose SQL `matches`, before the server receives it.
    pub fn hold_statement(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Hold {
        self.shared.before_statement.add(matches)
    }

    /// Closes the connection that sends the next statement whose SQL `matches`, before the server
    /// receives it.
    pub fn cut_statement(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Cut {
        self.shared.before_statement.add_cut(matches)
    }

    /// Holds the result of the next successful statement whose SQL `matches`.
    pub fn hold_response(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Hold {
        self.shared.before_response.add(matches)
    }

    /// Holds the response to the next commit of a transaction that contains a write, whether that
    /// is a `COMMIT` or a single statement in autocommit mode. Calling a function that writes counts,
    /// if the function exists by now.
    pub fn hold_commit_response(&self) -> Hold {
        if !self.shared.after_commit.is_armed() {
            // While the server is down, the functions that are already known will do.
            self.find_writing_functions().ok();
        }
        self.shared.after_commit.add(|_| true)
    }

    fn find_writing_functions(&self) -> io::Result<()> {
        let rows =
            http_tests::Session::connect(&self.server_url)?.try_query(WritingFunctions::QUERY)?;
        *lock(&self.shared.functions) = WritingFunctions::from_rows(rows);
        Ok(())
    }
}

impl Shared {
    fn forward_requests(&self, link: &Link, session: &Mutex<Session>) -> io::Result<()> {
        let mut client = BufReader::new(&link.client);
        let startup = startup::read(&mut client, &link.client)?;
        (&link.server).write_all(&startup)?;
        let mut batch = Vec::new();
        loop {
            let message = Message::read(&mut client)?;
            let sql = lock(session).request(&message);
            if let Some(sql) = sql {
                self.before_statement.pass(&sql)?;
            }
            batch.extend(message.bytes());
            if client.buffer().is_empty() {
                (&link.server).write_all(&mem::take(&mut batch))?;
            }
        }
    }

    fn forward_responses(&self, link: &Link, session: &Mutex<Session>) -> io::Result<()> {
        let mut server = BufReader::new(&link.server);
        // Messages that arrive together are forwarded together, so that a hold on the last one of
        // a response also keeps the client from seeing the others.
        let mut batch = Vec::new();
        loop {
            let message = Message::read(&mut server)?;
            let event = lock(session).response(&message, &lock(&self.functions));
            if !matches!(event, Some(Event::Plan(_))) {
                batch.extend(message.bytes());
            }
            match event {
                Some(Event::Completed(statement)) => {
                    lock(&self.statements).push(statement.clone());
                    self.before_response.pass(&statement.sql)?;
                }
                Some(Event::Committed) => self.after_commit.pass("COMMIT")?,
                Some(Event::Plan(plan)) => lock(&self.plans).push(plan),
                None => {}
            }
            if server.buffer().is_empty() {
                (&link.client).write_all(&mem::take(&mut batch))?;
            }
        }
    }
}
