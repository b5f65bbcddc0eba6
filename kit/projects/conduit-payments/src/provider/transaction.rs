//! The rows of the provider's books.

use http_tests::{Value, json};

use super::webhook::Webhook;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Charge,
    Refund,
    Chargeback,
}

impl Kind {
    pub fn name(self) -> &'static str {
        match self {
            Self::Charge => "charge",
            Self::Refund => "refund",
            Self::Chargeback => "chargeback",
        }
    }

    pub(super) fn prefix(self) -> &'static str {
        match self {
            Self::Charge => "ch",
            Self::Refund => "re",
            Self::Chargeback => "cb",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Processing,
    Succeeded,
    Failed,
}

impl Status {
    pub fn name(self) -> &'static str {
        match self {
            Self::Processing => "processing",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
        }
    }
}

/// A row in the provider's books.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub id: String,
    pub kind: Kind,
    /// The ID of the payment.
    pub reference: String,
    /// Positive for every kind.
    pub amount: i64,
    pub status: Status,
    /// The ID of the charge that a refund or a chargeback reverses.
    pub charge: Option<String>,
    pub payment_method: String,
}

impl Transaction {
    pub fn to_json(&self) -> Value {
        let mut object = json!({
            "id": self.id,
            "type": self.kind.name(),
            "reference": self.reference,
            "amount": self.amount,
            "status": self.status.name(),
        });
        if let Some(charge) = &self.charge {
            object["charge"] = json!(charge);
        }
        object
    }

    /// Returns the webhook that reports the current status.
    pub fn webhook(&self) -> Webhook {
        let (kind, status) = (self.kind.name(), self.status.name());
        let id = format!("evt_{}_{status}", self.id);
        Webhook::new(&id, &format!("{kind}.{status}"), &self.to_json())
    }

    pub(super) fn final_status(&self) -> Status {
        if self.kind == Kind::Charge && self.payment_method.ends_with("_declined") {
            Status::Failed
        } else {
            Status::Succeeded
        }
    }

    pub(super) fn reversal(&self, kind: Kind) -> Self {
        Self {
            kind,
            charge: Some(self.id.clone()),
            status: Status::Succeeded,
            ..self.clone()
        }
    }
}
