//! A blocking gRPC client and server on top of `h2`.
//!
//! A gRPC library would enforce deadlines, reconnect, and turn a broken connection into a status, and so
//! hide what the learner's service did.

mod call;
mod client;
mod dependency;
mod incoming;
mod runtime;
mod server;
mod status;
#[cfg(test)]
mod tests;
mod wire;

use std::fmt::Display;

use prost::Message;

pub use call::Call;
pub use client::Client;
pub use dependency::Dependency;
pub use incoming::Incoming;
pub(crate) use server::Server;
pub use status::{Code, Status};

/// The request of a method.
pub trait Rpc: Message + Default + Display + 'static {
    /// The method's HTTP path.
    const PATH: &str;

    /// The message that the method returns or streams.
    type Response: Message + Default + Display + Clone;

    /// Returns the method's name, without its service.
    fn method() -> &'static str {
        Self::PATH.rsplit('/').next().unwrap_or_default()
    }
}

/// Implements [`Rpc`].
macro_rules! rpc {
    ($path:literal: $request:ty => $response:ty) => {
        impl $crate::grpc::Rpc for $request {
            const PATH: &str = $path;
            type Response = $response;
        }
    };
}

pub(crate) use rpc;
