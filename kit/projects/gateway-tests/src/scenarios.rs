//! The steps and checks that several stages share.

use tcp_tests::show;

use crate::pending::SLOW_BODY;
use crate::traffic::Cause;
use crate::{Call, Gateway, Message, OK, Outcome, Pending, Reply, Request, sleep_until};

/// How many requests race with each other. More could exceed the limit on open files on macOS.
pub const CROWD: usize = 18;

impl Gateway {
    /// Sends a request, and checks it with [`Pending::expect`].
    #[track_caller]
    pub fn expect(&self, request: &Request, replies: &[Reply], status: u16) -> Outcome {
        self.send(request).expect(replies, status)
    }

    /// Checks that a request succeeds with one call, and returns that call.
    #[track_caller]
    pub fn forward(&self, request: &Request) -> Message {
        self.expect(request, &[OK], 200).calls.remove(0)
    }

    /// Sends a request, and waits for its first call.
    #[track_caller]
    pub fn hold(&self, request: &Request) -> (Pending<'_>, Call<'_>) {
        let pending = self.send(request);
        let call = pending.call();
        (pending, call)
    }

    /// Like [`Gateway::hold`], but repeats the request for as long as the gateway rejects it.
    #[track_caller]
    pub fn hold_when_admitted(&self, request: &Request, expected: &str) -> (Pending<'_>, Call<'_>) {
        self.eventually(expected, || {
            let pending = self.send(request);
            let call = pending.next_call();
            call.map(|call| (pending, call))
        })
    }

    /// Sends [`CROWD`] requests at once, and returns those that reach a backend. The others must get the
    /// status `rejection`.
    #[track_caller]
    pub fn race(&self, request: &Request, rejection: u16) -> Vec<(Pending<'_>, Call<'_>)> {
        let mut held = Vec::new();
        for pending in self.send_together(request, CROWD) {
            match pending.next_call() {
                Some(call) => held.push((pending, call)),
                None => drop(pending.expect(&[], rejection)),
            }
        }
        held
    }

    /// Responds to the calls with `status` at once, and checks that the clients get it.
    #[track_caller]
    pub fn release(&self, held: &[(Pending<'_>, Call<'_>)], status: u16) {
        for (_, call) in held {
            call.reply(Reply::Status(status));
        }
        for (pending, _) in held {
            pending.expect(&[], status);
        }
    }

    /// Sends only the head of a request with a small body. [`Pending::end_slow_upload`] sends the body.
    #[track_caller]
    pub fn begin_slow_upload(&self, request: Request) -> Pending<'_> {
        let pending = self.send(&request.header("Content-Length", SLOW_BODY.len()));
        self.note("The client hasn't sent the body yet.");
        // A gateway that buffers the body shows no sign of having read the head. If it takes longer than
        // this, the upload is just an ordinary request.
        sleep_until(pending.sent, 10);
        pending
    }

    /// Overlaps three slow uploads, and checks that at most one reaches a backend. This finds a gateway that
    /// checks a limit before it buffers the body, and only updates the count afterward.
    #[track_caller]
    pub fn race_slow_uploads(
        &self,
        request: &Request,
        expected: &str,
    ) -> Vec<(Pending<'_>, Call<'_>)> {
        let all = [(); 3].map(|()| self.begin_slow_upload(request.clone()));
        all.iter().for_each(Pending::end_slow_upload);
        let held = Vec::from_iter(
            all.into_iter()
                .filter_map(|it| it.next_call().map(|call| (it, call))),
        );
        self.check(
            held.len() <= 1,
            expected,
            format!("{} got through.", held.len()),
        );
        held
    }

    /// Checks that the time for a slow upload counts toward the service's timeout.
    #[track_caller]
    pub fn expect_upload_to_use_timeout(&self, request: Request, timeout_ms: u64) {
        let pending = self.begin_slow_upload(request);
        sleep_until(pending.sent, timeout_ms * 6 / 10);
        self.note("60% of timeout_ms has passed.");
        pending.end_slow_upload();
        pending.call().reply(Reply::Hang);
        self.check(
            pending.responds_within(timeout_ms * 14 / 10),
            "timeout_ms must count from the arrival of the request's head",
            "There was no response after 140% of that time.",
        );
        pending.expect(&[], 504);
    }

    /// Starts a chunked upload, disconnects in the middle, and returns what the backend has received.
    #[track_caller]
    pub fn abandon_upload(&self, request: Request) -> Message {
        let (pending, call) =
            self.hold_when_admitted(&request.unfinished(), "the upload must reach a backend");
        call.expect_streaming();
        self.note("The upload is still unfinished.");
        pending.disconnect();
        call.message()
    }

    /// Disconnects in the middle of the response, and waits until the gateway has closed the call.
    #[track_caller]
    pub fn abandon_download(&self, (pending, call): (Pending<'_>, Call<'_>)) {
        call.begin_download(200);
        pending.expect_streaming();
        pending.disconnect();
        // A gateway may only notice when a write fails.
        self.check(
            call.flood(),
            "the gateway must stop a download once its client has left",
            "It accepted another 128 MiB.",
        );
        call.expect_closed();
    }

    /// Checks that two rounds of requests go to exactly these backends, in turn.
    #[track_caller]
    pub fn expect_rotation(&self, request: &Request, backends: &[&str]) {
        let mut seen = Vec::new();
        for _ in 0..(2 * backends.len()).max(3) {
            seen.push(self.forward(request).receiver);
        }
        self.expect_turns(&seen, backends);
    }

    /// Checks that `seen` goes through `backends` in a fixed order.
    #[track_caller]
    pub fn expect_turns(&self, seen: &[String], backends: &[&str]) {
        let has_all = |round: &[String]| {
            backends
                .iter()
                .all(|name| round.iter().any(|it| it == name))
        };
        let expected = match backends {
            [only] => format!("the requests must go to backend {only}"),
            _ => format!(
                "the requests must go to backends {} in turn",
                backends.join(", ")
            ),
        };
        let actual = format!("They went to {}.", seen.join(", "));
        self.check(seen.windows(backends.len()).all(has_all), &expected, actual);
    }

    /// Waits for a backend's next health probe.
    #[track_caller]
    pub fn probe(&self, backend: &str) -> Call<'_> {
        let cause = Cause::Probe(backend.into());
        let index = self.wait_for_behavior(&format!("backend {backend} must get a probe"), |it| {
            it.take_call(&cause)
        });
        Call::new(self, cause, index)
    }

    /// Replies to a backend's next probes. It then waits for one more, which shows that the gateway has
    /// processed them.
    #[track_caller]
    pub fn reply_to_probes(&self, backend: &str, replies: &[Reply]) {
        let cause = Cause::Probe(backend.into());
        // Some probes may have timed out before the test got here.
        self.traffic.state().discard_closed_calls(&cause);
        for reply in replies {
            let probe = self.probe(backend);
            let overlaps = self.traffic.state().take_call(&cause).is_some();
            self.check(
                !overlaps,
                "a backend must get only one probe at a time",
                "A second probe arrived before the first had its response.",
            );
            probe.reply(*reply);
        }
        self.wait(&format!("backend {backend} must get a probe"), |it| {
            it.calls.get(&cause)?.front().copied()
        });
    }

    /// Checks a header's value, or its absence for `None`. Spaces after commas don't matter.
    #[track_caller]
    pub fn expect_header(&self, message: &Message, name: &str, value: Option<&str>) {
        let describe = |value: Option<&str>| {
            value.map_or(format!("no {name} header"), |it| format!("{name}: {it}"))
        };
        let (expected, actual) = (describe(value), describe(message.header(name).as_deref()));
        let is_same = expected.replace(", ", ",") == actual.replace(", ", ",");
        self.check(
            is_same,
            &format!("{} must get {expected}", role(message)),
            actual,
        );
    }

    /// Checks that each of these values has arrived. The gateway may have added others.
    #[track_caller]
    pub fn expect_kept_headers(&self, message: &Message, sent: &[(&str, &str)]) {
        for (name, value) in sent {
            if !message.header(name).is_some_and(|it| it.contains(value)) {
                self.expect_header(message, name, Some(value));
            }
        }
    }

    /// Checks that a body has arrived unchanged.
    #[track_caller]
    pub fn expect_body(&self, message: &Message, sent: &[u8]) {
        if message.body.as_deref() != Some(sent) {
            let actual = message
                .body
                .as_deref()
                .map_or("an incomplete body".into(), show);
            let expected = format!("{} must get the body unchanged", role(message));
            self.fail(&expected, format!("{actual}\ninstead of {}", show(sent)));
        }
    }
}

fn role(message: &Message) -> &'static str {
    if message.line.is_empty() {
        "the client"
    } else {
        "the backend"
    }
}
