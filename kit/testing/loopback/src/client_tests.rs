use super::*;
use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::pair;

const SOON: Duration = Duration::from_millis(50);

/// Returns a client and the server's end of its connection.
fn ann() -> (Client, TcpStream) {
    let (near, far) = pair();
    (Client::over("ann", near).with_deadline(SOON), far)
}

/// Returns the message that `act` panics with.
#[track_caller]
fn message(client: &mut Client, act: impl FnOnce(&mut Client)) -> String {
    let panic = catch_unwind(AssertUnwindSafe(|| act(client))).expect_err("expected a panic");
    *panic.downcast::<String>().expect("the panic has a message")
}

#[track_caller]
fn says(message: &str, parts: &[&str]) {
    for part in parts {
        assert!(message.contains(part), "{part:?} is not in: {message}");
    }
}

#[test]
fn lines_and_bytes_arrive_as_sent() {
    let (mut ann, mut far) = ann();
    far.write_all(b"one\r\ntwo\nHEAD\r\n\r\nbody").unwrap();
    ann.expect_line("one");
    assert_eq!(ann.line(), "two");
    assert_eq!(ann.until(b"\r\n\r\n", "a head"), b"HEAD\r\n\r\n");
    assert_eq!(ann.exactly(3, "most of a body"), b"bod");
    let mut byte = [0];
    assert_eq!((ann.read(&mut byte).unwrap(), byte), (1, *b"y"));
    ann.send("to you");
    let mut taken = [0; 6];
    far.read_exact(&mut taken).unwrap();
    assert_eq!(&taken, b"to you");
    drop(far);
    ann.expect_end();
}

#[test]
fn catches_a_server_that_never_responds() {
    let (mut ann, _far) = ann();
    ann.send("PING\n");
    says(
        &message(&mut ann, |ann| ann.expect_line("PONG")),
        &[
            "ann: expected the line \"PONG\", but the read timed out after 0.05 s\n  received \
             so far: nothing",
            "> \"PING\\n\"",
            "hint: is the server waiting",
        ],
    );
    says(
        &message(&mut ann, Client::expect_end),
        &["expected the server to close the connection"],
    );
    let error = ann.read(&mut [0]).unwrap_err();
    assert_eq!(error.kind(), ErrorKind::TimedOut);
}

#[test]
fn catches_wrong_and_extra_bytes() {
    let (mut ann, mut far) = ann();
    far.write_all(b"PANG\nPONG 2\nmore").unwrap();
    says(
        &message(&mut ann, |ann| ann.expect_line("PONG 1")),
        &["expected the line \"PONG 1\", but received \"PANG\""],
    );
    says(
        &message(&mut ann, |ann| ann.expect("PONG 3\n")),
        &[
            "difference is at offset 5",
            "expected: \"PONG 3\\n\"",
            "actual:   \"PONG 2\\n\"",
        ],
    );
    ann.expect("PONG 2\n");
    drop(far);
    says(
        &message(&mut ann, Client::expect_end),
        &["but received \"more\" first"],
    );
}

/// macOS rejects socket options at this point, although the response can still be read.
#[test]
fn reads_the_response_after_both_sides_have_closed() {
    let (mut ann, mut far) = ann();
    ann.half_close();
    assert_eq!(far.read(&mut [0]).unwrap(), 0);
    far.write_all(b"PONG\n").unwrap();
    drop(far);
    ann.expect_line("PONG");
    ann.expect_end();
    assert_eq!(ann.ended, Some(End::Closed));
}

#[test]
fn catches_a_server_that_closes_early() {
    let (mut ann, mut far) = ann();
    far.write_all(b"PON").unwrap();
    drop(far);
    says(
        &message(&mut ann, |ann| ann.expect_line("PONG")),
        &[
            "the server closed the connection\n  received so far: \"PON\"",
            "< EOF",
        ],
    );
}

#[test]
fn catches_a_reset_and_explains_its_cause() {
    let (mut ann, far) = ann();
    ann.send("unread");
    // Wait for the bytes to arrive, because closing a socket with unread data resets the
    // connection.
    far.peek(&mut [0]).unwrap();
    drop(far);
    says(
        &message(&mut ann, |ann| {
            ann.exactly(1, "a response");
        }),
        &["the connection was reset", "still has unread data"],
    );
}

#[test]
fn catches_a_server_that_does_not_read() {
    let (mut ann, _far) = ann();
    let lots = vec![b'x'; 16 << 20];
    says(
        &message(&mut ann, |ann| ann.send(&lots)),
        &["could not send", "the server is not reading"],
    );
}

#[test]
fn a_long_transcript_shows_its_last_entries() {
    let (mut ann, mut far) = ann();
    for i in 0..40 {
        ann.send(format!("{i}\n"));
        far.write_all(b"ok\n").unwrap();
        ann.expect_line("ok");
    }
    let talk = ann.conversation();
    says(&talk, &["… 50 earlier entries …", "> \"39\\n\""]);
    assert!(!talk.contains("\"24\\n\""), "{talk}");
}

#[test]
fn distinguishes_a_reset_from_a_normal_close() {
    let (mut ann, far) = ann();
    ann.send("unread");
    far.peek(&mut [0]).unwrap();
    drop(far);
    ann.expect_reset();
    let (mut bob, far) = self::ann();
    drop(far);
    says(
        &message(&mut bob, Client::expect_reset),
        &["was closed normally"],
    );
}
