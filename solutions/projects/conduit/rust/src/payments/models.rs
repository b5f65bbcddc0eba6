//! The data that the payments service works with. Amounts are in cents.

use serde::Serialize;

/// What the caller asked for. Two requests with the same ID must agree on all of it.
#[derive(PartialEq, Serialize)]
pub struct Terms {
    pub payer: String,
    pub payee: String,
    pub amount: i64,
    #[serde(skip)]
    pub payment_method: String,
}

#[derive(Serialize)]
pub struct Payment {
    pub id: String,
    #[serde(flatten)]
    pub terms: Terms,
    pub status: Status,
    #[serde(skip)]
    pub charge_id: Option<String>,
    #[serde(skip)]
    pub refund_id: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// The outcome is unknown, so the card may or may not have been charged.
    Pending,
    Succeeded,
    Failed,
    Refunding,
    Refunded,
}

impl Status {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
            Self::Refunding => "refunding",
            Self::Refunded => "refunded",
        }
    }
}

/// Why money moved. Together with a reference, it identifies a transaction in the ledger.
#[derive(Clone, Copy)]
pub enum EntryType {
    Payment,
    Payout,
    Refund,
    Chargeback,
}

impl EntryType {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Payment => "payment",
            Self::Payout => "payout",
            Self::Refund => "refund",
            Self::Chargeback => "chargeback",
        }
    }
}

/// One account's part of a transaction.
#[derive(PartialEq)]
pub struct Entry {
    pub account: String,
    pub amount: i64,
}

impl Entry {
    pub fn new(account: &str, amount: i64) -> Self {
        let account = account.to_string();
        Self { account, amount }
    }
}

/// An entry as an account's history shows it.
#[derive(Serialize)]
pub struct HistoryItem {
    pub r#type: String,
    pub reference: String,
    pub amount: i64,
}

#[derive(Serialize)]
pub struct Payout {
    pub id: String,
    pub account: String,
    pub amount: i64,
}
