use conduit_api::{Authenticate, User, create_article, create_comment, register};
use http_tests::{Response, Service, Value, json};
use learner_tests::ticket;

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

fn expect_reported_case_fixed() {
    let symptom = "an author got no unread notification for a new comment";
    ticket::expect_reported_case_fixed(reported_case_works, symptom);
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
    let ([alice, bob, carol], slug) = set_up(&service);
    let other = create_article(&service, &alice, "Rye", &[]);
    create_comment(&service, &carol, &slug, "First");
    create_comment(&service, &carol, &other, "Old");
    create_comment(&service, &bob, &other, "Old");
    mark_read(&service, &alice);
    mark_read(&service, &carol);
    delete(&service, &alice, &other);
    create_comment(&service, &bob, &slug, "New");
    expect_list(&service, &alice, &[("New", true), ("First", false)]);
    expect_list(&service, &carol, &[("New", true)]);
    notifications(&service, &alice).expect_json("/notifications/0/slug", slug);
}

#[test]
fn only_marking_changes_whether_a_notification_is_read() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let ([alice, bob, _], slug) = set_up(&service);
    let add = |body| create_comment(&service, &bob, &slug, body);
    let remove = |id| delete(&service, &bob, &format!("{slug}/comments/{id}"));
    let [a, _, c] = ["A", "B", "C"].map(add);
    mark_read(&service, &alice);
    let [d, _] = ["D", "E"].map(add);
    remove(d);
    expect_list(
        &service,
        &alice,
        &[("E", true), ("C", false), ("B", false), ("A", false)],
    );
    remove(a);
    remove(c);
    expect_list(&service, &alice, &[("E", true), ("B", false)]);
    let f = add("F");
    mark_read(&service, &alice);
    remove(f);
    mark_read(&service, &alice);
    remove(add("G"));
    add("H");
    expect_list(&service, &alice, &[("H", true), ("E", false), ("B", false)]);
}

#[test]
fn a_busy_discussion_follows_the_same_rules() {
    expect_reported_case_fixed();
    let service = Service::shared();
    let ([alice, bob, _], slug) = set_up(&service);
    let other = create_article(&service, &alice, "Rye", &[]);
    create_comment(&service, &bob, &slug, "First");
    for number in 0..110 {
        create_comment(&service, &bob, &other, &number.to_string());
    }
    let response = notifications(&service, &alice).expect_json("/notifications/0/body", "109");
    response.expect(
        response.array("/notifications").len() == 100,
        "expected the latest 100 notifications",
    );
    mark_read(&service, &alice);
    delete(&service, &alice, &other);
    for body in ["Second", "Third"] {
        create_comment(&service, &bob, &slug, body);
    }
    expect_list(
        &service,
        &alice,
        &[("Third", true), ("Second", true), ("First", false)],
    );
}

#[test]
fn existing_users_get_the_fix_after_an_upgrade() {
    expect_reported_case_fixed();
    let service = ticket::start_released();
    // As in production, nobody has been notified of every comment.
    let dave = register(&service, "dave");
    let unrelated = create_article(&service, &dave, "Bagels", &[]);
    create_comment(&service, &dave, &unrelated, "Unrelated");
    let ([alice, bob, carol], slug) = set_up(&service);
    let add = |user, body| create_comment(&service, user, &slug, body);
    let remove = |id| delete(&service, &bob, &format!("{slug}/comments/{id}"));
    add(&bob, "A");
    add(&carol, "B");
    mark_read(&service, &alice);
    let ids = ["C", "D"].map(|body| add(&bob, body));
    mark_read(&service, &carol);
    ids.into_iter().for_each(remove);
    let other = create_article(&service, &alice, "Rye", &[]);
    create_comment(&service, &bob, &other, "E");
    ticket::upgrade(
        &service,
        [&alice, &bob].map(|user| service.get("/api/notifications").by(user)),
    );

    let id = add(&bob, "F");
    expect_list(&service, &carol, &[("F", true)]);
    expect_list(
        &service,
        &alice,
        &[("F", true), ("E", true), ("B", false), ("A", false)],
    );
    mark_read(&service, &alice);
    remove(id);
    add(&bob, "G");
    service.restart();
    expect_list(
        &service,
        &alice,
        &[("G", true), ("E", false), ("B", false), ("A", false)],
    );
    expect_list(&service, &bob, &[("B", true)]);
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

    let dave = register(&service, "dave");
    let id = create_comment(&service, &dave, &slug, "Never mind");
    delete(&service, &dave, &format!("{slug}/comments/{id}"));
    create_comment(&service, &alice, &slug, "Fourth");
    expect_list(&service, &alice, &[("Third", true), ("Second", false)]);
    expect_list(&service, &bob, &[("Fourth", true), ("Second", true)]);
    expect_list(&service, &dave, &[]);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
