//! The requests and checks that the stages of httpd share.
//!
//! A request is plain bytes, so that a test can break any rule of HTTP. An [`Expect`] describes the
//! response that it must get:
//!
//! ```no_run
//! use httpd_tests::{Expect, Http, check, get};
//! use tcp_tests::Server;
//!
//! // One request on a connection of its own.
//! check("GET\r\n\r\n", &Expect::status(400));
//!
//! // Two requests in one write.
//! let server = Server::shared();
//! let mut client = server.connect("the client");
//! client.send(get("/echo/one") + &get("/echo/two"));
//! client.expect_response(&Expect::ok("one"));
//! client.expect_response(&Expect::ok("two"));
//! ```

mod contention;
mod exchange;
mod expect;
pub mod model;
mod request;
mod response;
mod serve;
mod site;
pub mod timing;

pub use contention::{check_concurrent_connections, check_concurrent_pipelines};
pub use exchange::{Http, check, check_on, check_rejected, check_unfinished};
pub use expect::Expect;
pub use request::{binary, chunked, get, head, post, post_chunked};
pub use response::Response;
pub use serve::serve;
pub use site::Site;
pub use tcp_tests::expect_host;
