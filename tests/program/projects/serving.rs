//! Tests the web client and the monitoring that `serve` runs next to a project.

#[cfg(target_os = "linux")]
mod deep;
#[cfg(target_os = "linux")]
mod paging;

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::{fs, thread};

use crate::labs::fixture as labs;
use crate::support::pty::eventually;
use crate::support::pty::{DEADLINE, Terminal};
use crate::support::{TestProject, assert_has, write};

/// Creates a project with `setting` in its `[[project]]`. Its service leaves the port to the test.
fn project_with(setting: &str) -> TestProject {
    let project = TestProject::with_script_project();
    let info = project.course_dir().join("info.toml");
    write(&info, &(fs::read_to_string(&info).unwrap() + setting));
    let script = "#!/bin/sh\necho \"bind http://127.0.0.1:$PORT now\"\nexec tail -f /dev/null\n";
    write(&project.own("main.sh"), script);
    project
}

/// Runs `serve` until it has announced the service. Returns the listener on the service's port.
fn serve(project: &TestProject, stage: &str) -> (Terminal, TcpListener) {
    let (terminal, service) = start(project, stage);
    terminal.wait_for_text("Serving counter");
    (terminal, service)
}

fn start(project: &TestProject, stage: &str) -> (Terminal, TcpListener) {
    let mut command = labs::command(project, &["serve", stage, "--port=0"]);
    command.env("BACKLINGS_ALLOWED_HOSTS", "a.invalid, https://B.invalid/,");
    let terminal = Terminal::run(&project.workspace(), command);
    let service = TcpListener::bind(address_after(&terminal, "bind")).unwrap();
    (terminal, service)
}

/// Waits for a URL after `label`, and returns the host and port of the latest one.
fn address_after(terminal: &Terminal, label: &str) -> String {
    let find = |screen: &str| {
        let (_, rest) = screen.rsplit_once(&format!("{label} http://127.0.0.1:"))?;
        let (port, _) = rest.split_once(|it: char| !it.is_ascii_digit())?;
        Some(format!("127.0.0.1:{port}"))
    };
    find(&terminal.wait_for(label, |screen| find(screen).is_some())).unwrap()
}

fn send(address: &str, request: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(DEADLINE)).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    io::read_to_string(stream).unwrap()
}

/// Sends a request such as `GET /`.
fn call(address: &str, request: &str) -> String {
    send(
        address,
        &format!("{request} HTTP/1.0\r\nHost: {address}\r\n\r\n"),
    )
}

/// Sends `response` to the next request, which must have a two-byte body. Returns that request.
fn respond_once(service: &TcpListener, response: &str) -> String {
    loop {
        let (stream, _) = service.accept().unwrap();
        let (mut reader, mut request) = (BufReader::new(&stream), String::new());
        while reader.read_line(&mut request).unwrap() > 2 {}
        // `serve` opens an empty connection to see whether the service is listening.
        if !request.is_empty() {
            reader.take(2).read_to_string(&mut request).unwrap();
            (&stream).write_all(response.as_bytes()).unwrap();
            return request;
        }
    }
}

#[test]
#[cfg(target_os = "linux")]
fn serve_looks_for_the_service_on_host() {
    let project = project_with("");
    let mut command = labs::command(&project, &["serve", "one", "--port=0"]);
    command.env("HOST", "127.0.0.2");
    let terminal = Terminal::run(&project.workspace(), command);
    let address = address_after(&terminal, "bind").replace("127.0.0.1", "127.0.0.2");
    let _service = TcpListener::bind(&address).unwrap();
    terminal.wait_for_text(&format!("Serving counter at http://{address}"));
}

const SAMPLES: &str = r#"
[[project.sample]]
from = "one"
post = { path = "/users", json = "{}" }
variable = { name = "ADA", header = "Token: {/token}" }

[[project.sample]]
from = "two"
post = { path = "/notes", header = "ADA", json = "{}" }
variable = { name = "NOTE", value = "{url}/notes/{/id}" }
"#;

fn created(body: &str) -> String {
    format!(
        "HTTP/1.0 201 Created\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    )
}

#[test]
fn the_variables_of_the_sample_data_still_work_after_a_save() {
    let project = project_with(SAMPLES);
    let (terminal, service) = start(&project, "two");
    terminal.set_size(300, 100);
    let address = service.local_addr().unwrap();

    respond_once(&service, &created(r#"{"token": "first"}"#));
    let request = respond_once(&service, &created(r#"{"id": "a"}"#));
    assert_has(&request, "Token: first");
    let screen = terminal.wait_for_text(&format!("NOTE=http://{address}/notes/a"));
    let (_, rest) = screen.split_once("ADA=@").unwrap();
    let header_file = rest.lines().next().unwrap().trim_end();

    drop(service);
    write(&project.own("notes.txt"), "This save restarts the service.");
    terminal.wait_for("a restart", |screen| {
        screen.matches("bind http").count() == 2
    });
    let service = TcpListener::bind(address).unwrap();
    respond_once(&service, &created(r#"{"token": "second"}"#));
    respond_once(&service, &created(r#"{"id": "a"}"#));

    terminal.wait_for_text("still work");
    assert_eq!(fs::read_to_string(header_file).unwrap(), "Token: second\n");
}

#[test]
fn sample_data_that_the_service_cannot_create_yet_is_left_out() {
    let project = project_with(SAMPLES);
    let (terminal, service) = start(&project, "two");

    respond_once(&service, &created(r#"{"token": "first"}"#));
    respond_once(
        &service,
        "HTTP/1.0 404 Not Found\r\nContent-Length: 0\r\n\r\n",
    );

    let screen = terminal.wait_for_text("ADA=@");
    assert_has(&screen, "POST /notes returned 404");
}

#[test]
fn serve_says_where_a_relative_path_starts() {
    let project = project_with("");
    write(&project.own("own.json"), "my settings\n");
    write(
        &project.own("main.sh"),
        "#!/bin/sh\ncat \"$STORE_CONFIG\"\n",
    );

    let mut command = labs::command(&project, &["serve", "one", "--port=0"]);
    command.env("STORE_CONFIG", "own.json");
    let terminal = Terminal::run(&project.workspace(), command);
    terminal.wait_for_text("starts from projects/counter");
    terminal.wait_for_text("my settings");
}

#[test]
fn serve_does_not_announce_another_program_that_took_the_port() {
    let project = project_with("");
    let (terminal, _other_program) = serve(&project, "one");
    write(&project.own("notes.txt"), "This save restarts the service.");
    let screen = terminal.wait_for_text("Another program is listening");
    assert!(!screen.contains("Restarted"), "{screen}");
}

#[test]
fn the_web_client_serves_its_files_and_forwards_the_api() {
    let project = project_with("web_client = { from = \"two\", dir = \"web\" }\n");
    assert_has(
        &labs::run(&project, &["serve", "two", "--port=0"]).1,
        "index.html",
    );
    write(&project.course_dir().join("web/index.html"), "<h1>Count");
    let (terminal, service) = serve(&project, "three");
    let client = address_after(&terminal, "web client is at");

    let page = call(&client, "GET /?query");
    assert_has(&page, "Content-Security-Policy: default-src 'none'");
    assert!(page.ends_with("\r\n\r\n<h1>Count"), "{page}");
    for request in ["GET /../info.toml", "GET /apiary", "POST /"] {
        assert_has(&call(&client, request), "404 Not Found");
    }
    for (headers, status) in [
        ("Host: localhost:1", "200 OK"),
        ("Host: localhost.example", "403 Forbidden"),
        ("Accept: */*", "403 Forbidden"),
        ("Host: localhost\r\nOrigin: null", "403 Forbidden"),
        (
            "Host: localhost:1\r\nOrigin: http://localhost:2",
            "403 Forbidden",
        ),
        ("Host: a.invalid:8090", "200 OK"),
        ("Host: b.invalid\r\nOrigin: https://b.invalid", "200 OK"),
        ("Host: localhost\r\nOrigin: https://a.invalid", "200 OK"),
        (
            "Host: a.invalid\r\nOrigin: https://c.invalid",
            "403 Forbidden",
        ),
        ("Host: x.a.invalid", "BACKLINGS_ALLOWED_HOSTS=x.a.invalid"),
        ("Host: localhost\r\nContent-Length: -1", "400 Bad Request"),
    ] {
        assert_has(
            &send(&client, &format!("GET / HTTP/1.1\r\n{headers}\r\n\r\n")),
            status,
        );
    }

    let head = "PUT /api/count?by=2 HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n";
    let request = format!("{head}Connection: keep-alive\r\n\r\n42");
    for (response, expected) in [
        ("HTTP/1.0 201 Created\r\n\r\n44", "HTTP/1.1 201 Created"),
        (
            "HTTP/1.1 200\nA: b\n\n44",
            "A: b\r\nConnection: close\r\n\r\n44",
        ),
        ("HTTP/1.1 200 OK\r\n\r\n<script>", "'none'; sandbox"),
        ("hello\r\n\r\n", "didn't send valid HTTP"),
        ("", "closed the connection early"),
    ] {
        let service = service.try_clone().unwrap();
        let received = thread::spawn(move || respond_once(&service, response));
        assert_has(&send(&client, &request), expected);
        assert_eq!(
            received.join().unwrap(),
            format!("{head}Connection: close\r\n\r\n42")
        );
    }
    drop(service);
    // A process that another test is starting may hold the listener for a moment.
    eventually("the service to be down", || {
        send(&client, &request).contains("error=connection_refused")
    });
}

#[test]
fn saving_a_test_does_not_restart_the_service() {
    let project = project_with("");
    let (terminal, service) = serve(&project, "one");
    write(&project.own("tests/test_api.py"), "");
    let screen = terminal.wait_for_text("Only tests changed");
    assert!(!screen.contains("Restarted"), "{screen}");
    let address = service.local_addr().unwrap();
    drop(service);
    eventually("the port to be free", || {
        TcpStream::connect(address).is_err()
    });
    write(&project.own("testimonials.txt"), "");
    terminal.wait_for("a second start", |it| it.matches("bind http").count() == 2);
    let _service = TcpListener::bind(address).unwrap();
    terminal.wait_for_text("Restarted");
}

#[test]
fn serve_explains_a_missing_prometheus_and_has_no_client_before_its_stage() {
    let project = project_with(
        "monitoring = { from = \"one\", rules = \"alerts.yml\" }\n\
         web_client = { from = \"two\", dir = \"web\" }\n",
    );
    let (terminal, _service) = serve(&project, "one");
    let screen = terminal.wait_for_text("shows how to install it");
    assert_has(&screen, "Prometheus was not found");
    assert!(!screen.contains("web client"), "{screen}");
}

#[test]
fn a_course_must_name_a_real_stage_and_a_relative_path() {
    let project = project_with("monitoring = { from = \"ten\", rules = \"../alerts.yml\" }\n");
    let (_, errors) = labs::run(&project, &["list"]);
    assert_has(&errors, "unknown stage \"ten\"");
    assert_has(&errors, "needs a relative path");
}
