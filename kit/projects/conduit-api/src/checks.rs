//! Checks on responses.

use http_tests::{Response, Service, Value, json};

/// Checks a response of the form `{"errors":{"KEY":["message"]}}`. Any message is accepted.
pub trait ExpectError {
    /// Checks the status, and that the error has exactly these keys.
    #[track_caller]
    fn expect_errors(&self, status: u16, keys: &[&str]);

    /// Checks the status, and that `key` is the error's only key.
    #[track_caller]
    fn expect_error(&self, status: u16, key: &str) {
        self.expect_errors(status, &[key]);
    }
}

impl ExpectError for Response {
    fn expect_errors(&self, status: u16, keys: &[&str]) {
        self.expect_status(status);
        let Some(errors) = self.json()["errors"].as_object() else {
            self.fail(r#"expected a body of the form {"errors":{"KEY":["message"]}}"#);
        };
        let mut expected = keys.to_vec();
        let mut actual: Vec<&str> = errors.keys().map(String::as_str).collect();
        expected.sort_unstable();
        actual.sort_unstable();
        if actual != expected {
            self.fail(&format!(
                "expected the error keys {expected:?}, got {actual:?}"
            ));
        }
        for (key, messages) in errors {
            let messages = messages.as_array().map_or(&[][..], Vec::as_slice);
            if messages.is_empty() || !messages.iter().all(Value::is_string) {
                self.fail(&format!(
                    "expected errors.{key} to be an array of one or more strings"
                ));
            }
        }
        self.expect_content_type("application/json");
    }
}

/// Checks that the array at `pointer` has exactly these tags, in any order.
#[track_caller]
pub fn expect_tags(response: &Response, pointer: &str, expected: &[&str]) {
    let tags = response.array(pointer);
    let has_all = expected.iter().all(|tag| tags.contains(&json!(tag)));
    let message = format!("expected the tags {expected:?}, once each and in any order");
    response.expect(has_all && tags.len() == expected.len(), &message);
}

/// Returns the tags that earlier tests have left on a shared service.
#[track_caller]
pub fn earlier_tags(service: &Service) -> Vec<Value> {
    service
        .get("/api/tags")
        .send()
        .expect_status(200)
        .array("/tags")
        .to_vec()
}

/// Checks that `GET /api/tags` lists exactly these tags besides the earlier ones.
#[track_caller]
pub fn expect_new_tags(service: &Service, earlier: &[Value], about: &str, expected: &[&str]) {
    let response = service
        .get("/api/tags")
        .about(about)
        .send()
        .expect_status(200);
    let tags = response.array("/tags");
    let has_all = expected.iter().all(|tag| tags.contains(&json!(tag)));
    let is_new = |tag| !earlier.contains(&json!(tag));
    let new = expected.iter().filter(|&tag| is_new(tag)).count();
    let message = format!("expected the new tags to be {expected:?}, once each and in any order");
    response.expect(has_all && tags.len() == earlier.len() + new, &message);
}
