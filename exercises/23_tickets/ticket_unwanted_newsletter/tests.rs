use conduit_api::{
    Authenticate, User, article_fields, create_article, current_user, expect_tags, new_article,
    register, user_update,
};
use http_tests::{Request, Response, Service, json};
use learner_tests::ticket;

fn set<'a>(service: &'a Service, user: &User, name: &str, value: bool) -> Request<'a> {
    service
        .put("/api/settings")
        .by(user)
        .json(json!({"settings": {name: value}}))
}

fn publish<'a>(service: &'a Service, user: &User, tag: &str) -> Request<'a> {
    new_article(service, user, article_fields("Sourdough", &[tag]))
}

fn retag<'a>(service: &'a Service, user: &User, slug: &str, tag: &str) -> Request<'a> {
    service
        .put(&format!("/api/articles/{slug}"))
        .by(user)
        .json(json!({"article": {"tagList": [tag]}}))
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

#[track_caller]
fn expect_success(response: &Response) {
    let is_success = matches!(response.status(), 200 | 201);
    response.expect(is_success, "expected the request to succeed");
}

/// Completes `quick` while the body of `slow` is still arriving, and returns the response to `slow`.
fn overlap(service: &Service, user: &User, slow: Request, quick: Request) -> Response {
    let pending = slow.send_partly(1);
    // The service has read the headers. These round trips let it finish acting on them.
    for _ in 0..5 {
        current_user(service, user).send().expect_status(200);
    }
    expect_success(&quick.send());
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

fn expect_reported_case_fixed() {
    let symptom = "a user turned the newsletter off, but it is on again";
    ticket::expect_reported_case_fixed(reported_case_works, symptom);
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
    let changes = [
        ("newsletter", false),
        ("darkMode", true),
        ("newsletter", true),
        ("darkMode", false),
    ];
    for (index, (name, value)) in changes.into_iter().cycle().take(12).enumerate() {
        service.checkpoint();
        let tag = format!("tag{index}");
        let slow = match index / changes.len() {
            0 => retag(&service, &alice, &slug, &tag),
            1 => publish(&service, &alice, &tag),
            _ => user_update(&service, &alice, json!({"bio": tag})),
        };
        expect_success(&overlap(
            &service,
            &alice,
            slow,
            set(&service, &alice, name, value),
        ));
        settings(&service, &alice).expect_json(&format!("/settings/{name}"), value);
        expect_suggestion(&service, &alice, &format!("tag{}", index.min(7)));
    }
}

#[test]
fn changing_a_setting_loses_nothing_else() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let alice = register(&service, "alice");
    let unsubscribe = set(&service, &alice, "newsletter", false);
    overlap(
        &service,
        &alice,
        unsubscribe,
        publish(&service, &alice, "bread"),
    )
    .expect_status(200);
    expect_suggestion(&service, &alice, "bread");
    settings(&service, &alice).expect_json("/settings/newsletter", false);
}

/// Catches a fix that only makes the problem less likely.
#[test]
fn a_setting_can_be_changed_many_times() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let alice = register(&service, "alice");
    let slug = create_article(&service, &alice, "Rye", &[]);
    for round in 0..40 {
        service.checkpoint();
        let (value, tag) = (round % 2 == 1, format!("tag{round}"));
        let write = match round / 2 % 2 {
            0 => publish(&service, &alice, &tag),
            _ => retag(&service, &alice, &slug, &tag),
        };
        let mut requests = vec![write; 4];
        requests.insert(round % 3, set(&service, &alice, "newsletter", value));
        requests.insert(round % 5, set(&service, &alice, "darkMode", !value));
        for response in Request::send_together(requests) {
            expect_success(&response);
        }
        settings(&service, &alice)
            .expect_json("/settings/newsletter", value)
            .expect_json("/settings/darkMode", !value);
        expect_suggestion(&service, &alice, &tag);
    }
}

#[test]
fn existing_users_keep_their_settings_after_an_upgrade() {
    expect_reported_case_fixed();
    let service = ticket::start_released();
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| register(&service, name));
    set(&service, &alice, "newsletter", false)
        .send()
        .expect_status(200);
    set(&service, &bob, "darkMode", true)
        .send()
        .expect_status(200);
    publish(&service, &bob, "bread").send().expect_status(201);
    let reads =
        |user| ["/api/settings", "/api/tags/suggested"].map(|path| service.get(path).by(user));
    ticket::upgrade(&service, [&alice, &bob, &carol].into_iter().flat_map(reads));

    let dark_mode = set(&service, &alice, "darkMode", true);
    overlap(
        &service,
        &alice,
        publish(&service, &alice, "rye"),
        dark_mode,
    )
    .expect_status(201);
    set(&service, &bob, "newsletter", false)
        .send()
        .expect_status(200);
    for (user, tag) in [(&alice, "rye"), (&bob, "bread")] {
        settings(&service, user)
            .expect_json("/settings/newsletter", false)
            .expect_json("/settings/darkMode", true);
        expect_suggestion(&service, user, tag);
    }
}

#[test]
fn settings_that_worked_before_still_work() {
    let service = Service::start();
    let [alice, bob] = ["alice", "bob"].map(|name| register(&service, name));
    publish(&service, &alice, "bread").send().expect_status(201);
    let slug = create_article(&service, &alice, "Untagged", &[]);
    let edit = service.put(&format!("/api/articles/{slug}")).by(&alice);
    edit.json(json!({"article": {"body": "Edited"}}))
        .send()
        .expect_status(200);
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
