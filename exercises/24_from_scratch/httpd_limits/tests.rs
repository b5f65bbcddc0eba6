use std::time::{Duration, Instant};

use httpd_tests::timing::{
    SHORT_TIMEOUT_MS, Seen, expect_no_early_reset, expect_not_early, pause, watch, with_timeout,
};
use httpd_tests::{Expect, Http, Site, binary, check, check_on, check_rejected, chunked};
use httpd_tests::{get, head, post, post_chunked};
use tcp_tests::{Client, Launch, Server, eventually, patience};

const HEAD_LIMIT: usize = 8192;
const REQUEST_TIMEOUT: &str = "REQUEST_TIMEOUT_MS";
const IDLE_TIMEOUT: &str = "IDLE_TIMEOUT_MS";

/// Replaces the `~` in `text` with as many letters as it takes to reach `length` bytes.
fn padded(text: &str, length: usize) -> String {
    text.replace('~', &"a".repeat(length + 1 - text.len()))
}

/// Checks that each request gets status 200 on the same connection.
#[track_caller]
fn check_accepted(server: &Server, requests: &[Vec<u8>]) {
    let mut client = server.connect("the client");
    client.send(requests.concat());
    for _ in requests {
        client.expect_response(&Expect::status(200).not_last().about("within the limits"));
    }
}

fn with_body_limit(bytes: u64) -> Server {
    let launch = || Launch::new().env("MAX_BODY_BYTES", bytes);
    Server::shared_with(&format!("limit {bytes}"), launch)
}

fn is_served(client: &mut Client) -> bool {
    watch(client, patience()) == Seen::Status(200)
}

#[test]
fn a_head_may_have_8192_bytes() {
    let long_header = head("POST /echo", &["Content-Length: 9000", "X: ~"]);
    let requests = [
        padded(&get("/echo/~"), HEAD_LIMIT).into_bytes(),
        [padded(&long_header, HEAD_LIMIT).into(), binary(9000)].concat(),
        head("GET /echo/a", &["X: a"; 1300]).into(),
    ];
    check_accepted(&Server::shared(), &requests);
}

#[test]
fn a_longer_head_is_431() {
    let many_headers = [&["X: a"; 1300][..], &["X: ~"]].concat();
    for request in [
        head("GET /", &["X: ~"]),
        head("PUT /a", &many_headers),
        head("GET /", &["X: é~"]),
        get("/~"),
    ] {
        check_rejected(padded(&request, HEAD_LIMIT + 1), Expect::status(431));
    }
    let line = padded("GET /~ HTTP/1.1\r\n", HEAD_LIMIT);
    check_rejected(line + "Host: a\r\n\r\n", Expect::status(431));
}

#[test]
fn a_longer_request_line_is_414() {
    for length in [HEAD_LIMIT + 1, 100_000] {
        let line = padded("GET /echo/a?~ HTTP/1.1\r\n", length);
        check_rejected(line + "Host: a\r\n\r\n", Expect::status(414));
    }
}

#[test]
fn a_later_request_has_the_same_limits() {
    let server = with_body_limit(2000);
    for (request, status) in [
        (padded(&head("GET /", &["X: ~"]), HEAD_LIMIT + 1), 431),
        (head("POST /echo", &["Content-Length: 2001"]), 413),
    ] {
        let mut client = server.connect("the client");
        client.send(get("/echo/a") + &request);
        client.expect_response(&Expect::ok("a"));
        client.expect_response(
            &Expect::status(status)
                .last()
                .about("for the second request"),
        );
    }
}

#[test]
fn an_endless_line_is_rejected_before_it_ends() {
    for (beginning, status) in [("GET /~", 414), ("~", 414), ("GET / HTTP/1.1\r\nX: ~", 431)] {
        check(
            padded(beginning, HEAD_LIMIT + 1),
            &Expect::status(status).last(),
        );
    }
    for (before, line, about) in [
        ("", "1;~", "after 8,193 bytes of a chunk's size line"),
        ("0\r\n", "X: ~", "after 8,193 bytes of a trailer"),
    ] {
        let request = post_chunked(before.to_owned() + &padded(line, HEAD_LIMIT + 1));
        let expected = Expect::status(400).or(413).or(431).last();
        check(request, &expected.about(about));
    }
}

#[test]
fn size_lines_and_trailers_have_the_same_limit() {
    let chunk = |length| padded("1;~\r\n", length) + "a\r\n";
    let trailers = |length| padded(&("X: a\r\n".repeat(1300) + "X: ~\r\n"), length);
    let encoded = chunk(HEAD_LIMIT).repeat(2) + "0\r\n" + &trailers(HEAD_LIMIT - 2) + "\r\n";
    check_accepted(&Server::shared(), &[post_chunked(encoded)]);
    for (encoded, about) in [
        (
            chunk(HEAD_LIMIT + 1) + "0\r\n\r\n",
            r#"for the size line "1;aaa...\r\n" with 8,193 bytes"#,
        ),
        (
            format!("0\r\n{}\r\n", trailers(HEAD_LIMIT + 1)),
            r#"for 8,193 bytes of short trailers, such as "X: a\r\n""#,
        ),
    ] {
        let expect = Expect::status(400).or(413).or(431).about(about);
        check_rejected(post_chunked(encoded), expect);
    }
}

#[test]
fn a_body_may_have_max_body_bytes() {
    let (server, body) = (with_body_limit(2000), binary(2000));
    let in_chunks = |size| post_chunked(chunked(&body, size));
    check_accepted(
        &server,
        &[
            post(&[], &body),
            in_chunks(2000),
            in_chunks(1),
            post(&[], &body),
        ],
    );
}

#[test]
fn a_larger_body_is_413_before_its_data_arrives() {
    let expect = Expect::status(413).last();
    // 0x320 is 800, and 0x191 is 401.
    let third_chunk = padded("320\r\n~\r\n", 807).repeat(2) + "191\r\n";
    for start in ["POST /echo", "GET /echo/a", "PUT /nowhere"] {
        for request in [
            head(start, &["Content-Length: 2001"]),
            head(start, &["Expect: 100-continue", "Content-Length: 2001"]),
            head(start, &["Transfer-Encoding: chunked"]) + "7d1\r\n",
            head(start, &["Transfer-Encoding: chunked"]) + &third_chunk,
        ] {
            check_on(&with_body_limit(2000), request, &expect);
        }
    }
    // This client doesn't wait for permission.
    check_on(&with_body_limit(2000), post(&[], binary(500_000)), &expect);
    let request = head("HEAD /echo/a", &["Content-Length: 2001"]);
    check_on(&with_body_limit(2000), request, &expect.for_head());
}

#[test]
fn the_body_limit_is_configurable() {
    for (limit, length, status) in [
        (None, 10_485_760, 100),
        (None, 10_485_761, 413),
        (Some(20_000_000), 20_000_000, 100),
        (Some(0), 1, 413),
    ] {
        let server = limit.map_or_else(Server::shared, with_body_limit);
        let mut client = server.connect("the client");
        let header = format!("Content-Length: {length}");
        client.send(head("POST /echo", &["Expect: 100-continue", &header]));
        client.expect_response(&Expect::status(status).about(&format!("for {header}")));
    }
}

#[test]
fn huge_sizes_do_not_overflow() {
    let with_length = |length: &str| head("POST /echo", &[&format!("Content-Length: {length}")]);
    for size in [
        (1 << 32) + 2,
        (1 << 63) - 1,
        (1 << 64) - 1,
        (1u128 << 64) + 2,
    ] {
        let expect = Expect::status(413);
        let expect = if size < 1 << 63 {
            expect
        } else {
            expect.or(400)
        };
        check_rejected(with_length(&size.to_string()) + "hi", expect.clone());
        check_rejected(
            post_chunked(format!("2\r\nhi\r\n{size:x}\r\nhi\r\n0\r\n\r\n")),
            expect,
        );
    }
    check_rejected(with_length(&"9".repeat(5000)), Expect::status(413).or(400));
}

#[test]
fn an_incomplete_request_is_408() {
    let message = "expected status 200 for a complete request, before an incomplete one";
    with_timeout(REQUEST_TIMEOUT, message, |server, timeout| {
        let start = Instant::now();
        let request = post_chunked("2\r\nhi\r\n0\r\nA: 1\r\n\r\n");
        let mut clients = Vec::from([1, 25, 60, 65, request.len() - 2].map(|end| {
            let mut client = server.connect("a stalled client");
            client.send(&request[..end]);
            client
        }));
        let mut client = server.connect("a pipelining client");
        client.send(get("/echo/a") + "GET /");
        if !is_served(&mut client) {
            return false;
        }
        clients.push(client);
        for client in &mut clients {
            client.expect_response(&Expect::status(408).last());
            expect_not_early(client, start, timeout);
        }
        true
    });
}

#[test]
fn a_steady_trickle_does_not_extend_the_deadline() {
    let server = Site::shared_with(&[(REQUEST_TIMEOUT, SHORT_TIMEOUT_MS)]);
    for (beginning, more) in [
        (b"GET / HTTP/1.1\r\n".to_vec(), "X: a\r\n"),
        (b"GET / HTTP/1.1\r\nX: ".to_vec(), "a"),
        (head("POST /echo", &["Content-Length: 9999"]).into(), "a"),
        (post_chunked(""), "1\r\na\r\n"),
        (post_chunked("0\r\n"), "X: a\r\n"),
    ] {
        let (mut client, start) = (server.connect("a Slowloris client"), Instant::now());
        client.send(beginning);
        let mut seen = Seen::Nothing;
        while seen == Seen::Nothing && start.elapsed() < patience() {
            client.send(more);
            seen = watch(&mut client, Duration::from_millis(20));
        }
        if seen != Seen::Status(408) {
            client.fail("expected status 408 while a client keeps sending its request slowly");
        }
        expect_not_early(&client, start, Duration::from_millis(SHORT_TIMEOUT_MS));
        client.expect_end();
        expect_no_early_reset(&mut client, start);
    }
}

/// Checks that a request gets 408 if it takes 70% of the timeout to reach the end of `middle`, and as long again
/// to finish.
#[track_caller]
fn check_one_deadline(middle: &str, end: &str, parts: &str) {
    let message = format!("expected status 408 if {parts} each take 70% of the timeout");
    with_timeout(REQUEST_TIMEOUT, &message, |server, timeout| {
        let mut client = server.connect("the client");
        let (mut previous, mut is_punctual) = (Instant::now(), true);
        client.send(&middle[..1]);
        for fragment in [&middle[1..], end] {
            pause(timeout * 7 / 10);
            let now = Instant::now();
            client.send(fragment);
            is_punctual &= previous.elapsed() < timeout;
            previous = now;
        }
        let mut seen = watch(&mut client, patience());
        if seen == Seen::Status(100) {
            seen = watch(&mut client, patience());
        }
        // If a busy machine stretched one pause past the short timeout, a 408 proves nothing.
        let is_short = timeout == Duration::from_millis(SHORT_TIMEOUT_MS);
        seen == Seen::Status(408) && (is_punctual || !is_short)
    });
}

#[test]
fn the_head_and_the_body_share_one_deadline() {
    let middle = "POST /echo HTTP/1.0\r\nContent-Length: 2\r\n\r\nh";
    check_one_deadline(middle, "i", "the head and the body");
}

#[test]
fn sending_100_continue_does_not_restart_the_deadline() {
    let middle = head("POST /echo", &["Expect: 100-continue", "Content-Length: 2"]);
    check_one_deadline(&middle, "hi", "the head and the body after 100 Continue");
}

#[test]
fn the_headers_and_the_trailers_get_no_deadline_of_their_own() {
    check_one_deadline(
        "GET / HTTP/1.1\r\n",
        "Host: a\r\n\r\n",
        "the request line and the headers",
    );
    let middle = head("POST /echo", &["Transfer-Encoding: chunked"]) + "2\r\nhi\r\n0\r\n";
    check_one_deadline(&middle, "X: a\r\n\r\n", "the chunks and the trailers");
}

#[test]
fn idle_time_does_not_count_against_a_request() {
    let message =
        "expected status 200 after a connection was idle for longer than REQUEST_TIMEOUT_MS";
    with_timeout(REQUEST_TIMEOUT, message, |server, timeout| {
        let mut client = server.connect("the client");
        (0..2).all(|_| {
            pause(timeout * 5 / 4);
            client.send_fragments(get("/echo/a").as_bytes().chunks(20));
            is_served(&mut client)
        })
    });
}

#[test]
fn each_pipelined_request_has_its_own_deadline() {
    let message = "expected status 200 for each request, although together they take longer than REQUEST_TIMEOUT_MS";
    with_timeout(REQUEST_TIMEOUT, message, |server, timeout| {
        let mut client = server.connect("the client");
        client.send("GET");
        (0..5).all(|_| {
            pause(timeout / 4);
            client.send(" /echo/a HTTP/1.1\r\nHost: a\r\n\r\nGET");
            is_served(&mut client)
        })
    });
}

#[test]
fn an_idle_connection_is_closed_without_a_response() {
    let message =
        "expected a connection that is in use to stay open for longer than IDLE_TIMEOUT_MS";
    with_timeout(IDLE_TIMEOUT, message, |server, timeout| {
        let mut start = Instant::now();
        let mut silent = server.connect("a silent client");
        silent.expect_end();
        expect_not_early(&silent, start, timeout);

        let mut client = server.connect("the client");
        for _ in 0..5 {
            pause(timeout / 4);
            start = Instant::now();
            client.send(get("/echo/a"));
            if !is_served(&mut client) {
                return false;
            }
        }
        client.expect_end();
        expect_not_early(&client, start, timeout);
        true
    });
}

#[test]
fn a_pause_inside_a_request_is_not_idle_time() {
    let message = "expected status 200 after a request paused for longer than IDLE_TIMEOUT_MS";
    with_timeout(IDLE_TIMEOUT, message, |server, timeout| {
        let request = post(&[], "hi");
        let mut clients = [1, 25, request.len() - 1].map(|end| {
            let mut client = server.connect("the client");
            client.send(&request[..end]);
            (client, &request[end..])
        });
        pause(timeout * 3 / 2);
        clients.iter_mut().all(|(client, rest)| {
            client.send(rest);
            is_served(client)
        })
    });
}

/// Requests a large file, stops reading for a while, and returns whether the whole file still arrives.
#[track_caller]
fn survives_a_stall(site: &Site, milliseconds: u64) -> Option<bool> {
    let mut client = site.connect_with_small_buffer("a client that stops reading");
    client.send(head("GET /large.bin", &["Connection: close"]));
    // On a slow machine, the short timeout may hit the request instead.
    let parse = |bytes: &[u8]| Ok(bytes.starts_with(b"HTTP/1.1 200").then_some(((), 0)));
    client.try_read_with(patience(), parse).ok()?;
    pause(Duration::from_millis(milliseconds));
    Some(client.read_to_end().len() > Site::LARGE_BYTES)
}

#[test]
fn a_client_that_stops_reading_is_disconnected() {
    let site = Site::shared_with(&[(IDLE_TIMEOUT, SHORT_TIMEOUT_MS)]);
    let mut stalls = [550, 2000, 6000].into_iter();
    if !stalls.any(|stall| survives_a_stall(&site, stall) == Some(false)) {
        site.fail(
            "expected the server to give up on a response that it can't send for IDLE_TIMEOUT_MS",
        );
    }
}

#[test]
fn the_request_timeout_does_not_apply_to_the_response() {
    let site = Site::shared_with(&[(REQUEST_TIMEOUT, SHORT_TIMEOUT_MS)]);
    if (0..5).find_map(|_| survives_a_stall(&site, 350)) != Some(true) {
        site.fail(
            "expected a whole file, although the client paused for longer than REQUEST_TIMEOUT_MS",
        );
    }
}

#[test]
fn the_head_limit_does_not_depend_on_how_the_bytes_arrive() {
    let server = Server::shared();
    for (length, status) in [(HEAD_LIMIT, 200), (HEAD_LIMIT + 1, 431)] {
        let request = padded(&head("GET /", &["X: ~"]), length);
        for size in [1000, HEAD_LIMIT - 2, HEAD_LIMIT - 1, HEAD_LIMIT] {
            let mut client = server.connect("the client");
            client.send_fragments(request.as_bytes().chunks(size));
            client.expect_response(
                &Expect::status(status)
                    .about(&format!("for a head of {length} bytes in fragments")),
            );
        }
    }
}

#[test]
fn the_head_the_last_size_line_and_the_trailers_each_have_a_limit() {
    for start in ["POST /echo", "GET /echo/a"] {
        let request = |size_line, trailers| {
            padded(
                &head(start, &["Transfer-Encoding: chunked", "X: ~"]),
                HEAD_LIMIT,
            ) + &padded("0;~\r\n", size_line)
                + &padded("X: ~\r\n", trailers)
                + "\r\n"
        };
        check_accepted(
            &Server::shared(),
            &vec![request(HEAD_LIMIT, HEAD_LIMIT - 2).into(); 2],
        );
        for request in [request(HEAD_LIMIT + 1, 10), request(10, HEAD_LIMIT + 1)] {
            check_rejected(request, Expect::status(400).or(413).or(431));
        }
    }
}

#[test]
fn the_limits_apply_to_files_head_and_http_1_0() {
    for (request, expect) in [
        (
            padded(&head("HEAD /hello.txt", &["X: ~"]), HEAD_LIMIT + 1),
            Expect::status(431).for_head(),
        ),
        (
            head(
                "GET /hello.txt",
                &["If-None-Match: *", "Content-Length: 10485761"],
            ),
            Expect::status(413),
        ),
        (
            head("HEAD /hello.txt", &["Transfer-Encoding: chunked"]) + "a00001\r\n",
            Expect::status(413).for_head(),
        ),
        (
            "POST /echo HTTP/1.0\r\nContent-Length: 10485761\r\n\r\n".into(),
            Expect::status(413),
        ),
        // The whitespace around a value counts too.
        (
            head("GET /", &[&format!("X:{}a", " ".repeat(HEAD_LIMIT))]),
            Expect::status(431),
        ),
    ] {
        check_on(&Site::shared(), request, &expect.last());
    }
    let (site, start) = (
        Site::shared_with(&[(REQUEST_TIMEOUT, SHORT_TIMEOUT_MS)]),
        Instant::now(),
    );
    let mut client = site.connect("a stalled client");
    client.send(head("HEAD /hello.txt", &["Content-Length: 2"]) + "h");
    client.expect_response(&Expect::status(408).for_head().last());
    // The request's deadline must not cut the lingering close short.
    for _ in 0..2 {
        pause(Duration::from_millis(100));
        expect_no_early_reset(&mut client, start);
    }
}

#[test]
fn the_idle_timeout_is_on_time_after_any_response() {
    let message = "expected an idle connection to be closed after about IDLE_TIMEOUT_MS";
    with_timeout(IDLE_TIMEOUT, message, |server, timeout| {
        let mut clients = [
            (get("/missing").into(), 404),
            (get("/hello.txt").into(), 200),
            (head("GET /", &["If-None-Match: *"]).into(), 304),
            (post_chunked("2\r\nhi\r\n0\r\nA: 1\r\n\r\n"), 200),
        ]
        .map(|(request, status)| {
            let mut client = server.connect("the client");
            client.send(request);
            (client, Seen::Status(status))
        });
        let are_served = clients
            .iter_mut()
            .all(|(client, status)| watch(client, patience()) == *status);
        let deadline = Instant::now() + timeout * 7 / 4;
        are_served
            && clients.iter_mut().all(|(client, _)| {
                watch(client, deadline.saturating_duration_since(Instant::now())) == Seen::Closed
            })
    });
}

#[test]
fn a_client_that_stops_reading_an_echo_is_disconnected() {
    let site = Site::shared_with(&[(IDLE_TIMEOUT, SHORT_TIMEOUT_MS)]);
    let request = post(&[], binary(10_000_000));
    let mut client = site.connect_with_small_buffer("a client that stops reading");
    client.send_without_reading(request, patience());
    if eventually(|| (site.is_connected(&client) != Some(true)).then_some(())).is_none() {
        client.fail(
            "expected the server to give up on a response that it can't send for IDLE_TIMEOUT_MS",
        );
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    httpd_tests::serve();
}
