//! What all calls to other services have in common.

use std::time::Duration;

use reqwest::{Client, StatusCode, redirect};

/// The client keeps a pool of connections, so create it once. The timeout covers a whole attempt,
/// from connecting to the end of the response's body.
pub fn new(timeout: Duration) -> reqwest::Result<Client> {
    Client::builder()
        .timeout(timeout)
        .redirect(redirect::Policy::none())
        .no_proxy()
        .build()
}

/// Why an attempt failed, and whether another one could succeed.
pub enum Failure {
    Transient(anyhow::Error),
    Permanent(anyhow::Error),
}

impl Failure {
    /// Most statuses mean that the request itself is wrong, which a retry wouldn't change.
    pub fn from_status(status: StatusCode) -> Self {
        let cause = anyhow::anyhow!("the response has status {status}");
        if status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() {
            Self::Transient(cause)
        } else {
            Self::Permanent(cause)
        }
    }
}

// A timeout, or a refused or broken connection. The URL is left out, because it may hold a secret.
impl From<reqwest::Error> for Failure {
    fn from(error: reqwest::Error) -> Self {
        Self::Transient(error.without_url().into())
    }
}
