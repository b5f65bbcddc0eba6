//! Tests the `orders` project: Lambda functions in any language, against [`awssim`].
//!
//! The learner's program gets its events from Lambda's Runtime API, and makes its calls with a real
//! SDK. The test's own thread responds to each call, so it can fail any of them, or hold one back
//! while a second process runs. After every call, it checks the rules that must always hold.
//!
//! ```no_run
//! use orders_tests::{Function, Stage};
//!
//! Stage::Stock.with_each_fault(Function::ReserveStock, |shop| {
//!     shop.place("a", "visa", &[("book", 2)]);
//!     shop.settle();
//!     shop.expect_state("a", "reserved");
//! });
//! ```
//!
//! Every scenario has an account of its own, but cold starts and `setup` would dominate the run
//! time. Processes are therefore reused, and the calls of the first `setup` are replayed.
//!
//! No process inherits the learner's AWS or proxy settings. See `isolation.rs`.

mod bank;
mod call;
mod delivery;
mod deploy;
mod environment;
mod fault;
mod invariants;
mod invocation;
mod isolation;
mod model;
mod scenarios;
mod serve;
mod shop;
mod stage;
mod trace;

pub use awssim::arn;
pub use awssim::http::Request;
pub use call::Call;
pub use fault::Fault;
pub use invocation::Invocation;
pub use model::Order;
pub use shop::{Reply, Shop, order_request};
pub use stage::{Function, Stage};
