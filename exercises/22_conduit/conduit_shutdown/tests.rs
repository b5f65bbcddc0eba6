use std::io::{ErrorKind, Read, Write};
use std::thread;
use std::time::{Duration, Instant};

use blackbox::{Launch, Pending, Service, Signal};
use conduit_api::{email_of, login, password_of, registration, user_fields};

/// The time allowed for anything that should happen right away.
const PROMPTLY: Duration = Duration::from_secs(5);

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
    let request = registration(service, user_fields(username));
    let pending = request
        .about("in flight during the shutdown")
        .send_partly(20);
    // These round trips give the service time to pass the request to its handler.
    for _ in 0..3 {
        service.get("/health").send().expect_status(200);
    }
    pending
}

#[track_caller]
fn expect_registered(pending: Pending<'_>, username: &str) {
    pending
        .finish()
        .expect_status(201)
        .expect_json("/user/username", username);
}

/// Waits until the service has closed its listening socket.
#[track_caller]
fn expect_refused(service: &Service) {
    let start = Instant::now();
    while !service
        .connect()
        .is_err_and(|error| error.kind() == ErrorKind::ConnectionRefused)
    {
        if start.elapsed() > PROMPTLY {
            service.fail("after the signal: expected new connections to be refused, but the port is still open");
        }
        thread::sleep(Duration::from_millis(10) + start.elapsed() / 2);
    }
}

#[track_caller]
fn expect_clean_exit(service: &Service, about: &str) {
    let outcome = match service.wait_for_exit(PROMPTLY).map(|status| status.code()) {
        Some(Some(0)) => return,
        Some(Some(code)) => format!("got status {code}"),
        Some(None) => "but the signal killed it".into(),
        None => "but it's still running".into(),
    };
    service.fail(&format!(
        "{about}: expected the service to exit with status 0, {outcome}"
    ));
}

#[test]
fn an_idle_service_exits_on_sigterm() {
    let service = start();
    send(&service, Signal::Term);
    expect_clean_exit(&service, "after SIGTERM");
}

#[test]
fn an_idle_service_exits_on_sigint() {
    let service = start();
    send(&service, Signal::Int);
    expect_clean_exit(&service, "after SIGINT");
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
    send(&service, Signal::Term);
    expect_clean_exit(&service, "after a few requests and SIGTERM");
}

#[test]
fn a_request_in_flight_finishes_after_sigterm() {
    let service = Launch::new().env_remove(GRACE).start();
    let pending = begin_registration(&service, "ada");
    send(&service, Signal::Term);
    expect_refused(&service);
    expect_registered(pending, "ada");
    expect_clean_exit(&service, "after the last request finished");
    service.restart();
    let request = login(&service, &email_of("ada"), &password_of("ada"));
    request
        .about("for a user who registered during the shutdown")
        .send()
        .expect_status(200);
}

#[test]
fn a_request_in_flight_finishes_after_sigint() {
    let service = start();
    let pending = begin_registration(&service, "ada");
    send(&service, Signal::Int);
    expect_refused(&service);
    expect_registered(pending, "ada");
    expect_clean_exit(&service, "after the last request finished");
}

#[test]
fn the_service_waits_for_every_request_in_flight() {
    let service = start();
    let [ada, bob, eve] = ["ada", "bob", "eve"].map(|name| begin_registration(&service, name));
    send(&service, Signal::Term);
    expect_refused(&service);
    expect_registered(bob, "bob");
    expect_registered(eve, "eve");
    if service.wait_for_exit(Duration::from_millis(100)).is_some() {
        service.fail("the service exited while one of three requests was still in flight");
    }
    expect_registered(ada, "ada");
    expect_clean_exit(&service, "after the last request finished");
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
    expect_clean_exit(
        &service,
        "after SIGTERM, with an idle keep-alive connection",
    );
}

#[test]
fn a_stalled_request_is_abandoned_after_the_grace_period() {
    let service = Launch::new().env(GRACE, "1").start();
    let _stalled = begin_registration(&service, "ada");
    // Some uptime tells a timer that starts at the signal from one that starts with the process.
    if service.wait_for_exit(Duration::from_millis(200)).is_some() {
        service.fail("the service exited before it got a signal");
    }
    let signaled = Instant::now();
    send(&service, Signal::Term);
    let about = "with a stalled request and SHUTDOWN_GRACE_SECONDS=1";
    if service
        .wait_for_exit(Duration::from_secs(1) + PROMPTLY)
        .is_none()
    {
        service.fail(&format!(
            "{about}: expected the service to exit, but it's still running"
        ));
    }
    if signaled.elapsed() < Duration::from_millis(900) {
        service.fail(&format!(
            "{about}: the service exited before the grace period was over"
        ));
    }
}

#[test]
fn an_invalid_grace_period_is_a_configuration_error() {
    for value in ["soon", "0", "-1", "1.5"] {
        Launch::new()
            .env(GRACE, value)
            .expect_config_error(GRACE, &format!("with {GRACE}={value}"));
    }
}
