//! Adds parameters and SQLSTATEs to the PostgreSQL client of `http-tests`.

use std::io;

use http_tests::wire::postgres::row;
use http_tests::{Rows, Session};

pub(crate) const URL_VARIABLE: &str = "BACKLINGS_POSTGRES_URL";
const MAX_ROWS: usize = 20_000;
const DEADLOCK_DETECTED: &str = "40P01";

/// The OID of a parameter's type, and its value as text.
pub(crate) type Parameter = (u32, String);

/// Why a statement failed.
#[derive(Debug)]
pub struct SqlError {
    /// The SQLSTATE, which is empty if the error didn't come from the server.
    pub code: String,
    /// The message, with the server's hint.
    pub message: String,
    /// The number of characters in the statement before the error.
    pub(crate) position: usize,
}

impl SqlError {
    /// Returns an error that didn't come from the server.
    pub fn new(message: impl Into<String>) -> Self {
        Self {
            code: String::new(),
            message: message.into(),
            position: 0,
        }
    }

    fn decode(body: &[u8]) -> Self {
        let text = String::from_utf8_lossy(body);
        let field = |tag| text.split('\0').find_map(|it| it.strip_prefix(tag));
        let position = field('P').and_then(|it| it.parse::<usize>().ok());
        let hint = match field('C') {
            // The server's own hint only refers to its log.
            Some(DEADLOCK_DETECTED) => Some(
                "Each session holds a lock that the other needs. Take locks in the same order.",
            ),
            _ => field('H'),
        };
        Self {
            code: field('C').unwrap_or_default().into(),
            message: Vec::from_iter(field('M').into_iter().chain(hint)).join(". "),
            position: position.map_or(0, |it| it.saturating_sub(1)),
        }
    }
}

impl From<io::Error> for SqlError {
    fn from(error: io::Error) -> Self {
        Self::new(format!("the connection to PostgreSQL failed: {error}"))
    }
}

/// The rows of a result, as text. NULL is `NULL`.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Outcome(pub Rows);

impl Outcome {
    /// Formats the rows as `1, 2`, as `(1, a), (2, b)` or as `no rows`.
    pub fn text(&self) -> String {
        if self.0.is_empty() {
            return "no rows".into();
        }
        let rows = self.0.iter().map(|row| match &row[..] {
            [value] => value.clone(),
            values => format!("({})", values.join(", ")),
        });
        Vec::from_iter(rows).join(", ")
    }

    /// Like [`Self::text`], for rows that may be in any order.
    pub fn sorted(mut self) -> String {
        self.0.sort();
        self.text()
    }
}

/// A session. Dropping it rolls back its transaction.
pub struct Connection {
    session: Session,
    /// The process ID of the session's backend.
    pub pid: String,
    /// Whether the last call to `execute` left a transaction open.
    pub(crate) in_transaction: bool,
}

impl Connection {
    pub(crate) fn open(schema: &str, application: &str) -> Self {
        let mut session = Session::connect(&crate::url(URL_VARIABLE))
            .unwrap_or_else(|error| panic!("the tests can't connect to PostgreSQL: {error}"));
        let pid = session.query(&format!(
            "SET search_path = {schema}; SET application_name = {application};
             SET deadlock_timeout = '10ms'; SELECT pg_backend_pid()"
        ));
        Self {
            session,
            pid: Outcome(pid).text(),
            in_transaction: false,
        }
    }

    /// Runs the test's own statements, and fails the test on an error.
    #[track_caller]
    pub fn run(&mut self, sql: &str) {
        self.session.query(sql);
    }

    /// Runs one statement with the extended query protocol. Returns `None` unless it is a query or
    /// has a `RETURNING` clause.
    pub(crate) fn execute(
        &mut self,
        sql: &str,
        parameters: &[Parameter],
    ) -> Result<Option<Outcome>, SqlError> {
        self.send(sql, parameters)?;
        let (mut rows, mut error) = (None, None);
        loop {
            let (kind, body) = self.session.receive()?;
            match (kind, &mut rows) {
                (b'T', _) => rows = Some(Rows::new()),
                (b'D', Some(rows)) if rows.len() < MAX_ROWS => rows.extend(row(&body, "NULL")),
                (b'D', _) => {
                    return Err(SqlError::new(format!(
                        "the result has over {MAX_ROWS} rows"
                    )));
                }
                (b'E', _) => error = Some(SqlError::decode(&body)),
                (b'Z', _) => {
                    self.in_transaction = body != b"I";
                    return error.map_or(Ok(rows.map(Outcome)), Err);
                }
                _ => {}
            }
        }
    }

    /// Sends Parse, Bind, Describe, Execute and Sync, for the unnamed statement and in text format.
    pub(crate) fn send(&mut self, sql: &str, parameters: &[Parameter]) -> io::Result<()> {
        let count = (parameters.len() as u16).to_be_bytes();
        let mut parse = [b"\0", sql.as_bytes(), b"\0", &count].concat();
        let mut bind = [&[0; 4][..], &count].concat();
        for (oid, value) in parameters {
            parse.extend(oid.to_be_bytes());
            bind.extend((value.len() as u32).to_be_bytes());
            bind.extend(value.bytes());
        }
        bind.extend([0; 2]);
        self.session.send(b"P", &parse)?;
        self.session.send(b"B", &bind)?;
        self.session.send(b"D", b"P\0")?;
        self.session.send(b"E", &[0; 5])?;
        self.session.send(b"S", b"")
    }
}
