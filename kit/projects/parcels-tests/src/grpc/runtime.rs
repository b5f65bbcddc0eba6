//! Runs all connections on one background thread.

use std::sync::LazyLock;
use std::{future, thread};

use tokio::io::{AsyncRead, AsyncWrite};
use tokio::runtime::{Builder, Handle};
use tokio::task::AbortHandle;

static RUNTIME: LazyLock<Handle> = LazyLock::new(|| {
    let runtime = Builder::new_current_thread()
        .enable_io()
        .build()
        .expect("the tests can't start their event loop");
    let handle = runtime.handle().clone();
    thread::spawn(move || runtime.block_on(future::pending::<()>()));
    handle
});

/// An error of TCP, TLS, HTTP/2 or gRPC's framing.
pub(super) type Error = Box<dyn std::error::Error + Send + Sync>;

/// A connection with or without TLS.
pub(super) trait Transport: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Transport for T {}

pub(super) fn spawn(task: impl Future<Output: Send> + Send + 'static) -> AbortHandle {
    RUNTIME.spawn(task).abort_handle()
}
