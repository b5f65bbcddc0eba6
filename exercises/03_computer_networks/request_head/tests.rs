use super::{Head, parse_head};
use counted::{expect, fail, no_panic};
use seeded::Rng;

/// Method, path and headers.
type Parts<'a> = (&'a str, &'a str, &'a [(&'a str, &'a str)]);

const HOST: (&str, &str) = ("Host", "a");

/// Sent by curl 7.88.
const CURL: Parts = (
    "POST",
    "/notes",
    &[
        ("Host", "127.0.0.1:7070"),
        ("User-Agent", "curl/7.88.1"),
        ("Accept", "*/*"),
        ("Content-Length", "2"),
        ("Content-Type", "application/x-www-form-urlencoded"),
    ],
);

/// Sent by hyper 1.12.
const HYPER: Parts = (
    "DELETE",
    "/notes/7",
    &[("host", "127.0.0.1:7070"), ("accept", "application/json")],
);

#[test]
fn parses_method_and_path_from_request_line() {
    for (method, path) in [
        ("GET", "/notes"),
        ("OPTIONS", "*"),
        ("GET", "http://a/../b/"),
        ("PUT", "/A%20b//c/?d:e"),
    ] {
        check(
            &format!("{method} {path} HTTP/1.1\r\nHost: a\r\n\r\n"),
            (method, path, &[HOST]),
        );
    }
    // Only HTTP/1.0 allows a head without any headers.
    check("GET /notes HTTP/1.0\r\n\r\n", ("GET", "/notes", &[]));
}

#[test]
fn rejects_request_line_without_three_parts() {
    refused("GET /notes\r\n\r\n", "the request line has two parts");
    refused("GET\r\n\r\n", "the request line has one part");
    refused(
        "GET /my notes HTTP/1.1\r\n\r\n",
        "the request line has four parts",
    );
    for line in [
        "GET  / HTTP/1.1",
        "GET /  HTTP/1.1",
        " GET / HTTP/1.1",
        "GET / HTTP/1.1 ",
        "GET\t/\tHTTP/1.1",
        "GET  HTTP/1.1",
        "GET / ",
        " / HTTP/1.1",
        "",
    ] {
        refused(
            &format!("{line}\r\n\r\n"),
            "the request line is not three parts separated by single spaces",
        );
    }
}

#[test]
fn splits_header_at_first_colon() {
    check(
        "GET / HTTP/1.1\r\nHost: shop.test:8080\r\n\r\n",
        ("GET", "/", &[("Host", "shop.test:8080")]),
    );
    check(
        "GET / HTTP/1.1\r\nHost: a\r\nA:::1: b:\r\n\r\n",
        ("GET", "/", &[HOST, ("A", "::1: b:")]),
    );
}

#[test]
fn rejects_header_without_colon() {
    refused("GET / HTTP/1.1\r\nHost\r\n\r\n", "a header has no colon");
    refused(
        "GET / HTTP/1.1\r\nHost: a\r\nAccept\r\n\r\n",
        "a header has no colon",
    );
    for line in [" ", " more", "Accept"] {
        refused(
            &format!("GET / HTTP/1.1\r\nA: 1\r\n{line}\r\nB: 2\r\n\r\n"),
            "a header has no colon",
        );
    }
}

#[test]
fn trims_spaces_around_value_but_not_inside_it() {
    for sent in ["a  b c", " a  b c", "   a  b c  "] {
        let text = format!("GET / HTTP/1.1\r\nHost: a\r\nNote:{sent}\r\n\r\n");
        check(&text, ("GET", "/", &[HOST, ("Note", "a  b c")]));
    }
    check(
        "GET / HTTP/1.1\r\nHost: a\r\nNote:\r\n\r\n",
        ("GET", "/", &[HOST, ("Note", "")]),
    );
    check(
        "GET / HTTP/1.1\r\nHost: a\r\nA:  \r\nB: a\tb\r\n\r\n",
        ("GET", "/", &[HOST, ("A", ""), ("B", "a\tb")]),
    );
}

#[test]
fn header_lookup_is_case_insensitive() {
    for sent in ["Host", "host", "HOST"] {
        let head = read(&format!("GET / HTTP/1.1\r\n{sent}: a\r\n\r\n"));
        for name in ["Host", "host", "HOST"] {
            expect!(
                head.header(name),
                Some("a"),
                "header({name:?}) when {sent:?} was sent"
            );
        }
        expect!(
            head.header("Hos"),
            None,
            "header(\"Hos\") when {sent:?} was sent"
        );
    }
    let head = read("GET / HTTP/1.1\r\nHost: a\r\nX-Id: a\r\n\r\n");
    for name in ["X-Ids", "Id", "X_Id", "X-Id ", "X-Id:", "a", ""] {
        let got = head.header(name);
        assert!(
            got.is_none(),
            "header({name:?}) when X-Id was sent: expected None, got {got:?}"
        );
    }
    check(
        "GET / HTTP/1.1\r\nHost: a\r\nA^: 1\r\nA~: 2\r\n\r\n",
        ("GET", "/", &[HOST, ("A^", "1"), ("A~", "2")]),
    );
}

#[test]
fn head_is_incomplete_without_empty_line() {
    for parts in [("GET", "/", &[("Host", "a")][..]), CURL, BROWSER, HYPER] {
        let text = write(parts);
        for end in (0..text.len()).rev() {
            refused(&text[..end], "the empty line has not arrived yet");
        }
    }
}

#[test]
fn parses_heads_from_real_clients() {
    for parts in [CURL, BROWSER, HYPER] {
        check(&write(parts), parts);
    }
}

#[test]
fn parses_random_heads() {
    seeded::cases(300, |rng| {
        let word = |rng: &mut Rng| {
            let len = rng.range(1..=8);
            rng.word(len)
        };
        let method = *rng.pick(&["GET", "HEAD", "POST", "PUT", "DELETE"]);
        let path = format!("/{}", word(rng));
        let fields: Vec<(String, String)> = (0..rng.below(6))
            .map(|i| {
                (
                    format!("{}-{i}", word(rng)),
                    format!(
                        "{}{}{}",
                        word(rng),
                        rng.pick(&[":", " ", ", ", "="]),
                        word(rng)
                    ),
                )
            })
            .collect();
        let mut fields: Vec<(&str, &str)> = fields
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .collect();
        fields.push(HOST);
        let parts = (method, path.as_str(), fields.as_slice());
        check(&write(parts), parts);
    });
}

#[test]
fn lines_end_with_crlf() {
    for end in ["\n\n", "\r\n\n", "\n\r\n", "\nHost: a\r\n\r\n"] {
        refused(
            &format!("GET / HTTP/1.1{end}"),
            "a bare LF does not end a line",
        );
    }
}

#[test]
fn a_head_that_http_forbids_is_rejected_or_left_unchanged() {
    for path in ["/a\tb\u{a0}c", "/é#e", "/a\nb"] {
        check_unless_rejected(("GET", path, &[HOST]));
    }
    for name in ["B ", " B", "B C", ""] {
        check_unless_rejected(("GET", "/", &[HOST, (name, "1")]));
    }
    for value in ["1\nB: 2", "1\rB: 2", "1\n\n2", "é"] {
        check_unless_rejected(("GET", "/", &[HOST, ("A", value)]));
    }
}

#[test]
fn parses_many_headers() {
    let fields: String = (0..48).map(|i| format!("Field-{i}: a\r\n")).collect();
    let cookie = "a".repeat(4000);
    let text = format!("GET / HTTP/1.1\r\nHost: a\r\n{fields}Cookie: {cookie}\r\n\r\n");

    let got = parse_head(&text).map(|head| head.fields.len());
    expect!(got, Some(50), "the number of headers in a head that has 50");

    let got = parse_head(&text).and_then(|head| head.header("cookie").map(str::len));
    expect!(got, Some(4000), "the length of a 4,000-byte header value");
}

/// Sent by Chromium 156.
const BROWSER: Parts = (
    "GET",
    "/notes?page=2",
    &[
        ("Host", "127.0.0.1:7070"),
        ("Connection", "keep-alive"),
        (
            "sec-ch-ua",
            "\"Not:A-Brand\";v=\"8\", \"Chromium\";v=\"156\"",
        ),
        ("sec-ch-ua-mobile", "?0"),
        ("sec-ch-ua-platform", "\"Linux\""),
        ("Upgrade-Insecure-Requests", "1"),
        (
            "User-Agent",
            "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) HeadlessChrome/156.0.0.0 Safari/537.36",
        ),
        (
            "Accept",
            "text/html,application/xhtml+xml,application/xml;q=0.9,image/jxl,image/avif,image/webp,image/apng,*/*;q=0.8,application/signed-exchange;v=b3;q=0.7",
        ),
        ("Sec-Fetch-Site", "none"),
        ("Sec-Fetch-Mode", "navigate"),
        ("Sec-Fetch-User", "?1"),
        ("Sec-Fetch-Dest", "document"),
        ("Accept-Encoding", "gzip, deflate, br, zstd"),
        ("Accept-Language", "en-US,en;q=0.9"),
    ],
);

fn write((method, path, fields): Parts) -> String {
    let mut text = format!("{method} {path} HTTP/1.1\r\n");
    for (name, value) in fields {
        text += &format!("{name}: {value}\r\n");
    }
    text + "\r\n"
}

#[track_caller]
fn read(text: &str) -> Head {
    no_panic!(parse_head(text), "parse_head({text:?})")
        .unwrap_or_else(|| panic!("parse_head({text:?}) returned None, but this head is complete"))
}

#[track_caller]
fn check(text: &str, (method, path, fields): Parts) {
    let head = read(text);
    expect!(&head.method, method, "the method of {text:?}");
    expect!(&head.path, path, "the path of {text:?}");
    for (name, value) in fields {
        expect!(
            head.header(name),
            Some(*value),
            "header({name:?}) of {text:?}"
        );
    }
    expect!(
        head.fields.len(),
        fields.len(),
        "the number of headers in {text:?}"
    );
    let got: Vec<_> = head
        .fields
        .iter()
        .map(|(name, value)| (name.to_lowercase(), value.as_str()))
        .collect();
    for (at, (name, value)) in fields.iter().enumerate() {
        assert!(
            got[at] == (name.to_lowercase(), *value),
            "fields[{at}] of {text:?}: expected {:?}, got {:?}",
            fields[at],
            head.fields[at]
        );
    }
}

#[track_caller]
fn check_unless_rejected(parts: Parts) {
    let text = write(parts);
    if no_panic!(parse_head(&text), "parse_head({text:?})").is_some() {
        check(&text, parts);
    }
}

#[track_caller]
fn refused(text: &str, why: &str) {
    let head = no_panic!(parse_head(text), "parse_head({text:?})");
    if let Some(head) = head {
        fail(
            format_args!("parse_head({text:?})"),
            format_args!("None, because {why}"),
            format_args!(
                "the method {:?}, the path {:?} and the headers {:?}",
                head.method, head.path, head.fields
            ),
        );
    }
}
