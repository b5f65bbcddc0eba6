use std::time::Duration;

use httpd_tests::{
    Expect, Http, binary, check_concurrent_connections, chunked, get, head, model, post,
    post_chunked,
};
use httpd_tests::{check, check_on, check_unfinished};
use tcp_tests::Server;

const MIB: usize = 1024 * 1024;

#[track_caller]
fn check_tag(headers: &[&str], value: &str) {
    check(head("GET /headers/x-tag", headers), &Expect::ok(value));
}

#[test]
fn header_names_are_case_insensitive() {
    check_tag(&["x-tag: red"], "red");
    check_tag(&["X-TAG: Red"], "Red");
    check(get("/headers/HOST?a=1"), &Expect::ok("a"));
}

#[test]
fn content_length_and_host_are_case_insensitive() {
    let request = "POST /echo HTTP/1.1\r\ncontent-LENGTH:\t2 \r\nhOST: a\r\n\r\nhi";
    check(request, &Expect::ok("hi"));
}

#[test]
fn a_missing_header_is_404() {
    let headers = ["X-Tags: a", "My-X-Tag: b", "X-Other: x-tag: c"];
    check(head("GET /headers/x-tag", &headers), &Expect::status(404));
    for path in ["/headers/", "/headers/constructor", "/headers/a/host"] {
        check(get(path), &Expect::status(404));
    }
}

#[test]
fn spaces_and_tabs_around_a_value_are_removed() {
    check_tag(&["X-Tag:red"], "red");
    check_tag(&["X-Tag: \t dark  \tred\t "], "dark  \tred");
    check_tag(&["X-Tag:"], "");
    check_tag(&["X-Tag:  "], "");
}

#[test]
fn a_value_may_contain_colons_and_high_bytes() {
    check_tag(&["X-Tag: 12:30: %41,b;c:"], "12:30: %41,b;c:");
    // In Unicode or Latin-1, some of these are whitespace or line breaks.
    for value in [
        &b"\xff\xfe"[..],
        b"\xa0a\x85b\x85",
        "\u{a0}voilà\u{2003}".as_bytes(),
    ] {
        let request = [
            b"GET /headers/x HTTP/1.1\r\nHost: a\r\nX: ",
            value,
            b"\r\n\r\n",
        ];
        check(request.concat(), &Expect::ok(value));
    }
}

#[test]
fn repeated_headers_are_joined_in_order() {
    check_tag(&["X-Tag: red", "x-tag:   blue"], "red, blue");
    check_tag(&["X-Tag: b", "A: 1", "X-TAG: a,c", "x-tag: b"], "b, a,c, b");
    check_tag(&["X-Tag:", "X-Tag: a"], ", a");
    check_tag(&["X-Tag: a"; 300], &["a"; 300].join(", "));
}

#[test]
fn a_malformed_header_line_is_400() {
    for line in [
        "X-Tag",
        ": a",
        "X-Tag : a",
        "X-Tag\t: a",
        "X Tag: a",
        " X-Tag: a",
        "\tmore",
        " ",
    ] {
        check(head("GET /", &[line]), &Expect::status(400));
        let request = format!("GET /nowhere HTTP/1.0\r\n{line}\r\nHost: a\r\n\r\n");
        check(request, &Expect::status(400));
    }
}

#[test]
fn a_request_needs_exactly_one_host_header() {
    for request in [
        "GET / HTTP/1.1\r\n\r\n",
        "GET /nowhere HTTP/1.1\r\nX-Host: a\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nAccept: */*\r\nhost: b\r\n\r\n",
        "GET / HTTP/1.1\r\nHost:\r\nHost: a\r\n\r\n",
        "GET / HTTP/1.0\r\nHost: a\r\nHost: b\r\n\r\n",
    ] {
        check(request, &Expect::status(400));
    }
    check("GET /echo/a HTTP/1.0\r\n\r\n", &Expect::ok("a"));
    check("GET /echo/a HTTP/1.1\r\nHost:\r\n\r\n", &Expect::ok("a"));
}

#[test]
fn the_echo_paths_each_allow_one_method() {
    for start in ["GET /echo", "PUT /echo", "DELETE /echo?a"] {
        check(head(start, &[]), &Expect::status(405).allows("POST"));
    }
    check(head("POST /echo/", &[]), &Expect::status(405).allows("GET"));
}

#[test]
fn the_headers_path_only_allows_get() {
    for start in ["POST /headers/host", "PUT /headers/host"] {
        check(head(start, &[]), &Expect::status(405).allows("GET"));
    }
}

#[test]
fn a_body_is_echoed_byte_for_byte() {
    for body in [
        &b"hello"[..],
        b"",
        b"\r\n\r\n a\r\n\r\n",
        "café".as_bytes(),
        &binary(70_000),
    ] {
        check(post(&[], body), &Expect::ok(body));
    }
    let request = "POST /echo?a=1 HTTP/1.0\r\nContent-Length: 2\r\n\r\nhi";
    check(request, &Expect::ok("hi"));
}

#[test]
fn the_response_has_the_content_type_of_the_request() {
    for value in [
        "application/json",
        "text/plain;title=\"café\"",
        "multipart/form-data; boundary=AbC",
    ] {
        let request = post(&[&format!("content-type: {value}")], "{}");
        check(request, &Expect::ok("{}").header("Content-Type", value));
    }
    let expect = Expect::ok("hi").content_type("application/octet-stream");
    check(post(&[], "hi"), &expect);
}

#[test]
fn without_framing_headers_the_body_is_empty() {
    let headers = ["X-Content-Length: 5", "X-Transfer-Encoding: chunked"];
    check(head("POST /echo", &headers), &Expect::ok(""));
    check("POST /echo HTTP/1.0\r\n\r\n", &Expect::ok(""));
}

#[test]
fn the_body_ends_after_content_length_bytes() {
    let request = head("POST /echo", &["Content-Length: 2"]) + "hiGET";
    let server = Server::shared();
    let mut client = server.connect("the client");
    client.send(request);
    client.expect_response(&Expect::ok("hi"));
}

#[test]
fn a_chunked_body_is_decoded() {
    for (encoded, body) in [
        ("d\r\nhello, chunks\r\n0\r\n\r\n", "hello, chunks"),
        ("0\r\n\r\n", ""),
        (
            "1\r\na\r\nA\r\n0123456789\r\n01\r\nb\r\n000\r\n\r\n",
            "a0123456789b",
        ),
        ("10\r\nsixteen, not ten\r\n0\r\n\r\n", "sixteen, not ten"),
        ("7\r\n\r\n0\r\n\r\n\r\n0\r\n\r\n", "\r\n0\r\n\r\n"),
    ] {
        check(post_chunked(encoded), &Expect::ok(body));
    }
    let request = head("POST /echo", &["transfer-encoding: Chunked"]) + "2\r\nhi\r\n0\r\n\r\n";
    check(request, &Expect::ok("hi"));
}

#[test]
fn chunk_extensions_and_trailers_are_discarded() {
    let extensions = "2;a=1;b\r\nhi\r\n0;last\r\n\r\n";
    check(post_chunked(extensions), &Expect::ok("hi"));
    let trailers = "2\r\nhi\r\n0\r\nA: 1\r\nContent-Type: text/html\r\nB: 2\r\n\r\n";
    let expect = Expect::ok("hi").content_type("application/octet-stream");
    check(post_chunked(trailers), &expect);
    let many = "A: 1\r\n".repeat(300);
    check(post_chunked(format!("2\r\nhi\r\n0\r\n{many}\r\n")), &expect);
}

#[test]
fn large_bodies_arrive_in_full() {
    let body = binary(8 * MIB);
    check(post(&[], &body), &Expect::ok(&body));
}

#[test]
fn large_chunked_bodies_arrive_in_full() {
    let body = binary(8 * MIB);
    for (length, size) in [(2 * MIB, MIB + 1), (20_000, 7)] {
        let body = &body[..length];
        check(post_chunked(chunked(body, size)), &Expect::ok(body));
    }
}

#[track_caller]
fn check_every_split(request: &[u8], body: &str) {
    let server = Server::shared();
    for offset in 30..request.len() {
        let mut client = server.connect("the client");
        client.send_fragments([&request[..offset], &request[offset..]]);
        client.expect_response(&Expect::ok(body));
    }
}

#[test]
fn a_body_may_be_split_at_any_byte() {
    check_every_split(&post(&[], "é\r\n"), "é\r\n");
}

#[test]
fn a_chunked_body_may_be_split_at_any_byte() {
    let encoded = "3;a\r\né\r\r\n1\r\n\n\r\n0\r\nA: 1\r\nB: 2\r\n\r\n";
    check_every_split(&post_chunked(encoded), "é\r\n");
}

#[test]
fn an_unfinished_body_is_not_echoed() {
    for body in ["", "four"] {
        check_unfinished(head("POST /echo", &["Content-Length: 5"]) + body);
    }
}

#[test]
fn an_unfinished_chunked_body_is_not_echoed() {
    let encoded = "2\r\nhi\r\n0\r\nA: 1\r\nB: 2\r\n\r\n";
    for end in 0..encoded.len() {
        check_unfinished(post_chunked(&encoded[..end]));
    }
}

#[test]
fn expect_100_continue_gets_permission_once() {
    let server = Server::shared();
    for (headers, body) in [
        (["Expect: 100-continue", "Content-Length: 2"], "hi"),
        (
            ["expect: 100-Continue", "Transfer-Encoding: chunked"],
            "1\r\nh\r\n1\r\ni\r\n0\r\n\r\n",
        ),
    ] {
        let mut client = server.connect("the client");
        client.send(head("POST /echo", &headers));
        client.expect_response(&Expect::status(100).about("before it sends the body"));
        client.send_fragments(body.as_bytes().chunks(1));
        client.expect_response(&Expect::ok("hi"));
        client.finish();
    }
}

#[test]
fn other_clients_get_no_100_continue() {
    let server = Server::shared();
    for start in ["HTTP/1.0\r\nExpect: 100-continue", "HTTP/1.1\r\nHost: a"] {
        let mut client = server.connect("the client");
        client.send(format!("POST /echo {start}\r\nContent-Length: 2\r\n\r\n"));
        client.expect_silence(Duration::from_millis(60));
        client.send("hi");
        client.expect_response(&Expect::ok("hi"));
    }
}

#[test]
fn slow_and_vanishing_clients_do_not_affect_others() {
    let server = Server::shared();
    let mut stalled = server.connect("a stalled client");
    stalled.send(post_chunked("5\r\nhel"));
    let mut vanishing = server.connect("a vanishing client");
    vanishing.send(&post(&[], binary(1000))[..500]);
    let mut reader = server.connect_with_small_buffer("a client that doesn't read");
    reader.send(post(&[], binary(8 * MIB)));
    reader.read_until("a response", "\r\n");
    let expect = Expect::ok("hi").about("while other clients are stalled");
    check_on(&server, post(&[], "hi"), &expect);

    vanishing.reset();
    reader.reset();
    stalled.send("lo\r\n0\r\n\r\n");
    stalled.expect_response(&Expect::ok("hello"));
    let expect = Expect::ok("hi").about("after other clients have vanished");
    check_on(&server, post(&[], "hi"), &expect);
}

#[test]
fn random_requests_match_the_model() {
    seeded::cases(20, |rng| {
        for (request, expect) in [model::header_lookup(rng), model::echo_body(rng)] {
            let server = Server::shared();
            let mut client = server.connect("the client");
            client.send_split(request, rng);
            client.expect_response(&expect);
        }
    });
}

#[test]
fn concurrent_clients_get_their_own_headers_and_bodies() {
    check_concurrent_connections(&Server::shared(), 400, |number| {
        let (body, kind) = (
            format!("{number},").repeat(10 * number),
            format!("text/x-{number}"),
        );
        let header = format!("Content-Type: {kind}");
        match number % 3 {
            0 => (
                post(&[&header], &body),
                Expect::ok(body).content_type(&kind),
            ),
            1 => (
                post_chunked(chunked(body.as_bytes(), 1000)),
                Expect::ok(body),
            ),
            _ => (
                head("GET /headers/content-type", &[&header]).into(),
                Expect::ok(kind),
            ),
        }
    });
}

#[test]
fn responses_that_are_read_late_keep_their_bodies() {
    let server = Server::shared();
    let clients = [("ann", 6 * MIB), ("bob", 6 * MIB - 1)].map(|(name, length)| {
        let (mut client, body) = (server.connect_with_small_buffer(name), binary(length));
        client.send(post(&[], &body));
        client.half_close();
        client.read_with("a response", |bytes| Ok(bytes.first().map(|_| ((), 0))));
        (client, body)
    });
    for (mut client, body) in clients {
        client.expect_response(&Expect::ok(body).about("after a half-close and a pause"));
    }
}

#[test]
fn every_method_and_path_gets_100_continue() {
    let server = Server::shared();
    for (start, status) in [
        ("GET /echo/a", 200),
        ("PUT /echo", 405),
        ("POST /nowhere", 404),
    ] {
        let mut client = server.connect("the client");
        client.send(head(start, &["Expect: 100-continue", "Content-Length: 2"]));
        client.expect_response(&Expect::status(100).about(&format!("for {start}")));
        client.send("hi");
        client.expect_response(&Expect::status(status));
    }
}
