use postgres::{NoTls, Transaction, error::SqlState};
use r2d2_postgres::PostgresConnectionManager;

pub type Pool = r2d2::Pool<PostgresConnectionManager<NoTls>>;

pub const SCHEMA: &str = "
    CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL CHECK (balance >= 0));";
pub const MAX_ATTEMPTS: u32 = 4;

#[derive(Debug)]
pub enum Failure {
    Pool(r2d2::Error),
    Database(postgres::Error),
}

/// These two errors mean that the transaction was rolled back because of a concurrent one, so it
/// may succeed next time. After a lost connection, it may have committed, and a retry could apply
/// it twice.
fn is_retryable(error: &postgres::Error) -> bool {
    let retryable = [
        SqlState::T_R_DEADLOCK_DETECTED,
        SqlState::T_R_SERIALIZATION_FAILURE,
    ];
    error.code().is_some_and(|code| retryable.contains(code))
}

/// Runs `work` in one transaction. The connection goes back to the pool when this function returns,
/// so the caller doesn't hold it during the backoff.
fn attempt<T>(
    pool: &Pool,
    work: &mut impl FnMut(&mut Transaction) -> Result<T, postgres::Error>,
) -> Result<T, Failure> {
    let mut client = pool.get().map_err(Failure::Pool)?;
    let mut tx = client.transaction().map_err(Failure::Database)?;

    // An early return drops `tx`, which rolls the transaction back.
    let value = work(&mut tx).map_err(Failure::Database)?;

    // A serialization failure can be reported as late as the commit.
    tx.commit().map_err(Failure::Database)?;
    Ok(value)
}

/// In production, `backoff` would sleep for a random time that grows with each attempt.
pub fn transact<T>(
    pool: &Pool,
    mut backoff: impl FnMut(u32),
    mut work: impl FnMut(&mut Transaction) -> Result<T, postgres::Error>,
) -> Result<T, Failure> {
    for attempts in 1..MAX_ATTEMPTS {
        match attempt(pool, &mut work) {
            Err(Failure::Database(error)) if is_retryable(&error) => backoff(attempts),
            result => return result,
        }
    }

    // No backoff follows the last attempt.
    attempt(pool, &mut work)
}

pub fn transfer(
    tx: &mut Transaction,
    from: i64,
    to: i64,
    amount: i64,
) -> Result<(), postgres::Error> {
    // Each update locks its row. If every transfer locks the lower account ID first, no two can
    // wait for each other.
    let mut changes = [(from, -amount), (to, amount)];
    changes.sort();

    for (account, change) in changes {
        tx.execute(
            "UPDATE accounts SET balance = balance + $2 WHERE id = $1",
            &[&account, &change],
        )?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
