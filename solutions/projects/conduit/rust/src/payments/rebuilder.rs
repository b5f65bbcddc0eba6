//! Rebuilds the balances from the ledger when an operator has asked for it.

use crate::payments::{Service, db};
use crate::shutdown::Shutdown;

pub async fn run(service: &Service, shutdown: &Shutdown) {
    while !shutdown.is_requested() {
        if let Err(error) = rebuild_if_requested(service).await {
            tracing::warn!("can't check for or finish a rebuild: {error:#}");
        }
        shutdown.sleep(service.config.poll_interval).await;
    }
}

async fn rebuild_if_requested(service: &Service) -> anyhow::Result<()> {
    let mut conn = service.pool.get().await?;
    let tx = conn.transaction().await?;
    if db::balances::take_rebuild_requests(tx.client()).await? {
        tracing::info!("rebuilding the balances");
        db::balances::rebuild(tx.client()).await?;
    }
    Ok(tx.commit().await?)
}
