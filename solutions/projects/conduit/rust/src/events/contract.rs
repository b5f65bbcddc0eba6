//! The contract between Conduit and the payments service. They are deployed separately, so a change
//! here must work with the other side's previous version.

use anyhow::{Context, Result, bail, ensure};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::request::Field;
use crate::validation::{Validator, identifier};

pub const EXCHANGE: &str = "events";
pub const DEAD_LETTERS: &str = "dead-letters";

const TIP_REQUESTED: &str = "tip.requested";
const PAYMENT_SUCCEEDED: &str = "payment.succeeded";
const PAYMENT_FAILED: &str = "payment.failed";
const REFUND_REQUESTED: &str = "refund.requested";
const PAYMENT_REFUNDED: &str = "payment.refunded";

#[derive(Clone, Copy)]
pub struct Queue {
    pub name: &'static str,
    pub routing_keys: &'static [&'static str],
}

impl Queue {
    /// The payments service consumes this queue.
    pub const PAYMENTS: Self = Self {
        name: "payments",
        routing_keys: &[TIP_REQUESTED, REFUND_REQUESTED],
    };

    /// Conduit's worker consumes this queue.
    pub const TIPS: Self = Self {
        name: "tips",
        routing_keys: &[PAYMENT_SUCCEEDED, PAYMENT_FAILED, PAYMENT_REFUNDED],
    };
}

/// This serializes to a message's body. A tip and its payment have the same ID.
#[derive(Serialize)]
#[serde(untagged)]
pub enum Event {
    TipRequested(TipRequest),
    PaymentSucceeded { id: String },
    PaymentFailed { id: String },
    RefundRequested { id: String },
    PaymentRefunded { id: String },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TipRequest {
    pub id: String,
    pub payer: String,
    pub payee: String,
    pub amount: i64,
    pub payment_method: String,
}

/// A message's body before it is checked. Most events only have an ID.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct EventInput {
    id: Field<String>,
    payer: Field<String>,
    payee: Field<String>,
    amount: Field<i64>,
    payment_method: Field<String>,
}

impl Event {
    pub fn routing_key(&self) -> &'static str {
        match self {
            Self::TipRequested(_) => TIP_REQUESTED,
            Self::PaymentSucceeded { .. } => PAYMENT_SUCCEEDED,
            Self::PaymentFailed { .. } => PAYMENT_FAILED,
            Self::RefundRequested { .. } => REFUND_REQUESTED,
            Self::PaymentRefunded { .. } => PAYMENT_REFUNDED,
        }
    }

    /// A message is checked as strictly as a request. If a bad value reached the database, the
    /// error would look like an outage, and the message would be retried forever.
    pub fn parse(routing_key: &str, body: &[u8]) -> Result<Self> {
        let json: Value = serde_json::from_slice(body).context("the body isn't JSON")?;
        ensure!(json.is_object(), "the body isn't a JSON object");
        let input: EventInput = serde_json::from_value(json)?;
        let mut check = Validator::default();
        let id = check.required("id", input.id, identifier);
        let event = match routing_key {
            TIP_REQUESTED => Self::TipRequested(TipRequest {
                id,
                payer: check.required("payer", input.payer, identifier),
                payee: check.required("payee", input.payee, identifier),
                amount: check.amount("amount", input.amount),
                payment_method: check.required("paymentMethod", input.payment_method, identifier),
            }),
            PAYMENT_SUCCEEDED => Self::PaymentSucceeded { id },
            PAYMENT_FAILED => Self::PaymentFailed { id },
            REFUND_REQUESTED => Self::RefundRequested { id },
            PAYMENT_REFUNDED => Self::PaymentRefunded { id },
            _ => bail!("the routing key is unknown"),
        };
        let errors = check.errors();
        ensure!(errors.is_empty(), "invalid fields: {errors:?}");
        Ok(event)
    }
}
