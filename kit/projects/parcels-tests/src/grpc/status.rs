//! How a call ended.

use std::fmt::{self, Display, Formatter};

use http::HeaderMap;
use percent_encoding::percent_decode_str;

use super::wire;

/// A gRPC status code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[expect(missing_docs, reason = "gRPC defines the codes")]
pub enum Code {
    Ok = 0,
    Cancelled = 1,
    Unknown = 2,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    AlreadyExists = 6,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    Aborted = 10,
    OutOfRange = 11,
    Unimplemented = 12,
    Internal = 13,
    Unavailable = 14,
    DataLoss = 15,
    Unauthenticated = 16,
}

impl Display for Code {
    /// Writes the name that gRPC's documentation uses, such as `NOT_FOUND`.
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        for (index, letter) in format!("{self:?}").char_indices() {
            if index > 0 && letter.is_uppercase() {
                formatter.write_str("_")?;
            }
            write!(formatter, "{}", letter.to_ascii_uppercase())?;
        }
        Ok(())
    }
}

/// The outcome of a call.
#[derive(Clone, Debug)]
pub struct Status {
    /// The server's code, or `Unknown` if it sent none.
    pub code: Code,
    /// The server's message, or the reason why there is no status.
    pub message: String,
    /// This is `false` if the connection or the stream broke instead.
    pub is_from_server: bool,
}

impl Status {
    pub(super) fn parse(trailers: &HeaderMap) -> Option<Self> {
        let number: i32 = wire::header(trailers, "grpc-status")?.parse().ok()?;
        let message = wire::header(trailers, "grpc-message").unwrap_or_default();

        Some(Self {
            code: Code::try_from(number).unwrap_or(Code::Unknown),
            message: percent_decode_str(&message).decode_utf8_lossy().into(),
            is_from_server: true,
        })
    }

    pub(super) fn missing(reason: impl Display) -> Self {
        Self {
            code: Code::Unknown,
            message: reason.to_string(),
            is_from_server: false,
        }
    }
}

impl Display for Status {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        if !self.is_from_server {
            write!(formatter, "no gRPC status ({})", self.message)
        } else if self.message.is_empty() || self.code == Code::Ok {
            write!(formatter, "{}", self.code)
        } else {
            write!(formatter, "{} {:?}", self.code, self.message)
        }
    }
}
