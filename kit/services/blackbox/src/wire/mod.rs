//! Protocol framing, for this crate's clients and for proxies and fakes.

pub mod http;
pub mod postgres;
pub mod redis;
mod timed;

pub use timed::Timed;
