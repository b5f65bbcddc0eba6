//! A RabbitMQ client and a fault-injecting proxy for tests that use [`http_tests`].
//!
//! ```no_run
//! use std::time::Duration;
//! use rabbitmq_tests::{Broker, Step};
//! use http_tests::Launch;
//!
//! let broker = Broker::start();
//! let stall = broker.stall_at(|event| event.step == Step::Publish);
//! let launch = Launch::new().env("AMQP_URL", broker.url());
//! let service = launch.env("AMQP_PREFIX", broker.prefix()).start();
//! // Make the service publish something, and then:
//! assert!(stall.wait(Duration::from_secs(10)).is_some());
//! broker.restart(); // The message is gone, and the service never got a confirm.
//! ```
//!
//! All tests share the broker at `BACKLINGS_RABBITMQ_URL`, so each [`Broker`] has a prefix for the
//! names of its exchanges and queues, and deletes them when it's dropped.
//!
//! # Limitations
//!
//! This crate speaks AMQP 0-9-1 without TLS, in the default virtual host. A restart is simulated, and
//! resembles a crash: clients get no `connection.close`. The commit of an AMQP transaction isn't
//! reported as a [`Step::Confirm`].

mod broker;
mod client;
mod event;
mod proxy;
mod session;
mod wire;

pub use broker::Broker;
pub use event::{Event, Message, Step};
pub use proxy::Stall;
