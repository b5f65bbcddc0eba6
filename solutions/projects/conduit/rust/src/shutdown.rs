//! Graceful shutdown: on SIGTERM or SIGINT, stop being ready, finish the work in flight and exit.

use std::io;
use std::time::Duration;

use axum::Router;
use tokio::net::TcpListener;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch;
use tokio::time::sleep;

use crate::http_server;

/// Tells any number of tasks that the process has been asked to stop.
#[derive(Clone)]
pub struct Shutdown {
    requested: watch::Receiver<bool>,
}

impl Shutdown {
    /// From this call on, the two signals no longer kill the process.
    pub fn on_signal() -> io::Result<Self> {
        let mut terminate = signal(SignalKind::terminate())?;
        let mut interrupt = signal(SignalKind::interrupt())?;
        let (sender, requested) = watch::channel(false);
        tokio::spawn(async move {
            tokio::select! {
                _ = terminate.recv() => {}
                _ = interrupt.recv() => {}
            }
            sender.send_replace(true);
            tracing::info!("shutting down");
        });
        Ok(Self { requested })
    }

    pub fn is_requested(&self) -> bool {
        *self.requested.borrow()
    }

    /// Sleeps for `duration`, or until the signal if that comes first.
    pub async fn sleep(&self, duration: Duration) {
        tokio::select! {
            () = sleep(duration) => {}
            () = self.clone().after(Duration::ZERO) => {}
        }
    }

    /// Waits for the signal, and then for `delay`.
    pub async fn after(mut self, delay: Duration) {
        let _ = self.requested.wait_for(|requested| *requested).await;
        sleep(delay).await;
    }
}

/// A load balancer takes a while to notice that `/ready` fails, and keeps sending requests until
/// then. So the listener stays open for `delay` after the signal.
pub async fn serve(listener: TcpListener, app: Router, shutdown: Shutdown, delay: Duration) {
    http_server::serve(listener, app, shutdown.after(delay)).await;
}
