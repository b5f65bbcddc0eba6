use std::collections::BTreeSet;
use std::time::Instant;

use gateway_tests::Reply::{Close, Status};
use gateway_tests::{
    Gateway, Message, NEVER_MS, OK, Request, get, request, retry, sleep_until, with_interval,
};
use serde_json::{Map, Value, json};

const TRACE: &str = "00000000000000000af7651916cd43dd";
const PARENT: &str = "00f067aa0ba902b7";

fn config(services: Value) -> Value {
    json!({"api_keys": {"key-1": "ann", "key-2": "ann", "key-3": "bob"}, "services": services})
}

fn start() -> Gateway {
    Gateway::start(config(json!({
        "orders": {"backends": ["a", "b"], "auth": true, "retry": retry(2)},
        "docs": {"backends": ["c"], "auth": false},
        "news": {"backends": ["d"]},
    })))
}

fn limited(burst: u32, refill_ms: u64) -> Value {
    json!({"backends": ["a", "b"], "auth": true, "rate_limit": {"burst": burst, "refill_ms": refill_ms}})
}

fn ann() -> Request {
    get("/orders").key("key-1")
}

/// Checks that exactly `count` requests get through, and returns the 429 that follows.
#[track_caller]
fn expect_tokens(gateway: &Gateway, request: &Request, count: usize) -> Message {
    for _ in 0..count {
        gateway.forward(request);
    }
    gateway.expect(request, &[], 429).response
}

/// Returns a call's trace ID, parent ID and flags.
#[track_caller]
fn trace_context(gateway: &Gateway, call: &Message) -> [String; 3] {
    let value = call
        .header("traceparent")
        .unwrap_or("no traceparent header".into());
    let is_hex =
        |it: &str, length| it.len() == length && it.chars().all(|c| "0123456789abcdef".contains(c));
    let is_id = |it: &str, length| is_hex(it, length) && it.contains(|c| c != '0');
    match Vec::from_iter(value.split('-'))[..] {
        ["00", trace, parent, flags]
            if is_id(trace, 32) && is_id(parent, 16) && is_hex(flags, 2) =>
        {
            [trace, parent, flags].map(String::from)
        }
        _ => gateway.fail("the backend must get one valid traceparent header", &value),
    }
}

#[test]
fn a_request_without_a_valid_key_is_401() {
    let gateway = start();
    gateway.forward(&ann());
    let values = [
        "key-1",
        "Bearer",
        "Bearerkey-1",
        "Digest key-1",
        "Bearer KEY-1",
        "Bearer key-",
        "Bearer key-11",
        "Bearer key-1 x",
        "Bearer ann",
        "Bearer constructor",
        "Bearer kéy",
    ];
    let invalid = values.map(|it| get("/orders").header("Authorization", it));
    let missing =
        ["GET", "OPTIONS", "POST"].map(|it| request(it, "/orders").header("X-User-Id", "ann"));
    for request in missing.iter().chain(&invalid) {
        let response = gateway.expect(request, &[], 401).response;
        let challenge = response.header("WWW-Authenticate").unwrap_or_default();
        gateway.check(
            challenge.starts_with("Bearer"),
            "a 401 must have WWW-Authenticate: Bearer",
            &challenge,
        );
    }
    let first = gateway.send(&ann());
    first.expect(&[OK], 200);
    let calls = first.follow_with(&get("/orders")).finish(&[]).calls;
    gateway.check(
        calls.is_empty(),
        "every request on a connection needs its own key",
        "",
    );
}

#[test]
fn the_backend_gets_the_user_instead_of_the_key() {
    let gateway = start();
    let users = [
        ("Bearer key-1", "ann"),
        ("bearer key-3", "bob"),
        ("BEARER key-2", "ann"),
    ];
    let all = users.map(|(value, user)| {
        (
            gateway.send(&get("/orders").header("authorization", value)),
            user,
        )
    });
    for (pending, user) in all {
        for call in pending.expect(&[Close, OK], 200).calls {
            gateway.expect_header(&call, "X-User-Id", Some(user));
            gateway.expect_header(&call, "Authorization", None);
        }
    }
    for (target, value) in [("/docs", "Bearer key-1"), ("/news", "Bearer other")] {
        let call = gateway.forward(&get(target).header("Authorization", value));
        gateway.expect_header(&call, "Authorization", Some(value));
        gateway.expect_header(&call, "X-User-Id", None);
    }
}

#[test]
fn a_client_cannot_set_or_remove_the_user_id() {
    let gateway = start();
    for headers in [
        &[("X-User-Id", "admin"), ("x-user-ID", "root")][..],
        &[("Connection", "X-User-Id")],
    ] {
        for (request, user) in [
            (ann(), Some("ann")),
            (get("/docs"), None),
            (get("/news"), None),
        ] {
            gateway.expect_header(
                &gateway.forward(&request.headers(headers)),
                "X-User-Id",
                user,
            );
        }
    }
}

#[test]
fn each_user_has_a_bucket_for_each_service() {
    let gateway = Gateway::start(config(
        json!({"orders": limited(3, NEVER_MS), "users": limited(1, NEVER_MS)}),
    ));
    gateway.forward(&get("/orders/7").key("key-2"));
    expect_tokens(&gateway, &ann(), 2);
    expect_tokens(&gateway, &get("/orders").key("key-3"), 3);
    expect_tokens(&gateway, &get("/users").key("key-1"), 1);
    expect_tokens(&gateway, &ann().header("X-User-Id", "eve"), 0);
}

#[test]
fn retry_after_is_the_time_until_the_next_token() {
    let refill_ms = 90_250;
    let gateway = Gateway::start(config(json!({"orders": limited(2, refill_ms)})));
    let start = Instant::now();
    for (tokens, pause_ms, most) in [(2, 0, 91), (0, 300, 90)] {
        sleep_until(Instant::now(), pause_ms);
        gateway.note(format!("{} ms have passed.", start.elapsed().as_millis()));
        let value = expect_tokens(&gateway, &ann(), tokens)
            .header("Retry-After")
            .unwrap_or("none".into());
        let least = refill_ms
            .saturating_sub(start.elapsed().as_millis() as u64 + 20)
            .div_ceil(1000);
        let is_right = value
            .parse()
            .is_ok_and(|it: u64| (least..=most).contains(&it));
        gateway.check(
            is_right,
            "Retry-After must be the seconds until the next token, rounded up",
            format!("{value} instead of {most}"),
        );
    }
}

#[test]
fn a_bucket_refills_continuously_up_to_the_burst() {
    with_interval(|ms| {
        let gateway = Gateway::start(config(json!({"orders": limited(2, ms)})));
        let bob = get("/orders").key("key-3");
        gateway.forward(&bob);
        let start = Instant::now();
        for (percent, tokens) in [(0, 2), (50, 0), (160, 1), (230, 1)] {
            sleep_until(start, ms * percent / 100);
            gateway.note(format!(
                "{percent}% of refill_ms has passed since ann's first request."
            ));
            expect_tokens(&gateway, &ann(), tokens);
        }
        expect_tokens(&gateway, &bob, 2);
    });
}

#[test]
fn slow_uploads_do_not_share_a_token() {
    let mut orders = limited(1, NEVER_MS);
    orders["retry"] = retry(2);
    let gateway = Gateway::start(config(json!({"orders": orders})));
    for key in ["key-1", "key-3"] {
        let expected = "1 token must admit exactly 1 request";
        let held = gateway.race_slow_uploads(&request("PUT", "/orders").key(key), expected);
        gateway.check(!held.is_empty(), expected, "None got through.");
        gateway.release(&held, 200);
    }
}

#[test]
fn concurrent_requests_do_not_share_a_token() {
    let keys = Map::from_iter((0..20).map(|it| (format!("key-{it}"), format!("user{it}").into())));
    let gateway =
        Gateway::start(json!({"api_keys": keys, "services": {"orders": limited(4, NEVER_MS)}}));
    for key in keys.keys() {
        let held = gateway.race(&get("/orders").key(key), 429);
        gateway.check(
            held.len() == 4,
            "4 tokens must admit exactly 4 requests",
            format!("{} got through.", held.len()),
        );
        gateway.release(&held, 200);
    }
}

#[test]
fn the_key_and_the_rate_limit_come_before_the_breaker() {
    let mut orders = limited(2, NEVER_MS);
    orders["retry"] = retry(2);
    orders["breaker"] = json!({"failures": 3, "open_ms": NEVER_MS});
    let gateway = Gateway::start(config(json!({"orders": orders})));
    let bob = get("/orders").key("key-3");
    gateway.expect(&ann(), &[Close, Close], 502);
    for request in [&ann(), &bob] {
        gateway.expect(request, &[Status(500)], 500);
        gateway.expect(&get("/orders"), &[], 401);
        gateway.expect(&ann(), &[], 429);
    }
    gateway.expect(&bob, &[], 503);
    gateway.expect(&bob, &[], 429);
}

#[test]
fn the_key_and_the_rate_limit_come_before_the_bulkhead() {
    let mut orders = limited(1, NEVER_MS);
    orders["max_in_flight"] = 1.into();
    let gateway = Gateway::start(config(json!({"orders": orders})));
    let _held = gateway.hold(&ann());
    gateway.expect(&get("/orders"), &[], 401);
    gateway.expect(&ann(), &[], 429);
    gateway.expect(&get("/orders").key("key-3"), &[], 503);
}

#[test]
fn a_valid_trace_is_continued() {
    let gateway = start();
    for (request, sent) in [(ann(), "01"), (get("/docs"), "00"), (get("/news"), "03")] {
        let request = request.header("TraceParent", format!("00-{TRACE}-{PARENT}-{sent}"));
        let call = gateway.forward(&request.header("tracestate", "shop=1"));
        let [trace, parent, flags] = trace_context(&gateway, &call);
        gateway.check(
            trace == TRACE && flags == sent,
            "the trace ID and the flags must stay the same",
            format!("{trace} and {flags}"),
        );
        gateway.check(parent != PARENT, "the parent ID must be new", &parent);
        gateway.expect_header(&call, "tracestate", Some("shop=1"));
    }
}

#[test]
fn a_missing_or_invalid_traceparent_starts_a_trace() {
    let gateway = start();
    let valid = format!("00-{TRACE}-{PARENT}-00");
    let mut invalid = vec![
        format!("{valid}-00"),
        format!("{valid}0"),
        format!("0{valid}"),
        format!("ff-{TRACE}-{PARENT}-00"),
        format!("00-{TRACE}-{PARENT}-0g"),
        format!("00-{TRACE}-{PARENT}"),
    ];
    for id in [TRACE, PARENT] {
        let wrong = [
            "0".repeat(id.len()),
            id.to_uppercase(),
            id[1..].into(),
            format!("+{}", &id[1..]),
        ];
        invalid.extend(wrong.map(|it| valid.replace(id, &it)));
    }
    let mut requests = vec![
        ann(),
        get("/news"),
        ann().header("Connection", "traceparent"),
        ann().headers(&[("traceparent", &*valid); 2]),
    ];
    requests.extend(invalid.iter().map(|it| ann().header("traceparent", it)));
    let mut seen = BTreeSet::from([TRACE.to_string()]);
    for request in requests {
        let call = gateway.forward(&request.header("tracestate", "shop=1"));
        let [trace, _, flags] = trace_context(&gateway, &call);
        let actual = format!("{trace} and {flags}");
        gateway.check(
            seen.insert(trace) && flags == "01",
            "the call must have a new trace ID and the flags 01",
            actual,
        );
        gateway.expect_header(&call, "tracestate", None);
    }
}

#[test]
fn the_attempts_share_a_trace_but_not_a_parent() {
    let gateway = start();
    let mut parents = BTreeSet::new();
    let requests = [
        ann(),
        ann().header("traceparent", format!("00-{TRACE}-{PARENT}-01")),
    ];
    // One random ID in 16 starts with a zero, which is easily lost.
    for request in requests.iter().cycle().take(50) {
        let calls = gateway.expect(request, &[Close, OK], 200).calls;
        let [first, second] = [0, 1].map(|it| trace_context(&gateway, &calls[it]));
        let actual = format!("{}\n{}", first.join("-"), second.join("-"));
        gateway.check(
            first[0] == second[0],
            "a retry must have the same trace ID",
            &actual,
        );
        for [_, parent, _] in [first, second] {
            gateway.check(
                parents.insert(parent),
                "each attempt must have a new parent ID",
                &actual,
            );
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let mut orders = limited(3, 5000);
    orders["timeout_ms"] = 3000.into();
    gateway_tests::serve(config(
        json!({"orders": orders, "docs": {"backends": ["c"], "timeout_ms": 3000}}),
    ));
}
