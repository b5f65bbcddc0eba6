use httpd_tests::{Expect, Http, Site, check, check_on, check_rejected, get, head, post_chunked};
use tcp_tests::{Server, show};

/// A server may read a body that it needs differently from one that it discards.
const STARTS: [&str; 3] = ["POST /echo", "GET /echo/a", "PUT /nowhere"];

/// Expects status 400. A failure names the part of the request that is invalid, and shows its bytes.
fn invalid(part: &str, bytes: &str) -> Expect {
    Expect::status(400).about(&format!("for {part} {}", show(bytes)))
}

/// Checks that these header lines get 400, whatever the method and the path.
#[track_caller]
fn check_headers(lines: &str, body: &str) {
    for start in STARTS {
        check_rejected(head(start, &[lines]) + body, invalid("the headers", lines));
    }
    check_on_files(lines, body, invalid("the headers", lines));
}

/// Checks that this chunked body gets 400, whatever the method and the path.
#[track_caller]
fn check_chunks(encoded: &str) {
    for start in STARTS {
        let request = head(start, &["Transfer-Encoding: chunked"]) + encoded;
        check_rejected(request, invalid("the chunked body", encoded));
    }
    let expect = invalid("the chunked body", encoded);
    check_rejected(post_chunked(format!("1\r\na\r\n{encoded}")), expect.clone());
    check_on_files("Transfer-Encoding: chunked", encoded, expect);
}

/// Checks the requests for which a server might skip the body: `HEAD`, a 304 and a connection's last one.
#[track_caller]
fn check_on_files(lines: &str, body: &str, expect: Expect) {
    for (request, expect) in [
        (head("HEAD /hello.txt", &[lines]), expect.clone().for_head()),
        (
            head(
                "GET /hello.txt",
                &["If-None-Match: *", "Connection: close", lines],
            ),
            expect,
        ),
    ] {
        check_on(&Site::shared(), request + body + &get("/"), &expect.last());
    }
}

#[test]
fn both_framing_headers_are_400() {
    for lines in [
        "Content-Length: 5\r\nTransfer-Encoding: chunked",
        "transfer-encoding: chunked\r\ncontent-length: 0",
        "Transfer-Encoding: chunked\r\nContent-Length:",
        "Content-Length: 5\r\nTransfer-Encoding:",
    ] {
        check_headers(lines, "0\r\n\r\n");
    }
}

#[test]
fn a_repeated_framing_header_is_400() {
    for lines in [
        "Content-Length: 5\r\nContent-Length: 0",
        "Content-Length: 5\r\ncontent-length: 5",
        "Content-Length: 0\r\nX: a\r\nContent-Length: 0",
        "Content-Length:\r\nContent-Length: 5",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked",
    ] {
        check_headers(lines, "0\r\n\r\n");
    }
}

#[test]
fn a_size_must_consist_of_digits() {
    let sizes = [
        "", "+2", "-2", "-0", "0x2", "0_2", "2.0", "2 2", "2, 2", "2g", "\x0c2", "²", "٢",
    ];
    for size in sizes.into_iter().chain(["a", "2e0", "2;a"]) {
        check_headers(&format!("Content-Length: {size}"), "hi");
    }
    for size in sizes.into_iter().chain([" 2", ";a"]) {
        check_chunks(&format!("{size}\r\nhi\r\n0\r\n\r\n"));
    }
    check_chunks("2\r\nhi\r\n+0\r\n\r\n");
}

#[test]
fn a_size_may_have_leading_zeros() {
    let zeros = "0".repeat(30);
    let request = head("POST /echo", &[&format!("Content-Length: {zeros}10")]) + "0123456789";
    check(request, &Expect::ok("0123456789"));
    let request = post_chunked(format!("{zeros}2\r\nhi\r\n{zeros}\r\n\r\n"));
    check(request, &Expect::ok("hi"));
}

#[test]
fn the_only_transfer_encoding_is_chunked() {
    for value in [
        "gzip",
        "identity",
        "",
        "xchunked",
        "chunkedx",
        "chunked;a=1",
        "chunked, gzip",
        "\x0bchunked",
        "chun\u{212a}ed", // In Unicode, the lowercase form of the Kelvin sign is k.
    ] {
        check_headers(&format!("Transfer-Encoding: {value}"), "0\r\n\r\n");
    }
    for value in ["gzip, chunked", "chunked, chunked"] {
        let line = format!("Transfer-Encoding: {value}");
        let request = head("POST /echo", &[&line]) + "0\r\n\r\n";
        check_rejected(request, invalid("the header", &line).or(501));
    }
}

#[test]
fn transfer_encoding_in_http_1_0_is_400() {
    let request = "POST /echo HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n";
    check_rejected(request, invalid("chunked encoding in", "HTTP/1.0"));
}

#[test]
fn chunk_data_must_be_followed_by_crlf() {
    for end in ["XX", "X\r\n", "", "\n", "\rX", "X\n", "\n\n"] {
        check_chunks(&format!("2\r\nhi{end}0\r\n\r\n"));
    }
}

#[test]
fn nul_and_a_stray_cr_or_lf_in_the_head_are_400() {
    for byte in ["\0", "\r", "\n"] {
        for request in [
            get(&format!("/echo/a?{byte}b")),
            format!("GET / HTTP/1.1{byte}Host: a\r\n\r\n"),
            head("GET /", &[&format!("X: a{byte}Y: b")]),
            head("GET /", &[&format!("X: a{byte}"), "Y: b"]),
            head("GET /", &[&format!("X{byte}Y: b")]),
        ] {
            check_rejected(&request, invalid("the head", &request));
        }
    }
    for request in [
        "GET / HTTP/1.1\nHost: a\n\n",
        "GET / HTTP/1.1\r\nHost: a\r\n\n",
    ] {
        check_rejected(request, invalid("the head", request));
    }
}

#[test]
fn nul_and_a_stray_cr_or_lf_in_a_size_line_are_400() {
    for byte in ["\0", "\r", "\n"] {
        check_chunks(&format!("2;a{byte}b\r\nhi\r\n0\r\n\r\n"));
        check_chunks(&format!("2;a{byte}hi\r\n0\r\n\r\n"));
        check_chunks(&format!("0;a{byte}b\r\n\r\n"));
    }
    check_chunks("2\nhi\r\n0\r\n\r\n");
}

#[test]
fn nul_and_a_stray_cr_or_lf_in_a_trailer_are_400() {
    for byte in ["\0", "\r", "\n"] {
        check_chunks(&format!("0\r\nA: 1\r\nX{byte}Y: b\r\n\r\n"));
        check_chunks(&format!("0\r\nX: a{byte}Y: b\r\n\r\n"));
    }
    check_chunks("0\r\n\n");
}

#[test]
fn the_requests_before_an_ambiguous_one_get_their_responses() {
    let lines = "Content-Length: 5\r\nTransfer-Encoding: chunked";
    let ambiguous = head("POST /echo", &[lines]) + "0\r\n\r\n";
    let server = Server::shared();
    let mut client = server.connect("the client");
    client.send(get("/echo/a") + &ambiguous + &get("/echo/smuggled"));
    client.expect_response(&Expect::ok("a").not_last());
    client.expect_response(&invalid("the headers", lines).last());
}

#[test]
fn http_1_0_has_the_same_rules() {
    for lines in [
        "Content-Length: 2\r\nContent-Length: 2",
        "Content-Length: +2",
        "X: a\0b",
    ] {
        check_rejected(
            format!("POST /echo HTTP/1.0\r\n{lines}\r\n\r\nhi"),
            invalid("the headers", lines),
        );
    }
}

#[test]
fn invalid_bytes_are_found_wherever_a_later_request_is_split() {
    let server = Server::shared();
    let chunks = head("POST /echo", &["Transfer-Encoding: chunked"]);
    for (before, after) in [
        ("GET / HTTP/1.1\r\nHost: a".into(), "b\r\n\r\n"),
        (chunks.clone() + "2;a", "b\r\nhi\r\n0\r\n\r\n"),
        (chunks.clone() + "2\r\nhi", "X0\r\n\r\n"),
        (chunks + "0\r\nX: a", "b\r\n\r\n"),
    ] {
        for byte in ["\0", "\r", "\n"] {
            let mut client = server.connect("the client");
            client.send(get("/echo/a") + &before);
            client.expect_response(&Expect::ok("a"));
            client.send_fragments([byte, after]);
            client.expect_response(&invalid("a request that is split around", byte).last());
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    httpd_tests::serve();
}
