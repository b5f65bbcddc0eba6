//! Black-box tests for an API gateway. A test plays both the clients and the backends.
//!
//! A client sends a *request* to the gateway, and the gateway makes *calls* to backends. A backend holds
//! each call until the test replies to it, so the test decides the order of events:
//!
//! ```no_run
//! use gateway_tests::{Gateway, OK, Reply, get};
//! use serde_json::json;
//!
//! let gateway = Gateway::orders(json!({"backends": ["a", "b"]}));
//! let (first, call) = gateway.hold(&get("/orders"));
//! gateway.expect(&get("/orders"), &[Reply::Close], 502);
//! call.reply(OK);
//! first.expect(&[], 200);
//! ```
//!
//! The header `X-Test-Request` tells which request a call belongs to. Each backend connection carries one
//! call, because Go's transport and others silently resend a GET that fails on a reused connection.
//!
//! A failure prints the last events, the configuration and the gateway's log. Its panic message contains
//! only what the test expected, so it's the same for every implementation.

mod backend;
mod call;
mod config;
mod gateway;
mod interval;
mod message;
mod pending;
mod report;
mod request;
mod scenarios;
mod serve;
mod traffic;

pub use call::{Call, OK, Reply, Trickle};
pub use config::{NEVER_MS, health_check, retry};
pub use gateway::Gateway;
pub use interval::{sleep_until, with_interval};
pub use message::{CHUNKED, LARGE, Message, chunk};
pub use pending::{Outcome, Pending};
pub use request::{Request, get, request};
pub use scenarios::CROWD;
pub use serve::serve;
