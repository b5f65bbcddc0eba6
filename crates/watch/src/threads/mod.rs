//! The threads that judge code and read keys and signals, and their messages to the event loop.

pub(crate) mod background;
pub(crate) mod input;
pub(crate) mod message;
pub(crate) mod worker;
