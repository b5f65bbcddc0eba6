//! A replicated key-value store whose nodes do no I/O of their own.

mod kv;
mod log;
mod message;
pub mod node;
pub mod protocol;
mod raft;
