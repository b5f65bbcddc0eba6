use parcels_tests::proto::ScanStatus::{Delivered, InTransit, PickedUp, Unspecified};
use parcels_tests::proto::{
    CreateParcelRequest, NewerScanRequest, Parcel, RecordScanRequest, ReturnParcelRequest, SERVING,
    Scan,
};
use parcels_tests::{
    Call, Client, Code, Demo, Rpc, Shared, System, check, check_eq, create, get, health, scan,
    unique_id,
};

fn system() -> Shared {
    System::shared(System::plain)
}

/// Records a scan, and checks the response and the parcel's latest scan.
#[track_caller]
fn expect_recorded(client: &Client, request: RecordScanRequest, sequence: u32, expected: &str) {
    let id = request.parcel_id.clone();
    let wanted = Scan {
        sequence,
        status: request.status,
        location: request.location.clone(),
        celsius: request.celsius,
    };
    check_eq(&client.send(request).ok(), &wanted, expected);

    let parcel = client.send(get(&id)).ok();
    let is_stored = parcel.scans.len() == sequence as usize && parcel.scans.last() == Some(&wanted);
    check(
        is_stored,
        "GetParcel must return the recorded scans, oldest first",
        parcel,
    );
}

#[track_caller]
fn expect_request_id<R: Rpc>(call: &Call<R>, id: &str, expected: &str) {
    let actual = call.metadata("x-request-id");
    check_eq(actual.as_deref().unwrap_or("no x-request-id"), id, expected);
}

#[test]
fn the_health_service_reports_serving() {
    let system = system();

    for name in ["", "parcels.v1.Tracking"] {
        let subject = format!("a health check for {name:?}");
        let response = system.client.send(health(name)).succeeds(&subject);
        check(
            response.status == SERVING,
            &format!("{subject} must return SERVING"),
            response,
        );
    }

    let process = system.service.process();
    for address in process.listeners().unwrap_or_default() {
        let is_exposed = address.port() == process.address().port()
            && !address.ip().to_canonical().is_loopback();
        check(!is_exposed, "the service must only listen on HOST", address);
    }
}

#[test]
fn the_health_of_an_unknown_service_is_not_found() {
    let system = system();

    for name in ["billing.v1.Invoices", "parcels.v1.Tracking2"] {
        system
            .client
            .send(health(name))
            .fails(Code::NotFound, "a health check for an unknown name");
    }
}

#[test]
fn a_created_parcel_can_be_read() {
    let system = system();
    let id = unique_id();
    let parcels = [
        (id.to_uppercase(), "Oslo"),
        (format!("{id}/å"), "Tromsø"),
        (id, "東京"),
    ]
    .map(|(parcel_id, destination)| Parcel {
        parcel_id,
        destination: destination.into(),
        ..Parcel::default()
    });

    for parcel in &parcels {
        let request = CreateParcelRequest {
            parcel_id: parcel.parcel_id.clone(),
            destination: parcel.destination.clone(),
        };
        check_eq(
            &system.client.send(request).ok(),
            parcel,
            "CreateParcel must return the new parcel",
        );
    }

    let reader = system.client.with_new_connection();
    for parcel in &parcels {
        check_eq(
            &reader.send(get(&parcel.parcel_id)).ok(),
            parcel,
            "GetParcel must return the stored parcel",
        );
    }
}

#[test]
fn an_unknown_parcel_is_not_found() {
    let system = system();
    let client = &system.client;
    let id = unique_id();

    client
        .send(get(&id))
        .fails(Code::NotFound, "reading an unknown parcel");
    client.send(create(&id)).ok();
}

#[test]
fn a_parcel_needs_an_id_and_a_destination() {
    let system = system();
    let client = &system.client;
    client
        .send(create(""))
        .fails(Code::InvalidArgument, "a parcel without an ID");

    let id = unique_id();
    let mut request = create(&id);
    request.destination.clear();
    client
        .send(request)
        .fails(Code::InvalidArgument, "a parcel without a destination");
    client
        .send(get(&id))
        .fails(Code::NotFound, "reading a parcel that was rejected");
}

#[test]
fn an_id_can_only_be_used_once() {
    let system = system();
    let client = &system.client;
    let id = unique_id();
    let original = client.send(create(&id)).ok();

    for destination in ["Oslo", "Rome"] {
        let mut request = create(&id);
        request.destination = destination.into();
        client
            .send(request)
            .fails(Code::AlreadyExists, "a second parcel with the same ID");
    }
    check_eq(
        &client.send(get(&id)).ok(),
        &original,
        "a rejected call must not replace the parcel",
    );

    let id = unique_id();
    let calls: Vec<_> = (0..20).map(|_| client.send(create(&id))).collect();
    let successes = calls.iter().filter(|call| call.outcome().is_ok()).count();
    check_eq(
        &successes,
        &1,
        "only one of several concurrent calls may get an ID",
    );
}

#[test]
fn each_parcel_numbers_its_own_scans() {
    let system = system();
    let client = &system.client;
    let ids = [client.new_parcel(), client.new_parcel()];
    let trip = [
        (PickedUp, "Köln"),
        (InTransit, "Kiel"),
        (InTransit, "Kiel"),
        (Delivered, "Oslo"),
    ];

    for ((status, location), sequence) in trip.into_iter().zip(1..) {
        for id in &ids {
            let mut request = scan(id, status, location);
            request.celsius = Some(4);
            expect_recorded(
                client,
                request,
                sequence,
                "RecordScan must return the scan with the parcel's next sequence number",
            );
        }
    }
}

#[test]
fn an_invalid_scan_is_rejected() {
    let system = system();
    let client = &system.client;
    let id = unique_id();
    client
        .send(scan(&id, PickedUp, "Kiel"))
        .fails(Code::NotFound, "a scan of an unknown parcel");

    client.send(create(&id)).ok();
    client
        .send(scan(&id, Unspecified, "Kiel"))
        .fails(Code::InvalidArgument, "a scan without a status");
    client
        .send(scan(&id, Delivered, ""))
        .fails(Code::InvalidArgument, "a scan without a location");

    let first = client.send(scan(&id, PickedUp, "Kiel")).ok();
    check_eq(
        &first.sequence,
        &1,
        "a rejected scan must not use up a sequence number",
    );
}

#[test]
fn a_delivered_parcel_takes_no_more_scans() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    client.send(scan(&id, PickedUp, "Kiel")).ok();
    client.send(scan(&id, Delivered, "Oslo")).ok();
    let delivered = client.send(get(&id)).ok();

    for status in [Delivered, InTransit, PickedUp] {
        client
            .send(scan(&id, status, "Oslo"))
            .fails(Code::FailedPrecondition, "a scan after the delivery");
    }
    client
        .send(create(&id))
        .fails(Code::AlreadyExists, "reusing a delivered parcel's ID");
    check_eq(
        &client.send(get(&id)).ok(),
        &delivered,
        "a rejected call must not change the parcel",
    );
}

#[test]
fn zero_degrees_is_not_the_same_as_no_temperature() {
    let system = system();
    let id = system.client.new_parcel();

    for (celsius, sequence) in [Some(-18), None, Some(0)].into_iter().zip(1..) {
        let mut request = scan(&id, InTransit, "Kiel");
        request.celsius = celsius;
        expect_recorded(
            &system.client,
            request,
            sequence,
            "a scan must have celsius if and only if its request did",
        );
    }
}

#[test]
fn a_client_may_have_a_newer_schema() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();

    let request = NewerScanRequest {
        parcel_id: id.clone(),
        status: PickedUp.into(),
        location: "Kiel".into(),
        courier: "Ann".into(),
        grams: 1200,
    };
    client.send(request).succeeds("a scan with unknown fields");

    for (status, sequence) in [7, 259, 4].into_iter().zip(2..) {
        let mut request = scan(&id, InTransit, "Kiel");
        request.status = status;
        request.celsius = Some(4);
        expect_recorded(
            client,
            request,
            sequence,
            "an unknown status must stay unchanged",
        );
    }

    client
        .send(ReturnParcelRequest { parcel_id: id })
        .fails(Code::Unimplemented, "an unknown method");
}

#[test]
fn concurrent_scans_get_different_sequence_numbers() {
    let system = system();
    let client = &system.client;
    let id = client.new_parcel();
    let scanners = [(); 4].map(|()| client.with_new_connection());
    let send = |index: usize, status| {
        scanners[index % scanners.len()].send(scan(&id, status, &format!("Belt {index}")))
    };

    let calls: Vec<_> = (0..200).map(|index| send(index, InTransit)).collect();
    let mut scans: Vec<Scan> = calls.iter().map(Call::ok).collect();
    scans.sort_by_key(|scan| scan.sequence);
    for (scan, sequence) in scans.iter().zip(1..) {
        check_eq(
            &scan.sequence,
            &sequence,
            "concurrent scans must be numbered without gaps or repeats",
        );
    }

    let parcel = client.send(get(&id)).ok();
    check(
        parcel.scans == scans,
        "GetParcel must return every scan, in order",
        parcel,
    );

    let calls: Vec<_> = (0..20).map(|index| send(index, Delivered)).collect();
    let deliveries = calls.iter().filter(|call| call.outcome().is_ok()).count();
    check_eq(
        &deliveries,
        &1,
        "only one of several concurrent deliveries may succeed",
    );
}

#[test]
fn a_response_has_its_request_id() {
    let system = system();
    let client = |request_id: &str| system.client.with_metadata("x-request-id", request_id);
    let id = unique_id();
    let expected = "a response must have the x-request-id of its call";

    expect_request_id(&client("r1").send(create(&id)), "r1", expected);
    expect_request_id(
        &client("R-2").send(scan(&id, PickedUp, "Kiel")),
        "R-2",
        expected,
    );

    let request_ids = ["r3", "r4", "r5", "r6"];
    let calls = request_ids.map(|request_id| client(request_id).send(get(&id)));
    for (call, request_id) in calls.iter().zip(request_ids) {
        call.ok();
        expect_request_id(call, request_id, expected);
    }

    let leftover = system
        .client
        .send(get(&id))
        .metadata("x-request-id")
        .unwrap_or_default();
    check(
        !request_ids.contains(&leftover.as_str()),
        "a call must not get another call's request ID",
        leftover,
    );
}

#[test]
fn an_error_has_its_request_id() {
    let system = system();
    let id = system.client.new_parcel();
    system.client.send(scan(&id, Delivered, "Oslo")).ok();
    let client = system.client.with_metadata("x-request-id", "r42");
    let expected = "a call that fails must get its x-request-id back too";

    let missing = client.send(get(&unique_id()));
    missing.fails(Code::NotFound, "reading an unknown parcel");
    expect_request_id(&missing, "r42", expected);

    for request in [create(""), create(&id)] {
        expect_request_id(&client.send(request), "r42", expected);
    }
    for location in ["", "Oslo"] {
        expect_request_id(
            &client.send(scan(&id, InTransit, location)),
            "r42",
            expected,
        );
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Demo::default().run();
}
