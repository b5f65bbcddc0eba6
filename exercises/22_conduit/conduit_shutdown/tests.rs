use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::TcpStream;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::{
    EnvDefault, email_of, has_stopped_accepting, login, password_of, register, registration,
    user_fields, user_update,
};
use http_tests::{Launch, Pending, Request, Service, Signal, json};

/// The time allowed for anything that should happen right away.
const PROMPTLY: Duration = Duration::from_secs(5);

/// The time allowed for an exit, which includes the teardown of an interpreter on a busy machine.
const EXIT_LIMIT: Duration = Duration::from_secs(15);

const GRACE: &str = "SHUTDOWN_GRACE_SECONDS";

/// Starts the service with a grace period that no test waits for.
#[track_caller]
fn start() -> Service {
    Launch::new().env(GRACE, "60").start()
}

/// Signals the service at a quiet moment. A thread that is just starting or ending can take the
/// signal, and Python then doesn't wake a main thread that is waiting without a timeout.
fn send(service: &Service, signal: Signal) {
    let quiet = Duration::from_millis(30);
    service.wait_for_exit(quiet);
    service.signal(signal);
    service.wait_for_exit(quiet);
}

/// Starts a registration, and holds back the end of its body.
#[track_caller]
fn begin_registration<'a>(service: &'a Service, username: &str) -> Pending<'a> {
    begin(service, registration(service, user_fields(username)), 20)
}

/// Sends a request's headers and the first `body_bytes` bytes of its body.
#[track_caller]
fn begin<'a>(service: &Service, request: Request<'a>, body_bytes: usize) -> Pending<'a> {
    let pending = request
        .about("in flight during the shutdown")
        .send_partly(body_bytes);
    settle(service);
    pending
}

/// Gives the service time to pass a request that has just arrived to its handler.
#[track_caller]
fn settle(service: &Service) {
    for _ in 0..3 {
        service.get("/health").send().expect_status(200);
    }
}

/// Returns what arrives up to the first `}` of a JSON body, or until the connection fails.
fn read_response(connection: &TcpStream) -> String {
    let mut response = Vec::new();
    BufReader::new(connection)
        .read_until(b'}', &mut response)
        .ok();
    String::from_utf8_lossy(&response).into()
}

fn is_closed(mut connection: &TcpStream) -> bool {
    let rest = connection
        .set_nonblocking(true)
        .and_then(|()| connection.read_to_end(&mut Vec::new()));
    connection.set_nonblocking(false).ok();
    !rest.is_err_and(|error| error.kind() == ErrorKind::WouldBlock)
}

#[track_caller]
fn expect_registered(pending: Pending<'_>, username: &str) {
    pending
        .finish()
        .expect_status(201)
        .expect_json("/user/username", username);
}

#[track_caller]
fn expect_to_stop_accepting(service: &Service) {
    let start = Instant::now();
    while !has_stopped_accepting(service) {
        if start.elapsed() > PROMPTLY {
            service.fail("after the signal: expected new connections to be refused, but the service still accepts them");
        }
        thread::sleep(Duration::from_millis(10) + start.elapsed() / 2);
    }
}

#[test]
fn an_idle_service_exits_on_sigterm() {
    let service = start();
    send(&service, Signal::Term);
    service.expect_clean_exit(EXIT_LIMIT, "after SIGTERM");
}

#[test]
fn an_idle_service_exits_on_sigint() {
    let service = start();
    send(&service, Signal::Int);
    service.expect_clean_exit(EXIT_LIMIT, "after SIGINT");
}

#[test]
fn finished_requests_do_not_delay_the_exit() {
    let service = start();
    registration(&service, user_fields("ada"))
        .send()
        .expect_status(201);
    registration(&service, user_fields("ada"))
        .send()
        .expect_status(409);
    service.get("/api/user").send().expect_status(401);
    service.get("/nowhere").send().expect_status(404);
    service
        .post("/api/users")
        .body("application/json", "{")
        .send()
        .expect_status(422);
    drop(begin_registration(&service, "bob"));
    service.note("The client of that unfinished request then closed its connection.");
    send(&service, Signal::Term);
    service.expect_clean_exit(
        EXIT_LIMIT,
        "after a few requests, one that its client abandoned, and SIGTERM",
    );
}

#[test]
fn a_request_in_flight_finishes_after_sigterm() {
    let service = Launch::new().env_default(GRACE, "10").start();
    let pending = begin_registration(&service, "ada");
    send(&service, Signal::Term);
    expect_to_stop_accepting(&service);
    if service.wait_for_exit(Duration::from_millis(1200)).is_some() {
        service.fail("the service exited with a request in flight, long before the default grace period was over");
    }
    expect_registered(pending, "ada");
    service.expect_clean_exit(EXIT_LIMIT, "after the last request finished");
    service.restart();
    let request = login(&service, &email_of("ada"), &password_of("ada"));
    request
        .about("for a user who registered during the shutdown")
        .send()
        .expect_status(200);
}

#[test]
fn the_service_waits_for_every_request_in_flight() {
    let service = start();
    let update = user_update(
        &service,
        &register(&service, "joe"),
        json!({"bio": "Hello"}),
    );
    let update = update.header("Connection", "keep-alive");
    let update = begin(&service, update, 0);
    let [ada, bob, eve] = ["ada", "bob", "eve"].map(|name| begin_registration(&service, name));
    send(&service, Signal::Term);
    expect_to_stop_accepting(&service);
    expect_registered(bob, "bob");
    expect_registered(eve, "eve");
    if service.wait_for_exit(Duration::from_millis(100)).is_some() {
        service.fail("the service exited while two of four requests were still in flight");
    }
    expect_registered(ada, "ada");
    if service.wait_for_exit(Duration::from_millis(100)).is_some() {
        service.fail("the service exited while it had the headers of a PUT request, but none of its body yet");
    }
    update
        .finish()
        .expect_status(200)
        .expect_json("/user/bio", "Hello");
    service.expect_clean_exit(EXIT_LIMIT, "after the last request finished");
}

#[test]
fn an_idle_keep_alive_connection_does_not_delay_the_exit() {
    let service = start();
    let mut connection = service.connect().expect("the service refused a connection");
    let request = b"GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n";
    let response = connection
        .write_all(request)
        .and_then(|()| connection.read(&mut [0; 4096]));
    assert!(
        matches!(response, Ok(1..)),
        "GET /health on a keep-alive connection: expected a response"
    );
    service.note("The test sent GET /health and kept the connection open, which curl cannot do.");
    send(&service, Signal::Term);
    // With more time, a server's keep-alive timeout could close the connection.
    service.expect_clean_exit(
        PROMPTLY,
        "after SIGTERM, with an idle keep-alive connection",
    );
}

#[test]
fn a_request_on_a_reused_connection_finishes() {
    let service = start();
    service.note("The test sent GET /health and then part of a registration on one connection, which it never closed. curl cannot do that.");
    let body = json!({"user": user_fields("ada")}).to_string();
    let head = format!(
        "POST /api/users HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n",
        body.len()
    );
    let mut connection = service.connect().expect("the service refused a connection");
    connection
        .write_all(b"GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .ok();
    read_response(&connection);
    connection.write_all(head.as_bytes()).ok();
    settle(&service);
    if is_closed(&connection) {
        // A service doesn't have to reuse connections.
        return;
    }
    send(&service, Signal::Term);
    expect_to_stop_accepting(&service);
    connection.write_all(body.as_bytes()).ok();
    if !read_response(&connection).contains("HTTP/1.1 201") {
        service.fail("POST /api/users in flight on a reused connection: expected status 201");
    }
    service.expect_clean_exit(
        EXIT_LIMIT,
        "after the last request finished on a keep-alive connection",
    );
}

/// Checks that the service gives up on stalled requests one grace period after the signal.
fn expect_grace_period(signal: Signal, name: &str) {
    let service = Launch::new().env(GRACE, "1").start();
    // The grace period is for all of them together.
    let _stalled = ["ada"; 8].map(|name| begin_registration(&service, name));
    // Some uptime tells a timer that starts at the signal from one that starts with the process.
    if service.wait_for_exit(Duration::from_millis(200)).is_some() {
        service.fail("the service exited before it got a signal");
    }
    let signaled = Instant::now();
    send(&service, signal);
    let about = format!("after {name}, with stalled requests and {GRACE}=1");
    if service
        .wait_for_exit(Duration::from_secs(1) + PROMPTLY)
        .is_none()
    {
        service.fail(&format!(
            "{about}: expected the service to exit, but it's still running"
        ));
    }
    if signal == Signal::Term && signaled.elapsed() < Duration::from_millis(900) {
        service.fail(&format!(
            "{about}: the service exited before the grace period was over"
        ));
    }
}

#[test]
fn the_grace_period_limits_the_wait_after_sigterm() {
    expect_grace_period(Signal::Term, "SIGTERM");
}

#[test]
fn the_grace_period_limits_the_wait_after_sigint() {
    expect_grace_period(Signal::Int, "SIGINT");
}

#[test]
fn an_invalid_grace_period_is_a_configuration_error() {
    for value in ["soon", "0", "-1", "1.5"] {
        Launch::new()
            .env(GRACE, value)
            .expect_config_error(GRACE, &format!("with {GRACE}={value}"));
    }
}
