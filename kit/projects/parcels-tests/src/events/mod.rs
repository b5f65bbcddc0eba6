//! The fixtures for the Kafka stages: a [`Producer`] with its topic, and a consumer [`Group`].

mod demo;
mod group;
mod notifier;
mod producer;
mod topics;
mod waiting;

pub use demo::{serve_consumers, serve_producer};
pub use group::{Group, Member};
pub use notifier::{Delivery, Reply};
pub use producer::Producer;
pub use topics::{PARTITIONS, Writes, check_acks, decode, describe, list, new_event, record_of};
pub use waiting::wait_for_kafka;
