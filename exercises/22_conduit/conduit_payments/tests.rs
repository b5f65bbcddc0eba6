use std::thread;

use conduit_api::{ExpectError, dotenv_sets, with, without};
use conduit_payments::blocked_writes::block_writes;
use conduit_payments::payments_api::{
    SERVICE_TOKEN, get_payment, payment_fields, payment_status, put_payment,
};
use conduit_payments::payments_harness::Harness;
use conduit_payments::processes::{impatient_payments, payments, webhook_only_payments};
use conduit_payments::provider::{
    Fault, Kind, Operation, Provider, Status, Transaction, WEBHOOK_SECRET, Webhook,
};
use conduit_payments::serve::{Layout, serve};
use conduit_payments::statement_sweep::sweep;
use conduit_payments::timing::{HEAD_START, QUIET, eventually};
use conduit_system::{InFlight, send_until_available};
use fault_injection::locks::waiting;
use fault_injection::tcp;
use http_tests::{Database, PATIENCE, Response, Service, Signal, concurrently, json, poll};

fn calls_about(provider: &Provider, id: &str) -> usize {
    let attempts = provider.attempts();
    attempts.iter().filter(|it| it.reference == id).count()
}

/// Checks that the response has the example's payment.
#[track_caller]
fn expect_fields(response: Response) {
    response
        .expect_json("/payment/id", "tip-1")
        .expect_json("/payment/payer", "bob")
        .expect_json("/payment/payee", "alice")
        .expect_json("/payment/amount", 500);
    let status = response.string("/payment/status");
    let is_valid = ["pending", "succeeded"].contains(&status);
    response.expect(is_valid, "expected the status pending or succeeded");
}

fn expect_wrong_tokens_to_be_rejected(service: &Service) {
    let valid = payment_fields("alice", 500, "pm_ok");
    let put = service
        .put("/payments/tip-1")
        .json(json!({"payment": valid}));
    for request in [put, service.get("/payments/tip-1")] {
        let anonymous = request.clone().about("without a token");
        anonymous.send().expect_error(401, "token");
        for header in [
            format!("Bearer {}", &SERVICE_TOKEN[..5]),
            format!("Bearer {SERVICE_TOKEN}x"),
            format!("Bearer {}", SERVICE_TOKEN.to_uppercase()),
            format!("Token {SERVICE_TOKEN}"),
            SERVICE_TOKEN.into(),
            "Bearer".into(),
        ] {
            let request = request.clone().about("with a wrong token or scheme");
            let request = request.header("Authorization", &header);
            request.send().expect_error(401, "token");
        }
    }
}

fn expect_invalid_values_to_be_rejected(service: &Service) {
    let valid = payment_fields("alice", 500, "pm_ok");
    let too_long = "a".repeat(65);
    for id in ["tip.1", "tip%001", "tip%C3%A9", &too_long] {
        let request = put_payment(service, id, valid.clone());
        request.send().expect_error(422, "id");
    }
    let texts = [
        json!(""),
        json!("é"),
        json!("a:b"),
        json!(too_long),
        json!(7),
        json!(null),
        json!("a\n"),
        json!(" a"),
    ];
    let amounts = [
        json!(0),
        json!(-5),
        json!(100_000_000),
        json!(2.5),
        json!("5"),
        json!(null),
        json!(true),
        json!((1_i64 << 32) + 500),
    ];
    for name in ["payer", "payee", "paymentMethod", "amount"] {
        let request = put_payment(service, "tip-1", without(valid.clone(), name));
        let response = request.about(&format!("without {name}")).send();
        response.expect_error(422, name);
        for value in if name == "amount" { &amounts } else { &texts } {
            let request = put_payment(service, "tip-1", with(valid.clone(), name, value.clone()));
            let response = request.about(&format!("with an invalid {name}")).send();
            response.expect_error(422, name);
        }
    }
    let missing = get_payment(service, "tip-1").about("after only invalid requests");
    missing.send().expect_error(404, "payment");
}

/// Returns the ID, the amount and a description of payments that are only just valid or distinct.
fn boundary_cases() -> [(String, i64, &'static str); 4] {
    let longest = "aZ09-_xy".repeat(8);
    let (other_case, other_end) = (longest.to_lowercase(), format!("{}z", &longest[..63]));
    [
        ("1".into(), 1, "with the smallest values"),
        (longest, 99_999_999, "with the largest values"),
        (other_case, 1, "with an ID that differs only in case"),
        (other_end, 1, "with an ID that differs only at its end"),
    ]
}

/// Records `tip-1`, whose charge is processing, and sends webhooks without a valid signature that
/// claim that it has succeeded. Returns the charge as they describe it.
fn expect_forged_webhooks_to_be_rejected(harness: &Harness) -> Transaction {
    let (service, provider) = (&harness.service, &harness.provider);
    harness.pay("tip-1", "alice", 500, "pm_processing_declined");
    harness.expect_call("tip-1");
    let Some(mut charge) = provider.books().pop() else {
        harness.fail("tip-1", "expected a valid request for a charge");
    };
    charge.status = Status::Succeeded;
    let forged = charge.webhook();
    let unsigned = forged.unsigned(service).about("without a signature");
    unsigned.send().expect_error(401, "signature");
    for signature in [
        forged.signature("another secret"),
        forged.signature(WEBHOOK_SECRET)[..8].into(),
        provider.books()[0].webhook().signature(WEBHOOK_SECRET),
        "not hex".into(),
        String::new(),
        forged.signature(WEBHOOK_SECRET) + "00",
    ] {
        let request = forged.unsigned(service).about("with a wrong signature");
        let response = request.header("Provider-Signature", &signature).send();
        response.expect_error(401, "signature");
    }
    charge
}

#[test]
fn the_service_has_health_checks_but_not_the_api() {
    let harness = Harness::start(payments);
    let service = &harness.service;
    for (path, status) in [("/health", 200), ("/ready", 200), ("/api/tags", 404)] {
        service.get(path).send().expect_status(status);
    }
}

#[test]
fn a_recorded_payment_can_be_read() {
    let harness = Harness::start(payments);
    let service = &harness.service;
    let missing = get_payment(service, "tip-1").about("before it is recorded");
    missing.send().expect_error(404, "payment");

    expect_fields(harness.pay("tip-1", "alice", 500, "pm_ok"));
    expect_fields(get_payment(service, "tip-1").send().expect_status(200));
}

#[test]
fn a_missing_or_wrong_token_is_401() {
    let harness = Harness::start(payments);
    expect_wrong_tokens_to_be_rejected(&harness.service);
}

#[test]
fn only_valid_values_are_accepted() {
    let harness = Harness::start(payments);
    let service = &harness.service;
    expect_invalid_values_to_be_rejected(service);

    for (id, amount, about) in boundary_cases() {
        let request = put_payment(service, &id, payment_fields(&id, amount, &id));
        request.about(about).send().expect_status(201);
    }
}

#[test]
fn a_declined_card_fails_the_payment() {
    let harness = Harness::start(payments);
    let service = &harness.service;
    harness.pay("tip-1", "alice", 500, "pm_declined");
    harness.expect_settled("tip-1", "failed", "with a declined card");
    let declined = put_payment(
        service,
        "tip-1",
        payment_fields("alice", 500, "pm_declined"),
    );
    let repeated = declined
        .about("after the decline")
        .send()
        .expect_status(200);
    repeated.expect_json("/payment/status", "failed");
}

#[test]
fn the_example_charges_bob_once() {
    let harness = Harness::start(payments);
    let (service, provider) = (&harness.service, &harness.provider);
    let pay = |amount| {
        let fields = payment_fields("alice", amount, "pm_lost_response");
        put_payment(service, "tip-1", fields)
    };
    expect_fields(pay(500).send().expect_status(201));
    expect_fields(pay(500).about("again").send().expect_status(200));
    let changed = pay(900).about("with another amount").send();
    changed.expect_error(409, "id");

    harness.expect_settled("tip-1", "succeeded", "after a lost response");
    expect_fields(get_payment(service, "tip-1").send().expect_status(200));
    let repeated = pay(500).about("after the charge").send().expect_status(200);
    repeated.expect_json("/payment/status", "succeeded");
    let charge = &provider.books()[0];
    if (charge.amount, charge.payment_method.as_str()) != (500, "pm_lost_response") {
        let message = "expected the charge to have the payment's amount and paymentMethod";
        harness.fail("tip-1", message);
    }

    harness.pay("tip-2", "alice", 500, "pm_lost_response");
    harness.expect_settled(
        "tip-2",
        "succeeded",
        "with the same fields as another payment",
    );
    harness.expect_settled("tip-1", "succeeded", "after the request was repeated");
    if service
        .wait_for_log(|line| line.contains("/payments/tip-1"))
        .is_none()
    {
        service.fail("expected the payments service to log its requests");
    }
}

#[test]
fn invalid_requests_are_rejected_and_never_charged() {
    let harness = Harness::start(payments);
    let service = &harness.service;
    expect_wrong_tokens_to_be_rejected(service);
    expect_invalid_values_to_be_rejected(service);

    let accepted = boundary_cases();
    for (id, amount, about) in &accepted {
        let request = put_payment(service, id, payment_fields(id, *amount, id));
        request.about(about).send().expect_status(201);
        harness.expect_settled(id, "succeeded", about);
    }
    if harness.provider.books().len() > accepted.len() {
        harness.fail("tip-1", "expected no charge for a rejected request");
    }
}

#[test]
fn concurrent_requests_record_one_payment() {
    let harness = Harness::start(payments);
    let instances = [&harness.service, &harness.second_instance()];
    let fields = |index: usize| payment_fields("alice", [500, 900][index / 2], "pm_ok");
    // While nothing can be written, every request finds that the payment doesn't exist yet.
    let mut locks = block_writes(&harness.database, "");
    let responses = thread::scope(|scope| {
        let send = |index| put_payment(instances[index % 2], "tip-1", fields(index)).send();
        let clients = scope.spawn(move || concurrently(4, send));
        // Each instance's background loop may be waiting too.
        poll(HEAD_START, || (waiting(&mut locks) >= 6).then_some(()));
        let is_charged = calls_about(&harness.provider, "tip-1") > 0;
        drop(locks);
        if is_charged {
            let message = "the provider was called before the payment was recorded";
            harness.fail("tip-1", message);
        }
        clients.join().expect("a request got no response")
    });
    let mut statuses: Vec<u16> = responses.iter().map(Response::status).collect();
    let winner = statuses.iter().position(|status| *status == 201);
    statuses.sort_unstable();
    let (Some(winner), [200, 201, 409, 409]) = (winner, &statuses[..]) else {
        println!("The statuses were {statuses:?}.");
        harness.service.fail(
            "with two amounts sent twice each under one ID at once: expected 201, 200, 409 and 409",
        );
    };
    harness.expect_settled("tip-1", "succeeded", "after concurrent requests");
    if fields(winner)["amount"] != harness.provider.books()[0].amount {
        harness.fail("tip-1", "expected a charge for the request that got 201");
    }
    for name in ["payer", "payee", "paymentMethod"] {
        let uppercase = fields(winner)[name].as_str().map(str::to_uppercase);
        for value in [json!("other"), json!(uppercase)] {
            let request = put_payment(instances[1], "tip-1", with(fields(winner), name, value));
            let response = request.about(&format!("with another {name}")).send();
            response.expect_error(409, "id");
        }
    }
}

#[test]
fn an_unknown_outcome_is_retried_until_it_is_known() {
    let harness = Harness::start(|database, provider| {
        impatient_payments(database, provider).env("PAYMENTS_RETRY_MS", "2")
    });
    let provider = &harness.provider;
    let mut cases = Vec::new();
    for (operation, call, method) in [
        (Operation::Charge, "POST /v1/charges", "pm_ok"),
        (Operation::Lookup, "GET /v1/charges/ID", "pm_processing"),
    ] {
        for (fault, cause) in Fault::UNKNOWN_OUTCOMES {
            let id = format!("tip-{}", cases.len());
            provider.fail_once(operation, &id, fault);
            cases.push((id, method, format!("after {call} got {cause}")));
        }
    }
    provider.script(
        |attempt| match (attempt.reference.as_str(), attempt.number) {
            ("outage" | "declined", ..=25) => Fault::ErrorAfter(503),
            ("declined", 26) => Fault::Misreport(500, "succeeded"),
            ("declined", 27) => Fault::Misreport(200, "in_review"),
            _ => Fault::None,
        },
    );
    harness.pay("outage", "alice", 500, "pm_ok");
    harness.pay("declined", "alice", 500, "pm_declined");
    for (id, method, _) in &cases {
        harness.pay(id, "alice", 500, method);
    }
    for (id, ..) in &cases {
        harness.expect_call(id);
        provider.settle(id);
    }
    for (id, _, about) in &cases {
        harness.expect_settled(id, "succeeded", about);
        provider.release(id);
        harness.expect_settled(id, "succeeded", "after a delayed call had its effect");
    }
    harness.expect_settled("outage", "succeeded", "after 25 failed calls");
    harness.expect_settled("declined", "failed", "after 27 failed calls and a decline");
}

#[test]
fn a_processing_charge_settles_without_a_webhook() {
    let (proxy, harness) = Harness::start_proxied(impatient_payments);
    let provider = &harness.provider;
    provider.script(|attempt| match (attempt.operation, attempt.number) {
        (Operation::Lookup, 1) => Fault::ErrorBefore(503),
        _ => Fault::None,
    });
    let cases = [
        ("tip-1", "pm_processing", "succeeded"),
        ("tip-2", "pm_processing_declined", "failed"),
    ];
    for (id, method, _) in cases {
        harness.pay(id, "alice", 500, method);
    }
    for (id, _, outcome) in cases {
        let has_asked = poll(PATIENCE, || (calls_about(provider, id) > 3).then_some(()));
        harness.expect_status(id, "pending", "while the charge is processing");
        if has_asked.is_none() {
            let message = "while the charge is processing: expected more calls to the provider";
            harness.fail(id, message);
        }
        provider.settle(id);
        harness.expect_settled(id, outcome, "after the charge settled with no webhook");
    }

    provider.calm();
    let service = &harness.service;
    sweep(&proxy, |round| {
        service.checkpoint();
        let id = round.name("polled");
        let request = put_payment(service, &id, payment_fields("alice", 500, "pm_processing"));
        let (_, about) = round.cut(service, || {
            send_until_available(&request);
            provider.wait_for_attempt(|it| it.reference == id)?;
            provider.settle(&id);
            eventually(|| payment_status(service, &id).filter(|it| it != "pending"))
        });
        harness.expect_settled(&id, "succeeded", about);
    });
}

#[test]
fn a_webhook_needs_a_valid_signature() {
    let harness = Harness::start(webhook_only_payments);
    expect_forged_webhooks_to_be_rejected(&harness);
    harness.deliver_webhooks(&harness.service);
}

#[test]
fn only_a_signed_webhook_settles_a_payment() {
    let harness = Harness::start(webhook_only_payments);
    let (service, provider) = (&harness.service, &harness.provider);
    let charge = expect_forged_webhooks_to_be_rejected(&harness);

    let stranger = with(with(charge.to_json(), "reference", "other"), "id", "ch_99");
    for webhook in [
        Webhook::new("evt_a", "receipt.succeeded", &charge.to_json()),
        Webhook::new("evt_b", "customer.created", &json!({"id": "cus_1"})),
        Webhook::new("evt_c", "charge.succeeded", &stranger),
    ] {
        let response = webhook.request(service).send();
        let message = "expected a 2xx status for another type or an unknown reference";
        response.expect((200..300).contains(&response.status()), message);
    }
    harness.deliver_webhooks(service);
    thread::sleep(QUIET);
    harness.expect_status("tip-1", "pending", "after forged and irrelevant webhooks");

    let locks = block_writes(&harness.database, "");
    provider.record("tip-1", "the test blocks all writes to the database");
    let declined = harness.settle("tip-1");
    thread::scope(|scope| {
        let webhook = InFlight::send(scope, declined.request(service));
        let is_early = webhook.finishes_within(QUIET);
        drop(locks);
        if (200..300).contains(&webhook.response().status()) && is_early {
            harness.fail(
                "tip-1",
                "a webhook was acknowledged before it could be stored",
            );
        }
    });
    harness.deliver_webhooks(service);
    harness.expect_settled("tip-1", "failed", "after the webhook charge.failed");
}

#[test]
fn a_stale_response_or_webhook_never_undoes_a_final_status() {
    let harness = Harness::start(webhook_only_payments);
    let (service, provider) = (&harness.service, &harness.provider);
    provider.script(|attempt| match attempt.operation {
        Operation::Charge if attempt.number == 1 => Fault::HoldAfter,
        _ => Fault::None,
    });
    let processing = thread::scope(|scope| {
        let fields = payment_fields("alice", 500, "pm_processing");
        scope.spawn(|| put_payment(service, "tip-1", fields).attempt());
        harness.expect_call("tip-1");
        let processing = provider.take_webhooks();
        provider.settle("tip-1");
        // If the service holds a lock during its call, the webhook waits for the response.
        let sender = scope.spawn(|| harness.deliver_webhooks(service));
        poll(HEAD_START, || sender.is_finished().then_some(()));
        provider.release("tip-1");
        processing
    });
    thread::sleep(QUIET);
    let about = "when charge.succeeded arrived before the response `processing`";
    harness.expect_settled("tip-1", "succeeded", about);

    let duplicate = provider.books()[0].webhook();
    for webhook in [&duplicate].into_iter().chain(&processing) {
        if !provider.send_webhook(webhook, service.address()) {
            let message = "expected a 2xx status for a duplicate or late webhook";
            harness.fail("tip-1", message);
        }
    }
    thread::sleep(QUIET);
    harness.expect_status("tip-1", "succeeded", "after a late charge.processing");
    let mut charge = provider.books().remove(0);
    charge.status = Status::Failed;
    provider.send_webhook(&charge.webhook(), service.address());
    harness.expect_status("tip-1", "succeeded", "after a later charge.failed");

    provider.calm();
    harness.pay("tip-2", "alice", 500, "pm_processing_declined");
    harness.expect_call("tip-2");
    harness.settle("tip-2");
    harness.deliver_webhooks(service);
    harness.expect_settled("tip-2", "failed", "after the webhook charge.failed");
    let mut charge = provider.transactions(Kind::Charge, "tip-2").remove(0);
    charge.status = Status::Succeeded;
    provider.send_webhook(&charge.webhook(), service.address());
    harness.expect_status("tip-2", "failed", "after a later charge.succeeded");
}

#[test]
fn a_webhook_is_not_lost_in_a_database_outage() {
    let (database, provider) = (Database::create(), Provider::start());
    let proxy = tcp::Proxy::start(database.address());
    let url = database.url_via(proxy.address());
    let launch = webhook_only_payments(&database, &provider).env("DATABASE_URL", url);
    let harness = Harness::launch(launch, database, provider);
    let (service, provider) = (&harness.service, &harness.provider);
    harness.pay("tip-1", "alice", 500, "pm_processing");
    harness.expect_call("tip-1");
    harness.deliver_webhooks(service);
    thread::sleep(QUIET);

    proxy.refuse();
    provider.record("tip-1", "the test cuts the service off from its database");
    provider.settle("tip-1");
    thread::scope(|scope| {
        scope.spawn(|| provider.deliver_webhooks(service.address()));
        let read = get_payment(service, "tip-1").about("during a database outage");
        read.send().expect_error(503, "database");
    });
    proxy.resume();
    provider.record("tip-1", "the database is reachable again");
    harness.deliver_webhooks(service);
    let about = "after a webhook during a database outage";
    harness.expect_settled("tip-1", "succeeded", about);
}

#[test]
fn a_lost_database_connection_never_causes_a_false_response() {
    let (proxy, harness) = Harness::start_proxied(webhook_only_payments);
    let service = &harness.service;
    for (method, status) in [
        ("pm_processing", "succeeded"),
        ("pm_processing_declined", "failed"),
    ] {
        sweep(&proxy, |round| {
            service.checkpoint();
            let id = round.name(status);
            harness.pay(&id, "alice", 500, method);
            harness.expect_call(&id);
            let about = round.send_webhook(service, &harness.settle(&id));
            harness.expect_settled(&id, status, &about);
        });
    }

    let put = |id: &str, amount| put_payment(service, id, payment_fields("alice", amount, "pm_ok"));
    sweep(&proxy, |round| {
        service.checkpoint();
        let id = round.name("tip");
        let sent = round.send(service, "PUT /payments/ID", put(&id, 500), &[201, 200]);
        if send_until_available(&get_payment(service, &id)).status() != 200 {
            harness.fail(
                &id,
                &format!("{}: an acknowledged payment is missing", sent.about),
            );
        }
    });
    service.checkpoint();
    harness.pay("known", "alice", 500, "pm_ok");
    for (route, request, status) in [
        ("GET /payments/ID", get_payment(service, "known"), 200),
        ("a repeated PUT /payments/ID", put("known", 500), 200),
        (
            "PUT /payments/ID with another amount",
            put("known", 900),
            409,
        ),
    ] {
        sweep(&proxy, |round| {
            round.send(service, route, request.clone(), &[status]);
        });
    }
}

#[test]
fn payments_that_wait_for_a_retry_do_not_block_the_others() {
    let harness = Harness::start(webhook_only_payments);
    let ids: Vec<String> = (1..=52).map(|number| format!("waiting-{number}")).collect();
    for (id, method) in ids.iter().zip(["pm_down", "pm_processing"].iter().cycle()) {
        harness.pay(id, "alice", 500, method);
    }
    harness.pay("tip-1", "alice", 500, "pm_ok");
    let about = "while other payments wait for a retry";
    harness.expect_settled("tip-1", "succeeded", about);
    thread::sleep(QUIET);
    for id in &ids {
        harness.expect_call(id);
        harness.expect_status(id, "pending", "after a 503 or `processing`");
        // A request and the background loop may each make a first call.
        if calls_about(&harness.provider, id) > 2 {
            let message = "a call was repeated before PAYMENTS_RETRY_MS had passed";
            harness.fail(id, message);
        }
    }

    harness.service.signal(Signal::Term);
    harness
        .service
        .expect_clean_exit(PATIENCE, "after SIGTERM with pending payments");
}

#[test]
fn a_kill_during_a_call_neither_loses_nor_repeats_a_charge() {
    let harness = Harness::start(impatient_payments);
    let (service, provider) = (&harness.service, &harness.provider);
    let cases = [
        ("tip-1", Fault::HoldAfter, "had charged the card"),
        ("tip-2", Fault::HoldBefore, "was still on its way"),
    ];
    for (id, fault, _) in cases {
        provider.script(move |it| {
            if it.reference == id {
                fault
            } else {
                Fault::CloseBefore
            }
        });
        thread::scope(|scope| {
            let fields = payment_fields("alice", 500, "pm_ok");
            scope.spawn(|| put_payment(service, id, fields).attempt());
            harness.expect_call(id);
            service.signal(Signal::Kill);
        });
        provider.record(id, "the test kills the service, and starts it again");
        provider.always(Fault::CloseBefore);
        service.restart();
    }
    provider.calm();
    for (id, _, progress) in cases {
        let about = format!("after a kill during a call that {progress}");
        harness.expect_settled(id, "succeeded", &about);
    }
}

#[test]
fn random_faults_never_cause_a_second_charge() {
    seeded::cases(1, |rng| {
        let harness = Harness::start(impatient_payments);
        let (provider, other) = (&harness.provider, harness.second_instance());
        let instances = [&harness.service, &other];
        let plan = rng.vec(16, |rng| {
            let count = rng.below(4);
            (rng.vec(count, Fault::random), rng.chance(0.25))
        });
        let faults: Vec<Vec<Fault>> = plan.iter().map(|it| it.0.clone()).collect();
        provider.script(move |attempt| {
            let index = attempt
                .reference
                .trim_start_matches("tip-")
                .parse::<usize>();
            let faults = index.ok().and_then(|index| faults.get(index));
            let fault = faults.and_then(|faults| faults.get(attempt.number - 1));
            fault.copied().unwrap_or(Fault::None)
        });

        let id = |index: usize| format!("tip-{index}");
        for (index, (_, is_declined)) in plan.iter().enumerate() {
            let method = if *is_declined { "pm_declined" } else { "pm_ok" };
            let fields = payment_fields("alice", rng.range(1..=5000), method);
            for status in [201, 200] {
                let request = put_payment(instances[rng.below(2)], &id(index), fields.clone());
                request.send().expect_status(status);
            }
            provider.settle(&id(rng.below(index + 1)));
            let mut webhooks = provider.take_webhooks();
            // The number of webhooks depends on timing, so they get a generator of their own.
            let rng = &mut rng.fork();
            rng.shuffle(&mut webhooks);
            for webhook in &webhooks {
                for _ in 0..rng.below(3) {
                    provider.send_webhook(webhook, rng.pick(&instances).address());
                }
            }
        }
        // Either instance may make these calls, so there are several.
        let orphans = Vec::from_iter((1..=4).map(|number| format!("orphan-{number}")));
        thread::scope(|scope| {
            for id in &orphans {
                provider.fail_once(Operation::Charge, id, Fault::HoldAfter);
                let request = put_payment(&other, id, payment_fields("alice", 500, "pm_ok"));
                scope.spawn(|| request.attempt());
                harness.expect_call(id);
            }
            other.signal(Signal::Kill);
        });
        for index in 0..plan.len() {
            provider.record(&id(index), "the test kills one of the two instances");
        }
        let is_charged = |index| !provider.transactions(Kind::Charge, &id(index)).is_empty();
        eventually(|| (0..plan.len()).all(is_charged).then_some(()));
        provider.calm();
        for (index, (_, is_declined)) in plan.iter().enumerate() {
            let outcome = if *is_declined { "failed" } else { "succeeded" };
            harness.expect_settled(&id(index), outcome, "after random faults");
        }
        for id in &orphans {
            harness.expect_settled(id, "succeeded", "after one of two instances was killed");
        }
    });
}

#[test]
fn invalid_settings_are_configuration_errors() {
    let (database, provider) = (Database::create(), Provider::start());
    let launch = || payments(&database, &provider);
    for name in ["SERVICE_TOKEN", "PROVIDER_URL", "PROVIDER_WEBHOOK_SECRET"] {
        let about = format!("the payments service without {name}");
        if !dotenv_sets(name) {
            launch().env_remove(name).expect_config_error(name, &about);
        }
    }
    for (name, value) in [
        ("SERVICE_TOKEN", ""),
        ("PROVIDER_WEBHOOK_SECRET", ""),
        ("PROVIDER_URL", "127.0.0.1"),
        ("PROVIDER_URL", "ftp://127.0.0.1"),
        ("PROVIDER_TIMEOUT_MS", "5s"),
        ("PAYMENTS_POLL_MS", "0"),
        ("PAYMENTS_RETRY_MS", "-1"),
    ] {
        let about = format!("the payments service with {name}={value}");
        launch().env(name, value).expect_config_error(name, &about);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    serve(Layout::PrimaryOnly, &[]);
}
