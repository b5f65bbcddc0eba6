//! Runs a learner's Lua script on Redis.

use std::io::{self, BufRead, BufReader, Write};
use std::net::TcpStream;
use std::sync::{Mutex, MutexGuard};
use std::{fmt, thread};

use http_tests::{lock, wire};

use crate::{TIME_LIMIT, lua};

const URL_VARIABLE: &str = "BACKLINGS_REDIS_URL";

/// The number of key prefixes so far. A test holds this lock during its turn.
static PREFIXES: Mutex<u32> = Mutex::new(0);

/// A RESP2 reply, which is displayed as a Lua value.
#[derive(Debug)]
pub enum Reply {
    /// A missing value, or Lua's `false`.
    Nil,
    /// A number.
    Integer(i64),
    /// A simple string or a bulk string.
    Bytes(Vec<u8>),
    /// An error's message.
    Error(String),
    /// An array, or a Lua table.
    Array(Vec<Reply>),
}

impl Reply {
    fn read(reader: &mut impl BufRead) -> io::Result<Self> {
        let line = reader
            .lines()
            .next()
            .ok_or(io::ErrorKind::UnexpectedEof)??;
        let (kind, rest) = line.split_at_checked(1).ok_or(io::ErrorKind::InvalidData)?;
        Ok(match (kind, rest.parse::<usize>()) {
            ("+", _) => Self::Bytes(rest.into()),
            ("-", _) => Self::Error(rest.into()),
            (":", _) => Self::Integer(rest.parse().map_err(io::Error::other)?),
            ("$", Ok(length)) => {
                let mut bytes = vec![0; length + 2];
                reader.read_exact(&mut bytes)?;
                bytes.truncate(length);
                Self::Bytes(bytes)
            }
            ("*", Ok(length)) => Self::Array(
                (0..length)
                    .map(|_| Self::read(reader))
                    .collect::<Result<_, _>>()?,
            ),
            _ => Self::Nil,
        })
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => write!(out, "nil"),
            Self::Integer(number) => write!(out, "{number}"),
            Self::Bytes(bytes) => write!(out, "{:?}", String::from_utf8_lossy(bytes)),
            Self::Error(message) => write!(out, "an error: {message}"),
            Self::Array(items) => {
                let items = Vec::from_iter(items.iter().map(Self::to_string));
                write!(out, "{{{}}}", items.join(", "))
            }
        }
    }
}

/// A connection with a key prefix of its own.
pub struct Redis {
    server: BufReader<TcpStream>,
    turn: MutexGuard<'static, u32>,
    /// A script that doesn't compile leaves no keys to inspect.
    has_syntax_error: bool,
}

impl Redis {
    /// Waits for the test's turn, and connects.
    pub fn connect() -> Self {
        let mut turn = lock(&PREFIXES);
        *turn += 1;
        let server = wire::redis::connect(&crate::url(URL_VARIABLE))
            .and_then(|it| it.get_ref().set_read_timeout(Some(TIME_LIMIT)).map(|()| it))
            .unwrap_or_else(|error| panic!("the tests can't connect to Redis: {error}"));
        Self {
            server,
            turn,
            has_syntax_error: false,
        }
    }

    /// Prints the redis-cli command and `advice`, for `serve_until_stopped`.
    pub fn serve(advice: &str) -> ! {
        crate::serve(URL_VARIABLE, advice)
    }

    /// Adds the test's prefix to `name`.
    pub fn key(&self, name: &str) -> String {
        format!("lab:{}:{}:{name}", std::process::id(), *self.turn)
    }

    /// Runs a command.
    #[track_caller]
    pub fn command(&mut self, words: &[&str]) -> Reply {
        match self.try_command(words) {
            Ok(reply) => reply,
            Err(error) => panic!(
                "Redis didn't reply to {} within {TIME_LIMIT:?}: {error}",
                words[0]
            ),
        }
    }

    fn try_command(&mut self, words: &[&str]) -> io::Result<Reply> {
        self.server
            .get_mut()
            .write_all(&wire::redis::encode(words))?;
        Reply::read(&mut self.server)
    }

    /// Runs a command that returns an integer.
    #[track_caller]
    pub fn integer(&mut self, words: &[&str]) -> i64 {
        match self.command(words) {
            Reply::Integer(number) => number,
            other => panic!("the test's {} returned {other}", words[0]),
        }
    }

    /// Runs the script in the learner's `file` with one key. An endless loop becomes an error.
    #[track_caller]
    pub fn eval(&mut self, file: &str, key: &str, arguments: &[i64]) -> Reply {
        let source = lua::with_step_limit(learner_files::read(file));
        let arguments = Vec::from_iter(arguments.iter().map(i64::to_string));
        let mut words = vec!["EVAL", &source, "1", key];
        words.extend(arguments.iter().map(String::as_str));
        match self.command(&words) {
            Reply::Error(message) => {
                self.has_syntax_error = message.contains("Error compiling");
                if let Some(advice) = lua::advice(learner_files::read(file), &message) {
                    learner_files::note(&format!("{file}: {advice}"));
                }
                Reply::Error(
                    without_hash(&message)
                        .replace("user_script", file)
                        .replace("'__step'", "'return'"),
                )
            }
            reply => reply,
        }
    }
}

impl Drop for Redis {
    fn drop(&mut self) {
        if thread::panicking() && !self.has_syntax_error {
            let pattern = self.key("*");
            let persist = "for _, key in ipairs(redis.call('KEYS', ARGV[1])) do redis.call('PERSIST', key) end";
            // An error must not hide the test's own failure.
            self.try_command(&["EVAL", persist, "0", &pattern]).ok();
            eprintln!("this was kept without TTLs; in redis-cli, run: KEYS {pattern}");
        }
    }
}

/// Shortens `MESSAGE script: HASH, on @user_script:LINE.`
fn without_hash(error: &str) -> String {
    match error.rsplit_once(" script: ").zip(error.rsplit_once('@')) {
        Some(((message, _), _)) if message.contains("user_script") => message.into(),
        Some(((message, _), (_, place))) => format!("{}: {message}", place.trim_end_matches('.')),
        None => error.into(),
    }
}
