//! The client of the payment provider. An error always means that the outcome is unknown.

use std::time::Duration;

use anyhow::{Result, ensure};
use reqwest::{Client, RequestBuilder, StatusCode, Url};
use serde::Deserialize;
use serde_json::json;

use crate::http_client;
use crate::payments::models::Payment;

/// A movement of money in the provider's books.
#[derive(Deserialize)]
pub struct Transaction {
    pub id: String,
    /// The ID of our payment.
    pub reference: String,
    pub amount: i64,
    pub status: Outcome,
}

/// A row of the provider's list, which mixes all types of transactions.
#[derive(Deserialize)]
pub struct Listed {
    #[serde(rename = "type")]
    pub kind: Kind,
    #[serde(flatten)]
    pub transaction: Transaction,
}

#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    Charge,
    Refund,
    Chargeback,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Page {
    data: Vec<Listed>,
    has_more: bool,
}

#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    Processing,
    Succeeded,
    Failed,
}

pub struct Provider {
    client: Client,
    url: String,
}

impl Provider {
    pub fn new(url: &str, timeout: Duration) -> Result<Self> {
        Ok(Self {
            client: http_client::new(timeout)?,
            url: url.to_string(),
        })
    }

    /// Returns the payment's charge, and creates it if there is none. This is safe to repeat.
    pub async fn charge(&self, payment: &Payment) -> Result<Transaction> {
        let url = format!("{}/v1/charges", self.url);
        let request = match &payment.charge_id {
            // Repeating the POST would only replay the first response, which was `processing`.
            Some(id) => self.client.get(format!("{url}/{id}")),
            // The key depends on nothing but the payment, so every attempt on every instance sends
            // the same one.
            None => self
                .client
                .post(url)
                .header("idempotency-key", format!("charge:{}", payment.id))
                .json(&json!({
                    "amount": payment.terms.amount,
                    "paymentMethod": payment.terms.payment_method,
                    "reference": payment.id,
                })),
        };
        send(request, payment).await
    }

    /// Like `charge`, but for the payment's refund.
    pub async fn refund(&self, payment: &Payment) -> Result<Transaction> {
        let url = format!("{}/v1/refunds", self.url);
        let request = match &payment.refund_id {
            Some(id) => self.client.get(format!("{url}/{id}")),
            None => self
                .client
                .post(url)
                .header("idempotency-key", format!("refund:{}", payment.id))
                .json(&json!({ "charge": payment.charge_id })),
        };
        send(request, payment).await
    }

    /// Returns the whole list or an error, because a part of it would make charges look missing.
    pub async fn transactions(&self) -> Result<Vec<Listed>> {
        let mut rows: Vec<Listed> = Vec::new();
        loop {
            let mut url = Url::parse(&format!("{}/v1/transactions", self.url))?;
            if let Some(last) = rows.last() {
                url.query_pairs_mut()
                    .append_pair("startingAfter", &last.transaction.id);
            }
            let response = self.client.get(url).send().await?;
            let status = response.status();
            ensure!(status == StatusCode::OK, "a page has status {status}");
            let page: Page = response.json().await?;
            // Without a last ID to continue from, this would request the same page forever.
            ensure!(!page.has_more || !page.data.is_empty(), "a page is empty");
            rows.extend(page.data);
            if !page.has_more {
                return Ok(rows);
            }
        }
    }
}

async fn send(request: RequestBuilder, payment: &Payment) -> Result<Transaction> {
    let response = request.send().await?;
    let status = response.status();
    // A decline has status 402, and its body is the failed charge.
    ensure!(
        matches!(status, StatusCode::OK | StatusCode::PAYMENT_REQUIRED),
        "the response has status {status}"
    );
    let transaction: Transaction = response.json().await?;
    ensure!(
        status == StatusCode::OK || transaction.status == Outcome::Failed,
        "the response has status {status}, but isn't a decline"
    );
    ensure!(
        transaction.reference == payment.id,
        "the response is about another payment"
    );
    Ok(transaction)
}
