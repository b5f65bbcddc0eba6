use parcels_tests::proto::Route;
use parcels_tests::proto::ScanStatus::{Delivered, PickedUp};
use parcels_tests::{
    Client, Code, Demo, Identity, Pki, ROUTING, Routing, SCANNER, SHOP, Shared, System, check,
    check_eq, create, estimate, fail, get, health, note, scan, unique_id, watch,
};

fn routing_with(identity: &Identity) -> Routing {
    Routing::start_secure(Pki::get().server(identity))
}

fn system() -> Shared {
    System::shared(|| System::secure(routing_with(&Pki::get().trusted.issue(&[ROUTING]))))
}

fn client_named(system: &System, names: &[&str]) -> Client {
    system.client_with(Some(&Pki::get().trusted.issue(names)))
}

#[track_caller]
fn expect_no_connection(system: &System, client: &Client, who: &str) {
    let expected = format!("the handshake must fail for a client {who}");
    let status = client.send(health("")).status(&expected);
    check(
        !status.is_from_server,
        &expected,
        format!("Its call returned {status}."),
    );

    system
        .client
        .with_new_connection()
        .send(health(""))
        .succeeds("a call with a valid certificate");
}

#[track_caller]
fn expect_no_permissions(client: &Client, subject: &str) {
    let id = unique_id();
    let denied = Code::PermissionDenied;

    client.send(get(&id)).fails(denied, subject);
    client
        .send(scan(&id, PickedUp, "Kiel"))
        .fails(denied, subject);
    client.send(watch(&id, 0)).fails(denied, subject);
    client.send(estimate(&id)).fails(denied, subject);
    client.send(create(&id)).fails(denied, subject);
    client.send(create("")).fails(denied, subject);
}

#[track_caller]
fn expect_distrusted(routing: Routing, which: &str) {
    let system = System::secure(routing);
    let id = system.client.new_parcel();
    let subject = format!("an estimate from a routing service {which}");

    let call = system.client.send(estimate(&id));
    if let Some(plan) = system
        .routing
        .call_unless_ended(&call, &format!("{subject} must fail"))
    {
        fail(&format!("a routing service {which} must get no call"), plan);
    }
    call.fails(Code::Unavailable, &subject);
}

#[test]
fn a_client_with_a_valid_certificate_is_served() {
    let system = system();

    client_named(&system, &[SHOP])
        .send(health(""))
        .succeeds("a call with a valid certificate");
}

#[test]
fn a_client_without_tls_is_rejected() {
    let system = system();

    expect_no_connection(&system, &system.service.client(), "without TLS");
}

#[test]
fn a_client_without_a_certificate_is_rejected() {
    let system = system();

    expect_no_connection(&system, &system.client_with(None), "without a certificate");
}

#[test]
fn an_expired_client_certificate_is_rejected() {
    let system = system();
    let client = system.client_with(Some(&Pki::get().trusted.issue_expired(SHOP)));

    expect_no_connection(&system, &client, "with an expired certificate");
}

#[test]
fn a_client_certificate_from_another_ca_is_rejected() {
    let system = system();
    let client = system.client_with(Some(&Pki::get().other.issue(&[SHOP])));

    expect_no_connection(&system, &client, "with a certificate from another CA");
}

#[test]
fn a_shop_may_do_everything_except_record_scans() {
    let system = system();
    let shop = client_named(&system, &[SHOP]);
    let id = shop.new_parcel();

    shop.send(scan(&id, Delivered, "Oslo"))
        .fails(Code::PermissionDenied, "RecordScan from a shop");
    let parcel = shop.send(get(&id)).succeeds("GetParcel from a shop");
    check(
        parcel.scans.is_empty(),
        "a denied call must change nothing",
        parcel,
    );

    client_named(&system, &[SCANNER])
        .send(scan(&id, Delivered, "Oslo"))
        .ok();
    shop.send(watch(&id, 0))
        .next_message("a shop must be able to watch a parcel");
    shop.send(estimate(&unique_id()))
        .fails(Code::NotFound, "a shop's estimate for an unknown parcel");
}

#[test]
fn a_scanner_may_only_read_parcels_and_record_scans() {
    let system = system();
    let scanner = client_named(&system, &[SCANNER]);
    let id = client_named(&system, &[SHOP]).new_parcel();
    let denied = Code::PermissionDenied;

    scanner
        .send(scan(&id, Delivered, "Oslo"))
        .succeeds("RecordScan from a scanner");
    scanner.send(get(&id)).succeeds("GetParcel from a scanner");
    scanner
        .send(watch(&id, 0))
        .fails(denied, "WatchParcel from a scanner");

    let other = unique_id();
    scanner
        .send(estimate(&other))
        .fails(denied, "EstimateDelivery from a scanner");
    scanner
        .send(create(&other))
        .fails(denied, "CreateParcel from a scanner");
    scanner
        .send(get(&other))
        .fails(Code::NotFound, "reading a parcel whose creation was denied");
}

#[test]
fn any_other_name_may_only_check_health() {
    let system = system();
    let client = client_named(&system, &["monitor.parcels.test"]);
    expect_no_permissions(&client, "a call from a name that isn't in the table");

    for client in [
        client,
        client_named(&system, &[]),
        client_named(&system, &[SCANNER]),
    ] {
        client
            .send(health("parcels.v1.Tracking"))
            .succeeds("a health check with any valid certificate");
    }
}

#[test]
fn every_name_in_a_certificate_counts() {
    let system = system();
    let client = client_named(
        &system,
        &["pod-7.parcels.test", SCANNER, SHOP, "depot.parcels.test"],
    );
    let id = unique_id();
    let subject = "a call that one of the client's names allows";

    client.send(create(&id)).succeeds(subject);
    client.send(scan(&id, PickedUp, "Kiel")).succeeds(subject);
}

#[test]
fn a_name_has_to_match_exactly() {
    let system = system();

    for name in [
        "workshop.parcels.test",
        "shop.parcels.test.example",
        "eu.scanner.parcels.test",
        "shop.other.test",
        "parcels.test",
        "*.parcels.test",
    ] {
        expect_no_permissions(
            &client_named(&system, &[name]),
            "a call from a name that is only similar",
        );
    }
}

#[test]
fn the_common_name_does_not_count() {
    let system = system();

    for names in [&["monitor.parcels.test"][..], &[]] {
        let identity = Pki::get().trusted.issue_with_common_name(SHOP, names);
        expect_no_permissions(
            &system.client_with(Some(&identity)),
            "a call that only the common name would allow",
        );
    }
}

#[test]
fn only_the_clients_own_certificate_counts() {
    let system = system();
    let id = system.client.new_parcel();
    let ca = &Pki::get().trusted;
    let identity = ca.issue(&[SHOP]).with_certificate_of(&ca.issue(&[SCANNER]));

    let expected = "a shop that also sends a scanner's certificate must not record scans";
    let shop = system.client_with(Some(&identity));
    let status = shop.send(scan(&id, Delivered, "Oslo")).status(expected);

    // A library may already reject the extra certificate in the handshake.
    let is_rejected = status.code == Code::PermissionDenied || !status.is_from_server;
    check(is_rejected, expected, status);
}

#[test]
fn a_denied_call_has_its_request_id() {
    let system = system();
    let scanner = client_named(&system, &[SCANNER]).with_metadata("x-request-id", "r42");
    let id = unique_id();

    let stream_id = scanner.send(watch(&id, 0)).metadata("x-request-id");
    let unary_id = scanner.send(create(&id)).metadata("x-request-id");
    for actual in [stream_id, unary_id] {
        check_eq(
            actual.as_deref().unwrap_or("no x-request-id"),
            "r42",
            "a denied call must get its x-request-id back",
        );
    }
}

#[test]
fn the_routing_service_is_called_over_mutual_tls() {
    let system = system();
    let id = system.client.new_parcel();
    note(format!(
        "The routing service presents {ROUTING}, and requires a client certificate."
    ));

    let call = system.client.send(estimate(&id));
    system.routing.call_for(&call).reply(Route { hours: 36 });
    check_eq(
        &call.ok().hours,
        &36,
        "an estimate must have the route's hours",
    );
}

#[test]
fn a_routing_service_without_tls_gets_no_call() {
    expect_distrusted(Routing::start(), "without TLS");
}

#[test]
fn a_routing_service_with_another_name_gets_no_call() {
    let names = [
        SHOP,
        "routing.parcels.test.example",
        "localhost",
        "127.0.0.1",
    ];
    let identity = Pki::get().trusted.issue_with_common_name(ROUTING, &names);

    expect_distrusted(routing_with(&identity), "with another name");
}

#[test]
fn a_routing_service_with_an_expired_certificate_gets_no_call() {
    let identity = Pki::get().trusted.issue_expired(ROUTING);

    expect_distrusted(routing_with(&identity), "with an expired certificate");
}

#[test]
fn a_routing_service_from_another_ca_gets_no_call() {
    let identity = Pki::get().other.issue(&[ROUTING]);

    expect_distrusted(routing_with(&identity), "that another CA certified");
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Demo::default().with_routing().with_tls().run();
}
