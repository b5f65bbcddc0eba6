//! Calls the AWS APIs that Moto serves. It reads a signature's scope, but doesn't verify it.

use minreq::{Method, Request};
use serde_json::Value;

use super::xml::Element;
use super::{Aws, REGION};

impl Aws {
    pub(super) fn ec2(&self, action: &str, parameters: &[(&str, &str)]) -> Element {
        let mut form = format!("Action={action}&Version=2016-11-15");
        for (name, value) in parameters {
            let escaped = String::from_iter(value.bytes().map(|byte| format!("%{byte:02X}")));
            form += &format!("&{name}={escaped}");
        }

        let headers = [("Content-Type", "application/x-www-form-urlencoded")];
        Element::parse(&self.call("ec2", "POST /", &headers, &form))
    }

    pub(super) fn logs(&self, action: &str, input: &Value) -> Value {
        self.json("logs", &format!("Logs_20140328.{action}"), input)
    }

    pub(super) fn ssm(&self, action: &str, input: &Value) -> Value {
        self.json("ssm", &format!("AmazonSSM.{action}"), input)
    }

    fn json(&self, service: &str, target: &str, input: &Value) -> Value {
        let headers = [
            ("Content-Type", "application/x-amz-json-1.1"),
            ("X-Amz-Target", target),
        ];
        let output = self.call(service, "POST /", &headers, &input.to_string());
        serde_json::from_str(&output).unwrap_or_default()
    }

    /// Returns an empty string if what `request` names doesn't exist.
    pub(super) fn s3(&self, request: &str, body: &str) -> String {
        self.call("s3", request, &[("Content-Type", "application/xml")], body)
    }

    /// Sends a request such as `GET /path`, and returns the response's body.
    pub(super) fn call(
        &self,
        service: &str,
        request: &str,
        headers: &[(&str, &str)],
        body: &str,
    ) -> String {
        let (method, path) = request.split_once(' ').expect("a request has a path");
        let authorization = format!(
            "AWS4-HMAC-SHA256 Credential=test/20260101/{REGION}/{service}/aws4_request, \
             SignedHeaders=host, Signature=0"
        );
        let response = Request::new(Method::Custom(method.into()), format!("{}{path}", self.url))
            .with_headers(headers.iter().copied())
            .with_header("Authorization", authorization)
            .with_body(body)
            .send()
            .unwrap_or_else(|error| panic!("the tests can't reach Moto: {error}"));

        let body = String::from_utf8_lossy(response.as_bytes());
        match response.status_code {
            200 | 204 => body.into(),
            404 if method == "GET" => String::new(),
            status => {
                panic!("Moto rejected the tests' own request to {service}:\n{status} {body:.600}")
            }
        }
    }
}
