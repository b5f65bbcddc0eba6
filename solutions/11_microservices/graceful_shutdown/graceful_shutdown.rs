use axum::{Router, routing::get};
use http::StatusCode;
use std::pin::Pin;
use tokio::io::DuplexStream;
use tokio::sync::{mpsc::UnboundedReceiver, watch};
use tokio::task::JoinSet;
use tokio::time::{Duration, Instant, sleep_until};

mod wire;
// Given: `connection(pipe, app)` is a future that serves requests until the connection closes.
// After `.as_mut().graceful_shutdown()`, it completes as soon as it is idle. You still have to
// await it.
use wire::connection;

pub type Task = Pin<Box<dyn Future<Output = ()> + Send>>;
/// A background job. `job(receiver)` returns its future. Sending `true` tells it to stop.
pub type Job = Box<dyn FnOnce(watch::Receiver<bool>) -> Task + Send>;

#[derive(Clone, Copy, Debug, Default)]
pub struct Config {
    pub delay: Duration,
    pub limit: Duration,
}

async fn serve_one(pipe: DuplexStream, app: Router, mut stop: watch::Receiver<bool>) {
    let mut connection = connection(pipe, app);
    // `graceful_shutdown` closes an idle connection, but lets a request in flight finish.
    tokio::select! {
        _ = &mut connection => return,
        _ = stop.changed() => connection.as_mut().graceful_shutdown(),
    }
    // An error here affects only this client.
    let _ = connection.await;
}

pub async fn serve_until(
    mut listener: UnboundedReceiver<DuplexStream>,
    mut signals: UnboundedReceiver<()>,
    app: Router,
    jobs: Vec<Job>,
    config: Config,
) -> usize {
    let (readiness, status) = watch::channel(StatusCode::OK);
    let (stop, stopped) = watch::channel(false);

    // Only readiness fails during shutdown. A failed liveness check would get the process killed.
    let report =
        |status: watch::Receiver<StatusCode>| get(move || std::future::ready(*status.borrow()));
    let app = app
        .route("/live", get(async || ()))
        .route("/ready", report(status));
    let mut tasks = JoinSet::new();
    for job in jobs {
        tasks.spawn(job(stopped.clone()));
    }

    // Keep serving for `delay` after the first signal, because load balancers need time to notice
    // that we aren't ready.
    let mut close_at = None;
    let drain_deadline = loop {
        tokio::select! {
            Some(pipe) = listener.recv() => {
                tasks.spawn(Box::pin(serve_one(pipe, app.clone(), stopped.clone())) as Task);
            }
            // Reap finished tasks so that the set doesn't grow forever.
            Some(_) = tasks.join_next() => {}
            _ = signals.recv() => {
                if close_at.is_some() {
                    // A second signal skips the draining.
                    break None;
                }
                readiness.send_replace(StatusCode::SERVICE_UNAVAILABLE);
                close_at = Some(Instant::now() + config.delay);
            }
            () = sleep_until(close_at.unwrap_or_else(Instant::now)), if close_at.is_some() => {
                break Some(Instant::now() + config.limit);
            }
        }
    };
    drop(listener);

    if let Some(deadline) = drain_deadline {
        stop.send_replace(true);
        tokio::select! {
            // A task that panicked has finished too, so ignore the results.
            () = async { while tasks.join_next().await.is_some() {} } => {}
            () = sleep_until(deadline) => {}
            _ = signals.recv() => {}
        }
    }

    // Abort whatever is left, and wait until it has been dropped.
    let aborted = tasks.len();
    tasks.shutdown().await;
    aborted
}

#[cfg(test)]
mod tests;
