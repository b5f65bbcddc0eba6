use std::sync::OnceLock;

use blackbox::{Request, Response, Service, json};
use conduit_api::{
    Authenticate, User, article_fields, create_article, current_user, expect_tags, new_article,
    register,
};

fn set<'a>(service: &'a Service, user: &User, name: &str, value: bool) -> Request<'a> {
    service
        .put("/api/settings")
        .by(user)
        .json(json!({"settings": {name: value}}))
}

fn publish<'a>(service: &'a Service, user: &User, tag: &str) -> Request<'a> {
    new_article(service, user, article_fields("Sourdough", &[tag]))
}

fn settings(service: &Service, user: &User) -> Response {
    service
        .get("/api/settings")
        .by(user)
        .send()
        .expect_status(200)
}

#[track_caller]
fn expect_suggestion(service: &Service, user: &User, tag: &str) {
    let response = service.get("/api/tags/suggested").by(user).send();
    expect_tags(&response.expect_status(200), "/tags", &[tag]);
}

/// Completes `quick` while the body of `slow` is still arriving, and returns the response to `slow`.
fn overlap(service: &Service, user: &User, slow: Request, quick: Request) -> Response {
    let pending = slow.send_partly(1);
    // The service has read the headers. These round trips let it finish acting on them.
    for _ in 0..5 {
        current_user(service, user).send().expect_status(200);
    }
    quick.send().expect_status(200);
    pending.finish()
}

fn reported_case_works() -> bool {
    let service = Service::start();
    ["alice", "bob", "carol"].into_iter().all(|name| {
        let user = register(&service, name);
        let unsubscribe = set(&service, &user, "newsletter", false);
        overlap(
            &service,
            &user,
            publish(&service, &user, "bread"),
            unsubscribe,
        )
        .expect_status(201);
        settings(&service, &user).at("/settings/newsletter") == false
    })
}

/// Tests of variants start with this, so they only show their steps once the reported case is fixed.
fn expect_reported_case_fixed() {
    static WORKS: OnceLock<bool> = OnceLock::new();
    // The service has stopped by the time of the assertion, so a failure doesn't list its requests.
    let works = WORKS.get_or_init(reported_case_works);
    assert!(
        *works,
        "a user turned the newsletter off, but it is on again. \
         Finding the steps that reproduce this is part of the ticket."
    );
}

#[test]
fn the_newsletter_stays_off_and_nothing_else_is_lost() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let alice = register(&service, "alice");
    let unsubscribe = set(&service, &alice, "newsletter", false);
    overlap(
        &service,
        &alice,
        publish(&service, &alice, "bread"),
        unsubscribe,
    )
    .expect_status(201);
    settings(&service, &alice).expect_json("/settings/newsletter", false);
    expect_suggestion(&service, &alice, "bread");
}

#[test]
fn every_setting_keeps_its_value() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Rye", &["bread"]);
    for (name, value) in [
        ("newsletter", false),
        ("darkMode", true),
        ("newsletter", true),
    ] {
        let edit = service
            .put(&format!("/api/articles/{slug}"))
            .by(&alice)
            .json(json!({"article": {"tagList": [name]}}));
        overlap(&service, &alice, edit, set(&service, &alice, name, value)).expect_status(200);
        settings(&service, &alice).expect_json(&format!("/settings/{name}"), value);
        expect_suggestion(&service, &alice, name);
    }
}

/// Catches a fix that only makes the problem less likely.
#[test]
fn a_setting_can_be_changed_many_times() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let alice = register(&service, "alice");
    for round in 0..20 {
        service.checkpoint();
        let value = round % 2 == 1;
        let mut requests = vec![publish(&service, &alice, &format!("tag{round}")); 4];
        requests.insert(round % 3, set(&service, &alice, "newsletter", value));
        for response in Request::send_together(requests) {
            response.expect(
                matches!(response.status(), 200 | 201),
                "expected the request to succeed",
            );
        }
        settings(&service, &alice).expect_json("/settings/newsletter", value);
    }
}

#[test]
fn settings_that_worked_before_still_work() {
    let service = Service::start();
    let [alice, bob] = ["alice", "bob"].map(|name| register(&service, name));
    publish(&service, &alice, "bread").send().expect_status(201);
    let dark_mode = set(&service, &alice, "darkMode", true);
    let unsubscribe = set(&service, &alice, "newsletter", false);
    overlap(&service, &alice, dark_mode, unsubscribe).expect_status(200);
    service.restart();
    settings(&service, &alice)
        .expect_json("/settings/newsletter", false)
        .expect_json("/settings/darkMode", true);
    settings(&service, &bob)
        .expect_json("/settings/newsletter", true)
        .expect_json("/settings/darkMode", false);
    expect_suggestion(&service, &alice, "bread");
}
