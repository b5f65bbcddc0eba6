use std::collections::HashSet;
use std::thread;
use std::time::Duration;

use blackbox::{Database, Launch, Request, Response, Service, Signal, Value, concurrently};
use conduit_api::{User, create_article, register};
use conduit_system::{Layout, moderator, new_comment, notifier, replica, verdict, worker};
use testbed::fake::{Call, Fake, Reply};

const TRACE_ID: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
const PARENT_ID: &str = "00f067aa0ba902b7";

/// The IDs that belong to one request.
struct Context {
    request_id: String,
    trace_id: String,
    /// `None` if the service started the trace.
    flags: Option<u8>,
}

impl Context {
    /// Returns IDs that differ for each `number`. The trace ID starts with zeros.
    fn numbered(number: usize) -> Self {
        Self {
            request_id: format!("gw-{number}"),
            trace_id: format!("{:04x}{}", number + 1, &TRACE_ID[4..]),
            flags: Some([1, 0, 3, 2][number % 4]),
        }
    }

    /// Returns the IDs that the service generated for a request.
    #[track_caller]
    fn generated(service: &Service, response: &Response) -> Self {
        Self {
            request_id: request_id(response).into(),
            trace_id: logged_trace_id(service, response),
            flags: None,
        }
    }

    fn add_to<'a>(&self, request: Request<'a>) -> Request<'a> {
        let flags = self.flags.unwrap_or(0);
        let traceparent = format!("00-{}-{PARENT_ID}-{flags:02x}", self.trace_id);
        request
            .header("X-Request-Id", &self.request_id)
            .header("traceparent", &traceparent)
    }

    /// Returns what is wrong with the headers of a call that this request caused.
    fn mismatch(&self, call: &Call) -> Option<&'static str> {
        let (request_ids, traceparents) =
            (call.headers("X-Request-Id"), call.headers("traceparent"));
        let ([request_id], [traceparent]) = (&request_ids[..], &traceparents[..]) else {
            return Some("expected one X-Request-Id header and one traceparent header");
        };
        let ["00", trace_id, parent_id, flags] = traceparent.split('-').collect::<Vec<_>>()[..]
        else {
            return Some("expected a traceparent with version 00 and four fields");
        };
        let is_sampled = || u8::from_str_radix(flags, 16).unwrap_or(0) & 1;
        Some(
            if !(is_id(trace_id, 32) && is_id(parent_id, 16) && is_hex(flags, 2)) {
                "the traceparent is not valid"
            } else if *request_id != self.request_id {
                "the X-Request-Id is not that of the request that posted the comment"
            } else if trace_id != self.trace_id {
                "the trace ID is not that of the request that posted the comment"
            } else if parent_id == PARENT_ID {
                "expected a new parent ID, got the one that the client sent"
            } else if self.flags.is_some_and(|flags| flags & 1 != is_sampled()) {
                "the sampled flag is not the one that the client sent"
            } else {
                return None;
            },
        )
    }

    /// Waits for `attempts` calls about `comment`, and checks their headers.
    #[track_caller]
    fn expect_calls(
        &self,
        service: &Service,
        (name, fake): (&str, &Fake),
        comment: &str,
        attempts: usize,
    ) {
        let calls = fake.wait_for(|calls| {
            let calls = calls.iter().filter(|call| call.body.contains(comment));
            Some(Vec::from_iter(calls.cloned())).filter(|calls| calls.len() >= attempts)
        });
        let Some(calls) = calls else {
            service.fail(&format!("a call to the {name} service never arrived"));
        };
        for (index, call) in calls.iter().enumerate() {
            let Some(problem) = self.mismatch(call) else {
                continue;
            };
            println!("The request that posted {comment:?} had:");
            println!("  request ID:   {}", self.request_id);
            println!("  trace ID:     {}", self.trace_id);
            if let Some(flags) = self.flags {
                println!("  parent ID:    {PARENT_ID}, flags {flags:02x}");
            }
            println!("Attempt {} at the {name} service had:", index + 1);
            for header in ["X-Request-Id", "traceparent"] {
                let value = call.header(header).unwrap_or("(missing)");
                println!("  {:13} {value}", format!("{header}:"));
            }
            let what = if index == 0 { "call" } else { "retry" };
            service.fail(&format!("a {what} to the {name} service: {problem}"));
        }
    }
}

fn is_hex(text: &str, digits: usize) -> bool {
    text.len() == digits && text.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'))
}

fn is_id(text: &str, digits: usize) -> bool {
    is_hex(text, digits) && text.chars().any(|c| c != '0')
}

/// Returns every value of the field `name`, at the top level or in a nested object.
fn values<'a>(json: &'a Value, name: &str) -> Vec<&'a Value> {
    let Some(object) = json.as_object() else {
        return Vec::new();
    };
    let nested = object.values().flat_map(|value| values(value, name));
    object.get(name).into_iter().chain(nested).collect()
}

/// Parses `line` if it's JSON with this `request_id`.
fn entry(line: &str, id: &str) -> Option<Value> {
    let json = line
        .contains(id)
        .then(|| serde_json::from_str(line).ok())??;
    let has_id = values(&json, "request_id").iter().any(|value| *value == id);
    has_id.then_some(json)
}

#[track_caller]
fn request_id(response: &Response) -> &str {
    let id = response.header("X-Request-Id").unwrap_or_default();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let is_valid = (1..=64).contains(&id.len()) && id.chars().all(is_allowed);
    response.expect(is_valid, "expected a valid X-Request-Id in the response");
    id
}

#[track_caller]
fn request_line(service: &Service, response: &Response) -> Value {
    let id = request_id(response);
    let parse = |line: &str| entry(line, id).filter(|json| !values(json, "duration_ms").is_empty());
    let line = service.wait_for_log(|line| parse(line).is_some());
    line.and_then(|line| parse(&line)).unwrap_or_else(|| {
        response.fail("expected a request line with the response's X-Request-Id")
    })
}

#[track_caller]
fn logged_trace_id(service: &Service, response: &Response) -> String {
    let line = request_line(service, response);
    match values(&line, "trace_id").first().map(|id| id.as_str()) {
        Some(Some(id)) if is_id(id, 32) => id.into(),
        Some(_) => response
            .fail("expected the logged trace_id to be 32 lowercase hex digits, not all zeros"),
        None => response.fail("expected the request line to have the field trace_id"),
    }
}

/// Starts an API with moderation, and returns it with a user and an article's slug.
#[track_caller]
fn start_api(launch: Launch, moderator: &Fake) -> (Service, User, String) {
    let api = launch
        .env("MODERATION_URL", moderator.url("/checks"))
        .env("MODERATION_TIMEOUT_MS", "30000")
        .env("MODERATION_BACKOFF_MS", "2")
        .start();
    let ada = register(&api, "ada");
    let slug = create_article(&api, &ada, "Hello", &[]);
    (api, ada, slug)
}

#[test]
fn a_request_id_is_kept_only_if_it_is_valid() {
    let service = Service::start();
    let (longest, too_long) = ("a".repeat(64), "b".repeat(65));
    for (path, id) in [
        ("/health", "gw-1842"),
        ("/api/user", "Az09._-"),
        ("/nowhere", "7"),
        ("/health", &longest),
    ] {
        let request = service.get(path).header("X-Request-Id", id);
        let response = request.about("with a valid X-Request-Id").send();
        response.expect(
            request_id(&response) == id,
            "expected the same X-Request-Id in the response",
        );
        request_line(&service, &response);
    }
    let mut seen = HashSet::new();
    for id in ["", &too_long, "gw 1842", "gw\"1842", "gw/1842", "gw-1842é"] {
        let request = service.get("/health").header("X-Request-Id", id);
        let response = request
            .about("with an invalid X-Request-Id")
            .send()
            .expect_status(200);
        let new_id = request_id(&response);
        let is_new =
            !id.starts_with(new_id) && new_id != "gw1842" && seen.insert(new_id.to_string());
        response.expect(is_new, "expected a newly generated X-Request-Id");
        request_line(&service, &response);
    }
}

#[test]
fn a_valid_traceparent_continues_the_trace() {
    let service = Service::start();
    let leading_zeros = format!("{:032x}", 1);
    for (path, about, version, trace_id, flags) in [
        ("/health", "a sampled traceparent", "00", TRACE_ID, "01"),
        (
            "/api/user",
            "an unsampled traceparent",
            "00",
            TRACE_ID,
            "00",
        ),
        ("/nowhere", "more than one trace flag", "00", TRACE_ID, "03"),
        (
            "/health",
            "a trace ID that starts with zeros",
            "00",
            &leading_zeros,
            "01",
        ),
        (
            "/health",
            "a later traceparent version",
            "01",
            TRACE_ID,
            "01",
        ),
        (
            "/health",
            "a later version that has more fields",
            "cc",
            TRACE_ID,
            "01-more-Fields",
        ),
    ] {
        let traceparent = format!("{version}-{trace_id}-{PARENT_ID}-{flags}");
        let request = service.get(path).header("traceparent", &traceparent);
        let request = request.header("X-Request-Id", "not valid");
        let response = request.about(&format!("with {about}")).send();
        let continues = logged_trace_id(&service, &response) == trace_id;
        response.expect(
            continues,
            "expected the logged trace_id to be the one in traceparent",
        );
    }
}

#[test]
fn a_missing_or_invalid_traceparent_starts_a_new_trace() {
    let service = Service::start();
    let valid = format!("00-{TRACE_ID}-{PARENT_ID}-01");
    let changed = |from: &str, to: &str| Some(valid.replacen(from, to, 1));
    let cases = [
        ("is missing", None),
        ("is missing again", None),
        ("is empty", Some(String::new())),
        ("has version ff", changed("00", "ff")),
        ("has a version that isn't hex", changed("00", "0x")),
        ("has a one-digit version", changed("00", "0")),
        (
            "has a trace ID of zeros",
            changed(TRACE_ID, &"0".repeat(32)),
        ),
        (
            "has a parent ID of zeros",
            changed(PARENT_ID, &"0".repeat(16)),
        ),
        ("has an uppercase trace ID", changed("4bf", "4BF")),
        ("has an uppercase parent ID", changed("f067", "F067")),
        ("has a short trace ID", changed("4bf", "bf")),
        ("has a long trace ID", changed("4bf", "04bf")),
        ("has a short parent ID", changed("00f067", "f067")),
        (
            "has a plus sign in the parent ID",
            changed("00f067", "+0f067"),
        ),
        ("has a non-ASCII character", changed("6-00f", "é00f")),
        ("has no flags", changed("-01", "")),
        ("has flags that aren't hex", changed("-01", "-0g")),
        (
            "has an extra field in version 00",
            changed("-01", "-01-more"),
        ),
        (
            "has three digits of flags",
            Some(format!("01{}0", &valid[2..])),
        ),
    ];
    let mut seen = HashSet::new();
    for (number, (about, traceparent)) in cases.iter().enumerate() {
        let id = format!("gw-{number}");
        let mut request = service.get("/health").header("X-Request-Id", &id);
        if let Some(traceparent) = traceparent {
            request = request.header("traceparent", traceparent);
        }
        let response = request
            .about(&format!("when traceparent {about}"))
            .send()
            .expect_status(200);
        response.expect(
            request_id(&response) == id,
            "expected the same X-Request-Id in the response",
        );
        let trace_id = logged_trace_id(&service, &response);
        response
            .expect(
                !trace_id.contains(&TRACE_ID[4..30]),
                "expected a new trace_id, got the one in the header",
            )
            .expect(
                seen.insert(trace_id),
                "expected a new trace_id, got that of an earlier request",
            );
    }
}

#[test]
fn every_moderation_attempt_carries_the_context() {
    let moderator = moderator();
    let (api, ada, slug) = start_api(Launch::new(), &moderator);
    for number in 0..4 {
        let (context, comment) = (
            Context::numbered(number),
            format!("moderation-flaky {number}"),
        );
        context
            .add_to(new_comment(&api, &ada, &slug, &comment))
            .send()
            .expect_status(201);
        context.expect_calls(&api, ("moderation", &moderator), &comment, 2);
    }
    let comment = "moderation-flaky, without IDs";
    let response = new_comment(&api, &ada, &slug, comment)
        .send()
        .expect_status(201);
    Context::generated(&api, &response).expect_calls(&api, ("moderation", &moderator), comment, 2);

    let calls = moderator.calls();
    let parents = calls
        .iter()
        .filter_map(|call| call.header("traceparent")?.split('-').nth(2));
    if parents.collect::<HashSet<_>>().len() < 5 {
        api.fail("calls for different requests have the same parent ID");
    }
}

#[test]
fn concurrent_requests_keep_their_own_context() {
    const COUNT: usize = 4;
    let moderator = Fake::start("moderation", |call| {
        if call.attempt == 1 {
            Reply::Hold
        } else {
            verdict(true)
        }
    });
    let (api, ada, slug) = start_api(Launch::new(), &moderator);
    api.note(
        "The moderation service held four comments at once, and then responded to each with 503.",
    );
    let comment = |number| format!("Comment {number}");
    let responses = thread::scope(|scope| {
        scope.spawn(|| {
            moderator.wait_for(|calls| (calls.len() >= COUNT).then_some(()));
            let held = moderator.calls();
            moderator.always(verdict(true));
            for call in held {
                moderator.release(&call, Reply::status(503));
            }
        });
        concurrently(COUNT, |number| {
            Context::numbered(number)
                .add_to(new_comment(&api, &ada, &slug, &comment(number)))
                .send()
        })
    });
    for (number, response) in responses.iter().enumerate() {
        let context = Context::numbered(number);
        response.expect_status(201);
        context.expect_calls(&api, ("moderation", &moderator), &comment(number), 2);
        let is_own = request_id(response) == context.request_id
            && logged_trace_id(&api, response) == context.trace_id;
        response.expect(
            is_own,
            "the request line has the IDs of a concurrent request",
        );
    }
}

#[test]
fn the_context_reaches_the_worker_through_the_outbox() {
    const NO_RESPONSE: &str = "No response";
    let (database, moderator) = (Database::create(), moderator());
    // Closing every connection is fair to an HTTP client that silently retries the first one.
    let notifier = Fake::start("notifier", |call| {
        if call.body.contains(NO_RESPONSE) {
            Reply::Close
        } else {
            Reply::status(if call.attempt == 1 { 503 } else { 202 })
        }
    });
    let (api, ada, slug) = start_api(replica(&database, "API"), &moderator);
    let mut comments = Vec::new();
    let texts = (0..4).map(|number| format!("Comment {number}"));
    for (number, comment) in texts.chain([NO_RESPONSE.into()]).enumerate() {
        let context = Context::numbered(number);
        context
            .add_to(new_comment(&api, &ada, &slug, &comment))
            .send()
            .expect_status(201);
        comments.push((context, comment));
    }
    let comment = "Comment without IDs";
    let response = new_comment(&api, &ada, &slug, comment)
        .send()
        .expect_status(201);
    comments.push((Context::generated(&api, &response), comment.into()));
    api.signal(Signal::Kill);

    let worker = worker(&database, &notifier).start();
    for (context, comment) in &comments {
        context.expect_calls(&worker, ("notification", &notifier), comment, 2);
    }
    for (context, comment) in &comments {
        let has_ids = |line: &&String| {
            let json = entry(line, &context.request_id).unwrap_or_default();
            values(&json, "trace_id")
                .iter()
                .any(|id| **id == context.trace_id)
        };
        let has_both_lines = || (worker.logs().iter().filter(has_ids).count() >= 2).then_some(());
        if blackbox::poll(Duration::from_secs(8), has_both_lines).is_none() {
            println!(
                "At least two calls were made for the request {}.",
                context.request_id
            );
            if comment == NO_RESPONSE {
                println!("The notification service closed each connection without a response.");
            }
            worker.fail(
                "expected the worker to log the request_id and trace_id of each call, as JSON",
            );
        }
    }
}

#[test]
fn requests_with_the_same_ids_have_different_idempotency_keys() {
    let (database, moderator, notifier) = (Database::create(), moderator(), notifier());
    let (api, ada, slug) = start_api(replica(&database, "API"), &moderator);
    let worker = worker(&database, &notifier).start();
    let context = Context::numbered(0);
    for comment in ["First comment", "Second comment"] {
        let request = context.add_to(new_comment(&api, &ada, &slug, comment));
        request
            .about("with IDs that the client reuses")
            .send()
            .expect_status(201);
        context.expect_calls(&worker, ("notification", &notifier), comment, 1);
    }
    for (name, fake) in [("moderation", moderator), ("notification", notifier)] {
        let calls = fake.calls();
        if calls
            .iter()
            .filter_map(Call::key)
            .collect::<HashSet<_>>()
            .len()
            < 2
        {
            api.fail(&format!(
                "two comments got the same Idempotency-Key at the {name} service"
            ));
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::serve(Layout::WithWorker);
}
