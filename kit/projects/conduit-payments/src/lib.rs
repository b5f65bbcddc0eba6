//! The payments service, its provider and the broker, for the tests of Conduit's last six stages.

pub mod blocked_writes;
pub mod events;
pub mod outside_services;
pub mod payments_api;
pub mod payments_harness;
pub mod processes;
pub mod provider;
pub mod serve;
pub mod standby;
pub mod statement_sweep;
pub mod timing;
pub mod tipping_site;
pub mod tips_api;
