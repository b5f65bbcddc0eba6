use counted::problem::run;

use super::AddressError::{InvalidPort, MissingPort};
use super::{Address, AddressError, parse_address};

#[track_caller]
fn check(text: &str, expected: Result<(&str, u16), AddressError>) {
    let expected = expected.map(|(host, port)| Address {
        host: host.to_string(),
        port,
    });
    let call = format_args!("parse_address({text:?})");
    let got = run(call, || parse_address(text));
    assert!(
        got == expected,
        "{call}\n  expected: {expected:?}\n  got:      {got:?}"
    );
}

#[test]
fn parses_host_and_port() {
    check("localhost:8080", Ok(("localhost", 8080)));
    check("127.0.0.1:0", Ok(("127.0.0.1", 0)));
    check("Café.example:65535", Ok(("Café.example", 65535)));
    check(":80", Ok(("", 80)));
}

#[test]
fn reports_a_missing_port() {
    for text in ["localhost", "8080", ""] {
        check(text, Err(MissingPort));
    }
}

#[test]
fn reports_an_invalid_port() {
    for text in [
        "db:http",
        "db:",
        "db:80x",
        "db:-1",
        "db:65536",
        "db:4294967376",
    ] {
        check(text, Err(InvalidPort));
    }
}

#[test]
fn splits_at_the_last_colon() {
    check("[::1]:443", Ok(("[::1]", 443)));
}
