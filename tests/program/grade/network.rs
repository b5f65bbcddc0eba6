//! Tests that submissions have a loopback interface of their own and no other network.

use std::net::TcpListener;

use super::Class;
use crate::support::skip;
use crate::support::stderr;

#[test]
fn a_submission_can_reach_its_own_listener_but_not_ours() {
    let class = Class::new();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let port = listener.local_addr().unwrap().port();
    class.submit(
        "own_listener",
        "let own = std::net::TcpListener::bind(\"127.0.0.1:0\").unwrap();
        std::net::TcpStream::connect(own.local_addr().unwrap()).unwrap(); 42",
    );
    if let Some(gap) = backlings_base::supervise::Sandbox::network_gap() {
        skip("the network isolation test", gap);
        let output = class.grade(&[]);
        assert!(output.status.success(), "{}", stderr(&output));
        return assert_eq!(stderr(&output).matches(gap).count(), 1);
    }
    class.submit(
        "our_listener",
        &format!("std::net::TcpStream::connect((\"127.0.0.1\", {port})).unwrap(); 42"),
    );
    class.expect(
        1,
        &[
            ("own_listener", "passed", ""),
            ("our_listener", "tests_failed", "ConnectionRefused"),
        ],
    );
    assert!(listener.accept().is_err());
}
