use super::{State, drain};
use std::collections::VecDeque;
use std::io::ErrorKind::{self, *};
use std::io::{self, Read};

/// The number of bytes a read returns, or its error.
type Step = Result<usize, ErrorKind>;

#[test]
fn would_block_means_open() {
    check(&[], Err(WouldBlock));
    check(&[Ok(2)], Err(WouldBlock));
}

#[test]
fn zero_bytes_mean_closed() {
    check(&[], Ok(0));
    check(&[Ok(2)], Ok(0));
}

#[test]
fn reads_every_chunk() {
    for len in [1, 1024, 4096, 4097, 1_100_000] {
        check(&[Ok(len), Ok(1)], Err(WouldBlock));
    }
    check(&vec![Ok(1); 12_000], Ok(0));
}

#[test]
fn retries_interrupted_read() {
    for times in [1, 2, 20] {
        for at in 0..3 {
            let mut steps = vec![Ok(2), Ok(1)];
            steps.splice(at..at, vec![Err(Interrupted); times]);
            check(&steps, Err(WouldBlock));
            check(&steps, Ok(0));
        }
    }
    check(&vec![Err(Interrupted); 12_000], Ok(0));
}

#[test]
fn other_errors_are_returned() {
    for kind in [
        ConnectionReset,
        ConnectionAborted,
        BrokenPipe,
        TimedOut,
        UnexpectedEof,
        Other,
        NotConnected,
        ConnectionRefused,
        InvalidData,
        InvalidInput,
        WriteZero,
        OutOfMemory,
        PermissionDenied,
    ] {
        check(&[], Err(kind));
        check(&[Ok(2)], Err(kind));
        check(&[Ok(2), Err(Interrupted)], Err(kind));
    }
}

struct Source {
    steps: VecDeque<Step>,
    sent: Vec<u8>,
}

impl Read for Source {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if buffer.is_empty() {
            return Ok(0);
        }
        let step = self
            .steps
            .pop_front()
            .expect("expected no read after WouldBlock, EOF or an error, got one");
        let len = step.map_err(|kind| io::Error::new(kind, "scripted"))?;
        let n = len.min(buffer.len());
        if n < len {
            self.steps.push_front(Ok(len - n));
        }
        for byte in &mut buffer[..n] {
            *byte = (self.sent.len() % 251) as u8;
            self.sent.push(*byte);
        }
        Ok(n)
    }
}

fn check(first: &[Step], last: Step) {
    append_to(b"old", first, last);
    append_to(b"", first, last);
}

fn append_to(old: &[u8], first: &[Step], last: Step) {
    let steps = [first, &[last]].concat();
    let mut into = old.to_vec();
    let mut source = Source {
        steps: steps.clone().into(),
        sent: into.clone(),
    };
    let steps = match steps.len() {
        ..30 => format!("{steps:?}"),
        n => format!("{:?} and so on, {n} in total", &steps[..3]),
    };
    let got = drain(&mut source, &mut into).map_err(|e| (e.kind(), e.to_string()));
    let expected = match last {
        Ok(_) => Ok(State::Closed),
        Err(WouldBlock) => Ok(State::Open),
        Err(kind) => Err((kind, "scripted".into())),
    };
    assert!(
        got == expected,
        "reads {steps}: expected {expected:?}, got {got:?}"
    );
    assert!(
        source.steps.is_empty(),
        "reads {steps}: expected all of these reads to happen, but {} remain",
        source.steps.len()
    );
    assert!(
        into == source.sent,
        "reads {steps}: expected the {} existing bytes followed by the new ones ({} in total), \
         got {} bytes that don't match",
        old.len(),
        source.sent.len(),
        into.len()
    );
}
