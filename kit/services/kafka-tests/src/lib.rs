//! Tests a program that uses Apache Kafka, whichever client library it has.
//!
//! A test creates a [`Topic`] on the lab's broker, and gives the program the address of a [`Proxy`]:
//!
//! ```no_run
//! use kafka_tests::{Broker, Proxy, Record, Topic};
//!
//! let broker = Broker::from_env();
//! let topic = Topic::create(broker, "orders", 3);
//! let proxy = Proxy::start(broker);
//! topic.append(0, &[Record::new("order-1", "paid")]);
//!
//! // Run a consumer of `topic.name()` that connects to `proxy.address()`.
//!
//! assert_eq!(topic.committed_offset("billing", 0), Some(1));
//! ```
//!
//! The cluster must have a single node, without TLS or authentication.

mod batch;
mod broker;
mod frame;
mod group;
mod partitioner;
mod proxy;
mod record;
mod request;
mod topic;

pub use broker::Broker;
pub use partitioner::partition_for;
pub use proxy::Proxy;
pub use record::{RawRecord, Record, StoredRecord};
pub use request::Request;
pub use topic::Topic;
