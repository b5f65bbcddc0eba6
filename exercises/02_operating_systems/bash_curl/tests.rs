use std::time::Duration;

use bash_runner::Reply::{self, Close, Redirect, Slow, Status};
use bash_runner::{Request, Run, Shell};

const TARGET: &str = "/orders?page=2&size=10";
const BODY: &str = "id  total\n*   100% \\n\n503\n";
const OK: Reply = Status(200, BODY);

#[test]
fn status_prints_only_the_code() {
    for (reply, code) in [
        (OK, 200),
        (error(404), 404),
        (error(503), 503),
        (Redirect("/new"), 302),
    ] {
        call("status.sh", &[], &[reply], |run, requests| {
            run.prints([code]).exits_with(0);
            expect_requests(run, requests, "GET", 1);
        });
    }
}

#[test]
fn post_json_sends_the_file_and_the_headers() {
    call(
        "post_json.sh",
        &["my order.json"],
        &[Status(201, BODY)],
        |run, requests| {
            expect_requests(run, requests, "POST", 1);
            for (name, value) in [
                ("content-type", "application/json"),
                ("authorization", "Bearer t0k.3n"),
            ] {
                let sent = requests[0].headers.get(name).map_or("", String::as_str);
                run.expect(&format!("sent the wrong {name} header"), value, sent);
            }
            run.expect(
                "sent the wrong body",
                include_str!("order.json"),
                &requests[0].body,
            );
            expect_body(run);
        },
    );
}

#[test]
fn post_json_accepts_any_status_below_400() {
    check_successes("post_json.sh", "my order.json");
}

#[test]
fn post_json_fails_without_retrying() {
    for status in [400, 503] {
        call(
            "post_json.sh",
            &["my order.json"],
            &[error(status)],
            |run, requests| {
                expect_requests(run, requests, "POST", 1);
                run.fails().prints_nothing();
            },
        );
    }
}

#[test]
fn fetch_follows_redirects_and_waits_for_the_body() {
    let replies = [
        Redirect("/a"),
        Redirect("/b"),
        Slow(Duration::from_millis(120), BODY),
    ];
    call("fetch.sh", &["30"], &replies, |run, _| expect_body(run));
    call("fetch.sh", &["7.5"], &[OK], |run, _| expect_body(run));
}

#[test]
fn fetch_accepts_any_status_below_400() {
    check_successes("fetch.sh", "30");
}

#[test]
fn fetch_fails_after_an_error() {
    for replies in [&[error(400)][..], &[Redirect("/a"), error(500)], &[Close]] {
        call("fetch.sh", &["30"], replies, |run, _| {
            run.fails().prints_nothing();
        });
    }
}

#[test]
fn fetch_gives_up_on_a_slow_service() {
    let slow = Slow(Duration::from_millis(900), BODY);
    for replies in [&[slow][..], &[Redirect("/a"), slow]] {
        call("fetch.sh", &["0.1"], replies, |run, _| {
            run.fails().prints_nothing();
        });
    }
}

#[test]
fn retry_stops_at_a_success_or_a_permanent_error() {
    for statuses in [&[200][..], &[404], &[501], &[505], &[503, 400]] {
        check_retries(statuses);
    }
}

#[test]
fn retry_accepts_an_empty_body() {
    call("retry.sh", &[], &[Status(200, "")], |run, requests| {
        expect_requests(run, requests, "GET", 1);
        run.prints_nothing().exits_with(0);
    });
}

#[test]
fn retry_backs_off_after_temporary_errors() {
    check_retries(&[429, 500, 200]);
    check_retries(&[408, 200]);
}

#[test]
fn retry_gives_up_after_three_attempts() {
    check_retries(&[502, 504, 503]);
}

#[test]
#[ignore = "runs until it is stopped"]
fn serve_until_stopped() {
    let mut shell = Shell::without_script();
    let port = std::env::var("BACKLINGS_PORT").map_or(0, |it| it.parse().unwrap());
    let mut flaky = [error(503), error(503), Status(200, "ok\n")]
        .into_iter()
        .cycle();
    let service = shell.service(port, move |request| match request.target.as_str() {
        "/health" => Status(200, "ok\n"),
        "/moved" => Redirect("/health"),
        "/slow" => Slow(Duration::from_secs(10), "ok\n"),
        "/flaky" => flaky.next().unwrap(),
        "/orders" if request.method != "POST" => error(405),
        "/orders" if !request.headers.contains_key("authorization") => error(401),
        "/orders" => Status(201, "created\n"),
        _ => error(404),
    });
    shell.describe("The service has /health, /moved, /slow, /flaky and POST /orders.");
    shell.serve(&[
        format!("url={}", service.url("")),
        r#"curl -i "$url/health""#.into(),
    ]);
}

fn error(status: u16) -> Reply {
    Status(status, "an error page\n")
}

/// Runs a script against a service that sends `replies` in order, and 200 from then on.
fn call(script: &str, args: &[&str], replies: &[Reply], check: impl Fn(&Run, &[Request])) {
    let mut shell = Shell::new(script);
    if script == "post_json.sh" {
        shell.set("API_TOKEN", "t0k.3n");
        shell.write("order.json", "This is not the file in the arguments.");
        shell.write("my order.json", include_str!("order.json"));
    }
    let plan = Vec::from_iter(replies.iter().map(|reply| match reply {
        Status(status, _) => status.to_string(),
        Redirect(_) => "302".into(),
        Slow(delay, _) => format!("200 after {delay:?}"),
        Close => "a closed connection".into(),
    }));
    shell.describe(format!(
        "The service responds with {}.",
        plan.join(", then ")
    ));
    let mut replies = Vec::from(replies).into_iter();
    let service = shell.service(0, move |_| replies.next().unwrap_or(OK));
    let run = shell.run(&[&[service.url(TARGET).as_str()], args].concat());
    check(&run, &service.requests());
}

fn expect_requests(run: &Run, requests: &[Request], method: &str, count: usize) {
    let sent = String::from_iter(
        requests
            .iter()
            .map(|it| format!("{} {}\n", it.method, it.target)),
    );
    run.expect(
        "sent the wrong requests",
        format!("{method} {TARGET}\n").repeat(count),
        sent,
    );
}

fn expect_body(run: &Run) {
    run.expect(
        "printed the wrong output",
        BODY.trim_end(),
        run.stdout.trim_end(),
    )
    .exits_with(0);
}

fn check_successes(script: &str, argument: &str) {
    for (status, body) in [(200, ""), (202, "queued"), (300, "choose one")] {
        call(script, &[argument], &[Status(status, body)], |run, _| {
            run.prints(body.lines()).exits_with(0);
        });
    }
}

fn check_retries(statuses: &[u16]) {
    let replies = Vec::from_iter(
        statuses
            .iter()
            .map(|&it| if it == 200 { OK } else { error(it) }),
    );
    call("retry.sh", &[], &replies, |run, requests| {
        expect_requests(run, requests, "GET", statuses.len());
        if statuses.ends_with(&[200]) {
            expect_body(run);
        } else {
            run.fails().prints_nothing();
        }
        for (pair, (delay, attempt)) in requests.windows(2).zip([(1.0, "second"), (2.0, "third")]) {
            // curl's own timer can fire slightly early.
            let has_waited = pair[1].seconds - pair[0].seconds > delay * 0.95;
            run.require(
                has_waited,
                &format!("didn't wait {delay} s before the {attempt} attempt"),
            );
        }
    });
}
