//! The payments service, its provider and the broker, for the tests of Conduit's third part.

pub mod harness;
pub mod payments;
pub mod provider;
pub mod serve;
pub mod site;
pub mod standby;
pub mod tips;
