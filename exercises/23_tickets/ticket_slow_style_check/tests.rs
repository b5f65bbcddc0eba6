mod cpu;

use std::io::{ErrorKind, Write};
use std::time::{Duration, Instant};

use blackbox::{Request, Service, Value, json};
use conduit_api::{ExpectError, register};

/// The number of sections in each kind of draft. A section has four lines.
const SHORT: u32 = 5;
const LONG: u32 = 600;
const MARGIN: u32 = 5;

fn check<'a>(service: &'a Service, text: &str) -> Request<'a> {
    service
        .post("/api/style-check")
        .json(json!({"draft": {"body": text}}))
}

fn suggestion(line: u32, word: &str, rule: &str, replacement: Option<&str>) -> Value {
    json!({"line": line, "word": word, "rule": rule, "replacement": replacement})
}

/// Like a real author's drafts, no two revisions are the same.
fn draft(sections: u32, revision: u32) -> String {
    let section = |number| {
        format!(
            "# Part {number}\nWe utilize numerous looms.\nSee the the list.\nAsk @u{revision}\n"
        )
    };
    (0..sections).map(section).collect()
}

/// Returns the CPU time that checking `text` takes, but stops waiting once it exceeds `limit`.
fn cost_of_checking(service: &Service, text: &str, limit: Duration) -> Duration {
    let body = json!({"draft": {"body": text}}).to_string();
    let request = format!(
        "POST /api/style-check HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
         Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    );
    let before = cpu::time(service.pid());
    let mut stream = service.connect().expect("can't connect to the service");
    stream
        .set_read_timeout(Some(Duration::from_secs(1)))
        .unwrap();
    stream
        .write_all(request.as_bytes())
        .expect("can't send a long draft");
    // On a busy machine, the service gets as long as it needs, provided that it is working.
    let (mut last_cost, mut last_progress) = (Duration::ZERO, Instant::now());
    while last_progress.elapsed() < Duration::from_secs(30) {
        let result = std::io::copy(&mut stream, &mut std::io::sink());
        let is_waiting = result.is_err_and(|error| {
            matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut)
        });
        let cost = cpu::time(service.pid()).saturating_sub(before);
        if !is_waiting || cost > limit {
            return cost;
        }
        if cost > last_cost {
            (last_cost, last_progress) = (cost, Instant::now());
        }
    }
    service.fail("a long draft got no response")
}

#[test]
fn a_short_draft_gets_the_same_response_as_before() {
    let service = Service::shared();
    let ada = register(&service, "ada").username;
    let text = format!(
        "# Café\nUtilize utilize, or utilize\n    # utilize\n## Thanks\n@nobody and @{ada} utilize"
    );
    let suggestions = [
        suggestion(2, "Utilize", "wordy", Some("use")),
        suggestion(2, "utilize,", "repeated", Some("")),
        suggestion(2, "utilize", "wordy", Some("use")),
        suggestion(5, "@nobody", "unknown-user", None),
        suggestion(5, "utilize", "wordy", Some("use")),
    ];
    let outline = json!([{"title": "Café", "words": 6}, {"title": "Thanks", "words": 4}]);
    let response = check(&service, &text).send().expect_status(200);
    response.expect(
        response.array("/suggestions").len() == suggestions.len(),
        "expected 5 suggestions",
    );
    for (index, expected) in suggestions.into_iter().enumerate() {
        response.expect_json(&format!("/suggestions/{index}"), expected);
    }
    response.expect_json("/outline", outline);
    check(&service, " ")
        .about("with a blank draft")
        .send()
        .expect_error(422, "body");
}

#[test]
fn a_long_draft_is_checked_in_full_at_a_similar_cost_per_line() {
    let service = Service::start();
    check(&service, &draft(SHORT, 0)).send().expect_status(200);

    // The clock is coarse, so a faster machine needs more requests for a precise average.
    let before = cpu::time(service.pid());
    let (mut requests, mut spent) = (0, Duration::ZERO);
    while spent < Duration::from_millis(100) {
        for _ in 0..10 {
            requests += 1;
            check(&service, &draft(SHORT, requests))
                .send()
                .expect_status(200);
        }
        spent = cpu::time(service.pid()).saturating_sub(before);
    }
    service.checkpoint();
    service.note("Send a long draft, as the report describes.");

    let expected = spent * LONG / (requests * SHORT);
    let text = draft(LONG, 0);
    let cost = cost_of_checking(&service, &text, expected * MARGIN);
    println!(
        "The same lines took {expected:.0?} of CPU time in short drafts, and {cost:.0?} in one draft.\n\
         The test stops measuring at {MARGIN} times the first figure."
    );
    if cost > expected * MARGIN {
        service.fail("a long draft takes over 5 times as much CPU time per line as a short one");
    }

    let response = check(&service, &text)
        .about("with a long draft")
        .send()
        .expect_status(200);
    let suggestions = (0..LONG).flat_map(|section| {
        [
            suggestion(section * 4 + 2, "utilize", "wordy", Some("use")),
            suggestion(section * 4 + 2, "numerous", "wordy", Some("many")),
            suggestion(section * 4 + 3, "the", "repeated", Some("")),
            suggestion(section * 4 + 4, "@u0", "unknown-user", None),
        ]
    });
    let outline = (0..LONG).map(|number| json!({"title": format!("Part {number}"), "words": 10}));
    response.expect(
        response.array("/suggestions") == Vec::from_iter(suggestions),
        "expected the same four suggestions for every section",
    );
    response.expect(
        response.array("/outline") == Vec::from_iter(outline),
        "expected every section in the outline",
    );
}
