mod registry;
mod scenario;

use std::net::{SocketAddr, TcpStream};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use conduit_api::has_stopped_accepting;
use conduit_system::is_starting;
use fault_injection::balancer::Balancer;
use fault_injection::fake::Reply;
use fault_injection::tcp::Proxy;
use http_tests::{
    Database, PATIENCE, Port, STARTUP_LIMIT, Service, advise, is_linux, json, poll, section,
};
use registry::{
    DELAY, GRACE, HEARTBEAT, NEVER, QUIET, Registry, SERVICE_PATH, TIMEOUT, URL, is_delete, is_put,
    patient, terminate,
};
use scenario::Scenario;

#[track_caller]
fn expect_serving(service: &Service, about: &str) {
    service
        .get("/api/tags")
        .about(about)
        .send()
        .expect_status(200);
}

#[track_caller]
fn expect_readiness(service: &Service, status: u16, about: &str) {
    let has_status = || {
        service
            .get("/ready")
            .attempt()
            .is_ok_and(|it| it.status() == status)
    };
    poll(PATIENCE, || has_status().then_some(()));
    service
        .get("/ready")
        .about(about)
        .send()
        .expect_status(status);
}

#[test]
fn a_replica_registers_its_address_once_it_is_ready() {
    let database = Database::create();
    let proxy = Proxy::start(database.address());
    let registry = Registry::working();

    // The gateway may send a request before it has responded to the registration.
    let (sender, was_listening) = mpsc::channel();
    registry.fake.script(move |call| {
        let address = call.path().rsplit('/').next().unwrap_or_default();
        let accepts = |it: SocketAddr| it.ip().is_loopback() && TcpStream::connect(it).is_ok();
        sender.send(address.parse().is_ok_and(accepts)).ok();
        Reply::status(204)
    });

    proxy.stall();
    let service = registry
        .replica(&database)
        .env("HOST", if is_linux() { "127.0.0.2" } else { "127.0.0.1" })
        .env(HEARTBEAT, NEVER)
        .env("DATABASE_TIMEOUT_MS", NEVER)
        .env("DATABASE_URL", database.url_via(proxy.address()))
        .spawn();
    service.note("The test held back the database's responses during the startup.");
    poll(STARTUP_LIMIT, || {
        (proxy.accepted() > 0 || !is_starting(&service)).then_some(())
    });
    registry.expect_no_call(
        &service,
        "expected no registration before the migrations have run",
        |_| true,
    );

    proxy.resume();
    service.wait_until_ready();
    let expected = "expected a PUT to the registry as soon as the API is ready, but got none";
    let call = registry.expect_call(&service, expected, is_put);
    registry.expect_own_path(&service, &call);
    if was_listening.try_recv() != Ok(true) {
        service.fail("expected the port to accept connections by the time that the API registers");
    }

    let content_type = call.header("Content-Type").unwrap_or("no Content-Type");
    if call.json() != json!({"canary": false}) || !content_type.starts_with("application/json") {
        print!(
            "{}",
            section("Expected:", &[r#"application/json, {"canary": false}"#])
        );
        print!(
            "{}",
            section("Actual:", &[format!("{content_type}, {}", call.body)])
        );
        service.fail("expected the PUT to have the JSON body from the statement");
    }
}

#[test]
fn heartbeats_continue_at_their_interval_whatever_the_registry_responds() {
    let registry = Registry::working();
    registry.fake.script(|call| match call.number {
        1..=2 | 6..=7 => Reply::status(204),
        3 => Reply::status(503),
        4 => Reply::status(404),
        5 => Reply::Close,
        _ => Reply::status(500),
    });
    let launch = registry.replica(&Database::create());
    let started = Instant::now();
    let service = launch.start();

    let first = registry.expect_registration(&service);
    let expected = "with REGISTRY_HEARTBEAT_MS=100: expected the PUT to be repeated, but it wasn't";
    registry.expect_call(&service, expected, |call| call.number == 3);
    let expected = "expected the heartbeats to continue after one has failed, but they stopped";
    registry.expect_call(&service, expected, |call| call.number == 8);
    thread::sleep(QUIET);

    let calls = registry.fake.calls();
    for call in &calls {
        registry.expect_own_path(&service, call);
        if !is_put(call) || call.json() != first.json() {
            registry.fail(
                &service,
                "expected every heartbeat to be the same PUT as the first",
            );
        }
    }
    // A client may resend the call whose connection was closed.
    if calls.len() as u128 > started.elapsed().as_millis() / 100 + 3 {
        registry.fail(
            &service,
            "with REGISTRY_HEARTBEAT_MS=100: expected at most ten calls a second",
        );
    }
}

#[test]
fn a_replica_outlives_the_registry_and_registers_again() {
    let port = Port::reserve();
    let url = format!("http://127.0.0.1:{}{SERVICE_PATH}", port.number());
    let replica = conduit_system::replica(&Database::create(), "API");
    let advice = advise("Nothing was listening at REGISTRY_URL.");
    let service = patient(replica, &url).start();
    drop(advice);

    for expected in [
        "expected the API to register with a registry that started after it",
        "expected the API to register again after the registry was restarted",
    ] {
        let about = "while the registry refuses connections";
        service.wait_for_exit(QUIET);
        expect_readiness(&service, 200, about);
        expect_serving(&service, about);

        let registry = Registry::working();
        let entrance = Balancer::start_on(port.number()).expect("the port is reserved");
        entrance.add("registry", registry.fake.address());
        registry.expect_call(&service, expected, is_put);
    }
}

#[test]
fn a_silent_registry_delays_no_request() {
    let registry = Registry::replying(Reply::Hold);
    let _advice = advise("The registry didn't respond. The API must serve without waiting for it.");
    let service = registry.replica(&Database::create()).start();
    registry.expect_registration(&service);

    let about = "while the registration has no response";
    expect_readiness(&service, 200, about);
    expect_serving(&service, about);
}

#[test]
fn an_unanswered_heartbeat_times_out() {
    let registry = Registry::replying(Reply::Hold);
    let service = registry
        .replica(&Database::create())
        .env(TIMEOUT, "300")
        .start();
    registry.expect_registration(&service);

    let expected = "with REGISTRY_TIMEOUT_MS=300: expected the API to give up on a silent registry";
    let abandoned = registry.expect_call(&service, expected, |call| call.abandoned.is_some());
    let expected = "expected the heartbeats to continue after one has timed out, but they stopped";
    registry.expect_call(&service, expected, |call| call.number > abandoned.number);
}

#[test]
fn the_registry_settings_are_validated() {
    let launch = Registry::working().replica(&Database::create());
    for (name, value) in [
        (URL, "gateway/services/blog"),
        (HEARTBEAT, "0"),
        (TIMEOUT, "soon"),
    ] {
        let launch = launch.clone().env(name, value);
        launch.expect_config_error(name, &format!("with {name}={value}"));
    }
}

#[test]
fn a_stopping_replica_leaves_the_registry_and_keeps_serving() {
    let registry = Registry::working();
    let service = registry
        .replica(&Database::create())
        .env(HEARTBEAT, NEVER)
        .start();
    registry.expect_registration(&service);

    terminate(&service);
    registry.expect_deregistration(&service);
    service.wait_for_exit(QUIET);
    expect_serving(&service, "during SHUTDOWN_DELAY_MS");
}

#[test]
fn no_heartbeat_follows_the_deregistration() {
    let registry = Registry::working();
    let service = registry
        .replica(&Database::create())
        .env(HEARTBEAT, "50")
        .start();
    registry.expect_registration(&service);

    terminate(&service);
    let delete = registry.expect_deregistration(&service);
    let expected = "expected no PUT after the DELETE, because it registers the replica again";
    registry.expect_no_call(&service, expected, |call| {
        is_put(call) && call.number > delete.number
    });
}

#[test]
fn the_deregistration_waits_for_a_heartbeat_in_flight() {
    let registry = Registry::working();
    registry.fake.script(|call| match call.number {
        2 => Reply::Hold,
        _ => Reply::status(204),
    });
    let service = registry.replica(&Database::create()).start();
    let expected = "with REGISTRY_HEARTBEAT_MS=100: expected the PUT to be repeated, but it wasn't";
    let heartbeat = registry.expect_call(&service, expected, |call| call.number == 2);

    terminate(&service);
    let about = "after SIGTERM, while a heartbeat is in flight";
    expect_readiness(&service, 503, about);
    expect_serving(&service, about);
    let expected =
        "expected no DELETE while a PUT is in flight, because the registry may handle the PUT last";
    registry.expect_no_call(&service, expected, is_delete);

    registry.fake.release(&heartbeat, Reply::status(204));
    registry.expect_deregistration(&service);
}

#[test]
fn the_delay_starts_after_the_deregistration() {
    let registry = Registry::working();
    registry.fake.script(|call| {
        if is_delete(call) {
            Reply::Hold
        } else {
            Reply::status(204)
        }
    });
    let service = registry
        .replica(&Database::create())
        .env(DELAY, "300")
        .start();
    registry.expect_registration(&service);

    terminate(&service);
    let delete = registry.expect_deregistration(&service);
    service.wait_for_exit(2 * QUIET);
    expect_serving(
        &service,
        "while the DELETE has no response, with SHUTDOWN_DELAY_MS=300",
    );

    let released = Instant::now();
    registry.fake.release(&delete, Reply::status(204));
    let has_stopped = || {
        thread::sleep(Duration::from_millis(20));
        has_stopped_accepting(&service).then_some(())
    };
    poll(PATIENCE, has_stopped);
    if released.elapsed() < Duration::from_millis(300) {
        service.fail("with SHUTDOWN_DELAY_MS=300: expected the API to serve for that long after the DELETE's response");
    }
    service.expect_clean_exit(PATIENCE, "after the deregistration and the delay");
}

#[test]
fn a_failed_deregistration_does_not_prevent_a_clean_exit() {
    let database = Database::create();
    for (reply, about) in [
        (
            Reply::Close,
            "after the registry closed the DELETE's connection",
        ),
        (
            Reply::Hold,
            "after the DELETE got no response within REGISTRY_TIMEOUT_MS",
        ),
    ] {
        let registry = Registry::working();
        registry.fake.script(move |call| {
            if is_delete(call) {
                reply.clone()
            } else {
                Reply::status(204)
            }
        });
        let service = registry
            .replica(&database)
            .env(TIMEOUT, "1000")
            .env(DELAY, "0")
            .start();
        registry.expect_registration(&service);

        terminate(&service);
        service.expect_clean_exit(PATIENCE, about);
        registry.expect_deregistration(&service);
    }
}

#[test]
fn the_grace_period_includes_the_deregistration() {
    let registry = Registry::replying(Reply::Hold);
    let service = registry
        .replica(&Database::create())
        .env(DELAY, "0")
        .env(GRACE, "1")
        .start();
    registry.expect_registration(&service);

    terminate(&service);
    if service.wait_for_exit(PATIENCE).is_none() {
        registry.fail(
            &service,
            "with a silent registry and SHUTDOWN_GRACE_SECONDS=1: expected the API to exit",
        );
    }
}

#[test]
fn a_worker_never_registers() {
    let registry = Registry::working();
    let notifier = conduit_system::notifier();
    let worker = conduit_system::worker(&Database::create(), &notifier);
    let worker = patient(worker, &registry.url()).env(DELAY, "0").start();
    expect_readiness(&worker, 200, "on a worker");

    let expected = "expected a worker not to call the registry, because it can't serve the API";
    registry.expect_no_call(&worker, expected, |_| true);
    terminate(&worker);
    worker.expect_clean_exit(PATIENCE, "after SIGTERM to a worker");
    registry.expect_no_call(&worker, expected, |_| true);
}

#[test]
fn a_rolling_restart_fails_no_request_behind_the_stand_in() {
    Scenario::RollingRestart.check_conduit();
}

#[test]
fn requests_recover_from_a_crash_behind_the_stand_in() {
    Scenario::Crash.check_conduit();
}

#[test]
fn a_rolling_restart_fails_no_request_behind_your_gateway() {
    Scenario::RollingRestart.check_gateway();
}

#[test]
fn requests_recover_from_a_crash_behind_your_gateway() {
    Scenario::Crash.check_gateway();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    conduit_system::gateway::serve();
}
