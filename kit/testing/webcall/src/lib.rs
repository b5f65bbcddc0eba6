//! An in-process test client for axum routers, and a helper that serves a router on a loopback
//! port.
//!
//! ```
//! use axum::{Router, routing::get};
//!
//! let api = webcall::Api::new(Router::new().route("/ping", get(async || "pong")));
//! let answer = api.get("/ping").header("accept", "text/plain").send();
//! assert_eq!(answer.expect_status(200).text(), "pong");
//! ```
//!
//! Tests are ordinary synchronous functions. The async runtime code is compiled once, in this
//! crate, which keeps rebuilds fast. Handlers run on the test's thread in a deterministic order.
//! Tokio's clock is paused, so a handler that would wait forever is detected immediately.

mod answer;
mod call;

pub use answer::Answer;
pub use call::{Api, Call, Pending};

use std::net::SocketAddr;

/// Serves a router on loopback until Ctrl-C. Prints `commands` for the user to try, with `{url}`
/// replaced by the server's address.
///
/// The port comes from the `BACKLINGS_PORT` environment variable, which `backlings serve` sets. If
/// it is unset, the OS picks a free port.
pub fn serve(router: axum::Router, commands: &[&str]) {
    let mut runtime = tokio::runtime::Builder::new_current_thread();
    let runtime = runtime
        .enable_all()
        .build()
        .expect("failed to start the tokio runtime");
    runtime.block_on(async {
        let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
        let listener = tokio::net::TcpListener::bind(format!("127.0.0.1:{port}")).await;
        let listener = listener.expect("failed to bind a loopback port");
        let url = format!(
            "http://{}",
            listener.local_addr().expect("the listener is bound")
        );
        println!("Listening on {url} until you press Ctrl-C. Paste into another terminal:");
        for command in commands {
            println!("  {}", command.replace("{url}", &url));
        }
        let service = router.into_make_service_with_connect_info::<SocketAddr>();
        axum::serve(listener, service)
            .await
            .expect("the server failed");
    });
}

#[cfg(test)]
mod tests;
