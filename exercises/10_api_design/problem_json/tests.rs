use super::{ApiError, Reserve, app, as_problem, validate};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use webcall::{Answer, Api};

fn order(reserve: Reserve) -> Answer {
    let body = json!({"name": "Ann", "items": {"tea": 2}});
    Api::new(app(reserve)).post("/orders").json(&body).send()
}

#[track_caller]
fn problem(answer: Answer, status: u16) -> Value {
    let answer = answer.expect_status(status);
    let kind = answer.header("content-type").unwrap_or("none");
    assert!(
        kind == "application/problem+json",
        "{answer}\n\
         Every error response must have the Content-Type of a problem (rules 1 and 5).\n\
         expected application/problem+json\n     got {kind}"
    );
    let title = axum::http::StatusCode::from_u16(status)
        .unwrap()
        .canonical_reason();
    let body = answer.json();
    for (name, value) in [
        ("type", json!("about:blank")),
        ("title", json!(title)),
        ("status", json!(status)),
    ] {
        assert!(
            body[name] == value,
            "{answer}\nThe problem's `{name}` is wrong (rule 1).\nexpected {value}\n     got {}",
            body[name]
        );
    }
    body
}

#[track_caller]
fn invalid(order: Value, expected: &[&str]) {
    let got = validate(&order);
    let same =
        got.len() == expected.len() && expected.iter().all(|at| got.contains(&at.to_string()));
    assert!(
        same,
        "validate({order})\n\
         It must return one escaped JSON pointer per invalid value (rules 2 and 3).\n\
         expected {expected:?} in any order\n     got {got:?}"
    );
}

#[test]
fn validates_each_value() {
    invalid(
        json!({"name": " ", "items": {"a": 1, "b": 99, "": 2}, "x": 0}),
        &[],
    );
    for bad in [json!(null), json!(""), json!(7), json!(["a"]), json!(true)] {
        invalid(json!({"name": bad, "items": {"a": 1}}), &["/name"]);
        invalid(json!({"name": "A", "items": bad}), &["/items"]);
        invalid(bad, &[""]);
    }
    invalid(json!({"name": "A", "items": {}}), &["/items"]);
    for bad in [
        json!(0),
        json!(100),
        json!(-1),
        json!(1.5),
        json!("2"),
        json!(true),
        json!([1]),
        json!({"b": 1}),
        json!(u64::MAX),
        json!(null),
        json!(4_294_967_297_u64),
    ] {
        invalid(json!({"name": "A", "items": {"a": bad}}), &["/items/a"]);
    }
}

#[test]
fn reports_all_invalid_values() {
    invalid(json!({}), &["/name", "/items"]);
    invalid(
        json!({"items": {"a": 0, "b": 1, "c": 0}}),
        &["/name", "/items/a", "/items/c"],
    );
}

#[test]
fn escapes_field_names_in_pointers() {
    for (name, escaped) in [
        ("a/b", "a~1b"),
        ("m~n", "m~0n"),
        ("~1//~", "~01~1~1~0"),
        ("", ""),
        ("c% d", "c% d"),
        (" É", " É"),
    ] {
        invalid(
            json!({"name": "A", "items": {name: 0}}),
            &[&format!("/items/{escaped}")],
        );
    }
}

#[test]
fn an_invalid_order_lists_its_errors() {
    // Call it directly first, because the service would turn a panic into a 500.
    drop(ApiError::Invalid(validate(&json!({}))).into_response());
    let body = problem(
        Api::new(app(|_| Ok(())))
            .post("/orders")
            .json(&json!({}))
            .send(),
        422,
    );
    let errors = body["errors"].as_array().cloned().unwrap_or_default();
    let has = |at: &str| errors.iter().any(|error| error["pointer"] == at);
    assert!(
        errors.len() == 2 && has("/name") && has("/items"),
        "POST /orders is sent with the body {{}}.\n\
         The `errors` array must have one entry per missing field (rules 2 and 4).\n\
         expected the pointers /name and /items\n     got {body}"
    );
    let api = Api::new(app(|_| Ok(())));
    for (order, pointer, invalid_value) in [
        (json!(7), "", "the whole order, which is not an object"),
        (
            json!({"name": "A", "items": {"a/\"": 0}}),
            "/items/a~1\"",
            "the item whose quantity is 0",
        ),
    ] {
        let body = problem(api.post("/orders").json(&order).send(), 422);
        assert!(
            body["errors"][0]["pointer"] == pointer,
            "POST /orders is sent with the body {order}.\n\
             The `errors` array must point to {invalid_value} (rules 2 to 4).\n\
             expected a first entry with the pointer {pointer:?}\n     got {body}"
        );
    }
    let mut order = json!({"name": "A"});
    for item in 0..110 {
        order["items"][item.to_string()] = 0.into();
    }
    let body = problem(api.post("/orders").json(&order).send(), 422);
    let got = body["errors"].as_array().map_or(0, Vec::len);
    assert!(
        got == 110,
        "POST /orders is sent with 110 items whose quantity is 0.\n\
         The `errors` array must have one entry per invalid value (rules 2 and 4).\n\
         expected 110 entries\n     got {got}"
    );
}

#[test]
fn sold_out_names_the_item() {
    let body = problem(order(|_| Err(ApiError::SoldOut("12\" pizza".into()))), 409);
    assert!(
        body["detail"]
            .as_str()
            .is_some_and(|text| text.contains("12\" pizza")),
        "POST /orders fails with ApiError::SoldOut for the item 12\" pizza.\n\
         The `detail` field must name the item (rule 4), but the body is {body}"
    );
}

#[test]
fn does_not_leak_internal_errors() {
    const MESSAGE: &str = "hunter2 is no password for stock.db";
    let answer = order(|_| Err(ApiError::Internal(MESSAGE.into())));
    let sent = format!("{:?} {}", answer.headers, answer.text());
    assert!(
        !sent.contains("hunter2") && !sent.contains("stock.db"),
        "POST /orders fails with ApiError::Internal({MESSAGE:?}).\n\
         No part of that message may reach the client (rule 4), but the response is:\n\
         {sent}"
    );
    problem(answer, 500);
    problem(
        order(|_| std::panic::resume_unwind(Box::new("broken"))),
        500,
    );
}

#[test]
fn converts_axum_rejections_to_problems() {
    let api = Api::new(app(|_| Ok(())));
    problem(api.get("/nothing").send(), 404);
    problem(api.get("/orders").send(), 405);
    problem(api.post("/orders").body(b"tea").send(), 415);
    problem(
        api.post("/orders")
            .header("content-type", "application/json")
            .body(b"{")
            .send(),
        400,
    );
    problem(
        api.post("/orders").json(&json!("x".repeat(1000))).send(),
        413,
    );
}

#[test]
fn discards_the_old_body() {
    for kind in [
        "text/plain",
        "application/problem+xml",
        "application/problem+json-seq",
    ] {
        let old = async move || {
            let status = axum::http::StatusCode::BAD_REQUEST;
            as_problem((status, [("content-type", kind)], "hunter2").into_response())
        };
        let api = Api::new(axum::Router::new().route("/", axum::routing::get(old)));
        let body = problem(api.get("/").send(), 400).to_string();
        assert!(
            !body.contains("hunter2"),
            "as_problem receives a 400 response with the {kind} body `hunter2`.\n\
             It must discard the old body (rule 5), but the new one is {body}"
        );
    }
}

#[test]
fn rewrites_only_errors_and_keeps_their_headers() {
    order(|_| Ok(())).expect_status(204);
    for status in [101, 200, 302, 399, 400, 405, 409, 422, 499, 500, 503, 600] {
        let old = Response::builder()
            .status(status)
            .header("content-type", "application/json")
            .header("content-length", "2")
            .header("allow", "GET")
            .header("content-language", "en")
            .header("etag", "\"a\"")
            .header("set-cookie", "a=1")
            .header("x-note", "a")
            .header("x-note", "b");
        let what =
            format!("as_problem receives a {status} response with an application/json body.");
        let new = as_problem(old.body("{}".into()).unwrap());
        assert!(
            new.status() == status,
            "{what}\n\
             It must keep the status code (rule 5).\n\
             expected {status}\n     got {}",
            new.status()
        );
        let kind = if status < 400 {
            "application/json"
        } else {
            "application/problem+json"
        };
        for (name, expected) in [
            ("content-type", &[kind][..]),
            ("allow", &["GET"]),
            ("content-language", &["en"]),
            ("etag", &["\"a\""]),
            ("set-cookie", &["a=1"]),
            ("x-note", &["a", "b"]),
        ] {
            let got: Vec<_> = new.headers().get_all(name).iter().collect();
            assert!(
                got == expected,
                "{what}\n\
                 The response that it returns has the wrong {name} headers (rule 5).\n\
                 expected {expected:?}\n     got {got:?}"
            );
        }
        let old_length = new
            .headers()
            .get("content-length")
            .is_some_and(|length| length == "2");
        assert!(
            status < 400 || !old_length,
            "{what}\n\
             It must remove the old body's Content-Length (rule 5), but the header is still 2."
        );
    }
}

#[test]
fn problems_and_successes_keep_their_body() {
    for (status, kind) in [
        (200, "text/plain"),
        (500, "application/problem+json"),
        (409, "application/problem+json; charset=utf-8"),
    ] {
        let old = async move || {
            as_problem(
                Response::builder()
                    .status(status)
                    .header("content-type", kind)
                    .body(r#"{"a":1}"#.into())
                    .unwrap(),
            )
        };
        let api = Api::new(axum::Router::new().route("/", axum::routing::get(old)));
        let got = api.get("/").send().text();
        assert!(
            got == r#"{"a":1}"#,
            "as_problem receives a {status} response with Content-Type: {kind}.\n\
             It must leave successes and problems unchanged (rule 5).\n\
             expected the body {{\"a\":1}}\n     got {got}"
        );
    }
}
