mod spoilers;

use conduit_api::{
    Authenticate, ExpectError, User, article_fields, create_article, new_article, register, with,
};
use http_tests::{Response, Service, Value, json};
use learner_tests::ticket;

/// Creates a private article and returns its path.
fn create_private(service: &Service, author: &User, tags: &[&str]) -> String {
    let fields = with(article_fields("Diary", tags), "private", true);
    let response = new_article(service, author, fields)
        .send()
        .expect_status(201);
    format!(
        "/api/articles/{}",
        response.capture("/article/slug", "SLUG")
    )
}

fn edit(service: &Service, user: &User, path: &str, fields: Value) -> Response {
    service
        .put(path)
        .by(user)
        .json(json!({"article": fields}))
        .send()
}

/// Checks that a request to `suffix` below a private article looks like one for an unknown slug.
#[track_caller]
fn expect_hidden(
    service: &Service,
    user: Option<&User>,
    method: &str,
    path: &str,
    suffix: &str,
    body: &Value,
) {
    let about = if user.is_some() {
        "as another user"
    } else {
        "as a guest"
    };
    let [unknown, hidden] = ["/api/articles/unknown", path].map(|path| {
        let mut request = service.request(method, &format!("{path}{suffix}"));
        if let Some(user) = user {
            request = request.by(user);
        }
        if matches!(method, "POST" | "PUT") {
            request = request.json(body.clone());
        }
        request.about(about).send()
    });
    if user.is_some() || method == "GET" {
        hidden.expect_error(404, "article");
    }
    hidden.expect_status(unknown.status()).expect(
        hidden.json() == unknown.json(),
        "expected the same body as for an unknown slug",
    );
}

#[test]
fn an_author_chooses_whether_an_article_is_private() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let path = format!(
        "/api/articles/{}",
        create_article(&service, &ada, "Looms", &[])
    );
    service
        .get(&path)
        .send()
        .expect_status(200)
        .expect_json("/article/private", false);
    for (private, status) in [(true, 404), (false, 200)] {
        edit(&service, &ada, &path, json!({"private": private}))
            .expect_status(200)
            .expect_json("/article/private", private);
        service
            .get(&path)
            .about("as a guest")
            .send()
            .expect_status(status);
    }
    for value in [json!(null), json!("true"), json!(1), json!(0), json!([])] {
        edit(&service, &ada, &path, json!({"private": value})).expect_error(422, "private");
        new_article(
            &service,
            &ada,
            with(article_fields("Looms", &[]), "private", value),
        )
        .send()
        .expect_error(422, "private");
    }
}

#[test]
fn a_private_article_is_hidden() {
    let service = Service::shared();
    let [ada, bob] = ["ada", "bob"].map(|name| register(&service, name));
    let path = create_private(&service, &ada, &["secret", "common"]);
    create_article(&service, &bob, "Looms", &["common"]);
    let body = json!({"article": {"private": false}});
    for (method, suffix) in [
        ("GET", ""),
        ("PUT", ""),
        ("DELETE", ""),
        ("DELETE", "/favorite"),
        ("POST", "/favorite"),
    ] {
        for user in [Some(&bob), None] {
            expect_hidden(&service, user, method, &path, suffix, &body);
        }
    }
    expect_hidden(
        &service,
        Some(&bob),
        "PUT",
        &path,
        "",
        &json!({"article": {"title": ""}}),
    );
    service
        .get(&path)
        .token("invalid")
        .send()
        .expect_error(401, "token");
    for request in [service.get("/api/tags"), service.get("/api/tags").by(&ada)] {
        let response = request.send().expect_status(200);
        let has = |tag| response.array("/tags").contains(&json!(tag));
        response.expect(
            has("common") && !has("secret"),
            "expected only the tags of public articles",
        );
    }
    let other = create_article(&service, &bob, "Diary", &[]);
    assert!(
        path != format!("/api/articles/{other}"),
        "two articles have the same slug"
    );

    for (method, suffix, count) in [
        ("GET", "", 0),
        ("POST", "/favorite", 1),
        ("DELETE", "/favorite", 0),
    ] {
        service
            .request(method, &format!("{path}{suffix}"))
            .by(&ada)
            .about("as the author")
            .send()
            .expect_status(200)
            .expect_json("/article/favoritesCount", count);
    }
    service
        .delete(&path)
        .by(&ada)
        .about("as the author")
        .send()
        .expect_status(204);
}

#[test]
fn a_retry_must_be_the_same_article() {
    let service = Service::shared();
    let ada = register(&service, "ada");
    let publish = |private: bool| {
        let fields = with(article_fields("Diary", &[]), "private", private);
        new_article(&service, &ada, fields)
            .header("Idempotency-Key", "diary")
            .send()
    };
    let slug = publish(true)
        .expect_status(201)
        .capture("/article/slug", "SLUG");
    publish(true)
        .expect_status(201)
        .expect_json("/article/slug", slug);
    publish(false).expect_error(422, "idempotency_key");
}

#[test]
fn existing_articles_stay_public_after_an_upgrade() {
    let service = ticket::start_released();
    let ada = register(&service, "ada");
    let publish = new_article(&service, &ada, article_fields("Looms", &["looms"]));
    let publish = publish.header("Idempotency-Key", "looms");
    let slug = publish
        .clone()
        .send()
        .expect_status(201)
        .capture("/article/slug", "SLUG");
    ticket::upgrade(
        &service,
        ["/api/articles", "/api/tags"].map(|path| service.get(path)),
    );
    publish
        .about("as a retry, after an upgrade")
        .send()
        .expect_status(201)
        .expect_json("/article/slug", slug.as_str())
        .expect_json("/article/private", false);
    let path = format!("/api/articles/{slug}");
    edit(&service, &ada, &path, json!({"private": true})).expect_status(200);
    expect_hidden(&service, None, "GET", &path, "", &Value::Null);
}

#[test]
fn every_blocker_is_fixed() {
    ticket::expect_blockers_fixed(spoilers::BLOCKERS);
}

#[test]
fn your_regression_test_fails_on_the_original_code() {
    learner_tests::expect_regression_test();
}
