mod context;

use std::collections::{HashMap, HashSet};
use std::thread;

use conduit_api::{User, create_article, register};
use conduit_system::{Layout, moderator, new_comment, notifier, replica, verdict, worker};
use context::{
    Context, PARENT_ID, TRACE_ID, entry, logged_trace_id, request_id, request_line, values,
};
use fault_injection::fake::{Call, Fake, Reply};
use http_tests::{Database, Launch, PATIENCE, Service, Signal, concurrently, poll};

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

/// Posts one comment with an invalid `X-Request-Id`, and one with an invalid `traceparent`.
fn comment_with_one_valid_header(api: &Service, user: &User, slug: &str) -> [(Context, String); 2] {
    [
        ("Invalid request ID", "not valid", "00", Some(0)),
        ("Invalid traceparent", "gw-77", "ff", None),
    ]
    .map(|(comment, id, version, flags)| {
        let response = new_comment(api, user, slug, comment)
            .header("X-Request-Id", id)
            .header(
                "traceparent",
                &format!("{version}-{TRACE_ID}-{PARENT_ID}-00"),
            )
            .send()
            .expect_status(201);
        (
            Context {
                flags,
                ..Context::generated(api, &response)
            },
            comment.into(),
        )
    })
}

/// Checks that only the retries of one call share a parent ID.
#[track_caller]
fn expect_own_parent_ids(service: &Service, fake: &Fake) {
    let calls = fake.calls();
    let mut keys = HashMap::new();
    for call in &calls {
        let parent_id = call
            .header("traceparent")
            .and_then(|it| it.split('-').nth(2));
        if *keys.entry(parent_id).or_insert(call.key()) != call.key() {
            service.fail("calls for different requests have the same parent ID");
        }
    }
}

#[test]
fn a_request_id_is_kept_only_if_it_is_valid() {
    let service = Service::shared();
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
    let punctuation = (' '..='~').filter(|c| !c.is_alphanumeric() && !"-_.".contains(*c));
    let invalid = [String::new(), too_long, "gw-1842é".into()].into_iter();
    for id in &Vec::from_iter(invalid.chain(punctuation.map(|c| format!("gw{c}1842")))) {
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
    let service = Service::shared();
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
        ("/nowhere", "more than one trace flag", "01", TRACE_ID, "03"),
        (
            "/api/users",
            "a flag other than sampled",
            "00",
            TRACE_ID,
            "02",
        ),
        ("/health", "the highest version", "fe", TRACE_ID, "ff"),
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

/// The invalid headers that OpenTelemetry's Rust propagator accepts. A service may accept exactly
/// these, or none.
const OPENTELEMETRY_ACCEPTS: [&str; 6] = [
    "has a one-digit version",
    "has a short trace ID",
    "has a long trace ID",
    "has a short parent ID",
    "has a plus sign in the parent ID",
    "has three digits of flags",
];

#[test]
fn a_missing_or_invalid_traceparent_starts_a_new_trace() {
    const CONTINUED: &str = "expected a new trace_id, got the one in the header";
    let service = Service::shared();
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
        ("has a trace ID that isn't hex", changed("4bf", "4bg")),
        ("has a parent ID that isn't hex", changed("f067", "g067")),
        ("has a long parent ID", changed("00f067", "100f067")),
        ("has uppercase flags", changed("-01", "-0B")),
        ("has a prefix", Some(format!("x{valid}"))),
        (
            "has no dash after the flags",
            Some(format!("01{}.more", &valid[2..])),
        ),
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
    let mut tolerated = Vec::new();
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
        let continues = trace_id.contains(&TRACE_ID[4..30]);
        if continues && OPENTELEMETRY_ACCEPTS.contains(about) {
            tolerated.push(response);
            continue;
        }
        response.expect(!continues, CONTINUED).expect(
            seen.insert(trace_id),
            "expected a new trace_id, got that of an earlier request",
        );
    }
    if let Some(response) = tolerated.first() {
        response.expect(tolerated.len() == OPENTELEMETRY_ACCEPTS.len(), CONTINUED);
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

    for (context, comment) in comment_with_one_valid_header(&api, &ada, &slug) {
        context.expect_calls(&api, ("moderation", &moderator), &comment, 1);
    }
    expect_own_parent_ids(&api, &moderator);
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
        } else if call.attempt > 1 && call.body.contains("Comment 1") {
            Reply::status(400)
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
    comments.extend(comment_with_one_valid_header(&api, &ada, &slug));
    api.signal(Signal::Kill);

    let worker = worker(&database, &notifier).start();
    for (context, comment) in &comments {
        context.expect_calls(&worker, ("notification", &notifier), comment, 2);
    }
    expect_own_parent_ids(&worker, &notifier);
    for (context, comment) in &comments {
        let has_ids = |line: &&String| {
            let json = entry(line, &context.request_id).unwrap_or_default();
            values(&json, "trace_id")
                .iter()
                .any(|id| **id == context.trace_id)
        };
        let has_both_lines = || (worker.logs().iter().filter(has_ids).count() >= 2).then_some(());
        if poll(PATIENCE, has_both_lines).is_none() {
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
        expect_own_parent_ids(&api, &fake);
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
