use std::collections::BTreeSet;

use gateway_tests::Reply::{self, Close, Garbage, Hang, Reset, Status};
use gateway_tests::{
    CROWD, Gateway, LARGE, NEVER_MS, OK, Request, Trickle, get, health_check, request, retry,
    sleep_until, with_interval,
};
use seeded::Rng;
use serde_json::{Value, json};

const ALL: [&str; 3] = ["a", "b", "c"];
const BUSY: Reply = Status(503);

fn start(attempts: u32) -> Gateway {
    Gateway::orders(json!({"backends": ALL, "retry": retry(attempts)}))
}

fn budgeted(attempts: u32, percent: u32, max: usize) -> Value {
    let mut retry = retry(attempts);
    retry["budget_percent"] = percent.into();
    retry["budget_max"] = max.into();
    json!({"backends": ALL, "retry": retry})
}

fn with_timeouts(try_ms: u64, total_ms: u64) -> Gateway {
    let mut retry = retry(3);
    retry["try_timeout_ms"] = try_ms.into();
    Gateway::orders(json!({"backends": ALL, "retry": retry, "timeout_ms": total_ms}))
}

fn post() -> Request {
    request("POST", "/orders").body("{}")
}

/// Fails every attempt, and checks how many calls each request causes.
#[track_caller]
fn expect_calls(gateway: &Gateway, target: &str, counts: &[usize]) {
    for count in counts {
        gateway.expect(&get(target), &vec![BUSY; *count], 503);
    }
}

#[test]
fn a_failed_attempt_is_retried() {
    let gateway = start(3);
    for failure in [Status(502), BUSY, Status(504), Close] {
        gateway.expect(&get("/orders"), &[failure, OK], 200);
    }
    for status in [200, 404, 408, 429, 500, 501, 505] {
        gateway.expect(&get("/orders"), &[Status(status)], status);
        gateway.expect(&get("/orders"), &[BUSY, Status(status)], status);
    }
}

#[test]
fn the_client_gets_the_last_attempts_result() {
    let gateway = Gateway::start(json!({"services": {
        "orders": {"backends": ALL, "retry": retry(2)},
        "users": {"backends": ["d", "e"], "retry": retry(1)},
    }}));
    gateway.expect(&get("/orders"), &[Close, BUSY], 503);
    gateway.expect(&get("/orders"), &[BUSY, Close], 502);
    gateway.expect(&get("/orders"), &[BUSY, Status(504)], 504);
    gateway.expect(&get("/users"), &[BUSY], 503);
    let (pending, call) = gateway.hold(&get("/orders"));
    call.respond(
        503,
        &[("Set-Cookie", "first=1"), ("Content-Length", "0")],
        b"",
    );
    gateway.expect_header(&pending.expect(&[OK], 200).response, "Set-Cookie", None);
}

#[test]
fn no_backend_is_tried_twice() {
    let gateway = start(5);
    // Other requests move the rotation between the attempts.
    for others in 0..3 {
        let pending = gateway.send(&get("/orders"));
        let mut tried = BTreeSet::new();
        for _ in ALL {
            let call = pending.call();
            gateway.check(
                tried.insert(call.backend.clone()),
                "a retry must go to a backend that the request hasn't tried",
                format!("It went to {} again.", call.backend),
            );
            for _ in 0..others {
                gateway.forward(&get("/orders"));
            }
            call.reply(Status(504));
        }
        pending.expect(&[], 504);
    }
}

#[test]
fn a_retry_skips_a_backend_that_has_become_unhealthy() {
    let gateway = Gateway::orders(
        json!({"backends": ALL, "retry": retry(3), "health_check": health_check(1, 1)}),
    );
    let (pending, call) = gateway.hold(&get("/orders"));
    let others = Vec::from_iter(ALL.into_iter().filter(|it| *it != call.backend));
    gateway.reply_to_probes(others[0], &[BUSY]);
    call.reply(Garbage);
    let retry = pending.expect(&[BUSY], 503).calls.remove(0);
    gateway.expect_turns(&[retry.receiver], &[others[1]]);
}

#[test]
fn only_idempotent_methods_are_retried() {
    let gateway = start(3);
    for (failure, status) in [(BUSY, 503), (Status(502), 502), (Close, 502)] {
        for method in ["GET", "HEAD", "OPTIONS", "PUT", "DELETE"] {
            gateway.expect(&request(method, "/orders"), &[failure, OK], 200);
        }
        for request in [
            post(),
            request("POST", "/orders").body(""),
            request("PATCH", "/orders").body("{}"),
        ] {
            gateway.expect(&request, &[failure], status);
        }
    }
}

#[test]
fn a_post_is_not_retried_after_a_reset_or_an_invalid_response() {
    let gateway = start(3);
    for failure in [Reset, Garbage] {
        gateway.expect(&get("/orders"), &[failure, OK], 200);
        gateway.expect(&post(), &[failure], 502);
    }
}

#[test]
fn a_post_is_retried_if_the_connection_was_refused() {
    let gateway = start(3);
    gateway.stop("a");
    for _ in ALL {
        gateway.expect(&post(), &[Close], 502);
    }
    gateway.stop("b");
    for _ in ALL {
        gateway.expect_body(&gateway.forward(&post()), b"{}");
    }
    gateway.stop("c");
    gateway.expect(&post(), &[], 502);
}

#[test]
fn a_request_with_an_idempotency_key_is_repeated_exactly() {
    let gateway = start(3);
    for (method, name, size) in [
        ("POST", "Idempotency-Key", 20),
        ("PATCH", "idempotency-key", 65_536),
    ] {
        let body = Rng::new(1).bytes(size);
        let upload = request(method, "/orders/a%2Fb?c")
            .header(name, "k1")
            .body(&body);
        for call in gateway.expect(&upload, &[BUSY, Close, OK], 200).calls {
            gateway.check(
                call.line == format!("{method} /orders/a%2Fb?c"),
                "a retry must have the same method and target",
                &call.line,
            );
            gateway.expect_body(&call, &body);
            gateway.expect_header(&call, name, Some("k1"));
            gateway.expect_header(&call, "X-Forwarded-For", Some("127.0.0.1"));
        }
    }
}

#[test]
fn a_large_or_chunked_body_is_streamed_and_not_retried() {
    let gateway = start(3);
    let put = || request("PUT", "/orders");
    gateway.expect(&put().body(vec![b'x'; 65_537]), &[BUSY], 503);
    gateway.expect(
        &put().header("Idempotency-Key", "k1").chunked(b"{}"),
        &[Close],
        502,
    );
    let pending = gateway.send(&put().header("Content-Length", 2 * LARGE));
    pending.write(&vec![b'x'; LARGE]);
    pending.call().expect_streaming();
}

#[test]
fn a_discarded_response_is_closed_and_a_forwarded_one_is_final() {
    let gateway = start(3);
    let (pending, first) = gateway.hold(&get("/orders"));
    first.begin_download(503);
    let second = pending.call();
    second.begin_download(200);
    pending.expect_streaming();
    second.close();
    gateway.check(
        pending.next_call().is_none(),
        "a request must not be retried once its response has begun",
        "",
    );
    first.expect_closed();
}

#[test]
fn each_attempt_has_its_own_timeout() {
    with_interval(|ms| {
        let gateway = with_timeouts(ms, NEVER_MS);
        let (write, _) = gateway.hold(&post());
        let (read, call) = gateway.hold(&get("/orders"));
        gateway.check(
            !write.responds_within(ms * 3 / 4),
            "an attempt must get try_timeout_ms",
            "",
        );
        read.expect(&[Hang, OK], 200);
        write.expect(&[], 504);
        call.expect_closed();
    });
}

#[test]
fn the_timeouts_do_not_cut_off_a_retrys_download() {
    with_interval(|ms| {
        let gateway = with_timeouts(ms, ms);
        let (pending, call) = gateway.hold(&get("/orders"));
        call.reply(BUSY);
        let call = pending.call();
        call.begin_download(200);
        sleep_until(pending.sent, ms * 3 / 2);
        gateway.note("More than timeout_ms passes.");
        call.end_download();
        pending.expect(&[], 200);
    });
}

#[test]
fn all_attempts_share_one_deadline() {
    with_interval(|ms| {
        let gateway = with_timeouts(ms, ms * 3 / 2);
        let (pending, _) = gateway.hold(&get("/orders"));
        let retry = pending.call();
        gateway.check(
            pending.responds_within(ms * 19 / 10),
            "a retry must only get the time that is left until the deadline",
            "",
        );
        pending.expect(&[], 504);
        retry.expect_closed();
    });
}

#[test]
fn a_slow_head_extends_neither_timeout() {
    with_interval(|ms| {
        let mut impatient = retry(3);
        impatient["try_timeout_ms"] = ms.into();
        let gateway = Gateway::start(json!({"services": {
            "orders": {"backends": ALL, "retry": impatient},
            "users": {"backends": ALL, "retry": retry(3), "timeout_ms": ms},
        }}));
        let (pending, call) = gateway.hold(&get("/orders"));
        gateway.check(
            call.trickle_head(Trickle::Lines, ms),
            "an attempt must end after try_timeout_ms, even if the head is still arriving",
            "",
        );
        pending.expect(&[OK], 200);
        let (pending, call) = gateway.hold(&get("/users"));
        call.reply(BUSY);
        gateway.check(
            pending.call().trickle_head(Trickle::Lines, ms),
            "a retry must end at the deadline, even if the head is still arriving",
            "",
        );
        pending.expect(&[], 504);
    });
}

#[test]
fn the_budget_limits_retries_during_an_outage() {
    let gateway = Gateway::start(
        json!({"services": {"orders": budgeted(3, 25, 2), "users": budgeted(3, 75, 3)}}),
    );
    expect_calls(&gateway, "/orders", &[3, 1, 1, 1, 2, 1]);
    expect_calls(&gateway, "/users", &[3, 2, 2, 2, 2, 1, 2]);
    expect_calls(&gateway, "/orders", &[1, 1, 2, 1]);
}

#[test]
fn every_request_refills_the_budget_up_to_its_maximum() {
    let gateway = Gateway::orders(budgeted(3, 25, 2));
    expect_calls(&gateway, "/orders", &[3]);
    for request in [get("/orders"), post()] {
        for _ in 0..16 {
            gateway.forward(&request);
        }
        expect_calls(&gateway, "/orders", &[3, 1]);
    }
    let put = || request("PUT", "/orders");
    gateway.forward(&put().chunked(b"{}"));
    gateway.forward(&put().body(vec![b'x'; 65_537]));
    gateway.note("Streamed requests add to the budget too, so the next request completes a token.");
    expect_calls(&gateway, "/orders", &[2]);
}

#[test]
fn a_request_that_cannot_be_retried_leaves_the_token() {
    with_interval(|ms| {
        let mut service = budgeted(2, 0, 1);
        service["timeout_ms"] = ms.into();
        let gateway = Gateway::orders(service);
        gateway.expect(&request("PUT", "/orders").chunked(b"{}"), &[BUSY], 503);
        gateway.expect_upload_to_use_timeout(request("PUT", "/orders"), ms);
        gateway.note("There was no retry, so the budget should still have its token.");
        expect_calls(&gateway, "/orders", &[2]);
    });
}

#[test]
fn only_a_retry_takes_a_token() {
    let gateway = Gateway::start(
        json!({"services": {"orders": budgeted(5, 0, 5), "users": budgeted(2, 0, 2)}}),
    );
    gateway.expect(&post(), &[BUSY], 503);
    gateway.expect(&get("/orders"), &[Status(500)], 500);
    expect_calls(&gateway, "/orders", &[3, 3, 2, 1]);
    gateway.expect(&get("/users"), &[BUSY, BUSY], 503);
    gateway.expect(&get("/users"), &[Close, OK], 200);
    gateway.stop("a");
    let statuses = [(); 6].map(|()| gateway.send(&get("/users")).finish(&[OK]).response.status);
    let refused = statuses.iter().filter(|it| **it == Some(502)).count();
    gateway.check(
        refused == 2,
        "without a token, every third request must go to backend a and get 502",
        format!("{refused} of 6 did."),
    );
}

#[test]
fn concurrent_failures_do_not_overdraw_the_budget() {
    let gateway = Gateway::orders(budgeted(2, 50, 4));
    for _ in 0..12 {
        let all = gateway.send_together(&get("/orders"), CROWD);
        for call in Vec::from_iter(all.iter().map(|it| it.call())) {
            call.reply(BUSY);
        }
        let retries = Vec::from_iter(
            all.into_iter()
                .filter_map(|it| it.next_call().map(|call| (it, call))),
        );
        gateway.check(
            retries.len() == 4,
            "4 tokens must pay for exactly 4 retries",
            format!("{} retries", retries.len()),
        );
        gateway.release(&retries, 200);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let retry =
        json!({"attempts": 3, "try_timeout_ms": 1500, "budget_percent": 25, "budget_max": 2});
    let orders = json!({"backends": ALL, "timeout_ms": 4000, "retry": retry});
    gateway_tests::serve(json!({"services": {"orders": orders}}));
}
