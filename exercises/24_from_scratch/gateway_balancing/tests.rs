use std::time::Instant;

use gateway_tests::Reply::{self, Close, Garbage, Hang, Status};
use gateway_tests::{CROWD, Gateway, OK, Trickle, get, health_check, with_interval};
use serde_json::json;

const ALL: [&str; 3] = ["a", "b", "c"];
const FAIL: Reply = Status(500);

fn start(fall: u32, rise: u32) -> Gateway {
    Gateway::orders(json!({"backends": ALL, "health_check": health_check(fall, rise)}))
}

/// Replies to b's next probe, and checks whether b is then in the rotation.
#[track_caller]
fn probe_b(gateway: &Gateway, reply: Reply, is_healthy: bool) {
    gateway.reply_to_probes("b", &[reply]);
    gateway.expect_rotation(&get("/orders"), if is_healthy { &ALL } else { &["a", "c"] });
}

#[test]
fn requests_go_to_the_backends_in_turn() {
    let backends = ["a", "b", "c", "d", "e"];
    let gateway = Gateway::orders(json!({"backends": backends}));
    gateway.expect_rotation(&get("/orders"), &backends);
    let _busy = gateway.hold(&get("/orders"));
    gateway.expect_rotation(&get("/orders"), &backends);
}

#[test]
fn each_service_has_one_rotation() {
    let routes = [
        ("/orders", "orders"),
        ("/carts", "orders"),
        ("/users", "users"),
    ];
    let gateway = Gateway::start(json!({
        "routes": routes.map(|(prefix, service)| json!({"prefix": prefix, "service": service})),
        "services": {"orders": {"backends": ALL}, "users": {"backends": ["d", "e"]}},
    }));
    let (mut orders, mut users) = (Vec::new(), Vec::new());
    for target in ["/orders", "/carts"].repeat(3) {
        orders.push(gateway.forward(&get(target)).receiver);
        users.push(gateway.forward(&get("/users")).receiver);
    }
    gateway.expect_turns(&orders, &ALL);
    gateway.expect_turns(&users, &["d", "e"]);
}

#[test]
fn concurrent_requests_are_spread_evenly() {
    let gateway = Gateway::orders(json!({"backends": ALL}));
    for _ in 0..20 {
        let all = gateway.send_together(&get("/orders"), CROWD);
        let backends = Vec::from_iter(
            all.iter()
                .map(|it| it.expect(&[OK], 200).calls.remove(0).receiver),
        );
        let counts = ALL.map(|name| backends.iter().filter(|it| *it == name).count());
        gateway.check(
            counts == [CROWD / 3; 3],
            "each backend must get a third of the concurrent requests",
            format!("a, b and c got {counts:?}."),
        );
    }
}

#[test]
fn each_backend_is_probed_at_the_configured_path_and_interval() {
    let mut check = health_check(1, 1);
    check["path"] = "/status/ready?full=1".into();
    check["interval_ms"] = 50.into();
    let gateway = Gateway::orders(json!({"backends": ALL, "health_check": check}));
    for backend in ALL {
        let line = gateway.probe(backend).reply(OK).line;
        gateway.check(
            line == "GET /status/ready?full=1",
            "a probe must be a GET of the configured path",
            &line,
        );
    }
    let start = Instant::now();
    gateway.reply_to_probes("b", &[OK; 6]);
    let ms = start.elapsed().as_millis();
    gateway.check(
        ms >= 100,
        "the gateway must wait for interval_ms between probes",
        format!("6 probes took {ms} ms."),
    );
}

#[test]
fn fall_consecutive_failures_remove_a_backend() {
    let gateway = start(3, 2);
    gateway.reply_to_probes("a", &[FAIL, FAIL]);
    for reply in [FAIL, OK, FAIL, FAIL, OK, FAIL, FAIL] {
        probe_b(&gateway, reply, true);
    }
    gateway.reply_to_probes("c", &[OK]);
    probe_b(&gateway, FAIL, false);
}

#[test]
fn rise_consecutive_passes_bring_a_backend_back() {
    let gateway = start(2, 3);
    for _ in 0..2 {
        probe_b(&gateway, FAIL, true);
        for reply in [FAIL, OK, OK, FAIL, OK, OK] {
            probe_b(&gateway, reply, false);
        }
        probe_b(&gateway, OK, true);
    }
}

#[test]
fn only_a_2xx_status_passes_a_probe() {
    let gateway = start(1, 1);
    for (failure, status) in [
        (Status(404), 204),
        (Status(300), 299),
        (Close, 200),
        (Garbage, 202),
    ] {
        probe_b(&gateway, failure, false);
        probe_b(&gateway, Status(status), true);
    }
    gateway
        .probe("b")
        .respond(302, &[("Location", "/login"), ("Content-Length", "0")], b"");
    gateway.reply_to_probes("b", &[]);
    gateway.expect_rotation(&get("/orders"), &["a", "c"]);
}

#[test]
fn only_the_head_decides_a_probe() {
    let gateway = start(1, 1);
    let probe = gateway.probe("b");
    probe.respond(200, &[("Content-Length", "100")], b"half");
    probe.close();
    gateway.reply_to_probes("b", &[]);
    gateway.note("The body was cut off, but the head was complete, so that probe passed.");
    gateway.expect_rotation(&get("/orders"), &ALL);
}

#[test]
fn a_refused_probe_fails() {
    let gateway = Gateway::orders(json!({"backends": ["a"], "health_check": health_check(2, 1)}));
    let probe = gateway.probe("a");
    gateway.stop("a");
    probe.reply(OK);
    gateway.eventually(
        "the client must get 503 once the only backend is unhealthy",
        || {
            gateway
                .send(&get("/orders"))
                .finish(&[])
                .response
                .status
                .filter(|it| *it == 503)
        },
    );
    gateway.resume("a");
    gateway.reply_to_probes("a", &[OK]);
    gateway.forward(&get("/orders"));
}

#[test]
fn a_probe_that_times_out_fails() {
    with_interval(|ms| {
        let mut check = health_check(2, 1);
        check["timeout_ms"] = ms.into();
        let gateway = Gateway::orders(json!({"backends": ["a"], "health_check": check}));
        gateway.reply_to_probes("a", &[OK, Hang]);
        gateway.forward(&get("/orders"));
        gateway.reply_to_probes("a", &[FAIL]);
        gateway.expect(&get("/orders"), &[], 503);
    });
}

#[test]
fn a_slow_head_does_not_extend_a_probes_timeout() {
    with_interval(|ms| {
        let mut check = health_check(2, 1);
        check["timeout_ms"] = ms.into();
        let gateway = Gateway::orders(json!({"backends": ["a"], "health_check": check}));
        gateway.reply_to_probes("a", &[OK]);
        for trickle in [Trickle::Bytes, Trickle::Lines] {
            gateway.probe("a").trickle_head(trickle, ms);
        }
        gateway.reply_to_probes("a", &[]);
        gateway.note("Neither head arrived within timeout_ms, so backend a should be unhealthy.");
        gateway.expect(&get("/orders"), &[], 503);
    });
}

#[test]
fn a_service_without_a_healthy_backend_is_503() {
    let gateway = Gateway::start(json!({"services": {
        "empty": {"backends": []},
        "orders": {"backends": ALL, "health_check": health_check(1, 1)},
        "users": {"backends": ["d"], "health_check": health_check(2, 1)},
    }}));
    gateway.expect(&get("/empty"), &[], 503);
    for backend in ["c", "a", "d", "b"] {
        gateway.forward(&get("/orders"));
        gateway.reply_to_probes(backend, &[FAIL]);
    }
    gateway.expect(&get("/orders"), &[], 503);
    gateway.forward(&get("/users"));
    gateway.reply_to_probes("c", &[OK]);
    gateway.expect_rotation(&get("/orders"), &["c"]);
}

#[test]
fn only_a_change_of_health_disturbs_the_rotation() {
    let gateway = start(1, 1);
    let mut seen = Vec::new();
    for (reply, status) in [(Close, 502), (Status(503), 503), (OK, 200)].repeat(3) {
        seen.push(
            gateway
                .expect(&get("/orders"), &[reply], status)
                .calls
                .remove(0)
                .receiver,
        );
        gateway.reply_to_probes("c", &[OK]);
    }
    gateway.expect_turns(&seen, &ALL);
}

#[test]
fn a_call_continues_when_its_backend_becomes_unhealthy() {
    let gateway = start(1, 1);
    let held = ALL.map(|_| gateway.hold(&get("/orders")));
    probe_b(&gateway, FAIL, false);
    gateway.release(&held, 200);
    gateway.expect_rotation(&get("/orders"), &["a", "c"]);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let check =
        json!({"path": "/health", "interval_ms": 1000, "timeout_ms": 500, "fall": 3, "rise": 2});
    let orders = json!({"backends": ALL, "timeout_ms": 3000, "health_check": check});
    gateway_tests::serve(json!({"services": {"orders": orders}}));
}
