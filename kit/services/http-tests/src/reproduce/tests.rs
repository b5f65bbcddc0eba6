use super::*;
use crate::Launch;
use crate::http::{Incoming, Outgoing};
use crate::transcript::Source;
use std::sync::OnceLock;

fn add(transcript: &mut Transcript, request: Outgoing, status: u16, body: &str) -> Arc<Exchange> {
    let response = Incoming {
        status,
        headers: Vec::new(),
        body: body.into(),
    };
    let exchange = Arc::new(Exchange {
        request,
        outcome: OnceLock::from(Ok(response)),
        ..Exchange::default()
    });
    transcript.steps.push(Step::Request(exchange.clone()));
    exchange
}

/// Returns the commands that reproduce the last request.
fn commands(transcript: &Transcript) -> String {
    let last = Some(transcript.steps.len() - 1);
    let text = instructions(&[], Storage::Directory, transcript, last).inline();
    text.split_once("and then:\n").unwrap().1.into()
}

/// Runs `script` with a `curl` that prints `response`, and returns the arguments of all calls.
#[cfg(unix)]
fn curl_arguments(script: &str, response: &str) -> Vec<String> {
    assert!(
        script.lines().all(|line| line.chars().count() <= 72),
        "{script}"
    );
    let curl = r#"curl() { printf '%s\0' "$@" >&2; echo "$RESPONSE"; }"#;
    let indented = script.replace('\n', "\n    ");
    let mut bash = std::process::Command::new("bash");
    bash.args(["-ec", &format!("{curl}\n{indented}")]);
    let output = bash.env("RESPONSE", response).output().unwrap();
    assert!(output.status.success(), "{script}");
    let arguments = String::from_utf8(output.stderr).unwrap();
    arguments.split_terminator('\0').map(Into::into).collect()
}

#[cfg(unix)]
#[test]
fn captured_values_come_from_the_new_response() {
    let mut transcript = Transcript::default();
    let response = r#"{"owner":{"id":7},"id":12,"token":"abc"}"#;
    let created = add(
        &mut transcript,
        Outgoing::new("POST", "/notes"),
        201,
        response,
    );
    transcript.capture(&created, "id", "ID", "12");
    transcript.capture(&created, "token", "TOKEN", "abc");
    let mut request = Outgoing::new("GET", "/notes/12?a=1&b=!");
    request.headers.push(("Key".into(), "Token abc".into()));
    add(&mut transcript, request, 404, "");

    let response = r#"{"owner": {"id": 1}, "id": 345, "token": "xyz"}"#;
    let arguments = curl_arguments(&commands(&transcript), response);
    let expected = [
        "-i",
        "http://127.0.0.1:8080/notes/345?a=1&b=!",
        "-H",
        "Key: Token xyz",
    ];
    assert_eq!(arguments[arguments.len() - 4..], expected);
}

#[cfg(unix)]
#[test]
fn bodies_survive_quoting_and_line_breaks() {
    let json = crate::json!({"a": "it's, $HOME `id` \\\"", "b": "é', ".repeat(50), "c": [1, 2]});
    let sent = |body: &str| {
        let mut transcript = Transcript::default();
        let request = Outgoing {
            body: body.into(),
            ..Outgoing::new("PUT", "/")
        };
        add(&mut transcript, request, 200, "");
        curl_arguments(&commands(&transcript), "").pop().unwrap()
    };
    assert_eq!(
        sent(&json.to_string()).parse::<crate::Value>().unwrap(),
        json
    );
    for text in ["@file", "it's\ntwo lines", &"{x ".repeat(60)] {
        assert_eq!(sent(text), text);
    }
}

#[test]
fn replicas_get_variables_and_their_database_url_stays_secret() {
    let launch = Launch::new()
        .env("DATABASE_URL", "postgres://me:hunter2@127.0.0.1:9/db")
        .env("LIMIT", "2");
    let configs = [launch.clone().env("ROLE", "worker").config, launch.config];
    let mut transcript = Transcript::default();
    for name in ["replica A", "replica B"] {
        transcript.steps.push(Step::Request(Arc::new(Exchange {
            request: Outgoing::new("POST", "/notes"),
            service: Source {
                name: Some(name.into()),
                ..Source::default()
            },
            ..Exchange::default()
        })));
    }
    let text = instructions(&configs, Storage::Database, &transcript, Some(1)).inline();
    assert!(
        text.starts_with("The test set its own DATABASE_URL, "),
        "{text}"
    );
    assert!(text.contains("`LIMIT=2 backlings serve"), "{text}");
    assert!(
        text.contains("Export REPLICA_B as the URL of replica B.\n"),
        "{text}"
    );
    assert!(
        text.ends_with("curl -i -X POST \"$REPLICA_B/notes\"\n"),
        "{text}"
    );
    assert!(
        !text.contains("hunter2") && !text.contains("ROLE"),
        "{text}"
    );
}

#[test]
fn a_round_is_shown_with_what_overlapped_it_and_without_earlier_rounds() {
    let mut transcript = Transcript::default();
    add(&mut transcript, Outgoing::new("POST", "/earlier"), 201, "");
    transcript.steps.push(Step::Note("Earlier.".into()));
    transcript.steps.push(Step::Checkpoint);
    let paused = add(&mut transcript, Outgoing::new("POST", "/paused"), 500, "");
    add(&mut transcript, Outgoing::new("POST", "/overlap"), 201, "");
    paused.ended_at.set(transcript.steps.len()).unwrap();
    add(&mut transcript, Outgoing::new("POST", "/later"), 201, "");
    let text = instructions(&[], Storage::Database, &transcript, Some(3)).inline();
    assert_eq!(
        text.split_once("and then:\n").unwrap().1,
        "curl -i -X POST http://127.0.0.1:8080/paused\n\
         curl -X POST http://127.0.0.1:8080/overlap\n"
    );
}

#[test]
fn a_read_that_may_have_filled_the_cache_is_shown() {
    let mut transcript = Transcript::default();
    for (method, path) in [("GET", "/a"), ("GET", "/b"), ("PUT", "/a"), ("GET", "/a")] {
        add(&mut transcript, Outgoing::new(method, path), 200, "");
    }
    let count = |storage| {
        instructions(&[], storage, &transcript, Some(3))
            .inline()
            .matches("curl")
            .count()
    };
    assert_eq!(count(Storage::Database), 2);
    assert_eq!(count(Storage::CachedDatabase), 3);
}

#[test]
fn repeated_setup_is_a_loop_and_bulk_setup_is_complete() {
    let mut transcript = Transcript::default();
    for _ in 0..5 {
        add(&mut transcript, Outgoing::new("POST", "/same"), 401, "");
    }
    add(&mut transcript, Outgoing::new("GET", "/"), 200, "");
    assert!(commands(&transcript).starts_with("for i in $(seq 5); do\n"));

    for number in 0..20 {
        add(
            &mut transcript,
            Outgoing::new("POST", &format!("/{number}")),
            201,
            "",
        );
    }
    assert_eq!(commands(&transcript).matches("curl").count(), 21);
}

#[test]
fn the_commands_call_the_host_that_the_service_is_given() {
    let mut transcript = Transcript::default();
    add(&mut transcript, Outgoing::new("GET", "/"), 404, "");
    let configs = [Launch::new().env("HOST", "127.0.0.2").config];
    let text = instructions(&configs, Storage::Directory, &transcript, Some(0)).inline();
    assert!(text.contains("`HOST=127.0.0.2 backlings serve"), "{text}");
    assert!(text.ends_with("curl -i http://127.0.0.2:8080/\n"), "{text}");
}

#[cfg(unix)]
#[test]
fn a_script_sends_large_bodies_pauses_and_replays_earlier_tests_on_request() {
    let mut transcript = Transcript::default();
    add(&mut transcript, Outgoing::new("POST", "/earlier"), 201, "");
    let earlier = [EarlierTest::new("earlier", &Config::default(), &transcript)];
    let body = "it's é\n\\".repeat(20_000);
    let mut transcript = Transcript::default();
    transcript.steps.push(Step::Note("It's a `note`.".into()));
    transcript
        .steps
        .push(Step::Signal("it".into(), Signal::Term));
    let request = Outgoing {
        body: body.clone().into(),
        ..Outgoing::new("PUT", "/")
    };
    add(&mut transcript, request, 500, "");
    let replay = instructions(&[], Storage::Directory, &transcript, Some(2));

    let dir = crate::TempDir::create();
    let fake =
        r#"command() { last=${*: -1}; [[ $last = @* ]] && cat "${last#@}" || echo "$last" >&2; }"#;
    let script = format!("{fake}\n{}", script::text(&replay, &earlier));
    std::fs::write(dir.path().join("replay.sh"), script).unwrap();
    let run = |argument: &str| {
        let mut bash = std::process::Command::new("bash");
        bash.args(["replay.sh", argument]).current_dir(dir.path());
        let output = bash.env("PORT", "9000").output().unwrap();
        [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap())
    };
    let printed = format!("It's a `note`.\n{body}\n");
    assert!(run("") == [printed.as_str(), ""]);
    assert!(run("--all") == [printed.as_str(), "http://127.0.0.1:9000/earlier\n"]);
}
