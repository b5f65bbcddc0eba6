use std::io::{ErrorKind, Write};
use std::time::{Duration, Instant};

use conduit_api::{ExpectError, register, user_update};
use http_tests::{Request, Service, Value, json};
use learner_tests::ticket;

/// The number of sections in each kind of draft. A section has four lines.
const SHORT: u32 = 5;
const LONG: u32 = 600;
const BOOK: u32 = 2600;
const MARGIN: u32 = 5;

/// The lengths of the drafts that repeat one word. The longer one fits in a body of 1 MiB.
const FEW_WORDS: u32 = 200;
const MANY_WORDS: u32 = 120_000;

fn check<'a>(service: &'a Service, text: &str) -> Request<'a> {
    service
        .post("/api/style-check")
        .json(json!({"draft": {"body": text}}))
}

fn suggestion(line: u32, word: &str, rule: &str, replacement: Option<&str>) -> Value {
    json!({"line": line, "word": word, "rule": rule, "replacement": replacement})
}

/// Like a real author's drafts, no two sections or revisions are the same.
fn draft(sections: u32, revision: u32) -> String {
    let section = |number| {
        format!(
            "# Part {number}\nWe utilize utilize numerous looms.\n    utilize the code\n\
             Ask @ada or @u{revision}-{number}\n"
        )
    };
    (0..sections).map(section).collect()
}

/// Returns a paragraph that repeats a word, so that two rules match each repetition.
fn repetition(words: u32, revision: u32) -> String {
    format!("{}{revision}", "utilize ".repeat(words as usize))
}

/// Returns the suggestions for a first revision. `line` maps its line numbers to the expected ones.
fn suggestions(sections: u32, line: fn(u32) -> u32) -> Vec<Value> {
    let of_section = |number| {
        let (prose, mentions) = (line(number * 4 + 2), line(number * 4 + 4));
        [
            suggestion(prose, "utilize", "wordy", Some("use")),
            suggestion(prose, "utilize", "repeated", Some("")),
            suggestion(prose, "numerous", "wordy", Some("many")),
            suggestion(mentions, &format!("@u0-{number}"), "unknown-user", None),
        ]
    };
    (0..sections).flat_map(of_section).collect()
}

/// Returns the CPU time that checking `text` takes, but stops waiting once it exceeds `limit`.
fn cost_of_checking(service: &Service, text: &str, limit: Duration) -> Duration {
    let body = json!({"draft": {"body": text}}).to_string();
    let request = format!(
        "POST /api/style-check HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
         Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    );
    let before = service.cpu_time();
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
        let cost = service.cpu_time().saturating_sub(before);
        if !is_waiting || cost > limit {
            return cost;
        }
        if cost > last_cost {
            (last_cost, last_progress) = (cost, Instant::now());
        }
    }
    service.fail("a long draft got no response")
}

/// Returns the average CPU time for the revisions of a short draft.
fn average_cost(service: &Service, revision: impl Fn(u32) -> String) -> Duration {
    // The clock is coarse, so a faster machine needs more requests for a precise average.
    let before = service.cpu_time();
    let (mut requests, mut spent) = (0, Duration::ZERO);
    while spent < Duration::from_millis(100) {
        for _ in 0..10 {
            requests += 1;
            check(service, &revision(requests))
                .send()
                .expect_status(200);
        }
        spent = service.cpu_time().saturating_sub(before);
    }
    spent / requests
}

/// Returns the CPU time that checking `text` took.
fn expect_similar_cost(service: &Service, text: &str, expected: Duration, about: &str) -> Duration {
    let cost = cost_of_checking(service, text, expected * MARGIN);
    if cost > expected * MARGIN {
        println!(
            "The same text took {expected:.0?} of CPU time in short drafts, and {cost:.0?} in one draft.\n\
             The test stops measuring at {MARGIN} times the first figure."
        );
        service.fail(&format!(
            "{about} takes over 5 times as much CPU time per word as a short one"
        ));
    }
    cost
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
fn a_mention_is_checked_against_the_current_users() {
    let service = Service::shared();
    let [name, new_name] = ["grace", "hopper"].map(|name| service.unique(name));
    let [old, new] = [&name, &new_name].map(|name| format!("@{}!", name.to_uppercase()));
    let expect_unknown = |words: &[&str]| {
        let expected = words
            .iter()
            .map(|word| suggestion(1, word, "unknown-user", None));
        let response = check(&service, &format!("{old} {new}"))
            .send()
            .expect_status(200);
        response.expect_json("/suggestions", Value::from_iter(expected));
    };
    expect_unknown(&[&old, &new]);
    let user = register(&service, "grace");
    expect_unknown(&[&new]);
    user_update(&service, &user, json!({"username": new_name}))
        .send()
        .expect_status(200);
    expect_unknown(&[&old]);
}

#[test]
fn a_draft_gets_the_same_response_after_an_upgrade() {
    let service = ticket::start_released();
    register(&service, "Ada");
    let text = "Additional approximately commence, demonstrate! endeavor? facilitate.\n\n\
        ## A  numerous heading\n#hashtag leverage purchase; subsequently sufficient...\r\n\
        The the THE end. end\nend\n    utilize utilize\n\tutilize @ada @ADA, @eve @eve @\n#\n\
        Naïve naïve\nutilize\nutilize";
    ticket::upgrade(&service, [check(&service, text)]);
}

#[test]
fn a_long_draft_is_checked_in_full_at_a_similar_cost_per_word() {
    let service = Service::start();
    register(&service, "ada");
    check(&service, &draft(SHORT, 0)).send().expect_status(200);

    let short_cost = average_cost(&service, |revision| draft(SHORT, revision));
    service.checkpoint();
    service.note("Send a long draft, as the report describes.");

    let mut figures = vec![
        ["Draft", "CPU time", "As short drafts"]
            .map(String::from)
            .to_vec(),
    ];
    let mut measure = |text: &str, expected: Duration, about: &str| {
        let cost = expect_similar_cost(&service, text, expected, about);
        figures.push(vec![
            about.into(),
            format!("{} ms", cost.as_millis()),
            format!("{} ms", expected.as_millis()),
        ]);
    };
    let mut check_in_full = |text: &str, sections, about| {
        measure(text, short_cost * sections / SHORT, about);
        let request = check(&service, text).about(&format!("with {about}"));
        request.send().expect_status(200)
    };
    // The shorter draft comes first, so that slow code fails sooner.
    for (sections, about) in [(LONG, "a long draft"), (BOOK, "a whole book")] {
        let response = check_in_full(&draft(sections, 0), sections, about);
        let section = |number| json!({"title": format!("Part {number}"), "words": 12});
        response.expect(
            response.array("/suggestions") == suggestions(sections, |line| line),
            "expected four suggestions for every section",
        );
        response.expect(
            response.array("/outline") == Vec::from_iter((0..sections).map(section)),
            "expected every section in the outline",
        );
    }

    let paragraph = draft(LONG, 0)
        .replace("    utilize", "")
        .replace(['#', '\n'], " ");
    let response = check_in_full(&paragraph, LONG, "a long draft without line breaks");
    response.expect(
        response.array("/suggestions") == suggestions(LONG, |_| 1),
        "expected the same suggestions as with line breaks",
    );

    // Cheap quadratic work, such as searching a list of positions, only shows with far more
    // suggestions, and without the queries for mentions.
    let short_cost = average_cost(&service, |revision| repetition(FEW_WORDS, revision));
    service.checkpoint();
    service.note(&format!(
        "Send a draft that repeats \"utilize\" {MANY_WORDS} times on one line."
    ));
    measure(
        &repetition(MANY_WORDS, 0),
        short_cost * MANY_WORDS / FEW_WORDS,
        "a long draft with a suggestion for every word",
    );
    ticket::report(
        "the CPU time now grows in proportion to the draft.",
        &figures,
    );
}
