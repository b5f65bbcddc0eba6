use std::time::Instant;

use gateway_tests::Reply::{Close, Garbage, Hang, Status};
use gateway_tests::{
    Call, Gateway, NEVER_MS, OK, Pending, get, health_check, request, retry, sleep_until,
    with_interval,
};
use serde_json::{Value, json};

/// The `open_ms` of the tests that only look at the half-open state.
const BRIEF_MS: u64 = 10;

fn service(failures: u32, open_ms: u64) -> Value {
    json!({"backends": ["a", "b"], "breaker": {"failures": failures, "open_ms": open_ms}})
}

fn start_with(mut service: Value, name: &str, setting: Value) -> Gateway {
    service[name] = setting;
    Gateway::orders(service)
}

/// Sends one request for each status, which a backend responds with.
#[track_caller]
fn respond_with(gateway: &Gateway, statuses: &[u16]) {
    for status in statuses {
        gateway.expect(&get("/orders"), &[Status(*status)], *status);
    }
}

#[track_caller]
fn expect_rejection(gateway: &Gateway) {
    gateway.expect(&get("/orders"), &[], 503);
}

#[track_caller]
fn take_slot(gateway: &Gateway) -> (Pending<'_>, Call<'_>) {
    gateway.hold_when_admitted(
        &get("/orders"),
        "a request that has ended must free its slot",
    )
}

/// Waits for the trial, and checks that it's the only request that gets through.
#[track_caller]
fn trial(gateway: &Gateway) -> (Pending<'_>, Call<'_>) {
    let trial = gateway.hold_when_admitted(
        &get("/orders"),
        "the breaker must admit a trial request after open_ms",
    );
    gateway.note("That is the trial request.");
    expect_rejection(gateway);
    trial
}

/// Only a closed breaker admits two requests at once.
#[track_caller]
fn expect_closed(gateway: &Gateway) {
    gateway.note("The breaker should be closed now.");
    gateway.release(&[(); 2].map(|()| gateway.hold(&get("/orders"))), 200);
}

fn let_open_ms_pass(gateway: &Gateway) {
    sleep_until(Instant::now(), 2 * BRIEF_MS);
    gateway.note("More than open_ms passes.");
}

#[test]
fn a_full_bulkhead_rejects_only_its_own_services_requests() {
    let routes = [
        ("/orders", "orders"),
        ("/carts", "orders"),
        ("/users", "users"),
    ];
    let gateway = Gateway::start(json!({
        "routes": routes.map(|(prefix, service)| json!({"prefix": prefix, "service": service})),
        "services": {
            "orders": {"backends": ["a", "b"], "max_in_flight": 3},
            "users": {"backends": ["c"], "max_in_flight": 1},
        },
    }));
    let held = [(); 3].map(|()| gateway.hold(&get("/orders")));
    expect_rejection(&gateway);
    gateway.expect(&get("/carts"), &[], 503);
    gateway.forward(&get("/users"));
    gateway.release(&held[1..2], 200);
    let _next = take_slot(&gateway);
    expect_rejection(&gateway);
}

#[test]
fn a_slot_is_held_during_retries_and_the_download() {
    let gateway =
        Gateway::orders(json!({"backends": ["a", "b"], "max_in_flight": 1, "retry": retry(2)}));
    for _ in 0..2 {
        let (pending, call) = take_slot(&gateway);
        call.reply(Close);
        let call = pending.call();
        expect_rejection(&gateway);
        call.begin_download(200);
        pending.expect_streaming();
        expect_rejection(&gateway);
        call.end_download();
        pending.expect(&[], 200);
    }
}

#[test]
fn a_slot_is_freed_once_however_the_request_ends() {
    let gateway = Gateway::orders(json!({"backends": ["a"], "max_in_flight": 1}));
    gateway.abandon_upload(request("PUT", "/orders"));
    gateway.abandon_download(take_slot(&gateway));
    for (reply, status) in [(Status(500), 500), (Close, 502), (Status(204), 204)] {
        let (pending, call) = take_slot(&gateway);
        call.reply(reply);
        pending.expect(&[], status);
    }
    let (pending, call) = take_slot(&gateway);
    call.begin_download(200);
    pending.expect_streaming();
    call.close();
    let (pending, call) = take_slot(&gateway);
    pending.disconnect();
    call.reply(OK);
    let _last = take_slot(&gateway);
    expect_rejection(&gateway);
}

#[test]
fn slow_uploads_do_not_share_a_slot() {
    let gateway =
        Gateway::orders(json!({"backends": ["a", "b"], "max_in_flight": 1, "retry": retry(2)}));
    for _ in 0..3 {
        let held = gateway.race_slow_uploads(
            &request("PUT", "/orders"),
            "at most 1 request may be in flight",
        );
        gateway.release(&held, 200);
    }
    take_slot(&gateway);
}

#[test]
fn concurrent_requests_do_not_overfill_the_bulkhead() {
    let gateway = Gateway::orders(json!({"backends": ["a", "b"], "max_in_flight": 4}));
    for _ in 0..15 {
        let mut held = gateway.race(&get("/orders"), 503);
        gateway.check(
            held.len() <= 4,
            "at most 4 requests may be in flight",
            format!("{} were.", held.len()),
        );
        held.resize_with(4, || take_slot(&gateway));
        gateway.release(&held, 200);
    }
}

#[test]
fn consecutive_failures_open_the_breaker() {
    let gateway = Gateway::start(
        json!({"services": {"orders": service(3, NEVER_MS), "users": service(3, NEVER_MS)}}),
    );
    for success in [200, 304, 404, 429, 499] {
        respond_with(&gateway, &[500, 503, success]);
    }
    respond_with(&gateway, &[500, 501]);
    gateway.forward(&get("/users"));
    respond_with(&gateway, &[599]);
    expect_rejection(&gateway);
    expect_rejection(&gateway);
    gateway.forward(&get("/users"));
}

#[test]
fn a_missing_response_is_a_failure() {
    with_interval(|ms| {
        let gateway = start_with(service(4, NEVER_MS), "timeout_ms", ms.into());
        for (reply, status) in [(Close, 502), (Garbage, 502), (Hang, 504)] {
            gateway.expect(&get("/orders"), &[reply], status);
        }
        gateway.stop("a");
        gateway.stop("b");
        gateway.expect(&get("/orders"), &[], 502);
        expect_rejection(&gateway);
    });
}

#[test]
fn a_timeout_frees_its_slot() {
    with_interval(|ms| {
        let gateway =
            Gateway::orders(json!({"backends": ["a"], "max_in_flight": 1, "timeout_ms": ms}));
        gateway.expect(&get("/orders"), &[Hang], 504);
        let _next = take_slot(&gateway);
        expect_rejection(&gateway);
    });
}

#[test]
fn a_request_has_one_result_after_its_retries() {
    let gateway = start_with(service(2, NEVER_MS), "retry", retry(2));
    for status in [503, 200, 503, 503] {
        gateway.expect(&get("/orders"), &[Close, Status(status)], status);
    }
    expect_rejection(&gateway);
}

#[test]
fn rejections_and_abandoned_uploads_have_no_result() {
    let mut service = service(3, NEVER_MS);
    service["max_in_flight"] = 2.into();
    let gateway = start_with(service, "health_check", health_check(1, 1));
    respond_with(&gateway, &[500]);
    gateway.abandon_upload(request("PUT", "/orders"));
    let held = [(); 2].map(|()| take_slot(&gateway));
    expect_rejection(&gateway);
    gateway.release(&held[..1], 500);
    gateway.reply_to_probes("a", &[Close]);
    gateway.reply_to_probes("b", &[Close]);
    expect_rejection(&gateway);
    gateway.reply_to_probes("a", &[OK]);
    let third = gateway.hold_when_admitted(
        &get("/orders"),
        "a rejection or an abandoned upload must neither count as a failure nor keep a slot",
    );
    gateway.release(&[third], 500);
    gateway.reply_to_probes("b", &[OK]);
    expect_rejection(&gateway);
}

#[test]
fn the_breaker_stays_open_for_open_ms_each_time() {
    with_interval(|ms| {
        let gateway = Gateway::orders(service(2, ms));
        respond_with(&gateway, &[500]);
        for _ in 0..2 {
            let held = gateway.hold(&get("/orders"));
            sleep_until(held.0.sent, ms / 2);
            gateway.release(&[held], 500);
            let opened = Instant::now();
            sleep_until(opened, ms * 6 / 10);
            gateway.note("60% of open_ms has passed since that failure.");
            expect_rejection(&gateway);
            sleep_until(opened, ms * 11 / 10);
            gateway.note("All of open_ms has passed.");
        }
        gateway.forward(&get("/orders"));
    });
}

#[test]
fn a_successful_trial_closes_the_breaker() {
    let gateway = start_with(service(3, BRIEF_MS), "retry", retry(2));
    respond_with(&gateway, &[500; 3]);
    let first = trial(&gateway);
    let_open_ms_pass(&gateway);
    expect_rejection(&gateway);
    gateway.release(&[first], 404);
    respond_with(&gateway, &[500; 2]);
    expect_closed(&gateway);
    respond_with(&gateway, &[500; 3]);
    let (pending, call) = trial(&gateway);
    call.reply(Close);
    pending.call().begin_download(200);
    pending.expect_streaming();
    expect_closed(&gateway);
}

#[test]
fn a_trial_without_a_result_is_replaced() {
    let gateway = start_with(service(1, BRIEF_MS), "health_check", health_check(1, 1));
    respond_with(&gateway, &[500]);
    gateway.reply_to_probes("a", &[Close]);
    gateway.reply_to_probes("b", &[Close]);
    let_open_ms_pass(&gateway);
    expect_rejection(&gateway);
    gateway.reply_to_probes("a", &[OK]);
    gateway.abandon_upload(request("PUT", "/orders"));
    gateway.release(&[trial(&gateway)], 200);
    expect_closed(&gateway);
}

#[test]
fn the_bulkhead_and_the_breaker_do_not_block_each_other() {
    let gateway = start_with(service(1, BRIEF_MS), "max_in_flight", 2.into());
    let old = gateway.hold(&get("/orders"));
    let (pending, call) = gateway.hold(&get("/orders"));
    call.begin_download(500);
    pending.expect_streaming();
    let_open_ms_pass(&gateway);
    expect_rejection(&gateway);
    call.end_download();
    gateway.release(&[old], 500);
    gateway.release(&[trial(&gateway)], 200);
    let _both = [(); 2].map(|()| take_slot(&gateway));
}

#[test]
fn a_late_success_does_not_close_an_open_breaker() {
    let gateway = Gateway::orders(service(8, NEVER_MS));
    let held = [(); 9].map(|()| gateway.hold(&get("/orders")));
    gateway.release(&held[1..], 500);
    expect_rejection(&gateway);
    gateway.release(&held[..1], 200);
    expect_rejection(&gateway);
}

#[test]
fn late_results_are_ignored_during_and_after_the_trial() {
    let gateway = Gateway::orders(service(1, BRIEF_MS));
    let [first, second, third] = [(); 3].map(|()| gateway.hold(&get("/orders")));
    let (upload, call) = gateway.hold(&request("PUT", "/orders").unfinished());
    respond_with(&gateway, &[500]);
    let trial = trial(&gateway);
    upload.disconnect();
    call.expect_closed();
    for (old, status) in [(first, 200), (second, 500)] {
        gateway.release(&[old], status);
        let_open_ms_pass(&gateway);
        expect_rejection(&gateway);
    }
    gateway.release(&[trial], 200);
    gateway.release(&[third], 500);
    expect_closed(&gateway);
}

#[test]
fn slow_uploads_get_only_one_trial() {
    let gateway = start_with(service(1, BRIEF_MS), "retry", retry(2));
    respond_with(&gateway, &[500]);
    for _ in 0..3 {
        let_open_ms_pass(&gateway);
        let held = gateway.race_slow_uploads(
            &request("PUT", "/orders"),
            "a half-open breaker must admit only one request",
        );
        gateway.release(&held, 500);
    }
    trial(&gateway);
}

#[test]
fn concurrent_requests_get_only_one_trial() {
    let gateway = Gateway::orders(service(1, BRIEF_MS));
    respond_with(&gateway, &[500]);
    for _ in 0..12 {
        let_open_ms_pass(&gateway);
        let held = gateway.race(&get("/orders"), 503);
        gateway.check(
            held.len() <= 1,
            "a half-open breaker must admit only one request",
            format!("It admitted {}.", held.len()),
        );
        gateway.release(&held, 500);
    }
    trial(&gateway);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let breaker = json!({"failures": 3, "open_ms": 5000});
    gateway_tests::serve(json!({"services": {
        "orders": {"backends": ["a", "b"], "timeout_ms": 3000, "max_in_flight": 2, "breaker": breaker},
        "users": {"backends": ["c"], "timeout_ms": 3000},
    }}));
}
