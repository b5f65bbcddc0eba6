use std::io::Write;
use std::net::IpAddr;

use blackbox::{Launch, Request, Service};
use conduit_api::ExpectError;

#[track_caller]
fn expect_healthy(request: Request<'_>) {
    request
        .send()
        .expect_status(200)
        .expect_json("/status", "ok");
}

/// Checks that the service's port is only open on `host`. Only Linux lists a process's sockets.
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
    let service = Service::start();
    expect_healthy(service.get("/health"));
    expect_healthy(service.get("/health").about("for the second time"));
}

#[test]
fn the_health_check_has_the_json_content_type() {
    let service = Service::start();
    let response = service.get("/health").send().expect_status(200);
    response.expect_content_type("application/json");
}

#[test]
fn the_query_string_is_not_part_of_the_path() {
    let service = Service::start();
    expect_healthy(service.get("/health?from=monitor"));
    service
        .get("/nowhere?next=/health")
        .send()
        .expect_error(404, "path");
}

#[test]
fn an_unknown_path_is_404() {
    let service = Service::start();
    for path in ["/nowhere", "/", "/healthy", "/health/more", "/api/health"] {
        service.get(path).send().expect_error(404, "path");
    }
    expect_healthy(service.get("/health").about("after a 404"));
}

#[test]
fn an_unknown_path_is_404_for_other_methods_too() {
    let service = Service::start();
    for method in ["POST", "PUT", "DELETE"] {
        service
            .request(method, "/nowhere")
            .send()
            .expect_error(404, "path");
    }
}

#[test]
fn the_service_listens_on_host() {
    // On Linux, all of 127.x.x.x is loopback. Other systems only have 127.0.0.1.
    let host = if cfg!(target_os = "linux") {
        "127.0.0.2"
    } else {
        "127.0.0.1"
    };
    let service = Launch::new().env("HOST", host).start();
    expect_host(&service, host, "with HOST set");
    expect_healthy(service.get("/health"));
}

#[test]
fn host_defaults_to_127_0_0_1() {
    let service = Launch::new().env_remove("HOST").start();
    expect_host(&service, "127.0.0.1", "without HOST");
    expect_healthy(service.get("/health"));
}

#[test]
fn a_port_that_is_not_a_number_is_a_configuration_error() {
    for port in ["http", "20080x", "20080.5"] {
        Launch::new()
            .env("PORT", port)
            .expect_config_error("PORT", &format!("with PORT={port}"));
    }
}

#[test]
fn a_port_that_is_out_of_range_is_a_configuration_error() {
    for port in ["0", "65536", "-1"] {
        Launch::new()
            .env("PORT", port)
            .expect_config_error("PORT", &format!("with PORT={port}"));
    }
}

#[test]
fn slow_clients_do_not_block_others() {
    let service = Service::start();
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
}
