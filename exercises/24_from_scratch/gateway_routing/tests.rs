use gateway_tests::Reply::{Close, Garbage, Status};
use gateway_tests::{
    CHUNKED, CROWD, Gateway, LARGE, Message, OK, Trickle, chunk, get, request, sleep_until,
    with_interval,
};
use seeded::Rng;
use serde_json::json;

const HOP_BY_HOP: [(&str, &str); 9] = [
    ("Connection", "x-first ,X-SECOND"),
    ("Connection", "X-Third"),
    ("X-First", "1"),
    ("X-Second", "2"),
    ("X-Third", "3"),
    ("keep-alive", "timeout=77"),
    ("Proxy-Connection", "keep-alive"),
    ("TE", "deflate"),
    ("Upgrade", "example/1"),
];

/// "hello", compressed with gzip.
const GZIP: &[u8] =
    b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xcb\x48\xcd\xc9\xc9\x07\0\x86\xa6\x10\x36\x05\0\0\0";

fn start() -> Gateway {
    Gateway::orders(json!({"backends": ["a"]}))
}

#[track_caller]
fn expect_no_hop_by_hop(gateway: &Gateway, message: &Message) {
    for (name, value) in HOP_BY_HOP {
        let actual = message.header(name).unwrap_or_default();
        gateway.check(
            !actual.contains(value),
            &format!("the header {name} must not be forwarded"),
            format!("{name}: {actual}"),
        );
    }
}

#[test]
fn a_prefix_matches_whole_segments() {
    let gateway = start();
    for target in ["/orders", "/orders/", "/orders/7/items", "/orders?page=2"] {
        gateway.forward(&get(target));
    }
    for target in [
        "/",
        "/order",
        "/orders7",
        "/Orders",
        "/v1/orders",
        "/x?/orders",
    ] {
        gateway.expect(&get(target), &[], 404);
    }
    gateway.expect_loopback_only();
}

#[test]
fn the_longest_prefix_wins() {
    let routes = [
        ("/api", "api"),
        ("/api/v1.0/orders", "orders"),
        ("/", "web"),
        ("/api/v1.0", "web"),
    ];
    let gateway = Gateway::start(json!({
        "routes": routes.map(|(prefix, service)| json!({"prefix": prefix, "service": service})),
        "services": {"api": {"backends": ["a"]}, "orders": {"backends": ["b"]}, "web": {"backends": ["c"]}},
    }));
    for (target, backend) in [
        ("/", "c"),
        ("/apis", "c"),
        ("/api", "a"),
        ("/api/v1.0/orders/7", "b"),
        ("/api/v1.0/orders7", "c"),
        ("/api/v1x0/orders", "a"),
    ] {
        let receiver = gateway.forward(&get(target)).receiver;
        gateway.check(
            receiver == backend,
            &format!("GET {target} must go to backend {backend}"),
            format!("It went to backend {receiver}."),
        );
    }
}

#[test]
fn the_method_target_and_headers_are_forwarded() {
    let gateway = start();
    for (method, target) in [
        ("GET", "/orders/7%2F8/caf%c3%A9?q=a+b%20c&z=&a=%26&a=2&flag"),
        ("POST", "/orders/"),
        ("PUT", "/orders/100%2525"),
        ("PATCH", "/orders/7?next=/a?b"),
        ("DELETE", "/orders/7;v=2"),
        ("OPTIONS", "/orders"),
        ("GET", "/orders/%7E%41?q=%7e%41"),
        ("GET", "/orders?x=1;y=2&k=v"),
        ("GET", "/orders?z=100%&k=v"),
    ] {
        let headers = [
            ("Authorization", "Basic YTpi"),
            ("X-Tag", "One"),
            ("Cookie", "a=1; b=2"),
            ("X-Tag", "two"),
        ];
        let call = gateway.forward(&request(method, target).headers(&headers));
        let line = format!("{method} {target}");
        gateway.check(
            call.line == line,
            &format!("the backend must get {line}"),
            &call.line,
        );
        for (name, value) in [headers[0], headers[2], ("X-Tag", "One, two")] {
            gateway.expect_header(&call, name, Some(value));
        }
    }
}

#[test]
fn the_status_and_headers_are_returned() {
    let gateway = start();
    for status in [201, 204, 304, 404, 429, 500, 503] {
        gateway.expect(&get("/orders"), &[Status(status)], status);
    }
    let cookies = ["a=1; Expires=Fri, 01 Jan 2100 00:00:00 GMT", "b=2"];
    let (pending, call) = gateway.hold(&get("/orders"));
    call.respond(
        302,
        &[
            ("Location", "/orders/8"),
            ("Set-Cookie", cookies[0]),
            ("Content-Length", "0"),
            ("Set-Cookie", cookies[1]),
        ],
        b"",
    );
    let response = pending.expect(&[], 302).response;
    gateway.expect_header(&response, "Location", Some("/orders/8"));
    let actual = response.values("Set-Cookie");
    gateway.check(
        actual == cookies,
        "the client must get both Set-Cookie lines",
        format!("{actual:?}"),
    );
    // A cookie jar in the gateway would give one client's session to the next.
    gateway.expect_header(&gateway.forward(&get("/orders")), "Cookie", None);
}

#[test]
fn bodies_are_forwarded_with_any_framing() {
    let gateway = start();
    for (method, size) in [
        ("POST", 1),
        ("DELETE", 300),
        ("PUT", 65_536),
        ("POST", 200_001),
    ] {
        let body = Rng::new(1).bytes(size);
        let upload = request(method, "/orders");
        for upload in [upload.clone().body(&body), upload.chunked(&body)] {
            gateway.expect_body(&gateway.forward(&upload), &body);
        }
        let (length, chunks) = (size.to_string(), [chunk(&body), chunk(b"")].concat());
        for (framing, bytes) in [
            (("Content-Length", &*length), &body),
            (CHUNKED, &chunks),
            (("Connection", "close"), &body),
        ] {
            let (pending, call) = gateway.hold(&get("/orders"));
            call.respond(200, &[framing], bytes);
            call.close();
            gateway.expect_body(&pending.expect(&[], 200).response, &body);
        }
    }
    let form =
        request("POST", "/orders").header("Content-Type", "application/x-www-form-urlencoded");
    for request in [form, get("/orders")] {
        let body = b"b=1+2&a=%7e";
        gateway.expect_body(&gateway.forward(&request.body(body)), body);
    }
}

#[test]
fn compressed_bodies_stay_compressed() {
    let gateway = start();
    let (encoding, length) = (("Content-Encoding", "gzip"), GZIP.len().to_string());
    for request in [
        get("/orders").header("Accept-Encoding", "gzip"),
        get("/orders"),
    ] {
        let (pending, call) = gateway.hold(&request);
        call.respond(200, &[encoding, ("Content-Length", &length)], GZIP);
        let response = pending.expect(&[], 200).response;
        gateway.expect_body(&response, GZIP);
        gateway.expect_header(&response, "Content-Encoding", Some("gzip"));
    }
    let call = gateway.forward(&request("POST", "/orders").headers(&[encoding]).body(GZIP));
    gateway.expect_body(&call, GZIP);
    gateway.expect_header(&call, "Content-Encoding", Some("gzip"));
}

#[test]
fn headers_that_libraries_set_or_remove_are_kept() {
    let gateway = start();
    let both_ways = [
        ("Content-Type", "application/json"),
        ("Cache-Control", "no-cache"),
        ("Cache-Control", "max-age=0"),
        ("X-Name", "café"),
    ];
    let sent = [
        ("User-Agent", "shop/1.0"),
        ("Accept", "text/csv"),
        ("Accept-Encoding", "br;q=0.5"),
        ("Forwarded", "proto=https"),
        ("X-Forwarded-Host", "shop.example"),
        ("X-Forwarded-Proto", "https"),
    ];
    let returned = [
        ("Server", "orders/1.0"),
        ("Date", "Sat, 01 Jan 2000 00:00:00 GMT"),
        ("ETag", "\"7\""),
    ];
    let [sent, returned] = [&sent[..], &returned].map(|it| [it, &both_ways].concat());
    let (pending, call) = gateway.hold(&request("POST", "/orders").headers(&sent).body("{}"));
    gateway.expect_kept_headers(&call.message(), &sent);
    call.respond(
        200,
        &[&returned[..], &[("Content-Length", "2")]].concat(),
        b"{}",
    );
    gateway.expect_kept_headers(&pending.expect(&[], 200).response, &returned);
}

#[test]
fn a_request_leaves_nothing_behind_on_its_connection() {
    let gateway = start();
    let (head, call) = gateway.hold(&request("HEAD", "/orders"));
    call.respond(200, &[("Content-Length", "1234")], b"");
    gateway.expect_header(
        &head.expect(&[], 200).response,
        "Content-Length",
        Some("1234"),
    );
    let rejected = gateway.send(&request("POST", "/nowhere").body("an unread body\r\n\r\n"));
    rejected.expect(&[], 404);
    for earlier in [head, rejected] {
        let status = earlier
            .follow_with(&get("/orders"))
            .finish(&[OK])
            .response
            .status;
        gateway.check(
            status.is_none_or(|it| it == 200),
            "the gateway must serve a connection's next request, or close the connection",
            format!(
                "The next request got status {}.",
                status.unwrap_or_default()
            ),
        );
    }
}

#[test]
fn hop_by_hop_headers_do_not_reach_the_backend() {
    let gateway = start();
    let call = gateway.forward(&get("/orders").headers(&HOP_BY_HOP).header("X-Fir", "kept"));
    expect_no_hop_by_hop(&gateway, &call);
    gateway.expect_header(&call, "X-Fir", Some("kept"));
    gateway.expect_header(
        &gateway.forward(&get("/orders").header("X-First", "1")),
        "X-First",
        Some("1"),
    );
}

#[test]
fn hop_by_hop_headers_do_not_reach_the_client() {
    let gateway = start();
    let (pending, call) = gateway.hold(&get("/orders"));
    call.respond(
        200,
        &[
            &HOP_BY_HOP[..],
            &[("X-Fir", "kept"), ("Content-Length", "0")],
        ]
        .concat(),
        b"",
    );
    let response = pending.expect(&[], 200).response;
    expect_no_hop_by_hop(&gateway, &response);
    gateway.expect_header(&response, "X-Fir", Some("kept"));
}

#[test]
fn x_forwarded_for_has_only_the_clients_address() {
    let gateway = start();
    let spoofed = [
        ("X-Forwarded-For", "203.0.113.5"),
        ("x-forwarded-for", "203.0.113.6"),
    ];
    for headers in [&[][..], &spoofed, &[("Connection", "X-Forwarded-For")]] {
        let call = gateway.forward(&get("/orders").headers(headers));
        gateway.expect_header(&call, "X-Forwarded-For", Some("127.0.0.1"));
    }
}

#[test]
fn a_backend_that_closes_or_refuses_the_connection_is_502() {
    let gateway = start();
    for request in [get("/orders"), request("POST", "/orders").body("{}")] {
        gateway.expect(&request, &[Close], 502);
        gateway.stop("a");
        gateway.expect(&request, &[], 502);
        gateway.resume("a");
        gateway.forward(&request);
    }
}

#[test]
fn a_backend_that_does_not_speak_http_is_502() {
    let gateway = start();
    gateway.expect(&get("/orders"), &[Garbage], 502);
    gateway.forward(&get("/orders"));
}

#[test]
fn the_timeout_includes_the_upload() {
    with_interval(|ms| {
        let gateway = Gateway::orders(json!({"backends": ["a"], "timeout_ms": ms}));
        gateway.expect_upload_to_use_timeout(request("PUT", "/orders"), ms);
    });
}

#[test]
fn a_late_response_is_504() {
    with_interval(|ms| {
        let gateway = Gateway::start(json!({"services": {
            "orders": {"backends": ["a"], "timeout_ms": ms},
            "users": {"backends": ["b"]},
        }}));
        let patient = gateway.hold(&get("/users"));
        let (pending, call) = gateway.hold(&get("/orders"));
        gateway.check(
            !pending.responds_within(ms * 3 / 4),
            "the gateway must wait for timeout_ms",
            "It responded before 75% of that time had passed.",
        );
        gateway.check(
            pending.responds_within(ms * 3 / 2),
            "the gateway must give up after timeout_ms",
            "It hadn't responded after 150% of that time.",
        );
        pending.expect(&[], 504);
        call.expect_closed();
        gateway.release(&[patient], 200);
        gateway.forward(&get("/orders"));
    });
}

#[test]
fn a_slow_head_does_not_extend_the_timeout() {
    with_interval(|ms| {
        let gateway = Gateway::start(json!({"services": {
            "orders": {"backends": ["a"], "timeout_ms": ms},
            "users": {"backends": ["b"]},
        }}));
        for trickle in [Trickle::Bytes, Trickle::Lines] {
            let (pending, call) = gateway.hold(&get("/orders"));
            gateway.check(
                call.trickle_head(trickle, ms),
                "the gateway must give up after timeout_ms, even if the head is still arriving",
                "The backend's connection was still open after twice that time.",
            );
            pending.expect(&[], 504);
        }
        let (pending, call) = gateway.hold(&get("/users"));
        call.trickle_head(Trickle::Bytes, 10);
        pending.expect(&[], 200);
    });
}

#[test]
fn the_timeout_does_not_cut_off_a_download() {
    with_interval(|ms| {
        let gateway = Gateway::orders(json!({"backends": ["a"], "timeout_ms": ms}));
        let (pending, call) = gateway.hold(&get("/orders"));
        call.begin_download(200);
        sleep_until(pending.sent, ms * 3 / 2);
        gateway.note("More than timeout_ms passes.");
        call.write(&chunk(b"x"));
        call.end_download();
        gateway.expect_body(&pending.expect(&[], 200).response, &vec![b'x'; LARGE + 1]);
    });
}

#[test]
fn large_bodies_are_streamed() {
    let gateway = start();
    let body = Rng::new(2).bytes(2 * LARGE);
    let (length, chunks) = (body.len().to_string(), [chunk(&body), chunk(b"")].concat());
    for (framing, bytes) in [(("Content-Length", &*length), &body), (CHUNKED, &chunks)] {
        let (first, rest) = bytes.split_at(LARGE);
        let pending = gateway.send(&request("PUT", "/orders").headers(&[framing]));
        pending.write(first);
        gateway.note("The client waits until the backend has some of that.");
        let call = pending.call();
        call.expect_streaming();
        pending.write(rest);
        gateway.expect_body(&call.message(), &body);
        call.respond(200, &[framing], b"");
        call.write(first);
        pending.expect_streaming();
        call.write(rest);
        gateway.expect_body(&pending.expect(&[], 200).response, &body);
    }
}

#[test]
fn a_slow_receiver_slows_down_the_sender() {
    let gateway = start();
    gateway.stall();
    let actual = "It accepted 128 MiB.";
    let (_download, call) = gateway.hold(&get("/orders"));
    call.begin_download(200);
    gateway.check(
        call.flood(),
        "the gateway must stop reading while the client isn't reading",
        actual,
    );
    let upload = gateway.send(&request("PUT", "/orders").headers(&[CHUNKED]));
    gateway.check(
        upload.flood(),
        "the gateway must stop reading while the backend isn't reading",
        actual,
    );
    gateway.hold(&get("/orders"));
}

#[test]
fn a_truncated_download_does_not_look_complete() {
    let gateway = start();
    for framing in [("Content-Length", "1000000"), CHUNKED] {
        let (pending, call) = gateway.hold(&get("/orders"));
        call.respond(200, &[framing], b"");
        call.write(&chunk(&vec![b'x'; LARGE]));
        pending.expect_streaming();
        call.close();
        let body = pending.finish(&[]).response.body;
        gateway.check(
            body.is_none(),
            "the client must be able to tell that the body is incomplete",
            "The body ended normally.",
        );
    }
    gateway.forward(&get("/orders"));
}

#[test]
fn a_client_that_disconnects_ends_its_call() {
    let gateway = start();
    gateway.abandon_download(gateway.hold(&get("/orders")));
    let body = gateway.abandon_upload(request("PUT", "/orders")).body;
    gateway.check(
        body.is_none(),
        "the backend must be able to tell that the body is incomplete",
        "The body ended normally.",
    );
    gateway.forward(&get("/orders"));
}

#[test]
fn waiting_requests_do_not_delay_others() {
    let gateway = start();
    let all = gateway.send_together(&get("/orders"), CROWD);
    let calls = Vec::from_iter(all.iter().map(|it| it.call()));
    gateway.forward(&get("/orders"));
    for (index, call) in calls.iter().enumerate().rev() {
        call.respond(
            200,
            &[("Content-Length", "2")],
            format!("{index:02}").as_bytes(),
        );
    }
    for (index, pending) in all.iter().enumerate() {
        gateway.expect_body(
            &pending.expect(&[], 200).response,
            format!("{index:02}").as_bytes(),
        );
    }
}

#[test]
fn a_pool_does_not_limit_the_waiting_requests() {
    // Many clients allow 100 connections by default. On macOS, that many could use up the open files.
    let crowds = if cfg!(target_os = "linux") { 6 } else { 1 };
    let gateway = start();
    let mut waiting = Vec::new();
    for _ in 0..crowds {
        for pending in gateway.send_together(&get("/orders"), CROWD) {
            pending.expect_call("a request must reach the backend however many others are waiting");
            waiting.push(pending);
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    gateway_tests::serve(json!({"services": {
        "orders": {"backends": ["a"], "timeout_ms": 3000},
        "users": {"backends": ["c"], "timeout_ms": 3000},
    }}));
}
