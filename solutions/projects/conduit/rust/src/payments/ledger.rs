//! The double-entry ledger. Call these functions in a database transaction.

use tokio_postgres::Client;

use crate::db::{Result, locks};
use crate::payments::db;
use crate::payments::models::{Entry, EntryType, Payment, Payout};

// A payee's ID can't contain a colon, so nobody can own one of these accounts.
const PROVIDER: &str = "system:provider";
const FEES: &str = "system:fees";
const PAYOUTS: &str = "system:payouts";

pub enum Withdrawal {
    New,
    Repeated,
    /// The ID belongs to a different payout.
    Conflict,
    InsufficientFunds,
}

/// The entries store the fee itself, so a later change of the rate doesn't affect them.
pub async fn record_payment(conn: &Client, payment: &Payment, fee_bps: i64) -> Result<()> {
    let amount = payment.terms.amount;
    let fee = fee(amount, fee_bps);
    let entries = vec![
        Entry::new(PROVIDER, -amount),
        Entry::new(&payment.terms.payee, amount - fee),
        Entry::new(FEES, fee),
    ];
    post(conn, EntryType::Payment, &payment.id, entries).await
}

/// History is never changed, so a payment is undone by the opposite of each of its entries. If the
/// payee has already withdrawn the money, their balance becomes negative.
pub async fn reverse(conn: &Client, payment: &Payment, kind: EntryType) -> Result<()> {
    // A payout that is in progress must not spend what this takes back.
    lock_account(conn, &payment.terms.payee).await?;
    let mut entries = db::entries::find(conn, EntryType::Payment, &payment.id).await?;
    for entry in &mut entries {
        entry.amount = -entry.amount;
    }
    post(conn, kind, &payment.id, entries).await
}

pub async fn is_charged_back(conn: &Client, payment_id: &str) -> Result<bool> {
    let entries = db::entries::find(conn, EntryType::Chargeback, payment_id).await?;
    Ok(!entries.is_empty())
}

pub async fn withdraw(conn: &Client, payout: &Payout) -> Result<Withdrawal> {
    let debit = Entry::new(&payout.account, -payout.amount);

    // A retry can arrive while the first attempt is still running. It waits here for the outcome.
    locks::acquire(conn, &format!("payout {}", payout.id)).await?;
    let earlier = db::entries::find(conn, EntryType::Payout, &payout.id).await?;
    if earlier.contains(&debit) {
        return Ok(Withdrawal::Repeated);
    }
    if !earlier.is_empty() {
        return Ok(Withdrawal::Conflict);
    }

    // Without the lock, two payouts could both see the same balance and both spend it. The check
    // reads the ledger, because the projection may be damaged and waiting for a rebuild.
    lock_account(conn, &payout.account).await?;
    if db::entries::sum(conn, &payout.account).await? < payout.amount {
        return Ok(Withdrawal::InsufficientFunds);
    }
    let entries = vec![debit, Entry::new(PAYOUTS, payout.amount)];
    post(conn, EntryType::Payout, &payout.id, entries).await?;
    Ok(Withdrawal::New)
}

async fn lock_account(conn: &Client, account: &str) -> Result<()> {
    locks::acquire(conn, &format!("account {account}")).await
}

/// Appends one transaction to the ledger, and updates the balances along with it.
async fn post(
    conn: &Client,
    kind: EntryType,
    reference: &str,
    mut entries: Vec<Entry>,
) -> Result<()> {
    let total: i64 = entries.iter().map(|entry| entry.amount).sum();
    assert_eq!(total, 0, "a transaction must not create or destroy money");

    // Every transaction locks the balances in the same order, which prevents deadlocks.
    entries.sort_by(|a, b| a.account.cmp(&b.account));
    for entry in &entries {
        db::entries::insert(conn, kind, reference, entry).await?;
        db::balances::apply(conn, entry).await?;
    }
    Ok(())
}

/// Integer division rounds down, so adding half of the divisor rounds half a cent up.
fn fee(amount: i64, basis_points: i64) -> i64 {
    (amount * basis_points + 5_000) / 10_000
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_a_cent_rounds_up() {
        assert_eq!(fee(249, 500), 12);
        assert_eq!(fee(250, 500), 13);
        assert_eq!(fee(99_999_999, 10_000), 99_999_999);
    }
}
