use std::time::{Duration, Instant};

use httpd_tests::timing::{Seen, expect_lingering_close, pause, watch};
use httpd_tests::{
    Expect, Http, binary, check, check_concurrent_pipelines, check_on, chunked, get, head, model,
    post, post_chunked,
};
use tcp_tests::{Server, eventually, patience};

/// Sends the requests on one connection: first one at a time, and then all in a single write.
#[track_caller]
fn check_sequence(exchanges: &[(Vec<u8>, Expect)]) {
    let server = Server::shared();
    let mut client = server.connect("the client");
    for (request, expect) in exchanges {
        client.send(request);
        client.expect_response(&expect.clone().not_last());
    }
    let requests: Vec<_> = exchanges.iter().map(|it| it.0.as_slice()).collect();
    client.send(requests.concat());
    for (_, expect) in exchanges {
        client.expect_response(&expect.clone().not_last().about("in a pipeline"));
    }
    client.finish();
}

/// Checks that each request gets the last response, whether or not it's the first on its connection.
#[track_caller]
fn check_last(exchanges: Vec<(String, Expect)>) {
    let server = Server::shared();
    for (request, expect) in exchanges {
        let expect = expect.last();
        let mut client = server.connect("the client");
        client.send(&request);
        client.expect_response(&expect);
        drop(client);

        let mut client = server.connect("the client");
        client.send(get("/echo/first") + &request + &get("/echo/ignored"));
        client.expect_response(&Expect::ok("first").not_last());
        client.expect_response(&expect);
    }
}

fn echo(text: &str) -> (Vec<u8>, Expect) {
    (get(&format!("/echo/{text}")).into(), Expect::ok(text))
}

#[test]
fn a_connection_serves_several_requests() {
    check_sequence(&[echo("one"), echo(""), echo("three")]);
}

#[test]
fn the_connection_stays_open_after_404_and_405() {
    check_sequence(&[
        (get("/nowhere").into(), Expect::status(404)),
        (get("/headers/missing").into(), Expect::status(404)),
        (get("/echo").into(), Expect::status(405)),
        echo("next"),
    ]);
}

#[test]
fn a_request_may_follow_any_kind_of_body() {
    let trailers = "2\r\nhi\r\n0\r\nA: 1\r\nB: 2\r\nConnection: close\r\n\r\n";
    let lookup = head("GET /headers/b", &["Transfer-Encoding: chunked"]) + trailers;
    check_sequence(&[
        (post(&[], "one"), Expect::ok("one")),
        (post(&[], ""), Expect::ok("")),
        (post_chunked("3\r\ntwo\r\n0\r\n\r\n"), Expect::ok("two")),
        (post_chunked(trailers), Expect::ok("hi")),
        (lookup.into(), Expect::status(404)),
        (post(&[], binary(200_000)), Expect::ok(binary(200_000))),
        echo("next"),
    ]);
}

#[test]
fn an_unused_body_is_not_mistaken_for_a_request() {
    let body = get("/echo/smuggled");
    let length = format!("Content-Length: {}", body.len());
    let chunks = format!("{:x}\r\n{body}\r\n0\r\n\r\n", body.len());
    for (start, expect) in [
        ("POST /nowhere", Expect::status(404)),
        ("PUT /echo", Expect::status(405)),
        ("DELETE /", Expect::status(405)),
        ("GET /echo/a", Expect::ok("a")),
    ] {
        let plain = head(start, &[&length]) + &body;
        let chunked = head(start, &["Transfer-Encoding: chunked"]) + &chunks;
        check_sequence(&[
            (plain.into(), expect.clone()),
            (chunked.into(), expect),
            echo("next"),
        ]);
    }
}

#[test]
fn nothing_carries_over_to_the_next_request() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    for _ in 0..2 {
        let headers = [
            "X-Tag: a",
            "Content-Type: a/b",
            "Expect: 100-continue",
            "Content-Length: 2",
        ];
        client.send(head("POST /echo", &headers));
        client.expect_response(&Expect::status(100));
        client.send("hi");
        client.expect_response(&Expect::ok("hi"));
        client.send(head("POST /echo", &[]) + &get("/headers/x-tag"));
        client.expect_response(&Expect::ok("").content_type("application/octet-stream"));
        client.expect_response(&Expect::status(404));
    }
}

#[test]
fn an_unused_body_also_gets_100_continue() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    for _ in 0..2 {
        client.send(head(
            "PUT /nowhere",
            &["Expect: 100-continue", "Content-Length: 2"],
        ));
        client.expect_response(&Expect::status(100));
        client.send("hi");
        client.expect_response(&Expect::status(404).not_last());
    }
}

#[test]
fn an_empty_line_before_a_request_is_ignored() {
    let request = [b"\r\n", &post(&[], "\r\n")[..]].concat();
    check_sequence(&vec![(request, Expect::ok("\r\n")); 3]);
    // Here, no request follows the empty line.
    check([&post(&[], "hi")[..], b"\r\n"].concat(), &Expect::ok("hi"));
}

#[test]
fn a_response_does_not_wait_for_the_next_request() {
    let server = Server::shared();
    let second = [b"\r\n", &post(&[], "two")[..]].concat();
    for offset in 1..second.len() {
        let mut client = server.connect("the client");
        client.send([get("/echo/one").as_bytes(), &second[..offset]].concat());
        client.expect_response(&Expect::ok("one").about("while the next request is incomplete"));
        client.send(&second[offset..]);
        client.expect_response(&Expect::ok("two"));
    }
}

fn connection_close_requests() -> Vec<(String, Expect)> {
    let mut exchanges = Vec::new();
    for headers in [
        &["Connection: close"][..],
        &["connection: CLOSE"],
        &["Connection: TE,close"],
        &["Connection: TE,\tclose"],
        &["Connection: close, keep-alive"],
        &["Connection: keep-alive, Close , TE"],
        &["Connection: TE", "Connection: close", "Connection: Upgrade"],
    ] {
        exchanges.push((head("GET /echo/a", headers), Expect::ok("a")));
    }
    for (start, status) in [("GET /nowhere", 404), ("GET /echo", 405)] {
        exchanges.push((head(start, &["Connection: close"]), Expect::status(status)));
    }
    exchanges
}

#[test]
fn connection_close_ends_the_connection() {
    check_last(connection_close_requests());
}

#[test]
fn other_connection_options_keep_it_open() {
    for header in [
        "Connection: keep-alive",
        "Connection: closed, x-close",
        "X-Connection: close",
    ] {
        check_sequence(&[(head("GET /echo/a", &[header]).into(), Expect::ok("a"))]);
    }
}

fn http_1_0_requests() -> Vec<(String, Expect)> {
    vec![
        ("GET /echo/a HTTP/1.0\r\n\r\n".into(), Expect::ok("a")),
        (
            "GET /nowhere HTTP/1.0\r\nConnection: TE\r\n\r\n".into(),
            Expect::status(404),
        ),
    ]
}

#[test]
fn http_1_0_ends_the_connection() {
    check_last(http_1_0_requests());
}

fn invalid_requests() -> Vec<(String, Expect)> {
    vec![
        ("nonsense\r\n\r\n".into(), Expect::status(400)),
        ("GET / HTTP/1.1\r\n\r\n".into(), Expect::status(400)),
        (head("GET /", &["No colon"]), Expect::status(400)),
        (get("/echo/%zz"), Expect::status(400)),
        (
            "GET / HTTP/2.0\r\nHost: a\r\n\r\n".into(),
            Expect::status(505),
        ),
    ]
}

#[test]
fn a_400_or_505_ends_the_connection() {
    check_last(invalid_requests());
}

#[test]
fn every_last_response_has_a_lingering_close() {
    let exchanges = [
        connection_close_requests(),
        http_1_0_requests(),
        invalid_requests(),
    ];
    for (request, expect) in exchanges.concat() {
        check(request, &expect.last());
    }
}

#[test]
fn a_lingering_close_ends_the_stream_and_discards_input() {
    let (server, junk) = (Server::shared(), binary(8 * 1024 * 1024));
    // On a slow machine, one attempt may take too long.
    let has_lingered = (0..4).any(|_| {
        let mut client = server.connect("the client");
        client.send("GET /echo/a HTTP/1.0\r\n\r\n");
        client.expect_response(&Expect::ok("a"));
        watch(&mut client, Duration::from_millis(1500)) == Seen::Closed
            && client.send_without_reading(&junk, patience()) == junk.len()
    });
    if !has_lingered {
        server.fail("after the last response, the server must shut down its sending side right away, and keep reading");
    }
}

#[test]
fn the_last_response_survives_unread_data() {
    let (server, body) = (Server::shared(), binary(300_000));
    let mut client = server.connect_with_small_buffer("the client");
    client.send([post(&["Connection: close"], &body), binary(100_000)].concat());
    pause(Duration::from_millis(50));
    client.expect_response(&Expect::ok(body).last());
}

#[test]
fn a_lingering_close_has_a_time_limit() {
    let server = Server::shared();
    // A busy machine can make one attempt late.
    let is_in_time = (0..3).any(|_| {
        let start = Instant::now();
        let [silent, mut client] = ["a silent client", "the client"].map(|name| {
            let mut client = server.connect(name);
            client.send(head("GET /echo/a", &["Connection: close"]));
            client.expect_response(&Expect::ok("a").last());
            client
        });
        let responded = Instant::now();
        expect_lingering_close(&mut client, start);
        let lingered = responded.elapsed();
        let is_closed = || server.is_connected(&silent) != Some(true);
        if eventually(|| is_closed().then_some(())).is_none() {
            silent.fail("the lingering close never ends while the client is silent");
        }
        lingered < Duration::from_secs(4)
    });
    if !is_in_time {
        server
            .fail("expected a lingering close to last about two seconds, but it took much longer");
    }
}

#[test]
fn a_long_pipeline_is_served_in_full_after_a_half_close() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    let requests: String = (0..1200).map(|it| get(&format!("/echo/{it}"))).collect();
    client.send(requests);
    client.half_close();
    for number in 0..1200 {
        client.expect_response(&Expect::ok(number.to_string()).not_last());
    }
    client.expect_end();
}

#[test]
fn an_unfinished_request_does_not_cancel_earlier_responses() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    client.send(get("/echo/a") + &head("POST /echo", &["Content-Length: 5"]) + "four");
    client.half_close();
    client.expect_response(&Expect::ok("a"));
}

#[test]
fn idle_and_vanishing_clients_do_not_affect_others() {
    let server = Server::shared();
    let mut idle = Vec::new();
    for _ in 0..50 {
        let mut client = server.connect("an idle client");
        client.send(get("/echo/a"));
        client.expect_response(&Expect::ok("a"));
        idle.push(client);
    }
    for _ in 0..5 {
        server
            .connect("a vanishing client")
            .send(get("/").repeat(50));
        idle.remove(0).reset();
        check_on(&server, get("/echo/b"), &Expect::ok("b"));
    }
    for mut client in idle {
        client.send(get("/echo/c"));
        client.expect_response(&Expect::ok("c"));
    }
}

#[test]
fn random_pipelines_match_the_model() {
    seeded::cases(10, |rng| {
        let server = Server::shared();
        let mut clients = ["ann", "bob", "cat"].map(|name| {
            let exchanges = rng.vec(1 + rng.size() / 4, model::any);
            let (requests, expects): (Vec<_>, Vec<_>) = exchanges.into_iter().unzip();
            let (mut client, mut stream) = (server.connect(name), requests.concat());
            let rest = stream.split_off(rng.below(stream.len()));
            client.send(stream);
            (client, rest, expects)
        });
        for (client, rest, expects) in &mut clients {
            client.send_split(rest, rng);
            client.half_close();
            for expect in expects {
                client.expect_response(expect);
            }
            client.expect_end();
        }
    });
}

#[test]
fn a_large_unused_body_is_read_in_full() {
    let body = binary(1_100_000);
    let with = |header, body: &[u8]| [head("PUT /nowhere", &[header]).as_bytes(), body].concat();
    check_sequence(&[
        (with("Content-Length: 1100000", &body), Expect::status(404)),
        (
            with("Transfer-Encoding: chunked", &chunked(&body, 70_000)),
            Expect::status(404),
        ),
        echo("next"),
    ]);
}

#[test]
fn responses_keep_their_order_around_100_continue_and_a_large_body() {
    let server = Server::shared();
    for body in [binary(10), binary(5_000_000)] {
        let mut client = server.connect_with_small_buffer("the client");
        let waiting = head("POST /echo", &["Expect: 100-continue", "Content-Length: 2"]);
        client.send([post(&[], &body), get("/echo/a").into(), waiting.into()].concat());
        for expect in [Expect::ok(&body), Expect::ok("a"), Expect::status(100)] {
            client.expect_response(&expect.about("in a pipeline"));
        }
        client.send([b"hi".into(), post(&[], &body), get("/echo/b").into()].concat());
        client.half_close();
        for expect in [Expect::ok("hi"), Expect::ok(&body), Expect::ok("b")] {
            client.expect_response(&expect.about("after a half-close"));
        }
        client.expect_end();
    }
}

#[test]
fn concurrent_pipelines_match_the_model() {
    seeded::cases(1, |rng| {
        check_concurrent_pipelines(&Server::shared(), 3000, |_| model::any(rng))
    });
}
