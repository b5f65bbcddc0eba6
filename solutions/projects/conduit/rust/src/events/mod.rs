//! Events over RabbitMQ, for both services. Delivery is at least once and in no particular order.

mod broker;
mod config;
mod consumer;
mod contract;
pub mod outbox;
mod relay;

use crate::db::Pool;
use crate::shutdown::Shutdown;
pub use config::EventsConfig;
pub use consumer::Handled;
pub use contract::{Event, Queue, TipRequest};

/// Publishes the outbox's events and passes those in `queue` to `handle`, until shutdown.
///
/// The two directions use separate connections. RabbitMQ slows down a publisher by not reading from
/// its connection, which would also hold up a consumer's acknowledgments.
pub async fn run(
    config: Option<&EventsConfig>,
    pool: &Pool,
    shutdown: &Shutdown,
    queue: Queue,
    handle: impl AsyncFn(&Event) -> anyhow::Result<Handled>,
) {
    let Some(config) = config else {
        return;
    };
    tokio::join!(
        broker::stay_connected(config, shutdown, async |channel| {
            relay::run(channel, config, pool, shutdown).await
        }),
        broker::stay_connected(config, shutdown, async |channel| {
            consumer::run(channel, config, queue, shutdown, &handle).await
        }),
    );
}
