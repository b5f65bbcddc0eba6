//! Protocol framing, for this crate's clients and for proxies and fakes.

pub mod postgres;
pub mod redis;
mod timed;

pub use http_wire as http;
pub use timed::Timed;
