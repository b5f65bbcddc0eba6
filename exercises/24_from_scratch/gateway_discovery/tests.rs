use std::time::Instant;

use gateway_tests::Reply::{Close, Hang, Status};
use gateway_tests::{
    CROWD, Gateway, NEVER_MS, OK, Pending, Request, get, request, retry, sleep_until, with_interval,
};
use serde_json::{Map, Value, json};

/// User IDs, and their hashes modulo 100.
const USERS: [(&str, u32); 8] = [
    ("user110", 0),
    ("user111", 19),
    ("user217", 20),
    ("bob", 44),
    ("user5", 49),
    ("user251", 50),
    ("ann", 60),
    ("user133", 99),
];

const ACTIVE: &str = "active";
const DRAINING: &str = "draining";

/// Starts a gateway whose service `orders` has these settings, and these stable and canary instances.
#[track_caller]
fn start(mut orders: Value, stable: &[&str], canaries: &[&str]) -> Gateway {
    for (name, default) in [("ttl_ms", json!(NEVER_MS)), ("auth", json!(true))] {
        orders
            .as_object_mut()
            .unwrap()
            .entry(name)
            .or_insert(default);
    }
    let keys = Map::from_iter(USERS.map(|(user, _)| (format!("key-{user}"), user.into())));
    let services =
        json!({"orders": orders, "users": {"ttl_ms": NEVER_MS}, "static": {"backends": ["z"]}});
    let gateway =
        Gateway::start(json!({"admin_port": true, "api_keys": keys, "services": services}));
    for backend in stable.iter().chain(canaries) {
        register(&gateway, backend, canaries.contains(backend));
    }
    gateway
}

fn from(user: &str) -> Request {
    get("/orders").key(&format!("key-{user}"))
}

fn ann() -> Request {
    from("ann")
}

fn put(path: &str, body: impl ToString) -> Request {
    request("PUT", path)
        .header("Content-Type", "application/json")
        .body(body.to_string())
        .admin()
}

fn path_of(gateway: &Gateway, backend: &str) -> String {
    format!("/services/orders/instances/{}", gateway.address_of(backend))
}

#[track_caller]
fn register(gateway: &Gateway, backend: &str, is_canary: bool) {
    gateway.expect(
        &put(&path_of(gateway, backend), json!({"canary": is_canary})),
        &[],
        204,
    );
}

#[track_caller]
fn delete(gateway: &Gateway, backend: &str) {
    gateway.expect(
        &request("DELETE", &path_of(gateway, backend)).admin(),
        &[],
        204,
    );
}

#[track_caller]
fn set_canary(gateway: &Gateway, percent: u32, max_failures: usize) {
    let body = json!({"percent": percent, "max_failures": max_failures});
    gateway.expect(&put("/services/orders/canary", body), &[], 204);
}

#[track_caller]
fn status(gateway: &Gateway) -> Value {
    let body = gateway
        .expect(&get("/services/orders").admin(), &[], 200)
        .response
        .body
        .unwrap_or_default();
    match serde_json::from_slice(&body) {
        Ok(status) => status,
        Err(_) => gateway.fail("the response must be JSON", String::from_utf8_lossy(&body)),
    }
}

#[track_caller]
fn expect_instances(gateway: &Gateway, states: &[(&str, &str)]) {
    let expected = Value::from_iter(
        states
            .iter()
            .map(|(name, state)| (gateway.address_of(name), *state)),
    );
    let actual = status(gateway);
    gateway.check(
        actual["instances"] == expected,
        &format!("the instances must be {states:?}"),
        &actual,
    );
}

#[track_caller]
fn wait_until_drained(gateway: &Gateway, backend: &str) {
    gateway.eventually(
        "an instance must no longer be listed once its last call has ended",
        || status(gateway)["instances"][gateway.address_of(backend)].as_null(),
    );
}

/// Deletes an instance, and checks that it's listed if any of the requests reaches it.
#[track_caller]
fn drain(gateway: &Gateway, old: &str, all: &[Pending<'_>], after_delete: impl Fn()) {
    delete(gateway, old);
    let is_listed = status(gateway)["instances"][gateway.address_of(old)] == DRAINING;
    after_delete();
    for pending in all {
        let backend = pending.expect(&[OK], 200).calls.remove(0).receiver;
        gateway.check(
            backend != old || is_listed,
            "an instance that is no longer listed must have no calls",
            format!("{backend} had one."),
        );
    }
    wait_until_drained(gateway, old);
}

#[track_caller]
fn expect_percent(gateway: &Gateway, percent: u32) {
    let actual = status(gateway);
    gateway.check(
        actual["canary_percent"] == percent,
        &format!("canary_percent must be {percent}"),
        &actual,
    );
}

#[test]
fn instances_register_and_leave() {
    let gateway = start(json!({}), &[], &[]);
    expect_instances(&gateway, &[]);
    gateway.expect(&ann(), &[], 503);
    for backend in ["a", "b", "c"] {
        register(&gateway, backend, false);
    }
    for backend in ["b", "b", "d"] {
        delete(&gateway, backend);
    }
    expect_instances(&gateway, &[("a", ACTIVE), ("c", ACTIVE)]);
    gateway.expect_rotation(&ann(), &["a", "c"]);
    register(&gateway, "b", false);
    gateway.expect_rotation(&ann(), &["a", "b", "c"]);
    gateway.expect(&get("/users"), &[], 503);
}

#[test]
fn a_heartbeat_does_not_disturb_the_rotation() {
    let gateway = start(json!({}), &["a", "b", "c"], &[]);
    let seen = ["a", "a", "c", "b", "a", "b", "b"].map(|backend| {
        register(&gateway, backend, false);
        gateway.forward(&ann()).receiver
    });
    gateway.expect_turns(&seen, &["a", "b", "c"]);
}

#[test]
fn the_admin_api_is_private_and_rejects_invalid_requests() {
    let gateway = start(json!({}), &["a"], &[]);
    gateway.expect_loopback_only();
    let (path, body) = (path_of(&gateway, "b"), r#"{"canary": false}"#);
    gateway.expect(&request("PUT", &path).body(body), &[], 404);
    for service in ["order", "static", "constructor"] {
        let path = path.replace("orders", service);
        for request in [
            put(&path, body),
            request("DELETE", &path),
            get(&format!("/services/{service}")),
        ] {
            gateway.expect(&request.admin(), &[], 404);
        }
    }
    for path in ["/static", "/services/orders/other"] {
        gateway.expect(&get(path).admin(), &[], 404);
    }
    for body in [
        "",
        "{",
        "null",
        "{}",
        r#"{"canary": "false"}"#,
        r#"{"canary": 0}"#,
    ] {
        gateway.expect(&put(&path, body), &[], 400);
    }
    expect_instances(&gateway, &[("a", ACTIVE)]);
}

#[test]
fn an_instance_expires_without_heartbeats() {
    with_interval(|ms| {
        let gateway = start(json!({"ttl_ms": ms}), &["a"], &[]);
        let held = gateway.hold(&ann());
        register(&gateway, "b", false);
        register(&gateway, "c", false);
        let start = Instant::now();
        let wait_for = |percent| {
            sleep_until(start, ms * percent / 100);
            gateway.note(format!("{percent}% of ttl_ms has passed."));
        };
        wait_for(60);
        register(&gateway, "b", false);
        // A call must not count as a heartbeat.
        let all = gateway.send_together(&ann(), 3);
        let seen = Vec::from_iter(
            all.iter()
                .map(|it| it.expect(&[OK], 200).calls.remove(0).receiver),
        );
        gateway.expect_turns(&seen, &["a", "b", "c"]);
        wait_for(115);
        gateway.expect_rotation(&ann(), &["b"]);
        wait_for(185);
        expect_instances(&gateway, &[("a", DRAINING)]);
        gateway.release(&[held], 200);
        wait_until_drained(&gateway, "a");
        register(&gateway, "c", false);
        gateway.forward(&ann());
        gateway.forward(&get("/static"));
    });
}

#[test]
fn an_instance_drains_until_its_last_body_has_ended() {
    let gateway = start(json!({}), &["a"], &[]);
    let [first, (pending, call)] = [(); 2].map(|()| gateway.hold(&ann()));
    register(&gateway, "a", false);
    delete(&gateway, "a");
    gateway.expect(&ann(), &[], 503);
    register(&gateway, "b", false);
    gateway.release(&[first], 200);
    call.begin_download(200);
    pending.expect_streaming();
    gateway.expect_rotation(&ann(), &["b"]);
    delete(&gateway, "a");
    expect_instances(&gateway, &[("a", DRAINING), ("b", ACTIVE)]);
    call.end_download();
    pending.expect(&[], 200);
    wait_until_drained(&gateway, "a");
}

#[test]
fn a_draining_instance_can_register_again() {
    let gateway = start(json!({}), &["a"], &[]);
    let held = gateway.hold(&ann());
    for _ in 0..2 {
        delete(&gateway, "a");
        expect_instances(&gateway, &[("a", DRAINING)]);
        register(&gateway, "a", false);
    }
    gateway.release(&[held], 200);
    gateway.expect_rotation(&ann(), &["a"]);
    expect_instances(&gateway, &[("a", ACTIVE)]);
}

#[test]
fn failed_calls_do_not_keep_an_instance_draining() {
    let mut budget = retry(2);
    budget["budget_percent"] = 0.into();
    budget["budget_max"] = 1.into();
    let gateway = start(json!({"retry": budget}), &["a"], &[]);
    gateway.expect(&ann(), &[Close], 502);
    gateway.abandon_upload(request("PUT", "/orders").key("key-ann"));
    gateway.abandon_download(gateway.hold(&ann()));
    let (pending, call) = gateway.hold(&ann());
    register(&gateway, "b", false);
    delete(&gateway, "a");
    call.reply(Status(503));
    let retry = pending.call();
    wait_until_drained(&gateway, "a");
    register(&gateway, "c", false);
    gateway.note("The retry budget is now empty.");
    for _ in 0..2 {
        gateway.expect(&ann(), &[Close], 502);
    }
    delete(&gateway, "b");
    delete(&gateway, "c");
    wait_until_drained(&gateway, "c");
    expect_instances(&gateway, &[("b", DRAINING)]);
    gateway.release(&[(pending, retry)], 200);
    wait_until_drained(&gateway, "b");
}

#[test]
fn a_slow_upload_does_not_reach_a_drained_instance() {
    let gateway = start(json!({"retry": retry(2)}), &["a"], &[]);
    for (old, new) in [("a", "b"), ("b", "c")] {
        let all = [gateway.begin_slow_upload(request("PUT", "/orders").key("key-ann"))];
        register(&gateway, new, false);
        drain(&gateway, old, &all, || all[0].end_slow_upload());
    }
}

#[test]
fn a_rolling_deployment_loses_no_request() {
    let gateway = start(json!({}), &["a"], &[]);
    for (old, new) in [("a", "b"), ("b", "c"), ("c", "a")].repeat(4) {
        register(&gateway, new, false);
        let all = gateway.send_together(&ann(), CROWD);
        drain(&gateway, old, &all, || {});
    }
}

#[test]
fn canary_users_are_chosen_by_their_hash() {
    let gateway = start(json!({}), &["a"], &["x"]);
    expect_percent(&gateway, 0);
    for percent in [20, 1, 50, 99, 100, 0] {
        set_canary(&gateway, percent, 1);
        expect_percent(&gateway, percent);
        for (user, hash) in USERS {
            let (backend, kind) = if hash < percent {
                ("x", "canary")
            } else {
                ("a", "stable")
            };
            let expected = format!(
                "at {percent}%, {user} (whose hash modulo 100 is {hash}) must reach the {kind} instance"
            );
            gateway.check(
                gateway.forward(&from(user)).receiver == backend,
                &expected,
                "",
            );
        }
    }
}

#[test]
fn canary_settings_are_validated() {
    let gateway = start(json!({}), &[], &[]);
    set_canary(&gateway, 20, 3);
    let percents = ["101", "-1", "2.5", "\"5\"", "true", "null"].map(|it| (it, "1"));
    for (percent, max) in percents
        .into_iter()
        .chain([("5", "0"), ("5", "1.5"), ("5", "null")])
    {
        let body = format!(r#"{{"percent": {percent}, "max_failures": {max}}}"#);
        gateway.expect(&put("/services/orders/canary", body), &[], 400);
    }
    gateway.expect(
        &put(
            "/services/users/canary",
            json!({"percent": 70, "max_failures": 1}),
        ),
        &[],
        204,
    );
    expect_percent(&gateway, 20);
}

#[test]
fn canary_instances_get_no_anonymous_requests() {
    let gateway = start(json!({"auth": false, "retry": retry(2)}), &["a"], &["x"]);
    set_canary(&gateway, 100, 1);
    gateway.expect_rotation(&ann().header("X-User-Id", "ann"), &["a"]);
    gateway.expect(&get("/orders"), &[Close], 502);
    delete(&gateway, "a");
    gateway.expect(&get("/orders"), &[], 503);
    register(&gateway, "x", false);
    gateway.forward(&get("/orders"));
}

#[test]
fn canary_and_stable_instances_rotate_separately() {
    let gateway = start(json!({}), &["a", "b"], &["x", "y"]);
    set_canary(&gateway, 50, 1);
    let [(lowest, _), .., (highest, _)] = USERS;
    let (mut canaries, mut stable) = (Vec::new(), Vec::new());
    for _ in 0..4 {
        canaries.push(gateway.forward(&from(lowest)).receiver);
        stable.push(gateway.forward(&from(highest)).receiver);
    }
    gateway.expect_turns(&canaries, &["x", "y"]);
    gateway.expect_turns(&stable, &["a", "b"]);
}

#[test]
fn canary_users_fall_back_to_stable_instances() {
    let gateway = start(json!({"retry": retry(3)}), &["a"], &[]);
    set_canary(&gateway, 100, 3);
    gateway.expect(&ann(), &[Status(500)], 500);
    register(&gateway, "x", true);
    register(&gateway, "y", true);
    for (replies, percent) in [
        (&[Close, Status(503), OK][..], 100),
        (&[Status(503), OK], 0),
    ] {
        let last = gateway
            .expect(&ann(), replies, 200)
            .calls
            .remove(replies.len() - 1);
        expect_percent(&gateway, percent);
        gateway.expect_turns(&[last.receiver], &["a"]);
    }
}

#[test]
fn canary_failures_cause_a_rollback() {
    let gateway = start(json!({}), &["a"], &["x"]);
    set_canary(&gateway, 100, 3);
    gateway.expect(&ann(), &[Status(500)], 500);
    for _ in 0..2 {
        set_canary(&gateway, 100, 3);
        gateway.abandon_upload(request("PUT", "/orders").key("key-ann"));
        for status in [500, 200, 404, 599, 429] {
            gateway.expect(&ann(), &[Status(status)], status);
        }
        register(&gateway, "x", true);
        expect_percent(&gateway, 100);
        gateway.stop("x");
        gateway.expect(&ann(), &[], 502);
        gateway.resume("x");
        expect_percent(&gateway, 0);
        gateway.expect_rotation(&ann(), &["a"]);
    }
    for _ in 0..5 {
        set_canary(&gateway, 100, CROWD);
        gateway.release(&[(); CROWD].map(|()| gateway.hold(&ann())), 500);
        expect_percent(&gateway, 0);
    }
}

#[test]
fn canary_timeouts_are_failures() {
    with_interval(|ms| {
        let gateway = start(json!({"timeout_ms": ms}), &["a"], &["x"]);
        set_canary(&gateway, 100, 1);
        gateway.expect(&ann(), &[Hang], 504);
        expect_percent(&gateway, 0);
        delete(&gateway, "x");
        wait_until_drained(&gateway, "x");
    });
}

#[test]
#[ignore]
fn serve_until_stopped() {
    gateway_tests::serve(json!({
        "admin_port": true,
        "api_keys": {"key-1": "ann", "key-2": "ann", "key-3": "bob"},
        "services": {"orders": {"timeout_ms": 30_000, "ttl_ms": 300_000, "auth": true}},
    }));
}
