//! Calls the AWS APIs that Moto serves. It reads a signature's scope, but doesn't verify it.

use std::io::{self, Read, Write};
use std::net::TcpStream;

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

        let header = "Content-Type: application/x-www-form-urlencoded";
        Element::parse(&self.call("ec2", "POST /", header, &form))
    }

    pub(super) fn logs(&self, action: &str, input: &Value) -> Value {
        self.json("logs", &format!("Logs_20140328.{action}"), input)
    }

    pub(super) fn ssm(&self, action: &str, input: &Value) -> Value {
        self.json("ssm", &format!("AmazonSSM.{action}"), input)
    }

    fn json(&self, service: &str, target: &str, input: &Value) -> Value {
        let headers = format!("Content-Type: application/x-amz-json-1.1\r\nX-Amz-Target: {target}");
        let output = self.call(service, "POST /", &headers, &input.to_string());
        serde_json::from_str(&output).unwrap_or_default()
    }

    /// Returns an empty string if what `request` names doesn't exist.
    pub(super) fn s3(&self, request: &str, body: &str) -> String {
        self.call("s3", request, "Content-Type: application/xml", body)
    }

    /// Sends a request such as `GET /path`, and returns the response's body.
    pub(super) fn call(&self, service: &str, request: &str, headers: &str, body: &str) -> String {
        let address = self.url.trim_start_matches("http://");
        // With HTTP/1.0, the response is never chunked.
        let message = format!(
            "{request} HTTP/1.0\r\nHost: {address}\r\n{headers}\r\nContent-Length: {}\r\n\
             Authorization: AWS4-HMAC-SHA256 Credential=test/20260101/{REGION}/{service}/aws4_request, \
             SignedHeaders=host, Signature=0\r\n\r\n{body}",
            body.len()
        );
        let response = exchange(address, &message)
            .unwrap_or_else(|error| panic!("the tests can't reach Moto: {error}"));

        let (head, body) = response.split_once("\r\n\r\n").unwrap_or_default();
        match head.split(' ').nth(1) {
            Some("200" | "204") => body.into(),
            Some("404") if request.starts_with("GET ") => String::new(),
            _ => panic!("Moto rejected the tests' own request to {service}:\n{response:.600}"),
        }
    }
}

fn exchange(address: &str, request: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect(address)?;
    stream.write_all(request.as_bytes())?;

    let mut response = Vec::new();
    stream.read_to_end(&mut response)?;
    Ok(String::from_utf8_lossy(&response).into_owned())
}
