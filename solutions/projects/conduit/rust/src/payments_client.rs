//! Conduit's client of the payments service's HTTP API.

use anyhow::{Context, Result, bail, ensure};
use reqwest::Client;
use serde_json::Value;

use crate::config::PaymentsClientConfig;
use crate::http_client;
use crate::trace_context::TraceContext;

#[derive(Clone)]
pub struct PaymentsClient {
    client: Client,
    url: Option<String>,
    token: Option<String>,
}

impl PaymentsClient {
    pub fn new(config: &PaymentsClientConfig) -> Result<Self> {
        Ok(Self {
            client: http_client::new(config.timeout)?,
            url: config.url.clone(),
            token: config.token.clone(),
        })
    }

    /// A user's account in the ledger has the same ID as the user.
    pub async fn balance(&self, user_id: &str, trace: &TraceContext) -> Result<i64> {
        let (Some(url), Some(token)) = (&self.url, &self.token) else {
            bail!("PAYMENTS_URL or SERVICE_TOKEN isn't set");
        };
        let url = format!("{}/accounts/{user_id}", url.trim_end_matches('/'));
        let request = trace.propagate(self.client.get(url)).bearer_auth(token);
        let response = request.send().await?;
        let status = response.status();
        ensure!(status.is_success(), "the response has status {status}");
        let body: Value = response.json().await?;
        body["account"]["balance"]
            .as_i64()
            .context("the response has no balance")
    }
}
