use std::net::Ipv4Addr;
use std::time::Duration;

use httpd_tests::{
    Expect, Http, check, check_concurrent_connections, check_on, check_unfinished, expect_host,
    get, head, model,
};
use tcp_tests::Server;

const GREETING: &str = "Hello, world!\n";
const TEXT: &str = "text/plain; charset=utf-8";

#[test]
fn the_root_responds_with_a_greeting() {
    check(get("/"), &Expect::ok(GREETING).content_type(TEXT));
}

#[test]
fn echo_responds_with_the_rest_of_the_path() {
    for text in [
        "hi",
        "",
        "Mixed-Case",
        "a/b/",
        "./a/../b",
        "/a//b",
        "echo/echo/hello",
    ] {
        let expect = Expect::ok(text).content_type(TEXT);
        check(get(&format!("/echo/{text}")), &expect);
    }
}

#[test]
fn an_unknown_path_is_404() {
    for path in [
        "/nowhere",
        "/echoes",
        "/ECHO/a",
        "/a/echo/b",
        "//",
        "//echo/a",
    ] {
        check(get(path), &Expect::status(404));
    }
    check(head("DELETE /nowhere", &[]), &Expect::status(404));
}

#[test]
fn the_query_string_is_not_part_of_the_path() {
    for query in ["a=1", "", "next=/echo/b?c", "sale=100%"] {
        check(get(&format!("/?{query}")), &Expect::ok(GREETING));
        check(get(&format!("/echo/a?{query}")), &Expect::ok("a"));
    }
    check(get("/nowhere?/echo/a"), &Expect::status(404));
}

#[test]
fn text_is_percent_decoded_once() {
    check(get("/echo/a%20b"), &Expect::ok("a b"));
    check(get("/echo/caf%C3%A9?lang=fr"), &Expect::ok("café"));
    check(get("/echo/a+b%2b"), &Expect::ok("a+b+"));
    check(get("/echo/%2541%25"), &Expect::ok("%41%"));
    check(get("/echo/why%3Fnot?a"), &Expect::ok("why?not"));
    check(get("/echo/%20a%0D%0A"), &Expect::ok(" a\r\n"));
}

#[test]
fn text_and_headers_do_not_have_to_be_utf_8() {
    let bytes: Vec<u8> = (0..=255).collect();
    let text: String = bytes.iter().map(|byte| format!("%{byte:02X}")).collect();
    check(get(&format!("/echo/{text}")), &Expect::ok(bytes));
    check(
        b"GET /echo/a HTTP/1.1\r\nHost: a\r\nX: \xff\r\n\r\n",
        &Expect::ok("a"),
    );
}

#[test]
fn invalid_percent_encoding_is_400() {
    for text in [
        "%zz", "%", "a%4", "%4g", "%g4", "%+1", "%-1", "%%41", "%41%", "%4?1",
    ] {
        check(get(&format!("/echo/{text}")), &Expect::status(400));
    }
}

#[test]
fn another_method_is_405() {
    for path in ["/", "/echo/a"] {
        for method in ["POST", "PUT", "DELETE", "OPTIONS", "TRACE"] {
            let request = head(&format!("{method} {path}"), &[]);
            check(request, &Expect::status(405).allows("GET"));
        }
        for method in ["get", "GETS", "BREW"] {
            let request = head(&format!("{method} {path}"), &[]);
            check(request, &Expect::status(405).or(501));
        }
    }
    let with_body = head("POST /", &["Content-Length: 2"]) + "hi";
    check(with_body, &Expect::status(405).allows("GET"));
}

#[test]
fn http_1_0_gets_an_http_1_1_response() {
    check("GET / HTTP/1.0\r\n\r\n", &Expect::ok(GREETING));
    check("GET /echo/a HTTP/1.0\r\nHost: a\r\n\r\n", &Expect::ok("a"));
}

#[test]
fn another_major_version_is_505() {
    for version in ["2.0", "3.1", "0.9", "9.9"] {
        let request = format!("GET / HTTP/{version}\r\nHost: a\r\n\r\n");
        check(request, &Expect::status(505));
    }
    check(
        "PUT /nowhere HTTP/2.0\r\nHost: a\r\n\r\n",
        &Expect::status(505),
    );
}

#[test]
fn a_malformed_request_line_is_400() {
    for line in [
        &b"GET"[..],
        b"GET /",
        b"GET HTTP/1.1",
        b" / HTTP/1.1",
        b"GET  HTTP/1.1",
        b"GET  / HTTP/1.1",
        b"GET\t/\tHTTP/1.1",
        b" GET / HTTP/1.1",
        b"GET / HTTP/1.1 ",
        b"GET / HTTP/1.1 more",
        b"GET /echo/a b HTTP/1.1",
        b"GET echo/a HTTP/1.1",
        b"GET ?a HTTP/1.1",
        b"PUT nowhere HTTP/1.1",
        b"\xff\xfe\x80",
    ] {
        let request = [line, b"\r\nHost: a\r\n\r\n"].concat();
        check(request, &Expect::status(400));
    }
}

#[test]
fn a_malformed_version_is_400() {
    for version in [
        "http/1.1",
        "FTP/1.1",
        "HTTP/",
        "HTTP/1",
        "HTTP/2",
        "HTTP/1.",
        "HTTP/1.10",
        "HTTP/1x1",
        "HTTP/2x0",
        "HTTP/x.y",
        "HTTP/2.0x",
        "xHTTP/1.1",
    ] {
        let request = format!("GET / {version}\r\nHost: a\r\n\r\n");
        check(request, &Expect::status(400));
    }
}

#[test]
fn a_client_gets_its_response_after_a_half_close() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    client.send(get("/echo/a"));
    client.half_close();
    client.expect_response(&Expect::ok("a"));
}

#[test]
fn a_long_head_is_read_in_full() {
    let text = "long".repeat(1100);
    let request = head(&format!("GET /echo/{text}"), &["X-Filler: café"; 200]);
    check(request, &Expect::ok(text));
}

#[test]
fn a_request_may_be_split_at_any_byte() {
    let (server, request) = (Server::shared(), get("/echo/a%20b").into_bytes());
    let mut client = server.connect("the client");
    client.send_fragments(request.chunks(1));
    client.expect_response(&Expect::ok("a b"));
    drop(client);
    for offset in 1..request.len() {
        let mut client = server.connect("the client");
        client.send_fragments([&request[..offset], &request[offset..]]);
        client.expect_response(&Expect::ok("a b"));
    }
}

#[test]
fn the_response_waits_for_the_empty_line() {
    let server = Server::shared();
    let mut client = server.connect("the client");
    for line in ["GET / HTTP/1.1\r\n", "Host: a\r\n", "\r"] {
        client.send(line);
        client.expect_silence(Duration::from_millis(60));
    }
    client.send("\n");
    client.expect_response(&Expect::ok(GREETING));
}

#[test]
fn an_unfinished_head_is_not_served() {
    for beginning in [
        "",
        "GET /ec",
        "GET / HTTP/1.0\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\n",
    ] {
        check_unfinished(beginning);
    }
}

#[test]
fn clients_may_disconnect_at_any_point() {
    let (server, request) = (Server::shared(), get("/"));
    for end in [0, 5, request.len() - 2, request.len()].repeat(3) {
        server.connect("a closing client").send(&request[..end]);
        let mut client = server.connect("a resetting client");
        client.send(&request[..end]);
        client.reset();
        check_on(&server, &request, &Expect::ok(GREETING));
    }
}

#[test]
fn stalled_clients_do_not_block_others() {
    let server = Server::shared();
    let mut stalled = Vec::new();
    for number in 0..100 {
        let request = get(&format!("/echo/{number}"));
        let (beginning, rest) = request.split_at(number % request.len());
        let mut client = server.connect("a stalled client");
        client.send(beginning);
        stalled.push((client, rest.to_owned(), number));
        // This also keeps the server's queue of new connections short.
        let expect = Expect::ok(GREETING).about("while other clients are stalled");
        check_on(&server, get("/"), &expect);
    }
    for (mut client, rest, number) in stalled.into_iter().rev() {
        client.send(rest);
        client.expect_response(&Expect::ok(number.to_string()));
    }
}

#[test]
fn random_requests_match_the_model() {
    seeded::cases(30, |rng| {
        let (request, expect) = model::echo_text(rng);
        let server = Server::shared();
        let mut client = server.connect("the client");
        client.send_split(request, rng);
        client.expect_response(&expect);
    });
}

#[test]
fn the_server_listens_on_host() {
    expect_host(None);
    // On Linux, all of 127.x.x.x is loopback. macOS only has 127.0.0.1.
    if subprocess::is_linux() {
        expect_host(Some(Ipv4Addr::new(127, 0, 0, 2)));
    }
}

#[test]
fn concurrent_clients_get_their_own_responses() {
    check_concurrent_connections(&Server::shared(), 500, |number| {
        let repeat = |separator| format!("{number}{separator}").repeat(1 + number % 100);
        (
            get(&format!("/echo/{}", repeat("%20"))).into(),
            Expect::ok(repeat(" ")),
        )
    });
}
