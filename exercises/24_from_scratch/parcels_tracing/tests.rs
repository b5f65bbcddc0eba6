use std::iter;
use std::time::{Duration, Instant};

use parcels_tests::proto::ScanStatus::{Delivered, PickedUp};
use parcels_tests::proto::{PlanRouteRequest, Route};
use parcels_tests::{
    Code, Demo, Dependency, ExportRequest, Incoming, Pki, Port, ROUTING, Routing, Rpc, SCANNER,
    Shared, Signal, Span, SpanKind, System, TraceContext, check, check_eq, create, estimate, fail,
    get, health, note, scan, unique_id, wait, wait_up_to,
};

const ROUTE: Route = Route { hours: 36 };
const SERVICE_NAME: &str = "tracking-eu";

/// How long a service may take to give up on its collector, even on a busy machine.
const FLUSH_ALLOWANCE: Duration = Duration::from_secs(14);

fn system() -> Shared {
    System::shared(|| System::traced(vec![("OTEL_SERVICE_NAME", SERVICE_NAME.into())]))
}

fn endpoint(port: u16) -> (&'static str, String) {
    (
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        format!("http://127.0.0.1:{port}"),
    )
}

fn no_scheduled_export() -> (&'static str, String) {
    ("OTEL_BSP_SCHEDULE_DELAY", "600000".into())
}

fn unsampled() -> TraceContext {
    TraceContext {
        is_sampled: false,
        ..TraceContext::random()
    }
}

#[track_caller]
fn server_span(system: &System, trace: &TraceContext) -> Span {
    system.collector.span(
        "a call must have a SERVER span in its caller's trace",
        |span| span.trace_id == trace.trace_id && span.kind == SpanKind::Server,
    )
}

#[track_caller]
fn client_span(system: &System, trace: &TraceContext) -> Span {
    system.collector.span(
        "PlanRoute must have a CLIENT span in the caller's trace",
        |span| span.trace_id == trace.trace_id && span.kind == SpanKind::Client,
    )
}

/// Makes a call in a new trace, and checks and returns its server span.
#[track_caller]
fn traced_call<R: Rpc>(system: &System, request: R) -> Span {
    let trace = TraceContext::random();
    system
        .client
        .with_trace(&trace)
        .send(request)
        .status("a traced call must respond");

    let span = server_span(system, &trace);
    check_eq(
        span.name.as_str(),
        &R::PATH[1..],
        "a span must be named after its method",
    );
    check(
        span.parent_id == trace.span_id,
        "a server span's parent must be the caller's span",
        &span,
    );
    span
}

/// Returns the spans of the calls so far, which are exported no later than that of a new call.
#[track_caller]
fn all_spans(system: &System) -> Vec<Span> {
    traced_call(system, get(&unique_id()));
    system.collector.spans()
}

#[track_caller]
fn expect_no_spans(system: &System, trace: &TraceContext, expected: &str) {
    for span in all_spans(system) {
        check(span.trace_id != trace.trace_id, expected, span);
    }
}

#[track_caller]
fn context_of(plan: &Incoming<PlanRouteRequest>) -> TraceContext {
    match plan
        .metadata("traceparent")
        .and_then(|header| TraceContext::parse(&header))
    {
        Some(context) => context,
        None => fail("PlanRoute must get one valid traceparent", plan),
    }
}

#[track_caller]
fn expect_descendant(system: &System, client: &Span, server: &Span) {
    let spans = all_spans(system);
    let parent = |child: &&Span| spans.iter().find(|span| span.span_id == child.parent_id);
    let mut ancestors = iter::successors(Some(client), parent).take(spans.len());

    let is_descendant = ancestors.any(|span| span.parent_id == server.span_id);
    check(
        is_descendant,
        "the client span must be a descendant of the server span",
        format!("{client}\n{server}"),
    );
}

#[track_caller]
fn expect_parcel_id(span: &Span, id: &str) {
    let actual = span
        .attributes
        .get("parcel.id")
        .map_or("no such attribute", String::as_str);
    check_eq(
        actual,
        id,
        "a server span must have the attribute parcel.id",
    );
}

#[test]
fn each_call_has_one_server_span_in_its_callers_trace() {
    let system = system();
    let id = unique_id();
    let spans = [
        traced_call(&system, create(&id)),
        traced_call(&system, scan(&id, PickedUp, "Kiel")),
        traced_call(&system, get(&id)),
        traced_call(&system, estimate(&unique_id())),
    ];

    let exported = all_spans(&system);
    for span in spans {
        check_eq(
            span.service.as_str(),
            SERVICE_NAME,
            "service.name must come from OTEL_SERVICE_NAME",
        );

        let count = exported
            .iter()
            .filter(|it| it.trace_id == span.trace_id && it.kind == SpanKind::Server)
            .count();
        check_eq(&count, &1, "a call must have only one server span");
    }
}

#[test]
fn a_call_without_a_valid_traceparent_starts_a_new_trace() {
    let system = system();
    let zero_trace = TraceContext {
        trace_id: "0".repeat(32),
        ..TraceContext::random()
    };
    let zero_parent = TraceContext {
        span_id: "0".repeat(16),
        ..TraceContext::random()
    };
    let mut clients = vec![system.client.clone(); 5];
    clients.push(system.client.with_metadata("traceparent", "00-nonsense"));
    clients.push(system.client.with_trace(&zero_trace));
    clients.push(system.client.with_trace(&zero_parent));

    let mut known: Vec<String> = all_spans(&system)
        .into_iter()
        .map(|span| span.trace_id)
        .collect();
    known.extend([zero_trace.trace_id, zero_parent.trace_id]);
    for client in clients {
        client.new_parcel();

        let expected = "a call without a valid traceparent must have the root span of a new trace";
        let span = system.collector.span(expected, |span| {
            span.kind == SpanKind::Server && !known.contains(&span.trace_id)
        });
        check(span.parent_id.is_empty(), expected, &span);
        known.push(span.trace_id);
    }
}

#[test]
fn a_trace_that_is_not_sampled_is_not_exported() {
    let system = system();
    let trace = unsampled();
    let earlier = all_spans(&system).len();

    system.client.with_trace(&trace).new_parcel();

    for span in &all_spans(&system)[earlier..] {
        let is_from_call = span.trace_id == trace.trace_id || span.name.ends_with("CreateParcel");
        check(
            !is_from_call,
            "a trace that isn't sampled must not be exported",
            span,
        );
    }
}

#[test]
fn concurrent_estimates_have_their_own_client_spans() {
    let system = system();
    let id = system.client.new_parcel();
    let estimates = [(); 3].map(|()| {
        let trace = TraceContext::random();
        let call = system.client.with_trace(&trace).send(estimate(&id));
        let plan = system.routing.call_for(&call);
        (trace, call, plan, Instant::now())
    });

    for (trace, call, plan, arrival) in estimates {
        let passed_on = context_of(&plan);
        let held_for = arrival.elapsed();
        plan.reply(ROUTE);
        call.ok();

        let server = server_span(&system, &trace);
        let client = client_span(&system, &trace);
        check_eq(
            client.name.as_str(),
            "parcels.v1.Routing/PlanRoute",
            "a span must be named after its method",
        );

        let wanted = TraceContext {
            span_id: client.span_id.clone(),
            ..trace
        };
        check_eq(
            &passed_on,
            &wanted,
            "PlanRoute's traceparent must name the client span",
        );
        expect_descendant(&system, &client, &server);

        // Some SDKs' clocks only count whole milliseconds.
        for span in [client, server] {
            let is_long_enough = span.duration + Duration::from_millis(2) >= held_for.mul_f64(0.9);
            check(
                is_long_enough,
                "a span must last until the response arrives",
                format!(
                    "{} took {:.1?} of {held_for:.1?}.",
                    span.name, span.duration
                ),
            );
        }
    }
}

#[test]
fn a_new_trace_is_passed_on() {
    let system = system();
    let id = system.client.new_parcel();
    let call = system.client.send(estimate(&id));
    let plan = system.routing.call_for(&call);
    let trace = context_of(&plan);
    check(
        trace.is_sampled,
        "a new trace must be passed on as sampled",
        &trace,
    );

    plan.reply(ROUTE);
    expect_descendant(
        &system,
        &client_span(&system, &trace),
        &server_span(&system, &trace),
    );
}

#[test]
fn the_tracestate_and_the_sampling_decision_are_passed_on() {
    let system = system();
    let id = system.client.new_parcel();
    let client = system
        .client
        .with_metadata("tracestate", "shop=a7")
        .with_metadata("x-request-id", "r42");
    let dropped = unsampled();

    for trace in [&TraceContext::random(), &dropped] {
        let call = client.with_trace(trace).send(estimate(&id));
        let plan = system.routing.call_for(&call);
        let passed_on = context_of(&plan);
        let is_same =
            passed_on.trace_id == trace.trace_id && passed_on.is_sampled == trace.is_sampled;
        check(
            is_same,
            "PlanRoute must get the caller's trace ID and sampling decision",
            passed_on,
        );

        for (key, wanted) in [("tracestate", "shop=a7"), ("x-request-id", "r42")] {
            check_eq(
                plan.metadata(key).as_deref().unwrap_or("none"),
                wanted,
                &format!("PlanRoute must get the caller's {key}"),
            );
        }
        check(
            plan.timeout().is_some(),
            "PlanRoute must still have a deadline",
            &plan,
        );

        plan.reply(ROUTE);
        call.ok();
    }
    expect_no_spans(
        &system,
        &dropped,
        "a trace that isn't sampled must not be exported",
    );
}

#[test]
fn a_canceled_estimate_ends_both_spans() {
    let system = system();
    let id = system.client.new_parcel();
    let trace = TraceContext::random();
    let call = system.client.with_trace(&trace).send(estimate(&id));
    let plan = system.routing.call_for(&call);
    context_of(&plan);

    call.cancel();

    wait("PlanRoute must be canceled when the caller cancels", || {
        plan.is_canceled().then_some(())
    });
    server_span(&system, &trace);
    client_span(&system, &trace);
}

#[test]
fn a_callers_mistake_is_not_an_error_of_the_server_span() {
    let system = system();
    let id = unique_id();
    let expect_no_error = |span: Span| {
        check(
            !span.is_error,
            "a server span must only have ERROR for a failure on your side",
            &span,
        );
        expect_parcel_id(&span, &id);
    };
    let mut invalid = create(&id);
    invalid.destination.clear();

    expect_no_error(traced_call(&system, get(&id)));
    expect_no_error(traced_call(&system, estimate(&id)));
    for request in [invalid, create(&id), create(&id)] {
        expect_no_error(traced_call(&system, request));
    }
    for location in ["", "Oslo", "Oslo"] {
        expect_no_error(traced_call(&system, scan(&id, Delivered, location)));
    }
    expect_no_error(traced_call(&system, get(&id)));
}

#[test]
fn a_routing_failure_marks_the_right_spans() {
    let system = system();
    let id = system.client.new_parcel();

    for (code, is_our_failure) in [
        (Code::Ok, false),
        (Code::NotFound, false),
        (Code::Internal, true),
        (Code::DeadlineExceeded, true),
    ] {
        let trace = TraceContext::random();
        let call = system.client.with_trace(&trace).send(estimate(&id));
        let plan = system.routing.call_for(&call);
        match code {
            Code::Ok => plan.reply(ROUTE),
            _ => plan.fail(code),
        }
        call.status("EstimateDelivery must respond");

        let client = client_span(&system, &trace);
        check(
            client.is_error == (code != Code::Ok),
            "a client span must have ERROR if and only if its call failed",
            client,
        );

        let server = server_span(&system, &trace);
        check(
            server.is_error == is_our_failure,
            "a server span must have ERROR if and only if the failure is on your side",
            &server,
        );
        expect_parcel_id(&server, &id);
    }
}

#[test]
fn calls_over_mutual_tls_are_traced_too() {
    let pki = Pki::get();
    let routing = Routing::start_secure(pki.server(&pki.trusted.issue(&[ROUTING])));
    note("Mutual TLS is on, but the collector doesn't use it.");
    let system = System::secure_and_traced(routing);
    let id = system.client.new_parcel();

    let allowed = TraceContext::random();
    let plan = system
        .routing
        .call_for(&system.client.with_trace(&allowed).send(estimate(&id)));
    let passed_on = context_of(&plan);
    plan.reply(ROUTE);
    check_eq(
        &passed_on.span_id,
        &client_span(&system, &allowed).span_id,
        "PlanRoute's traceparent must name the client span",
    );

    let denied = TraceContext::random();
    let scanner = system.client_with(Some(&pki.trusted.issue(&[SCANNER])));
    scanner
        .with_trace(&denied)
        .send(estimate(&id))
        .fails(Code::PermissionDenied, "EstimateDelivery from a scanner");
    let span = server_span(&system, &denied);
    check(
        !span.is_error,
        "a server span must only have ERROR for a failure on your side",
        span,
    );
}

#[test]
fn a_health_check_has_no_span() {
    let system = system();
    let trace = TraceContext::random();
    let expected = "a health check must not have a span";

    system.client.send(health("")).ok();
    system
        .client
        .with_trace(&trace)
        .send(health("parcels.v1.Tracking"))
        .ok();

    for span in all_spans(&system) {
        check(
            span.trace_id != trace.trace_id && !span.name.ends_with("Check"),
            expected,
            span,
        );
    }
}

#[test]
fn calls_succeed_while_the_collector_is_down() {
    let port = Port::reserve();
    note("Nothing listens on the collector's port.");
    let system = System::traced(vec![endpoint(port.number())]);

    for _ in 0..5 {
        system
            .client
            .send(create(&unique_id()))
            .succeeds("a call while the collector is down");
    }
}

#[test]
fn no_call_waits_for_the_collector() {
    const CALLS: usize = 20;
    let collector = Dependency::<ExportRequest>::start();
    note("The collector never responds.");
    let system = System::traced(vec![endpoint(collector.address().port())]);
    let make_call = || {
        system
            .client
            .send(create(&unique_id()))
            .succeeds("a call while the collector doesn't respond")
    };

    make_call();
    let mut exports = vec![collector.next_call("a call's span must be exported")];

    // A call that waits for its export only returns once that export has timed out.
    let mut delayed_calls = 0;
    let timeouts =
        |exports: &[Incoming<ExportRequest>]| exports.iter().filter(|it| it.is_canceled()).count();
    for _ in 0..CALLS {
        let earlier_timeouts = timeouts(&exports);
        make_call();

        exports.extend(iter::from_fn(|| collector.try_call()));
        delayed_calls += usize::from(timeouts(&exports) > earlier_timeouts);
        check(
            delayed_calls < CALLS / 4,
            "a call must not wait for an export",
            "Calls keep returning just after an export has timed out.",
        );
    }
}

#[test]
fn the_last_spans_are_exported_before_the_service_exits() {
    let system = System::traced(vec![no_scheduled_export()]);
    let finished = TraceContext::random();
    let in_flight = TraceContext::random();
    let id = system.client.with_trace(&finished).new_parcel();
    let call = system.client.with_trace(&in_flight).send(estimate(&id));
    let plan = system.routing.call_for(&call);

    system.service.signal(Signal::Term);
    system.expect_draining(&id);
    plan.reply(ROUTE);
    call.succeeds("an estimate that was in flight at SIGTERM");
    system.service.expect_clean_exit();

    let spans = system.collector.spans();
    for (trace, kind, when) in [
        (&finished, SpanKind::Server, "ended before"),
        (&in_flight, SpanKind::Client, "was in flight at"),
        (&in_flight, SpanKind::Server, "was in flight at"),
    ] {
        let is_exported = spans
            .iter()
            .any(|span| span.trace_id == trace.trace_id && span.kind == kind);
        check(
            is_exported,
            &format!("the spans of a call that {when} SIGTERM must be exported"),
            system.collector.summary(),
        );
    }
}

#[test]
fn spans_are_exported_even_if_the_shutdown_times_out() {
    let system = System::traced(vec![
        no_scheduled_export(),
        ("SHUTDOWN_TIMEOUT_MS", "200".into()),
    ]);
    let finished = TraceContext::random();
    let id = system.client.with_trace(&finished).new_parcel();
    let _held = system.routing.call_for(&system.client.send(estimate(&id)));
    note("SHUTDOWN_TIMEOUT_MS is 200, and PlanRoute hangs.");

    system.service.signal(Signal::Term);
    system.service.expect_clean_exit();

    let spans = system.collector.spans();
    check(
        spans.iter().any(|span| span.trace_id == finished.trace_id),
        "the remaining spans must be exported even after SHUTDOWN_TIMEOUT_MS",
        system.collector.summary(),
    );
}

#[test]
fn a_collector_that_hangs_does_not_prevent_a_clean_exit() {
    let collector = Dependency::<ExportRequest>::start();
    note("The collector never responds.");
    let system = System::traced(vec![
        endpoint(collector.address().port()),
        no_scheduled_export(),
    ]);
    system.client.new_parcel();

    system.service.signal(Signal::Term);

    let _held = collector.next_call("the service must export its remaining spans after SIGTERM");
    note("The service has 5 s to give up on this export.");
    system.service.expect_clean_exit();
}

#[test]
fn a_full_span_queue_does_not_prevent_a_clean_exit() {
    let collector = Dependency::<ExportRequest>::start();
    note("The collector never responds, and the queue only has room for 2 spans.");
    let system = System::traced(vec![
        endpoint(collector.address().port()),
        ("OTEL_BSP_MAX_QUEUE_SIZE", "2".into()),
        ("OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "2".into()),
        ("SHUTDOWN_TIMEOUT_MS", "60000".into()),
    ]);
    for _ in 0..20 {
        system
            .client
            .send(create(&unique_id()))
            .succeeds("a call while the span queue is full");
    }

    system.service.signal(Signal::Term);

    wait_up_to(
        FLUSH_ALLOWANCE,
        "a service whose span queue is full must still exit within 5 s",
        || system.service.process().wait(Duration::ZERO),
    );
    system.service.expect_clean_exit();
}

#[test]
#[ignore]
fn collect_evidence() {
    parcels_tests::collect_evidence();
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Demo::default().with_routing().with_collector().run();
}
