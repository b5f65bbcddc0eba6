//! Planning errors.

use crate::syntax::Source;
use hcl_edit::Span;
use learner_files::Place;
use sim_common::limitation;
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
    culprit: Culprit,
}

/// What is known about the text that caused an error.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Culprit {
    Unknown,
    /// It starts at this offset, in a file that only the caller knows.
    Offset(usize),
    /// The error has left its declaration, with or without a line of the learner's.
    Settled(Option<Box<Place>>),
}

pub(crate) type Result<T> = std::result::Result<T, Error>;

impl Kind {
    pub(crate) fn error(self, message: impl Into<String>) -> Error {
        Error {
            kind: self,
            message: message.into(),
            place: None,
            rewrite: "",
            culprit: Culprit::Unknown,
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
        if !matches!(self.culprit, Culprit::Settled(_)) {
            self.culprit = Culprit::Settled(None);
        }
        if self.kind == Kind::Value {
            self.kind = Kind::Invalid;
        }
        self
    }

    /// Attributes the error to an expression or a block, unless it is about a part of that.
    pub(crate) fn near(mut self, item: &impl Span) -> Self {
        let Some(span) = item.span() else {
            return self;
        };
        match self.culprit {
            Culprit::Settled(_) => {}
            Culprit::Offset(offset) if span.contains(&offset) => {}
            _ => self.culprit = Culprit::Offset(span.start),
        }
        self
    }

    /// Says which file the item that was passed to [`Self::near`] is in.
    pub(crate) fn in_source(self, source: Option<&Source>) -> Self {
        match self.culprit {
            Culprit::Offset(offset) => self.on(source.and_then(|it| it.place_at(offset))),
            _ => self,
        }
    }

    pub(crate) fn on(mut self, line: Option<Place>) -> Self {
        self.culprit = Culprit::Settled(line.map(Box::new));
        self
    }

    /// Makes an error in an argument's value one that can't be caught.
    pub(crate) fn in_argument(self, name: &str) -> Self {
        Self {
            kind: Kind::Invalid,
            message: format!("`{name}`: {}", self.message),
            ..self
        }
    }

    /// Tells backlings the learner's line, if it is known.
    pub(crate) fn blame(&self) {
        if let Culprit::Settled(Some(line)) = &self.culprit {
            line.blame(self);
        }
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
