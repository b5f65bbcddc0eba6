//! Compares one payment with the provider's transactions for it.

use serde::Serialize;

use crate::payments::models::{Payment, Status};
use crate::payments::provider::{Kind, Listed};

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mismatch {
    UnknownPayment,
    ExtraCharge,
    MissingCharge,
    WrongAmount,
    ExtraRefund,
    MissingRefund,
    DoubleReversal,
}

/// Returns the first mismatch. The payment must be settled, and every row must have succeeded.
pub fn compare(payment: &Payment, rows: &[Listed]) -> Option<Mismatch> {
    let count = |kind| rows.iter().filter(|row| row.kind == kind).count();
    let (charges, refunds) = (count(Kind::Charge), count(Kind::Refund));
    let expected_charges = usize::from(payment.status != Status::Failed);
    let expected_refunds = usize::from(payment.status == Status::Refunded);
    let has_wrong_amount = |row: &Listed| row.transaction.amount != payment.terms.amount;

    if charges > expected_charges {
        Some(Mismatch::ExtraCharge)
    } else if charges < expected_charges {
        Some(Mismatch::MissingCharge)
    } else if rows.iter().any(has_wrong_amount) {
        Some(Mismatch::WrongAmount)
    } else if refunds > expected_refunds {
        Some(Mismatch::ExtraRefund)
    } else if refunds < expected_refunds {
        Some(Mismatch::MissingRefund)
    } else if refunds + count(Kind::Chargeback) > 1 {
        Some(Mismatch::DoubleReversal)
    } else {
        None
    }
}
