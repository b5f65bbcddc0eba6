use std::time::Duration;

use super::{Client, Code, wire};
use crate::proto::{PlanRouteRequest, Route};
use crate::{Pki, ROUTING, Routing, SHOP, wait};

#[test]
fn a_timeout_may_have_any_unit() {
    for text in ["1M", "60S", "60000m", "60000000u"] {
        assert_eq!(wire::parse_timeout(text), Some(Duration::from_secs(60)));
    }
    for text in ["", "S", "5", "-5S", "5é"] {
        assert_eq!(wire::parse_timeout(text), None);
    }
}

#[test]
fn a_message_may_be_larger_than_the_flow_control_window() {
    let routing = Routing::start();
    let request = PlanRouteRequest {
        origin: "x".repeat(200_000),
        destination: "Oslo".into(),
    };

    let call = Client::new(routing.address()).send(request.clone());
    let incoming = routing.call_for(&call);
    incoming.reply(Route { hours: 3 });

    assert_eq!(incoming.request, request);
    assert_eq!(call.ok().hours, 3);
}

#[test]
fn a_dependency_notices_a_cancellation() {
    let routing = Routing::start();
    let call = Client::new(routing.address()).send(PlanRouteRequest::default());
    let incoming = routing.call_for(&call);
    assert!(!incoming.is_canceled());

    call.cancel();

    wait("the call must be canceled", || {
        incoming.is_canceled().then_some(())
    });
}

#[test]
fn a_rejected_certificate_is_not_mistaken_for_a_status() {
    let pki = Pki::get();
    let routing = Routing::start_secure(pki.server(&pki.trusted.issue(&[ROUTING, "127.0.0.1"])));
    let send = |identity| {
        pki.client(routing.address(), Some(&identity))
            .send(PlanRouteRequest::default())
    };

    let accepted = send(pki.trusted.issue(&[SHOP]));
    routing.call_for(&accepted).fail(Code::NotFound);
    assert!(accepted.outcome().unwrap_err().is_from_server);

    for identity in [pki.trusted.issue_expired(SHOP), pki.other.issue(&[SHOP])] {
        assert!(!send(identity).outcome().unwrap_err().is_from_server);
    }
}
