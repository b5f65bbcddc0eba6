mod spoilers;

use blackbox::{Response, Service, Value};
use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register, with,
};

fn list(service: &Service, query: &str) -> Response {
    service.get(&format!("/api/articles?{query}")).send()
}

fn publish(service: &Service, author: &User, title: &str, description: &str) {
    let fields = with(article_fields(title, &[]), "description", description);
    new_article(service, author, fields)
        .send()
        .expect_status(201);
}

#[track_caller]
fn expect_titles(service: &Service, query: &str, expected: &[&str]) -> Response {
    let response = list(service, query).expect_status(200);
    let titles: Value = response
        .array("/articles")
        .iter()
        .map(|it| it["title"].clone())
        .collect();
    let message = format!("expected the titles {expected:?}, got {titles}");
    response.expect(titles == Value::from(expected), &message)
}

#[test]
fn articles_can_be_searched() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    publish(&service, &ada, "Steam turbines", "Power");
    publish(&service, &ada, "Looms", "Weaving");
    publish(&service, &ada, "Wind", "A Turbine's blades");
    expect_titles(&service, "q=TURBINE", &["Wind", "Steam turbines"]);
    expect_titles(&service, "q=turbine&limit=1", &["Wind"]).expect_json("/articlesCount", 2);
}

#[test]
fn articles_can_be_sorted() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let [belts, ..] =
        ["Belts", "axles", "Cams"].map(|title| create_article(&service, &ada, title, &[]));
    service
        .post(&format!("/api/articles/{belts}/favorite"))
        .by(&ada)
        .send()
        .expect_status(200);
    for (query, titles) in [
        ("sortBy=created", ["Cams", "axles", "Belts"]),
        ("order=asc", ["Belts", "axles", "Cams"]),
        ("sortBy=title&order=asc", ["axles", "Belts", "Cams"]),
        ("sortBy=favorites&order=desc", ["Belts", "Cams", "axles"]),
        ("sortBy=favorites&order=asc", ["Cams", "axles", "Belts"]),
    ] {
        expect_titles(
            &service,
            &format!("author={}&{query}", ada.username),
            &titles,
        );
    }
    list(&service, "sortBy=size").expect_error(422, "sortBy");
}

#[test]
fn blocker_1_is_fixed() {
    assert!(
        spoilers::blocker_1(),
        "blocker 1 is still in the pull request"
    );
}

#[test]
fn blocker_2_is_fixed() {
    assert!(
        spoilers::blocker_2(),
        "blocker 2 is still in the pull request"
    );
}

#[test]
fn blocker_3_is_fixed() {
    assert!(
        spoilers::blocker_3(),
        "blocker 3 is still in the pull request"
    );
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
