//! What surrounds a service in production, for tests that use [`http_tests`] and inject faults.
//!
//! Everything here listens on a free loopback port, and stops when it's dropped. Faults are tied to
//! events, such as the third call or a particular statement, and never to time.

pub mod audit;
pub mod balancer;
pub mod client;
pub mod fake;
pub mod hold;
mod http;
pub mod locks;
pub mod postgres;
pub mod redis;
pub mod registry;
pub mod relay;
pub mod server;
pub mod tcp;
