use std::io::{Read, Write};
use std::net::{IpAddr, Ipv4Addr, TcpStream};
use std::sync::Mutex;
use std::time::Duration;

use conduit_api::{EnvDefault, ExpectError};
use http_tests::{Launch, PATIENCE, Request, Service, is_linux, lock, poll};

#[track_caller]
fn expect_healthy(request: Request<'_>) {
    request
        .send()
        .expect_status(200)
        .expect_json("/status", "ok");
}

/// Checks that the service's port is only open on `host`.
#[track_caller]
fn expect_host(service: &Service, host: &str, about: &str) {
    let (host, port) = (host.parse::<IpAddr>().unwrap(), service.address().port());
    for address in service.listeners().unwrap_or_default() {
        if address.port() == port && address.ip() != host {
            service.fail(&format!(
                "{about}: expected the service to listen on {host}, but it listens on {}",
                address.ip()
            ));
        }
    }
}

#[test]
fn the_health_check_responds_with_ok() {
    let service = Service::shared();
    expect_healthy(service.get("/health"));
    expect_healthy(service.get("/health").about("for the second time"));
}

#[test]
fn the_health_check_has_the_json_content_type() {
    let service = Service::shared();
    let response = service.get("/health").send().expect_status(200);
    response.expect_content_type("application/json");
}

#[test]
fn an_unknown_path_is_404() {
    let service = Service::shared();
    for path in [
        "/nowhere",
        "/",
        "/healthy",
        "/health/more",
        "/api/health",
        "/docs/health",
        "/favicon.ico",
    ] {
        service.get(path).send().expect_error(404, "path");
    }
    expect_healthy(service.get("/health").about("after a 404"));
}

#[test]
fn the_query_string_is_not_part_of_the_path() {
    let service = Service::shared();
    for query in ["from=monitor", "", "next=/a?b=c"] {
        expect_healthy(service.get(&format!("/health?{query}")));
    }
    service
        .get("/nowhere?next=/health")
        .send()
        .expect_error(404, "path");
}

#[test]
fn an_unknown_path_is_404_for_other_methods_too() {
    let service = Service::shared();
    for method in ["POST", "PUT", "DELETE"] {
        service
            .request(method, "/nowhere")
            .send()
            .expect_error(404, "path");
    }
}

#[test]
fn an_unread_body_is_not_mistaken_for_the_next_request() {
    let service = Service::shared();
    service.note("Send two requests on one connection: `curl -i -d 'a b' 127.0.0.1:8080/nowhere --next -i 127.0.0.1:8080/health`.");
    let mut connection = service.connect().expect("the service refused a connection");
    let first = b"POST /nowhere HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\nContent-Length: 3\r\n\r\na b";
    let second = b"GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    // The service may close the connection after its first response.
    let mut rest = Vec::new();
    connection
        .write_all(first)
        .and_then(|()| connection.read_exact(&mut [0; "HTTP/1.1".len()]))
        .and_then(|()| connection.write_all(second))
        .and_then(|()| connection.read_to_end(&mut rest))
        .ok();
    let rest = String::from_utf8_lossy(&rest);
    if rest.contains("HTTP/1.1 ") && !rest.contains("HTTP/1.1 200") {
        service.fail("GET /health on the same connection as a 404 with a body: expected status 200. Read each request's body, or close the connection");
    }
}

/// Checks that the service doesn't use 127.0.0.1 instead of `host`, which this machine may not have.
/// A correct service then fails to bind, and exits or logs the address.
#[track_caller]
fn expect_no_fallback_from(host: &str) {
    // A service that never starts would pass this check.
    drop(Service::shared());
    let service = Launch::new().env("HOST", host).spawn();
    let connect = || TcpStream::connect((Ipv4Addr::LOCALHOST, service.address().port())).ok();
    poll(PATIENCE, || {
        let has_tried = service.wait_for_exit(Duration::ZERO).is_some()
            || service.logs().iter().any(|line| line.contains(host));
        (has_tried || connect().is_some()).then_some(())
    });
    // A service may log its settings just before it listens.
    if poll(Duration::from_millis(250), connect).is_some() {
        service.fail(
            "the service listens on 127.0.0.1, but it has to listen on the address in the HOST \
             environment variable",
        );
    }
}

#[test]
fn the_service_listens_on_host() {
    let host = "127.0.0.2";
    // On Linux, all of 127.x.x.x is loopback. macOS only has 127.0.0.1.
    if !is_linux() {
        return expect_no_fallback_from(host);
    }
    let service = Launch::new().env("HOST", host).start();
    expect_host(&service, host, "with HOST set");
    expect_healthy(service.get("/health"));
}

#[test]
fn host_defaults_to_127_0_0_1() {
    let service = Launch::new().env_default("HOST", "127.0.0.1").start();
    expect_host(&service, "127.0.0.1", "without HOST");
    expect_healthy(service.get("/health"));
}

#[track_caller]
fn expect_invalid_ports(ports: &[&str]) {
    // If two services fell back to the default port at once, one would exit as if it were correct.
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = lock(&TURN);
    for port in ports {
        Launch::new()
            .env("PORT", port)
            .expect_config_error("PORT", &format!("with PORT={port}"));
    }
}

#[test]
fn a_port_that_is_not_a_number_is_a_configuration_error() {
    expect_invalid_ports(&["http", "20080x", "20080.5"]);
}

#[test]
fn a_port_that_is_out_of_range_is_a_configuration_error() {
    expect_invalid_ports(&["0", "65536", "85616", "-1"]);
}

#[test]
fn slow_clients_do_not_block_others() {
    let service = Service::shared();
    let connect = || service.connect().expect("the service refused a connection");
    service.note("In another terminal, keep a connection open: `nc 127.0.0.1 8080`.");
    let _idle = connect();
    expect_healthy(
        service
            .get("/health")
            .about("while another connection is idle"),
    );

    let mut slow = connect();
    slow.write_all(b"GET /health HTTP/1.1\r\nHo")
        .expect("the service closed a new connection");
    expect_healthy(
        service
            .get("/health")
            .about("while another request is incomplete"),
    );

    // A fixed pool of threads copes with a few slow clients.
    service.note("The test kept opening such connections, up to 100 of them.");
    let without_headers = ["", "GET /health HTTP/1.1\r\nHo"].repeat(33);
    // These come last, because gunicorn pauses briefly when it gives up on such a client.
    let without_body = "POST /nowhere HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{";
    let mut connections = Vec::new();
    for beginning in without_headers.into_iter().chain([without_body; 32]) {
        let mut slow = connect();
        slow.write_all(beginning.as_bytes())
            .expect("the service closed a new connection");
        connections.push(slow);
        expect_healthy(
            service
                .get("/health")
                .about("while many other clients are silent"),
        );
    }
}
