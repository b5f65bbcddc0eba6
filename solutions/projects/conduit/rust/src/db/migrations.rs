//! Brings the schema up to date at startup.

use std::time::Duration;

use anyhow::Context;
use tokio::time::sleep;
use tokio_postgres::Client;
use tokio_postgres::error::SqlState;

use crate::db::locks;

const CREATE_TABLE: &str = "CREATE TABLE IF NOT EXISTS schema_migrations (version int PRIMARY KEY)";

/// While a migration waits for a table lock, every later query on that table queues up behind it.
/// So it gives up after `lock_timeout`, lets those queries through, and tries again.
pub async fn apply(
    conn: &mut Client,
    migrations: &[&str],
    lock_timeout: Duration,
) -> anyhow::Result<()> {
    loop {
        match try_apply(conn, migrations, lock_timeout).await {
            Err(error) if is_lock_failure(&error) => tracing::warn!("will retry: {error:#}"),
            result => return result,
        }
        sleep(lock_timeout).await;
    }
}

/// Schema changes are transactional in PostgreSQL. The migrations and their numbers are committed
/// together, so a crash can't separate them.
async fn try_apply(
    conn: &mut Client,
    migrations: &[&str],
    lock_timeout: Duration,
) -> anyhow::Result<()> {
    let tx = conn.transaction().await?;
    // The pool's timeouts are meant for requests. Migrating, or waiting for it, can take longer.
    tx.batch_execute("SET LOCAL lock_timeout = 0; SET LOCAL statement_timeout = 0")
        .await?;
    // Replicas that start together take turns, and PostgreSQL releases the lock if one of them
    // dies. It comes first, because even CREATE TABLE IF NOT EXISTS can lose a race.
    locks::acquire(tx.client(), "migrations").await?;
    // `true` limits the setting to this transaction, because the connection returns to the pool.
    let millis = lock_timeout.as_millis().to_string();
    tx.execute("SELECT set_config('lock_timeout', $1, true)", &[&millis])
        .await?;
    tx.batch_execute(CREATE_TABLE).await?;

    let latest = "SELECT coalesce(max(version), 0) FROM schema_migrations";
    let applied: i32 = tx.query_one(latest, &[]).await?.try_get(0)?;
    for (version, sql) in (1..).zip(migrations) {
        if version > applied {
            tx.batch_execute(sql)
                .await
                .with_context(|| format!("migration {version} failed"))?;
            tx.execute("INSERT INTO schema_migrations VALUES ($1)", &[&version])
                .await?;
        }
    }
    Ok(tx.commit().await?)
}

fn is_lock_failure(error: &anyhow::Error) -> bool {
    let code = error.downcast_ref().and_then(tokio_postgres::Error::code);
    code == Some(&SqlState::LOCK_NOT_AVAILABLE) || code == Some(&SqlState::T_R_DEADLOCK_DETECTED)
}
