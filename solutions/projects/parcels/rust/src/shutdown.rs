//! Tells the rest of the program when to stop.

use std::io;
use std::time::Duration;

use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

/// Returns a token that SIGTERM cancels.
pub fn on_sigterm() -> io::Result<CancellationToken> {
    let mut sigterm = signal(SignalKind::terminate())?;
    let stopping = CancellationToken::new();

    let trigger = stopping.clone();
    tokio::spawn(async move {
        sigterm.recv().await;
        trigger.cancel();
    });
    Ok(stopping)
}

/// Waits until the calls in flight have had enough time to finish.
pub async fn deadline(stopping: &CancellationToken, grace_period: Duration) {
    stopping.cancelled().await;
    tokio::time::sleep(grace_period).await;
}
