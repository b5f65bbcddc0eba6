//! Builds, signs and sends webhooks.

use std::net::SocketAddr;

use hmac::{Hmac, KeyInit, Mac};
use http_tests::{PATIENCE, Request, Service, Value};
use sha2::Sha256;

pub const WEBHOOK_SECRET: &str = "whsec_local_development";

const WEBHOOK_PATH: &str = "/webhooks/provider";

/// An event that the provider reports.
#[derive(Clone, Debug)]
pub struct Webhook {
    pub reference: String,
    /// For example, `charge.succeeded`.
    pub event: String,
    pub body: String,
}

impl Webhook {
    pub fn new(id: &str, event: &str, data: &Value) -> Self {
        Self {
            reference: data["reference"].as_str().unwrap_or_default().into(),
            event: event.into(),
            // Parsing and printing this doesn't reproduce the bytes that were signed.
            body: format!(r#"{{"id": "{id}",  "type": "{event}", "data": {data}, "note": "é"}}"#),
        }
    }

    pub fn signature(&self, secret: &str) -> String {
        let mut mac =
            Hmac::<Sha256>::new_from_slice(secret.as_bytes()).expect("HMAC accepts any key");
        mac.update(self.body.as_bytes());
        let digest = mac.finalize().into_bytes();
        digest.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    pub fn unsigned<'a>(&self, service: &'a Service) -> Request<'a> {
        let request = service.post(WEBHOOK_PATH);
        request.body("application/json", self.body.clone())
    }

    pub fn request<'a>(&self, service: &'a Service) -> Request<'a> {
        self.unsigned(service)
            .header("Provider-Signature", &self.signature(WEBHOOK_SECRET))
            .about(&format!("with {}", self.event))
    }

    /// Returns the status of the response, if there is one.
    pub(super) fn post(&self, address: SocketAddr) -> Option<u16> {
        let response = minreq::post(format!("http://{address}{WEBHOOK_PATH}"))
            .with_header("Connection", "close")
            .with_header("Content-Type", "application/json")
            .with_header("Provider-Signature", self.signature(WEBHOOK_SECRET))
            .with_body(self.body.as_str())
            .with_follow_redirects(false)
            .with_timeout(PATIENCE.as_secs())
            .send_lazy()
            .ok()?;

        // minreq reports a connection that closed without a response as a 503.
        let was_closed = response.status_code == 503 && response.headers.is_empty();
        (!was_closed).then_some(response.status_code)
    }
}
