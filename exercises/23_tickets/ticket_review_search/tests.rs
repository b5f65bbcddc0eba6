mod spoilers;

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register, with,
};
use http_tests::{Response, Service, Value};
use learner_tests::ticket;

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
    expect_titles(&service, "q=turbine&offset=1", &["Steam turbines"]);

    publish(&service, &ada, "Émile's mill wheel", "About mills");
    for term in ["mill", "ILL+WH", "%C3%89mile", "+mills"] {
        let response = expect_titles(&service, &format!("q={term}"), &["Émile's mill wheel"]);
        response.expect_json("/articlesCount", 1);
    }
    // No single title or description contains these. The last one is every article's body.
    for term in ["wheel+mill", "wheel+about", "wheelabout", "mills+", "text"] {
        expect_titles(&service, &format!("q={term}"), &[]);
    }
}

#[test]
fn existing_articles_can_be_searched_after_an_upgrade() {
    let service = ticket::start_released();
    let ada = register(&service, "ada");
    publish(&service, &ada, "Steam turbines", "Power");
    publish(&service, &ada, "looms", "Without a turbine");
    ticket::upgrade(&service, [service.get("/api/articles")]);
    expect_titles(
        &service,
        "q=turbine&sortBy=title",
        &["Steam turbines", "looms"],
    );
    expect_titles(&service, "sortBy=favorites&limit=1", &["Archive"]);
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
        ("sortBy=title", ["Cams", "Belts", "axles"]),
        ("sortBy=created&order=asc", ["Belts", "axles", "Cams"]),
        ("sortBy=favorites&order=desc", ["Belts", "Cams", "axles"]),
        ("sortBy=favorites&order=asc", ["Cams", "axles", "Belts"]),
    ] {
        expect_titles(
            &service,
            &format!("author={}&{query}", ada.username),
            &titles,
        );
    }
    create_article(&service, &ada, "BELTS", &[]);
    for (order, titles) in [
        ("asc", ["axles", "BELTS", "Belts", "Cams"]),
        ("desc", ["Cams", "BELTS", "Belts", "axles"]),
    ] {
        let query = format!("author={}&sortBy=title&order={order}", ada.username);
        expect_titles(&service, &query, &titles);
    }
    for key in ["size", "Title", "title,email", "titles", ""] {
        list(&service, &format!("sortBy={key}")).expect_error(422, "sortBy");
    }
}

#[test]
fn every_blocker_is_fixed() {
    ticket::expect_blockers_fixed(spoilers::BLOCKERS);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
