use postgres::{Client, Error, error::SqlState};

pub const SCHEMA: &str =
    "CREATE TABLE orders (id bigint PRIMARY KEY, total numeric(12, 2) NOT NULL);";
pub const BATCH: i64 = 100;

/// Runs statements that need an ACCESS EXCLUSIVE lock, without stalling the sessions behind them.
fn alter(client: &mut Client, sql: &str, retry: &mut dyn FnMut() -> bool) -> Result<(), Error> {
    loop {
        // While a statement waits for its lock, all later queries on the table queue behind it, so
        // a short `lock_timeout` limits the stall. The statements of one batch share a transaction,
        // so `SET LOCAL` ends with the batch.
        match client.batch_execute(&format!("SET LOCAL lock_timeout = '50ms'; {sql}")) {
            Err(error) if error.code() == Some(&SqlState::LOCK_NOT_AVAILABLE) && retry() => {
                continue;
            }
            result => return result,
        }
    }
}

/// In production, `retry` would sleep for a while before it returns true.
pub fn add_column(client: &mut Client, retry: &mut dyn FnMut() -> bool) -> Result<(), Error> {
    alter(client, "ALTER TABLE orders ADD COLUMN cents bigint", retry)
}

pub fn backfill(client: &mut Client) -> Result<(), Error> {
    let mut last_id = 0_i64;
    loop {
        // Page by key, because fixed ranges of IDs would waste queries on the gaps.
        let sql =
            "SELECT max(id) FROM (SELECT id FROM orders WHERE id > $1 ORDER BY id LIMIT $2) batch";
        let row = client.query_one(sql, &[&last_id, &BATCH])?;
        let Some(batch_end): Option<i64> = row.get(0) else {
            return Ok(());
        };

        // Each update is its own transaction, so row locks are held briefly. `cents IS NULL`
        // protects the application's values, because PostgreSQL rechecks the condition after
        // waiting for a locked row.
        let sql =
            "UPDATE orders SET cents = total * 100 WHERE id > $1 AND id <= $2 AND cents IS NULL";
        client.execute(sql, &[&last_id, &batch_end])?;
        last_id = batch_end;
    }
}

pub fn set_not_null(client: &mut Client, retry: &mut dyn FnMut() -> bool) -> Result<(), Error> {
    // `NOT VALID` skips the scan of existing rows, so the exclusive lock is held only briefly.
    // The `DROP` is for an earlier run that stopped after it added the constraint.
    let add = "ALTER TABLE orders DROP CONSTRAINT IF EXISTS cents_present;
               ALTER TABLE orders ADD CONSTRAINT cents_present CHECK (cents IS NOT NULL) NOT VALID";
    alter(client, add, retry)?;

    // The scan gets its own transaction, whose weaker lock doesn't block writers.
    client.batch_execute("ALTER TABLE orders VALIDATE CONSTRAINT cents_present")?;

    // The validated constraint proves that there are no NULLs, so `SET NOT NULL` doesn't scan.
    let swap = "ALTER TABLE orders ALTER COLUMN cents SET NOT NULL;
                ALTER TABLE orders DROP CONSTRAINT cents_present";
    alter(client, swap, retry)
}

pub fn create_index(client: &mut Client) -> Result<(), Error> {
    // An interrupted concurrent build leaves an invalid index, which `IF NOT EXISTS` would keep.
    let sql =
        "SELECT FROM pg_index WHERE indexrelid = to_regclass('orders_cents') AND NOT indisvalid";
    if client.query_opt(sql, &[])?.is_some() {
        client.batch_execute("DROP INDEX CONCURRENTLY orders_cents")?;
    }

    // `CONCURRENTLY` doesn't block writers. It can't run inside a transaction block, so it needs a
    // batch of its own.
    client.batch_execute("CREATE INDEX CONCURRENTLY IF NOT EXISTS orders_cents ON orders (cents)")
}

#[cfg(test)]
mod tests;
