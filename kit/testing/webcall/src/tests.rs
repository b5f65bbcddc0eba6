use std::sync::Arc;

use axum::routing::{get, post};
use axum::{Json, Router};
use serde_json::{Value, json};
use tokio::sync::Semaphore;

use crate::Api;

/// Builds an API whose handler waits for a permit and consumes it.
fn gated() -> (Api, Arc<Semaphore>) {
    let gate = Arc::new(Semaphore::new(0));
    let seen = Arc::clone(&gate);
    let handler = move || async move { seen.acquire().await.unwrap().forget() };
    (Api::new(Router::new().route("/", get(handler))), gate)
}

#[test]
fn json_round_trips() {
    let api = Api::new(Router::new().route("/", post(async |body: Json<Value>| body)));
    let answer = api.post("/").json(&json!([1])).send();
    assert_eq!(answer.header("Content-Type"), Some("application/json"));
    assert_eq!(answer.json(), json!([1]));
}

#[test]
#[should_panic = "expected status 200, but GET /none returned 404 with an empty body"]
fn an_unexpected_status_is_reported_with_its_request() {
    gated().0.get("/none").send().expect_status(200);
}

#[test]
#[should_panic = "GET /: no response"]
fn detects_a_handler_that_waits_forever() {
    gated().0.get("/").send();
}

#[test]
#[should_panic = "step 1"]
fn a_handler_panic_propagates_to_the_test() {
    async fn handler() {
        panic!("step 1")
    }
    Api::new(Router::new().route("/", get(handler)))
        .get("/")
        .send();
}

#[test]
fn a_client_disconnect_cancels_the_handler() {
    let (api, gate) = gated();
    let (first, second) = (api.get("/").start(), api.get("/").start());
    first.hang_up();
    assert!(!second.is_answered());
    gate.add_permits(1);
    assert!(second.is_answered());
}
