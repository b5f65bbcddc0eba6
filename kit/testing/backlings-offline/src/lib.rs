//! Keeps real tools away from the network and from the learner's accounts, in the labs and in
//! `run --real`.

mod blackhole;
pub mod hcl;

pub use blackhole::Blackhole;
