use super::app;
use counted::{Case, expect};
use serde_json::json;
use std::sync::Arc;
use webcall::Api;

const PRICES: [(&str, u32); 5] = [
    ("tea", 350),
    ("green tea", 420),
    ("water", 0),
    ("Yacht", u32::MAX),
    ("12\" pizza", 900),
];

fn shop() -> Api {
    let mut prices = std::collections::BTreeMap::new();
    for (item, cents) in PRICES {
        prices.insert(item.to_string(), cents);
    }
    Api::new(app(Arc::new(prices)))
}

#[track_caller]
fn check_status(method: &str, path: &str, expected: u16) {
    expect!(
        shop().call(method, path).send().status,
        expected,
        "the status of {method} {path}"
    );
}

#[test]
fn returns_price_of_known_item() {
    for (item, cents) in PRICES {
        let path = format!("/prices/{}", item.replace(' ', "%20").replace('"', "%22"));
        check_status("GET", &path, 200);
        let expected = json!({ "item": item, "cents": cents });
        let case = Case {
            input: format_args!("the body of GET {path}"),
            expected: format_args!("{expected}"),
        };
        let body = case.run(|| shop().get(&path).send().json());
        if body != expected {
            case.fail(body);
        }
    }
}

#[test]
fn response_has_json_content_type() {
    let case = Case {
        input: format_args!("the Content-Type of GET /prices/tea"),
        expected: format_args!("application/json"),
    };
    let response = case.run(|| shop().get("/prices/tea").send());
    let actual = response.header("content-type").unwrap_or("none");
    if !actual.starts_with("application/json") {
        case.fail(actual);
    }
}

#[test]
fn unknown_item_returns_404() {
    for item in [
        "gold",
        "te",
        "teas",
        "Tea",
        "yacht",
        "tea%20",
        "%20tea",
        "green+tea",
        "green%2520tea",
        "green-tea",
        "green_tea",
    ] {
        check_status("GET", &format!("/prices/{item}"), 404);
    }
}

#[test]
fn rejects_other_paths_and_methods() {
    for path in [
        "/",
        "/prices",
        "/tea",
        "/other/tea",
        "/prices/",
        "/prices/tea/",
        "/prices/tea/1",
    ] {
        for method in ["GET", "POST"] {
            check_status(method, path, 404);
        }
    }
    for method in ["POST", "PUT", "PATCH", "DELETE"] {
        check_status(method, "/prices/tea", 405);
    }
}
