//! The payments service's database. All of its SQL is in this module and in `migrations/payments/`.

pub mod balances;
pub mod entries;
pub mod payments;

pub const MIGRATIONS: &[&str] = &[
    include_str!("../../../migrations/payments/0001_payments.sql"),
    include_str!("../../../migrations/payments/0002_ledger.sql"),
    include_str!("../../../migrations/payments/0003_event_outbox.sql"),
    include_str!("../../../migrations/payments/0004_refunds.sql"),
    include_str!("../../../migrations/payments/0005_chargebacks.sql"),
];
