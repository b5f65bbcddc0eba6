//! Tests of SQL and Lua on real servers.
