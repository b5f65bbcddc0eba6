use std::io::{self, Write};
use std::sync::{Arc, Mutex};

use clock::Clock;
use serde_json::{Map, Value};

pub const SECRETS: [&str; 3] = ["password", "token", "authorization"];

/// Levels are ordered: `Level::Debug < Level::Info`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Debug,
    Info,
    Warn,
    Error,
}

impl Level {
    /// Provided. Returns the name used in the log line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Debug => "debug",
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }
}

pub struct Logger<W> {
    out: Arc<Mutex<W>>,
    /// `now()` returns a `Duration`. Clones share the same time.
    clock: Clock,
    least: Level,
    fields: Map<String, Value>,
}

impl<W: Write> Logger<W> {
    /// Provided. Creates a logger with no fields.
    pub fn new(out: W, clock: Clock, least: Level) -> Self {
        Self {
            out: Arc::new(Mutex::new(out)),
            clock,
            least,
            fields: Map::new(),
        }
    }

    /// Writes one line, unless `level` is below the minimum level.
    pub fn log(&self, level: Level, msg: &str, fields: &[(&str, Value)]) -> io::Result<()> {
        // Check the level first, so that a disabled call costs almost nothing.
        if level < self.least {
            return Ok(());
        }

        // The standard keys go in last, so that a field can't overwrite them.
        let mut event = self.merged(fields);
        event.insert("ts".into(), (self.clock.now().as_millis() as u64).into());
        event.insert("level".into(), level.name().into());
        event.insert("msg".into(), msg.into());

        let mut event = Value::Object(event);
        redact(&mut event);

        // Format before taking the lock, so that other threads wait only for the write. Holding the
        // lock for the whole line keeps their lines from being interleaved.
        let line = format!("{event}\n");
        self.out.lock().unwrap().write_all(line.as_bytes())
    }

    /// Returns a child logger that adds these fields to every line.
    pub fn child(&self, fields: &[(&str, Value)]) -> Self {
        Self {
            out: Arc::clone(&self.out),
            clock: self.clock.clone(),
            least: self.least,
            fields: self.merged(fields),
        }
    }

    /// Returns this logger's fields, with `fields` replacing those that have the same key.
    fn merged(&self, fields: &[(&str, Value)]) -> Map<String, Value> {
        let mut merged = self.fields.clone();
        for (key, value) in fields {
            merged.insert(key.to_string(), value.clone());
        }
        merged
    }
}

/// Replaces secrets at any depth, because they are often nested inside a logged request.
fn redact(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields {
                if SECRETS.iter().any(|word| key.eq_ignore_ascii_case(word)) {
                    *value = "***".into();
                } else {
                    redact(value);
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(redact),
        _ => {}
    }
}

#[cfg(test)]
mod tests;
