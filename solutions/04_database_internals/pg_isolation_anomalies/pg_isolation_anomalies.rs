use postgres::{Client, Error, IsolationLevel, Transaction, error::SqlState};

pub const SCHEMA: &str = "
    CREATE TABLE accounts (id bigint PRIMARY KEY, customer bigint NOT NULL, balance bigint NOT NULL);
    CREATE INDEX ON accounts (customer);
    CREATE TABLE loans (customer bigint NOT NULL, amount bigint NOT NULL);";
pub const MAX_ACCOUNTS: i64 = 3;

/// Runs `work` in a serializable transaction, and starts over after a serialization failure.
fn serializable<T>(
    client: &mut Client,
    work: impl Fn(&mut Transaction) -> Result<T, Error>,
) -> Result<T, Error> {
    loop {
        let mut tx = client
            .build_transaction()
            .isolation_level(IsolationLevel::Serializable)
            .start()?;

        // The commit can also fail with a serialization failure. Retry the reads too, because they
        // are now stale. After an error in `work`, dropping `tx` rolls it back.
        match work(&mut tx).and_then(|value| tx.commit().map(|()| value)) {
            Err(error) if error.code() == Some(&SqlState::T_R_SERIALIZATION_FAILURE) => {}
            result => return result,
        }
    }
}

pub fn deposit(client: &mut Client, account: i64, amount: i64) -> Result<(), Error> {
    // An UPDATE that has to wait for the row's lock then uses the new version of the row.
    client.execute(
        "UPDATE accounts SET balance = balance + $2 WHERE id = $1",
        &[&account, &amount],
    )?;
    Ok(())
}

pub fn withdraw(client: &mut Client, account: i64, amount: i64) -> Result<bool, Error> {
    // Withdrawals from two accounts update different rows, so even REPEATABLE READ lets both
    // commit (write skew). SERIALIZABLE detects that each one changed what the other had read.
    serializable(client, |tx| {
        let sql = "SELECT sum(balance)::bigint FROM accounts
                   WHERE customer = (SELECT customer FROM accounts WHERE id = $1)";
        let total: i64 = tx.query_one(sql, &[&account])?.get(0);
        if total < amount {
            return Ok(false);
        }

        tx.execute(
            "UPDATE accounts SET balance = balance - $2 WHERE id = $1",
            &[&account, &amount],
        )?;
        Ok(true)
    })
}

pub fn open_account(client: &mut Client, customer: i64, account: i64) -> Result<bool, Error> {
    // FOR UPDATE can't lock a row that doesn't exist yet (a phantom). SERIALIZABLE tracks the
    // range that the query read, so it detects a concurrent insert.
    serializable(client, |tx| {
        let sql = "SELECT count(*) FROM accounts WHERE customer = $1";
        let count: i64 = tx.query_one(sql, &[&customer])?.get(0);
        if count >= MAX_ACCOUNTS {
            return Ok(false);
        }

        tx.execute(
            "INSERT INTO accounts VALUES ($1, $2, 0)",
            &[&account, &customer],
        )?;
        Ok(true)
    })
}

pub fn net_worth(client: &mut Client, customer: i64) -> Result<i64, Error> {
    // A single statement sees a single snapshot at every isolation level.
    let sql = "SELECT (SELECT coalesce(sum(balance), 0) FROM accounts WHERE customer = $1)::bigint
                    - (SELECT coalesce(sum(amount), 0) FROM loans WHERE customer = $1)::bigint";
    Ok(client.query_one(sql, &[&customer])?.get(0))
}

#[cfg(test)]
mod tests;
