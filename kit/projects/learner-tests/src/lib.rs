//! Runs a learner's own API tests, in order to find out which bugs they notice.
//!
//! ```no_run
//! use http_tests::Launch;
//!
//! learner_tests::run(Launch::new()).expect_pass();
//! let run = learner_tests::run_with(Launch::new(), |request| {
//!     let mut response = request.send()?;
//!     response.status = 200;
//!     Ok(response)
//! });
//! assert!(!run.passed(), "your tests don't check any status code");
//! ```
//!
//! With `learner_tests = true` in `exercise.toml`, backlings puts the project's `test` command in
//! `BACKLINGS_PROJECT_TEST`. Each run gets a new service with no data, so the learner's tests may use
//! fixed names. `BASE_URL` always points to a proxy, so a run with a bug looks like any other.
//!
//! [`expect_noticed`] checks that the tests fail with one of the [`bugs`].
//! [`expect_regression_test`] and the [`ticket`] module are for tickets.

pub mod bugs;
mod http;
mod injector;
mod mutation;
mod proxy;
mod regression;
mod run;
pub mod ticket;

pub use http::{Request, Response};
pub use injector::{Bug, Injector};
pub use mutation::{expect_baseline_pass, expect_noticed};
pub use regression::expect_regression_test;
pub use run::{Run, run, run_with};
