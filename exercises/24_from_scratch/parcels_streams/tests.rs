use std::time::{Duration, Instant};

use parcels_tests::proto::ScanStatus::{Delivered, InTransit, PickedUp};
use parcels_tests::proto::{PlanRouteRequest, Route, Scan, WatchParcelRequest};
use parcels_tests::{
    Call, Client, Code, Demo, Incoming, Port, ROUTING_TIMEOUT, Routing, Service, Shared, Signal,
    System, check, check_eq, create, estimate, fail, get, note, retry, scan, unique_id, wait,
    watch,
};

type Stream = Call<WatchParcelRequest>;

const ROUTE: Route = Route { hours: 36 };

fn system() -> Shared {
    System::shared(System::plain)
}

#[track_caller]
fn expect_scan(stream: &Stream, wanted: &Scan) {
    let expected = "a stream must send each scan after after_sequence once, in order";
    check_eq(&stream.next_message(expected), wanted, expected);
}

#[track_caller]
fn expect_scans_and_end(stream: &Stream, scans: &[Scan]) {
    for scan in scans {
        expect_scan(stream, scan);
    }
    stream.ends_with(Code::Ok, "a stream must end with OK after the delivery");
}

#[track_caller]
fn expect_watchers(client: &Client, id: &str, count: u32, expected: &str) {
    retry(expected, || {
        (client.send(get(id)).ok().watchers == count).then_some(())
    });
}

/// Waits until the parcel has `count` streams, of which `newest` was opened last.
#[track_caller]
fn expect_open(client: &Client, id: &str, newest: &Stream, count: u32) {
    retry("watchers must count the parcel's open streams", || {
        if newest.has_ended() {
            let expected = "a stream must stay open until the delivery";
            fail(expected, newest.status(expected));
        }
        (client.send(get(id)).ok().watchers == count).then_some(())
    });
}

/// Returns a parcel with more scans than fit in the buffers of a stream that isn't being read.
#[track_caller]
fn parcel_with_long_history(client: &Client) -> String {
    let id = client.new_parcel();
    let request = scan(&id, InTransit, &"x".repeat(8000));
    for call in [(); 100].map(|()| client.send(request.clone())) {
        call.ok();
    }
    id
}

/// Checks the deadline that an estimate from `client` passes on.
#[track_caller]
fn expect_timeout(routing: &Routing, client: &Client, id: &str, limit: Duration, expected: &str) {
    let start = Instant::now();
    let call = client.send(estimate(id));
    let plan = routing.call_for(&call);

    // Some libraries round a timeout up, on each hop.
    let allowed = limit.mul_f64(0.89).saturating_sub(start.elapsed())..=limit.mul_f64(1.02);
    match plan.timeout() {
        Some(timeout) => check(
            allowed.contains(&timeout),
            expected,
            format!("{timeout:.1?} instead of {limit:?}"),
        ),
        None => fail(expected, "It has no deadline."),
    }

    plan.reply(ROUTE);
    call.ok();
}

#[track_caller]
fn expect_canceled(plan: &Incoming<PlanRouteRequest>, when: &str) {
    wait(&format!("PlanRoute must be canceled when {when}"), || {
        plan.is_canceled().then_some(())
    });
}

#[test]
fn a_stream_replays_the_scans_after_a_sequence_number() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    let scans =
        [PickedUp, InTransit, Delivered].map(|status| client.send(scan(&id, status, "Kiel")).ok());

    for after in 0..=3 {
        expect_scans_and_end(&client.send(watch(&id, after)), &scans[after as usize..]);
    }
    expect_watchers(
        client,
        &id,
        0,
        "a stream that has ended must not count as a watcher",
    );
}

#[test]
fn a_stream_needs_an_existing_parcel_and_scan() {
    let system = system();
    let client = &system.client;
    client
        .send(watch(&unique_id(), 0))
        .fails(Code::NotFound, "watching an unknown parcel");

    let id = client.new_parcel();
    for (status, after) in [(PickedUp, 2), (InTransit, u32::MAX), (Delivered, 4)] {
        client.send(scan(&id, status, "Kiel")).ok();
        client
            .send(watch(&id, after))
            .fails(Code::OutOfRange, "resuming after a scan that doesn't exist");
    }
    expect_watchers(
        client,
        &id,
        0,
        "a rejected stream must not count as a watcher",
    );
}

#[test]
fn every_stream_gets_each_new_scan_of_its_parcel() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    let other = client.new_parcel();
    let streams: Vec<Stream> = (0..50).map(|_| client.send(watch(&id, 0))).collect();
    expect_open(client, &id, &streams[49], 50);

    expect_watchers(client, &other, 0, "each parcel must count its own watchers");
    client.send(scan(&other, Delivered, "Rome")).ok();

    let mut newer = scan(&id, InTransit, "Kiel");
    newer.status = 7;
    newer.celsius = Some(0);
    for request in [
        scan(&id, PickedUp, "Köln"),
        newer,
        scan(&id, Delivered, "Oslo"),
    ] {
        let recorded = client.send(request).ok();
        for stream in &streams {
            expect_scan(stream, &recorded);
        }
    }

    for stream in &streams {
        expect_scans_and_end(stream, &[]);
    }
    expect_watchers(
        client,
        &id,
        0,
        "a stream that has ended must not count as a watcher",
    );
}

#[test]
fn no_scan_is_lost_while_a_stream_starts() {
    let system = system();
    let client = &system.client;
    let scanner = client.with_new_connection();
    let id = client.new_parcel();

    let mut streams = Vec::new();
    let mut calls = Vec::new();
    for _ in 0..20 {
        calls.push(scanner.send(scan(&id, InTransit, "Kiel")));
        streams.push(client.send(watch(&id, 0)));
        scanner.send(scan(&id, InTransit, "Kiel")).ok();
    }
    for call in calls {
        call.ok();
    }
    scanner.send(scan(&id, Delivered, "Oslo")).ok();

    let scans = client.send(get(&id)).ok().scans;
    for stream in &streams {
        expect_scans_and_end(stream, &scans);
    }
}

#[test]
fn a_slow_client_misses_nothing_and_delays_nobody() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    let slow_client = client.with_new_connection();
    let slow = slow_client.send_paused(watch(&id, 0));
    let fast = client.send(watch(&id, 0));
    expect_open(client, &id, &fast, 2);

    let request = scan(&id, InTransit, &"x".repeat(8000));
    let subject = "RecordScan while a watcher isn't reading";
    let mut scans = Vec::new();
    for _ in 0..30 {
        let calls = [(); 10].map(|()| client.send(request.clone()));
        scans.extend(calls.iter().map(|call| call.succeeds(subject)));
    }
    scans.sort_by_key(|scan| scan.sequence);

    // This stream is still in the middle of the stored scans when the last one arrives.
    let late = slow_client.send_paused(watch(&id, 0));
    expect_open(client, &id, &late, 3);
    scans.push(client.send(scan(&id, Delivered, "Oslo")).succeeds(subject));
    expect_scans_and_end(&fast, &scans);

    for stream in [slow, late] {
        note("A client that hasn't read its stream so far starts to.");
        stream.resume();
        expect_scans_and_end(&stream, &scans);
    }
}

#[test]
fn a_client_that_leaves_is_no_longer_a_watcher() {
    let system = system();
    let client = &system.client;
    let leaving = client.with_new_connection();
    let id = client.new_parcel();
    client.send(scan(&id, PickedUp, "Kiel")).ok();

    leaving.send(watch(&id, 1));
    let canceled = client.send(watch(&id, 1));
    let remaining = client.send(watch(&id, 1));
    expect_open(client, &id, &remaining, 3);

    canceled.cancel();
    expect_watchers(client, &id, 2, "watchers must drop when a client cancels");
    leaving.disconnect();
    expect_watchers(
        client,
        &id,
        1,
        "watchers must drop when a client disconnects",
    );

    let last = client.send(scan(&id, Delivered, "Oslo")).ok();
    expect_scans_and_end(&remaining, &[last]);
}

#[test]
fn a_slow_client_that_leaves_is_no_longer_a_watcher() {
    let system = system();
    let client = &system.client;
    let id = parcel_with_long_history(client);

    let slow_client = client.with_new_connection();
    let slow = slow_client.send_paused(watch(&id, 0));
    expect_open(client, &id, &slow, 1);
    note("The client isn't reading, so the service is still sending the stored scans.");

    slow.cancel();
    expect_watchers(
        client,
        &id,
        0,
        "watchers must drop when a client cancels while it's behind",
    );
}

#[test]
fn an_estimate_comes_from_the_routing_service() {
    let system = system();
    let client = &system.client;
    let id = unique_id();
    client
        .send(estimate(&id))
        .fails(Code::NotFound, "an estimate for an unknown parcel");

    let mut request = create(&id);
    request.destination = "Tromsø".into();
    client.send(request).ok();

    let mut connections = Vec::new();
    for (origin, hours) in [("", 300), ("Köln", 48), ("Kiel", 0)] {
        if !origin.is_empty() {
            client.send(scan(&id, InTransit, origin)).ok();
        }
        let call = client.send(estimate(&id));
        let plan = system.routing.call_for(&call);
        let wanted = PlanRouteRequest {
            origin: origin.into(),
            destination: "Tromsø".into(),
        };
        check_eq(
            &plan.request,
            &wanted,
            "PlanRoute must get the latest location and the destination",
        );

        plan.reply(Route { hours });
        check_eq(
            &call.ok().hours,
            &hours,
            "an estimate must have the route's hours",
        );
        connections.push(plan.peer);
    }

    connections.dedup();
    check(
        connections.len() == 1,
        "all calls to the routing service must share one channel",
        format!("3 calls used {} connections.", connections.len()),
    );
}

#[test]
fn a_slow_estimate_delays_no_other_call() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    let slow = client.send(estimate(&id));
    let held = system.routing.call_for(&slow);

    client
        .send(scan(&id, PickedUp, "Kiel"))
        .succeeds("a scan during an estimate");
    let fast = client.send(estimate(&id));
    system.routing.call_for(&fast).reply(Route { hours: 1 });
    check_eq(&fast.ok().hours, &1, "each estimate must get its own route");

    held.reply(Route { hours: 2 });
    check_eq(&slow.ok().hours, &2, "each estimate must get its own route");
}

#[test]
fn the_routing_services_errors_are_translated() {
    let system = system();
    let id = system.client.new_parcel();

    for code in (1..).map_while(|number| Code::try_from(number).ok()) {
        let wanted = match code {
            Code::NotFound => Code::FailedPrecondition,
            Code::DeadlineExceeded => Code::DeadlineExceeded,
            _ => Code::Unavailable,
        };
        let call = system.client.send(estimate(&id));
        system.routing.call_for(&call).fail(code);

        if let Some(plan) = system
            .routing
            .call_unless_ended(&call, "an estimate must end when PlanRoute fails")
        {
            fail("an estimate must call PlanRoute only once", plan);
        }
        call.fails(wanted, &format!("an estimate that gets {code}"));
    }
}

#[test]
fn the_routing_service_may_start_later() {
    let port = Port::reserve();
    note("Nothing listens on ROUTING_ADDR.");
    let service = Service::start(&[("ROUTING_ADDR", format!("127.0.0.1:{}", port.number()))]);
    let client = service.client();
    let id = client.new_parcel();
    client
        .send(estimate(&id))
        .fails(Code::Unavailable, "an estimate without a routing service");

    note("The routing service starts.");
    let routing = Routing::start_on(&port);
    let expected = "estimates must work once the routing service is up";
    retry(expected, || {
        let call = client.send(estimate(&id));
        routing.call_unless_ended(&call, expected)?.reply(ROUTE);
        call.outcome().ok()
    });
}

#[test]
fn the_callers_deadline_is_passed_on() {
    let system = system();
    let id = system.client.new_parcel();

    for limit in [20, 60].map(Duration::from_secs) {
        let client = system.client.with_timeout(limit);
        expect_timeout(
            &system.routing,
            &client,
            &id,
            limit,
            "PlanRoute must get the time that the caller has left",
        );
    }
}

#[test]
fn the_deadline_is_at_most_the_routing_timeout() {
    let system = system();
    let id = system.client.new_parcel();
    let patient = system.client.with_timeout(Duration::from_secs(3600));

    for client in [&system.client, &patient] {
        expect_timeout(
            &system.routing,
            client,
            &id,
            ROUTING_TIMEOUT,
            "PlanRoute must get ROUTING_TIMEOUT_MS if the caller has more time",
        );
    }
}

#[test]
fn the_routing_timeout_is_five_seconds_by_default() {
    let routing = Routing::start();
    let service = Service::start(&[("ROUTING_ADDR", routing.address().to_string())]);
    let client = service.client();
    let id = client.new_parcel();

    expect_timeout(
        &routing,
        &client,
        &id,
        Duration::from_secs(5),
        "PlanRoute must get 5 s if ROUTING_TIMEOUT_MS isn't set",
    );
}

#[test]
fn a_routing_service_that_hangs_is_deadline_exceeded() {
    let system = System::with_env(vec![("ROUTING_TIMEOUT_MS", "200".into())]);
    let id = system.client.new_parcel();

    note("ROUTING_TIMEOUT_MS is 200, and the routing service never responds.");
    system.client.send(estimate(&id)).fails(
        Code::DeadlineExceeded,
        "an estimate that outlasts ROUTING_TIMEOUT_MS",
    );
}

#[test]
fn a_caller_that_leaves_cancels_its_own_call_to_routing() {
    let system = system();
    let id = system.client.new_parcel();
    let remaining = system.client.send(estimate(&id));
    let held = system.routing.call_for(&remaining);

    for client in [
        system.client.clone(),
        system.client.with_timeout(Duration::from_secs(60)),
    ] {
        let call = client.send(estimate(&id));
        let plan = system.routing.call_for(&call);
        call.cancel();
        expect_canceled(&plan, "the caller cancels");
    }

    let leaving = system.client.with_new_connection();
    let plan = system.routing.call_for(&leaving.send(estimate(&id)));
    leaving.disconnect();
    expect_canceled(&plan, "the caller disconnects");

    held.reply(ROUTE);
    remaining.succeeds("an estimate whose caller is still waiting");
}

#[test]
fn an_expired_deadline_cancels_the_call_to_routing() {
    let system = system();
    let id = system.client.new_parcel();
    let expected = "an estimate with less than a second left must call PlanRoute too";

    // On a busy machine, the deadline can pass before the service gets to make its call.
    let limit = Duration::from_millis(600);
    let plan = retry(expected, || {
        let call = system.client.with_timeout(limit).send(estimate(&id));
        system.routing.call_unless_ended(&call, expected)
    });

    let is_within_limit = plan
        .timeout()
        .is_some_and(|timeout| timeout <= limit.mul_f64(1.1));
    check(
        is_within_limit,
        "PlanRoute must get the time that the caller has left",
        &plan,
    );
    expect_canceled(&plan, "the caller's deadline passes");
}

#[test]
fn only_the_request_id_is_passed_on() {
    let system = system();
    let id = system.client.new_parcel();
    let client = system.client.with_metadata("x-request-id", "r42");

    let call = client
        .with_metadata("authorization", "Bearer abc")
        .with_metadata("x-shop-key", "def")
        .send(estimate(&id));
    let plan = system.routing.call_for(&call);
    check(
        plan.metadata("x-request-id").as_deref() == Some("r42"),
        "PlanRoute must get the caller's x-request-id",
        &plan,
    );
    for key in ["authorization", "x-shop-key"] {
        check(
            plan.metadata(key).is_none(),
            "PlanRoute must not get the caller's other metadata",
            format!("It got {key}."),
        );
    }
    plan.reply(ROUTE);

    let anonymous = system.routing.call_for(&system.client.send(estimate(&id)));
    check(
        anonymous.metadata("x-request-id").as_deref() != Some("r42"),
        "PlanRoute must not get another call's x-request-id",
        &anonymous,
    );
    anonymous.reply(ROUTE);
}

#[test]
fn the_new_methods_return_the_request_id() {
    let system = system();
    let id = system.client.new_parcel();
    let client = system.client.with_metadata("x-request-id", "r42");
    let expect_request_id = |actual: Option<String>| {
        check_eq(
            actual.as_deref().unwrap_or("no x-request-id"),
            "r42",
            "every response must have the x-request-id of its call",
        );
    };

    let call = client.send(estimate(&id));
    system.routing.call_for(&call).fail(Code::Internal);
    expect_request_id(call.metadata("x-request-id"));

    client.send(scan(&id, Delivered, "Oslo")).ok();
    for request in [watch(&id, 0), watch(&unique_id(), 0)] {
        expect_request_id(client.send(request).metadata("x-request-id"));
    }
}

#[test]
fn concurrent_calls_keep_their_own_request_ids() {
    let system = system();
    let id = system.client.new_parcel();
    let estimates = ["r1", "r2"].map(|request_id| {
        let client = system.client.with_metadata("x-request-id", request_id);
        let call = client.send(estimate(&id));
        let plan = system.routing.call_for(&call);
        (request_id, call, plan)
    });

    for (request_id, call, plan) in estimates {
        plan.reply(ROUTE);

        let actual = call.metadata("x-request-id");
        check_eq(
            actual.as_deref().unwrap_or("no x-request-id"),
            request_id,
            "calls that overlap must each get their own x-request-id back",
        );
    }
}

#[test]
fn an_idle_service_exits_on_sigterm() {
    note("ROUTING_ADDR isn't set.");
    let service = Service::start(&[]);
    let client = service.client();
    client.new_parcel();

    service.signal(Signal::Term);
    service.expect_clean_exit();
}

#[test]
fn a_shutdown_ends_streams_and_finishes_unary_calls() {
    let system = System::plain();
    let client = &system.client;
    let ids = [client.new_parcel(), client.new_parcel()];
    let mut streams = Vec::new();
    for (id, count) in [(&ids[0], 1), (&ids[0], 2), (&ids[1], 1)] {
        let stream = client.send(watch(id, 0));
        expect_open(client, id, &stream, count);
        streams.push(stream);
    }
    let call = client.send(estimate(&ids[0]));
    let plan = system.routing.call_for(&call);

    system.service.signal(Signal::Term);
    for stream in streams {
        stream.ends_with(
            Code::Unavailable,
            "SIGTERM must end each stream with UNAVAILABLE",
        );
    }
    system.expect_draining(&ids[0]);

    // This returns early only if the service exits without waiting for the call.
    system.service.process().wait(Duration::from_millis(2200));
    plan.reply(ROUTE);
    call.succeeds("an estimate that was in flight at SIGTERM");
    system.service.expect_clean_exit();
}

#[test]
fn a_call_that_cannot_end_does_not_prevent_the_exit() {
    let system = System::with_env(vec![
        ("SHUTDOWN_TIMEOUT_MS", "200".into()),
        ("ROUTING_TIMEOUT_MS", "4000".into()),
    ]);
    let client = &system.client;
    let id = parcel_with_long_history(client);

    let stalled = client.with_new_connection().send_paused(watch(&id, 0));
    expect_open(client, &id, &stalled, 1);
    let start = Instant::now();
    let call = client.send(estimate(&id));
    let _held = system.routing.call_for(&call);
    note("SHUTDOWN_TIMEOUT_MS is 200. The watcher isn't reading, and PlanRoute hangs.");

    system.service.signal(Signal::Term);
    let was_signaled_early = start.elapsed() < Duration::from_secs(1);
    system.service.expect_clean_exit();

    // Both timers run in the service, so their order doesn't depend on the machine's speed.
    let expected = "a call must be cut off after SHUTDOWN_TIMEOUT_MS";
    if was_signaled_early && call.status(expected).code == Code::DeadlineExceeded {
        fail(
            expected,
            "It went on until ROUTING_TIMEOUT_MS, which is 4000.",
        );
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Demo::default().with_routing().run();
}
