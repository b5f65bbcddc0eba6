use std::sync::OnceLock;

use blackbox::{Response, Service, Value, json};
use conduit_api::{Authenticate, User, create_article, create_comment, register};

/// Returns three users, and the slug of an article by the first.
fn set_up(service: &Service) -> ([User; 3], String) {
    let users = ["alice", "bob", "carol"].map(|name| register(service, name));
    let slug = create_article(service, &users[0], "Sourdough", &[]);
    (users, slug)
}

fn mark_read(service: &Service, user: &User) {
    service
        .post("/api/notifications/read")
        .by(user)
        .send()
        .expect_status(204);
}

fn delete(service: &Service, user: &User, path: &str) {
    service
        .delete(&format!("/api/articles/{path}"))
        .by(user)
        .send()
        .expect_status(204);
}

fn notifications(service: &Service, user: &User) -> Response {
    service
        .get("/api/notifications")
        .by(user)
        .send()
        .expect_status(200)
}

#[track_caller]
fn expect_list(service: &Service, user: &User, expected: &[(&str, bool)]) {
    let response = notifications(service, user);
    let items = response.array("/notifications").iter();
    let actual: Value = items
        .map(|item| json!([item["body"], item["unread"]]))
        .collect();
    let expected = json!(expected);
    let message = format!("expected `body` and `unread` to be {expected}, but got {actual}");
    response.expect(actual == expected, &message);
}

fn reported_case_works() -> bool {
    let service = Service::start();
    let ([alice, bob, _], slug) = set_up(&service);
    let id = create_comment(&service, &bob, &slug, "Old");
    mark_read(&service, &alice);
    delete(&service, &bob, &format!("{slug}/comments/{id}"));
    create_comment(&service, &bob, &slug, "New");
    notifications(&service, &alice).json()["notifications"][0]["unread"] == true
}

/// Tests of variants start with this, so they only show their steps once the reported case is fixed.
fn expect_reported_case_fixed() {
    static WORKS: OnceLock<bool> = OnceLock::new();
    // The service has stopped by the time of the assertion, so a failure doesn't list its requests.
    let works = WORKS.get_or_init(reported_case_works);
    assert!(
        *works,
        "an author got no unread notification for a new comment. \
         Finding the steps that reproduce this is part of the ticket."
    );
}

#[test]
fn everyone_in_a_discussion_hears_about_each_new_comment() {
    expect_reported_case_fixed();
    let service = Service::start();
    let ([alice, bob, carol], slug) = set_up(&service);
    create_comment(&service, &carol, &slug, "First");
    let ids = ["Second", "Third"].map(|body| create_comment(&service, &bob, &slug, body));
    mark_read(&service, &alice);
    mark_read(&service, &carol);
    for id in ids {
        delete(&service, &bob, &format!("{slug}/comments/{id}"));
    }
    service.restart();
    create_comment(&service, &bob, &slug, "New");
    expect_list(&service, &alice, &[("New", true), ("First", false)]);
    expect_list(&service, &carol, &[("New", true)]);
    mark_read(&service, &alice);
    expect_list(&service, &alice, &[("New", false), ("First", false)]);
}

#[test]
fn an_author_hears_about_comments_on_each_article() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let ([alice, bob, _], slug) = set_up(&service);
    let other = create_article(&service, &alice, "Rye", &[]);
    create_comment(&service, &bob, &other, "Old");
    mark_read(&service, &alice);
    delete(&service, &alice, &other);
    create_comment(&service, &bob, &slug, "New");
    expect_list(&service, &alice, &[("New", true)]);
}

#[test]
fn notifications_that_worked_before_still_work() {
    let service = Service::shared();
    let ([alice, bob, carol], slug) = set_up(&service);
    let id = create_comment(&service, &bob, &slug, "First");
    create_comment(&service, &carol, &slug, "Second");
    mark_read(&service, &alice);
    create_comment(&service, &bob, &slug, "Third");
    delete(&service, &bob, &format!("{slug}/comments/{id}"));
    expect_list(&service, &alice, &[("Third", true), ("Second", false)]);
    expect_list(&service, &bob, &[("Second", true)]);
    expect_list(&service, &carol, &[("Third", true)]);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
