use super::{Context, Exit, Failure, Handler, run, sqs_batch};
use awssim::http::{Request, Response};
use serde_json::{Value, json};
use std::net::{Shutdown, TcpStream};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

const ID: &str = "lambda-runtime-aws-request-id";
const DEADLINE: &str = "Lambda-Runtime-Deadline-Ms";
const LATER: u64 = 4_102_444_800_001;
const MESSAGE: &str = "no \"é\"\n\u{1}";

fn failure() -> Failure {
    Failure {
        kind: "Shop.Broken".into(),
        message: MESSAGE.into(),
    }
}

fn handler() -> Handler {
    let mut calls = 0;
    Box::new(move |context: &Context, event: Value| {
        calls += 1;
        match event.as_str() {
            Some("fail") => Err(failure()),
            Some("panic") => resume_unwind(Box::new(7_u8)),
            Some("count the calls") => Ok(json!(calls)),
            Some("context") => Ok(json!([context.request_id, context.deadline_ms])),
            _ => Ok(event),
        }
    })
}

#[test]
fn handles_each_event_and_posts_the_result() {
    session(&|lambda| {
        lambda.invoke(b"\"context\"", Ok(json!(["Id-1", LATER])), 202);
        for event in [json!({"a": [1]}), json!(null), json!("é".repeat(9_000))] {
            lambda.invoke(event.to_string().as_bytes(), Ok(event.clone()), 202);
        }
        lambda.next(
            Response::new(200, "\"context\"")
                .with(ID, "late")
                .with(DEADLINE, "1"),
        );
        lambda.post("/invocation/late", Ok(json!(["late", 1])), 202);
        for deadline in [0, u64::MAX - 1] {
            lambda.next(
                Response::new(200, "\"context\"")
                    .with(ID, "late")
                    .with(DEADLINE, &deadline.to_string()),
            );
            lambda.post("/invocation/late", Ok(json!(["late", deadline])), 202);
        }
    });
}

#[test]
fn a_failed_init_is_reported() {
    for status in [202, 403, 500] {
        play(Exit::InitFailed, &|lambda| {
            lambda.post("/init", Err("Shop.Broken"), status)
        });
    }
    play(Exit::InitFailed, &|lambda| {
        lambda.hang_up("POST", "/init/error")
    });
}

#[test]
fn reuses_the_handler_after_errors_and_panics() {
    session(&|lambda| {
        lambda.invoke(b"\"fail\"", Err("Shop.Broken"), 202);
        lambda.invoke(b"\"panic\"", Err("Runtime.Panic"), 202);
        for event in [&b"{"[..], b"", b"1 2", b"\"\xff\""] {
            lambda.invoke(event, Err("Runtime.InvalidEvent"), 202);
        }
        lambda.invoke(b"\"count the calls\"", Ok(json!(3)), 202);
    });
}

#[test]
fn post_ends_the_loop_only_on_status_500_or_higher() {
    for (event, outcome) in [
        ("1", Ok(json!(1))),
        ("\"fail\"", Err("Shop.Broken")),
        ("{", Err("Runtime.InvalidEvent")),
        ("\"panic\"", Err("Runtime.Panic")),
    ] {
        session(&|lambda| {
            for status in [200, 302, 400, 403, 404, 410, 413, 429, 499] {
                lambda.invoke(event.as_bytes(), outcome.clone(), status);
            }
        });
        for status in [500, 501, 503, 600] {
            play(Exit::ApiFailed, &|lambda| {
                lambda.invoke(event.as_bytes(), outcome.clone(), status)
            });
        }
    }
}

#[test]
fn a_broken_api_ends_the_loop() {
    let whole = |status, deadline| {
        Response::new(status, "1")
            .with(ID, "a")
            .with(DEADLINE, deadline)
    };
    let only = |name| Response::new(200, "1").with(name, "1");
    for response in [
        whole(500, "1"),
        whole(403, "1"),
        whole(202, "1"),
        whole(200, "soon"),
        whole(200, ""),
        whole(200, "1s"),
        whole(429, "1"),
        Response::new(200, "{").with(ID, "a"),
        only(ID),
        only(DEADLINE),
    ] {
        play(Exit::ApiFailed, &|lambda| lambda.next(response.clone()));
    }
    play(Exit::ApiFailed, &|lambda| {
        lambda.next(whole(200, "1"));
        lambda.hang_up("POST", "/invocation/a/response");
    });
    for event in ["\"fail\"", "\"panic\"", "{"] {
        play(Exit::ApiFailed, &|lambda| {
            lambda.next(Response::new(200, event).with(ID, "a").with(DEADLINE, "1"));
            lambda.hang_up("POST", "/invocation/a/error");
        });
    }
    for response in [only(ID), only(DEADLINE)] {
        play(Exit::ApiFailed, &|lambda| {
            lambda.invoke(b"1", Ok(json!(1)), 202);
            lambda.next(response.clone());
        });
    }
}

fn batches(queue: &str, fifo: bool) {
    let arn = awssim::arn("sqs", queue);
    for n in 0..=4 {
        for pattern in 0..1 << n {
            let ids = &["d", "c", "b", "a"][..n];
            let bad: Vec<_> = (0..n)
                .filter(|i| pattern >> i & 1 == 1)
                .map(|i| ids[i])
                .collect();
            let record = |id| json!({"messageId": id, "receiptHandle": "r", "body": "x", "eventSourceARN": arn});
            let (records, mut seen) = (Value::from_iter(ids.iter().map(record)), Vec::new());
            let got = sqs_batch(&json!({"Records": records}), &mut |record| {
                let id = record["messageId"].as_str().unwrap_or("no record");
                seen.push(id.to_string());
                if bad.contains(&id) {
                    Err(failure())
                } else {
                    Ok(())
                }
            });
            let (worked, skipped) = ids.split_at(
                ids.iter()
                    .position(|id| fifo && bad.contains(id))
                    .map_or(n, |i| i + 1),
            );
            let failed = worked.iter().filter(|id| bad.contains(id)).chain(skipped);
            let failed: Value = failed.map(|id| json!({"itemIdentifier": id})).collect();
            let expected = json!({"batchItemFailures": failed});
            assert!(
                got == expected && seen == worked,
                "{ids:?} from {queue}, of which {bad:?} fail\n\
                 expected work on {worked:?} and {expected}\ngot      work on {seen:?} and {got}"
            );
        }
    }
}

#[test]
fn a_batch_reports_exactly_its_failed_records() {
    batches("jobs", false);
    batches("not-fifo", false);
    batches("jobs.fifo-old", false);
    batches("jobs.FIFO", false);
}

#[test]
fn a_fifo_batch_stops_at_its_first_failure() {
    batches("jobs.fifo", true);
}

/// Lambda's side of the connection.
struct Lambda<'a> {
    ours: &'a TcpStream,
    theirs: &'a TcpStream,
    last: String,
    events: usize,
}

impl Lambda<'_> {
    fn expect(&mut self, method: &str, path: &str) -> Request {
        let (expected, request) = (
            format!("{method} /2018-06-01/runtime{path}"),
            Request::read(self.ours),
        );
        let got = request.as_ref().map_or("no request".into(), |r| {
            format!("{} {}", r.method, r.target)
        });
        assert!(
            got == expected,
            "after {}: expected {expected}, got {got}",
            self.last
        );
        request.unwrap()
    }

    fn next(&mut self, response: Response) {
        self.expect("GET", "/invocation/next");
        let timeout = self.theirs.read_timeout().unwrap();
        assert!(
            timeout.is_none(),
            "while waiting for an event: expected no read timeout, got one"
        );
        self.last = format!(
            "next returned {} {:?} {:.40}",
            response.status,
            response.headers,
            String::from_utf8_lossy(&response.body)
        );
        response.write(self.ours).unwrap();
    }

    /// Expects a result or a failure of the given kind, and responds with `status`.
    fn post(&mut self, path: &str, outcome: Result<Value, &str>, status: u16) {
        let request = self.expect(
            "POST",
            &format!(
                "{path}/{}",
                if outcome.is_ok() { "response" } else { "error" }
            ),
        );
        let got = serde_json::from_slice(&request.body).unwrap_or(json!("(not JSON)"));
        let expected = outcome.unwrap_or_else(|kind| {
            let header = request.header("Lambda-Runtime-Function-Error-Type");
            assert!(
                header == Some(kind),
                "the error type header: expected {kind:?}, got {header:?}"
            );
            let free = got["errorMessage"]
                .as_str()
                .filter(|_| kind.starts_with("Runtime."));
            json!({"errorType": kind, "errorMessage": free.unwrap_or(MESSAGE)})
        });
        assert!(
            got == expected,
            "after {}: expected the body {:.99}, got {:.99}",
            self.last,
            expected.to_string(),
            got.to_string()
        );
        self.last = format!("POST {} got {status}", request.target);
        Response::new(status, "{}").write(self.ours).unwrap();
    }

    fn invoke(&mut self, event: &[u8], outcome: Result<Value, &str>, status: u16) {
        self.events += 1;
        let id = format!("Id-{}", self.events);
        self.next(
            Response::new(200, event)
                .with(ID, &id)
                .with(DEADLINE, &LATER.to_string()),
        );
        self.post(&format!("/invocation/{id}"), outcome, status);
    }

    fn hang_up(&mut self, method: &str, path: &str) {
        self.expect(method, path);
        self.last = "the connection was closed".into();
        self.ours.shutdown(Shutdown::Write).unwrap();
    }
}

/// Runs a script, after which `run` must return without sending another request.
fn play(expected: Exit, script: &dyn Fn(&mut Lambda)) {
    let (ours, theirs) = loopback::pair();
    ours.set_read_timeout(Some(loopback::DEADLINE)).unwrap();
    theirs.set_read_timeout(None).unwrap();
    let (api, starts) = (theirs.try_clone().unwrap(), expected != Exit::InitFailed);
    let runtime = std::thread::spawn(move || {
        let inits = std::cell::Cell::new(0);
        let init = || {
            inits.set(inits.get() + 1);
            starts.then(handler).ok_or_else(failure)
        };
        let exit = catch_unwind(AssertUnwindSafe(|| run(&api, &init)));
        let _ = api.shutdown(Shutdown::Write);
        (exit.ok(), inits.get())
    });
    let mut lambda = Lambda {
        ours: &ours,
        theirs: &theirs,
        last: "the start".into(),
        events: 0,
    };
    script(&mut lambda);
    if let Ok(got) = Request::read(&ours) {
        panic!(
            "after {}: expected {expected:?}, got a request for {}",
            lambda.last, got.target
        );
    }
    let (got, inits) = loopback::within("run", move || runtime.join().unwrap());
    assert!(
        got.as_ref() == Some(&expected),
        "after {}: expected {expected:?}, got {got:?}",
        lambda.last
    );
    assert!(inits == 1, "calls to init: expected 1, got {inits}");
}

fn session(script: &dyn Fn(&mut Lambda)) {
    play(Exit::ApiFailed, &|lambda| {
        script(lambda);
        lambda.hang_up("GET", "/invocation/next");
    });
}
