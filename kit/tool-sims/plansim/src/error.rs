//! Planning errors.

use simkit::limitation;
use std::fmt;

/// The category of an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// An expression failed for these particular values. This is the only kind that `try` and `can`
    /// catch.
    Value,
    /// The configuration is invalid.
    Invalid,
    /// A `validation`, `precondition` or `postcondition` failed.
    Refused,
    /// The simulator does not support this feature.
    Limit,
}

/// A planning error and its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The category of the error.
    pub kind: Kind,
    /// What went wrong.
    pub message: String,
    place: Option<String>,
    rewrite: &'static str,
}

pub(crate) type Result<T> = std::result::Result<T, Error>;

impl Kind {
    pub(crate) fn error(self, message: impl Into<String>) -> Error {
        Error {
            kind: self,
            message: message.into(),
            place: None,
            rewrite: "",
        }
    }
}

/// Returns a [`Kind::Limit`] error. `rewrite` says how to do without `what`.
pub(crate) fn unsupported<T>(what: impl Into<String>, rewrite: &'static str) -> Result<T> {
    Err(Error {
        rewrite,
        ..Kind::Limit.error(what)
    })
}

impl Error {
    /// Adds a location unless the error already has a more specific one. Once an error leaves its
    /// expression, it can no longer be caught.
    pub(crate) fn at(mut self, place: String) -> Self {
        self.place.get_or_insert(place);
        if self.kind == Kind::Value {
            self.kind = Kind::Invalid;
        }
        self
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(place) = &self.place {
            write!(f, "{place}: ")?;
        }
        match self.kind {
            Kind::Limit => f.write_str(&limitation::message(&self.message, self.rewrite)),
            _ => f.write_str(&self.message),
        }
    }
}

impl std::error::Error for Error {}

/// Returns early with an error of the given kind and a formatted message.
macro_rules! fail {
    ($kind:ident, $($message:tt)+) => {
        return Err($crate::Kind::$kind.error(format!($($message)+)))
    };
}
pub(crate) use fail;
